// The playbook installs a cluster on blank hosts, and keeps its data while services are added, removed and moved.
import { beforeAll, describe, expect, it } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { startE2eCluster, prepareE2eSuite, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { leadingMaster, registeredAgent, untilRegistered } from "./boot/mesos.ts";
import type { Node } from "./boot/node.ts";
import { packagedTrees, versionsInUse } from "./boot/packages.ts";
import { outputOf } from "./boot/services.ts";
import { keepWriting } from "./boot/writer.ts";
import { modeOf, untilModes } from "./boot/zookeeper.ts";
import { isFrom } from "../integration/simulators/shared/versions.ts";

const addresses = { z1: "10.79.0.1", z2: "10.79.0.2", z3: "10.79.0.3", z4: "10.79.0.4" };

const cluster = (nodes: string, more = "", marathon = "z1"): string => `cluster c {
  os = debian12
  versions { mesos = ${versionsInUse.mesos}  marathon = ${versionsInUse.marathon}  chronos = ${versionsInUse.chronos} }
}
${nodes}
ensemble main on z* { # mesosc: allow ensemble-single it grows
  packaging = debian
  tickTime  = 1000
  jvm { heap = 128MB }
  service { restart_delay = 1s }
  ${more}
}
masters on z* { service { restart_delay = 1s } }
agents on z1 { gc_delay = 2d }
framework marathon on ${marathon}
framework chronos on z1
`;

/** A command prefix that kills the command while it changes the first node. */
const killHalfway = `kill_half_way() {
  setsid "$@" >log 2>&1 &
  until grep -q "and wait up to" log || ! kill -0 $!; do sleep 0.2; done
  sleep 1
  kill -KILL -- -$!
  cat log
}
kill_half_way`;

const chronos = isFrom(versionsInUse.chronos, "2.5.0") ? "chronos" : `chronos-${versionsInUse.chronos}`;
const allNodes = { agents: [addresses.z1], frameworks: [chronos, "marathon"] };

const three = "node z[1..3] at 10.79.0.[1..3]";

describe.skipIf(lacks(...rollouts))("the playbook", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;

  beforeAll(async () => {
    lab = await openLab("10.79.0.254");
    e2e = await startE2eCluster(folder, lab, await packagedTrees(lab, Object.keys(addresses)), addresses);
    // Marathon's package creates this user from 1.5.0.
    await Promise.all(Object.values(e2e.nodes).map((node) => node.run("useradd", "--system", "marathon")));
  });

  it("installs one server and one master on a blank host, and grows them to three with their data", async () => {
    const { z1, z2, z3 } = e2e.nodes;
    await e2e.succeed(cluster("node z1 at 10.79.0.1"));
    await untilModes(lab, [z1], ["standalone"]);
    await untilRegistered(lab, z1, allNodes);
    const stopWriting = keepWriting(lab, [z1]);
    await e2e.succeed(cluster(three));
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
      .replace("chronos on z1", "chronos on z1 { chronos.user = web }");
    const output = await e2e.rollOut(harmful);
    expect(output).toContain("only 0 of the 3 voters that have the data would remain");
    expect(output).toContain("z1: framework chronos runs tasks as web, a user that doesn't exist");
    expect(output).not.toMatch(/changed=[1-9]/);
    expect(await outputOf(e2e.nodes.z1, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
    expect(await outputOf(e2e.nodes.z1, "systemctl", "is-active", "zookeeper")).toBe("active");
  });

  it("changes nothing while another server is down", async () => {
    const { z1, z2, z3 } = e2e.nodes;
    await z2.run("systemctl", "stop", "zookeeper");
    const output = await e2e.rollOut(cluster(three, "on z1 { maxClientCnxns = 99 }"), "", "ANSIBLE_DIFF_ALWAYS=true");
    expect(output).toContain("\n+/etc/zookeeper/conf/zoo.cfg: maxClientCnxns=99\n");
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
    const output = await e2e.rollOut(cluster(three, "", "z2").replace("= 2d", "= 9d"));
    expect(output).toMatch(/^fatal: \[z1\][^]*No room for 9 days[^]*Rolled back; the service is healthy/m);
    expect(await outputOf(z1, "cat", "/etc/mesos-slave/gc_delay")).toBe("2days");
    expect(await outputOf(z1, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
    expect(await outputOf(z2, "systemctl", "is-active", "marathon")).not.toBe("active");
    await untilRegistered(lab, await leadingMaster(lab, [z1, z2, e2e.nodes.z3]), allNodes);
  });

  it("moves Marathon to another host, where it starts first, and removes an option", async () => {
    const { z1, z2 } = e2e.nodes;
    const id = await registeredAgent(lab, z1);
    const moved = cluster(three, "", "z2").replace("{ gc_delay = 2d }", "");
    const output = await e2e.succeed(moved, "--diff");
    expect(output).toContain("\n-/etc/mesos-slave/gc_delay: 2days\n");
    const changing = output.split("\nPLAY ").filter((play) => /^changed: /m.test(play));
    expect(changing.map((play) => /^\[(.*?)\] \*/.exec(play)?.[1])).toEqual([
      "Compare the files, and record the rollout",
      "step 1 of 3: mesos-slave: restart z1, and wait until it has registered",
      "step 2 of 3: marathon: start z2, and wait until it responds to /ping",
      "step 3 of 3: marathon: stop z1",
    ]);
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
    expect(await e2e.rollOut(moved, "", killHalfway)).not.toContain("RECAP");
    await e2e.succeed(moved);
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
    // The plan has to assume that the new address is a different host, without data.
    expect(await e2e.rollOut(changed)).toContain("compile the cluster file again");
    expect(await e2e.rollOut(changed)).toContain("a running Mesos agent refuses to restart with a different value");
    const output = await e2e.succeed(changed, "-e unsafe=true");
    expect(await registeredAgent(lab, { ...z1, address: "10.79.0.101" })).not.toBe(id);
    expect(output).not.toMatch(/^changed: \[10\.79\.0\.1\]/m);
    expect(await outputOf(z1, "systemctl", "is-active", "marathon")).toBe("active");
    await untilModes(lab, [z1, z2, z4], ["leader", "follower", "follower"]);
  });

  it("leaves a cluster that status, plan and import recognize", () => {
    const { z1, z2, z4 } = e2e.nodes;
    return e2e.expectRecognized({ z1, z2, z3: z4 });
  });
});
