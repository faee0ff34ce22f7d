// The disks of all transaction logs fill up. A server that kept running would append to a log that its next start can't replay.
// The check at the end of each scenario includes that start.
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Setup } from "./harness/scenario.ts";

const disk = "/srv/zk-log";

/** Long enough for several restarts, each of which fails to begin a new log file. */
const fullSeconds = 20;

const setup: Setup = {
  baseline: false,
  async prepare({ hosts, checkout }) {
    for (const host of [hosts.z1, hosts.z2, hosts.z3])
      await shell(host, `mkdir -p ${disk}; mount -t tmpfs -o size=200m,mode=755 txlog ${disk}`);
    const file = clusterFile({
      settings: `dataLogDir = "${disk}"  # mesosc: allow storage-volatile the test needs a small disk`,
    });
    assertSucceeded(await checkout.rollOut(file), "the first rollout");
  },
};

scenario("the disks of all transaction logs fill up, and are freed", setup, async (run) => {
  const { servers, workload } = run;
  for (const host of servers) await shell(host, `cat /dev/zero >${disk}/junk || true`);
  await waitFor("an outage", () => workload.outageSeconds() > fullSeconds);
  for (const host of servers) await shell(host, `rm ${disk}/junk`);
  await untilServing(run, servers);
  await workload.writes(20);
});
