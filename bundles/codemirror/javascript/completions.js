// Completes the members of `node`, the declared message types and timers, and the names that the code already uses.
import { completeFromList, ifNotIn } from "@codemirror/autocomplete";
import { localCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import { completion, info } from "../completion.js";

/** @import { CompletionContext } from "@codemirror/autocomplete" */
/** @import { EditorState } from "@codemirror/state" */
/** @import { Settings } from "../types.js" */
/** @import { Member } from "./node.js" */

/** Keywords are offered so that Enter after a finished one, such as `else`, does not insert a similar name instead. */
const WORDS = `Array JSON Math Object break case const continue default do else false finally for function if in let new null of
  return switch throw true try typeof undefined while`.split(/\s+/);

const NOT_CODE = ["String", "TemplateString", "RegExp", "LineComment", "BlockComment"];
const PROPERTIES = ["PropertyName", "PropertyDefinition"];

/** The declared lists, each with the code that precedes a string from that list. */
const LISTS = [
  { name: "messages", follows: /(\btype\s*(:|[!=]==?)|\bcase)\s*$/ },
  { name: "timers", follows: /(Timer\(|\btimer\s*[!=]==?|\bcase)\s*$/ },
];

/**
 * @param {EditorState} state
 * @param {number} position
 */
function lineBefore(state, position) {
  return state.sliceDoc(state.doc.lineAt(position).from, position);
}

/**
 * The strings in a top-level declaration such as `const timers = ["election"]`.
 * @param {EditorState} state
 * @param {string} name
 */
function declared(state, name) {
  const variables = syntaxTree(state).topNode.getChildren("VariableDeclaration").flatMap(it => it.getChildren("VariableDefinition"));
  const value = variables.find(({ from, to }) => state.sliceDoc(from, to) === name)?.nextSibling?.nextSibling;
  return (value?.getChildren("String") ?? []).map(({ from, to }) => state.sliceDoc(from + 1, to - 1));
}

/** @param {CompletionContext} context */
function declaredStrings({ state, pos }) {
  const string = syntaxTree(state).resolveInner(pos, -1);
  // The second test fails after the closing quote.
  if (string.name !== "String" || !/^.[\w-]*$/.test(state.sliceDoc(string.from, pos))) return null;
  const lists = LISTS.filter(({ follows }) => follows.test(lineBefore(state, string.from)));
  const options = lists.flatMap(({ name }) => declared(state, name)).map(label => ({ label }));
  return { from: string.from + 1, options, validFor: /^[\w-]*$/ };
}

/**
 * The names of all properties in the code, except for the one that is being typed.
 * @param {CompletionContext} context
 */
function usedProperties({ state, pos }) {
  const names = /** @type {Set<string>} */ (new Set());
  syntaxTree(state).iterate({
    enter({ name, from, to }) {
      if (PROPERTIES.includes(name) && (pos < from || pos > to)) names.add(state.sliceDoc(from, to));
    },
  });
  return [...names].map(label => ({ label }));
}

/**
 * @param {Member[]} members
 * @param {Settings} settings
 */
export function completions(members, settings) {
  const ofNode = members.map(({ name, parameters, help }) => ({ label: name, detail: parameters, info: () => info(help, settings) }));

  /** @param {CompletionContext} context */
  function properties(context) {
    // Digits before a dot are a number, and three dots are the spread operator.
    const [, object, typed] = /([A-Za-z_$][\w$]*|[)\]])\??\.([\w$]*)$/.exec(lineBefore(context.state, context.pos)) ?? [];
    if (!object || (object !== "node" && !typed && !context.explicit)) return null;
    return { from: context.pos - typed.length, options: object === "node" ? ofNode : usedProperties(context), validFor: /^[\w$]*$/ };
  }

  const words = ifNotIn([...NOT_CODE, ...PROPERTIES, "VariableDefinition", ".", "?."], completeFromList(WORDS));
  return completion(
    [ifNotIn(NOT_CODE, properties), declaredStrings, localCompletionSource, words],
    state => /[\w$]*$/.exec(lineBefore(state, state.selection.main.head))?.[0] ?? "",
  );
}
