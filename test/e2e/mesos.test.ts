// `mesosc apply` installs a cluster on blank hosts, and keeps its data while services are added, removed and moved.
import { beforeAll, describe, expect, it } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { actionsIn, startE2eCluster, prepareE2eSuite, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { leadingMaster, registeredAgent, untilRegistered } from "./boot/mesos.ts";
import type { Node } from "./boot/node.ts";
import { packagedTrees, versionsInUse } from "./boot/packages.ts";
import { outputOf } from "./boot/services.ts";
import { keepWriting } from "./boot/writer.ts";
import { modeOf, untilModes } from "./boot/zookeeper.ts";
import { isFrom } from "../integration/simulators/shared/versions.ts";

const addresses = { z1: "10.79.0.1", z2: "10.79.0.2", z3: "10.79.0.3", z4: "10.79.0.4", bastion: "10.79.0.9" };

const cluster = (nodes: string, more = "", marathon = "z1"): string => `cluster c {
  os = debian12
  firewall = none
  ssh { user = deploy  sudo = true  jump = "deploy@${addresses.bastion}" }
  versions { mesos = ${versionsInUse.mesos}  marathon = ${versionsInUse.marathon}  chronos = ${versionsInUse.chronos} }
}
${nodes}
ensemble main on z* { # mesosc: allow ensemble-single it grows
  forceSnapshotSync = true
  packaging = debian
  tickTime  = 1000
  jvm { heap = 128MB }
  service { restart_delay = 1s }
  ${more}
}
masters on z* { service { restart_delay = 1s } }
agents on z1 { gc_delay = 2d }
framework marathon on ${marathon} { mesos_user = root }
framework chronos on z1 { zk_path = /chronos  chronos.user = root }
`;

/** Marathon's package creates its user from 1.5.0. */
const addUsers = `useradd --system marathon
useradd --create-home --password '*' deploy
echo 'deploy ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deploy`;

const chronos = isFrom(versionsInUse.chronos, "2.5.0") ? "chronos" : `chronos-${versionsInUse.chronos}`;
const allNodes = { agents: [addresses.z1], frameworks: [chronos, "marathon"] };

const three = "node z[1..3] at 10.79.0.[1..3]";

describe.skipIf(lacks(...rollouts, "sudo"))("as a sudo user behind a jump host, apply", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;

  beforeAll(async () => {
    lab = await openLab("10.79.0.254");
    e2e = await startE2eCluster(folder, lab, await packagedTrees(lab, Object.keys(addresses)), addresses);
    await Promise.all(Object.values(e2e.nodes).map((node) => node.run("sh", "-c", addUsers)));
  });

  it("installs one server and one master on a blank host, and grows them to three with their data", async () => {
    const { z1, z2, z3 } = e2e.nodes;
    await e2e.succeed(cluster("node z1 at 10.79.0.1"));
    await untilModes(lab, [z1], ["standalone"]);
    await untilRegistered(lab, z1, allNodes);
    const stopWriting = keepWriting(lab, [z1]);
    await e2e.succeed(cluster(three), "--allow downtime");
    await untilModes(lab, [z1, z2, z3], ["leader", "follower", "follower"]);
    const { count, lost } = await stopWriting();
    expect(count).toBeGreaterThan(0);
    expect(lost).toBe(0);
    const leader = await leadingMaster(lab, [z1, z2, z3]);
    expect(await leader.journal("mesos-master")).toContain("Recovered 1 agents from the registry");
    expect(await outputOf(z2, "ls", "/etc/mesos-master")).not.toContain("log_auto_initialize");
  });

  it("changes nothing if a new server would replace all others, or an agent lacks the user that tasks run as", async () => {
    const harmful = cluster("node z[1..4] at 10.79.0.[1..4]")
      .replace("main on z*", "main on z4")
      .replace("masters on z*", "masters on z[1..3]")
      .replace("chronos.user = root", "chronos.user = web");
    const output = await e2e.fail(harmful);
    expect(output).toContain("none of the 3 voters that have the data would remain");
    expect(output).toContain("z1: framework chronos runs tasks as web, a user that doesn't exist");
    expect(actionsIn(output)).toEqual([]);
    expect(await outputOf(e2e.nodes.z1, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
    expect(await outputOf(e2e.nodes.z1, "systemctl", "is-active", "zookeeper")).toBe("active");
  });

  it("changes nothing while another server is down", async () => {
    const { z1, z2, z3 } = e2e.nodes;
    await z2.run("systemctl", "stop", "zookeeper");
    const output = await e2e.fail(cluster(three, "on z1 { maxClientCnxns = 99 }"));
    expect(output).toMatch(/^z1 +zookeeper .*maxClientCnxns.* 99 /m);
    expect(output).toContain(
      "Before zookeeper changes on z1, 2 of the other members must be healthy, but z2 is stopped.",
    );
    expect(await outputOf(z1, "grep", "-c", "maxClientCnxns", "/etc/zookeeper/conf/zoo.cfg")).toBe("0");
    await z2.run("systemctl", "start", "zookeeper");
    await untilModes(lab, [z1, z2, z3], ["leader", "follower", "follower"]);
  });

  it("takes no further step after a service has failed", async () => {
    const { z1, z2 } = e2e.nodes;
    const refusal = "2i grep -qs 9days /etc/mesos-slave/gc_delay && { echo No room for 9 days; exit 1; }";
    await z1.run("sed", "-i", refusal, "/usr/bin/mesos-init-wrapper");
    const output = await e2e.fail(cluster(three, "", "z2").replace("= 2d", "= 9d"));
    expect(output).toMatch(
      /^failed +1 +mesos-slave +z1 [^]*Rolled back; the service is healthy[^]*No room for 9 days/m,
    );
    expect(await outputOf(z1, "cat", "/etc/mesos-slave/gc_delay")).toBe("2days");
    expect(await outputOf(z1, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
    expect(await outputOf(z2, "systemctl", "is-active", "marathon")).not.toBe("active");
    await untilRegistered(lab, await leadingMaster(lab, [z1, z2, e2e.nodes.z3]), allNodes);
  });

  it("moves Marathon to another host, where it starts first, and removes an option", async () => {
    const { z1, z2 } = e2e.nodes;
    const id = await registeredAgent(lab, z1);
    const moved = cluster(three, "", "z2").replace("{ gc_delay = 2d }", "");
    const output = await e2e.succeed(moved);
    expect(output).toMatch(/^z1 +mesos-slave .*gc_delay/m);
    expect(actionsIn(output)).toEqual(["1 mesos-slave z1", "2 marathon z2", "3 marathon z1"]);
    expect(await outputOf(z1, "ls", "/etc/mesos-slave")).not.toContain("gc_delay");
    expect(await registeredAgent(lab, z1)).toBe(id);
    const secondsAt = async (node: Node, event: string): Promise<number> => {
      const journal = await outputOf(node, "journalctl", "--unit=marathon", "--output=short-unix");
      const last = journal.split("\n").findLast((line) => line.includes(`: ${event} marathon.service`));
      return Number(last?.split(" ")[0]);
    };
    expect(await secondsAt(z2, "Started")).toBeLessThan(await secondsAt(z1, "Stopped"));
    expect(await outputOf(z1, "systemctl", "is-enabled", "marathon")).not.toBe("enabled");
  });

  it("moves a server to another host, even if the run is killed halfway", async () => {
    const { z1, z2, z3, z4 } = e2e.nodes;
    const stopWriting = keepWriting(lab, [z1, z2]);
    const moved = cluster("node z[1..2] at 10.79.0.[1..2]\nnode z3 at 10.79.0.4");
    expect(await e2e.killHalfway(moved, "--allow downtime")).not.toContain("The rollout has");
    await e2e.succeed(moved, "--allow downtime");
    await untilModes(lab, [z1, z2, z4], ["leader", "follower", "follower"]);
    expect(await modeOf(lab, z3)).toBe("silent");
    expect(await outputOf(z3, "systemctl", "is-enabled", "zookeeper")).not.toBe("enabled");
    const { lost, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(60));
  });

  it("recognizes a host whose address has changed, and replaces its agent", async () => {
    const { z1, z2, z4 } = e2e.nodes;
    await z1.run("sh", "-c", "ip address add 10.79.0.101/24 dev $(ip -o address | awk '/10.79.0.1[/]/ { print $2 }')");
    const changed = cluster("node z[1..2] at 10.79.0.101, 10.79.0.2\nnode z3 at 10.79.0.4");
    const id = await registeredAgent(lab, z1);
    expect(await e2e.fail(changed)).toContain("a running Mesos agent refuses to restart with a different value");
    const output = await e2e.succeed(changed, "--set unsafe=true");
    expect(await registeredAgent(lab, { ...z1, address: "10.79.0.101" })).not.toBe(id);
    expect(actionsIn(output).filter((action) => action.endsWith(z1.address))).toEqual([]);
    expect(await outputOf(z1, "systemctl", "is-active", "marathon")).toBe("active");
    await untilModes(lab, [z1, z2, z4], ["leader", "follower", "follower"]);
  });

  it("has used the declared connection for every login, even to the host that left", async () => {
    const { bastion, ...hosts } = e2e.nodes;
    for (const host of Object.values(hosts)) {
      const logins = (await host.journal()).match(/(?<=Accepted publickey for )\S+ from \S+/g);
      expect([...new Set(logins)]).toEqual([`deploy from ${bastion.address}`]);
    }
  });

  it("leaves a cluster that status, plan and import recognize", () => {
    const { z1, z2, z4 } = e2e.nodes;
    return e2e.expectRecognized({ z1, z2, z3: z4 });
  });
});
