// The lint rules for the page's scripts. They run in a browser, and only those in the CodeMirror bundle are modules.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["crates/**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  { files: ["codemirror/**/*.js"], languageOptions: { globals: globals.browser } },
];
