// Resolves `${node.…}` interpolations.
import { diagnose, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { InterpolationSyntax } from "../../syntax/syntax.ts";
import { partOf, type Span } from "../../text/source.ts";
import { unknownName } from "../codes.ts";
import { type Findings, nameIn } from "../names/findings.ts";

export interface NodeView {
  readonly name: string;
  /** A setting by its key, including `name` and `address`; `invalid` after a reported error. */
  readonly lookUp: (key: string) => string | typeof invalid | undefined;
  /** The items of a label that is a list, which `lookUp` joins with commas. */
  readonly itemsOf?: (key: string) => readonly string[] | undefined;
  readonly keys: () => readonly string[];
  /** The node's declaration; undefined while that declaration is being resolved. */
  readonly span?: Span;
  /** The location of the key in the node's block. */
  readonly keySpan?: (key: string) => Span | undefined;
  /** The location of a label's value. */
  readonly valueSpan?: (key: string) => Span | undefined;
  /** For a node from data: the key of its entry, and the fields that any entry has. */
  readonly entry?: { readonly keySpan: Span; readonly allFields: ReadonlySet<string> } | undefined;
}

/** Marks a setting whose value was rejected, so that references to it report no further errors. */
export const invalid: unique symbol = Symbol("invalid");

/** The value of `${node.KEY}`; undefined if an error was reported. */
export function interpolateNode(
  part: InterpolationSyntax,
  node: NodeView | undefined,
  { report, note }: Pick<Findings, "report" | "note">,
): string | undefined {
  if (node === undefined) {
    const advice = "this setting has one value for all nodes, so it can't refer to a node";
    const data = { what: "variable", names: [part.path], nearest: undefined, advice };
    return report(diagnose(unknownName, part.span, data));
  }
  const key = part.path.slice("node.".length);
  const target = node.keySpan?.(key);
  if (target !== undefined) {
    note({ kind: "setting", span: partOf(nameIn(part), "node.".length, part.path.length), target });
  }
  const text = node.lookUp(key);
  if (text === invalid) return undefined;
  return text ?? report(missingKey(part.span, key, node));
}

/** What Ansible, Terraform and Puppet call a host's address and its name: `ip`, `ipv4_address`, `inventory_hostname`. */
const addressKey = /^(?:(?:private|internal)[-_]?)?(?:ip(?:v?[46])?(?:[-_]?addr(?:ess)?)?|addr)$|^ansible_host$/i;
const nameKey = /^(?:(?:inventory|ansible)_hostname|host|(?:host|node)[-_]?name)$/i;

/** The built-in key that is meant: `address` for `ip`, and `name` for `hostname`. */
function builtInKeyFor(key: string): string | undefined {
  if (key === "address" || addressKey.test(key)) return "address";
  return nameKey.test(key) ? "name" : undefined;
}

function missingKey(span: Span, key: string, node: NodeView): Diagnostic {
  const data = { what: "setting", of: `node ${node.name}`, names: [key] };
  const { entry } = node;
  if (entry?.allFields.has(key) === true) {
    const advice = `add the field, or set a default in the block of the \`node\` declaration: \`{ ${key} = … }\``;
    const words = { ...data, what: "label", nearest: undefined, advice };
    const missing = diagnose(unknownName, entry.keySpan, words, { related: [{ span, message: "used here" }] });
    return reword(missing, { label: `lacks \`${key}\`` });
  }
  const addLabel =
    entry === undefined
      ? `add \`{ ${key} = … }\` to the declaration of ${node.name}`
      : `add the field \`${key}\` to the entries in ${entry.keySpan.source.name}`;
  const builtIn = builtInKeyFor(key);
  if (builtIn !== undefined && node.lookUp(builtIn) !== undefined) {
    const advice = `write \`\${node.${builtIn}}\`; for a different value, ${addLabel}`;
    return diagnose(unknownName, span, { ...data, nearest: `node.${builtIn}`, advice });
  }

  const otherKeys = node.keys().filter((known) => known !== key);
  const near = nearest(key, otherKeys);
  if (near !== undefined) return diagnose(unknownName, span, { ...data, nearest: `node.${near}` });
  const rename = key === "address" ? "" : ", and write `${node.address}`";
  const advice = builtIn === "address" ? `add an address: \`node NAME at ADDRESS\`${rename}` : addLabel;
  const related = node.span === undefined ? [] : [{ span: node.span, message: `${node.name} is declared here` }];
  return diagnose(unknownName, span, { ...data, nearest: undefined, advice }, { related });
}
