// Converts between the two forms of named entries, `KEY { a = 1 }` and `KEY = { a: 1 }`, which are accepted in the same places.
import type { Datum } from "../../catalog/datum.ts";
import type {
  BlockItemSyntax,
  BlockSyntax,
  EntrySyntax,
  MapSyntax,
  SectionSyntax,
  SettingSyntax,
  ValueSyntax,
} from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import { spanText } from "../../text/source.ts";

/** The part of the resolver that finds the map in a value. */
export interface MapResolver {
  /** The value that a variable stands for. Any other value is returned as it is. */
  definition(value: ValueSyntax): ValueSyntax;
  dependsOnNode(value: ValueSyntax): boolean;
  datum(value: ValueSyntax, node: undefined): Datum | undefined;
}

/**
 * Undefined unless the setting's value is a map: a literal one, a variable, or one in a JSON file that all nodes share.
 * `"invalid"` if an error in the value was reported.
 */
export function asSection(
  { key, value, span }: SettingSyntax,
  resolver: MapResolver,
): SectionSyntax | "invalid" | undefined {
  const map = value && mapIn(value, resolver);
  if (typeof map !== "object") return map;
  const items = map.entries.map((entry): SettingSyntax => {
    const text = plainText(entry.key) ?? spanText(entry.key.span);
    return { kind: "setting", key: { kind: "word", text, span: entry.key.span }, value: entry.value, span: entry.span };
  });
  return { kind: "section", key, block: { kind: "block", items, span: map.span }, span };
}

function mapIn(value: ValueSyntax, resolver: MapResolver): MapSyntax | "invalid" | undefined {
  const defined = resolver.definition(value);
  if (defined.kind === "map") return defined;
  if (resolver.dependsOnNode(value)) return undefined;
  const datum = resolver.datum(value, undefined);
  if (datum === undefined) return "invalid";
  return datum.kind === "map" ? (syntaxOf(datum) as MapSyntax) : undefined;
}

/** A JSON file contains no secrets. */
function syntaxOf(datum: Datum): ValueSyntax {
  const { span } = datum;
  if (datum.kind === "list") return { kind: "list", items: datum.items.map(syntaxOf), span };
  if (datum.kind === "word") return datum;
  if (datum.kind !== "map") return { kind: "string", parts: [{ kind: "text", text: String(datum.text), span }], span };
  const entries = datum.entries.map(({ key, keySpan, value }): EntrySyntax => {
    return { kind: "entry", key: { kind: "word", text: key, span: keySpan }, value: syntaxOf(value), span: keySpan };
  });
  return { kind: "map", entries, span };
}

/** Inner sections become inner maps. `reject` receives the items that a map can't have. */
export function asMap({ items, span }: BlockSyntax, reject: (item: BlockItemSyntax) => void): MapSyntax {
  const entries = items.flatMap((item): EntrySyntax[] => {
    if (item.kind === "setting") return [{ kind: "entry", key: item.key, value: item.value, span: item.span }];
    if (item.kind === "section")
      return [{ kind: "entry", key: item.key, value: item.block && asMap(item.block, reject), span: item.span }];
    reject(item);
    return [];
  });
  return { kind: "map", entries, span };
}
