// The panel below the text, which explains what is at the cursor.
import { showPanel } from "@codemirror/view";
import { element, withCode } from "./dom.js";

/** @import { EditorState } from "@codemirror/state" */
/** @import { Help } from "./types.js" */

/**
 * The panel's element has the id `help`.
 * @param {(state: EditorState) => Help | undefined} helpAtCursor
 * @param {string} hint Shown when there is nothing to explain.
 */
export function helpPanel(helpAtCursor, hint) {
  const dom = element("div", "help");
  dom.id = "help";
  /** @param {EditorState} state */
  function show(state) {
    const help = helpAtCursor(state);
    const parts = help ? [element("b", "", help.usage), " ", ...withCode(help.text)] : withCode(hint);
    dom.replaceChildren(...parts);
    dom.title = dom.textContent ?? "";
  }
  return showPanel.of(view => {
    show(view.state);
    return { dom, update: update => void ((update.docChanged || update.selectionSet) && show(update.state)) };
  });
}
