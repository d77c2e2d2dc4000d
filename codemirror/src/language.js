// Highlighting, completion and help. The page answers every question about the language, so no grammar is repeated here.
import {
  acceptCompletion,
  autocompletion,
  completionKeymap,
  currentCompletions,
  selectedCompletionIndex,
} from "@codemirror/autocomplete";
import { Prec, RangeSetBuilder } from "@codemirror/state";
import { Decoration, EditorView, keymap, showPanel, tooltips } from "@codemirror/view";
import { element, withCode } from "./dom.js";

/** @import { Completion, CompletionContext } from "@codemirror/autocomplete" */
/** @import { EditorState, Text } from "@codemirror/state" */
/** @import { Language, Settings } from "./types.js" */

/** @type {WeakMap<Text, number>} */
const lastLines = new WeakMap();

/**
 * The last line that is in the language. The page reads the whole text to find it, so it is asked once per version of the text.
 * @param {Language} language
 * @param {Text} doc
 */
function lastLine(language, doc) {
  const last = lastLines.get(doc) ?? language.lastLine(doc.toString());
  lastLines.set(doc, last);
  return last;
}

/** @param {Language} language */
export function highlighting(language) {
  return EditorView.decorations.of(({ state, viewport }) => {
    const spans = /** @type {RangeSetBuilder<Decoration>} */ (new RangeSetBuilder());
    for (let at = viewport.from; at < viewport.to; ) {
      const line = state.doc.lineAt(at);
      if (line.number > lastLine(language, state.doc)) break;
      for (const { from, to, style } of language.highlight(line.text)) {
        spans.add(line.from + from, line.from + to, Decoration.mark({ class: `tok-${style}` }));
      }
      at = line.to + 1;
    }
    return spans.finish();
  });
}

/**
 * @param {Language} language
 * @param {Settings} settings
 */
export function completion(language, settings) {
  /** The part of a word that the current options complete. */
  let typed = "";

  /** @param {string} help */
  function info(help) {
    const parts = help ? [element("div", "", ...withCode(help))] : [];
    if (!matchMedia("(pointer: coarse)").matches) parts.push(element("div", "insert-hint", ...withCode(settings.insertHint)));
    return parts.length ? element("div", "", ...parts) : null;
  }

  /** @param {CompletionContext} context */
  function source({ state, pos, explicit }) {
    const line = state.doc.lineAt(pos);
    const before = line.text.slice(0, pos - line.from);
    if ((!explicit && !before.trim()) || line.number > lastLine(language, state.doc)) return null;
    const { from, options } = language.complete(state.doc.toString(), before);
    typed = before.slice(from);
    return {
      from: line.from + from,
      filter: false,
      getMatch: (/** @type {Completion} */ { label }) => {
        const at = label.toLowerCase().indexOf(typed.toLowerCase());
        return at < 0 ? [] : [at, at + typed.length];
      },
      options: options.map(({ label, detail, help }) => ({ label, detail, info: () => info(help) })),
    };
  }

  /**
   * The list also opens after a space or a finished word. There Enter starts a new line, unless the reader has moved in the list.
   * @param {EditorView} view
   */
  function acceptIfIntended(view) {
    const isUnfinished = typed !== "" && currentCompletions(view.state).every(({ label }) => label !== typed);
    return (isUnfinished || Boolean(selectedCompletionIndex(view.state))) && acceptCompletion(view);
  }

  return [
    autocompletion({
      override: [source],
      icons: false,
      defaultKeymap: false,
      interactionDelay: 0,
      activateOnCompletion: ({ label }) => /[.="(]$/.test(label),
      positionInfo: () => ({}),
    }),
    // Tab is taken only while the list is open, so it still moves the focus out of the editor.
    Prec.high(
      keymap.of([
        { key: "Tab", run: acceptCompletion },
        { key: "Enter", run: acceptIfIntended },
        ...completionKeymap.filter(({ key }) => key !== "Enter"),
      ]),
    ),
    tooltips({ tooltipSpace }),
    // Accessibility checkers require that anything which scrolls can take the focus.
    EditorView.updateListener.of(({ view }) => view.dom.querySelector("[role=listbox]")?.setAttribute("tabindex", "0")),
  ];
}

/**
 * The part of the editor that an on-screen keyboard leaves free. A panel around the editor may clip anything outside it.
 * @param {EditorView} view
 */
function tooltipSpace(view) {
  const { offsetTop = 0, height = innerHeight } = visualViewport ?? {};
  const { left, top, right, bottom } = view.dom.getBoundingClientRect();
  const margin = 4;
  return {
    left: left + margin,
    right: right - margin,
    top: Math.max(top, offsetTop) + margin,
    bottom: Math.min(bottom, offsetTop + height) - margin,
  };
}

/**
 * A panel below the text that explains the statement at the cursor.
 * @param {Language} language
 * @param {Settings} settings
 */
export function helpPanel(language, settings) {
  const dom = element("div", "help");
  dom.id = "help";
  /** @param {EditorState} state */
  function show(state) {
    const line = Math.min(state.doc.lineAt(state.selection.main.head).number, lastLine(language, state.doc));
    const help = language.help(state.doc.line(line).text);
    const parts = help ? [element("b", "", help.usage), " ", ...withCode(help.text)] : withCode(settings.helpHint);
    dom.replaceChildren(...parts);
    dom.title = dom.textContent ?? "";
  }
  return [
    showPanel.of(view => {
      show(view.state);
      return { dom, update: update => void ((update.docChanged || update.selectionSet) && show(update.state)) };
    }),
    EditorView.contentAttributes.of({ "aria-describedby": dom.id }),
  ];
}
