// Forced snapshots damage znodes with new ACLs on the versions that Debian packages (ZOOKEEPER-4846).
import { expect } from "vitest";
import { programOf } from "../../bench/release.mjs";
import { assertFinishes, assertNoOutage, assertSucceeded } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { prepareForOldRelease } from "./harness/checkout.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { settings, ssh } from "./harness/divergence.ts";
import { apply, defaultTimeout } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { scenario } from "./harness/scenario.ts";

const version = "3.9.7";

const withInstallation = (installation: string): string =>
  clusterFile({ installation, settings }).replace("firewall = none", "$&  install = true");

const withoutVersion = withInstallation("");
/** The results of the error's two quick fixes. */
const moved = withInstallation(`packaging = tarball  version = ${version}  software { mirror = "${mirror}" }`);
const kept = withInstallation("forceSnapshotSync = true");

async function deployNewCluster(environment: Environment): Promise<void> {
  const { checkout } = environment;
  await serveTarballs(environment, [version]);
  // This also makes every error count.
  prepareForOldRelease(checkout);
  checkout.write("prod.mesos", withoutVersion);
  const isAccepted = (await checkout.run("mesosc check --strict prod.mesos")).exit === 0;
  assertSucceeded(await checkout.rollOut(isAccepted ? withoutVersion : moved, defaultTimeout));
}

scenario(
  "a new cluster that named no version keeps its ACLs through rolling restarts",
  { baseline: false, prepare: deployNewCluster, acls: "new" },
  async ({ checkout }) => {
    for (let count = 0; count < 2; count++)
      assertSucceeded(await checkout.rollOut(checkout.read("prod.mesos"), `${defaultTimeout} --set restart=zookeeper`));
  },
);

async function deployWithOldDefault(environment: Environment): Promise<void> {
  const { checkout } = environment;
  await serveTarballs(environment, [version]);
  prepareForOldRelease(checkout);
  checkout.write("prod.mesos", withoutVersion);
  assertSucceeded(await checkout.run(apply.rollOut(defaultTimeout).replace("mesosc", `node '${programOf("0.12.0")}'`)));
}

// On the old version, no setting protects new ACLs, so the manual says to pause the clients that create them.
for (const [title, file, acls] of [
  ["moves to the tarball", moved, "new"],
  ["keeps its package", kept, "shared"],
] as const) {
  scenario(
    `a cluster that 0.12.0 deployed from Debian's package ${title}`,
    { baseline: false, prepare: deployWithOldDefault, acls, needs: ["git"] },
    async (run) => {
      await assertFinishes(run, file, defaultTimeout);
      assertNoOutage(run);
      const status = await run.checkout.run(`mesosc status --ssh ${ssh}`);
      expect(status).toMatchObject({ exit: 0, output: expect.stringContaining("in sync") });
    },
  );
}
