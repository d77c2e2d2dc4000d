// Prints the bundle. It is a classic script, because the single-file page can run only scripts that it holds inline.
import { buildSync } from "esbuild";

const { outputFiles } = buildSync({
  entryPoints: ["src/editor.js"],
  bundle: true,
  minify: true,
  format: "iife",
  globalName: "quorariumCodeMirror",
  target: "es2022",
  write: false,
});
console.log(outputFiles.map(file => file.text).join(""));
