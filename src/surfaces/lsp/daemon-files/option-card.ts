// Documents an option as the daemon's own file has it, without the notation and the rollouts of a cluster file.
import type { OptionFacts, Unit } from "../../../compiler/catalog/option.ts";
import type { Version } from "../../../compiler/catalog/version.ts";
import { optionDetails } from "../../explain/option-details.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { detailsCard } from "../hover/option-card.ts";

const languageRows = ["mesosc sets", "do not set", "secret"];

const unitNames: Partial<Record<Unit, string>> = {
  ms: "milliseconds",
  s: "seconds",
  min: "minutes",
  h: "hours",
  B: "bytes",
};

/** The unit of a duration or a size, which the file has as a plain number. */
export function unitOf({ unit }: Pick<OptionFacts, "unit">): string | undefined {
  return unit && (unitNames[unit] ?? unit);
}

/** Without a version, the card covers all versions. */
export function nativeOptionCard(facts: OptionFacts, target: DaemonTarget, version: Version | undefined): string {
  const unit = unitOf(facts);
  const { detours: _detours, unit: _unit, ...plain } = facts;
  const details = optionDetails(target, { ...plain, type: unit ? "integer" : facts.type }, version);
  const rows = details.rows.flatMap(([name, text]): (readonly [string, string])[] => {
    if (languageRows.includes(name)) return [];
    if (name === "type" && facts.type === "list") return [[name, `a list, separated by \`${facts.separator ?? ","}\``]];
    return name === "type" && unit !== undefined
      ? [
          [name, text],
          ["unit", unit],
        ]
      : [[name, text]];
  });
  return detailsCard(facts, { ...details, rows, notes: details.notes.filter((note) => !note.includes("mesosc")) });
}
