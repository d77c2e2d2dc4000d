// Part of the harness, which runs inside QuickJS. It defines the methods of `node` and `console`, which record the effects of a step.
/* global plainJson, findProblem, kindOf, show, stringify, isArray, OBJECT, currentLines, linesOfCall, source */
/* exported NODE, CONSOLE, fail, beginStep, effects, firstFault */

/** Rust enforces the limit on effects too, but this stops a loop of calls before it uses up the memory. */
const CALLS_MAX = 1000;

/** The effects of the current step, as JSON. */
let effects = "";
let calls = 0;
let isTracing = false;
/**
 * The first misuse of the harness in the current step. It is stored as well as thrown, so that `catch` cannot hide it.
 * @type {{ message: string, line: number | undefined } | undefined}
 */
let firstFault;

/** @param {boolean} trace */
function beginStep(trace) {
  effects = "";
  calls = 0;
  isTracing = trace;
  firstFault = undefined;
}

/** @type {(message: string, line?: number) => never} */
const fail = (message, line = currentLines()[0]) => {
  firstFault ??= { message, line };
  throw new TypeError(message);
};

/** @param {string} fields */
function record(fields) {
  if (++calls > CALLS_MAX) fail("This step has more than 1,000 effects, which is the limit. Check for an endless loop.");
  const lines = isTracing ? `,"lines":[${linesOfCall(source, fields.split('"')[1])}]` : "";
  effects += `${calls > 1 ? "," : ""}{"do":${fields}${lines}}`;
}

/**
 * Serializes a value at once, so that later changes to it do not reach the message or the disk.
 * @param {unknown} value
 * @param {string} name
 */
function copy(value, name) {
  return plainJson(value) ?? fail(findProblem(value, name)?.message ?? `${name} is not plain data.`);
}

/** @type {(call: string, wanted: string, value: unknown) => never} */
const reject = (call, wanted, value) => fail(`node.${call} needs ${wanted}, but got ${kindOf(value)}.`);

/** @type {(...parts: unknown[]) => void} */
const note = (...parts) => record(`"note","text":${stringify(parts.map(show).join(" ").toWellFormed())}`);

/** @type {(names: string, method: (name: string) => Function) => object} */
const methods = (names, method) => Object.fromEntries(names.split(" ").map(name => [name, method(name)]));

/** Whatever the code prints becomes a note on its step. */
const CONSOLE = {
  ...methods("log info warn error debug trace table dir dirxml group groupCollapsed", () => note),
  ...methods("groupEnd clear", () => () => {}),
  ...methods("time timeLog timeEnd timeStamp profile profileEnd", name => () => note(`console.${name} does nothing, because a node has no clock.`)),
  ...methods("count countReset", name => () => note(`console.${name} does nothing, because only node.state lasts beyond a step.`)),
  /** @type {(holds: unknown, ...parts: unknown[]) => void} */
  assert(holds, ...parts) {
    if (!holds) note(parts.length > 0 ? "Assertion failed:" : "Assertion failed.", ...parts);
  },
};

const MEMBERS = "id, peers, state, save, send, setTimer, cancelTimer, apply, redirect and note";

/** The end of the prototype chain of `node`. It catches `node.term` where `node.state.term` was meant. */
const UNKNOWN_MEMBERS = new Proxy(Object.freeze({}), {
  get(target, key, node) {
    if (typeof key === "symbol" || key === "toJSON" || key in OBJECT) return Reflect.get(target, key, node);
    const isVariable = Object.hasOwn(node, "state") && key in Object(node.state);
    return fail(`node.${key} does not exist. ${isVariable ? `Did you mean node.state.${key}?` : `A node has ${MEMBERS}.`}`);
  },
  set: (_, key) => fail(`node.${String(key)} would be lost after this step. Store it in node.state.${String(key)}.`),
});

/** The prototype of `node`. The methods do not use `this`, so they can be passed around on their own. */
const NODE = {
  __proto__: UNKNOWN_MEMBERS,

  /** @param {unknown} value */
  save(value) {
    if (value === undefined) reject("save(value)", "the value to persist", value);
    record(`"save","value":${copy(value, "saved")}`);
  },

  /** @type {(to: unknown, message: any) => void} */
  send(to, message) {
    const call = "send(to, message)";
    if (typeof to !== "string") reject(call, "the name of one node as `to`", to);
    if (typeof message !== "object" || message === null || isArray(message)) reject(call, "an object as `message`", message);
    if (typeof message.type !== "string") reject(call, "a string as `message.type`", message.type);
    record(`"send","to":${stringify(to)},"message":${copy(message, "message")}`);
  },

  /** @type {(name: unknown, min: unknown, max?: unknown) => void} */
  setTimer(name, min, max = min) {
    const call = "setTimer(name, min, max)";
    if (typeof name !== "string") reject(call, "the name of a timer", name);
    if (!Number.isFinite(min)) reject(call, "a number of milliseconds as `min`", min);
    if (!Number.isFinite(max)) reject(call, "a number of milliseconds as `max`", max);
    record(`"setTimer","timer":${stringify(name)},"min":${min},"max":${max}`);
  },

  /** @param {unknown} name */
  cancelTimer(name) {
    if (typeof name !== "string") reject("cancelTimer(name)", "the name of a timer", name);
    record(`"cancelTimer","timer":${stringify(name)}`);
  },

  /** @type {(command: unknown, options?: any) => void} */
  apply(command, options = {}) {
    const call = "apply(command, { answer })";
    if (typeof command !== "string" && command !== null) reject(call, "a client's command, or null for a no-op", command);
    if (typeof options !== "object" || options === null) reject(call, "an object such as { answer: true }", options);
    for (const key in options) if (key !== "answer") fail(`node.${call} has no option ${stringify(key)}.`);
    record(`"apply","command":${stringify(command)},"answer":${Boolean(options.answer)}`);
  },

  /** @type {(command: unknown, leader?: unknown) => void} */
  redirect(command, leader = null) {
    const call = "redirect(command, leader)";
    if (typeof command !== "string") reject(call, "a client's command", command);
    if (typeof leader !== "string" && leader !== null) reject(call, "the name of a node, or null, as `leader`", leader);
    record(`"redirect","command":${stringify(command)},"leader":${stringify(leader)}`);
  },

  note,
};
