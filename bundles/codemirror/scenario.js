// The entry point of the bundle that edits scenarios.
import { insertNewline, standardKeymap } from "@codemirror/commands";
import { keymap } from "@codemirror/view";
import { createEditor } from "./editor.js";
import { completions, help, highlighting } from "./scenario/language.js";
import { singleLine } from "./scenario/single-line.js";
import { stops } from "./scenario/stops.js";

/** @import { Events, Language, Settings } from "./types.js" */

/**
 * @param {HTMLElement} host
 * @param {Settings} settings
 * @param {Events & Language} page
 */
export function mount(host, settings, page) {
  return createEditor(host, settings, page, [
    page.stops ? stops(page.stops) : [],
    highlighting(page),
    completions(page, settings),
    settings.isLine ? singleLine(page) : help(page, settings),
    keymap.of([{ key: "Enter", run: insertNewline, shift: insertNewline }, ...standardKeymap]),
  ]).calls;
}
