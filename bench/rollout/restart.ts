// Measures a rolling restart of three ZooKeeper servers, with a driver and with a plain SSH loop.
import { closeLabs, openLab } from "../../test/e2e/boot/lab.ts";
import { makeNodes } from "../../test/e2e/boot/node.ts";
import { mainProcess } from "../../test/e2e/boot/services.ts";
import { serveSsh } from "../../test/e2e/boot/ssh.ts";
import { blankTrees } from "../../test/e2e/boot/trees.ts";
import { untilModes } from "../../test/e2e/boot/zookeeper.ts";
import { startWorkload } from "../../test/scenarios/harness/workload.ts";
import {
  measureTraffic,
  onSlowLink,
  openController,
  roundCount,
  type Controller,
  type Driver,
  type Traffic,
} from "./controller.ts";

/** In seconds. */
export interface Restart {
  readonly duration: number;
  /** The longest time between two acknowledged writes of a client that writes ten times per second. */
  readonly pause: number;
}

export interface Round {
  readonly rollout: Restart;
  /** The SSH loop, or the previous release. */
  readonly baseline: Restart;
}

export interface RestartResults {
  readonly rounds: readonly Round[];
  /** Only measured for `apply`. */
  readonly network?: Traffic & { readonly slowRounds: readonly Round[]; readonly releaseRounds: readonly Round[] };
}

/** In milliseconds. */
export const slowRoundTrip = 100;

const addresses = { z1: "10.82.0.1", z2: "10.82.0.2", z3: "10.82.0.3" };

const clusterFile = `cluster bench { os = debian12  firewall = none }
node z[1..3] at 10.82.0.[1..3]
ensemble main on z* { forceSnapshotSync = true  jvm { heap = 128MB } }
`;

const sshLoop = `mode() { timeout 1 bash -c 'exec 3<>/dev/tcp/$0/2181 && printf srvr >&3 && cat <&3' "$1" 2>/dev/null | grep ^Mode:; }
for host in ${Object.values(addresses).join(" ")}; do
  if [ "$(mode $host)" = "Mode: leader" ]; then leader=$host; else followers="$followers $host"; fi
done
for host in $followers $leader; do
  ssh -i key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null root@$host systemctl restart zookeeper
  until mode $host; do sleep 1; done
done`;

interface Ensemble {
  readonly controller: Controller;
  timeRestart(script: string): Promise<Restart>;
}

/** Deploys three servers in a network of their own. */
async function deployEnsemble(driver: Driver): Promise<Ensemble> {
  const lab = await openLab("10.82.0.254");
  const hosts = Object.values(await makeNodes(lab, blankTrees(lab, Object.keys(addresses)), addresses));
  const controller = openController(lab);
  await Promise.all(hosts.map((host) => host.boot()));
  await serveSsh(controller.folder, hosts);
  await controller.deploy(driver, clusterFile);
  const pids = (): Promise<string[]> => Promise.all(hosts.map((host) => mainProcess(host, "zookeeper")));

  async function timeRestart(script: string): Promise<Restart> {
    await untilModes(lab, hosts, ["leader", "follower", "follower"]);
    const before = await pids();
    const workload = startWorkload(lab, hosts, { acls: "shared" });
    await workload.writes(3);
    const duration = await controller.time(script);
    const { outageSeconds: pause, lost } = await workload.finish(hosts);
    if (lost !== 0) throw new Error(`${script}\nlost writes`);
    if ((await pids()).some((pid, index) => pid === before[index])) throw new Error(`${script}\nskipped a server`);
    return { duration, pause };
  }

  return { controller, timeRestart };
}

async function timeRounds(baseline: () => Promise<Restart>, rollout: () => Promise<Restart>): Promise<Round[]> {
  const rounds: Round[] = [];
  while (rounds.length < roundCount) rounds.push({ baseline: await baseline(), rollout: await rollout() });
  return rounds;
}

/** `previous` is `apply` in the previous release. */
export async function measureRestarts(driver: Driver, previous?: Driver): Promise<RestartResults> {
  const ensemble = await deployEnsemble(driver);
  const timed = (script: string) => (): Promise<Restart> => ensemble.timeRestart(script);
  const slowly = (script: string): string => onSlowLink(ensemble.controller, slowRoundTrip, script);

  // The previous release gets its own servers, because it would revert the files of this one.
  async function timeAgainst(release: Driver): Promise<Round[]> {
    const other = await deployEnsemble(release);
    return timeRounds(() => other.timeRestart(release.restart), timed(driver.restart));
  }

  const rounds = await timeRounds(timed(sshLoop), timed(driver.restart));
  const network = previous && {
    slowRounds: await timeRounds(timed(slowly(sshLoop)), timed(slowly(driver.restart))),
    ...(await measureTraffic(ensemble.controller, driver.restart)),
    releaseRounds: await timeAgainst(previous),
  };
  await closeLabs();
  return { rounds, ...(network && { network }) };
}
