// Each check uses what the others know: a host that is gone, a partition, a stale checkout.
import { assert } from "vitest";
import { assertFailed, assertFinishes, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { addresses, clusterFile, controllerAddress, nodeRange } from "./harness/cluster-files.ts";
import { playbook } from "./harness/driver.ts";
import { pids, shell } from "./harness/hosts.ts";
import { restore, takeBackup } from "./harness/restores.ts";
import { scenario } from "./harness/scenario.ts";

const backups = (keep: number): string => `backup { to = "/srv/backup"  keep = ${keep} }`;

function withFirewall(nodes: string, ids = ""): string {
  const file = clusterFile({ nodes, settings: `${backups(2)}  ${ids}` }).replace(
    "firewall = none",
    "firewall = nftables",
  );
  return `${file}client app at ${controllerAddress} { zk = main/app }\n`;
}

const baseline = withFirewall(nodeRange("1..3"));

scenario("a gone peer isn't a client of the firewall", { hosts: 4, baseline }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const replaced = withFirewall(`${nodeRange("1..2")}\nnode z4 at ${addresses.z4}`, "ids = { z4: 3 }");
  assertSucceeded(await run.checkout.rollOut(replaced, "--tags c-firewall", { driver: playbook }));
  // Without its link, the host can't close its connections, so its peers still list them.
  await shell(z3, "ip link set eth0 down");
  await z3.cut();
  run.verified.splice(2, 1, z4);
  assert.include(await shell(z1, "ss -tn"), addresses.z3);
  await assertFinishes(run, replaced, `--set gone=${addresses.z3} --allow downtime`, [z1, z2, z4]);
});

scenario("a restore stops no server if the servers can't reach each other", { baseline }, async (run) => {
  const backup = await takeBackup(run, run.hosts.z1);
  const filter = "chain input { type filter hook input priority -1; tcp dport 3888 tcp flags syn drop; }";
  for (const host of run.servers) await shell(host, `nft 'table inet other { ${filter}; }'`);
  const before = await pids(run.servers);
  const result = await restore(run, backup, baseline);
  assertFailed(result);
  assert.include(result.output, "couldn't form a quorum");
  await assertUntouched(run.servers, before);
  for (const host of run.servers) await shell(host, "nft delete table inet other");
});

scenario(
  "a restore from a stale checkout keeps a colleague's backup settings",
  {
    baseline: false,
    // The workload starts afterward, so that the restore discards none of its writes.
    async prepare({ checkout, clone, hosts: { z1 } }) {
      assertSucceeded(await checkout.rollOut(baseline));
      assertSucceeded(await clone("bob").rollOut(baseline.replace(backups(2), backups(48))));
      const archive = await shell(z1, "systemctl start zookeeper-backup.service; ls /srv/backup/*Z.tar");
      assertSucceeded(await checkout.run(`mesosc restore z1:${archive} --confirm main --ssh-config "$SSH_CONFIG"`));
    },
  },
  async ({ servers }) => {
    for (const host of servers) assert.match(await shell(host, "cat /etc/mesosc/zookeeper-backup.sh"), /^keep=.?48\b/m);
  },
);
