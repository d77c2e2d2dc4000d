// The interface between this bundle and the page, whose side is in src/web/widgets/editor/code_mirror.rs.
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
 * The syntax of a statement and what it does. The text marks code with backticks.
 * @typedef {{ usage: string, text: string }} Help
 */

/**
 * An error or a warning. Its line and column count characters from 1, and column 0 stands for the whole line.
 * @typedef {{ line: number, column: number, message: string, isError: boolean }} Problem
 */

/**
 * All that the editor knows about the language of its text.
 * @typedef {object} Language
 * @property {(line: string) => Span[]} highlight
 * @property {(text: string, before: string) => Completions} complete `before` is the cursor's line up to the cursor.
 * @property {(line: string) => Help | undefined} help
 * @property {(text: string) => number} lastLine The number of the last line in this language. Any lines after it are plain text.
 */

/**
 * Whether lines can be marked, and the editor's own words in the language of the page.
 * @typedef {{ hasMarks: boolean, label: string, completions: string, insertHint: string, helpHint: string }} Settings
 */

export {};
