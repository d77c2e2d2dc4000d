// The entry point of the harness, which runs inside QuickJS after the other scripts. `respond` takes one text and
// returns another: an answer, or `!` followed by a fault.
/* global lockDown, findProblem, kindOf, show, watchWrites, stringify, isArray, getPrototypeOf */
/* global startKeeping, stopKeeping, parseQuestion, plainJson, withAdvice, topLevelNames, describeVariable */
/* global NODE, CONSOLE, fail, beginStep, effects, firstFault */
/* global linesOf, currentLines, withPositions, withLoopCounters, loopCounter, lineOfName, lineOfKey */
/* exported respond */

/** Each kind of input, with its handler's name and parameters. */
const HANDLERS = {
  start: ["start", "node, saved"],
  timer: ["onTimer", "node, timer"],
  message: ["onMessage", "node, from, message"],
  request: ["onRequest", "node, command"],
};

/** The two lists that the code declares, each with an example. */
const LISTS = { messages: '["Ping", "Pong"]', timers: '["election"]' };

/**
 * @typedef {{ kind: keyof typeof HANDLERS | "declare", [field: string]: any }} Input
 * @typedef {{ id: string, peers: string[], state: object | null, input: Input, trace?: boolean }} Question
 * @typedef {{ message: string, line?: number, limit?: "memory" | "stack" | "frozen" }} Fault
 * @typedef {(argument?: unknown) => Record<string, any>} TopLevel runs the learner's top level, and returns the lists, the handlers and `variables`
 */

const NOT_AN_ERROR = "The code threw";

const evaluate = eval;
const functionText = Function.prototype.toString;
lockDown(fail, CONSOLE, [NODE]);

let source = "";
/** @type {TopLevel} */
let topLevel;
/**
 * The names of the top-level variables. The function `variables` of a top level returns their values.
 * @type {string[]}
 */
let variableNames = [];
/**
 * The values that the top level gives them, as text.
 * @type {(string | undefined)[] | undefined}
 */
let initialValues;
/**
 * The handler of the current step. A fault that has no line of its own is reported at the handler's first line.
 * @type {any}
 */
let handler;

/**
 * Wraps a source in a function. The prefixes stay on line 1, so line numbers are the learner's own.
 * @type {(text: string, parameter?: string) => TopLevel}
 */
function compile(text, parameter = "") {
  // The text is first parsed on its own, without running it. If that succeeds, its brackets are balanced, so it cannot close the
  // function around it.
  try {
    evaluate(`"use strict";throw 0;${text}`);
  } catch (error) {
    if (error !== 0) throw error;
  }
  const names = [...Object.keys(LISTS), ...Object.values(HANDLERS).map(([name]) => name)];
  const valueOf = (/** @type {string} */ name) => `typeof ${name}=="undefined"?void 0:${name}`;
  const fields = names.map(name => `${name}:${valueOf(name)}`);
  return evaluate(`"use strict";(function(${parameter}){${text}\n;return{${fields},variables:()=>[${variableNames.map(valueOf)}]}})`);
}

/** @param {string} text */
function load(text) {
  source = text;
  startKeeping(source);
  try {
    variableNames = topLevelNames(source).filter(name => !Object.hasOwn(LISTS, name));
    topLevel = compile(source);
  } catch {
    // Either the source has an error, which is thrown again here, or one of the names was misread.
    variableNames = [];
    topLevel = compile(source);
  }
  return "{}";
}

/** @type {(message: string, line: number | undefined) => string} */
const fault = (message, line) => reply({ message, line });

/** @param {Fault} found */
const reply = found => `!${stringify({ ...found, message: found.message.slice(0, 500).toWellFormed() })}`;

function declare() {
  const code = topLevel();
  for (const [name, example] of Object.entries(LISTS)) {
    const list = code[name];
    if (list === undefined) {
      return fault(`The code does not declare its ${name}. Add a line such as: const ${name} = ${example};`, undefined);
    }
    if (!isArray(list) || !Array.from(list).every(item => typeof item === "string")) {
      return fault(`${name} must be an array of strings, such as ${example}.`, lineOfName(source, name));
    }
  }
  for (const [name, parameters] of Object.values(HANDLERS)) {
    const found = code[name];
    if (found === undefined) return fault(`The handler ${name} is missing. Add: function ${name}(${parameters}) {}`, undefined);
    if (typeof found !== "function") return fault(`${name} must be a function, but it is ${kindOf(found)}.`, lineOfName(source, name));
    if (getPrototypeOf(found) !== Function.prototype) {
      const what = found[Symbol.toStringTag] === "GeneratorFunction" ? "a generator" : "async";
      return fault(`${name} cannot be ${what}, because a handler must finish in one step.`, found.lineNumber);
    }
  }
  return stringify({ messages: code.messages, timers: code.timers });
}

/** @type {(question: Question) => { state: any }} */
const nodeOf = ({ id, peers, state }) => /** @type {any} */ ({ __proto__: NODE, id, peers, state: state ?? {} });

/** @type {(node: object, input: Input, code?: TopLevel) => ReturnType<TopLevel>} */
function handle(node, input, code = topLevel) {
  const { kind } = input;
  const handlers = code();
  if (kind === "declare") return handlers;
  handler = handlers[HANDLERS[kind][0]];
  if (kind === "message") handler(node, input.from, input.message);
  else handler(node, kind === "timer" ? input.timer : kind === "request" ? input.command : input.saved);
  return handlers;
}

/**
 * The name of a top-level variable that the step has changed, if there is one. The next step will not see that change.
 * @param {() => unknown[]} variables
 */
function changedVariable(variables) {
  const values = variables();
  return variableNames.find((_, index) => initialValues?.[index] !== undefined && initialValues[index] !== describeVariable(values[index]));
}

/** @param {any} state */
function problemOf(state) {
  if (typeof state === "object" && state !== null && !isArray(state)) return findProblem(state, "state");
  return { message: `node.state must be an object, but it is ${kindOf(state)}.`, fields: [] };
}

/**
 * Runs a step again to find the line that put a bad value into the state.
 * @param {Question} question
 */
function lineOfProblem(question) {
  const { watch, lastLine } = watchWrites(() => currentLines()[0]);
  const holder = watch({ state: nodeOf(question).state });
  const node = Object.defineProperty(nodeOf(question), "state", { get: () => holder.state, set(state) { holder.state = state; } });
  beginStep(false);
  try {
    handle(node, question.input);
    const fields = problemOf(holder.state)?.fields ?? [];
    const line = lastLine([[holder, "state"], ...fields]);
    return line && lineOfKey(source, line, fields.at(-1)?.[1] ?? "");
  } catch {
    return undefined;
  }
}

/**
 * @param {Question} question
 * @param {string} [text] the question as JSON, if a fault needs its exact line
 */
function step(question, text) {
  if (variableNames.length > 0 && !initialValues) {
    // This extra run of the top level comes first, so that its memory is free again, and its notes are discarded.
    initialValues = topLevel().variables().map(describeVariable);
    beginStep(question.trace === true);
  }
  const node = nodeOf(question);
  const { variables } = handle(node, question.input);
  if (firstFault) throw firstFault;
  const { state } = node;
  const json = typeof state === "object" && state !== null && !isArray(state) && plainJson(state);
  if (!json) {
    const message = problemOf(state)?.message ?? "node.state is not plain data.";
    return fault(message, (text && lineOfProblem(JSON.parse(text))) || handler.lineNumber);
  }
  const first = question.trace && handler.lineNumber;
  const lines = first ? `,"handler":[${first},${first + functionText.call(handler).split("\n").length - 1}]` : "";
  const answer = `"state":${json},"effects":[${effects}]${lines}`;
  const lost = changedVariable(variables);
  return lost ? `{"lost":"${lost}",${answer}}` : `{${answer}}`;
}

/**
 * @param {any} thrown
 * @returns {Fault}
 */
function faultOf(thrown) {
  if (firstFault) return { message: firstFault.message, line: firstFault.line ?? handler?.lineNumber };
  const line = (thrown instanceof Error ? linesOf(thrown.stack)[0] : undefined) ?? handler?.lineNumber;
  // QuickJS throws null if it has no memory left even for the error.
  if (thrown === null && !/\bthrow\s+null\b/.test(source)) return { message: "", line, limit: "memory" };
  if (!(thrown instanceof Error)) return { message: `${NOT_AN_ERROR} ${typeof thrown === "string" ? stringify(thrown) : show(thrown)}.`, line };
  const message = `${thrown.name}: ${thrown.message}`;
  if (/^InternalError: (out of memory|string too long)|^RangeError: invalid string length/.test(message)) return { message, line, limit: "memory" };
  if (/^RangeError: Maximum call stack|^(Internal|Syntax)Error: stack overflow/.test(message)) return { message, line, limit: "stack" };
  if (message === "SyntaxError: unexpected token in expression: ''") {
    return { message: "SyntaxError: the code ends too early. Check for a missing } or ).", line };
  }
  return { message: withAdvice(message, source, line), line };
}

/**
 * Runs a step again on other code, and returns its fault if it has one.
 * @type {(question: Question, code: TopLevel) => Fault | undefined}
 */
function rerun(question, code) {
  beginStep(false);
  try {
    handle(nodeOf(question), question.input, code);
    return firstFault;
  } catch (thrown) {
    return faultOf(thrown);
  }
}

/**
 * The copy of the source that has more positions. It is compiled at the first fault.
 * @type {TopLevel | undefined}
 */
let marked;

/** @type {(found: Fault, text: string) => Fault} */
function withExactLine(found, text) {
  for (const copy of marked ? [] : withPositions(source)) {
    try {
      marked ??= compile(copy, "$throw");
    } catch {
      // The next copy has fewer marks.
    }
  }
  const code = (marked ??= topLevel);
  /** @type {number | undefined} */
  let thrownAt;
  const again = rerun(JSON.parse(text), () => code((/** @type {number} */ line) => void (thrownAt = line)));
  if (again?.message !== found.message) return found;
  return found.message.startsWith(NOT_AN_ERROR) ? { ...found, line: thrownAt ?? found.line } : again;
}

/**
 * Finds the endless loop of a step that was interrupted. The reply is a fault with the loop's line, or with no line.
 * @param {Question} question
 */
function findLoop(question) {
  const message = "endless loop";
  const counter = loopCounter(line => fail(message, line));
  const found = rerun(question, () => compile(withLoopCounters(source), "$loop")(counter));
  return fault(message, found?.message === message ? found.line : undefined);
}

/**
 * Takes a question, or `{"source":…}` to load the learner's code. `{"findLine":question}` and `{"findLoop":question}` run a failed
 * step again to find the line to blame. They are requests of their own, so that they do not use up the step's budget.
 * @param {string} text
 */
function respond(text) {
  handler = undefined;
  let failed;
  try {
    const request = parseQuestion(text);
    const question = request.findLine ?? request;
    failed = request.findLine && stringify(question);
    beginStep(question.trace === true);
    if (question.input) return question.input.kind === "declare" ? declare() : step(question, failed);
    return request.findLoop ? findLoop(request.findLoop) : load(request.source);
  } catch (thrown) {
    const found = faultOf(thrown);
    if (!found.limit && stopKeeping()) return reply({ message: "", limit: "frozen" });
    return reply(failed && !found.limit ? withExactLine(found, failed) : found);
  }
}
