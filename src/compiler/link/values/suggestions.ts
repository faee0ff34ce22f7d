// Suggests a node interpolation or an environment variable for a suspicious word or an unknown variable.
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { WordSyntax } from "../../syntax/syntax.ts";
import { spanText, type Span } from "../../text/source.ts";
import { interpolationMissing, unknownName } from "../codes.ts";
import type { Declarations } from "../names/declarations.ts";

export type Names = Pick<Declarations, "lets" | "nodeKeys">;

/** Warns about `node.rack`, but not about `node.example.com`. */
export function missingInterpolation({ text, span }: WordSyntax, names: Names): Diagnostic | undefined {
  if (!isInterpolable(text, names)) return undefined;
  const suggestion = `"\${${text}}"`;
  return diagnose(interpolationMissing, span, { text, nearest: suggestion }, { fix: replaceText(span, suggestion) });
}

/** The error for `$NAME` or `${NAME}` without a `let`. */
export function unknownVariable(name: string, span: Span, names: Names): Diagnostic {
  const data = { what: "variable", names: [name] };
  const isInString = spanText(span).startsWith("${");
  const path = [name, `node.${name}`].find((each) => isInterpolable(each, names));
  if (path !== undefined) {
    const suggestion = isInString ? `\${${path}}` : `"\${${path}}"`;
    return diagnose(unknownName, span, { ...data, nearest: suggestion }, { fix: replaceText(span, suggestion) });
  }
  const near = nearest(name, names.lets.keys());
  const isLikeEnvironment = /^[A-Z][A-Z\d_]*$/.test(name);
  if (near !== undefined || !isLikeEnvironment) return diagnose(unknownName, span, { ...data, nearest: near });

  const call = `secret("env:${name}")`;
  const advice = `variables are not read from the environment; to use an environment variable, add \`let ${name} = ${call}\``;
  if (isInString) return diagnose(unknownName, span, { ...data, nearest: undefined, advice });
  return diagnose(unknownName, span, { ...data, nearest: call }, { fix: replaceText(span, call) });
}

function isInterpolable(path: string, { nodeKeys }: Names): boolean {
  return path === "cluster.name" || (path.startsWith("node.") && nodeKeys.has(path.slice("node.".length)));
}
