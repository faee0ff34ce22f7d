// What `mesosc status --ssh` concludes from the exits of the real Mesos and Marathon.
import { join } from "node:path";
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { installPackages, installRealMesos } from "../e2e/boot/packages.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import {
  agentService,
  clusterdVersion,
  contractVersions,
  daemonsRoot,
  java8Home,
  mesosRoot,
} from "../integration/simulators/real-daemons.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { addresses, nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, waitFor, within } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { command, runningTasks } from "./mesos/tasks.ts";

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
  const source = `cluster c { os = debian12  firewall = none  versions { mesos = ${contractVersions.mesos} } }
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

it.skipIf(mesosRoot === undefined || lacks(...rollouts))(
  "the real Mesos: a master has started before ZooKeeper",
  async ({ onTestFinished, task }) => {
    onTestFinished(closeLabs);
    const { checkout, hosts } = await openEnvironment(1, createLog(task.name), {
      install: (folder, names) => {
        for (const each of names) installRealMesos(mesosRoot ?? "", join(folder, each));
        return Promise.resolve();
      },
    });
    const source = `cluster c { os = debian12  firewall = none  versions { mesos = ${contractVersions.mesos} } }
node z1 at ${addresses.z1}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z1
`;
    assertSucceeded(await checkout.rollOut(source, "--set tries=200"));
    // As at boot, the master connects before the JVM listens.
    await shell(hosts.z1, "systemctl stop mesos-master zookeeper");
    await shell(hosts.z1, "systemctl start zookeeper mesos-master");
    let output = "";
    await within(60, async () => {
      ({ output } = await checkout.run(`mesosc status --ssh ${ssh}`));
      return output.includes("this ZooKeeper server is running");
    });
    expect(output).toContain("this ZooKeeper server is running");
    expect(output).not.toMatch(/remedy +Start/);
  },
);

const withMarathon = (agents = ""): string => `cluster c {
  os = debian12
  firewall = none
  versions { mesos = ${contractVersions.mesos}  marathon = ${contractVersions.marathon} }
}
node z1 at ${addresses.z1}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z1 { service { restart_delay = 2s } }
agents on z1 { launcher = posix  service { restart_delay = 2s }  ${agents} }
framework marathon on z1 { jvm { heap = 256MB }  environment { JAVA_HOME = "${java8Home}" }  mesos_user = root }
`;

// Apache's Linux launcher would create cgroups on the test host itself.
it.skipIf(daemonsRoot === undefined || contractVersions.mesos !== clusterdVersion || lacks(...rollouts, "curl"))(
  "the real ClusterD and Marathon: expected exits aren't crashes",
  async ({ onTestFinished, task }) => {
    onTestFinished(closeLabs);
    const { checkout, hosts } = await openEnvironment(1, createLog(task.name), {
      install: (folder, names) => installPackages(folder, names, contractVersions, "system"),
    });
    const { z1 } = hosts;
    const status = async (flags = ""): Promise<string> =>
      (await checkout.run(`mesosc status --ssh ${flags} ${ssh}`)).output;
    const exits = async (unit: string): Promise<number> =>
      Number(await shell(z1, `journalctl -u ${unit} | grep -c 'Main process exited' || true`));
    const marathon = `${z1.address}:8080`;
    const untilLeading = (): Promise<void> =>
      waitFor("Marathon", async () => (await shell(z1, `curl -s -m 5 ${marathon}/ping || true`)).includes("pong"));

    await shell(z1, "id marathon || useradd --system marathon");
    assertSucceeded(await checkout.rollOut(withMarathon(), "--set tries=300", { deadline: 900 }));
    const app = JSON.stringify({ id: "/web", cmd: command("pinned"), cpus: 0.1, mem: 32 });
    await shell(z1, `curl -fsS --json '${app}' ${marathon}/v2/apps`);
    await waitFor("the task", () => runningTasks([z1]).length === 1);
    const [{ pid } = expect.unreachable()] = runningTasks([z1]);

    assertSucceeded(await checkout.run(`mesosc restart mesos-master --yes --allow downtime ${ssh}`));
    await waitFor("Marathon's exit", async () => (await exits("marathon")) > 0);
    await untilLeading();
    expect.soft(await status()).not.toContain("crash");

    // The master loses its session, and Marathon its connection.
    assertSucceeded(await checkout.run(`mesosc stop zookeeper --yes --allow downtime ${ssh}`));
    await waitFor("the master's exit", async () => (await exits("mesos-master")) > 0);
    assertSucceeded(await checkout.run(`mesosc start zookeeper --yes ${ssh}`));
    await untilLeading();
    expect.soft(await status()).not.toMatch(/crash|logging errors/);
    expect.soft((await status("--format json")).match(/"expectedExits": ?[1-9]/g)).toHaveLength(2);
    expect.soft(runningTasks([z1])).toMatchObject([{ pid }]);

    const volumes = withMarathon("isolation = [filesystem/linux, docker/volume]").replace("launcher = posix", "");
    const refused = await checkout.rollOut(volumes);
    expect.soft(refused.output).toContain(`dvdcli is not installed, so ${agentService} exits at its start`);
    expect.soft(refused.exit).toBe(1);
    checkout.write("prod.mesos", withMarathon());

    // Real crash loops: the agent lacks that program, and the master aborts with a fatal message.
    await shell(
      z1,
      `echo filesystem/linux,docker/volume >/etc/${agentService}/isolation; echo linux >/etc/${agentService}/launcher
      echo ${addresses.z2} >/etc/mesos-master/ip; systemctl restart ${agentService} mesos-master || true`,
    );
    await waitFor("crash loops", async () => (await exits(agentService)) > 2 && (await exits("mesos-master")) > 3);
    // The loops can slow the host down so much that it doesn't answer in time.
    let looping = "";
    await within(120, async () => (looping = await status()).includes("crashes in 24 hours"));
    expect.soft(looping).toMatch(/\d+ crashes in 24 hours\n +error .*(\n {10}.*)*cannot get dvdcli/);
    expect.soft(looping).toMatch(/\d+ crashes in 24 hours\n +error +[EF]\d{4,8} .*Failed to bind/);
  },
);
