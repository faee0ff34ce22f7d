// Boots a real ZooKeeper ensemble under systemd, and removes its disks and data.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { waitTimeout } from "../helpers/timeouts.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { compiledTrees } from "./boot/trees.ts";
import { modeOf, untilModes, zkCli } from "./boot/zookeeper.ts";

const cluster = `
cluster boot { os = debian12  firewall = none }
node z[1..3] at 10.77.0.[1..3]
ensemble main on z* {
  forceSnapshotSync = true
  tickTime   = 500
  dataLogDir = "/srv/log"
  jvm { heap = 128MB }
  service { restart_delay = 1s }
}
`;

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper"))("an ensemble with a separate dataLogDir", () => {
  let lab: Lab;
  let z1: Node;
  let z2: Node;
  let z3: Node;

  beforeAll(async () => {
    lab = await openLab("10.77.0.254");
    const addresses = { z1: "10.77.0.1", z2: "10.77.0.2", z3: "10.77.0.3" };
    ({ z1, z2, z3 } = await makeNodes(lab, await compiledTrees(lab, cluster), addresses));
    await Promise.all([z1.boot(), z2.boot(), z3.boot()]);
  });

  afterAll(closeLabs);

  const untilLogged = (node: Node, text: string): Promise<void> =>
    expect.poll(() => node.journal("zookeeper"), { timeout: waitTimeout }).toContain(text);

  it("starts for the first time, with a stamp in both directories", async () => {
    await untilModes(lab, [z1, z2, z3], ["leader", "follower", "follower"]);
    expect(await zkCli(z1, "create", "/kept")).toContain("Created /kept");
    const stamps = ["/var/lib/zookeeper/version-2/mesosc.id", "/srv/log/version-2/mesosc.id"];
    expect(await outputOf(z1, "stat", "--format=%U", ...stamps)).toBe("zookeeper\nzookeeper");
  });

  it("doesn't start a majority that boots without its data or its disk", async () => {
    await z1.run("rm", "-r", "/var/lib/zookeeper");
    const disk = "mv /srv/log /srv/disk && echo '/srv/absent /srv/log ext4 loop,nofail' >/etc/fstab";
    await z2.run("sh", "-c", disk);
    await Promise.all([z1.cut(), z2.cut()]);
    await Promise.all([z1.boot(), z2.boot()]);
    await untilLogged(z1, "not starting zookeeper: its data directory /var/lib/zookeeper/version-2 is missing");
    await untilLogged(z2, "Dependency failed");
    expect(await outputOf(z2, "sh", "/etc/mesosc/zookeeper-guard.sh")).toContain("/srv/log is not mounted");
    expect([await modeOf(lab, z1), await modeOf(lab, z2)]).toEqual(["silent", "silent"]);
    expect((await z1.run("test", "-e", "/var/lib/zookeeper")).status).toBe(1);
    expect(await outputOf(z2, "ls", "-A", "/srv/log")).toBe("");
  });

  it("starts a server whose disk is back", async () => {
    const repair = "echo '/srv/disk /srv/log none bind,nofail' >/etc/fstab && systemctl daemon-reload";
    expect(await z2.run("sh", "-c", `${repair} && systemctl start zookeeper`)).toMatchObject({ status: 0 });
    await untilModes(lab, [z2, z3], ["leader", "follower"]);
  });

  it("resyncs a server with the command from its journal", async () => {
    const command = [...(await z1.journal("zookeeper")).matchAll(/\]: +(.* && systemctl restart zookeeper)$/gm)].at(-1);
    expect(await z1.run("sh", "-c", command?.[1] ?? "false")).toMatchObject({ status: 0 });
    await untilModes(lab, [z1, z2, z3], ["leader", "follower", "follower"]);
    expect(await zkCli(z1, "ls", "/")).toContain("[kept, zookeeper]");
  });
});
