// A gutter that numbers the stops of a story.
import { RangeSet, StateField } from "@codemirror/state";
import { GutterMarker, gutter } from "@codemirror/view";
import { element } from "../dom.js";

/** @import { EditorState } from "@codemirror/state" */

class Stop extends GutterMarker {
  /** @param {number} number */
  constructor(number) {
    super();
    this.number = number;
  }

  /** @param {Stop} other */
  eq(other) {
    return other.number === this.number;
  }

  toDOM() {
    return element("span", "mark", String(this.number));
  }
}

/** @param {(text: string) => number[]} linesOfStops */
export function stops(linesOfStops) {
  /** @param {EditorState} state */
  const find = ({ doc }) => RangeSet.of(linesOfStops(doc.toString()).map((line, index) => new Stop(index + 1).range(doc.line(line).from)));
  const found = StateField.define({ create: find, update: (known, change) => (change.docChanged ? find(change.state) : known) });
  return [found, gutter({ class: "marks", markers: view => view.state.field(found) })];
}
