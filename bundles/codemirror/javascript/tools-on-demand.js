// Downloads the completions, the search and the rarer keys when the editor first gets the focus, so that an exercise opens sooner.
import { localCompletionSource } from "@codemirror/lang-javascript";
import { IndentContext, getIndentUnit, getIndentation, indentString, indentUnit, matchBrackets, syntaxTree } from "@codemirror/language";
import {
  Annotation, ChangeDesc, ChangeSet, CharCategory, Compartment, EditorSelection, EditorState, Facet, MapMode, Prec, RangeSet,
  RangeSetBuilder, RangeValue, StateEffect, StateField, Text, Transaction, codePointAt, codePointSize, combineConfig, countColumn,
  findClusterBreak, fromCodePoint,
} from "@codemirror/state";
import {
  Decoration, Direction, EditorView, ViewPlugin, WidgetType, getDialog, getPanel, getTooltip, keymap, logException, runScopeHandlers,
  showDialog, showPanel, showTooltip, tooltips,
} from "@codemirror/view";
import { NodeProp } from "@lezer/common";
import { isCompleting } from "../problems.js";

/** @import { CodeEvents, Settings, Tools } from "../types.js" */
/** @import { Member } from "./node.js" */

/**
 * What the tools import. CodeMirror works only with a single copy of these modules, and listing the names keeps the rest out of this bundle.
 * @type {Record<string, object>}
 */
const SHARED = {
  "@codemirror/lang-javascript": { localCompletionSource },
  "@codemirror/language": { IndentContext, getIndentUnit, getIndentation, indentString, indentUnit, matchBrackets, syntaxTree },
  "@codemirror/state": {
    Annotation, ChangeDesc, ChangeSet, CharCategory, EditorSelection, EditorState, Facet, MapMode, Prec, RangeSet,
    RangeSetBuilder, RangeValue, StateEffect, StateField, Text, Transaction, codePointAt, codePointSize, combineConfig, countColumn,
    findClusterBreak, fromCodePoint,
  },
  "@codemirror/view": {
    Decoration, Direction, EditorView, ViewPlugin, WidgetType, getDialog, getPanel, getTooltip, keymap, logException, runScopeHandlers,
    showDialog, showPanel, showTooltip, tooltips,
  },
  "@lezer/common": { NodeProp },
};

/**
 * @param {CodeEvents["loadTools"]} download
 * @param {Member[]} members
 * @param {Settings} settings
 */
export function toolsOnDemand(download, members, settings) {
  const place = new Compartment();
  /** @type {Promise<ReturnType<Tools> | undefined> | undefined} */
  let loading;

  /** @param {EditorView} view */
  const load = view => (loading ??= download().then(bundle => {
    const loaded = bundle?.(name => SHARED[name]);
    if (loaded) view.dispatch({ effects: place.reconfigure([loaded.tools(members, settings), isCompleting.of(loaded.completionStatus)]) });
    else loading = undefined;
    return loaded;
  }));

  return place.of([
    EditorView.domEventObservers({ focus: (_, view) => void load(view) }),
    keymap.of([{ key: "Mod-f", run: view => (load(view).then(loaded => loaded?.openSearchPanel(view)), true) }]),
  ]);
}
