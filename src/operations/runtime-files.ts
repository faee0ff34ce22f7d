// Reads the Python and shell code in src/runtime, which the package ships as source.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { joinParts, libraryParts, loadCheck, partsIn } from "../compiler/targets/host-scripts.ts";
import { packageDirectory } from "../compiler/workspace/builtin-targets.ts";

const runtime = join(packageDirectory, "src/runtime");

/** The directory that Python runs for `apply` and `restore`. */
export const sshAdapter = join(runtime, "adapters/ssh");

/** Only defines functions, so that a node's requirements can follow. */
const preflight = [
  ...partsIn("preflight", "run files software ports network firewalls system keystores sync-time"),
  ...partsIn("lib", "mounts storage processes sockets addresses services packages"),
];

const rollout = [
  ...partsIn("lib", "mounts storage processes sockets addresses services packages requests tools archives logs"),
  ...partsIn("lib", "log-writes reachability user links"),
  ...loadCheck,
  ...partsIn(
    "rollout",
    "init boot predecessor launchers handover logs credentials health stalled-log digests masters lock history probe gather",
  ),
  ...partsIn(
    "rollout",
    "files data move compare await retire backup find-archives change rollback bundles scripts firewall",
  ),
  ...partsIn("rollout", "install restore-epoch restore-stage restore restore-undo maintenance"),
];

/** The parts of each script, in order. A part that runs a command comes last. */
export const hostScriptParts = {
  rollout: [...rollout, "rollout/commands.sh"],
  status: [...rollout, ...partsIn("rollout", "diagnose commands")],
  preflight,
  standalonePreflight: [...preflight, "preflight/by-hand.sh"],
  collector: [...partsIn("lib", "processes sockets tools archives logs"), "collect.sh"],
  relay: [
    ...partsIn("lib", "addresses reachability requests sockets tools processes logs log-writes"),
    "relay.sh",
    "resources.sh",
  ],
  copies: [
    ...partsIn("lib", "mounts requests"),
    "backup/archive.sh",
    ...loadCheck,
    ...partsIn("backup", "zookeeper-files zookeeper-members"),
    "copies/copies.sh",
  ],
  ...libraryParts,
};

export type HostScriptName = keyof typeof hostScriptParts;

/** The file of a part. The parts that generated trees also contain belong to the compiler, so they are in `targets/`. */
export function hostPartPath(part: string): string {
  const isInTrees = Object.values(libraryParts).some((parts) => parts.includes(part));
  return join(packageDirectory, isInTrees ? "targets/runtime/host" : "src/runtime/host", part);
}

/** The code of a script that runs on hosts, without the values of any cluster. */
export function hostScript(name: HostScriptName): string {
  return joinParts(hostScriptParts[name], (part) => readFileSync(hostPartPath(part), "utf8"));
}

/** The files of the Ansible playbook that are the same for all clusters, by path. */
export function ansibleFiles(): ReadonlyMap<string, string> {
  return new Map([
    ...sourcesIn("adapters/ansible", ""),
    ...sourcesIn("executor", "action_plugins/"),
    ["tasks/preflight.sh", hostScript("preflight")],
    ["tasks/host.sh", hostScript("rollout")],
  ]);
}

/** The sources in a directory of `src/runtime/`, with `prefix` before each path. */
function sourcesIn(directory: string, prefix: string): readonly (readonly [path: string, text: string])[] {
  const parent = join(runtime, directory);
  return readdirSync(parent, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(py|yml|hbs)$/.test(name))
    .sort()
    .map((name) => [prefix + name.replaceAll("\\", "/"), readFileSync(join(parent, name), "utf8")]);
}
