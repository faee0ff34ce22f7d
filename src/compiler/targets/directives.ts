// The systemd directives of the `service` section (targets/directives.yaml), and their values.
import table from "./directives.generated.json" with { type: "json" };
import { plainText, type Datum } from "../catalog/datum.ts";
import { isIPv4, isIPv6 } from "../catalog/ip-address.ts";
import type { OptionFacts } from "../catalog/option.ts";
import { isPrintable, rejectValue } from "../catalog/types/text.ts";
import type { Report } from "../catalog/value-type.ts";
import type { Value } from "../catalog/value.ts";

export type UnitSection = "Unit" | "Service" | "Install";

export type NameKind =
  | "system call"
  | "address family"
  | "capability"
  | "exit status"
  | "architecture"
  | "namespace"
  | "error";

interface ValueKind {
  readonly pattern: string;
  readonly expects: string;
  /** Whether the items of a list share a line. Without it, the directive takes no list. */
  readonly items?: "line" | "lines";
  readonly isSize?: true;
  readonly isNetwork?: true;
  readonly isPathList?: true;
  readonly values?: readonly string[];
  /** What each word of a value names. */
  readonly names?: NameKind;
}

export interface Directive extends ValueKind {
  readonly name: string;
  readonly section: UnitSection;
  readonly summary: string;
  /** The first version of systemd that has it. */
  readonly since: number;
}

type Row = readonly [kind: string | readonly string[], summary: string, since?: number];
const kinds = table.kinds as Readonly<Record<string, ValueKind>>;
const sections = table.sections as unknown as Readonly<Record<UnitSection, Readonly<Record<string, Row>>>>;

function kindOf(kind: Row[0]): ValueKind {
  if (typeof kind !== "string")
    return { pattern: `^(?:${kind.join("|")})$`, expects: `one of ${kind.join(", ")}`, values: kind };
  const found = kinds[kind];
  if (found === undefined) throw new Error(`no kind of directive ${kind}`);
  return found;
}

export const directives: ReadonlyMap<string, Directive> = new Map(
  (["Unit", "Service", "Install"] as const).flatMap((section) =>
    Object.entries(sections[section]).map(([name, [kind, summary, since = 0]]): [string, Directive] => [
      name,
      { ...kindOf(kind), name, section, summary, since },
    ]),
  ),
);

/** The advice for each directive that would override or break what mesosc generates. */
export const reservedDirectives: ReadonlyMap<string, string> = new Map(
  table.reserved.flatMap(({ names, advice }) => names.map((name) => [name, advice] as const)),
);

/** The edit that the advice for a reserved directive names, if it names only one. */
export function correctionOf(name: string): { readonly remove?: boolean; readonly use?: string } {
  return table.reserved.find(({ names }) => names.includes(name)) ?? {};
}

export function knownNames(kind: NameKind): readonly string[] {
  return table.names[kind].split(" ");
}

/** A directive as a setting. Its text has a line for each line in the unit. */
export function directiveOption({ name, section, summary, pattern, expects, items, values }: Directive): OptionFacts {
  const common = { name, summary: `${summary} A systemd directive in \`[${section}]\`.` };
  if (items !== undefined) return { ...common, type: "list", separator: items === "line" ? " " : "\n" };
  if (expects === kinds["boolean"]?.expects) return { ...common, type: "boolean" };
  return { ...common, type: "string", ...(values === undefined ? { pattern, expects } : { values }) };
}

/** A trailing backslash would join the next line, and systemd before 236 truncates a line at 2047 bytes. */
function isOneLine(text: string): boolean {
  return isPrintable(text) && !/[\n\t\u2028\u2029]|\\$/.test(text) && new TextEncoder().encode(text).length <= 2000;
}

/** Whether the text is a valid value for one line of the directive. */
export function isDirectiveValue({ pattern, isNetwork: takesNetworks }: Directive, text: string): boolean {
  return isOneLine(text) && new RegExp(pattern).test(text) && (!takesNetworks || text.split(" ").every(isNetwork));
}

function isNetwork(word: string): boolean {
  if (["", "any", "localhost", "link-local", "multicast"].includes(word)) return true;
  const [, address = "", bits = "0"] = /^([^/%]+)(?:\/(\d+))?$/.exec(word) ?? [];
  return isIPv4(address) ? Number(bits) <= 32 : isIPv6(address) && Number(bits) <= 128;
}

/** `true` for `True`, and `4GB` for `4g`. */
function respell(directive: Directive, text: string): string | undefined {
  const lowercase = text.toLowerCase();
  const size = directive.isSize === true ? /^\d+[kmgt](?=i?b?$)/.exec(lowercase)?.[0] : undefined;
  if (size !== undefined) return `${size.toUpperCase()}B`;
  return /^[a-z-]+$/.test(lowercase) && isDirectiveValue(directive, lowercase) ? lowercase : undefined;
}

/** The value is in systemd's syntax, except that a size can also be written as `4GB`. Secrets are rejected. */
export function readDirective(directive: Directive, datum: Datum, report: Report): Value | undefined {
  const { items, expects, isSize } = directive;
  const isList = datum.kind === "list" && items !== undefined && datum.items.length > 0;
  const texts: string[] = [];
  for (const item of isList ? datum.items : [datum]) {
    const written = plainText(item)?.trim();
    if (written === undefined) return rejectValue(item, directive, expects, report);
    if (!isOneLine(written))
      return rejectValue(item, directive, "one line of up to 2,000 bytes, without a final backslash", report);
    if (isList && items === "line" && !/^(?:\S+|-?".*")$/.test(written))
      return rejectValue(item, directive, "a single word in each item", report);
    const text = isSize === true ? written.replace(/(?<=\d[KMGT])i?B\b/g, "") : written;
    if (!isDirectiveValue(directive, text))
      return rejectValue(item, directive, expects, report, respell(directive, text));
    texts.push(text);
  }
  if (items === undefined) return { kind: "text", text: texts.join("") };
  if (items === "line" && !isOneLine(texts.join(" ")))
    return rejectValue(datum, directive, "a list of up to 2,000 bytes", report);
  if (items === "line" && !isDirectiveValue(directive, texts.join(" ")))
    return rejectValue(datum, directive, expects, report);
  return { kind: "list", items: texts };
}
