// Lists the settings that can't simply change on an existing service: the location of its state, and its identity.
import { memoizeByText } from "../../support/memoize.ts";
import type { Member } from "../model/cluster.ts";
import type { RecordValue } from "../record/record.ts";
import { defaultOf, isServerList, printRecordValue, settingValue } from "../record/value.ts";
import type { DaemonTarget } from "../targets/target.ts";
import type { InstalledService } from "./installation.ts";
import type { NodeTree } from "./tree.ts";

/** For example, `{ zookeeper: { zookeeper: { dataDir: "/var/lib/zookeeper" } } }`, by daemon, service and option. */
export function listFixedSettings(installed: readonly InstalledService[]): NodeTree["fixed"] {
  const fixed: Record<string, Record<string, Readonly<Record<string, string>>>> = {};
  for (const { member, service } of installed) {
    const services = (fixed[member.role.target.name] ??= {});
    services[service.name] = readFixedSettings(member);
  }
  return fixed;
}

function readFixedSettings({ role, version, settings }: Member): Readonly<Record<string, string>> {
  const fixed: Record<string, string> = {};
  for (const [name, fallback] of fixedDefaults(role.target, version)) {
    const setting = settings.get(name);
    const text = setting === undefined ? fallback : printFixedValue(settingValue(setting));
    if (text !== undefined) fixed[name] = text;
  }
  return fixed;
}

/** The defaults of the options that can't change on an existing service. */
const fixedDefaults = memoizeByText((target: DaemonTarget, version) => {
  const names = [...target.stateDirectories, ...target.statePaths, ...target.identity.map(({ option }) => option)];
  return names.map((name) => [name, printFixedValue(defaultOf(target, version, name))] as const);
});

/** In a ZooKeeper URL, only the path locates the state. The servers and the credentials can change. */
function printFixedValue(value: RecordValue | undefined): string | undefined {
  return isServerList(value) ? value.path : value && printRecordValue(value);
}
