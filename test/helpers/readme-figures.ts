// The figures in the README, which `npm run docs` takes from mesosc's data and from the page on performance.
import { codes } from "../../src/surfaces/explain/codes.generated.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";

export function readmeFigures(daemons: readonly DaemonTarget[], performancePage: string): string {
  const [, seconds] = /^\| first `compile`, 1,000 nodes +\| ([\d.]+) s/m.exec(performancePage) ?? [];
  if (seconds === undefined) throw new Error("performance.md has no time for the first compile of 1,000 nodes");
  const versionsOf = (name: string): number => {
    const daemon = daemons.find((each) => each.name === name);
    if (daemon === undefined) throw new Error(`targets/ has no daemon named ${name}`);
    return daemon.releases.length;
  };
  return `mesosc has ${codes.size} diagnostics. It validates the options of ${versionsOf("zookeeper")} versions of ZooKeeper, ${versionsOf("mesos-master")} of Mesos and its successor ClusterD,
${versionsOf("marathon")} of Marathon and ${versionsOf("chronos")} of Chronos. On two cores, it compiles 1,000 nodes in ${seconds} seconds.`;
}
