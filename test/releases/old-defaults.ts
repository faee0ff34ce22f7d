// Follows the changelog's upgrade steps for keeping the defaults of earlier releases, so that a plan shows only other differences.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compareVersions } from "../../src/compiler/catalog/version.ts";
import type { PlanJson } from "../../src/operations/plan/output/plan-json.ts";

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
  const source = readFileSync(clusterFile, "utf8");
  const ofPackaging = source.includes("packaging = tarball") ? ofTarball : ofDebian;
  const text = source.replaceAll(
    /^(ensemble|masters|agents|framework) (?:\S+ )?on \S+( \{)?/gm,
    (head, role: string, brace?: string) => {
      const settings = role === "ensemble" ? `${oldDefaults[role]}  ${ofPackaging}` : oldDefaults[role];
      return brace === undefined ? `${head} { ${settings} }` : `${head} ${settings}`;
    },
  );
  writeFileSync(clusterFile, text);
}

/** Until 0.12.0, Marathon's tasks ran as root by default. */
export function stateTaskUsers(project: string): void {
  for (const file of ["cluster.mesos", "secrets.mesos", "imported/cluster.mesos"].map((name) => join(project, name))) {
    const source = existsSync(file) ? readFileSync(file, "utf8") : undefined;
    if (source === undefined || source.includes("mesos_user")) continue;
    const text = source.replace(/^framework marathon on \S+( \{)?/m, (head, brace?: string) =>
      brace === undefined ? `${head} { mesos_user = root }` : `${head} mesos_user = root `,
    );
    writeFileSync(file, text);
  }
}

/** The names of the settings that a plan changes. The files of every service change in any case, because of their headers. */
export function changedSettings(planJson: string): readonly string[] {
  const { changes } = JSON.parse(planJson) as PlanJson;
  return changes.flatMap(({ kind, differences }) => (kind === "changed" ? differences.map(({ name }) => name) : kind));
}
