// `plan --installed`: supplies the versions that could not be determined from the hosts' files.
import type { Version } from "../../compiler/catalog/version.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import type { OutputLocation } from "../../compiler/emit/state-file.ts";
import type { ClusterRecord, ServiceRecord } from "../../compiler/record/record.ts";
import type { StateLine } from "../../compiler/record/state-file.ts";
import type { DigestOf } from "../../compiler/record/stored.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { UsageError } from "../../compiler/cli-context.ts";
import { knownVersion } from "../../compiler/catalog/newer-version.ts";
import { serviceLine } from "../state/lines.ts";
import { updateState } from "../state/update-state.ts";

/** Versions keyed by target name, such as `mesos-agent`. */
export type InstalledVersions = ReadonlyMap<string, Version>;

/** Parses arguments such as `mesos=1.9.0`. The names are the keys of `versions { … }`. */
export function readInstalled(words: readonly string[], { daemons }: Targets): InstalledVersions {
  const targets = [...daemons.values()];
  const installed = new Map<string, Version>();
  for (const word of words) {
    const [, daemon, version = ""] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
    const named = targets.filter((target) => target.program === daemon);
    const [first] = named;
    if (first === undefined) {
      const names = new Set(targets.map((target) => target.program));
      const help = `supported daemons: ${formatList([...names])}`;
      throw new UsageError(`--installed ${escapeControls(word)}: expected DAEMON=VERSION`, help);
    }
    if (knownVersion(first, version) === undefined) {
      const help = `use the same format as in \`versions\`, such as ${first.program}=${first.defaultRelease}`;
      throw new UsageError(`--installed ${escapeControls(word)}: unknown version`, help);
    }
    for (const { name } of named) installed.set(name, version);
  }
  return installed;
}

/** Fills in unknown versions only. */
export function withInstalled(record: ClusterRecord, installed: InstalledVersions): ClusterRecord {
  const complete = (service: ServiceRecord): ServiceRecord => ({
    ...service,
    release: service.release ?? installed.get(service.program),
  });
  return { ...record, nodes: record.nodes.map((node) => ({ ...node, services: node.services.map(complete) })) };
}

/** Adds the versions to the state file. */
export function saveInstalled(output: OutputLocation, installed: InstalledVersions): void {
  const complete = ({ text, cluster, node, service }: StateLine, digestOf: DigestOf): string => {
    if (service === undefined || service.release !== undefined || !installed.has(service.program)) return text;
    return serviceLine(cluster, node, { ...service, release: installed.get(service.program) }, digestOf);
  };
  updateState(output, (lines, digestOf) => lines.map((line) => `${complete(line, digestOf)}\n`).join(""));
}

/** Returns a warning, or "" if all versions are known. `plan` is the command line that compares with this record. */
export function printUnknownVersions(record: ClusterRecord, { daemons }: Targets, plan: string): string {
  const all = record.nodes.flatMap((node) => node.services);
  const services = all.filter(({ release, program }) => release === undefined && daemons.has(program));
  if (services.length === 0) return "";
  const names = new Set(services.map(({ name }) => escapeControls(name)));
  const flags = new Set(services.map(({ program }) => `--installed ${daemons.get(program)?.program ?? ""}=VERSION`));
  return (
    `warning: the installed versions of ${formatList([...names])} are unknown, so the plan doesn't upgrade them\n` +
    `  to record the versions, run: ${escapeControls(plan)} ${[...flags].join(" ")}\n`
  );
}
