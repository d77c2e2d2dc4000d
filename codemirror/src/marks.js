// A gutter that numbers some of the lines, as the lab does for the stops of a story.
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { GutterMarker, gutter } from "@codemirror/view";
import { element } from "./dom.js";

/** @import { StateEffectType } from "@codemirror/state" */

/**
 * Sets the marked lines, which are counted from 1 and in order.
 * @type {StateEffectType<number[]>}
 */
export const setMarks = StateEffect.define();

class Mark extends GutterMarker {
  /** @param {number} number */
  constructor(number) {
    super();
    this.number = number;
  }

  /** @param {Mark} other */
  eq(other) {
    return other.number === this.number;
  }

  toDOM() {
    return element("span", "mark", String(this.number));
  }
}

const marked = StateField.define({
  create: () => /** @type {RangeSet<Mark>} */ (RangeSet.empty),
  update(marks, { effects, changes, newDoc }) {
    for (const effect of effects) {
      if (!effect.is(setMarks)) continue;
      const lines = effect.value.filter(line => line <= newDoc.lines);
      return RangeSet.of(lines.map((line, index) => new Mark(index + 1).range(newDoc.line(line).from)));
    }
    return marks.map(changes);
  },
});

export const marks = [marked, gutter({ class: "marks", markers: view => view.state.field(marked) })];
