// The life cycle of `tls = true` on a Mesos cluster with running tasks.
import { describe } from "vitest";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { waitFor } from "./harness/hosts.ts";
import { assertCompleted } from "./mesos/assertions.ts";
import { openBlankCluster, rollOutFile, tasksOf } from "./mesos/cluster.ts";
import { clusterFile } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { startApps, startJob } from "./mesos/tasks.ts";
import { assertEncrypted, change, issue, marathonUrl, withTls } from "./mesos/tls.ts";

describe.skipIf(daemonsRoot === undefined)("real daemons", () => {
  mesosScenario("TLS is enabled and renewed for Mesos", { isFinal: true }, async (cluster) => {
    for (const flags of ["", "--renew"]) {
      await issue(cluster, flags);
      await change(cluster, withTls);
      await assertEncrypted(cluster);
    }
  });

  mesosScenario(
    "Mesos gets a new CA, and TLS is disabled",
    { open: (log) => openBlankCluster(log, ["marathon", "chronos"]) },
    async (cluster) => {
      await issue(cluster);
      assertCompleted(await rollOutFile(cluster, withTls, defaultTimeout));
      await startApps(cluster.lab, marathonUrl);
      await startJob(cluster.lab);
      await waitFor("the tasks", () => tasksOf(cluster).length === 4);
      await issue(cluster, "--new-ca");
      await change(cluster, withTls);
      await assertEncrypted(cluster);
      await change(cluster, clusterFile());
    },
  );
});
