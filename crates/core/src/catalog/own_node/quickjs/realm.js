// Part of the harness, which runs inside QuickJS. It freezes every built-in and removes the clock and randomness, so that a step
// depends only on its question.
/* exported lockDown, NO_WAITING */

/** The globals that a node's code may use. All others are deleted, so that every build of QuickJS offers the same ones. */
const ALLOWED_GLOBALS = `
  globalThis undefined NaN Infinity isNaN isFinite parseInt parseFloat decodeURI decodeURIComponent encodeURI encodeURIComponent
  Object Array String Number Boolean BigInt Symbol RegExp Map Set WeakMap WeakSet Iterator JSON Math Reflect Proxy
  Error AggregateError RangeError ReferenceError SyntaxError TypeError URIError ArrayBuffer DataView
  Int8Array Int16Array Int32Array Uint8Array Uint16Array Uint32Array BigInt64Array BigUint64Array Float32Array Float64Array
`.trim().split(/\s+/);

const NO_WAITING = "a handler must finish in one step. To continue later, call node.setTimer or wait for a message.";

/**
 * Freezes an object and everything that can be reached from it.
 * @param {unknown[]} roots
 */
function freezeAll(roots) {
  const found = new Set(roots);
  /** @param {unknown} value */
  const add = value => Object(value) === value && found.add(value);
  for (const object of /** @type {Set<object>} */ (found)) {
    add(Object.getPrototypeOf(object));
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = /** @type {PropertyDescriptor} */ (Object.getOwnPropertyDescriptor(object, key));
      add(value);
      add(get);
      add(set);
    }
    Object.freeze(object);
  }
}

/**
 * A frozen property also blocks assignments to objects that inherit it, such as `this.name = …` in a subclass of Error. This
 * replaces the properties with accessors that allow those assignments.
 * @param {object} prototype
 * @param {PropertyKey[]} keys
 * @returns {unknown[]} the values, which are now hidden from `freezeAll`
 */
function allowOverriding(prototype, keys) {
  return keys.flatMap(key => {
    const value = Object.getOwnPropertyDescriptor(prototype, key)?.value;
    if (value === undefined) return [];
    const accessors = {
      get: () => value,
      /** @param {unknown} own */
      set(own) {
        if (this === prototype) throw new TypeError(`'${String(key)}' is read-only`);
        Object.defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true });
      },
    };
    Object.defineProperty(prototype, key, accessors);
    return Object(value) === value ? [value] : [];
  });
}

/** Objects whose prototypes no global leads to. */
function hiddenBuiltIns() {
  const iterator = /** @type {any} */ (globalThis).Iterator;
  return [
    [].values(),
    new Map().values(),
    new Set().values(),
    ""[Symbol.iterator](),
    "".matchAll(/ /g),
    iterator.from([]).drop(0),
    iterator.from({ next() {} }),
  ];
}

/**
 * Replaces the built-ins that a deterministic, synchronous step cannot have.
 * @param {(message: string) => never} fail
 * @param {Function[]} functions one function of each kind
 */
function forbid(fail, functions) {
  const global = /** @type {any} */ (globalThis);
  /** @type {(name: string, reason: string) => Function} */
  const stub = (name, reason) =>
    function () {
      fail(`${name} is not available, because ${reason}`);
    };
  const clock = "a node has no clock. To wait, call node.setTimer(name, milliseconds).";
  const random = "every run must be repeatable. For a random timeout, call node.setTimer(name, min, max).";
  const text = "a node cannot run text as code.";

  const promise = stub("Promise", NO_WAITING);
  for (const name of ["resolve", "reject", "all", "race"]) Object.assign(promise, { [name]: promise });
  Object.defineProperty(Promise.prototype, "constructor", { value: promise });
  const compiler = Object.assign(stub("Function", text), { prototype: Function.prototype });
  for (const kind of functions) Object.defineProperty(Object.getPrototypeOf(kind), "constructor", { value: compiler });

  for (const name of Reflect.ownKeys(global)) {
    if (typeof name === "string" && !ALLOWED_GLOBALS.includes(name)) delete global[name];
  }
  // These accessors store their value in the interpreter, where freezing does not reach.
  delete global.Error.prepareStackTrace;
  delete global.Error.stackTraceLimit;
  // These methods return objects with hidden prototypes, or exist only in the native build, which is newer than the page's.
  for (const [object, names] of [
    [Array, "fromAsync"],
    [global.Iterator, "concat zip zipKeyed"],
    [global.Iterator.prototype, "chunks windows includes join"],
    [JSON, "rawJSON isRawJSON"],
    [Uint8Array, "fromBase64 fromHex"],
    [Uint8Array.prototype, "toBase64 toHex setFromBase64 setFromHex"],
  ]) {
    for (const name of names.split(" ")) delete object[name];
  }
  // The native build's own symbols cannot be deleted, so the page's build gets them too.
  for (const name of ["dispose", "asyncDispose"]) {
    if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol(`Symbol.${name}`) });
  }

  Object.assign(global, {
    Date: Object.assign(stub("Date", clock), { now: stub("Date.now", clock) }),
    performance: { now: stub("performance.now", clock) },
    setTimeout: stub("setTimeout", clock),
    setInterval: stub("setInterval", clock),
    Promise: promise,
    Function: compiler,
    eval: stub("eval", text),
  });
  global.Math.random = stub("Math.random", random);
}

/**
 * Prepares the realm for a node's code. After this, nothing that the code can reach from a global can be changed.
 * @param {(message: string) => never} fail ends the step with a fault
 * @param {object} console
 * @param {object[]} shared the harness's own objects that the code can reach
 */
function lockDown(fail, console, shared) {
  const global = /** @type {any} */ (globalThis);
  global.Error.stackTraceLimit = 32;
  const functions = [function () {}, function* () {}, async function () {}, async function* () {}];
  // The interpreter can still create instances of a deleted global, such as InternalError, so those are frozen too.
  const originals = Reflect.ownKeys(global).map(name => global[name]).filter(value => Object(value) === value);
  const hidden = hiddenBuiltIns();
  forbid(fail, functions);
  global.console = console;
  const errors = originals.filter(value => value === Error || Object.getPrototypeOf(value) === Error);
  const inherited = [
    ...errors.flatMap(error => allowOverriding(error.prototype, ["name", "message", "toString", "constructor"])),
    ...allowOverriding(Function.prototype, ["toString", "constructor", "apply", "call", "bind"]),
    ...allowOverriding(Array.prototype, ["toString"]),
    ...allowOverriding(Object.prototype, Reflect.ownKeys(Object.prototype)),
  ];
  freezeAll([global, ...originals, ...hidden, ...functions, ...inherited, ...shared]);
}
