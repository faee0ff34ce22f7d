// Generates the tables of docs/reference/transitions.md and docs/reference/upgrade-notes.md.
import type { TransitionRule } from "../../src/compiler/catalog/option.ts";
import { citationsIn } from "../../src/surfaces/explain/citation.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";

interface Row {
  readonly daemon: string;
  /** The change or the version. */
  readonly subject: string;
  readonly action: string;
  readonly sources: readonly string[];
}

/** A section for each daemon, in which subjects with the same action share a row. */
function tablesOf(columns: string, rows: readonly Row[]): string {
  const sections = [...new Set(rows.map(({ daemon }) => daemon))].map((name) => {
    const own = rows.filter(({ daemon }) => daemon === name);
    const lines = [...new Set(own.map(({ action }) => action))].map((action) => {
      const same = own.filter((row) => row.action === action);
      const subjects = [...new Set(same.map(({ subject }) => subject))].join("; ");
      return `| ${subjects} | ${action} | ${links([...new Set(same.flatMap(({ sources }) => sources))])} |`;
    });
    return [`## ${name}`, "", `| ${columns} | source |`, "| --- | --- | --- |", ...lines].join("\n");
  });
  return sections.join("\n\n");
}

/** Daemons that share a library have the same rows, which are listed once. */
export function transitionsTable(daemons: readonly DaemonTarget[]): string {
  const rows = daemons.flatMap(({ title, options, variables }) => [
    ...[...options.values()].flatMap(({ detours = [] }) => detours.map((rule) => rowOf(title, rule))),
    ...variables.flatMap(({ known }) =>
      [...known.values()].flatMap(({ detours = [] }) => detours.map((rule) => rowOf("Mesos and frameworks", rule))),
    ),
  ]);
  const sorted = rows.toSorted(
    (a, b) => a.daemon.localeCompare(b.daemon, "en") || a.subject.localeCompare(b.subject, "en"),
  );
  return tablesOf("change | strategy", sorted);
}

function rowOf(daemon: string, { title, rounds = [], first, apart, stops, sources }: TransitionRule): Row {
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
  return { daemon, subject: title, action: strategy.join("; then "), sources };
}

/** The manual actions that each version requires, apart from Java, which has its own table. */
export function upgradesTable(daemons: readonly DaemonTarget[]): string {
  const rows = daemons.flatMap(({ title: daemon, rollout }) => [
    ...(rollout.needs ?? []).map(({ program, release, comesWith, since = "", sources }) => {
      const where = comesWith === undefined ? "" : " on hosts without masters and agents";
      return { daemon, subject: since, action: `install ${program} ${release} or newer first${where}`, sources };
    }),
    ...(rollout.outside ?? []).flatMap(({ since, text, sources = [] }) =>
      since === undefined ? [] : [{ daemon, subject: since, action: text, sources }],
    ),
  ]);
  return tablesOf("since | action", rows);
}

function links(sources: readonly string[]): string {
  return citationsIn({ sources })
    .map(({ label, url }) => `[${label}](${url})`)
    .join(", ");
}
