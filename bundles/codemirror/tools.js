// The entry point of the bundle with the JavaScript editor's completions, its search, and its keys for whole lines.
import { defaultKeymap, standardKeymap } from "@codemirror/commands";
import { search, searchKeymap } from "@codemirror/search";
import { Prec } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import { completions } from "./javascript/completions.js";

/** @import { Member } from "./javascript/node.js" */
/** @import { Settings } from "./types.js" */

export { completionStatus } from "@codemirror/autocomplete";
export { openSearchPanel } from "@codemirror/search";

/**
 * @param {Member[]} members
 * @param {Settings} settings
 */
export function tools(members, settings) {
  return [
    search({ top: true }),
    completions(members, settings),
    keymap.of(searchKeymap),
    Prec.low(keymap.of(defaultKeymap.filter(binding => !standardKeymap.includes(binding)))),
  ];
}
