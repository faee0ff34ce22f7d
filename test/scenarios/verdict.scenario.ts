// The first lines of `mesosc status --ssh`, and the summaries of `apply`, while an ensemble degrades and recovers.
import { copyFileSync } from "node:fs";
import { expect } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { responseOf } from "../e2e/boot/zookeeper.ts";
import { untilServing } from "./harness/assertions.ts";
import { clusterFile, harmlessSetting, nodeRange } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
const baseline = clusterFile({ settings });
const zooCfg = "/etc/zookeeper/conf/zoo.cfg";
const disconnect = "nft 'table inet cut { chain input { type filter hook input priority 0; policy drop; }; }'";

scenario("the verdict follows an outage, a standalone member and a clone", { baseline, hosts: 4 }, async (run) => {
  const { checkout, hosts, servers } = run;
  const { z1, z2, z3, z4 } = hosts;
  const outputOf = async (command: string): Promise<string> => (await checkout.run(`${command} ${ssh}`)).output;
  /** Returns the results, without the messages of SSH. */
  async function expectStatus(expected: RegExp): Promise<string> {
    const { output } = await checkout.run(`mesosc status --ssh ${ssh} 2>/dev/null`);
    expect.soft(output).toMatch(expected);
    expect.soft(output).not.toMatch(/undefined|^(?! +(?:cause|remedy|error) ).{101}/m);
    return output;
  }

  await z3.cut();
  await untilServing(run, [z1, z2]);
  await expectStatus(/^degraded: ensemble main is serving, but tolerates no more failures; z3 is down\n/);

  await shell(z2, disconnect);
  await waitFor("the end of the quorum", async () => (await responseOf(run.lab, z1, "srvr")).includes("not currently"));
  await shell(z1, "! MESOSC_BACKUP_PATIENCE=1 /etc/mesosc/zookeeper-backup.sh run");
  await expectStatus(/^down: ensemble main has no quorum; z\[2\.\.3\] are down\n[^]*^z2 .*cut off[^]*^z3 [^]*^z1 /m);

  await shell(z2, "nft delete table inet cut");
  await run.boot(z3);
  await untilServing(run, servers);
  const repaired = await expectStatus(/^warning: ensemble main is serving, and tolerates 1 failure[^]*backups --take/);
  expect.soft(repaired).not.toContain("not serving");
  const [take = "false"] = /mesosc backups --take[^`]*/.exec(repaired) ?? [];
  expect.soft(await outputOf(take)).toContain("Saved and verified z1:");

  checkout.write("prod.mesos", clusterFile({ settings: `${settings}  ${harmlessSetting}` }));
  await outputOf("mesosc apply --yes --node z1");
  const paused = await expectStatus(/has paused\. Still to do: restart\s+zookeeper\s+on\s+z2\s+and\s+z3/);
  expect.soft(paused).not.toContain("backup errors");

  const disk = "/etc/zookeeper /etc/mesosc /etc/systemd/system /var/lib/mesosc /var/lib/zookeeper";
  await shell(z1, `systemctl stop zookeeper; tar -cPf /disk.tar ${disk}; systemctl start zookeeper`);
  copyFileSync(`${z1.proc()}/root/disk.tar`, `${z4.proc()}/root/disk.tar`);
  await shell(z4, "tar -xPf /disk.tar; systemctl daemon-reload; systemctl start zookeeper || true");
  await untilServing(run, servers);
  checkout.write("prod.mesos", clusterFile({ settings: `${settings}  observers = z4`, nodes: nodeRange("1..4") }));
  await expectStatus(/zookeeper on z4:\n +cause +it has the ID 1 of z1/);
  expect.soft(await outputOf("mesosc apply --dry-run")).toContain("its disk is a copy of z1's");
  await shell(z4, "systemctl stop zookeeper; cd /var/lib; mv mesosc{,.old}; mv zookeeper/version-2{,.old}");
  expect.soft(await outputOf("mesosc apply --dry-run")).toContain("This was a dry run");

  checkout.write("prod.mesos", baseline);
  // The workload's writes to a standalone server would be lost.
  await shell(
    z1,
    "nft 'table inet cut { chain input { type filter hook input priority 0; iif != lo tcp dport 2181 drop; }; }'",
  );
  await shell(z1, `sed -i '/^server\\./d' ${zooCfg}; systemctl restart zookeeper`);
  const srvr = `exec 3<>/dev/tcp/${z1.address}/2181; echo srvr >&3; grep -q standalone <&3`;
  await waitFor("a standalone server", async () => (await z1.run("bash", "-c", srvr)).status === 0);
  // The verdict may add that a server logs errors: ZooKeeper logs a real timeout when the partition heals.
  await expectStatus(
    /^degraded: .* no more failures; z1 runs standalone(?:;[^;]*logs?\s+errors)?\n[^]*--set resync=z1:zookeeper/,
  );
  const resynced = await outputOf("mesosc apply --yes --set resync=z1:zookeeper");
  expect.soft(resynced).toMatch(/2 of 3 healthy; z1 runs standalone[^]*3 of 3 healthy/);
  await shell(z1, "nft delete table inet cut");
});
