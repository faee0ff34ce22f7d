// Finds the settings that a service inherits from systemd's own environment. No file of the service has them, but a restart keeps them.
import type { ServiceRecord } from "../../../compiler/record/record.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { optionOfVariable } from "../../../readers/hosts/add-variable.ts";
import type { NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import type { DefaultVariable } from "../codes.ts";
import type { InheritedSetting } from "../status.ts";

/** The collector writes a line for each variable: its name, and then its file if it has one. */
export function defaultVariablesIn(files: NodeFiles): readonly DefaultVariable[] {
  const lines = (files.read("/mesosc/default-environment") ?? "").matchAll(/^(\w+) ?(.+)?$/gm);
  return Array.from(lines, ([, name = "", file]) => ({ name, file }));
}

/**
 * `starting` is the record from the service's own files, which take precedence. `JAVA_TOOL_OPTIONS` is inherited as a variable,
 * and `MESOS_GC_DELAY` as the option `gc_delay`.
 */
export function inheritedSettings(
  variables: readonly DefaultVariable[],
  running: ServiceRecord,
  starting: ServiceRecord,
  target: DaemonTarget,
): readonly InheritedSetting[] {
  // systemd only starts the container engine's client, which doesn't pass its environment on.
  if (starting.packaging === "container") return [];
  return variables.flatMap((variable): InheritedSetting | [] => {
    const option = optionOfVariable(target, variable.name);
    const name = option ?? variable.name;
    const isSetIn = ({ options, environment }: ServiceRecord): boolean =>
      Object.hasOwn(option === undefined ? environment : options, name);
    if (!isSetIn(running) || isSetIn(starting)) return [];
    return { kind: option === undefined ? "variable" : "option", name, variable };
  });
}
