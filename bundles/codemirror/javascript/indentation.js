// The Tab key, and the indentation of wrapped lines.
import { indentLess, indentMore } from "@codemirror/commands";
import { RangeSetBuilder, countColumn } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, keymap } from "@codemirror/view";
import { element } from "../dom.js";

/** Wrapped text is indented by at most this many columns, so that a phone still has room for it. */
const MAX_HANG = 12;

/**
 * Tab indents, but only once the reader has typed, moved the cursor or clicked in the editor. Someone who tabs through the page
 * therefore passes the editor without changing the code. After Escape, Tab leaves the editor again.
 * @param {string} hint Tells a screen reader how to leave.
 */
export function tabKey(hint) {
  let isEditing = false;
  const description = element("div", "", hint.replaceAll("`", ""));
  Object.assign(description, { id: "keys", hidden: true });

  function stopEditing() {
    const wasEditing = isEditing;
    isEditing = false;
    return wasEditing;
  }

  return [
    EditorView.updateListener.of(({ transactions }) => {
      if (transactions.some(change => ["input", "delete", "select", "undo", "redo"].some(it => change.isUserEvent(it)))) isEditing = true;
    }),
    EditorView.domEventObservers({ click: () => void (isEditing = true), blur: stopEditing }),
    keymap.of([
      { key: "Tab", run: view => isEditing && indentMore(view), shift: view => isEditing && indentLess(view) },
      { key: "Escape", run: stopEditing },
    ]),
    ViewPlugin.define(view => (view.dom.append(description), {})),
    EditorView.contentAttributes.of({ "aria-describedby": description.id }),
  ];
}

/** Indents the rest of a wrapped line more than its start, so that the code's structure stays visible on a narrow screen. */
export const hangingIndent = EditorView.decorations.of(({ state, viewport }) => {
  const lines = /** @type {RangeSetBuilder<Decoration>} */ (new RangeSetBuilder());
  for (let at = viewport.from; at < viewport.to; ) {
    const { from, to, text } = state.doc.lineAt(at);
    const hang = Math.min(countColumn(text, state.tabSize, text.length - text.trimStart().length) + 4, MAX_HANG);
    // CodeMirror sets this through the element's `style` object, which the content security policy allows.
    lines.add(from, from, Decoration.line({ attributes: { style: `--hang: ${hang}ch` } }));
    at = to + 1;
  }
  return lines.finish();
});
