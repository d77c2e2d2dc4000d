// The members of `node`, with their help. They are read from node.d.ts, so the editor cannot disagree with the types.
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";

/** @import { EditorState } from "@codemirror/state" */
/** @import { SyntaxNode } from "@lezer/common" */
/** @import { Help } from "../types.js" */

/**
 * A property or a method. `parameters` is a list such as "(to, message)", and is empty for a property.
 * @typedef {{ name: string, parameters: string, help: string }} Member
 */

/**
 * @param {string} types The text of node.d.ts.
 * @returns {Member[]}
 */
export function readMembers(types) {
  const text = (/** @type {SyntaxNode | null} */ node) => (node ? types.slice(node.from, node.to) : "");
  const interfaces = typescriptLanguage.parser.parse(types).topNode.getChildren("InterfaceDeclaration");
  const body = interfaces.find(it => text(it.getChild("TypeDefinition")) === "ClusterNode")?.getChild("ObjectType");
  return (body?.getChildren("BlockComment") ?? []).flatMap(comment => {
    const member = comment.nextSibling;
    if (!member) return [];
    const names = member.getChild("ParamList")?.getChildren("VariableDefinition").map(text);
    const help = text(comment).slice(3, -2).replace(/\n\s*\*?/g, "").trim();
    return [{ name: text(member.getChild("PropertyDefinition")), parameters: names ? `(${names.join(", ")})` : "", help }];
  });
}

/**
 * The help for the member of `node` that the cursor is on, or whose arguments it is in.
 * @param {Member[]} members
 * @param {EditorState} state
 * @returns {Help | undefined}
 */
export function memberAtCursor(members, state) {
  /** @type {SyntaxNode | null} */
  let at = syntaxTree(state).resolveInner(state.selection.main.head, -1);
  for (; at; at = at.parent) {
    const access = at.name === "CallExpression" ? at.firstChild : at;
    if (access?.name !== "MemberExpression") continue;
    const usage = state.sliceDoc(access.from, access.to);
    const member = members.find(({ name }) => usage === `node.${name}`);
    if (member) return { usage: usage + member.parameters, text: member.help };
  }
  return undefined;
}
