// The lint rules for the page's scripts. They run in a browser, and only those in the CodeMirror bundle are modules.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["crates/**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  { files: ["codemirror/**/*.js"], languageOptions: { globals: globals.browser } },
  // A node's code is a script without any browser globals. The simulator reads its declarations and calls its handlers.
  {
    files: ["content/exercises/**/*.js", "tests/data/custom/**/*.js"],
    languageOptions: { sourceType: "script" },
    rules: {
      "no-unused-vars": ["error", { varsIgnorePattern: "^(messages|timers|start|onTimer|onMessage|onRequest)$" }],
    },
  },
];
