// Generates the tables of docs/reference/java.md.
import { formatJavaRange } from "../../src/compiler/model/java/java-runtime.ts";
import type { JavaFacts, Platform, DaemonTarget } from "../../src/compiler/targets/target.ts";
import { groupBy } from "../../src/support/group-by.ts";

export function javaRangesTable(daemons: readonly DaemonTarget[]): string {
  const rows = daemons.flatMap(({ title, java }) =>
    java.map((facts) => {
      const options = (facts.options ?? []).map(
        ({ from, option, with: setting }) =>
          `from Java ${from}${setting === undefined ? "" : `, with \`${setting}\``}: \`${option}\``,
      );
      return `| ${[title, versionsOf(facts), formatJavaRange(facts), options.join("; ")].join(" | ")} |`;
    }),
  );
  return ["| daemon | versions | supported Java | required options |", "| --- | --- | --- | --- |", ...rows].join("\n");
}

function versionsOf({ since, until }: JavaFacts): string {
  if (since === undefined) return until === undefined ? "all" : `up to ${until}`;
  if (until === undefined) return `${since} and newer`;
  return since === until ? since : `${since} to ${until}`;
}

export function javaDefaultsTable(platforms: readonly Platform[]): string {
  const rows = [...groupBy(platforms, ({ packages }) => Number(packages?.["java"]))]
    .sort(([left], [right]) => left - right)
    .map(([version, group]) => `| ${version} | ${group.map(({ name }) => `\`${name}\``).join(" ")} |`);
  return ["| Java | `os` |", "| --- | --- |", ...rows].join("\n");
}
