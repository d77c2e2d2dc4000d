// Lets the page go on drawing while the browser translates it.
//
// Translate replaces our text nodes with `font` elements. Yew still holds those nodes, so its next change would be invisible or
// would throw. We therefore undo the translation of an element just before Yew changes it, and the browser translates it again.

/** Code, consoles and names mean the same in every language, and a counter would flicker. */
const LITERAL = 'code, pre, kbd, output, .mono, .console, .node-name, .pill, .clock, .stop-count, option:not([value], [disabled])';

/** The methods with which Yew changes an element's children. */
const METHODS = /** @type {const} */ (['insertBefore', 'appendChild', 'removeChild']);

/**
 * What the browser has done to the children of each translated element.
 * @type {WeakMap<Node, MutationRecord[]>}
 */
const translations = new WeakMap();

/** @param {Node} parent */
function untranslate(parent) {
  note(observer.takeRecords());
  const changes = translations.get(parent) ?? [];
  translations.delete(parent);
  for (const name of METHODS) Reflect.deleteProperty(parent, name);

  for (const { addedNodes, removedNodes, nextSibling } of changes.reverse()) {
    for (const node of addedNodes) if (node.parentNode === parent) parent.removeChild(node);
    for (const node of removedNodes) {
      Reflect.deleteProperty(node, 'nodeValue');
      parent.insertBefore(node, nextSibling?.parentNode === parent ? nextSibling : null);
    }
  }
  observer.takeRecords();
}

/**
 * Makes Yew's next change to an element's children undo its translation first.
 * @param {Node} parent
 */
function guardChildren(parent) {
  translations.set(parent, []);
  for (const name of METHODS) {
    const value = (/** @type {unknown[]} */ ...nodes) => {
      untranslate(parent);
      return Reflect.apply(parent[name], parent, nodes);
    };
    Object.defineProperty(parent, name, { configurable: true, value });
  }
}

/**
 * Does the same for a change to a text that has been replaced.
 * @param {Text} text
 * @param {Node} parent
 */
function guardText(text, parent) {
  Object.defineProperty(text, 'nodeValue', {
    configurable: true,
    get: () => text.data,
    set(words) {
      untranslate(parent);
      text.data = words;
    },
  });
}

/** @param {MutationRecord[]} changes */
function note(changes) {
  for (const { target, addedNodes } of changes) {
    for (const node of addedNodes) {
      if (!(node instanceof Element)) continue;

      // We draw no `font` element ourselves.
      if (node.localName === 'font' && !translations.has(target)) guardChildren(target);
      for (const part of [node, ...node.querySelectorAll(LITERAL)]) {
        if (part.matches(LITERAL)) part.setAttribute('translate', 'no');
      }
    }
  }

  for (const change of changes) {
    const known = translations.get(change.target);
    if (!known) continue;

    known.push(change);
    for (const node of change.removedNodes) if (node instanceof Text) guardText(node, change.target);
  }
}

/** @type {MutationObserver} */
let observer;

export function allowTranslation() {
  observer = new MutationObserver(note);
  observer.observe(document.body, { childList: true, subtree: true });
}
