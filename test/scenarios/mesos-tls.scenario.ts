// The life cycle of `tls = true` on a Mesos cluster with running tasks.
import { setTimeout as sleep } from "node:timers/promises";
import { assert, describe } from "vitest";
import { follow } from "../helpers/manual.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assertFailed } from "./harness/assertions.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { shortenValidity } from "./harness/expiry.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { assertCompleted, assertHarmless, assertKeptTasks } from "./mesos/assertions.ts";
import { measure, openBlankCluster, rollOutFile, tasksOf } from "./mesos/cluster.ts";
import {
  clusterFile,
  daemonVersions,
  launcher,
  masterAddresses,
  readmeCluster,
  readmeVersions,
} from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { startApps, startJob } from "./mesos/tasks.ts";
import { assertEncrypted, assertLaunchesTasks, change, issue, marathonUrl, tls, withTls } from "./mesos/tls.ts";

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

  mesosScenario("the manual's commands enable TLS", { isFinal: true }, async (cluster) => {
    cluster.checkout.write("prod.mesos", withTls);
    const values = { apply: `apply --yes --ssh-config "$SSH_CONFIG" ${defaultTimeout} --set clients_updated=all` };
    const terminal = async (script: string) => {
      const rollout = await measure(cluster, () => cluster.checkout.run(script, { deadline: 900 }));
      assertHarmless(rollout);
      return rollout;
    };
    await follow("docs/mesos/security.md#tls", terminal, { values });
    await assertEncrypted(cluster);
    await assertLaunchesTasks(cluster);
  });

  mesosScenario(
    "the README's cluster starts with TLS and a firewall, and renews its certificates",
    { open: (log) => openBlankCluster(log, ["marathon"]) },
    async (cluster) => {
      const file = readmeCluster()
        // The simulators have no TLS, so this takes whichever real Mesos is installed.
        .replace(readmeVersions.mesos, daemonVersions.mesos)
        .replace(/^agents .*/m, `$& { ${launcher} }`)
        .replaceAll(/^(?:ensemble|masters|agents|framework) [^{\n]*$/gm, "$& { }")
        .replaceAll(/^(?:ensemble|masters|agents|framework) [^{]*\{/gm, `$& ${tls} `);
      await issue(cluster, "", file);
      assertCompleted(await rollOutFile(cluster, file));
      await startApps(cluster.lab, marathonUrl);
      await waitFor("the tasks", () => tasksOf(cluster).length === 3);
      await assertEncrypted(cluster, "certs/prod");
      await issue(cluster, "--renew", file);
      await change(cluster, file);
      await assertEncrypted(cluster, "certs/prod");
    },
  );

  mesosScenario(
    "Mesos recovers from expired certificates, gets a new CA, and disables TLS",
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

      await startJob(cluster.lab);
      await waitFor("the job", () => tasksOf(cluster).length === 4);
      await issue(cluster, "--new-ca");
      await change(cluster, withTls);
      await assertEncrypted(cluster);
      await change(cluster, clusterFile());
    },
  );
});
