// The entry point of the bundle that edits a node's JavaScript.
import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import { createEditor } from "./editor.js";
import { helpPanel } from "./help.js";
import { completions } from "./javascript/completions.js";
import { hangingIndent, tabKey } from "./javascript/indentation.js";
import { marks, reveal, setMarks } from "./javascript/marks.js";
import { memberAtCursor, readMembers } from "./javascript/node.js";
import { theme } from "./javascript/theme.js";
import { topLevelVariables } from "./javascript/top-level.js";

/** @import { CodeSettings, Events, Mark } from "./types.js" */

/**
 * @param {HTMLElement} host
 * @param {CodeSettings} settings
 * @param {Events} page
 */
export function mount(host, settings, page) {
  const members = readMembers(settings.nodeTypes);
  const { view, calls } = createEditor(host, settings, page, [
    javascriptLanguage,
    theme,
    marks,
    EditorState.tabSize.of(2),
    indentOnInput(),
    hangingIndent,
    bracketMatching(),
    closeBrackets(),
    topLevelVariables(settings.topLevelWarning),
    // An on-screen keyboard leaves no room for help.
    matchMedia("(pointer: coarse)").matches ? [] : helpPanel(state => memberAtCursor(members, state), settings.helpHint),
    completions(members, settings),
    search({ top: true }),
    // Search closes on Escape before `tabKey` sees that key.
    keymap.of(searchKeymap),
    keymap.of(closeBracketsKeymap),
    tabKey(settings.helpHint),
    keymap.of(defaultKeymap),
  ]);
  return {
    ...calls,
    /**
     * @param {string} text The version of the code that the marks refer to.
     * @param {Mark[]} list
     */
    setMarks: (text, list) => view.dispatch({ effects: setMarks.of({ text, list }) }),
    /** @param {number} line */
    reveal: line => reveal(view, line),
  };
}
