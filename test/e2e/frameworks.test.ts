// `mesosc apply` keeps Marathon's tasks running, and rolls back settings that only fail in a leader.
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { request } from "./boot/http.ts";
import { startE2eCluster, prepareE2eSuite, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { leadingMarathon, runApp, runningTasks } from "./boot/marathon.ts";
import { leadingMaster, masterState, registeredAgent } from "./boot/mesos.ts";
import type { Node } from "./boot/node.ts";
import { packagedTrees } from "./boot/packages.ts";
import { outputOf, serviceState } from "./boot/services.ts";
import { agentService, contractVersions } from "../integration/simulators/real-daemons.ts";

const addresses = { m1: "10.83.0.1", m2: "10.83.0.2", m3: "10.83.0.3" };

type Parts = Partial<Record<"masters" | "on" | "agents" | "marathon", string>>;

const cluster = ({ masters = "", on = "m[2..3]", agents = "", marathon = "" }: Parts = {}): string => `cluster c {
  os = debian12
  firewall = none
  versions { mesos = ${contractVersions.mesos}  marathon = ${contractVersions.marathon} }
}
node m[1..3] at 10.83.0.[1..3]
ensemble main on m1 { # mesosc: allow ensemble-single it is a test
  packaging = debian
  tickTime  = 1000
  jvm { heap = 128MB }
}
masters on m* {
  service { restart_delay = 1s }
  ${masters}
}
agents on ${on} {
  launcher = posix
  resources { cpus = 1  mem = 1GB }
  ${agents}
}
framework marathon on m[1..2] { ${marathon}  ${marathon.includes("mesos_user") ? "" : "mesos_user = root"} }
`;

/** Scripts that break requirements. They leave the running services alone, and `undoFaults` reverts them. */
const faults = {
  m1: `hide /usr/lib/libmesos.so
    edit /etc/fstab && echo "LABEL=data /var/lib/zookeeper ext4 nofail 0 0" >>/etc/fstab
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=m1 -days 1 -keyout - -out - >/etc/m1.pem`,
  m2: `edit /etc/passwd && sed -i /^marathon:/d /etc/passwd
    systemd-run --quiet --unit=fault python3 -m http.server 8099
    until ss -Hltn sport = :8099 | grep -q .; do sleep 0.1; done
    edit /usr/lib/os-release && printf 'ID=ubuntu\\nVERSION_ID=24.04\\n' >/usr/lib/os-release`,
  m3: `hide /usr/sbin/mesos-slave
    printf '#!/bin/sh\\nexec /usr/bin/date -d "1 hour" "$@"\\n' >/usr/local/bin/date && chmod +x /usr/local/bin/date`,
};
const faultHelpers = `set -e; edit() { cp -a "$1" "$1.saved" && echo "$1" >>/run/saved; }; hide() { edit "$1" && rm "$1"; }`;
const undoFaults = `while read -r file; do mv "$file.saved" "$file"; done </run/saved
rm -f /usr/local/bin/date; systemctl stop fault`;

describe.skipIf(lacks(...rollouts))("with running tasks, apply", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;
  let all: readonly Node[];
  let original: readonly string[];

  /** The processes of the app, whether or not Mesos manages them. */
  const processes = async (): Promise<readonly string[]> => {
    const found = await Promise.all(all.map((node) => outputOf(node, "pgrep", "--full", "^sleep 86400")));
    return found.flatMap((text, index) => (text.match(/\d+/g) ?? []).map((id) => `${all[index]?.name} ${id}`));
  };

  /** Doesn't wait, because a successful rollout has already waited. */
  const activeFrameworks = async (): Promise<readonly string[]> => {
    const states = await Promise.all(all.map((node) => masterState(lab, node)));
    return states.flatMap((state) => state?.frameworks.map(({ name }) => name) ?? []);
  };

  beforeAll(async () => {
    lab = await openLab("10.83.0.254");
    const packages = { versions: contractVersions, java: "system" } as const;
    const trees = await packagedTrees(lab, Object.keys(addresses), undefined, packages);
    e2e = await startE2eCluster(folder, lab, trees, addresses);
    all = Object.values<Node>(e2e.nodes);
    // Marathon's package would create it.
    await Promise.all(all.map((node) => node.run("useradd", "--system", "marathon")));
  });

  it("ends the first rollout when Marathon has registered", async () => {
    await e2e.succeed(cluster());
    expect(await activeFrameworks()).toContain("marathon");
    await runApp(lab, e2e.nodes.m1, { id: "app", cmd: "exec sleep 86400", instances: 2 });
    await expect.poll(processes).toHaveLength(2);
    original = await processes();
  });

  it("reports the same broken requirements as `mesosc preflight`, and touches no service", async () => {
    for (const [name, script] of Object.entries(faults))
      expect(await e2e.nodes[name as keyof typeof faults].run("sh", "-c", `${faultHelpers}\n${script}`)).toMatchObject({
        status: 0,
      });
    const before = await Promise.all(all.map(serviceState));
    const text = cluster({ marathon: "http_port = 8099  mesos_user = web  jvm { heap = 900GB }" }).replace(
      "heap = 128MB }",
      `heap = 128MB  options = ["-XX:+NoSuchOption"] }
      secureClientPort = 2281  serverCnxnFactory = "org.apache.zookeeper.server.NettyServerCnxnFactory"
      ssl.keyStore.location = "/etc/m1.pem"  ssl.trustStore.location = "/etc/missing.pem"`,
    );
    const output = await e2e.fail(text, `--set restart=${agentService}`);
    const command = await runInBash(
      'mesosc preflight prod.mesos --ssh-config "$SSH_CONFIG"; echo "exit $?"',
      e2e.session,
    );
    const after = await Promise.all(all.map(serviceState));
    await Promise.all(all.map((node) => node.run("sh", "-c", undoFaults)));

    const ofCommand = Array.from(command.matchAll(/^(\w+)\[(.+?)\]: .*\n {2}--> (\S+)/gm), (found) =>
      found.slice(1).join(" "),
    );
    const ofApply = Array.from(
      output.matchAll(/^(Warning: )?m\d.*\[([a-z-]+), (prod.mesos:\d+)\]/gm),
      ([, warning, code, line]) => [warning === undefined ? "error" : "warning", code, line].join(" "),
    );
    expect(ofCommand.toSorted(), command).toMatchInlineSnapshot(`
      [
        "error jvm-option-rejected prod.mesos:10",
        "error mount-missing prod.mesos:7",
        "error port-taken prod.mesos:23",
        "error software-missing prod.mesos:23",
        "error software-missing prod.mesos:4",
        "error task-user-missing prod.mesos:23",
        "error user-missing prod.mesos:23",
        "warning clock-skewed prod.mesos:6",
        "warning keystore-unusable prod.mesos:12",
        "warning memory-insufficient prod.mesos:23",
        "warning memory-insufficient prod.mesos:23",
        "warning path-inaccessible prod.mesos:12",
        "warning platform-mismatch prod.mesos:6",
      ]
    `);
    expect(ofApply.toSorted(), output).toEqual(ofCommand.toSorted());
    expect(command).toMatch(/3 of 3 hosts are not ready.*\nexit 1\n$/);
    expect(output).toContain("Nothing was changed");
    expect(after).toEqual(before);
  });

  it("rolls back masters that exit when they are elected", async () => {
    const output = await e2e.fail(cluster({ masters: "registry_fetch_timeout = 1ns  registry_store_timeout = 1ns" }));
    expect(output).toMatch(/The rollout has failed[^]*Rolled back mesos-master on/);
    expect(output).not.toMatch(/after this step: step \d/);
    for (const node of all)
      expect(await outputOf(node, "ls", "/etc/mesos-master"), output).not.toContain("registry_fetch");
    await leadingMaster(lab, all);
  });

  it("names Marathon before a restart of ZooKeeper, and waits for it", async () => {
    await e2e.succeed(cluster());
    const output = await e2e.succeed(cluster(), "--set restart=zookeeper --allow downtime");
    expect(output).toMatch(/this interrupts .*marathon \(it exits/);
    expect(await activeFrameworks()).toContain("marathon");
  });

  it("changes Marathon's password, although the standby forwards to the leader", async () => {
    const { m1, m2 } = e2e.nodes;
    await e2e.succeed(cluster({ marathon: 'http_credentials = "ops:first"' }));
    for (const node of [m1, m2]) expect((await request(lab, node, { port: 8080, path: "/ping" }))?.status).toBe(401);
    await e2e.succeed(cluster());
    for (const node of [m1, m2]) expect((await request(lab, node, { port: 8080, path: "/ping" }))?.status).toBe(200);
  });

  it("rolls back all instances of a framework that the masters reject", async () => {
    const { m1, m2 } = e2e.nodes;
    const output = await e2e.fail(cluster({ marathon: "mesos_user = nobody" }), "--set unsafe=true");
    expect(output).toMatch(/The rollout has failed[^]*Rolled back marathon on/);
    for (const node of [m1, m2])
      expect(await outputOf(node, "grep", "-rs", "nobody", "/etc/default", "/etc/marathon")).toBe("");
    await leadingMarathon(lab, [m1, m2]);
  });

  it("rolls back an unresponsive agent before the masters remove it", async () => {
    const { m2, m3 } = e2e.nodes;
    const hang = '2i [ "$1" = slave ] && grep -qs 9days /etc/mesos-slave/gc_delay && exec sleep 999';
    for (const node of [m2, m3]) await node.run("sed", "-i", hang, "/usr/bin/mesos-init-wrapper");
    const output = await e2e.fail(cluster({ agents: "gc_delay = 9d" }));
    expect(output).toMatch(/would have put its tasks at risk[^]*Rolled back; the service is healthy/);
    await e2e.succeed(cluster());
    expect(await processes()).toEqual(original);
  });

  it("drains an agent that is replaced, and one that is removed", async () => {
    const { m1, m2, m3 } = e2e.nodes;
    const id = await registeredAgent(lab, m2);
    const agents = 'on m2 { attributes = "rack:b" }';
    expect(await e2e.succeed(cluster({ agents }), "--set unsafe=true")).toContain("Drained and replaced");
    expect(await registeredAgent(lab, m2)).not.toBe(id);
    expect(await e2e.succeed(cluster({ agents, on: "m2" }))).toContain("Drained and removed mesos-slave on m3.");
    expect(await outputOf(m3, "pgrep", "--full", "^sleep 86400")).toBe("");
    expect((await masterState(lab, await leadingMaster(lab, all)))?.slaves).toMatchObject([{ hostname: m2.address }]);
    await expect
      .poll(() => runningTasks(lab, m1, "app"), { timeout: 60_000 })
      .toMatchObject([{ host: m2.address }, { host: m2.address }]);
    expect((await processes()).filter((each) => original.includes(each))).toEqual([]);
  });

  it("leaves a cluster that status, plan and import recognize", () => e2e.expectRecognized(e2e.nodes));
});
