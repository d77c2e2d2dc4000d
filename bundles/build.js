// Prints the bundle that the argument names. It is a classic script, because the single-file page can run only scripts that it holds inline.
import { buildSync } from "esbuild";

// The type checker knows only the globals of a browser.
/** @type {{ argv: string[] }} */
const { argv } = Reflect.get(globalThis, "process");

/**
 * Each editor's bundle holds only its own language, so a scenario's editor does not download JavaScript's.
 * @type {Record<string, import("esbuild").BuildOptions>}
 */
const BUNDLES = {
  "codemirror": { entryPoints: ["codemirror/scenario.js"], globalName: "quorariumCodeMirror" },
  "codemirror-js": { entryPoints: ["codemirror/javascript.js"], globalName: "quorariumCodeMirrorJs" },
  // It has no imports or exports, so a worker can import it too.
  "quickjs": { entryPoints: ["quickjs/interpreter.js"] },
};

const { outputFiles = [] } = buildSync({ bundle: true, minify: true, format: "iife", target: "es2022", write: false, ...BUNDLES[argv[2]] });
console.log(outputFiles.map(file => file.text).join(""));
