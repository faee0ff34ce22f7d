// `textDocument/hover`: documents the syntax at the cursor, or shows the origin of a line in a generated file.
//
// The texts come from ../hover. Take `ensemble main on z* { initLimit = 10 }`, with the cursor on these words:
//
//   ensemble    declared-name.ts describes the role, with a card from cluster-cards.ts
//   on          words.ts explains the clause
//   initLimit   settings.ts shows the effective value, and option-card.ts adds the option's type, default and versions
//   10          settings.ts shows what meaning.ts has computed: "equals 20 s (10 × `tickTime` of 2 s)"
//
// A card is the Markdown text about one thing. `path` has the syntax nodes around the cursor, from the file down to the `leaf`. A
// narrowing is an override: an `on` block within a role.
import { HoverRequest, type Hover } from "vscode-languageserver";
import { codes } from "../../explain/codes.generated.ts";
import { isRole, type DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { keywordAt, surroundingsOf } from "../block-context.ts";
import type { HoverText } from "../hover/cluster-cards.ts";
import { codeSummary } from "../hover/code-card.ts";
import { lineAt, originCard } from "../generated-lines.ts";
import { describeDeclaration, hoverName } from "../hover/declared-name.ts";
import { hoverField, hoverKey, hoverRemoval, hoverValue } from "../hover/settings.ts";
import { hoverWord, keywordCard } from "../hover/words.ts";
import { declareRequest } from "../request.ts";
import type { FilePosition } from "../session.ts";
import { declarationDocs } from "../../explain/language-docs.ts";

export const hover = declareRequest(
  HoverRequest.type,
  { hoverProvider: true },
  ({ textDocument, position }, session): Hover | null => {
    const generated = lineAt(textDocument.uri, position, session);
    if (generated !== undefined) return { contents: session.markup(originCard(generated), "hover") };
    for (const each of session.filePositions(textDocument.uri, position)) {
      const found = hoverAt(each);
      if (found !== undefined)
        return { contents: session.markup(found.text, "hover"), range: session.range(found.span) };
    }
    return null;
  },
);

function hoverAt(position: FilePosition): HoverText | undefined {
  const allowed = hoverComment(position);
  if (allowed !== undefined) return allowed;
  const path = syntaxAt(position.file, position.offset);
  const leaf = path.at(-1);
  const { declaration, ...around } = surroundingsOf(path);
  if (leaf === undefined || declaration === undefined) return undefined;
  const context = { declaration, path, leaf, ...around };
  return (
    hoverKeyword(position, declaration) ??
    hoverWord(position, context) ??
    hoverName(position, context) ??
    hoverKey(position, context) ??
    hoverRemoval(position, context) ??
    hoverField(position, context) ??
    hoverValue(position, context)
  );
}

/** The code in `# mesosc: allow CODE reason`. */
function hoverComment({ file, offset, source }: FilePosition): HoverText | undefined {
  const comment = file.comments.find(({ span }) => span.start <= offset && offset <= span.end);
  if (comment === undefined) return undefined;
  for (const { index, 0: word } of comment.text.matchAll(/[a-z]+(?:-[a-z]+)+/g)) {
    const start = comment.span.start + index;
    if (offset < start || offset > start + word.length) continue;
    const code = codes.get(word);
    if (code !== undefined) return { text: codeSummary(code), span: { source, start, end: start + word.length } };
  }
  return undefined;
}

/** The keyword of a declaration shows the whole role or client. */
function hoverKeyword(position: FilePosition, declaration: DeclarationSyntax): HoverText | undefined {
  const { modifier } = declaration;
  if (modifier !== undefined && position.offset <= modifier.span.end) {
    return { text: keywordCard(declarationDocs[modifier.text === "drop" ? "drop" : "amend"]), span: modifier.span };
  }
  const keyword = keywordAt(declaration);
  if (keyword === undefined || position.offset < keyword.start || position.offset > keyword.end) return undefined;
  if (declaration.kind === "unknown-declaration") return undefined;
  const hasCard = isRole(declaration) || declaration.kind === "client";
  const card = hasCard ? describeDeclaration(declaration, position.analysis) : undefined;
  const about = keywordCard(declarationDocs[declaration.kind]);
  const text = card === undefined ? about : `${card}\n\n---\n\n${about}`;
  return { text, span: keyword };
}
