// The labels of nodes as the editor shows them, and the terms that select nodes by label.
import { maskedText } from "../../compiler/link/values/json-secrets.ts";
import type { Node, NodeSetting } from "../../compiler/model/cluster.ts";
import type { Syntax, WordSyntax } from "../../compiler/syntax/syntax.ts";
import { memoize } from "../../support/memoize.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

/** Also masks a password from a JSON file that another label repeats, as after `{ login = "${node.ansible_password}" }`. */
export function shownLabel(node: Node, { key, text }: NodeSetting): string {
  return passwordsOf(node).some((password) => text.includes(password)) ? "(secret)" : maskPasswords(text, key);
}

const passwordsOf = memoize(({ settings }: Node): readonly string[] =>
  [...settings.values()].filter(({ span }) => maskedText(span) !== undefined).map(({ text }) => text),
);

/** The term, such as `rack = a`, that a path leads into. A variable in its value is a name of its own. */
export function labelTermIn(path: readonly Syntax[]): WordSyntax | undefined {
  if (path.some(({ kind }) => kind === "let-reference" || kind === "interpolation")) return undefined;
  return path.find((syntax): syntax is WordSyntax => syntax.kind === "word" && syntax.label !== undefined);
}

/** `rack` for a path into `${node.rack}`. */
export function interpolatedKeyIn(path: readonly Syntax[]): string | undefined {
  const leaf = path.at(-1);
  return leaf?.kind === "interpolation" && leaf.path.startsWith("node.") ? leaf.path.slice("node.".length) : undefined;
}
