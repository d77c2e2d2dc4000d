// Prints the bundle that the argument names. It is a classic script, because the single-file page can run only scripts that it holds inline.
import { buildSync } from "esbuild";
import { minify } from "terser";

// The type checker knows only the globals of a browser.
/** @type {{ argv: string[] }} */
const { argv } = Reflect.get(globalThis, "process");

/** Each bundle holds only its own language, so a scenario's editor does not download JavaScript's. */
const bundle = argv[2] === "codemirror-js"
  ? { entryPoints: ["src/javascript.js"], globalName: "quorariumCodeMirrorJs" }
  : { entryPoints: ["src/scenario.js"], globalName: "quorariumCodeMirror" };

const { outputFiles } = buildSync({ ...bundle, bundle: true, minify: true, format: "iife", target: "es2022", write: false });
// Terser saves another 3 KB after compression.
const { code } = await minify(outputFiles.map(file => file.text).join(""), { ecma: 2020 });
console.log(code);
