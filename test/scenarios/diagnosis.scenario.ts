// Outages, each repaired only with what `mesosc status --ssh` prints.
import { mkdtempSync, readFileSync, readdirSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assert } from "vitest";
import { ownMemoryGroup } from "../helpers/cgroups.ts";
import { quickJava } from "../helpers/java.ts";
import { unwrapped } from "../helpers/status-output.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { assertFailed, assertSucceeded, untilServing } from "./harness/assertions.ts";
import { addresses, clusterFile } from "./harness/cluster-files.ts";
import { isListening, shell, waitFor, within, writeOnHost } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { readTrees } from "./harness/workload.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
const baseline = clusterFile({ settings }).replace("restart_delay = 2s", "restart_delay = 15s");

/** Waits until the status shows this, and returns it. */
async function statusWith({ checkout }: Scenario, expected: RegExp): Promise<string> {
  let output = "";
  await within(60, async () =>
    expected.test((output = unwrapped((await checkout.run(`mesosc status --ssh ${ssh}`)).output))),
  );
  assert.match(output, expected);
  assert.notInclude(output, "mesosc restore");
  return output;
}

/** Runs the first command in the status that starts with these words. */
async function follow(run: Scenario, status: string, words: string): Promise<void> {
  const [command] = new RegExp(`${words}[^\`]*`).exec(status) ?? assert.fail(`no \`${words}\` in:\n${status}`);
  const consents = words.startsWith("mesosc apply") ? "--allow downtime" : "";
  const { exit, output } = await run.checkout.run(`${command} --yes ${consents} ${ssh}`);
  // The init system may have started the service meanwhile.
  assert.isTrue(exit === 0 || output.includes("have changed since the plan"), output);
  await untilServing(run, run.servers);
}

function overload({ checkout, servers }: Scenario, kind: "heap" | "session"): Promise<unknown> {
  const classes = ["zookeeper", "zookeeper-jute", "slf4j-api"].map((name) => `/usr/share/java/${name}.jar`).join(":");
  const program = join(import.meta.dirname, "scripts/Overload.java");
  return checkout.run(
    `timeout 90 java ${quickJava} -cp ${classes} ${program} ${servers.map(({ address }) => address).join()} ${kind}`,
  );
}

/** ZooKeeper itself can lose writes if servers crash during a sync. If only some servers lack them, `status` must report that. */
async function assertReportsDivergence({ lab, servers, workload, checkout }: Scenario): Promise<void> {
  await workload.writes(1);
  const acknowledged = workload.acknowledged();
  const trees = await readTrees(lab, servers);
  const missing = trees.map((tree) => acknowledged.filter((name) => !tree.has(name)).join());
  assert.lengthOf(trees, servers.length);
  if (new Set(missing).size === 1) return;
  const { exit, output } = await checkout.run(`mesosc status --ssh --format json ${ssh}`);
  assert.include(output, "data-diverged");
  assert.equal(exit, 1);
}

scenario(
  "servers run out of heap, and then hit jute.maxbuffer",
  { baseline: baseline.replace("64MB", "40MB"), mayLoseWrites: true },
  async (run) => {
    await overload(run, "heap");
    await statusWith(run, /killed by SIGKILL.*\n.*OutOfMemoryError[^]*jvm { heap/);
    const larger = baseline.replace("64MB", "256MB");
    // The servers can recover and crash again at any time, so a rolling restart might be refused.
    assertSucceeded(await run.checkout.rollOut(larger, "--set full_restart=zookeeper"));
    assert.notInclude(await statusWith(run, /up \d+[sm][^]*past crash, healthy again/), "remedy");

    await overload(run, "session");
    // Only the leader logs the transaction. The next leader repeats it when the session expires, which ends the quorum.
    const logsError = async (host: Node): Promise<boolean> =>
      (await shell(host, "journalctl -u zookeeper | grep -c 'Unable to load database' || true")) !== "0";
    await waitFor("two servers that can't load their data", async () => {
      const failed = await Promise.all(run.servers.map(logsError));
      return failed.filter(Boolean).length >= 2;
    });
    const limited = await statusWith(
      run,
      /Unreasonable length[^]*remedy.*jute\.maxbuffer[^]*`mesosc apply --set full_restart/,
    );
    const { output } = await run.checkout.run(`mesosc restore ${ssh}`);
    assert.include(output, "A restore can't help");
    assert.notInclude(output, ", damaged");
    run.checkout.write("prod.mesos", larger.replace("backup {", "jute.maxbuffer = 6MB  backup {"));
    await follow(run, limited, "mesosc apply --set");
    const history = await run.checkout.run(`mesosc status --history ${ssh}`);
    assert.match(history.output, /finished +zookeeper on z\[1\.\.3].*-Xmx256m[^]*finished +zookeeper on .*maxbuffer/);
    await assertReportsDivergence(run);
  },
);

/** Leaves the server no memory, until the kernel has killed it. */
async function starve(host: Node): Promise<void> {
  const parent = ownMemoryGroup();
  if (parent === undefined) {
    await shell(host, "systemctl set-property --runtime zookeeper MemoryMax=1M MemorySwapMax=0");
    await waitFor("the OOM killer", () => !isListening(host));
    await shell(host, "systemctl set-property --runtime zookeeper MemoryMax=infinity");
    return;
  }
  const group = mkdtempSync(join(parent, "starved-"));
  const children = readdirSync(`${host.proc()}/task`).flatMap((task) =>
    readFileSync(`${host.proc()}/task/${task}/children`, "utf8").trim().split(" "),
  );
  const server = children.find((id) => readFileSync(`/proc/${id}/comm`, "utf8") === "java\n");
  try {
    writeFileSync(join(group, "memory.limit_in_bytes"), "4096");
    writeFileSync(join(group, "cgroup.procs"), server ?? assert.fail("no server runs"));
    await waitFor("the OOM killer", () => readFileSync(join(group, "tasks"), "utf8") === "");
  } finally {
    rmdirSync(group);
  }
}

scenario("the kernel's OOM killer ends a server", { baseline }, async (run) => {
  await starve(run.hosts.z1);
  await statusWith(run, /killed by the kernel's OOM killer[^]*ran out of memory[^]*Add memory/);
  await untilServing(run, run.servers);
  await statusWith(run, /^ok: [^]*past crash, healthy again[^]*OOM killer/m);
});

const restarted = (script: string): string => `systemctl stop zookeeper; ${script}; systemctl start zookeeper || true`;
const java = '"$(readlink -m /etc/alternatives/java)"';
const peers = `${addresses.z2}, ${addresses.z3}`;

/** A script that causes each outage, what the status shows, and a script that does what its remedy says. */
const outages: readonly (readonly [cause: string, shown: RegExp, repair: string])[] = [
  [
    restarted("systemd-run --quiet --unit=other python3 -m http.server 2181; sleep 3"),
    /port 2181 is held by PID \d+ \(python3\)\n.*Stop that process/,
    "systemctl stop other",
  ],
  [restarted(`mv ${java} /java`), /status 127.*\n.*java: No such file.*\n.*cause .*Java/, `mv /java ${java}`],
  [
    restarted(`cp -a /var/lib/zookeeper /data; mount -t tmpfs -o size=1m full /var/lib/zookeeper; chown zookeeper /var/lib/zookeeper
      cp -a --sparse=always /data/. /var/lib/zookeeper; head -c 2M /dev/zero >/var/lib/zookeeper/other || true`),
    /the file system \/var\/lib\/zookeeper is full/,
    "mount -o remount,size=512m /var/lib/zookeeper",
  ],
  [
    `nft 'table inet cut { chain input { type filter hook input priority 0; ip saddr { ${peers} } drop; }; }'`,
    /the network: it can't connect to port 3888 of z2 and z3/,
    "nft delete table inet cut",
  ],
];

scenario("a server has a taken port, no Java, a full disk, and then no network", { baseline }, async (run) => {
  for (const [cause, shown, repair] of outages) {
    await shell(run.hosts.z1, cause);
    const status = await statusWith(run, shown);
    await shell(run.hosts.z1, repair);
    await follow(run, status, "mesosc start");
  }
  await shell(run.hosts.z2, "systemctl kill --signal=STOP zookeeper");
  const status = await statusWith(run, /suspended its process[^]*on z1, past crash, healthy again/);
  assert.notInclude(status.slice(status.indexOf(", past ")), "remedy");
  await shell(run.hosts.z2, "systemctl kill --signal=CONT zookeeper");
});

scenario("the leader freezes, its port is blocked, and a server gets a wrong myid", { baseline }, async (run) => {
  const leader = await leaderOf(run.lab, run.servers);
  await shell(leader, "systemctl kill --signal=STOP zookeeper");
  const frozen = await statusWith(run, /a signal has suspended its process/);
  await shell(leader, /kill -CONT \d+/.exec(frozen)?.[0] ?? "false");
  await untilServing(run, run.servers);

  const block = "nft 'table inet cut { chain input { type filter hook input priority 0; tcp dport 2888 drop; }; }'";
  for (const host of run.servers) await shell(host, block);
  await statusWith(run, /(the network: it can't connect to port 2888[^]*){3}/);
  for (const host of run.servers) await shell(host, "nft delete table inet cut");
  await untilServing(run, run.servers);

  await shell(run.hosts.z1, restarted("echo 2 >/etc/zookeeper/conf/myid"));
  await follow(run, await statusWith(run, /myid has the ID 2, not 1/), "mesosc apply");
});

scenario("passwords are deployed, and then appear in the log", { baseline }, async ({ checkout, hosts }) => {
  const secured = baseline.replace(
    "environment {",
    'users { kafka = "Users-222" }  environment { DB_PASSWORD = "Plain-333" ',
  );
  checkout.write("prod.mesos", secured);
  const applied = await checkout.run(`mesosc apply --yes --format json ${ssh}`);
  assertSucceeded(applied);
  const history = await shell(hosts.z1, "cat /var/lib/mesosc/history-*");

  const dropIn = "[Service]\nRestart=no\nExecStartPre=/bin/sh -c 'echo ERROR tried Users-222 and Plain-333; exit 1'\n";
  await writeOnHost(hosts.z1, "/run/systemd/system/zookeeper.service.d/fail.conf", dropIn);
  await shell(hosts.z1, "systemctl daemon-reload; systemctl restart zookeeper || true");
  // The checkout no longer has the passwords.
  checkout.write("prod.mesos", baseline);
  const status = await checkout.run(`mesosc status --ssh --node z1 ${ssh}`);
  for (const text of [status.output, applied.output, history]) assert.notMatch(text, /Users-222|Plain-333/, text);
  assert.include(history, "DB_PASSWORD = (secret)");
  assert.include(status.output, "ERROR tried (not shown) and (not shown)", status.output);
});

scenario("a start is interrupted by a stop, and another by its timeout", { baseline }, async ({ checkout, hosts }) => {
  const startSlowly = async (...settings: readonly string[]): Promise<void> => {
    const dropIn = ["[Service]", "ExecStartPre=/bin/sleep 1000", ...settings, ""].join("\n");
    await writeOnHost(hosts.z1, "/run/systemd/system/zookeeper.service.d/slow.conf", dropIn);
    await shell(hosts.z1, "systemctl stop zookeeper; systemctl daemon-reload; systemctl start --no-block zookeeper");
  };
  const succeeds = async (script: string): Promise<boolean> => (await hosts.z1.run("sh", "-c", script)).status === 0;
  const status = async (): Promise<string> => (await checkout.run(`mesosc status --ssh --node z1 ${ssh}`)).output;

  await startSlowly();
  await waitFor("the slow ExecStartPre", () => succeeds("pgrep -fx '/bin/sleep 1000'"));
  await shell(hosts.z1, "systemctl stop zookeeper");
  const stopped = await status();
  assert.match(stopped, /ended .* stopped\n.*it was stopped on its host/);
  assert.notInclude(stopped, "crash");

  await startSlowly("TimeoutStartSec=1", "Restart=no");
  await waitFor("the timeout", () => succeeds(`journalctl -u zookeeper | grep "result 'timeout'"`));
  assert.match(await status(), /ended .* killed by SIGTERM/);
});

scenario(
  "a SysV script under systemd loses its server and its supervisor",
  { baseline: baseline.replace("os = debian12", "os = debian12  init = sysv") },
  async (run) => {
    const { z1 } = run.hosts;
    await shell(z1, "kill -KILL $(cut -d ' ' -f 1 /run/zookeeper.pid /run/zookeeper.program)");
    await statusWith(run, /1 down[^]*cause +unknown[^]*tail -n 200/);
    assert.equal(await shell(z1, "systemctl is-active zookeeper"), "active");
    assert.equal((await z1.run("/etc/init.d/zookeeper", "status")).status, 1);
    // The init functions only pass a command on to systemd if its parent isn't PID 1.
    await shell(z1, "/etc/init.d/zookeeper start; true");
    await untilServing(run, run.servers);
  },
);

scenario("a server loses its disk, and runs are left unfinished", { baseline }, async (run) => {
  const { checkout, hosts } = run;
  await shell(hosts.z1, restarted("rm -r /var/lib/zookeeper"));
  await follow(run, await statusWith(run, /its data in \S+ is missing/), "mesosc apply");

  const taken = await checkout.run(`mesosc backups --take ${ssh}`);
  assertSucceeded(taken);
  assert.match(taken.output, /Saved and verified z1:[^]* manual .* yes /);

  const restart = (host: Node, flags: string): Promise<unknown> =>
    checkout.run(`mesosc restart ${host.name} --yes ${flags} ${ssh}`);
  await restart(hosts.z2, "--run 'sleep 1000' --set run_timeout=5");
  const status = await statusWith(
    run,
    /still running, as PID \d+ \(sleep\)[^]*restart of .* has failed[^]*a run is unfinished/,
  );
  await shell(hosts.z2, /kill -- -\d+/.exec(status)?.[0] ?? "false");

  await shell(hosts.z3, "mount --bind -o ro /var/lib/mesosc /var/lib/mesosc");
  const refused = await checkout.run(`mesosc stop z3 --yes ${ssh}`);
  assertFailed(refused);
  assert.include(refused.output, `--set gone=${addresses.z3}`);
});
