// Once a static page has loaded, downloads the live lesson into the browser's cache at low priority.
(async () => {
  /**
   * The files that every page of the web app needs.
   * @type {string[]}
   */
  const program = [/* program */];
  /**
   * The other files that each address of a lesson needs, from `quorarium first-screens`.
   * @type {Record<string, string[]>}
   */
  const lessons = {/* lessons */};
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (/** @type {unknown} */ (navigator));
  if (connection?.saveData) return;
  if (document.readyState !== "complete") await new Promise(done => addEventListener("load", done));
  await document.fonts.ready;
  const lesson = `learn/${script.dataset.lesson}`;
  const own = ["learn", lesson, `lang=${document.documentElement.lang}/${lesson}`];
  const first = new Set(["", ...program, ...own.flatMap(address => lessons[address] ?? [])]);
  const later = Object.keys(lessons).filter(address => address.startsWith(`${lesson}/`)).flatMap(address => lessons[address]);
  // A download that nobody reads stalls. If one fails, the web app downloads the file again when it needs it.
  const download = (/** @type {string} */ file) =>
    fetch(new URL(`../${file}`, script.src), { priority: "low" }).then(response => response.blob()).catch(() => {});
  await Promise.all([...first].map(download));
  // The files of later parts would have competed with those of the first.
  new Set(later.filter(file => !first.has(file))).forEach(download);
})();
