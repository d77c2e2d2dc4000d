// Part of the harness, which runs inside QuickJS. It works out which of the learner's lines is to blame for a fault.
//
// QuickJS records a position only for calls and a few other operations, and its versions differ in which. So a failed step is run
// again on a copy of the source that has extra calls on the same lines. Regular expressions are enough to insert them, because
// that run decides nothing but a line number, and is ignored unless it fails in the same way.
/* exported linesOf, currentLines, linesOfCall, withPositions, withLoopCounters, loopCounter, lineOfName, lineOfKey */

/**
 * The learner's lines in a stack trace, innermost first. QuickJS calls evaluated text `<input>`.
 * @param {unknown} stack
 */
function linesOf(stack) {
  return Array.from(String(stack).matchAll(/<input>:(\d+):\d+\)?$/gm), match => Number(match[1]));
}

const currentLines = () => linesOf(new Error().stack);

/**
 * The current lines during a call of one of `node`'s methods. If the arguments span several lines, QuickJS names one of those,
 * so this goes back to the line on which the call begins.
 * @type {(source: string, method: string) => number[]}
 */
function linesOfCall(source, method) {
  const [line, ...callers] = currentLines();
  if (!line) return [];
  const call = new RegExp(`\\b(${method === "note" ? "note|log|console\\.\\w+" : method})\\s*\\(`);
  const above = source.split("\n").slice(0, line).reverse().slice(0, 20);
  return [line - Math.max(0, above.findIndex(text => call.test(text))), ...callers];
}

/**
 * Copies of a source with a call that does nothing before each declaration and most expressions. The first copy also marks the
 * fields of object literals, which is a syntax error if one of them is really a pattern or a label. Both call
 * `$throw(line)` before they throw, because only an Error knows its own line.
 * @param {string} source
 */
function withPositions(source) {
  const call = "0..valueOf()";
  const beforeExpression = /(?<![.\w$])(?:(?:if|while|switch) *\(|return +(?=[^\s;}/])|(?:const|let) +\w+ +(?:of|in) )|=> *(?=[^\s{/])/g;
  const statements = source
    .replace(beforeExpression, `$&${call}?0:`)
    .replace(/^[ \t]*(?=(?:const|let|var)\s)/gm, `$&;${call};`)
    .replace(/(?<![.\w$])throw +/g, (start, at, text) => `${start}$throw(${text.slice(0, at).split("\n").length}),`);
  return [statements.replace(/^[ \t]*(?!default\b)\w+: *(?=\S)/gm, `$&${call}?0:`), statements];
}

/**
 * A copy of a source that calls `$loop(line)` whenever it tests the condition of a loop.
 * @param {string} source
 */
function withLoopCounters(source) {
  /** @type {(line: string, index: number) => string} */
  const marked = (line, index) =>
    line.replace(/\bwhile *\(|\bfor *\([^;]*;( *;)?/g, (start, empty) => {
      const call = `$loop(${index + 1})`;
      if (/^for *\([^=;]* (of|in) /.test(start)) return start;
      return empty ? `${start.slice(0, -1)}${call},1;` : `${start}${call},`;
    });
  return source.split("\n").map(marked).join("\n");
}

/**
 * Makes the function `$loop`. After many iterations it blames the busy loop that was entered first, which is the outermost one.
 * @param {(line: number) => void} blame
 */
function loopCounter(blame) {
  const total = 10000;
  /** @type {Map<number, number>} */
  const counts = new Map();
  let left = total;
  return (/** @type {number} */ line) => {
    counts.set(line, (counts.get(line) ?? 0) + 1);
    if (--left <= 0) blame([...counts].find(([, count]) => count > total / 100)?.[0] ?? line);
  };
}

/**
 * The line on which a source defines a name.
 * @type {(source: string, name: string) => number | undefined}
 */
function lineOfName(source, name) {
  const definition = new RegExp(`\\b(const|let|var|function|class)\\s+${name}\\b`);
  return source.split("\n").findIndex(line => definition.test(line)) + 1 || undefined;
}

/**
 * If `line` is part of an object literal that spans several lines, returns the line of the field `key`. Otherwise returns `line`.
 * @type {(source: string, line: number, key: string) => number}
 */
function lineOfKey(source, line, key) {
  const lines = ["", ...source.split("\n").map(text => text.replace(/\/\/.*/, "").trim())];
  const continues = (/** @type {number} */ at) => /(,|[=(:,] *[{[])$/.test(lines[at] ?? "");
  let at = line;
  while (continues(at - 1)) at--;
  while (!lines[at]?.split(/[{,] */).some(field => field.startsWith(`${key}:`))) {
    if (!continues(at++)) return line;
  }
  return at;
}
