// Documentation of an option for hovers and completions.
import type { Option, OptionFacts } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { expectedOf } from "../../../compiler/catalog/types.ts";
import { optionDetails } from "../../explain/option-details.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { codeSpan } from "../../../support/markdown.ts";

const maxInBrief = 4;

/** A short description such as `duration, default 10secs`. */
export function optionBrief(
  { type, values = [] }: Option,
  defaultValue: string | number | boolean | undefined,
  known: readonly string[] = values,
): string {
  const shown = known.length > maxInBrief ? [...known.slice(0, maxInBrief - 1), "…"] : known;
  const kind = shown.length === 0 ? type : shown.join(" | ");
  return defaultValue === undefined ? kind : `${kind}, default ${defaultValue}`;
}

/** Documentation of a mesosc setting or an environment variable. */
export function settingCard(
  option: Option,
  about: {
    readonly words?: readonly string[];
    readonly takes?: string | undefined;
    readonly where?: string;
  } = {},
): string {
  const { words = [], takes = expectedOf(option), where = "mesosc" } = about;
  const known = (words.length > 0 ? words : (option.values ?? [])).map((word) => codeSpan(word));
  const lines = [
    `- takes ${known.length > 0 ? `one of ${known.join(", ")}` : takes}`,
    ...(option.default === undefined ? [] : [`- default ${codeSpan(String(option.default))}`]),
  ];
  const { summary, notes = [] } = option.facts;
  const texts = notes.filter((note) => inVersionRange(note, option.version)).map(({ text }) => text);
  return card(option.name, where, summary?.replace(/\.?$/, "."), lines.join("\n"), texts);
}

/** The `mesosc explain` page of an option for one version, or for all versions if that one lacks the option. */
export function optionCard(facts: OptionFacts, target: DaemonTarget, version: Version): string {
  return detailsCard(facts, optionDetails(target, facts, version));
}

export function detailsCard(
  facts: OptionFacts,
  { title, summary, rows, notes }: ReturnType<typeof optionDetails>,
): string {
  const lines = rows.map(([name, value]) => (name === "" ? `; ${value}` : `\n- ${name}: ${value}`));
  return card(facts.name, title, summary, lines.join("").trimStart(), notes);
}

function card(
  name: string,
  where: string,
  summary: string | undefined,
  lines: string,
  notes: readonly string[],
): string {
  return [`**${codeSpan(name)}** · ${where}`, ...(summary === undefined ? [] : [summary]), lines, ...notes].join(
    "\n\n",
  );
}
