// Measures a run without changes on many agents, with simulated Mesos daemons under their generated SysV scripts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { closeLabs, openLab } from "../../test/e2e/boot/lab.ts";
import { packagedTrees } from "../../test/e2e/boot/packages.ts";
import {
  applyDriver,
  measureTraffic,
  openController,
  printProgress,
  roundCount,
  playbookDriver,
  sshTrue,
  type Controller,
  type Driver,
} from "./controller.ts";
import { startLightHosts } from "./light-host.ts";
import { sized } from "../size.ts";

export const agentCount = Number(process.env["AGENTS"] ?? sized(100, 3));

const network = "10.83.0";

const clusterFile = `cluster bench {
  os = debian12
  firewall = none
  init = sysv
  versions { mesos = 1.4.1 }
}
node master at ${network}.${agentCount + 1}
node a[1..${agentCount}] at ${network}.[1..${agentCount}]
ensemble main on master { jvm { heap = 256MB } }
masters on master
agents on a*
`;

async function deployAgents(driver: Driver): Promise<Controller> {
  const lab = await openLab(`${network}.254`);
  const controller = openController(lab);
  const agents = Array.from(
    { length: agentCount },
    (_, index) => [`a${index + 1}`, `${network}.${index + 1}`] as const,
  );
  const hosts = new Map<string, string>([["master", `${network}.${agentCount + 1}`], ...agents]);
  const trees = await packagedTrees(lab, [...hosts.keys()]);
  await controller.time('ssh-keygen -q -t ed25519 -N "" -f key');
  const key = join(controller.folder, "key");
  printProgress(`starting ${hosts.size} hosts`);
  await startLightHosts(
    lab,
    trees,
    [...hosts].map(([name, address]) => ({ name, address, key })),
  );
  await controller.deploy(driver, clusterFile);
  return controller;
}

export interface ApplyResults {
  /** In seconds. */
  readonly rounds: readonly { readonly apply: number; readonly ssh: number }[];
  readonly megabytes: number;
  readonly bytesPerHost: number;
}

export async function measureUnchangedApply(mesosc: string): Promise<ApplyResults> {
  const driver = applyDriver(mesosc);
  const controller = await deployAgents(driver);
  const read = (file: string): string => readFileSync(join(controller.folder, file), "utf8");
  const rounds = [];
  while (rounds.length < roundCount) {
    printProgress(`round ${rounds.length + 1} of ${roundCount}`);
    const ssh = await controller.time(sshTrue(network, agentCount + 1));
    rounds.push({ ssh, apply: await controller.time(`set -o pipefail; ${driver.run} | tee log`) });
    if (!new RegExp(`^Read ${agentCount + 1} hosts[^]*^No changes`, "m").test(read("log")))
      throw new Error(`the run had changes, or skipped a host:\n${read("log")}`);
  }
  printProgress("measuring memory");
  // Sampling takes CPU time, so it has a run of its own.
  await controller.time(`"${process.execPath}" "${import.meta.dirname}/peak-memory.ts" ${driver.run} >peak`);
  const { bytes } = await measureTraffic(controller, driver.run);
  await closeLabs();
  return { rounds, megabytes: Number(read("peak")), bytesPerHost: bytes / (agentCount + 1) };
}

/** Deploys a new cluster with this build of mesosc, and resolves with the seconds that a second run takes. */
export async function measureUnchangedPlaybook(mesosc: string): Promise<number> {
  const driver = playbookDriver(mesosc);
  const controller = await deployAgents(driver);
  const seconds = await controller.time(`set -o pipefail; ${driver.run} | tee log`);
  await controller.time("! grep -E '(changed|unreachable|ignored)=[1-9]' log");
  await closeLabs();
  return seconds;
}
