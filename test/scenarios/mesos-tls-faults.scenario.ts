// Stalled elections and expired certificates on a Mesos cluster with running tasks.
import { setTimeout as sleep } from "node:timers/promises";
import { assert, describe } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assertFailed } from "./harness/assertions.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { shortenValidity } from "./harness/expiry.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { assertCompleted, assertHarmless, assertKeptTasks } from "./mesos/assertions.ts";
import { openBlankCluster, rollOutFile, tasksOf } from "./mesos/cluster.ts";
import { clusterFile, masterAddresses } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { startApps } from "./mesos/tasks.ts";
import { assertEncrypted, assertLaunchesTasks, issue, marathonUrl, withTls } from "./mesos/tls.ts";

const fullRestart = "full_restart=mesos-master";

describe.skipIf(daemonsRoot === undefined)("real daemons", () => {
  // TLS makes this race likely. Resetting the masters' connections during the election makes it certain.
  mesosScenario("the elected master loses its first request", { isFinal: true }, async (cluster) => {
    const { masters } = cluster;
    const processes = (): Promise<string[]> => Promise.all(masters.map((host) => mainProcess(host, "mesos-master")));
    const before = await processes();
    const running = rollOutFile(cluster, clusterFile({ masters: "max_completed_frameworks = 40" }), defaultTimeout);
    await waitFor("the leader's restart", async () => (await processes()).every((pid, at) => pid !== before[at]));
    const rule = `iif != lo ip saddr { ${masterAddresses.join(", ")} } tcp dport 5050 reject with tcp reset`;
    for (const host of masters)
      await shell(host, `nft 'table inet fault { chain input { type filter hook input priority 0; ${rule}; }; }'`);
    await sleep(20_000);
    for (const host of masters) await shell(host, "nft delete table inet fault");
    const rollout = await running;
    assertHarmless(rollout);
    assert.include(rollout.output, "Another master took over");
  });

  mesosScenario(
    "Mesos recovers from expired certificates",
    { open: (log) => openBlankCluster(log, ["marathon", "chronos"]) },
    async (cluster) => {
      await issue(cluster);
      const expiry = Date.now() + scaledSeconds(120) * 1000;
      await shortenValidity(cluster.checkout, expiry, false);
      assertCompleted(await rollOutFile(cluster, withTls));
      await startApps(cluster.lab, marathonUrl);
      await waitFor("the tasks", () => tasksOf(cluster).length === 3);
      await sleep(expiry + 1000 - Date.now());

      await issue(cluster);
      assert.include((await cluster.checkout.run("mesosc status")).output, "expired");
      assert.include((await cluster.checkout.run("mesosc plan")).output, fullRestart);
      const refused = await rollOutFile(cluster, withTls);
      assertFailed(refused);
      assert.include(refused.output, fullRestart);
      assert.equal(refused.leaderSeconds, 0, "the refused run restarted the leader");
      assertKeptTasks(refused);
      assertHarmless(await rollOutFile(cluster, withTls, `${defaultTimeout} --set ${fullRestart}`));
      await assertEncrypted(cluster);
      await assertLaunchesTasks(cluster);
    },
  );
});
