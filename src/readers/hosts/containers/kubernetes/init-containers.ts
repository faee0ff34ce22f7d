// Finds the volumes into which the init containers of a pod can write a configuration file or `myid`.
import type { Traced } from "../../syntax/traced.ts";
import { findConfigurationChange, listMentions, readStartScript, type StartScript } from "../start-script.ts";
import { listAt, textAt, type ConfigMaps } from "./resources.ts";
import { readVolumes } from "./volumes.ts";
import type { Workload } from "./workloads.ts";

export interface InitContainerEffects {
  /** The names of the volumes that can have such files when the server starts. */
  readonly volumes: ReadonlySet<string>;
  /** Whether a script mentions `myid`. */
  readonly writesId: boolean;
  /** The files of the ConfigMaps that the init containers mount. */
  readonly files: readonly Traced[];
}

export function readInitContainers(workload: Workload, configMaps: ConfigMaps): InitContainerEffects {
  const volumes = new Set<string>();
  const files: Traced[] = [];
  let writesId = false;
  for (const container of listAt(workload.pod, "initContainers")) {
    const { readFile, files: mounted } = readVolumes(container, workload, configMaps, new Set());
    for (const file of mounted.values()) files.push(file);
    const words = [...listAt(container, "command"), ...listAt(container, "args")].map(String);
    const script = readStartScript(words, new Map(), readFile);
    writesId ||= listMentions(script).has("myid");
    // Without `command`, the image's entry point runs.
    if (listAt(container, "command").length > 0 && writesNoSettings(script)) continue;
    for (const mount of listAt(container, "volumeMounts")) volumes.add(textAt(mount, "name"));
  }
  return { volumes, writesId, files };
}

/** Any other program belongs to the init container's own image, and can do anything. */
const commonProgram = /^(?:\S*sh|chown|chmod|mkdir|rm|sleep)\s/;

const filesOrCopies = ["myid", "cp", "mv", "ln", "tar", "rsync", "curl", "wget"];

/** True for `sh -c "mkdir -p /data && chown -R 1000 /data"`. */
function writesNoSettings(script: StartScript): boolean {
  if (!script.isComplete || !commonProgram.test(script.text)) return false;
  const mentions = listMentions(script);
  return findConfigurationChange(script) === "none" && !filesOrCopies.some((word) => mentions.has(word));
}
