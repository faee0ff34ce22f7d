// Releases that the files of the machines didn't tell: `plan --installed` fills them in.
import type { Release } from "../../compiler/catalog/release.ts";
import { visible } from "../../compiler/diagnostics/visible.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { changeDeployed, type OutputLocation } from "../../compiler/emit/deployed.ts";
import type { ClusterRecord, ServiceRecord } from "../../compiler/record/record.ts";
import type { StateLine } from "../../compiler/record/state-file.ts";
import { serviceLine, type DigestOf } from "../../compiler/record/stored.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { UsageError } from "./shell.ts";

/** By the name of the target: `mesos-agent`. */
export type Installed = ReadonlyMap<string, Release>;

/** Each word is `mesos=1.9.0`, with a name from `versions { … }`. */
export function readInstalled(words: readonly string[], { programs }: Targets): Installed {
  const targets = [...programs.values()];
  const installed = new Map<string, Release>();
  for (const word of words) {
    const [, program, release = ""] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
    const named = targets.filter((target) => target.program === program);
    const [first] = named;
    if (first === undefined) {
      const names = new Set(targets.map((target) => target.program));
      const help = `the programs are ${formatList([...names])}`;
      throw new UsageError(`--installed ${visible(word)}: expected PROGRAM=RELEASE`, help);
    }
    if (!first.releases.includes(release)) {
      const help = `write it as in \`versions\`, such as ${first.program}=${first.defaultRelease}`;
      throw new UsageError(`--installed ${visible(word)}: unknown release`, help);
    }
    for (const { name } of named) installed.set(name, release);
  }
  return installed;
}

/** Releases that are known stay as they are. */
export function withInstalled(record: ClusterRecord, installed: Installed): ClusterRecord {
  const complete = (service: ServiceRecord): ServiceRecord => ({
    ...service,
    release: service.release ?? installed.get(service.program),
  });
  return { ...record, nodes: record.nodes.map((node) => ({ ...node, services: node.services.map(complete) })) };
}

/** Adds them to the state file. */
export function saveInstalled(output: OutputLocation, installed: Installed): void {
  const complete = ({ text, cluster, node, service }: StateLine, digestOf: DigestOf): string => {
    if (service === undefined || service.release !== undefined || !installed.has(service.program)) return text;
    return serviceLine(cluster, node, { ...service, release: installed.get(service.program) }, digestOf);
  };
  changeDeployed(output, (lines, digestOf) => lines.map((line) => `${complete(line, digestOf)}\n`).join(""));
}

/** A warning, or "" if all releases are known. `plan` is the command that compares with this record. */
export function printUnknownReleases(record: ClusterRecord, { programs }: Targets, plan: string): string {
  const services = lackingRelease(record).filter(({ program }) => programs.has(program));
  if (services.length === 0) return "";
  const names = new Set(services.map(({ name }) => visible(name)));
  const switches = new Set(
    services.map(({ program }) => `--installed ${programs.get(program)?.program ?? ""}=RELEASE`),
  );
  return (
    `warning: the machines have unknown releases of ${formatList([...names])}, so no step upgrades them\n` +
    `  say which ones they have: ${visible(plan)} ${[...switches].join(" ")}\n`
  );
}

function lackingRelease({ nodes }: ClusterRecord): readonly ServiceRecord[] {
  return nodes.flatMap(({ services }) => services.filter(({ release }) => release === undefined));
}
