// The browser's local storage, with a fallback for what it rejects, and the identity of this tab.

/** The names in session storage under which the tab's id and its last address wait for the next page load. */
const TAB = 'quorarium-tab';
const ADDRESS = 'quorarium-address';

/** The start of the names under which a reader's work in the parts of lessons is stored. */
const PART = 'quorarium-draft:part/';

/** How much a browser may round its clocks. */
const CLOCK_ERROR_MS = 100;

/**
 * The entries that could not be stored. They last for this visit, so that moving between pages loses nothing.
 * @type {Map<string, string>}
 */
const unstored = new Map();

/**
 * Returns undefined instead of throwing, because any access to storage throws if the browser blocks it.
 * @template T
 * @param {() => T} access
 */
function attempt(access) {
  try {
    return access();
  } catch {
    return undefined;
  }
}

/** An embed runs on someone else's page, so it keeps nothing beyond the visit. */
const isEmbed = () => location.hash.startsWith('#/embed/');
const local = () => (isEmbed() ? undefined : localStorage);
const session = () => (isEmbed() ? undefined : sessionStorage);

/** @param {BeforeUnloadEvent} event */
function askBeforeLeaving(event) {
  if (!unstored.size || isEmbed()) return;

  // Chrome before 119 heeds only the return value.
  event.preventDefault();
  event.returnValue = true;
}

/** @param {string} name */
export const read = name => unstored.get(name) ?? attempt(() => local()?.getItem(name)) ?? '';

export const names = () => [...new Set([...(attempt(() => Object.keys(local() ?? {})) ?? []), ...unstored.keys()])];

export const unstoredNames = () => [...unstored.keys()];

/**
 * Stores a text. If the storage is full, the work in the lessons makes room, the oldest first, unless the text would still not fit.
 * @param {Storage} storage
 * @param {string} name
 * @param {string} text
 */
function store(storage, name, text) {
  const fits = () => attempt(() => (storage.setItem(name, text), true));
  if (fits()) return;

  // An entry's first line ends with its time.
  const parts = Object.entries(storage).filter(([other]) => other.startsWith(PART) && other !== name);
  const time = (/** @type {string} */ entry) => Number(/(\d+)\n/.exec(entry)?.[1]);
  for (const [other] of parts.sort(([, one], [, other]) => time(one) - time(other))) {
    storage.removeItem(other);
    if (fits()) return;
  }
  for (const [other, entry] of parts) storage.setItem(other, entry);
}

/**
 * @param {string} name
 * @param {string} text
 */
export function write(name, text) {
  unstored.delete(name);
  const storage = attempt(local);
  if (storage) attempt(() => (text ? store(storage, name, text) : storage.removeItem(name)));
  if (read(name) === text) return true;
  unstored.set(name, text);
  addEventListener('beforeunload', askBeforeLeaving);
  return false;
}

/**
 * Reads an entry of session storage, and removes it.
 * @param {string} name
 */
function take(name) {
  const value = attempt(() => session()?.getItem(name));
  attempt(() => session()?.removeItem(name));
  return value;
}

/**
 * Continues where the last page of this tab left off, and returns the tab's id. A duplicated tab copies session storage, so the id is
 * there only between page loads.
 */
export function resume() {
  const id = take(TAB) ?? Math.random().toString(36).slice(2, 10);
  const [leftAt, visit, address] = take(ADDRESS)?.split(' ') ?? [];

  // The address can still change after a reload has begun. The browser then loads the older one, and drops its state.
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  const wasReloaded = load?.type === 'reload' && Number(leftAt) >= performance.timeOrigin - CLOCK_ERROR_MS;
  if (wasReloaded && address) history.replaceState(visit || null, '', address);

  addEventListener('beforeunload', () => {
    // These fields take a value only when they lose the focus.
    const field = document.querySelector('input:focus:is([data-do], [type=number])');
    if (field instanceof HTMLElement) field.blur();
  });
  addEventListener('pageshow', () => [TAB, ADDRESS].forEach(take));
  addEventListener('pagehide', () => {
    attempt(() => session()?.setItem(TAB, id));
    attempt(() => session()?.setItem(ADDRESS, [Date.now(), history.state, location.hash].join(' ')));
  });

  return id;
}
