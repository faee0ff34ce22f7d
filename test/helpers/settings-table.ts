// Generates the table of mesosc's own settings in docs/reference/settings.md.
import type { OptionFacts } from "../../src/compiler/catalog/option.ts";
import { isBuiltInSection, sectionsIn } from "../../src/compiler/link/values/language-settings.ts";
import language from "../../src/compiler/targets/language.generated.json" with { type: "json" };
import { sectionDocs } from "../../src/surfaces/explain/language-docs.ts";

export function settingsTable(): string {
  const settings = language.settings.map(({ facts, places }) => settingRow(facts as OptionFacts, placeNames(places)));
  const sections = Object.entries(sectionDocs).flatMap(([name, summary]) => {
    const places = Object.entries(sectionsIn).flatMap(([place, areas]) =>
      areas.some((area) => area === name) ? [place] : [],
    );
    const keys = isBuiltInSection(name) ? (language[name] as readonly OptionFacts[]) : [];
    const [firstSentence = ""] = summary.split(/(?<=\.) /);
    return [
      [`**\`${name}\`**`, placeNames(places), "section", firstSentence],
      ...keys.map((facts) => settingRow(facts, `\`${name}\``)),
    ];
  });
  const clients = language.client.map((facts) => settingRow(facts as OptionFacts, "client"));
  const rows = [["Setting", "In", "Type", "Purpose"], ["-", "-", "-", "-"], ...settings, ...clients, ...sections];
  return rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function settingRow(
  { name, type, values, summary = "", default: defaults = [] }: OptionFacts,
  place: string,
): readonly string[] {
  const [first] = defaults;
  const standard = first === undefined ? "" : ` Default: ${first.words ?? `\`${String(first.value)}\``}.`;
  const typeName = values?.map((value) => `\`${String(value)}\``).join(", ") ?? typeNames[type] ?? type;
  return [`\`${name}\``, place, typeName, summary + standard];
}

/** The types whose names in the data differ from those in the language reference. */
const typeNames: Readonly<Record<string, string>> = { json: "map", zk: "ZooKeeper path", master: "ZooKeeper path" };

const roles = ["ensemble", "masters", "agents", "framework"];

function placeNames(places: readonly string[]): string {
  const isEveryRole = roles.every((role) => places.includes(role));
  return (isEveryRole ? [...places.filter((place) => !roles.includes(place)), "roles"] : places).join(", ");
}
