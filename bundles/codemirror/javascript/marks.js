// Highlights the lines that ran in a step. The code may have been edited since it ran, so a diff finds those lines again.
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, gutterLineClass } from "@codemirror/view";
import { diffArrays } from "diff";

/** @import { EditorState, StateEffectType } from "@codemirror/state" */
/** @import { Mark } from "../types.js" */

/** If more lines than this were added or removed, the texts count as unrelated. The limit also keeps typing fast. */
const MAX_CHANGED_LINES = 200;

/** The kinds of marks, from the weakest to the strongest. */
const KINDS = ["handler", "call", "fault"];

/** @type {StateEffectType<{ text: string, list: Mark[] }>} */
export const setMarks = StateEffect.define();

/**
 * Maps the line numbers of an earlier text to the current ones. A line that has changed, apart from its indentation, has no entry.
 * @param {string} text
 * @param {EditorState} state
 */
function currentLines(text, state) {
  const [before, after] = [state.toText(text), state.doc].map(doc => doc.toJSON().map(line => line.trim()));
  const numbers = /** @type {Map<number, number>} */ (new Map());
  let [old, current] = [1, 1];
  for (const { added, removed, count } of diffArrays(before, after, { maxEditLength: MAX_CHANGED_LINES }) ?? []) {
    if (!added && !removed) for (let offset = 0; offset < count; offset++) numbers.set(old + offset, current + offset);
    if (!added) old += count;
    if (!removed) current += count;
  }
  return numbers;
}

const marked = StateField.define({
  create: () => ({ text: "", list: /** @type {Mark[]} */ ([]), numbers: /** @type {Map<number, number>} */ (new Map()) }),
  update(known, change) {
    const given = change.effects.find(effect => effect.is(setMarks))?.value;
    if (!given && !change.docChanged) return known;
    const { text, list } = given ?? known;
    return { text, list, numbers: change.docChanged || text !== known.text ? currentLines(text, change.state) : known.numbers };
  },
});

/**
 * The marked lines, each with its strongest kind and the strongest label.
 * @param {EditorState} state
 */
function markedLines(state) {
  const { list, numbers } = state.field(marked);
  const ordered = [...list].sort((a, b) => KINDS.indexOf(b.kind) - KINDS.indexOf(a.kind));
  return [...numbers].flatMap(([old, current]) => {
    const kind = ordered.find(({ first, last }) => first <= old && old <= last)?.kind;
    const label = ordered.find(({ first, label }) => first === old && label)?.label;
    return kind ? [{ from: state.doc.line(current).from, className: `ran ran-${kind}`, label }] : [];
  });
}

class MarkedNumber extends GutterMarker {
  /** @param {string} className */
  constructor(className) {
    super();
    this.elementClass = className;
  }

  /** @param {MarkedNumber} other */
  eq(other) {
    return other.elementClass === this.elementClass;
  }
}

/**
 * Scrolls to a line of the marked text unless it is in sight. If the editor does not have the focus, the cursor moves there too.
 * @param {EditorView} view
 * @param {number} line
 */
export function reveal(view, line) {
  const { numbers } = view.state.field(marked);
  const current = numbers.get(line) ?? nearestAbove(numbers, line);
  if (!current) return;
  const { from, to } = view.state.doc.line(current);
  view.dispatch({ selection: view.hasFocus ? undefined : { anchor: to }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
}

/**
 * The last unchanged line above `line`. It stands in for a line that has been edited.
 * @param {Map<number, number>} numbers
 * @param {number} line
 */
function nearestAbove(numbers, line) {
  return [...numbers].filter(([old]) => old < line).at(-1)?.[1];
}

/** Centers a line by scrolling only the editor. CodeMirror would also scroll the page, away from what the reader is watching. */
const centering = EditorView.scrollHandler.of((view, { head }, { y }) => {
  if (y !== "center") return false;
  const scroller = view.scrollDOM;
  const { top, height } = view.lineBlockAt(head);
  const start = top + view.documentPadding.top;
  const isInSight = start >= scroller.scrollTop && start + height + view.defaultLineHeight <= scroller.scrollTop + scroller.clientHeight;
  if (!isInSight) scroller.scrollTop = start - Math.max(scroller.clientHeight - height, 0) / 2;
  return true;
});

export const marks = [
  marked,
  centering,
  EditorView.decorations.compute([marked], state =>
    Decoration.set(
      markedLines(state).map(({ from, className, label }) =>
        Decoration.line({ class: className, attributes: label ? { "data-label": label } : {} }).range(from),
      ),
    ),
  ),
  gutterLineClass.compute([marked], state =>
    RangeSet.of(markedLines(state).map(({ from, className }) => new MarkedNumber(className).range(from))),
  ),
];
