// Part of the harness, which runs inside QuickJS. It finds the values that JSON would silently lose or change.
/* exported isPlain, findProblem, kindOf, show, watchWrites */

const { getPrototypeOf, keys: keysOf, values: valuesOf, prototype: OBJECT } = Object;
const { isArray, prototype: ARRAY } = Array;
const { isSafeInteger } = Number;
const { stringify } = JSON;

const DEPTH_MAX = 32;

/**
 * True if a value survives a round trip through JSON. This runs on the whole state after every step, so it avoids calls for
 * strings and small integers, and leaves the explanation to `findProblem`.
 * @param {any} value
 * @param {number} depth
 * @returns {boolean}
 */
function isPlain(value, depth) {
  if (typeof value !== "object") return typeof value === "string" || typeof value === "boolean" || isSafeInteger(value);
  if (value === null) return true;
  if (depth > DEPTH_MAX) return false;
  const prototype = getPrototypeOf(value);
  const isList = prototype === ARRAY;
  if (isList ? !isArray(value) || valuesOf(value).length !== value.length : prototype !== OBJECT && prototype !== null) return false;
  const fields = isList ? value : valuesOf(value);
  for (let index = fields.length; index--; ) {
    const field = fields[index];
    if (typeof field === "number" ? (field | 0) === field : typeof field === "string" || field === null) continue;
    if (!isPlain(field, depth + 1)) return false;
  }
  return true;
}

/**
 * Names a value for an error message, such as "undefined" or "a Set".
 * @param {any} value
 * @returns {string}
 */
function kindOf(value) {
  if (typeof value === "string") return stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`;
  if (typeof value === "bigint") return "a BigInt";
  if (typeof value !== "object" || value === null) return String(value);
  const prototype = getPrototypeOf(value);
  if (prototype === ARRAY) return "an array";
  if (prototype === OBJECT || prototype === null) return "an object";
  if (value instanceof Set) return "a Set";
  if (value instanceof Map) return "a Map";
  const name = value[Symbol.toStringTag] ?? value.constructor?.name;
  return name && name !== "Object" ? `an instance of ${String(name)}` : "an object with a prototype";
}

/**
 * What to use in place of a value that JSON cannot hold, or nothing if the value itself is fine.
 * @param {any} value
 */
function adviceOn(value) {
  if (value === undefined) return "use null for a missing value";
  if (typeof value === "function") return "only data can be stored or sent";
  if (typeof value === "symbol") return "use a string";
  if (typeof value === "bigint") return "use an ordinary number";
  if (typeof value === "number" && !isSafeInteger(value)) {
    if (Number.isNaN(value)) return "check for arithmetic on undefined";
    return Math.abs(value) < 2 ** 53 ? "use an integer, for example with Math.floor" : "use an integer below 2 ** 53";
  }
  if (typeof value !== "object" || value === null) return undefined;
  const prototype = getPrototypeOf(value);
  if (prototype === OBJECT || prototype === null || (prototype === ARRAY && isArray(value))) return undefined;
  return value instanceof Set || Symbol.toStringTag in value && "next" in value ? "use an array" : "use a plain object";
}

/**
 * @typedef {[object: object, key: string]} Field
 * @typedef {{ message: string, fields: Field[] }} Problem `fields` lead from the root to the value
 */

/**
 * Explains why a value is not plain.
 * @param {any} value
 * @param {string} path
 * @param {Field[]} fields
 * @returns {Problem | undefined}
 */
function findProblem(value, path, fields = []) {
  const advice = adviceOn(value);
  if (advice) return { message: `${path} is ${kindOf(value)}; ${advice}.`, fields };
  if (typeof value !== "object" || value === null) return undefined;
  if (fields.some(([outer]) => outer === value)) {
    return { message: `${path} is an object that contains itself; remove the cycle.`, fields };
  }
  if (fields.length > DEPTH_MAX) {
    return { message: `${path.split(/[.[]/, 2).join(".")} is nested more than ${DEPTH_MAX} levels deep.`, fields };
  }
  const keys = keysOf(value);
  if (isArray(value)) {
    const extra = keys.find(key => !/^(0|[1-9]\d*)$/.test(key) || Number(key) >= value.length);
    if (extra !== undefined) {
      const message = `${path} is an array, so its property ${stringify(extra)} would be lost; use an index from 0, or an object.`;
      return { message, fields: [...fields, [value, extra]] };
    }
    let hole = 0;
    while (keys[hole] === String(hole)) hole++;
    if (hole < value.length) {
      const message = `${path}[${hole}] is a hole in the array; fill every index below the array's length.`;
      return { message, fields: [...fields, [value, keys[hole] ?? "length"]] };
    }
  }
  for (const key of keys) {
    const step = isArray(value) ? `[${key}]` : /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${stringify(key)}]`;
    const problem = findProblem(value[key], path + step, [...fields, [value, key]]);
    if (problem) return problem;
  }
  return undefined;
}

/**
 * Formats an argument of `console.log`.
 * @param {unknown} value
 */
function show(value) {
  if (typeof value !== "object" || value === null || value instanceof Error) return String(value);
  try {
    return stringify(value, (_, part) => (part instanceof Set || part instanceof Map ? [...part] : part));
  } catch {
    return kindOf(value);
  }
}

/**
 * Records which line last wrote each field, by wrapping objects in proxies. This is slow, so a step is run this way only after
 * it has left a bad value in the state.
 * @param {() => number | undefined} currentLine
 */
function watchWrites(currentLine) {
  /** @type {Map<object, object>} */
  const proxies = new Map();
  /** @type {{ object: object, key: PropertyKey, line: number | undefined }[]} */
  const writes = [];
  /** @type {(value: any) => any} */
  const watch = value => {
    if (typeof value !== "object" || value === null || adviceOn(value) || Object.isFrozen(value)) return value;
    if (!proxies.has(value)) {
      const proxy = new Proxy(value, {
        get: (target, key) => watch(target[key]),
        set(target, key, field) {
          writes.push({ object: proxy, key, line: currentLine() });
          return Reflect.set(target, key, field);
        },
      });
      proxies.set(value, proxy).set(proxy, proxy);
    }
    return proxies.get(value);
  };
  /** @param {Field[]} fields */
  const lastLine = fields =>
    writes.reverse().find(write => fields.some(([object, key]) => object === write.object && key === write.key))?.line;
  return { watch, lastLine };
}
