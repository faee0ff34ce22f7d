// Explains a declaration that starts with an unknown keyword, such as `host m1` or `zookeeper on m*`.
import language from "../../targets/language.generated.json" with { type: "json" };
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { declarationWords, modifierWords, sectionWords, type UnknownDeclarationSyntax } from "../../syntax/syntax.ts";
import type { Targets } from "../../targets/target.ts";
import { spanText } from "../../text/source.ts";
import { amendInvalid, unknownDeclaration } from "../codes.ts";
import { whereToWrite } from "../keys/homes.ts";

export function diagnoseUnknownKeyword(declaration: UnknownDeclarationSyntax, targets: Targets): Diagnostic {
  const { text: keyword, span } = declaration.keyword;
  if (modifierWords.some((word) => word === keyword)) {
    const help = /^\w+\s+on\s/.test(spanText(declaration.span))
      ? "an override belongs to a role: write `amend ensemble main { on NODES { … } }`, or `drop on NODES` in that block"
      : `repeat the keyword of the included declaration, as in \`${keyword} ensemble main\``;
    return diagnose(amendInvalid, span, { message: `expected a declaration after \`${keyword}\``, help });
  }
  const replacement = suggestReplacement(declaration, targets);
  const advice = adviseOnKeyword(keyword, replacement, targets);
  return diagnose(unknownDeclaration, span, { keyword, nearest: replacement, known: declarationWords, advice });
}

const keywordWithoutName = /^\S+\s+(?:on\s|\{)/;

function suggestReplacement({ keyword, span }: UnknownDeclarationSyntax, targets: Targets): string | undefined {
  const { text } = keyword;
  const meant = nearestDeclaration(text) ?? nearest(text, modifierWords) ?? suggestProductDeclaration(text, targets);
  // An ensemble requires a name, so `zookeeper on m*` becomes `ensemble main on m*`.
  return meant === "ensemble" && keywordWithoutName.test(spanText(span)) ? "ensemble main" : meant;
}

/** Synonyms that users may write instead of a keyword, such as `host` for `node`. */
const synonyms = new Map(Object.entries(language.otherWords));

/** The declaration that an unknown keyword most likely means. */
export function nearestDeclaration(keyword: string): string | undefined {
  return synonyms.get(keyword) ?? nearest(keyword, declarationWords);
}

/** For the name of a client or a daemon: `kafka` becomes `client kafka`, and `marathon` becomes `framework marathon`. */
function suggestProductDeclaration(keyword: string, { daemons, clients }: Targets): string | undefined {
  if (clients.has(keyword)) return `client ${keyword}`;
  const name = nearest(keyword, daemons.keys());
  const target = name === undefined ? undefined : daemons.get(name);
  return target?.role === "framework" ? `framework ${target.name}` : target?.role;
}

function adviseOnKeyword(keyword: string, replacement: string | undefined, targets: Targets): string | undefined {
  if (sectionWords.some((word) => word === keyword)) return whereToWrite(keyword, targets);
  if (keyword === "---") return "remove it: a cluster file is not YAML";
  if (["for", "foreach", "for_each"].includes(keyword))
    return "there are no loops: declare several nodes with a pattern, such as `node zk[1..3]`";
  if (["if", "else", "when"].includes(keyword))
    return "there are no conditions: put each variant in its own file, which includes this one and uses `amend`";
  return replacement === "let" ? "declare each variable with `let NAME = …`, and refer to it as `$NAME`" : undefined;
}
