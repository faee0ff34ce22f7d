// Measures `mesosc preflight` on many hosts that have the packages, and a plain `ssh true` to the same hosts.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { closeLabs, openLab, type Lab } from "../../test/e2e/boot/lab.ts";
import { packagedTrees, versionsInUse } from "../../test/e2e/boot/packages.ts";
import { openController, roundCount, sshTrue } from "./controller.ts";
import { startLightHosts } from "./light-host.ts";
import { sized } from "../size.ts";

export const hostCount = Number(process.env["HOSTS"] ?? sized(100, 3));

/** In seconds. The hosts share the processors with the controller, so their CPU time is part of the elapsed time. */
export interface Times {
  readonly elapsed: number;
  readonly controller: number;
  readonly hosts: number;
}

/** With more hosts on a few cores, their connection tests time out. */
const parallel = 20;

const network = "10.84.0";

const clusterFile = `cluster bench {
  os = debian12
  firewall = none
  init = sysv
  versions { mesos = ${versionsInUse.mesos} }
}
node h[1..${hostCount}] at ${network}.[1..${hostCount}]
ensemble main on h[1..3] { forceSnapshotSync = true  jvm { heap = 256MB } }
masters on h[1..3]
agents on h[4..${hostCount}] { launcher = posix }
`;

export async function measurePreflight(mesosc: string): Promise<{ preflight: Times; ssh: Times }[]> {
  const lab = await openLab(`${network}.254`);
  const controller = openController(lab);
  const numbers = Array.from({ length: hostCount }, (_, index) => index + 1);
  const trees = await packagedTrees(
    lab,
    numbers.map((number) => `h${number}`),
  );
  const key = join(controller.folder, "key");
  await controller.time('ssh-keygen -q -t ed25519 -N "" -f key');
  await startLightHosts(
    lab,
    trees,
    numbers.map((number) => ({ name: `h${number}`, address: `${network}.${number}`, key })),
  );
  writeFileSync(join(controller.folder, "prod.mesos"), clusterFile);

  async function measure(command: string): Promise<Times> {
    const before = await hostSeconds(lab);
    const elapsed = await controller.time(`TIMEFORMAT='%U %S'; { time ${command} 2>&1; } 2>cpu`);
    const [user = NaN, system = NaN] = readFileSync(join(controller.folder, "cpu"), "utf8").split(" ").map(Number);
    return { elapsed, controller: user + system, hosts: (await hostSeconds(lab)) - before };
  }

  const rounds = [];
  while (rounds.length < roundCount) {
    rounds.push({
      ssh: await measure(sshTrue(network, hostCount, parallel)),
      preflight: await measure(
        `"${process.execPath}" "${mesosc}" preflight prod.mesos --ssh-config ssh_config --deadline 600 --parallel ${parallel}`,
      ),
    });
  }
  await closeLabs();
  return rounds;
}

/** The CPU time of all hosts so far. Each sshd is the first process of its host, so it reaps all others. */
async function hostSeconds(lab: Lab): Promise<number> {
  const sum = `cat /proc/[0-9]*/stat | awk '$2 == "(sshd)" { ticks += $14 + $15 + $16 + $17 } END { print ticks }'`;
  return Number((await lab.run("sh", "-c", `sleep 1; ${sum}`)).stdout) / 100;
}
