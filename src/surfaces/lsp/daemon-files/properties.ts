// Hover and completion for the options of a properties file, such as a zoo.cfg.
import type { Position } from "vscode-languageserver";
import { familyOf, optionIn, type Option, type OptionFacts } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { lineAt, lineStart } from "../../../compiler/text/line-column.ts";
import { spanText, type Source, type Span } from "../../../compiler/text/source.ts";
import { parseProperties } from "../../../readers/hosts/syntax/properties.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { inSequence, literal, type Completions, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { HoverText } from "../hover/cluster-cards.ts";
import { optionBrief } from "../hover/option-card.ts";
import { offsetOf } from "../positions.ts";
import { suggestedIn } from "../suggest/nested-values.ts";
import { nativeOptionCard, unitOf } from "./option-card.ts";
import { hoverItem } from "../hover/item-card.ts";

export interface PropertiesFile {
  readonly source: Source;
  readonly target: DaemonTarget;
  /** Undefined if the files don't state it. */
  readonly version: Version | undefined;
}

interface Property {
  readonly key: Span;
  /** Undefined if the line has no separator yet. */
  readonly value: Span | undefined;
}

/** Undefined in a comment, and in a line that continues the previous one. */
function propertyAt(source: Source, { line }: Position): Property | undefined {
  const text = lineAt(source, line + 1);
  if (/^\s*[#!]/.test(text) || (line > 0 && /^\s*[^\s#!].*\\$/.test(lineAt(source, line)))) return undefined;
  const [, indent = "", key = "", separator = ""] = /^(\s*)([^\s=:]*)(\s*[=:]?\s*)/.exec(text) ?? [];
  const start = lineStart(source, line + 1) + indent.length;
  const end = start + key.length;
  const value = { source, start: end + separator.length, end: start - indent.length + text.length };
  return { key: { source, start, end }, value: separator === "" ? undefined : value };
}

function newestOf({ target, version }: PropertiesFile): Version {
  return version ?? target.releases.at(-1) ?? target.defaultRelease;
}

/** Documents an option, also one that the file's version lacks. */
export function documentOption(file: PropertiesFile, name: string): string | undefined {
  const { target, version } = file;
  const facts: OptionFacts | undefined =
    target.options.get(name) ?? target.options.get(familyOf(name)) ?? findOption(target, newestOf(file), name)?.facts;
  return facts && nativeOptionCard(facts, target, version);
}

export function hoverProperty(file: PropertiesFile, position: Position): HoverText | undefined {
  const property = propertyAt(file.source, position);
  if (property === undefined) return undefined;
  const { key, value = key } = property;
  const text = documentOption(file, spanText(key));
  if (text === undefined) return undefined;
  const offset = offsetOf(file.source, position);
  if (offset <= key.end) return { text, span: key };
  const option = findOption(file.target, newestOf(file), spanText(key));
  const item = option && hoverItem(option, value, offset);
  return item === undefined ? { text, span: value } : { ...item, text: `${item.text}\n\n---\n\n${text}` };
}

export function completeProperty(file: PropertiesFile, position: Position): Completions | undefined {
  const property = propertyAt(file.source, position);
  if (property === undefined) return undefined;
  const { key, value } = property;
  const offset = offsetOf(file.source, position);
  if (offset < key.start) return undefined;
  if (offset <= key.end) return { suggestions: suggestKeys(file, property), span: key };
  const option = findOption(file.target, newestOf(file), spanText(key));
  if (option === undefined || value === undefined || offset < value.start) return undefined;
  if (option.type !== "list") return { suggestions: suggestValues(option), span: value };
  const span = itemAt(value, offset);
  const others = spanText(value)
    .split(/[,\s]+/)
    .filter((item) => item !== spanText(span));
  return { suggestions: suggestValues(option).filter(({ label }) => !others.includes(label)), span };
}

function itemAt({ source, start, end }: Span, offset: number): Span {
  const before = source.text.slice(start, offset).split(/[,\s]/).at(-1) ?? "";
  const after = source.text.slice(offset, end).split(/[,\s]/)[0] ?? "";
  return { source, start: offset - before.length, end: offset + after.length };
}

/** The options that the file doesn't set yet, with the common ones first. */
function suggestKeys(file: PropertiesFile, { key, value }: Property): Suggestions {
  const { source, target } = file;
  const version = newestOf(file);
  const used = new Set(parseProperties(source.text).keys());
  used.delete(spanText(key));
  const hasSeparator = value !== undefined && /\S/.test(source.text.slice(key.end, value.end));
  return [...target.options.values()].flatMap((facts): Suggestion | [] => {
    const { name, deprecated } = facts;
    const option = optionIn(facts, version);
    if (option === undefined || used.has(name) || !isSetInFile(facts, target)) return [];
    const unit = unitOf(option);
    const rank = target.common?.indexOf(name) ?? -1;
    return {
      kind: "option",
      label: name,
      detail: optionBrief(option, option.default, unit === undefined ? option.values : [unit]),
      snippet: literal(withFreeNumber(name, used)) + (hasSeparator ? "" : "=$0"),
      option: { target: target.name, version, name },
      deprecated: deprecated !== undefined && inVersionRange(deprecated, version),
      rank: rank < 0 ? 1 : inSequence(rank),
    };
  });
}

/** The daemon turns a key into a system property by adding its prefix, so other properties need a flag of the JVM. */
function isSetInFile({ name, systemProperty }: OptionFacts, { propertyPrefix = "" }: DaemonTarget): boolean {
  return systemProperty === undefined || systemProperty === propertyPrefix + name;
}

/** `server.4` for `server.N`, in a file with three servers. */
function withFreeNumber(name: string, used: ReadonlySet<string>): string {
  if (!name.endsWith(".N")) return name;
  const prefix = name.slice(0, -1);
  let number = 1;
  while (used.has(prefix + String(number))) number++;
  return prefix + String(number);
}

/** The known values and the daemon's default, without the quotes that a cluster file would need. */
function suggestValues(option: Option): Suggestions {
  const usual = String(option.default ?? "");
  const words = option.values ?? (option.type === "boolean" ? ["true", "false"] : []);
  const all = [...suggestedIn(option), ...[...words, usual].map((label): Suggestion => ({ kind: "value", label }))];
  return firstOfEach(all, ({ label }) => label)
    .filter(({ label }) => label !== "")
    .map((each) => ({ ...each, snippet: literal(each.label), detail: each.label === usual ? "default" : each.detail }));
}
