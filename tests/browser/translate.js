// Does to a page what a browser's Translate does: each run of text nodes becomes a `font` element, also later on.
const SKIPPED = 'svg, script, style, textarea, font, [translate=no]';

/** The text nodes that are still to be translated. */
window.untranslated = () => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const nodes = [];
  while (walker.nextNode()) nodes.push(walker.currentNode);
  return nodes.filter(node => /[A-Za-z]{2}/.test(node.data) && !node.parentElement.closest(SKIPPED));
};

function translate() {
  for (const node of window.untranslated()) {
    if (!node.isConnected) continue;

    const font = document.createElement('font');
    let words = node.data;
    while (node.nextSibling instanceof Text) {
      words += node.nextSibling.data;
      node.nextSibling.remove();
    }
    font.append(Object.assign(document.createElement('font'), { textContent: `⟦${words}⟧` }));
    node.replaceWith(font);
  }
}

translate();
const changes = { childList: true, characterData: true, subtree: true };
new MutationObserver(() => setTimeout(translate)).observe(document.body, changes);
