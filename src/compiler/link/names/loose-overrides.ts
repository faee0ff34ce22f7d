// Explains an override that is outside its role: `on a3 { … }` at the top level, or `a3 { … }` for a declared node.
import { diagnose, reword, type Diagnostic, type Fix } from "../../diagnostics/code.ts";
import { appendItems, indentLines, removeItem } from "../../syntax/edits.ts";
import { parse } from "../../syntax/parse.ts";
import { excerpt } from "../../syntax/problem.ts";
import { isRole, type DeclarationSyntax, type RoleSyntax, type UnknownDeclarationSyntax } from "../../syntax/syntax.ts";
import type { Targets } from "../../targets/target.ts";
import { spanText } from "../../text/source.ts";
import { unknownDeclaration } from "../codes.ts";
import { homesOf } from "../keys/homes.ts";
import { expandPattern } from "./patterns.ts";
import { roleTitle } from "../../model/role-title.ts";

/** Undefined if the declaration doesn't resemble an override. */
export function diagnoseLooseOverride(
  loose: UnknownDeclarationSyntax,
  declarations: readonly DeclarationSyntax[],
  { daemons }: Targets,
): Diagnostic | undefined {
  const { text: keyword, span } = loose.keyword;
  if (keyword !== "on" && !declarations.some((each) => declaresNode(each, keyword))) return undefined;
  const override = `${keyword === "on" ? "" : "on "}${spanText(loose.span)}`;
  // The parser skips an unknown declaration, but a role has the same placement and block.
  const [parsed] = parse({ uri: "", name: "", text: `masters ${override}` }).file.declarations;
  if (parsed?.kind !== "masters" || parsed.selector === undefined || parsed.block === undefined) return undefined;

  const keys = parsed.block.items.flatMap((item) =>
    item.kind === "setting" || item.kind === "section" ? item.key.text : [],
  );
  const homes = keys.map((key) => homesOf(key, [...daemons.values()]).filter(({ section }) => section === undefined));
  const acceptsKeys = (role: RoleSyntax): boolean =>
    homes.every((ofKey) =>
      ofKey.some(
        ({ kind, target }) => kind === role.kind && (role.kind !== "framework" || target?.name === role.target?.text),
      ),
    );
  const roles = declarations.filter(isRole).filter(acceptsKeys);
  const form = `\`on ${excerpt(spanText(parsed.selector.span))} { … }\``;
  const [role, other] = roles;
  const help =
    role === undefined
      ? `write ${form} in the block of the role that it changes; a host's own settings, such as \`os\`, belong in its \`node\` declaration`
      : `write ${form} in the block of ${roles.map(titleOf).join(" or ")}`;
  const words = { message: `the override ${form} is outside any role`, label: "must be inside a role", help };
  const fix = role === undefined || other !== undefined ? undefined : moveInto(role, loose, override);
  return reword(diagnose(unknownDeclaration, span, { keyword, nearest: undefined, known: [] }), words, fix);
}

function declaresNode(declaration: DeclarationSyntax, name: string): boolean {
  const pattern = declaration.kind === "node" ? declaration.pattern?.text : undefined;
  if (pattern === undefined) return false;
  const expansion = expandPattern(pattern);
  return pattern === name || ("names" in expansion && expansion.names.includes(name));
}

/** A role in another file may be shared with other clusters. */
function moveInto(role: RoleSyntax, loose: UnknownDeclarationSyntax, override: string): Fix | undefined {
  if (role.span.source !== loose.span.source) return undefined;
  return {
    title: `Move it into ${titleOf(role)}`,
    edits: [appendItems(role, [indentLines(override)]), removeItem(loose)],
  };
}

function titleOf(role: RoleSyntax): string {
  const name = role.kind === "masters" ? undefined : role.name;
  const product = role.kind === "framework" ? role.target : undefined;
  return roleTitle({ kind: role.kind, name: (name ?? product)?.text ?? role.kind });
}
