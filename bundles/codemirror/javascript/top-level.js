// Warns about `let` and `var` at the top level. The top level runs again for every step, so such a variable cannot hold state.
import { syntaxTree } from "@codemirror/language";
import { problemFinders } from "../problems.js";

/** @param {string} message */
export function topLevelVariables(message) {
  return problemFinders.of(state => {
    const script = syntaxTree(state).topNode;
    // While a brace is unmatched, a function's own variables can seem to be at the top level.
    if (script.getChild("⚠")) return [];
    return script.getChildren("VariableDeclaration").flatMap(declaration => {
      const keyword = declaration.getChild("let") ?? declaration.getChild("var");
      return keyword ? [{ from: keyword.from, to: keyword.to, message, kind: /** @type {const} */ ("warning") }] : [];
    });
  });
}
