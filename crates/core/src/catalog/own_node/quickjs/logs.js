// Part of the harness, which runs inside QuickJS. It converts questions from JSON and values to JSON, and keeps a long `state.log`
// from making every step slow.
//
// Most steps change only the end of a log. So the earlier entries are kept between steps in chunks, each both as objects and as
// text, and only the rest is parsed, checked and serialized. The kept entries are frozen. A step that tries to change one throws,
// and is then run again without them.
/* global isPlain, stringify, isArray, getPrototypeOf, valuesOf, OBJECT, ARRAY */
/* exported startKeeping, stopKeeping, parseQuestion, plainJson */

const CHUNK_LENGTH = 8;

/** A shorter question is parsed faster as a whole. */
const KEEPS_FROM = 600;

const LOG = '"log":[';

/** Stands in for the kept entries. No plain value contains a fraction. */
const KEPT = 0.5;

/** @typedef {{ entries: unknown[], text: string }} Chunk `text` ends with a comma, so a chunk is never the end of its log */

/**
 * The chunks of each node's log, or nothing if this code must not get frozen entries.
 * @type {Map<string, Chunk[]> | undefined}
 */
let chunksByNode;

/**
 * The chunks with which the log of the current step begins.
 * @type {Chunk[]}
 */
let chunks = [];

/**
 * Keeps entries from now on, unless the code could notice that they are frozen without ending in an exception.
 * @param {string} source
 */
function startKeeping(source) {
  const notices = /\btry\s*[{/]|\b(async|Reflect|Proxy|is(Frozen|Sealed|Extensible)|getOwnPropertyDescriptors?)\b/;
  chunksByNode = notices.test(source) ? undefined : new Map();
}

/** Keeps no more entries if the current step has had some, and returns true in that case. */
function stopKeeping() {
  if (chunks.length > 0) chunksByNode = undefined;
  return chunks.length > 0;
}

/** @param {unknown} value */
function freezeDeeply(value) {
  if (typeof value === "object" && value !== null) valuesOf(Object.freeze(value)).forEach(freezeDeeply);
}

/** @param {string} text */
function parseQuestion(text) {
  chunks = [];
  const start = text.length < KEEPS_FROM ? -1 : text.indexOf(LOG) + LOG.length;
  if (!chunksByNode || start < LOG.length || text[start] === "]" || !text.startsWith('{"id"')) return JSON.parse(text);
  const node = text.slice(0, text.indexOf(","));
  const found = [];
  let end = start;
  for (const chunk of chunksByNode.get(node) ?? []) {
    if (text.slice(end, end + chunk.text.length) !== chunk.text) break;
    end += chunk.text.length;
    found.push(chunk);
  }
  const question = JSON.parse(`${text.slice(0, start)}${KEPT},${text.slice(end)}`);
  const rest = question.state?.log;
  if (rest?.[0] !== KEPT) return JSON.parse(text);
  rest.shift();
  while (rest.length > CHUNK_LENGTH) {
    const entries = rest.splice(0, CHUNK_LENGTH);
    freezeDeeply(entries);
    found.push({ entries, text: `${stringify(entries).slice(1, -1)},` });
  }
  chunksByNode.set(node, (chunks = found));
  question.state.log = ARRAY.concat(...found.map(chunk => chunk.entries), rest);
  return question;
}

/**
 * The chunks with which a log still begins.
 * @param {unknown[]} log
 */
function chunksOf(log) {
  let at = 0;
  const changed = chunks.findIndex(({ entries }) => {
    for (let index = 0; index < CHUNK_LENGTH; index++) if (log[at++] !== entries[index]) return true;
    return at === log.length;
  });
  return changed < 0 ? chunks : chunks.slice(0, changed);
}

/**
 * A value as JSON, or nothing if it is not plain.
 * @param {any} value
 */
function plainJson(value) {
  const fields = chunks.length > 0 && value && getPrototypeOf(value) === OBJECT ? { ...value } : undefined;
  const log = fields?.log;
  // An ordinary array has a key for each entry, and `length`.
  const isOrdinary = isArray(log) && getPrototypeOf(log) === ARRAY && Reflect.ownKeys(log).length === log.length + 1;
  const kept = isOrdinary ? chunksOf(log) : [];
  if (kept.length === 0) return isPlain(value, 0) ? stringify(value) : undefined;
  fields.log = log.slice(kept.length * CHUNK_LENGTH);
  if (!isPlain(fields, 0)) return undefined;
  fields.log.unshift(KEPT);
  const [before, after] = stringify(fields).split(`${LOG}${KEPT},`);
  return [before, LOG, ...kept.map(chunk => chunk.text), after].join("");
}
