// Part of the harness, which runs inside QuickJS. It recognizes habits from other JavaScript environments, and says what a node
// does instead. Regular expressions are enough for that, because advice never decides whether a step fails.
/* global show, stringify, NO_WAITING */
/* exported withAdvice, topLevelNames, describeVariable */

/**
 * A source with its comments removed and its strings emptied. Every line keeps its number.
 * @param {string} source
 */
function withoutText(source) {
  const text = /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[^]|[^`\\])*`/g;
  return source.replace(text, found => found.replace(/.+/g, found[0] === "/" ? " " : '""'));
}

/**
 * Words that a node cannot use, each with its explanation.
 * @type {[string, string][]}
 */
const UNAVAILABLE = [
  ["import|require", "a node is a single file. Copy the code that you need into it."],
  ["export|exports|module", "a node is not a module. Remove it, and declare the handlers as ordinary functions."],
  ["await|queueMicrotask|setImmediate", NO_WAITING],
  ["clearTimeout|clearInterval", "a node has no clock. To stop a timer, call node.cancelTimer(name)."],
  ["structuredClone", "it is not part of the language. node.send and node.save copy their values, and JSON.parse(JSON.stringify(value)) copies others."],
];

/** Declarations of types, annotations of variables, fields, parameters and results, casts, and type arguments. */
const TYPESCRIPT = [
  /^\s*(interface|enum|type|declare|namespace|abstract)\s+\w|\b(private|public|protected|readonly|implements)\s+\w/,
  /\b(let|const|var)\s*[{[][^=]*[}\]]\s*:|(^|\{)\s*[\w$]+\??:\s*[A-Z][a-z]\w*(\[\])?\s*([,;=)]|$)/,
  /\b(let|const|var)\s+[\w$]+\s*:|:\s*(string|number|boolean|any|void)\b/,
  /\(([^(){}?]*,)?\s*([\w$]+\??|\{[^{}]*\})\s*:|\)\s*:[^?]+(\{|=>)/,
  /\s(as|satisfies)\s+\w|[\w)\]]![.[;,)]|\w<[\w, [\]]+>\(/,
];

/**
 * An exception's message, or a more helpful one.
 * @type {(message: string, source: string, line: number | undefined) => string}
 */
function withAdvice(message, source, line = 0) {
  const isSyntax = message.startsWith("SyntaxError");
  const suspect = (isSyntax ? withoutText(source).split("\n")[line - 1] : /^ReferenceError: (\w+) is not defined/.exec(message)?.[1]) ?? "";
  for (const [words, reason] of UNAVAILABLE) {
    const word = new RegExp(`(?<![.\\w$])(${words})\\b`).exec(suspect)?.[0];
    // The other words are ordinary names, so they cannot be the cause of a syntax error.
    if (word && (!isSyntax || ["import", "export", "await"].includes(word))) return `${word} is not available, because ${reason}`;
  }
  if (!isSyntax || !TYPESCRIPT.some(pattern => pattern.test(suspect))) return message;
  return `This looks like TypeScript, but a node is plain JavaScript. Remove the types, or move them into JSDoc comments. (${message})`;
}

/**
 * The names that a source declares with `let`, `const` or `var` outside all brackets.
 * @param {string} source
 */
function topLevelNames(source) {
  let depth = 0;
  const outside = withoutText(source).replace(/([([{])|([)\]}])|[^()[\]{}]+/g, (text, opens, closes) => {
    depth += opens ? 1 : closes ? -1 : 0;
    return depth > 0 ? "" : text;
  });
  const declarations = [...outside.matchAll(/\b(?:let|const|var)\s((?:,\s*|[^;\n])*)/g)].flatMap(match => match[1].split(","));
  return declarations.flatMap(text => /^\s*([\w$]+)\s*(=|$)/.exec(text)?.[1] ?? []);
}

/**
 * A variable's value as text, so that a change can be noticed. There is none for a function, a cycle, or a table so large that it
 * would slow down every step.
 * @param {unknown} value
 */
function describeVariable(value) {
  try {
    return typeof value === "function" || stringify(value)?.length > 1000 ? undefined : show(value);
  } catch {
    return undefined;
  }
}
