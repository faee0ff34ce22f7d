// Prints the documentation of an option, and the list of a daemon's options.
import { describeOption, type OptionDescription } from "../../../explain/describe-option.ts";
import type { OptionFacts } from "../../../../compiler/catalog/option.ts";
import { formatVersions } from "../../../../compiler/catalog/availability.ts";
import type { Version } from "../../../../compiler/catalog/version.ts";
import type { Palette } from "../../../../compiler/diagnostics/palette.ts";
import { optionDetails, shownValue } from "../../../explain/option-details.ts";
import type { DaemonTarget } from "../../../../compiler/targets/target.ts";
import { alignColumns } from "../../../../compiler/text/columns.ts";
import { wrapText } from "../../../../support/wrap.ts";

export function optionPage(
  target: DaemonTarget,
  facts: OptionFacts,
  version: Version | undefined,
  palette: Palette,
): string {
  const { title, summary, rows, notes, citations } = optionDetails(target, facts, version);
  const parts = [
    `${palette.strong(facts.name)}: ${title}`,
    ...(summary === undefined ? [] : [summary]),
    alignColumns(rows)
      .map((line) => `    ${line}`)
      .join("\n"),
    ...notes.map((paragraph) => wrapText(paragraph)),
    ...(citations.length === 0 ? [] : [["Sources:", ...citations.map(({ url }) => url)].join("\n    ")]),
  ];
  return `${parts.join("\n\n")}\n`;
}

/** Prints one line per option, for one version or all. */
export function optionList(target: DaemonTarget, version: Version | undefined, palette: Palette): string {
  const versions = version === undefined ? target.releases : [version];
  const described = [...target.options.values()]
    .map((facts) => describeOption(facts, target.options, versions))
    .filter((description) => description.releases.length > 0)
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  const rows = described.map((description) => {
    const { name, summary = "" } = description;
    const last = description.default.at(-1)?.value ?? null;
    const parts = [
      ...(last === null ? [] : [shownValue(last, description.unit)]),
      ...(description.deprecated === undefined ? [] : ["deprecated"]),
      ...(version === undefined ? versionsNote(description, target) : []),
    ];
    return [`  ${name}`, summary + (parts.length === 0 ? "" : ` (${parts.join("; ")})`)];
  });
  const title = version === undefined ? `${target.title}, all versions` : `${target.title} ${version}`;
  const more = `Run \`mesosc explain ${target.name} OPTION\` for details.`;
  return `${palette.strong(`${title}: ${described.length} options`)}\n\n${alignColumns(rows).join("\n")}\n\n${more}\n`;
}

/** The versions that support an option; empty if all of them do. */
function versionsNote({ releases }: OptionDescription, target: DaemonTarget): string[] {
  const always =
    releases.length === 1 && releases[0]?.first === target.releases[0] && releases[0]?.last === target.releases.at(-1);
  return always ? [] : [formatVersions(releases, target.releases)];
}
