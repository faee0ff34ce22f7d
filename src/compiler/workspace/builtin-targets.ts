// The built-in data: the `targets/` directory, which is next to both `src/` and `dist/`.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Disk } from "../../support/disk.ts";
import { assembleHostScript, type HostScriptName } from "../targets/host-scripts.ts";
import type { RawTargets } from "../targets/target-files.ts";
import { builtinFormat } from "./builtin-format.ts";
import { realDisk } from "./real-disk.ts";
import { readTargetFolder } from "../targets/read-folder.ts";

/** In the bundle, this code is in `dist/`. */
const isBundled = basename(import.meta.dirname) !== "workspace";
const folder = join(import.meta.dirname, isBundled ? ".." : "../../..", "targets");

/** The directory that Python runs for `apply` and `restore`. */
export const sshAdapter = join(folder, "runtime/adapters/ssh");

/** The package's own files need none of the checks for encoding, size and file type. */
const packageDisk: Pick<Disk, "entries" | "text"> = {
  entries: (path) => realDisk.entries(path),
  text: (path) => readFileSync(path, { encoding: "utf8" }),
};

export function builtinTargets(): RawTargets {
  return readTargetFolder(packageDisk, folder, "targets", builtinFormat);
}

/** Reads a file in `targets/texts/`: the verbatim output of a command, or a template for it. */
export function commandText(name: string): string {
  return readFileSync(join(folder, "texts", name), "utf8");
}

/** The files of the Ansible playbook that are the same for all clusters, by path. */
export function ansibleFiles(): ReadonlyMap<string, string> {
  return new Map([
    ...runtimeFiles("adapters/ansible", ""),
    ...runtimeFiles("executor", "action_plugins/"),
    ["tasks/preflight.sh", hostScript("preflight")],
    ["tasks/host.sh", hostScript("rollout")],
  ]);
}

/** The sources in a directory of `targets/runtime/`, with `prefix` before each path. */
function runtimeFiles(directory: string, prefix: string): readonly (readonly [path: string, text: string])[] {
  const parent = join(folder, "runtime", directory);
  return readdirSync(parent, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(py|yml|hbs)$/.test(name))
    .sort()
    .map((name) => [prefix + name.replaceAll("\\", "/"), readFileSync(join(parent, name), "utf8")]);
}

/** The code of a script that runs on hosts, without the values of any cluster. */
export function hostScript(name: HostScriptName): string {
  return assembleHostScript(name, (part) => readFileSync(join(folder, "runtime/host", part), "utf8"));
}
