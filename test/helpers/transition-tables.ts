// Generates the tables of docs/reference/transitions.md and docs/reference/upgrade-notes.md.
import type { TransitionRule } from "../../src/compiler/catalog/option.ts";
import { formatJavaRange } from "../../src/compiler/model/java/java-runtime.ts";
import { citationsIn } from "../../src/compiler/targets/citation.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";

/** Daemons that share a library have the same rows, which are listed once. */
export function transitionsTable(daemons: readonly DaemonTarget[]): string {
  const rows = daemons.flatMap(({ title, options, variables }) => [
    ...[...options.values()].flatMap(({ detours = [] }) => detours.map((rule) => row(title, rule))),
    ...variables.flatMap(({ known }) =>
      [...known.values()].flatMap(({ detours = [] }) => detours.map((rule) => row("Mesos and frameworks", rule))),
    ),
  ]);
  return ["| daemon | change | strategy | source |", "| --- | --- | --- | --- |", ...[...new Set(rows)].sort()].join(
    "\n",
  );
}

function row(daemon: string, { title, rounds = [], first, apart, stops, sources }: TransitionRule): string {
  const phases = rounds.map(({ settings, keeps = [], result, until }) => {
    const own = Object.entries(settings).map(([name, value]) => `\`${name.replace(/^environment /, "")} = ${value}\``);
    const kept = keeps.length === 0 ? [] : [`the previous ${keeps.map((name) => `\`${name}\``).join(", ")}`];
    const wait =
      until === undefined
        ? ""
        : until === "others"
          ? ", until the other roles are updated"
          : ", until clients are reconfigured";
    return `${[...own, ...kept].join(", ")}: ${result}${wait}`;
  });
  const strategy = [
    ...phases,
    ...(apart === true ? ["full restart, with downtime"] : []),
    ...(stops === true ? ["all old instances stop before the first new one starts"] : []),
    ...(first === undefined
      ? []
      : [first.replaceAll("{before}", "the current version").replaceAll("{after}", "the new version")]),
  ];
  return `| ${[daemon, title, strategy.join("; then "), links(sources)].join(" | ")} |`;
}

/** The manual actions that each version requires. */
export function upgradesTable(daemons: readonly DaemonTarget[]): string {
  const rows = daemons.flatMap(({ title, rollout, java }) => [
    ...java.flatMap((facts) => {
      const { since, sources } = facts;
      return since === undefined
        ? []
        : `| ${[title, since, `use ${formatJavaRange(facts)}`, links(sources)].join(" | ")} |`;
    }),
    ...(rollout.needs ?? []).map(({ program, release, comesWith, since = "", sources }) => {
      const where = comesWith === undefined ? "" : " on hosts without masters and agents";
      return `| ${[title, since, `install ${program} ${release} or newer first${where}`, links(sources)].join(" | ")} |`;
    }),
    ...(rollout.outside ?? []).flatMap(({ since, text, sources = [] }) =>
      since === undefined ? [] : [`| ${[title, since, text, links(sources)].join(" | ")} |`],
    ),
  ]);
  return ["| daemon | since | action | source |", "| --- | --- | --- | --- |", ...rows].join("\n");
}

function links(sources: readonly string[]): string {
  return citationsIn({ sources })
    .map(({ label, url }) => `[${label}](${url})`)
    .join(", ");
}
