// Measures a playbook run without changes on many agents, with simulated Mesos daemons under their generated SysV scripts.
import { join } from "node:path";
import { closeLabs, openLab } from "../../test/e2e/boot/lab.ts";
import { packagedTrees } from "../../test/e2e/boot/packages.ts";
import { openController, playbook } from "./controller.ts";
import { startLightHost } from "./light-host.ts";

export const agentCount = Number(process.env["AGENTS"] ?? 100);

const network = "10.83.0";

const clusterFile = `cluster bench {
  os = debian12
  init = sysv
  versions { mesos = 1.4.1 }
}
node master at ${network}.250
node a[1..${agentCount}] at ${network}.[1..${agentCount}]
ensemble main on master { jvm { heap = 256MB } }
masters on master
agents on a*
`;

/** Deploys a new cluster with this build of mesosc, and resolves with the seconds that a second run takes. */
export async function measureUnchangedAgents(mesosc: string): Promise<number> {
  const lab = await openLab(`${network}.254`);
  const controller = openController(lab);
  const agents = Array.from(
    { length: agentCount },
    (_, index) => [`a${index + 1}`, `${network}.${index + 1}`] as const,
  );
  const hosts = new Map<string, string>([["master", `${network}.250`], ...agents]);
  const trees = await packagedTrees(lab, [...hosts.keys()]);
  await controller.time('ssh-keygen -q -t ed25519 -N "" -f key');
  const key = join(controller.folder, "key");
  for (const [name, address] of hosts) await startLightHost(lab, trees, { name, address, key });
  await controller.deploy(mesosc, clusterFile);
  const seconds = await controller.time(`${playbook} | tee log; [ "\${PIPESTATUS[0]}" = 0 ]`);
  await controller.time("! grep -E '(changed|unreachable|ignored)=[1-9]' log");
  await closeLabs();
  return seconds;
}
