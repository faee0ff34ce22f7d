// TLS on a Mesos cluster, as the README and the manual set it up.
import { describe } from "vitest";
import { follow } from "../helpers/manual.ts";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { controllerAddress } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { waitFor } from "./harness/hosts.ts";
import { assertCompleted } from "./mesos/assertions.ts";
import { openBlankCluster, rollOutFile, tasksOf } from "./mesos/cluster.ts";
import { readmeCluster } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { startApps } from "./mesos/tasks.ts";
import { assertEncrypted, change, issue, marathonUrl, tls, withTls } from "./mesos/tls.ts";

describe.skipIf(daemonsRoot === undefined)("real daemons", () => {
  mesosScenario("the manual's commands enable TLS", { isFinal: true }, async (cluster) => {
    cluster.checkout.write("prod.mesos", withTls);
    const values = { apply: `apply --yes --ssh-config "$SSH_CONFIG" ${defaultTimeout} --set clients_updated=all` };
    await follow("docs/mesos/security.md#tls", (script) => cluster.checkout.run(script, { deadline: 900 }), { values });
    await assertEncrypted(cluster);
  });

  mesosScenario(
    "the README's cluster starts with TLS and a firewall",
    { open: (log) => openBlankCluster(log, ["marathon"]) },
    async (cluster) => {
      const file =
        `${readmeCluster()}client operators at ${controllerAddress} { uses = [main, masters, agents, marathon] }\n`
          .replace("debian12", "debian12  firewall = nftables")
          .replaceAll(/^(?:ensemble|masters|agents|framework) [^{\n]*$/gm, "$& { }")
          .replaceAll(/^(?:ensemble|masters|agents|framework) [^{]*\{/gm, `$& ${tls} `);
      await issue(cluster, "", file);
      assertCompleted(await rollOutFile(cluster, file));
      await startApps(cluster.lab, marathonUrl);
      await waitFor("the tasks", () => tasksOf(cluster).length === 3);
      await assertEncrypted(cluster, "certs/prod");
      await issue(cluster, "--renew", file);
      await change(cluster, file);
    },
  );
});
