// The styles that both editors share. The page's tokens are inherited into the shadow root, so one theme serves both light and dark.
import { EditorView } from "@codemirror/view";

const LIST = ".cm-tooltip.cm-tooltip-autocomplete";

export const theme = EditorView.theme({
  // The page's font features would turn ligatures back on, and draw `!==` as one symbol.
  "&": { flex: "1", minWidth: "0", minHeight: "0", color: "var(--ink-1)", fontFeatureSettings: "normal" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { flex: "1", minHeight: "0", overflow: "auto", fontFamily: "var(--font-mono)", fontVariantLigatures: "none", lineHeight: "22px" },
  ".cm-content": { padding: "12px 0", caretColor: "var(--ink-1)" },
  ".cm-line": { padding: "0 12px 0 6px" },
  ".cm-gutters": { border: "none", background: "none", color: "var(--ink-3)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "30px", padding: "0 8px 0 4px" },
  ".cm-activeLine, .cm-activeLineGutter": { background: "none" },
  "&.cm-focused .cm-activeLine, &.cm-focused .cm-activeLineGutter": { background: "var(--paper)" },
  code: { fontFamily: "var(--font-mono)", fontSize: ".95em", fontVariantLigatures: "none" },

  ".tok-statement": { fontWeight: "700" },
  ".tok-keyword": { fontWeight: "600", color: "var(--ink-2)" },
  ".tok-prose": { color: "var(--ink-3)" },
  ".tok-comment": { color: "var(--ink-3)", fontStyle: "italic" },

  ".marks .cm-gutterElement": { width: "30px", padding: "2px 0 0 12px" },
  ".mark": {
    display: "block", width: "18px", borderRadius: "5px", textAlign: "center",
    font: "700 11px/18px var(--font-ui)", color: "var(--solid-on)", background: "var(--solid)",
  },

  ".wrong-line": { color: "var(--bad)", fontWeight: "700" },
  ".word-error, .word-warning": { textDecoration: "underline wavy", textDecorationSkipInk: "none", textUnderlineOffset: "3px" },
  ".word-error": { color: "var(--bad)", fontWeight: "700" },
  ".problem": { padding: "4px 16px 4px 6px" },
  ".problem p": {
    margin: "0", padding: "5px 10px", borderRadius: "6px", whiteSpace: "normal",
    font: "500 var(--fs-3)/18px var(--font-ui)", color: "var(--bad)", background: "var(--bad-tint)",
  },
  ".problem.warning p": { color: "var(--ink-1)", background: "var(--paper)", boxShadow: "inset 3px 0 var(--changed-line)" },

  ".cm-panels.cm-panels-bottom": { zIndex: "auto", borderTop: "1px solid var(--hair)", background: "none", color: "var(--ink-2)" },
  // The height is fixed, so that the text does not jump when the cursor moves.
  ".help": {
    display: "-webkit-box", "-webkit-box-orient": "vertical", "-webkit-line-clamp": "2", overflow: "hidden",
    height: "36px", margin: "6px 16px", font: "var(--fs-2)/18px var(--font-ui)",
  },
  ".help b": { marginRight: "4px", fontFamily: "var(--font-mono)", fontVariantLigatures: "none", fontWeight: "600", color: "var(--ink-1)" },

  [LIST]: {
    display: "flex", flexDirection: "column", width: "min(390px, 100% - 8px, 100vw - 48px)", overflow: "hidden",
    border: "1px solid var(--line)", borderRadius: "10px", background: "var(--surface)", boxShadow: "var(--shadow-pop)",
  },
  [`${LIST} > ul`]: {
    flex: "0 1 auto", minWidth: "0", maxWidth: "none", height: "auto", minHeight: "0", maxHeight: "calc(var(--hit) * 2 + 112px)", padding: "4px",
    fontFamily: "var(--font-mono)", fontVariantLigatures: "none",
  },
  [`${LIST} > ul > li`]: {
    display: "flex", justifyContent: "space-between", gap: "16px", padding: "0 10px", borderRadius: "6px",
    lineHeight: "max(26px, 1.5 * var(--hit) - 22px)",
  },
  [`${LIST} > ul > li[aria-selected]`]: { color: "var(--solid-on)", background: "var(--solid)" },
  ".cm-completionMatchedText": { textDecoration: "none", fontWeight: "700" },
  ".cm-completionDetail": { minWidth: "0", margin: "0", overflow: "hidden", textOverflow: "ellipsis", fontStyle: "normal", opacity: ".8" },
  [`${LIST} > .cm-tooltip.cm-completionInfo`]: {
    position: "static", flex: "none", width: "auto", maxWidth: "none", padding: "8px 14px", whiteSpace: "normal",
    border: "none", borderTop: "1px solid var(--hair)", background: "none", font: "var(--fs-3)/1.45 var(--font-ui)", color: "var(--ink-2)",
  },
  ".insert-hint": { color: "var(--ink-3)" },
  ".insert-hint code": { padding: "1px 4px", border: "1px solid var(--line)", borderRadius: "4px", fontSize: "11px" },
});
