// Follows the changelog's upgrade steps for keeping the defaults of earlier releases, so that a plan shows only other differences.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { compareVersions } from "../../src/compiler/catalog/version.ts";
import type { PlanJson } from "../../src/operations/plan/output/plan-json.ts";
import { writeCluster } from "../helpers/folder.ts";

const ofTarball = "user = root  environment { JMXLOCALONLY = unset }";
const ofDebian = "environment { JMXDISABLE = unset }";

const oldDefaults: Readonly<Record<string, string>> = {
  ensemble: "snapshotSizeFactor = 0.33  forceSnapshotSync = false",
  masters: 'log_dir = "/var/log/mesos"',
  agents: 'log_dir = "/var/log/mesos"',
  framework: "service { restart_delay = 1s }",
};

/** Whether a release is older than 0.12.0, which changed the defaults. */
export function hasOldDefaults(version: string): boolean {
  return compareVersions(version, "0.12.0") < 0;
}

export function keepOldDefaults(clusterFile: string, version: string): void {
  if (!hasOldDefaults(version)) return;
  const source = withoutSetting(readFileSync(clusterFile, "utf8"), "forceSnapshotSync = true");
  const ofPackaging = source.includes("packaging = tarball") ? ofTarball : ofDebian;
  const text = source.replaceAll(
    /^(ensemble|masters|agents|framework) (?:\S+ )?on \S+( \{)?/gm,
    (head, role: string, brace?: string) => {
      const settings = role === "ensemble" ? `${oldDefaults[role]}  ${ofPackaging}` : oldDefaults[role];
      return brace === undefined ? `${head} { ${settings} }` : `${head} ${settings}`;
    },
  );
  // An open JMX port requires `firewall`.
  writeCluster(clusterFile, text);
}

/** Adds the settings that have lost their default since, such as `mesos_user`, with the values that keep the files. */
export function addRequiredSettings(project: string): void {
  for (const name of ["cluster.mesos", "secrets.mesos", "clients.mesos", "imported/cluster.mesos"]) {
    const file = join(project, name);
    if (existsSync(file)) writeCluster(file, readFileSync(file, "utf8"));
  }
}

/** Undoes one of those additions. */
export function withoutSetting(source: string, setting: string): string {
  return source.replace(` { ${setting} }`, "").replace(setting, "");
}

/** The names of the settings that a plan changes. The files of every service change in any case, because of their headers. */
export function changedSettings(planJson: string): readonly string[] {
  const { changes } = JSON.parse(planJson) as PlanJson;
  return changes.flatMap(({ kind, differences }) => (kind === "changed" ? differences.map(({ name }) => name) : kind));
}
