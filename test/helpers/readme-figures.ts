// The figures in the README, which `npm run docs` counts in mesosc's data.
import { codes } from "../../src/compiler/codes.generated.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";

export function readmeFigures(daemons: readonly DaemonTarget[]): string {
  const versionsOf = (name: string): number => {
    const daemon = daemons.find((each) => each.name === name);
    if (daemon === undefined) throw new Error(`targets/ has no daemon named ${name}`);
    return daemon.releases.length;
  };
  return `mesosc has ${codes.size} diagnostics. It validates the options of ${versionsOf("zookeeper")} versions of ZooKeeper, ${versionsOf("mesos-master")} of Mesos and its successor ClusterD,
${versionsOf("marathon")} of Marathon and ${versionsOf("chronos")} of Chronos.`;
}
