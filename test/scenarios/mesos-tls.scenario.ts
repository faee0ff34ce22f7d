// The life cycle of `tls = true` on a Mesos cluster with running tasks.
import { describe } from "vitest";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { clusterFile } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { assertEncrypted, change, issue, withTls } from "./mesos/tls.ts";

describe.skipIf(daemonsRoot === undefined)("real daemons", () => {
  mesosScenario(
    "TLS is enabled, renewed, given a new CA and disabled for Mesos",
    { isFinal: true },
    async (cluster) => {
      for (const flags of ["", "--renew", "--new-ca"]) {
        await issue(cluster, flags);
        await change(cluster, withTls);
        await assertEncrypted(cluster);
      }
      await change(cluster, clusterFile());
    },
  );
});
