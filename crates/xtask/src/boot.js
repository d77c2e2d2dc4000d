// Dresses the page before anything of it is seen, fetches the program and hands the page over to it, or says what is wrong
// and what to do about it. It needs no other file to say so, and is no module: browsers run no module from a disk, and
// nobody would be told why.
(async () => {
  const root = document.documentElement;
  let chosen = null;
  let lang = new URLSearchParams(location.search).get("lang");
  // An embed keeps nothing, and in some frames asking is an error.
  try {
    if (!location.hash.startsWith("#/embed")) {
      chosen = localStorage.getItem("quorarium-theme");
      if (lang) localStorage.setItem("quorarium-lang", lang);
      lang ??= localStorage.getItem("quorarium-lang");
      // The start page keeps room for Continue.
      root.classList.toggle("has-begun", "quorarium-last-part" in localStorage || "quorarium-progress" in localStorage);
    }
  } catch {}
  if (lang) root.dataset.lang = lang;
  root.dataset.theme = chosen ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
  root.toggleAttribute("data-fixed", chosen !== null);
  // The picture in the page is that of the start page alone.
  root.classList.toggle("elsewhere", !/^#?\/*$/.test(location.hash));
  const parsed = new Promise(done => document.addEventListener("DOMContentLoaded", done));
  let problem = "This browser is too old. Quorarium needs Safari 16.4, Firefox 121, Chrome 117 or later.";
  let canHelp = false;
  try {
    // Of all that the page needs, Safari, Firefox and Chrome each learned one of these last.
    new CSSStyleSheet();
    if (!CSS.supports("selector(:has(a)) and (grid-template-rows: subgrid)")) throw "unsupported CSS features";
    canHelp = location.protocol !== "file:";
    problem = canHelp
      ? "Part of the page failed to load."
      : "This page needs a web server and cannot be opened directly from disk. To start one, run python3 -m http.server in the page's folder.";
    const [{ default: init }, program] = await Promise.all([
      // In a sandboxed frame without an origin, this script has no address that a relative one could be resolved against.
      import(new URL("./{{js}}", document.baseURI)),
      fetch(new URL("./{{wasm}}", document.baseURI)),
      parsed,
    ]);
    if (!program.ok) throw program.status;
    if (!getComputedStyle(root).getPropertyValue("--paper")) throw "the style sheet did not load";
    problem = "Quorarium could not start.";
    await init({ module_or_path: program });
  } catch (error) {
    await parsed;
    root.classList.add("failed");
    const again = document.createElement("button");
    again.className = "btn lg";
    again.textContent = "Retry";
    again.onclick = () => location.reload();
    document.getElementById("boot-status").replaceChildren(`${problem} `, ...(canHelp ? [again] : []));
    // The element of an embed hides its frame until a message arrives.
    if (location.hash.startsWith("#/embed/")) {
      parent.postMessage({ ns: "quorarium", v: 1, type: "error", message: problem, retry: true }, "*");
    }
    throw error;
  }
})();
