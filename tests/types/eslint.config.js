// The lint rules for the page's scripts. Only those in the npm bundles and in the web app are modules, and the harness sees no browser.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["crates/xtask/**/*.js", "src/cli/**/*.js", "tests/browser/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  { files: ["bundles/**/*.js", "src/web/**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["crates/core/src/catalog/own_node/quickjs/*.js"], languageOptions: { sourceType: "script" } },
  // A node's code is a script without any browser globals. The simulator reads its declarations and calls its handlers.
  {
    files: ["content/exercises/**/*.js", "tests/data/custom/**/*.js"],
    languageOptions: { sourceType: "script" },
    rules: {
      "no-unused-vars": ["error", { varsIgnorePattern: "^(messages|timers|start|onTimer|onMessage|onRequest)$" }],
    },
  },
  // These scripts have empty functions for the learner to fill in.
  {
    files: ["content/exercises/*-starter.js", "content/exercises/skeleton.js"],
    rules: { "no-unused-vars": "off" },
  },
];
