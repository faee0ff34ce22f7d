// Rollouts and recoveries with hosts that are down, on the real Mesos with running tasks. The scenarios share one cluster.
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, assert, beforeAll, describe, expect, it, onTestFailed } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installRealMesos } from "../e2e/boot/packages.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { serveSsh } from "../e2e/boot/ssh.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { agentService, contractVersions, mesosRoot } from "../integration/simulators/real-daemons.ts";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { addresses, controllerAddress, type HostName } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { scriptCommand, startInLab } from "./harness/scripts.ts";
import { command, endedTasks, runningTasks, type Task } from "./mesos/tasks.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { workerFolder } from "./harness/worker-folder.ts";

interface Settings {
  readonly on: readonly HostName[];
  readonly masters: string;
  readonly agents: string;
}

function clusterFile({ on, masters, agents }: Settings): string {
  const nodes = [...on, "z4", "z5"] as const;
  return `cluster c { os = debian12  firewall = nftables  versions { mesos = ${contractVersions.mesos} } }
${nodes.map((name) => `node ${name} at ${addresses[name]}`).join("\n")}
ensemble main on z1 { jvm { heap = 64MB }  backup { to = "/backup" } }
masters on ${on.join(", ")} { service { restart_delay = 2s }  zk_session_timeout = 6s  ${masters} }
agents on z4, z5 { launcher = posix  resources { cpus = 2  mem = 1GB  disk = 1GB }  ${agents} }
client operators at ${controllerAddress} { uses = [main, masters, agents] }
`;
}

describe.skipIf(mesosRoot === undefined || lacks(...rollouts, "curl", "nft"))("the real Mesos", () => {
  let environment: Environment;
  let deployed: Settings = { on: ["z1", "z2", "z3"], masters: "", agents: "" };

  const masters = (): Node[] => deployed.on.map((name) => environment.hosts[name]);
  const tasks = (): Task[] => runningTasks([environment.hosts.z4, environment.hosts.z5]);
  const faults = (): string => join(environment.checkout.folder, "faults");

  async function rollOut(change: Partial<Settings>, args = ""): Promise<Result> {
    const settings = { ...deployed, ...change };
    const result = await environment.checkout.rollOut(clusterFile(settings), `--set tries=100 ${args}`);
    if (result.exit === 0) deployed = settings;
    return result;
  }

  /** The body of the leader's response; empty if no master leads. */
  async function ask(page: string, ...options: readonly string[]): Promise<string> {
    const url = `http://${addresses.z1}:5050${page}`;
    return (await environment.lab.run("curl", "-sfL", "-m", "3", ...options, url)).stdout;
  }

  /** Weights are in the log, and unlike agents, they don't come back on their own. */
  async function setWeight(role: string): Promise<void> {
    await ask("/weights", "-X", "PUT", "-d", JSON.stringify([{ role, weight: 3 }]));
  }

  async function activeAgents(): Promise<number> {
    return (await ask("/slaves")).match(/"active":true/g)?.length ?? 0;
  }

  function scenario(name: string, body: (hosts: Environment["hosts"], before: Task[]) => Promise<void>): void {
    it(name, async () => {
      appendFileSync(environment.log, `### ${name}\n\n`);
      onTestFailed(async () => {
        const journals = createLog(`${name} journals`);
        for (const host of Object.values(environment.hosts)) appendFileSync(journals, await host.journal());
      });
      await waitFor("the agents and their tasks", async () => tasks().length === 2 && (await activeAgents()) === 2);
      await body(environment.hosts, tasks());
    });
  }

  beforeAll(async () => {
    environment = await openEnvironment(6, createLog("Mesos recovery"), {
      install: (folder, names) => {
        for (const name of names) installRealMesos(mesosRoot ?? "", join(folder, name));
        return Promise.resolve();
      },
    });
    await shell(environment.hosts.z6, `systemctl disable --now mesos-master ${agentService}`);
    assertSucceeded(await rollOut({}), "the first rollout");
    const candidates = [addresses.z1, addresses.z2, addresses.z3, addresses.z6];
    startInLab(environment.lab, [...scriptCommand("scheduler"), command("pinned"), faults(), ...candidates]);
  }, 600_000);
  afterAll(closeLabs);

  scenario("an agent loses power just before the masters restart", async ({ z4, z5 }, before) => {
    // Without this, the kernel would close the agent's connections.
    await environment.lab.run("ip", "-n", z5.name, "link", "set", "eth0", "down");
    await z5.cut();
    // The masters would drop the agent during the default wait for a login.
    const result = await rollOut({ masters: "max_completed_frameworks = 40" }, "--ssh-option ConnectTimeout=5");
    await environment.lab.run("ip", "-n", z5.name, "link", "set", "eth0", "up");
    await environment.boot(z5);
    assertSucceeded(result);
    expect(result.output).toContain("The host of the agent on z5 is down");
    expect(endedTasks(before.filter(({ host }) => host === z4))).toEqual([]);
  });

  scenario("authentication is enabled while an agent has no SSH server", async ({ z5 }, before) => {
    const credential = '{ principal: agent, secret: "agent-password" }';
    const change = {
      masters: `authenticate_agents = true  credentials = [${credential}]`,
      agents: `credential = ${credential}`,
    };
    await shell(z5, "systemctl stop ssh-of-the-test");
    const refused = await rollOut(change);
    await serveSsh(workerFolder(), [z5]);
    assertFailed(refused);
    expect(refused.output).toContain("z5 can't be reached, but is still registered");
    expect(await activeAgents()).toBe(2);
    assertSucceeded(await rollOut(change));
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("a setting fails only in the leader", async (_, before) => {
    // On a busy host, a master sometimes reads the registry before the timer starts, so writing has to time out too.
    const result = await rollOut({
      masters: `${deployed.masters}  registry_fetch_timeout = 1ms  registry_store_timeout = 1ns`,
    });
    expect(await activeAgents(), "the agents of the leader when the run ends").toBe(2);
    assertFailed(result);
    expect(result.output).toMatch(/Failed to perform (fetch|store) within/);
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("the masters are rolled back while the elected one can't read the registry", async (_, before) => {
    const peers = masters().map(({ address }) => address);
    // Only packets with data are rejected. If connections failed too, the gate would refuse the first restart.
    const rule = `iif != lo ip saddr { ${peers.join(", ")} } tcp dport 5050 tcp flags psh reject with tcp reset`;
    for (const host of masters())
      await shell(host, `nft 'table inet fault { chain input { type filter hook input priority 0; ${rule}; }; }'`);
    const result = await rollOut({ masters: `${deployed.masters}  registry_fetch_timeout = 5min` }, "--set tries=20");
    for (const host of masters()) await shell(host, "nft delete table inet fault; systemctl restart mesos-master");
    assertFailed(result);
    expect(result.output).toContain("Rolled back");
    expect(result.output).not.toContain("Not rolled back");
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("a dead master is replaced, and boots again", async ({ z1, z3 }, before) => {
    await z3.cut();
    assertSucceeded(await rollOut({ on: ["z1", "z2", "z6"] }, `--set down=${z3.address}`));
    await environment.boot(z3);
    await waitFor("the departed master", async () => (await mainProcess(z3, "mesos-master")) !== "0");
    const connect = `timeout 0.3 bash -c 'exec 3<>/dev/tcp/${z1.address}/5050' && echo admitted`;
    const attempts = shell(z3, `until [ -e /run/done ]; do ${connect}; sleep 0.1; done`);
    const result = await rollOut({});
    await shell(z3, "touch /run/done");
    assertSucceeded(result);
    expect(await attempts).toBe("");
    expect(await mainProcess(z3, "mesos-master")).toBe("0");
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("only a standby that has missed a write remains", async ({ z1 }, before) => {
    const { on } = deployed;
    const [, second, last] = masters();
    assert(second !== undefined && last !== undefined);
    // The master that leaves last has to lead, because the removal of a leader would cause an election anyway.
    await shell(z1, "systemctl stop mesos-master");
    await shell(second, "systemctl restart mesos-master");
    const curl = (host: Node, page: string, ...options: readonly string[]) =>
      environment.lab.run("curl", "-sf", "-m", "3", ...options, `http://${host.address}:5050${page}`);
    const reports = async (host: Node, metric: string): Promise<boolean> =>
      (await curl(host, "/metrics/snapshot")).stdout.includes(metric);
    await waitFor("the leader and its agents", () => reports(last, '"master/slaves_active":2'));
    await curl(last, "/weights", "-X", "PUT", "-d", JSON.stringify([{ role: "missed", weight: 3 }]));
    await shell(z1, "systemctl start mesos-master");
    await waitFor("the standby's log", () => reports(z1, '"registrar/log/recovered":1'));
    expect(await ask("/weights")).toContain("missed");

    assertSucceeded(await rollOut({ on: ["z1"] }));
    expect(await ask("/weights")).toContain("missed");
    expect(endedTasks(before)).toEqual([]);
    assertSucceeded(await rollOut({ on }), "the return to three masters");
  });

  /** Runs the commands that `mesosc explain restore-masters` prints. */
  async function restoreLog(source: "survivor" | "archive" | "empty", on = deployed.on): Promise<void> {
    const { checkout, hosts } = environment;
    const { output } = await checkout.run("mesosc explain restore-masters");
    const blocks = (output.match(/(?:^ {7,}\S.*\n)+/gm) ?? []).map((each) => each.trim());
    expect(blocks).toHaveLength(7);
    const [stop = "", survivor = "", range = "", archive = "", empty = "", unpack = "", start = ""] = blocks;
    for (const name of on) await shell(hosts[name], stop);
    if (source === "survivor") expect(await shell(hosts.z1, range)).toMatch(/log from \d+ to [1-9]/);
    const newest = source === "archive" ? await shell(hosts.z1, "ls -t /backup/*-masters-*.tar | head -n 1") : "";
    await shell(hosts.z1, { survivor, archive: archive.replace("ARCHIVE", newest), empty }[source]);
    for (const name of on.filter((each) => each !== "z1")) {
      const copy = `ssh -F "$SSH_CONFIG" ${addresses.z1} cat /root/log.tar | ssh -F "$SSH_CONFIG" ${addresses[name]} 'cat >/root/log.tar'`;
      assertSucceeded(await checkout.run(copy), "the copy");
    }
    for (const name of on) await shell(hosts[name], unpack);
    const gone = deployed.on.filter((name) => !on.includes(name)).map((name) => `--set gone=${addresses[name]}`);
    assertSucceeded(await rollOut({ on }, [start.replace("mesosc apply", ""), ...gone].join(" ")), "the full restart");
  }

  async function loseLogs(...hosts: readonly Node[]): Promise<void> {
    const script = "systemctl stop mesos-master; rm -r /var/lib/mesos/replicated_log; ! systemctl start mesos-master";
    for (const host of hosts) await shell(host, script);
  }

  const procedure = "mesosc explain restore-masters";

  scenario("two masters lose their logs", async (_, before) => {
    await setWeight("recent");
    const [, second, third] = masters();
    assert(second !== undefined && third !== undefined);
    await loseLogs(second, third);
    expect(await second.journal("mesos-master")).toContain(procedure);
    const status = 'mesosc status prod.mesos --ssh --ssh-config "$SSH_CONFIG"';
    expect((await environment.checkout.run(status)).output).toContain(procedure);
    expect((await rollOut({})).output).toContain(procedure);
    expect((await rollOut({}, `--set resync=${second.name},${third.name}`)).output).toContain(procedure);
    await restoreLog("survivor");
    expect(await ask("/weights")).toContain("recent");
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("all logs are lost, and a master has a new address", async ({ z1, z2, z3, z6 }, before) => {
    const [dead, spare] = deployed.on.includes("z6") ? [z6, z3] : [z3, z6];
    await setWeight("archived");
    const take = "systemctl stop mesos-master; /etc/mesosc/mesos-master-backup.sh take manual";
    const archive = (await shell(z1, take)).split(/\s/).at(-1);
    await dead.cut();
    await loseLogs(z1, z2);
    const restore = `mesosc restore z1:${archive} prod.mesos --ssh-config "$SSH_CONFIG" --dry-run`;
    expect((await environment.checkout.run(restore)).output).toContain(procedure);
    const on = ["z1", "z2", spare === z3 ? "z3" : "z6"] as const;
    expect((await rollOut({ on }, `--set gone=${dead.address}`)).output).toContain(procedure);
    await shell(spare, "rm -rf /var/lib/mesos");
    await restoreLog("archive", on);
    expect(await ask("/weights")).toContain("archived");
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("all logs are lost, and there is no archive", async (_, before) => {
    await loseLogs(...masters());
    await restoreLog("empty");
    expect(await activeAgents()).toBe(2);
    expect(endedTasks(before)).toEqual([]);
  });

  scenario("a framework neither acknowledges nor replaces the tasks of a drained agent", async ({ z5 }, before) => {
    const change = { agents: `${deployed.agents}  attributes { rack = r1 }` };
    environment.checkout.write("faults", "");
    const stopped = await rollOut(change, "--set unsafe=true");
    rmSync(faults());
    assertFailed(stopped);
    expect(stopped.output).toContain("a framework hasn't acknowledged that");
    expect(stopped.output).toContain("Not drained: z5");
    expect(endedTasks(before.filter(({ host }) => host === z5))).toEqual([]);
    await waitFor("the canary's task", () => tasks().length === 2);
    const finished = await rollOut(change, "--set unsafe=true");
    assertSucceeded(finished);
    expect(finished.output).not.toContain("not replaced");
  });

  scenario("TLS is enabled while an agent has no SSH server", async ({ z5 }, before) => {
    const { checkout } = environment;
    const change = { masters: `${deployed.masters}  tls = true`, agents: `${deployed.agents}  tls = true` };
    checkout.write("prod.mesos", clusterFile({ ...deployed, ...change }));
    assertSucceeded(await checkout.run("mesosc certs prod.mesos"), "certs");
    await shell(z5, "systemctl stop ssh-of-the-test");
    assertFailed(await rollOut(change));
    // The rollout pauses for the clients while the masters accept both protocols.
    expect((await rollOut(change, `--set down=z5 ${defaultTimeout}`)).output).toContain("again to resume");
    const { output } = await checkout.run("mesosc status prod.mesos --timeout 20");
    expect(unwrapped(output)).toMatch(/z5 .*TLS off, not optional/);
    expect(output).toContain("TLS optional, not required");
    const refused = await rollOut(change, "--set clients_updated=all");
    assertFailed(refused);
    expect(refused.output).toContain("z5 can't be reached, but is still registered");
    expect(await activeAgents()).toBe(2);
    await serveSsh(workerFolder(), [z5]);
    assertSucceeded(await rollOut(change, `--set clients_updated=all ${defaultTimeout}`));
    assertSucceeded(await checkout.run("mesosc status prod.mesos --timeout 20"), "status");
    expect(endedTasks(before)).toEqual([]);
  });
});
