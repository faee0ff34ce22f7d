// The walkthrough's cluster starts on six hosts, and survives the loss of a leader, a Marathon and a whole host.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { waitTimeout } from "../helpers/timeouts.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { eventually } from "./boot/eventually.ts";
import { request, requestJson } from "./boot/http.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { leadingMarathon, runApp } from "./boot/marathon.ts";
import {
  leadingMaster,
  masterState,
  registeredAgent,
  untilRegistered,
  type Expected,
  type MasterState,
} from "./boot/mesos.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { installPackages } from "./boot/packages.ts";
import { journals, mainProcess, outputOf, untilRestarted } from "./boot/services.ts";
import { compiledTrees } from "./boot/trees.ts";
import { installZooKeeperTarball } from "./boot/zookeeper-tarball.ts";
import { untilModes } from "./boot/zookeeper.ts";

const addresses = {
  master1: "192.0.2.51",
  master2: "192.0.2.52",
  master3: "192.0.2.53",
  slave1: "192.0.2.54",
  slave2: "192.0.2.55",
  slave3: "192.0.2.56",
};

type Name = keyof typeof addresses;

/** The walkthrough's cluster file, with an operating system that can boot here and shorter session timeouts. */
function walkthrough(): string {
  const quick = "service { restart_delay = 2s }";
  const changes = [
    ["os = centos6", "os = debian12"],
    [`prefix = "/opt/zookeeper-3.4.6" }`, `prefix = "/opt/zookeeper-3.4.6"  tickTime = 1000  jvm { heap = 128MB } }`],
    ["masters on master[1..3] {", `masters on master[1..3] {\n  zk_session_timeout = 6s  ${quick}`],
    ["agents on slave[1..3] {", `agents on slave[1..3] {\n  ${quick}`],
    ["mesos_user = root", `mesos_user = root  zk_session_timeout = 6s  ${quick}`],
    ["http_port = 4400", `http_port = 4400  zk_timeout = 6s  ${quick}`],
  ] as const;
  const text = readFileSync(join(import.meta.dirname, "../../fixtures/walkthrough/cluster.mesos"), "utf8");
  return changes.reduce((former, [written, instead]) => {
    if (!former.includes(written)) throw new Error(`the walkthrough has no ${written}`);
    return former.replace(written, instead);
  }, text);
}

const services: Readonly<Record<Name, readonly string[]>> = {
  master1: ["zookeeper", "mesos-master", "marathon", "chronos"],
  master2: ["zookeeper", "mesos-master", "marathon"],
  master3: ["zookeeper", "mesos-master"],
  slave1: ["mesos-slave"],
  slave2: ["mesos-slave"],
  slave3: ["mesos-slave"],
};

const allNodes = { agents: ["slave1", "slave2", "slave3"], frameworks: ["chronos-2.4.0", "marathon"] };

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper"))("the walkthrough's six hosts", () => {
  let lab: Lab;
  let nodes: Readonly<Record<Name, Node>>;
  let masters: readonly Node[];
  let agents: readonly Node[];

  beforeAll(async () => {
    lab = await openLab("192.0.2.254");
    const trees = await compiledTrees(lab, walkthrough());
    const names = Object.keys(addresses);
    await installPackages(trees.folder, names, { mesos: "0.23.0", marathon: "0.10.0", chronos: "2.4.0" });
    for (const name of names) installZooKeeperTarball(join(trees.folder, name), "/opt/zookeeper-3.4.6");
    nodes = await makeNodes(lab, trees, addresses);
    const { master1, master2, master3, slave1, slave2, slave3 } = nodes;
    masters = [master1, master2, master3];
    agents = [slave1, slave2, slave3];
    await Promise.all(Object.values(nodes).map((node) => node.boot()));
  });

  afterAll(closeLabs);

  const others = (node: Node): readonly Node[] => masters.filter((master) => master !== node);
  /** Waits until one of these masters leads and everything is registered with it. */
  const settled = async (
    among = masters,
    expected: Expected = allNodes,
  ): Promise<{ readonly leader: Node; readonly state: MasterState }> => {
    const leader = await leadingMaster(lab, among);
    return { leader, state: await untilRegistered(lab, leader, expected) };
  };

  it("start every service at boot, and none of them twice", async () => {
    await untilModes(lab, masters, ["leader", "follower", "follower"]);
    await settled();
    for (const node of Object.values(nodes)) {
      const own = services[node.name as Name];
      expect(await outputOf(node, "systemctl", "is-system-running", "--wait")).toBe("running");
      for (const service of own) {
        const state = async (): Promise<string> => {
          const shown = await outputOf(node, "systemctl", "show", "-p", "ActiveState,SubState,NRestarts", service);
          // On a slow host, a leader may lose its ZooKeeper session while all nodes boot. It then exits by design.
          const losses = (await node.journal(service)).match(/Lost leadership|Leadership ended/g)?.length ?? 0;
          return `${node.name} ${service}\n${shown}`.replace(`NRestarts=${losses}\n`, "only after lost leadership\n");
        };
        await expect
          .poll(state, { timeout: waitTimeout })
          .toBe(`${node.name} ${service}\nonly after lost leadership\nActiveState=active\nSubState=running`);
        expect((await node.run("systemctl", "status", service)).status).toBe(0);
      }
      expect(await node.journal()).not.toMatch(/\.service:\d+:/);
    }
  });

  it("run no master on an agent, and no agent on a master", async () => {
    const off = (node: Node) => (agents.includes(node) ? "mesos-master" : "mesos-slave");
    for (const node of Object.values(nodes)) {
      expect(await outputOf(node, "systemctl", "is-enabled", off(node))).toBe("masked");
      expect(await outputOf(node, "systemctl", "is-active", off(node))).toBe("inactive");
      expect(await outputOf(node, "systemctl", "start", off(node))).toContain("masked");
      const listening = await outputOf(node, "ss", "--no-header", "--listening", "--tcp", "--numeric");
      const ports = [...listening.matchAll(/:(\d+) /g)].map(([, port]) => Number(port));
      expect(ports.includes(5050)).toBe(masters.includes(node));
      expect(ports.includes(5051)).toBe(agents.includes(node));
    }
  });

  it("redirect from every master to the leading one", async () => {
    const { leader } = await settled();
    for (const master of masters) {
      for (const path of ["/master/redirect", "/redirect"]) {
        expect(await request(lab, master, { port: 5050, path })).toMatchObject({
          status: 307,
          location: `//${leader.address}:5050`,
        });
      }
      const state = await masterState(lab, master);
      expect(state?.slaves.length).toBe(master === leader ? 3 : 0);
    }
  });

  it("serve Marathon on both of its nodes, and Chronos on its only one", async () => {
    const leader = await leadingMarathon(lab, [nodes.master1, nodes.master2]);
    for (const node of [nodes.master1, nodes.master2]) {
      expect(await request(lab, node, { port: 8080, path: "/ping" })).toMatchObject({ status: 200, body: "pong" });
      expect(await requestJson(lab, node, { port: 8080, path: "/v2/info" })).toMatchObject({
        leader: `${leader.address}:8080`,
        marathon_config: {
          master: "zk://192.0.2.51:2181,192.0.2.52:2181,192.0.2.53:2181/mesos",
          hostname: leader.address,
        },
      });
    }
    expect(await request(lab, nodes.master1, { port: 4400, path: "/scheduler/jobs" })).toMatchObject({
      status: 200,
      body: "[]",
    });
    const { state } = await settled();
    expect(state.frameworks.map(({ name, hostname }) => [name, hostname])).toEqual(
      expect.arrayContaining([
        ["marathon", leader.address],
        ["chronos-2.4.0", "192.0.2.51"],
      ]),
    );
  });

  it("restart a killed agent, which keeps its id and its tasks", async () => {
    const { slave1 } = nodes;
    const id = await registeredAgent(lab, slave1);
    await settled();
    await runApp(lab, await leadingMarathon(lab, [nodes.master1, nodes.master2]), {
      id: "/web",
      cmd: "exec sleep 6000",
      instances: 3,
    });
    const task = (): Promise<string> => outputOf(slave1, "pgrep", "--full", "--exact", "sleep 6000");
    await expect.poll(task, { timeout: waitTimeout }).toMatch(/^\d+$/);
    const pid = await task();
    const first = await mainProcess(slave1, "mesos-slave");
    await slave1.run("kill", "-KILL", first);
    const second = await untilRestarted(slave1, "mesos-slave", first);
    expect(await registeredAgent(lab, slave1)).toBe(id);
    await slave1.run("systemctl", "restart", "mesos-slave");
    await untilRestarted(slave1, "mesos-slave", second);
    expect(await registeredAgent(lab, slave1)).toBe(id);
    expect(await task()).toBe(pid);
  });

  it("restart a killed Chronos, which leads again", async () => {
    const former = await mainProcess(nodes.master1, "chronos");
    await nodes.master1.run("kill", "-KILL", former);
    expect(await untilRestarted(nodes.master1, "chronos", former)).toMatch(/^[1-9]\d*$/);
    await eventually(
      "Chronos",
      async () => {
        const reply = await request(lab, nodes.master1, { port: 4400, path: "/scheduler/jobs" });
        return { seen: String(reply?.status), reached: reply?.status === 200 };
      },
      () => nodes.master1.journal("chronos"),
    );
  });

  it("keep a service stopped until the operator starts it", async () => {
    const { slave2 } = nodes;
    await slave2.run("systemctl", "stop", "mesos-slave");
    expect(await outputOf(slave2, "systemctl", "is-active", "mesos-slave")).toBe("inactive");
    expect((await slave2.run("systemctl", "status", "mesos-slave")).status).toBe(3);
    await slave2.run("systemctl", "start", "mesos-slave");
    expect((await slave2.run("systemctl", "status", "mesos-slave")).status).toBe(0);
    await registeredAgent(lab, slave2);
  });

  it("replace a stopped leading master, and agents and frameworks follow", async () => {
    const { leader: former } = await settled();
    await former.run("systemctl", "stop", "mesos-master");
    expect(await outputOf(former, "systemctl", "is-active", "mesos-master")).toBe("inactive");
    const { leader } = await settled(others(former));
    await former.run("systemctl", "start", "mesos-master");
    await settled();
    expect(await request(lab, former, { port: 5050, path: "/master/redirect" })).toMatchObject({
      status: 307,
      location: `//${leader.address}:5050`,
    });
  });

  it("replace a stopped Marathon with the second, as the same framework", async () => {
    const both = [nodes.master1, nodes.master2];
    const frameworkId = async () => (await settled()).state.frameworks.find(({ name }) => name === "marathon")?.id;
    const former = await leadingMarathon(lab, both);
    const id = await frameworkId();
    await former.run("systemctl", "stop", "marathon");
    expect(await outputOf(former, "systemctl", "is-active", "marathon")).toBe("inactive");
    const second = both.filter((node) => node !== former);
    const leader = await leadingMarathon(lab, second);
    await eventually(
      "Marathon registered by the second",
      async () => {
        const { state } = await settled();
        const found = state.frameworks.find(({ name }) => name === "marathon");
        return { seen: String(found?.hostname), reached: found?.hostname === leader.address };
      },
      () => journals(second, "marathon"),
    );
    expect(await frameworkId()).toBe(id);
    await former.run("systemctl", "start", "marathon");
    expect(await leadingMarathon(lab, both)).toBe(leader);
  });

  it("survive a power failure of the leading master's node, and accept it again", async () => {
    const { leader: former } = await settled();
    await former.cut();
    const left = others(former);
    await untilModes(lab, left, ["leader", "follower"]);
    const withoutChronos = { ...allNodes, frameworks: ["marathon"] };
    const { leader } = await settled(left, former === nodes.master1 ? withoutChronos : allNodes);
    await former.boot();
    await untilModes(lab, masters, ["leader", "follower", "follower"]);
    await settled();
    expect(await request(lab, former, { port: 5050, path: "/master/redirect" })).toMatchObject({
      status: 307,
      location: `//${leader.address}:5050`,
    });
  });

  it("would run a master on an agent if it were not disabled", async () => {
    const { slave3 } = nodes;
    await slave3.run("rm", "/etc/systemd/system/mesos-master.service");
    await slave3.stop();
    await slave3.boot();
    expect(await outputOf(slave3, "systemctl", "is-active", "mesos-master")).toBe("active");
    expect(await outputOf(slave3, "cat", "/etc/mesos-master/quorum")).toBe("1");
  });
});
