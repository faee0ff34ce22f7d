// A master that is down, repaired only with what `mesosc status --ssh` prints.
import { join } from "node:path";
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { installRealMesos } from "../e2e/boot/packages.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { contractVersions, mesosRoot } from "../integration/simulators/real-daemons.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, within } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";

const name = "the real Mesos: a master exits on a bad flag";
const ssh = '--ssh-config "$SSH_CONFIG"';

it.skipIf(mesosRoot === undefined || lacks(...rollouts))(name, async ({ onTestFinished }) => {
  onTestFinished(closeLabs);
  const { checkout, hosts } = await openEnvironment(3, createLog(name), {
    install: (folder, names) => {
      for (const each of names) installRealMesos(mesosRoot ?? "", join(folder, each));
      return Promise.resolve();
    },
  });
  const source = `cluster c { os = debian12  versions { mesos = ${contractVersions.mesos} } }
${nodeRange("1..3")}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z[1..3] { service { restart_delay = 2s } }
`;
  assertSucceeded(await checkout.rollOut(source, "--set tries=200"));
  await shell(hosts.z2, "echo 1 >/etc/mesos-master/max_agent_pings; systemctl restart mesos-master || true");

  let output = "";
  const status = async (): Promise<string> => ({ output } = await checkout.run(`mesosc status --ssh ${ssh}`)).output;
  await within(60, async () => (await status()).includes("exited with status"));
  expect(output).toMatch(/exited with status 1.*\n.*unknown flag 'max_agent_pings'[^]*journalctl -u mesos-master/);
  expect(output).not.toContain("mesosc restore");

  expect(output).toContain("mesosc apply");
  assertSucceeded(await checkout.run(`mesosc apply --yes ${ssh}`));
  expect(await status()).toContain("healthy again");
});
