// Outages during which every server passes its health check. `status --ssh` has to name each one from the counters.
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell, within } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { killGroup, startInLab } from "./harness/scripts.ts";

const name = "status names the outages that only counters show";
const version = "3.9.7";
const dataDir = "/var/lib/zookeeper";
const ssh = '--ssh-config "$SSH_CONFIG"';

/** The lab's own Java options would replace the default collector, and hide the JVM's counters. */
const clusterFile = `cluster c { os = debian12  firewall = none  install = true }
${nodeRange("1..3")}
ensemble main on z* {
  packaging = tarball  version = ${version}  user = zookeeper  software { mirror = "${mirror}" }
  metrics = true
  jvm { heap = 96MB }
  environment { JAVA_TOOL_OPTIONS = "-XX:TieredStopAtLevel=1" }
}
`;

/** Some kernels lack netem. SSH is spared, because its retransmissions only make the scenario slower. */
const losePackets = `nft 'table inet lossy { chain input { type filter hook input priority 0;
  iifname eth0 tcp dport != 22 numgen random mod 100 < 30 drop; }; }'`;

const fillDisk = `read -r size used < <(df -B1 --output=size,used ${dataDir} | tail -n 1)
fallocate -l $((size * 97 / 100 - used)) ${dataDir}/other`;

/** Runs `check` while scripts/Strain.java strains these servers. */
async function withClient({ lab }: Environment, servers: readonly Node[], strain: string, check: () => Promise<void>) {
  const classes = ["zookeeper", "zookeeper-jute", "slf4j-api"].map((jar) => `/usr/share/java/${jar}.jar`).join(":");
  const java = ["java", "-XX:TieredStopAtLevel=1", "-cp", classes, join(import.meta.dirname, "scripts/Strain.java")];
  const client = startInLab(lab, [...java, servers.map(({ address }) => address).join(), ...strain.split(" ")]);
  try {
    await Promise.race([once(client.stdout ?? client, "data"), once(client, "exit")]);
    expect(client.exitCode, `the client for "${strain}" failed`).toBeNull();
    await check();
  } finally {
    killGroup(client);
  }
}

/** The exit code and the first paragraph, on one line. */
async function readVerdict({ checkout }: Environment): Promise<string> {
  const { exit, output } = await checkout.run(`mesosc status --ssh ${ssh} 2>/dev/null`);
  return `${exit} ${output.split("\n\n")[0]?.replaceAll(/\s+/g, " ")}`;
}

async function expectHealthy(environment: Environment, state: string): Promise<void> {
  expect.soft(await readVerdict(environment), state).toMatch(/^0 ok: /);
}

/** Repeats `status`, because the load between its two samples varies. */
async function expectVerdict(environment: Environment, expected: RegExp): Promise<void> {
  let verdict = "";
  await within(45, async () => expected.test((verdict = await readVerdict(environment))));
  expect.soft(verdict).toMatch(expected);
}

it.skipIf(lacks(...rollouts, "mvn", "nft"))(name, { timeout: scaledSeconds(900) * 1000 }, async (test) => {
  test.onTestFinished(closeLabs);
  const environment = await openEnvironment(3, createLog(name));
  const { lab, checkout, hosts } = environment;
  const servers = [hosts.z1, hosts.z2, hosts.z3];
  const onAll = (script: string) => Promise.all(servers.map((host) => shell(host, script)));
  await serveTarballs(environment, [version]);
  await onAll(`mount -t tmpfs -o size=1g,mode=755 data ${dataDir}; chown zookeeper ${dataDir}`);
  assertSucceeded(await checkout.rollOut(clusterFile));

  await expectHealthy(environment, "idle");
  await withClient(environment, servers, "steady 50", async () => {
    assertSucceeded(await checkout.run(`mesosc restart --yes ${ssh}`));
    await expectHealthy(environment, "after a rolling restart");
    // The latency of a server that has just started isn't judged.
    await sleep(30_000);
    await expectHealthy(environment, "under a steady load");

    await shell(hosts.z3, fillDisk);
    await expectVerdict(environment, /^0 warning: .*nearly full disk on z3/);
    await shell(hosts.z3, `rm ${dataDir}/other`);

    const follower = (await leaderOf(lab, servers)) === hosts.z1 ? hosts.z2 : hosts.z1;
    await shell(follower, losePackets);
    await expectVerdict(environment, new RegExp(`high latency on ${follower.name}(?!, possibly)`));
    await shell(follower, "nft delete table inet lossy");
  });
  await withClient(environment, [hosts.z1], "watches 190000", () =>
    expectVerdict(environment, /too many watches on z1/),
  );
  await withClient(environment, servers, "pipeline 12", () =>
    expectVerdict(environment, /^1 .*backlog of requests on/),
  );

  // The client that fills the heap counts full collections, which the backlog may have caused too.
  await onAll("systemctl restart zookeeper");
  await untilServing(environment, servers);
  await withClient(environment, [hosts.z2], "children 19700", () =>
    expectVerdict(environment, /very large response on/),
  );
  await withClient(environment, servers, "znodes 100", () => expectVerdict(environment, /nearly full heap on/));
});
