// Outages whose log messages suggest a cause that the other servers contradict.
import { join } from "node:path";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { shell, waitFor, within } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { killGroup, startInLab } from "./harness/scripts.ts";

const baseline = clusterFile({ settings: `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }` });

async function findRoles({ lab, servers }: Scenario): Promise<{ leader: Node; follower: Node }> {
  const leader = await leaderOf(lab, servers);
  return { leader, follower: servers.find((host) => host !== leader) ?? assert.fail("no follower") };
}

function untilLogged(host: Node, text: string): Promise<unknown> {
  const count = `journalctl -u zookeeper | grep -c '${text}' || true`;
  return waitFor(text, async () => (await shell(host, count)) !== "0");
}

/** Waits until the status shows this, and returns it as one line. */
async function statusWith({ checkout }: Scenario, expected: RegExp): Promise<string> {
  let output = "";
  await within(20, async () => {
    const result = await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"');
    output = result.output.replaceAll(/\s+/g, " ");
    return expected.test(output);
  });
  assert.match(output, expected);
  return output;
}

scenario("a follower has accepted a later epoch than the leader's", { baseline }, async (run) => {
  const { follower } = await findRoles(run);
  const file = "/var/lib/zookeeper/version-2/acceptedEpoch";
  await shell(follower, `systemctl stop zookeeper; printf $(($(cat ${file}) + 7)) >${file}; systemctl start zookeeper`);
  const status = await statusWith(run, /is less than accepted epoch/);
  assert.include(status, "cause this server has accepted a later epoch");
  assert.notMatch(status, /new servers|majority-new|resync/);
});

scenario("a follower drops large packets", { baseline }, async (run) => {
  const { leader, follower } = await findRoles(run);
  const rule = `ip saddr ${leader.address} meta length gt 300 drop`;
  await shell(follower, `nft 'table inet cut { chain input { type filter hook input priority 0; ${rule}; }; }'`);
  await shell(follower, "systemctl stop zookeeper");
  await run.workload.writes(50);
  await shell(follower, "systemctl start zookeeper");
  await untilLogged(follower, "Read timed out");
  const status = await statusWith(run, /Read timed out/);
  await shell(follower, "nft delete table inet cut");
  assert.include(status, "cause the connection between this server and the leader loses");
});

scenario("the leader's heap is full", { baseline }, async (run) => {
  const { leader } = await findRoles(run);
  // Only the server to which a client is connected stores its watches.
  const classes = ["zookeeper", "zookeeper-jute", "slf4j-api"].map((jar) => `/usr/share/java/${jar}.jar`).join(":");
  const strain = [join(import.meta.dirname, "scripts/Strain.java"), leader.address, "watches", "1000000"];
  const client = startInLab(run.lab, ["java", "-XX:TieredStopAtLevel=1", "-cp", classes, ...strain]);
  try {
    await untilLogged(leader, "OutOfMemoryError");
  } finally {
    killGroup(client);
  }
  const status = await statusWith(run, /OutOfMemoryError/);
  assert.include(status, "cause the process needs more memory");
  assert.notInclude(status, "Open the port");
});
