// Reads the entries of a block, and reports duplicate keys.
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type {
  BlockItemSyntax,
  BlockSyntax,
  NarrowingSyntax,
  SectionSyntax,
  sectionWords,
  SettingSyntax,
  ValueSyntax,
} from "../../syntax/syntax.ts";
import { directives } from "../../targets/directives.ts";
import { partOf, type Span } from "../../text/source.ts";
import { amendInvalid, duplicateSetting, unknownSetting } from "../codes.ts";
import { asMap, asSection, type MapResolver } from "./block-forms.ts";

/** The location of a key: the block itself, or one of its sections. */
export type Area = "settings" | SectionArea;
export type SectionArea = (typeof sectionWords)[number];

/** Sections whose entries form the value of a single option, which can also be written as a setting. */
export const optionAreas = ["resources", "attributes", "users"] as const satisfies readonly SectionArea[];

/** One `key = value`. */
export interface Entry {
  readonly area: Area;
  readonly key: string;
  readonly keySpan: Span;
  readonly value: ValueSyntax;
  /** Set if the value is a map that is written as a block. */
  readonly block?: BlockSyntax;
}

export interface Section {
  readonly area: SectionArea;
  readonly keySpan: Span;
  readonly span: Span;
  readonly entries: ReadonlyMap<string, Entry>;
  /** Whether it is written as a map, which is never merged. */
  readonly isMap?: boolean;
}

export interface Block {
  readonly settings: ReadonlyMap<string, Entry>;
  readonly sections: ReadonlyMap<SectionArea, Section>;
  readonly narrowings: readonly NarrowingSyntax[];
}

/** The allowed contents of a block, and its name in messages. */
export interface BlockPlace {
  /** `the cluster block`, `mesos-master`. */
  readonly title: string;
  readonly sections: readonly SectionArea[];
  /** Known settings, to give advice if one is written as a section. */
  readonly settings: { has(key: string): boolean };
  /** Whether a setting's value can be a map. */
  readonly takesMap?: (key: string) => boolean;
  readonly narrowings: "allowed" | "refused";
  /** Keys that apply to the whole role, so that an `on` block can't set them. */
  readonly wholeRole: { has(key: string): boolean };
}

const emptyBlock: Block = { settings: new Map(), sections: new Map(), narrowings: [] };

/** A missing block is empty. */
export function readBlock(
  block: BlockSyntax | undefined,
  place: BlockPlace,
  { resolver, report }: { readonly resolver: MapResolver; readonly report: Report },
): Block {
  if (block === undefined) return emptyBlock;
  const settings = new Map<string, Entry>();
  const sections = new Map<SectionArea, Section>();
  const narrowings: NarrowingSyntax[] = [];
  for (const item of block.items) {
    if (item.kind === "narrowing" && place.narrowings === "allowed") narrowings.push(item);
    else if (item.kind === "narrowing" || item.kind === "removal") reportMisplaced(item, place.title, report);
    else {
      const read = readItem(item, place, resolver, report);
      const { text: key, span: keySpan } = item.key;
      const first = settings.get(key)?.keySpan ?? sectionSpan(sections, key);
      if (read === undefined) continue;
      if (first !== undefined) reportTwice(key, keySpan, first, report);
      else if ("entries" in read) sections.set(read.area, read);
      else settings.set(key, read);
    }
  }
  return { settings, sections, narrowings };
}

/** A section can be written as a map, and a map as a section. Undefined if an error was reported. */
function readItem(
  item: SettingSyntax | SectionSyntax,
  place: BlockPlace,
  resolver: MapResolver,
  report: Report,
): Entry | Section | undefined {
  const { text: key, span: keySpan } = item.key;
  const area = place.sections.find((known) => known === key);
  if (item.kind === "setting") {
    const section = area === undefined || place.settings.has(key) ? undefined : asSection(item, resolver);
    if (section === "invalid") return undefined;
    if (area !== undefined && section !== undefined) return { ...readSection(area, section, report), isMap: true };
    return reportRole(item, place.title, report)
      ? undefined
      : { area: "settings", key, keySpan, value: valueOrPlaceholder(item) };
  }
  if (area !== undefined) return readSection(area, item, report);
  const { block } = item;
  if (block === undefined || place.takesMap?.(key) !== true) {
    reportSection(item, place, report);
    return undefined;
  }
  const value = asMap(block, (inner) => reportMisplaced(inner, `\`${key}\``, report));
  return { area: "settings", key, keySpan, value, block };
}

function readSection(area: SectionArea, section: SectionSyntax, report: Report): Section {
  const entries = new Map<string, Entry>();
  for (const item of section.block?.items ?? []) {
    if (item.kind === "removal" || item.kind === "narrowing") {
      reportMisplaced(item, `\`${area}\``, report);
    } else if (item.kind === "section") {
      const data = { key: item.key.text, place: `\`${area}\``, nearest: undefined };
      report(diagnose(unknownSetting, item.key.span, { ...data, accepted: "this section can only contain settings" }));
    } else {
      const { text: key, span: keySpan } = item.key;
      const isRejected = area !== "resources" && reportRole(item, `\`${area}\``, report);
      const value = valueOrPlaceholder(isRejected ? { ...item, value: undefined } : item);
      const first = entries.get(key);
      if (first === undefined) entries.set(key, { area, key, keySpan, value });
      else reportTwice(key, keySpan, first.keySpan, report);
    }
  }
  return { area, keySpan: section.key.span, span: section.block?.span ?? section.key.span, entries };
}

/** Reports a key such as `cpus(db)`, and returns whether it is one. */
function reportRole({ key }: SettingSyntax, place: string, report: Report): boolean {
  if (!key.text.endsWith(")")) return false;
  const advice = "only resources have a role: write `resources { cpus(ROLE) = 8 }` in `agents`";
  report(diagnose(unknownSetting, key.span, { key: key.text, place, nearest: undefined, advice }));
  return true;
}

/** A missing value was already reported. The key is treated as set to an unknown value. */
function valueOrPlaceholder({ key, value }: SettingSyntax): ValueSyntax {
  return value ?? { kind: "word", text: "", span: key.span, hasError: true };
}

function sectionSpan(sections: ReadonlyMap<SectionArea, Section>, key: string): Span | undefined {
  for (const section of sections.values()) if (section.area === key) return section.keySpan;
  return undefined;
}

/** Reports a duplicate key, with the first occurrence as a related location. */
export function reportTwice(key: string, second: Span, first: Span, report: Report, node?: string): void {
  const related = [{ span: first, message: "first set here" }];
  const message = `\`${key}\` is set twice`;
  // In a unit file, such a directive can be repeated.
  const takesList = node === undefined && directives.get(key)?.items !== undefined;
  const help = takesList ? `combine the values in a list: \`${key} = […, …]\`` : "remove one of them";
  const words =
    node === undefined
      ? { message, help }
      : {
          message: `${message} for ${node} at the same level`,
          help: `${help}, or select different nodes in the \`on\` blocks`,
          nodes: [node],
        };
  report(diagnose(duplicateSetting, second, { label: "duplicate", ...words }, { related }));
}

function reportSection(section: SectionSyntax, place: BlockPlace, report: Report): void {
  const key = section.key.text;
  const near = nearest(key, place.sections);
  const isSetting = near === undefined && place.settings.has(key);
  const advice = isSetting ? `write \`${key} = …\`` : undefined;
  report(diagnose(unknownSetting, section.key.span, { key, place: place.title, nearest: near, advice, isSetting }));
}

/** Reports `on` or `drop`. Merging an amendment consumes its removals, so this one is in an ordinary declaration. */
function reportMisplaced({ kind, span }: BlockItemSyntax, place: string, report: Report): void {
  if (kind === "removal") {
    const message = "`drop` in a block requires `amend` before the declaration";
    const help = "to omit an option that mesosc sets by default, write `KEY = unset`";
    return report(diagnose(amendInvalid, span, { message, label: "nothing is inherited here", help }));
  }
  const advice = "use `on` inside a role to set options for some of its nodes";
  report(diagnose(unknownSetting, partOf(span, 0, "on".length), { key: "on", place, nearest: undefined, advice }));
}
