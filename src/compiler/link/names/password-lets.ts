// Finds the variables that are passwords because of where they are used, such as `kafka` in `users { kafka = $kafka }`.
import type { DeclarationSyntax, Syntax, ValueSyntax } from "../../syntax/syntax.ts";
import { visit } from "../../syntax/walk.ts";

/** Only keys that leave no doubt. `VAULT_SECRET = $name` must not make `name` a secret in all its other uses. */
const passwordKey = /(?:passw(?:or)?d|passphrase|^secret)$/i;

export function collectPasswordLets(declarations: readonly DeclarationSyntax[]): ReadonlySet<string> {
  const names = new Set<string>();
  if (!declarations.some(({ kind }) => kind === "let")) return names;
  for (const declaration of declarations) {
    visit(declaration, (syntax, ancestors) => {
      if (syntax.kind !== "setting" && syntax.kind !== "entry") return;
      const name = variableIn(syntax.value);
      if (name === undefined) return;
      const hasPasswordKey = syntax.key.kind === "word" && passwordKey.test(syntax.key.text);
      if (hasPasswordKey || ancestors.some(isUserTable)) names.add(name);
    });
  }
  return names;
}

/** The variable that is the whole value, as in `$name` or `"${name}"`. */
function variableIn(value: ValueSyntax | undefined): string | undefined {
  if (value?.kind === "let-reference") return value.name;
  const [part, ...rest] = value?.kind === "string" ? value.parts : [];
  return part?.kind === "interpolation" && rest.length === 0 ? part.path : undefined;
}

function isUserTable(syntax: Syntax): boolean {
  return (syntax.kind === "section" || syntax.kind === "setting") && /^(?:peer_)?users$/.test(syntax.key.text);
}
