// The styles of the JavaScript editor. The page reserves color for terms and violations, so code is highlighted by weight and shade.
import { syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";

const highlighter = tagHighlighter([
  { tag: [tags.keyword, tags.bool, tags.null], class: "tok-statement" },
  { tag: tags.function(tags.definition(tags.variableName)), class: "tok-function" },
  { tag: [tags.string, tags.number], class: "tok-prose" },
  { tag: tags.comment, class: "tok-comment" },
]);

/** @param {number} percent The share of the page's highlighter pen. */
const wash = percent => `color-mix(in srgb, var(--changed) calc(var(--wash) * ${percent}%), transparent)`;

const SEARCH = ".cm-panel.cm-search";

const styles = EditorView.theme({
  "&.cm-editor .cm-line": { paddingLeft: "calc(6px + var(--hang, 0px))", textIndent: "calc(-1 * var(--hang, 0px))" },
  "&.cm-editor .cm-lineNumbers .cm-gutterElement": { minWidth: "44px", fontSize: "var(--fs-2)" },
  ".tok-function": { fontWeight: "600" },
  "&.cm-focused .cm-matchingBracket": { background: "none", outline: "1px solid var(--ink-3)", borderRadius: "2px" },
  "&.cm-focused .cm-nonmatchingBracket": { background: "none", color: "var(--bad)" },

  // The lightest ink has too little contrast on a highlighted line.
  "&.cm-editor .ran.ran": { "--ink-3": "var(--ink-2)", background: "var(--ran)" },
  ".ran-handler": { "--ran": wash(30), "--edge": "var(--changed)" },
  ".ran-call": { "--ran": wash(100), "--edge": "var(--changed-line)" },
  ".ran-handler.cm-gutterElement": { boxShadow: "inset 2px 0 var(--edge)" },
  ".ran-fault": { "--ran": "var(--bad-tint)", "--edge": "var(--bad)" },
  ".ran-call.cm-gutterElement, .ran-fault.cm-gutterElement": { boxShadow: "inset 4px 0 var(--edge)", color: "var(--ink-2)" },
  // The label moves to a row of its own if the code leaves no room for it.
  ".cm-line[data-label]": { display: "flow-root" },
  ".cm-line[data-label]::after": {
    content: "attr(data-label)", float: "right", marginLeft: "16px", textIndent: "0", font: "600 var(--fs-2)/22px var(--font-ui)",
  },
  ".ran-fault::after": { color: "var(--bad)" },

  // The code needs the room, so the help has one line and appears only while the editor has the focus.
  "&.cm-editor .help": { display: "block", height: "18px", margin: "3px 16px", whiteSpace: "nowrap", textOverflow: "ellipsis" },
  "&.cm-editor:not(.cm-focused) .help": { display: "none" },
  // The panel itself must keep its place, because CodeMirror measures it to find the visible part of the text.
  "&.cm-editor:not(:focus-within) .cm-panels-bottom": { borderTop: "none" },

  ".cm-panels.cm-panels-top": { zIndex: "auto", borderBottom: "1px solid var(--hair)", background: "var(--sunk)", color: "var(--ink-1)" },
  [`${SEARCH}, .cm-panel.cm-dialog`]: { padding: "4px calc(var(--hit) + 8px) 4px 16px", font: "var(--fs-3)/1 var(--font-ui)" },
  [`${SEARCH} label, .cm-dialog label`]: { display: "inline-flex", alignItems: "center", gap: "4px", fontSize: "inherit", verticalAlign: "middle" },
  [`${SEARCH} [name=select], ${SEARCH} label:has([name=re], [name=word])`]: { display: "none" },
  ".cm-panel .cm-textfield, .cm-panel .cm-button": {
    boxSizing: "border-box", height: "var(--hit)", padding: "0 10px", border: "1px solid var(--line)", borderRadius: "6px",
    font: "inherit", color: "inherit", background: "var(--surface)",
  },
  ".cm-panel .cm-button": { fontWeight: "550", cursor: "pointer" },
  ".cm-panel .cm-button:active": { background: "var(--paper)" },
  ".cm-panel input": { accentColor: "var(--solid)" },
  ".cm-panel ::placeholder": { color: "var(--ink-3)" },
  ".cm-panel :focus-visible": { outline: "2px solid var(--focus)", outlineOffset: "-1px" },
  [`${SEARCH} [name=close], .cm-panel .cm-dialog-close`]: {
    top: "4px", width: "var(--hit)", height: "var(--hit)", fontSize: "20px", color: "var(--ink-2)", cursor: "pointer",
  },
  ".cm-searchMatch": { background: "none", outline: "1px solid var(--focus)", borderRadius: "2px" },
  ".cm-searchMatch-selected": { background: "color-mix(in srgb, var(--focus) 15%, transparent)", outlineWidth: "2px" },
});

export const theme = [syntaxHighlighting(highlighter), styles];
