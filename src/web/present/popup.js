// Opens a second window without a request, so that it also works from a file and without a network.

/**
 * Opens an empty window with this page's styles, which closes together with the page.
 * @param {string} title
 * @returns {HTMLElement | undefined} Its body, unless the browser blocks the window.
 */
export function openPopup(title) {
  const popup = /** @type {typeof window | null} */ (open("", "_blank", "popup,width=1100,height=900"));
  if (!popup) return;

  popup.document.write("<!doctype html><body>");
  popup.document.close();
  popup.document.title = title;
  for (const { name, value } of Array.from(document.documentElement.attributes)) {
    popup.document.documentElement.setAttribute(name, value);
  }

  // A sheet belongs to the document that constructed it, so each one is copied.
  const sheets = [...Array.from(document.styleSheets), ...document.adoptedStyleSheets];
  for (const sheet of sheets.filter(it => it.href?.startsWith(origin) ?? true)) {
    const copy = new popup.CSSStyleSheet();
    copy.replaceSync(Array.from(sheet.cssRules, rule => rule.cssText).join(""));
    popup.document.adoptedStyleSheets.push(copy);
  }

  // A reload would leave the window without its content.
  for (const either of [window, popup]) either.addEventListener("pagehide", () => popup.close());
  return popup.document.body;
}
