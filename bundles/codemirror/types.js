// The interface between the bundles and the page, whose side is in src/web/widgets/editor/.
// Offsets count UTF-16 units from the start of their line.

/**
 * A part of a line. The theme styles the class `tok-${style}`.
 * @typedef {{ from: number, to: number, style: string }} Span
 */

/**
 * Options that replace the text from the offset `from` to the cursor. They are already filtered and ordered.
 * @typedef {{ from: number, options: { label: string, detail: string, help: string }[] }} Completions
 */

/**
 * The syntax of a statement or a call, and what it does. The text marks code with backticks.
 * @typedef {{ usage: string, text: string }} Help
 */

/**
 * An error or a warning. Its line and column count characters from 1, and column 0 stands for the whole line.
 * @typedef {{ line: number, column: number, message: string, isError: boolean }} Problem
 */

/**
 * All that the editor knows about the scenario language.
 * @typedef {object} Language
 * @property {(line: string) => Span[]} highlight
 * @property {(text: string, before: string) => Completions} complete `before` is the cursor's line up to the cursor.
 * @property {(line: string) => Help | undefined} help
 * @property {(text: string) => number} lastLine The number of the last line in this language. Any lines after it are plain text.
 * @property {(text: string) => number[]} [stops] The lines of a story's stops, in order, if the editor should number them.
 */

/**
 * Highlights the lines from `first` to `last`, which count from 1. The label may be empty.
 * @typedef {{ first: number, last: number, kind: "handler" | "call" | "fault", label: string }} Mark
 */

/**
 * What the editor reports to the page.
 * @typedef {{ edited: (text: string) => void, submit: () => void }} Events
 */

/**
 * The editor's own words in the language of the page. `phrases` pairs CodeMirror's English phrases with their replacements.
 * `isLine` is true if the text is a single line, which Enter submits.
 * @typedef {{ isLine: boolean, label: string, insertHint: string, helpHint: string, phrases: [string, string][] }} Settings
 */

/**
 * The JavaScript editor also gets the text of node.d.ts, and its warning about a top-level variable.
 * @typedef {Settings & { nodeTypes: string, topLevelWarning: string }} CodeSettings
 */

export {};
