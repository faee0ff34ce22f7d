// A real Mesos cluster that was set up manually and then imported.
import { assert, describe } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { contractVersions, daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assertFinishes } from "./harness/assertions.ts";
import { network } from "./harness/cluster-files.ts";
import { collectFiles } from "./harness/collector.ts";
import { shell, waitFor, writeOnHost } from "./harness/hosts.ts";
import { unit } from "./harness/launchers.ts";
import { scenario, type Setup } from "./harness/scenario.ts";
import { endedTasks, runningTasks } from "./mesos/tasks.ts";

const configFile = "/etc/zookeeper/conf/zoo.cfg";
const serverCommand = `/usr/share/zookeeper/bin/zkServer.sh start-foreground ${configFile}`;
const zk = `zk://${network}.1:2181/mesos`;

/** One server and a master on z1. The unit of the agent on z2 would kill its task. */
const mesosWithTask: Setup = {
  baseline: false,
  hosts: 2,
  servers: 1,
  async prepare({ hosts: { z1, z2 } }) {
    for (const host of [z1, z2]) await installPackages(host.proc() ?? "", ["root"], contractVersions, "system");
    await writeOnHost(
      z1,
      configFile,
      "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\nadmin.enableServer=false\n",
    );
    await shell(z1, "install -d -o zookeeper /srv/zookeeper");
    await unit("quorum")(z1, serverCommand, "zookeeper");
    const flags = ({ address }: Node): string => `--ip=${address} --hostname=${address} --work_dir=/srv/mesos`;
    await unit("leader")(z1, `/usr/sbin/mesos-master ${flags(z1)} --zk=${zk} --quorum=1`, "root");
    const isolation = "--launcher=posix --no-systemd_enable_support";
    await unit("worker")(z2, `/usr/sbin/mesos-agent ${flags(z2)} --master=${zk} ${isolation}`, "root");
    const task = `--master=${zk} --checkpoint --name=task --resources='cpus:0.1;mem:32' --command='exec sleep 86401'`;
    await shell(z1, `systemd-run --quiet -E LIBPROCESS_IP=${z1.address} ${daemonsRoot}/usr/bin/mesos-execute ${task}`);
    await waitFor("the task", () => runningTasks([z2]).length === 1);
  },
};

// The collector doesn't find the simulators' processes.
describe.skipIf(daemonsRoot === undefined)("with the real Mesos", () => {
  scenario("a handover of a master and an agent keeps the tasks", mesosWithTask, async (run) => {
    const { z1, z2 } = run.hosts;
    const tasks = runningTasks([z2]);
    await collectFiles(run.checkout, [z1, z2]);
    await run.checkout.run("mesosc import nodes -o prod.mesos");
    await run.checkout.run("cat prod.mesos; mesosc plan prod.mesos");
    await assertFinishes(run, run.checkout.read("prod.mesos"));
    assert.isEmpty(endedTasks(tasks), "the task was killed");
    assert.equal(await shell(z1, "systemctl is-active mesos-master"), "active");
    assert.equal(await shell(z2, "systemctl is-active worker mesos-agent mesos-slave | grep -cx active"), "1");
    assert.equal(await shell(z2, "systemctl is-active worker || true"), "inactive");
  });
});
