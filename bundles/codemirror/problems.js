// Shows each error below its line, underlines the word that it is about, and colors the line's number.
import { completionStatus } from "@codemirror/autocomplete";
import { Facet, RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, WidgetType, gutterLineClass } from "@codemirror/view";
import { element, withCode } from "./dom.js";

/** @import { EditorState, StateEffectType, Text } from "@codemirror/state" */
/** @import { Problem } from "./types.js" */

/**
 * A problem with the range of its word, which follows the text until the page checks it again.
 * @typedef {{ from: number, to: number, message: string, kind: "error" | "warning" }} Placed
 */

/** @type {StateEffectType<Problem[]>} */
export const setProblems = StateEffect.define();

/**
 * Functions that find problems in the editor itself, in addition to those that the page reports.
 * @type {Facet<(state: EditorState) => Placed[]>}
 */
export const problemFinders = Facet.define();

/**
 * @param {Text} doc
 * @param {Problem} problem
 * @returns {Placed}
 */
function place(doc, { line: number, column, message, isError }) {
  const line = doc.line(Math.min(Math.max(number, 1), doc.lines));
  const offset = [...line.text].slice(0, Math.max(column - 1, 0)).join("").length;
  const word = column ? (/^\S*/.exec(line.text.slice(offset))?.[0] ?? "") : "";
  const from = line.from + offset;
  return { from, to: from + word.length, message, kind: isError ? "error" : "warning" };
}

const placed = StateField.define({
  create: () => /** @type {Placed[]} */ ([]),
  update(problems, { effects, changes, newDoc }) {
    for (const effect of effects) {
      if (effect.is(setProblems)) return effect.value.map(problem => place(newDoc, problem));
    }
    if (changes.empty) return problems;
    return problems
      .filter(({ from, to }) => changes.touchesRange(from, to) !== "cover")
      .map(problem => ({ ...problem, from: changes.mapPos(problem.from, 1), to: changes.mapPos(problem.to, -1) }));
  },
});

/**
 * The problems to show. A line is unfinished rather than wrong while its completions are open.
 * @param {EditorState} state
 */
function visible(state) {
  const unfinished = completionStatus(state) !== null && state.doc.lineAt(state.selection.main.head).number;
  const all = [...state.field(placed), ...state.facet(problemFinders).flatMap(find => find(state))];
  return all.filter(({ from }) => state.doc.lineAt(from).number !== unfinished);
}

class Message extends WidgetType {
  /** @param {Placed} problem */
  constructor(problem) {
    super();
    this.problem = problem;
  }

  /** @param {Message} other */
  eq({ problem }) {
    return problem.message === this.problem.message && problem.kind === this.problem.kind;
  }

  toDOM() {
    return element("div", `problem ${this.problem.kind}`, element("p", "", ...withCode(this.problem.message)));
  }
}

class WrongLine extends GutterMarker {
  elementClass = "wrong-line";
}
const wrongLine = new WrongLine();

/**
 * A message below a line. It is attached to the start of the next line, because CodeMirror overlooks a line break that follows a
 * block widget when it reads typed text from the DOM, and so deletes it.
 * @param {Text} doc
 * @param {Placed} problem
 */
function messageBelow(doc, problem) {
  const { to } = doc.lineAt(problem.from);
  const isLast = to === doc.length;
  return Decoration.widget({ widget: new Message(problem), block: true, side: isLast ? 1 : -1 }).range(isLast ? to : to + 1);
}

// Completion has no state field to depend on, so the decorations are computed for every transaction.
const decorations = StateField.define({
  create: () => Decoration.none,
  update(_, { state }) {
    const ranges = visible(state).flatMap(problem => [
      ...(problem.from < problem.to ? [Decoration.mark({ class: `word-${problem.kind}` }).range(problem.from, problem.to)] : []),
      messageBelow(state.doc, problem),
    ]);
    return Decoration.set(ranges, true);
  },
  provide: field => EditorView.decorations.from(field),
});

const numbers = gutterLineClass.compute([decorations], state => {
  const errors = visible(state).filter(({ kind }) => kind === "error");
  return RangeSet.of(errors.map(({ from }) => wrongLine.range(state.doc.lineAt(from).from)), true);
});

export const problems = [placed, decorations, numbers];
