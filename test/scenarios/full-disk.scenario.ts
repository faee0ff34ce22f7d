// The disks of all transaction logs fill up. A server that kept running would append to a log that its next start can't replay.
// The check at the end of each scenario includes that start.
import type { Node } from "../e2e/boot/node.ts";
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
      await shell(host, `mkdir -p ${disk}; mount -t tmpfs -o size=100m,mode=755 txlog ${disk}`);
    const file = clusterFile({
      settings: `dataLogDir = "${disk}"  # mesosc: allow storage-volatile the test needs a small disk`,
    });
    assertSucceeded(await checkout.rollOut(file), "the first rollout");
  },
};

async function signalAll(servers: readonly Node[], signal: string): Promise<void> {
  await Promise.all(servers.map((host) => shell(host, `systemctl kill --kill-whom=main --signal=${signal} zookeeper`)));
}

scenario("the disks of all transaction logs fill up, and are freed", setup, async (run) => {
  const { servers, workload } = run;
  // All logs must fail at the same record. A server that gets further truncates its log later, which repairs it by chance.
  await signalAll(servers, "STOP");
  await Promise.all(servers.map((host) => shell(host, `cat /dev/zero >${disk}/junk || true`)));
  await signalAll(servers, "CONT");
  await waitFor("an outage", () => workload.outageSeconds() > fullSeconds);
  await Promise.all(servers.map((host) => shell(host, `rm ${disk}/junk`)));
  await untilServing(run, servers);
  await workload.writes(20);
});
