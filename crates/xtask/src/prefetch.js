// Once a static page has loaded, downloads the live lesson into the browser's cache at low priority.
(async () => {
  /**
   * The files that every page of the web app needs.
   * @type {string[]}
   */
  const program = [/* program */];
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (/** @type {unknown} */ (navigator));
  if (connection?.saveData) return;
  if (document.readyState !== "complete") await new Promise(done => addEventListener("load", done));
  await document.fonts.ready;
  for (const file of program) {
    // A download that nobody reads stalls. If one fails, the web app downloads the file again when it needs it.
    fetch(new URL(`../${file}`, script.src), { priority: "low" }).then(response => response.blob()).catch(() => {});
  }
})();
