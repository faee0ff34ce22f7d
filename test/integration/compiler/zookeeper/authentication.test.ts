// The generated JAAS file and the printed ACLs, with real servers. authentication.scenario.ts adds versions and Kerberos.
import { afterEach, test } from "vitest";
import { canRun, clusterWith, expectConfinement, openEnsemble, users } from "./ensemble.ts";
import { closeLabs } from "../../../e2e/boot/lab.ts";

afterEach(closeLabs);

test.skipIf(!canRun)("servers with both kinds of passwords form a quorum, and ACLs separate their users", async () => {
  const ensemble = await openEnsemble();
  await ensemble.start(clusterWith(`${users}  peer_users { quorum = secret("env:first") }`), "zk1", "zk2", "zk3");
  await ensemble.serving("zk1", "zk2", "zk3");
  await expectConfinement(ensemble);
});
