// Membership changes: observers, and replaced voters.
import { readFileSync } from "node:fs";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { modeOf } from "../e2e/boot/zookeeper.ts";
import {
  assertFailed,
  assertFinishes,
  assertNoOutage,
  assertRefuses,
  assertSucceeded,
  untilServing,
} from "./harness/assertions.ts";
import { addresses, clusterFile, nodeRange, positionalIds } from "./harness/cluster-files.ts";
import { mesoscBuild } from "./harness/checkout.ts";
import { assertInSync } from "./harness/collector.ts";
import { applyWithoutDowntime, playbook } from "./harness/driver.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

function fiveServers(observers: readonly string[]): string {
  const voters = ["z1", "z2", "z3", "z4", "z5"].filter((name) => !observers.includes(name));
  const ids = "ids = { z1: 1, z2: 2, z3: 3, z4: 4, z5: 5 }";
  const settings = observers.length === 0 ? ids : `${ids}\n  observers = [${observers.join(", ")}]`;
  return clusterFile({ nodes: nodeRange("1..5"), voters: voters.join(", "), settings });
}

async function rollOutObservers(run: Scenario, observers: readonly string[]): Promise<void> {
  await assertFinishes(run, fiveServers(observers));
  for (const host of run.servers) {
    const observes = (await modeOf(run.lab, host)) === "observer";
    assert.equal(observes, observers.includes(host.name), `${host.name} has the wrong role`);
  }
}

scenario("the first rollout has observers", { hosts: 5, servers: 5, baseline: false }, async (run) => {
  await rollOutObservers(run, ["z4", "z5"]);
  await run.workload.writes(5);
});

// If too few voters remain for a rolling restart, the plan announces downtime, as it does when voters are removed.
for (const [name, before, after, hasDowntime] of [
  ["two observers are promoted", ["z4", "z5"], [], false],
  ["an observer and a voter swap roles", ["z4", "z5"], ["z3", "z5"], true],
  ["two voters are demoted", [], ["z4", "z5"], true],
] as const) {
  scenario(name, { hosts: 5, servers: 5, baseline: fiveServers(before) }, async (run) => {
    run.checkout.write("prod.mesos", fiveServers(after));
    const { output } = await run.checkout.run("mesosc plan prod.mesos");
    assert.equal(/seconds of downtime|downtime until the next step/.test(output), hasDowntime, output);
    await rollOutObservers(run, after);
    if (!hasDowntime) assertNoOutage(run);
  });
}

for (const [name, mode, keepsName] of [
  ["a healthy follower is replaced by a new node", "follower", false],
  ["a healthy leader is replaced by a new host", "leader", true],
] as const) {
  scenario(name, { hosts: 4 }, async (run) => {
    const { z4 } = run.hosts;
    const modes = await Promise.all(run.servers.map((host) => modeOf(run.lab, host)));
    assert.include(modes, mode);
    const hosts = run.servers.with(modes.indexOf(mode), z4);
    const names = (keepsName ? run.servers : hosts).map((host) => host.name);
    const nodes = hosts.map(({ address }, index) => `node ${String(names[index])} at ${address}`).join("\n");
    const file = clusterFile({ nodes, voters: names.join(", "), settings: positionalIds(names) });
    run.workload.count(z4);
    assertSucceeded(await run.checkout.rollOut(file, "", { driver: applyWithoutDowntime }));
    run.verified.push(z4);
    assertNoOutage(run);
  });
}

for (const mode of ["follower", "leader"] as const) {
  scenario(`a healthy ${mode} is replaced under a new ID`, { hosts: 4 }, async (run) => {
    const { z4 } = run.hosts;
    const modes = await Promise.all(run.servers.map((host) => modeOf(run.lab, host)));
    assert.include(modes, mode);
    const hosts = run.servers.with(modes.indexOf(mode), z4);
    const nodes = hosts.map(({ name, address }) => `node ${name} at ${address}`).join("\n");
    const ids = hosts.map(({ name }) => `${name}: ${name.slice(1)}`).join(", ");
    const file = clusterFile({ nodes, settings: `ids = { ${ids} }` });
    run.workload.count(z4);
    assertSucceeded(await run.checkout.rollOut(file, "", { driver: applyWithoutDowntime }));
    run.verified.push(z4);
    assertNoOutage(run);
    await assertInSync(run.checkout, hosts);
  });
}

scenario(
  "the revert of a replacement that a power failure has interrupted announces downtime",
  { hosts: 4 },
  async (run) => {
    const { z1, z2, z3 } = run.hosts;
    await z3.cut();
    const file = clusterFile({ nodes: nodeRange("1,2,4"), settings: "ids = { z1: 1, z2: 2, z4: 4 }" });
    const job = run.checkout.rollOut(file, "--set down=z3");
    const listsSuccessor = (host: Node): boolean =>
      readFileSync(`${host.proc()}/root/etc/zookeeper/conf_example/zoo.cfg`).includes("server.4");
    await waitFor("the new lists", () => [z1, z2].every(listsSuccessor));
    await Promise.all([z1.cut(), z2.cut()]);
    assertFailed(await job, "the interrupted run");
    for (const host of [z1, z2, z3]) await run.boot(host);
    await untilServing(run, [z1, z2]);
    const refused = await run.checkout.rollOut(clusterFile(), "", { driver: applyWithoutDowntime });
    assertFailed(refused);
    assert.match(refused.output, /possibly\s+a\s+few\s+seconds\s+of\s+downtime/);
    await assertFinishes(run, clusterFile());
  },
);

function withObserver(third: number): string {
  const settings = `ids = { z1: 1, z2: 2, z${third}: ${third}, z4: 4 }  observers = [z4]`;
  return clusterFile({ nodes: nodeRange(`1,2,4,${third}`), voters: `z1, z2, z${third}`, settings });
}

scenario(
  "a killed replacement with an observer resumes",
  { hosts: 5, servers: 4, baseline: withObserver(3) },
  async (run) => {
    const { z1, z2, z3, z4, z5 } = run.hosts;
    run.workload.count(z5);
    const killed = run.checkout.rollOut(withObserver(5), "", { driver: applyWithoutDowntime });
    await waitFor("the fourth voter", async () =>
      (await shell(z3, "cat /etc/zookeeper/conf/zoo.cfg")).includes("server.5"),
    );
    killed.kill();
    await killed;
    await shell(z3, "flock /var/lib/mesosc/lock true");
    assertSucceeded(await run.checkout.rollOut(withObserver(5), "", { driver: applyWithoutDowntime }));
    run.verified.push(z5);
    assertNoOutage(run);
    await assertInSync(run.checkout, [z1, z2, z4, z5]);
  },
);

scenario("a dead voter is replaced under the same ID", { hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const [replaced, down] = [
    clusterFile({ nodes: nodeRange("1,2,4"), settings: "ids = { z4: 3 }" }),
    `--set down=${addresses.z3}`,
  ];
  await z3.cut();
  assertFailed(await run.checkout.rollOut(replaced, down, { driver: applyWithoutDowntime }));
  await assertFinishes(run, replaced, down, [z1, z2, z4]);
  run.verified.push(z4);
});

scenario("a dead voter is replaced", { hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const nodes = `${nodeRange("1..2")}\nnode z4 at ${z4.address}`;
  const replaced = clusterFile({ nodes, settings: "ids = { z1: 1, z2: 2, z4: 4 }" });
  await z3.cut();
  await assertRefuses(run, replaced, [z1, z2]);
  await assertFinishes(run, replaced, `--set down=${addresses.z3}`, [z1, z2, z4]);
  run.verified.push(z4);
});

async function destroy(host: Node): Promise<void> {
  const paths = "/var/lib/mesosc /etc/mesosc /var/lib/zookeeper/version-2";
  await shell(host, `systemctl disable --now zookeeper; rm -r ${paths}; sync`);
  await host.cut();
}

scenario("a replaced voter is reinstalled, and joins again as a new one", { hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  await destroy(z3);
  const replaced = clusterFile({ nodes: nodeRange("1,2,4"), settings: "ids = { z1: 1, z2: 2, z4: 4 }" });
  await assertFinishes(run, replaced, `--set down=${addresses.z3}`, [z1, z2, z4]);
  await run.boot(z3);
  await assertFinishes(run, clusterFile());
});

scenario("a replacement fails, and the reinstalled voter is declared again", { hosts: 4 }, async (run) => {
  const { z3, z4 } = run.hosts;
  await destroy(z3);
  const replaced = clusterFile({ nodes: nodeRange("1,2,4"), settings: "ids = { z1: 1, z2: 2, z4: 4 }" });
  const dropIn = "/run/systemd/system/zookeeper.service.d";
  await shell(z4, `mkdir -p ${dropIn}; printf '[Service]\\nExecStartPre=/bin/false\\n' >${dropIn}/broken.conf`);
  const failed = await run.checkout.rollOut(replaced, `--set down=${addresses.z3}`);
  assertFailed(failed);
  assert.include(run.checkout.read("out.deployed"), '"unreached"');
  await run.boot(z3);
  await assertFinishes(run, clusterFile());
});

scenario(
  "status and plan are clean after five servers shrink to three",
  { hosts: 5, servers: 5, baseline: fiveServers([]) },
  async (run) => {
    const remaining = run.servers.slice(0, 3);
    await assertFinishes(run, clusterFile({ settings: "ids = { z1: 1, z2: 2, z3: 3 }" }), "", remaining);
    await assertInSync(run.checkout, remaining);
  },
);

scenario("a voter loses its data after the first new voter has joined", { hosts: 5 }, async (run) => {
  const { checkout, hosts } = run;
  const five = clusterFile({ nodes: nodeRange("1..5") });
  await checkout.rollOut(five, "--node z4");
  assert.equal(await modeOf(run.lab, hosts.z4), "follower");
  await shell(hosts.z1, "systemctl stop zookeeper; rm -r /var/lib/zookeeper/version-2");
  await shell(hosts.z4, "systemctl restart zookeeper");
  await waitFor("z4 to wait for a quorum", async () => (await modeOf(run.lab, hosts.z4)) === "not serving");

  assert.include((await checkout.rollOut(five)).output, "make z1,z2,z3 the only voters");
  assertSucceeded(await checkout.rollOut(clusterFile(), "--set resync=z1"));
  assertSucceeded(await checkout.rollOut(five));
  run.verified.push(hosts.z4, hosts.z5);
});

scenario("one of four interim voters is reinstalled, and the state file is lost", { hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const file = clusterFile({ nodes: nodeRange("1,2,4"), settings: "ids = { z1: 1, z2: 2, z4: 4 }" });
  run.checkout.write("prod.mesos", file);
  const paused = await run.checkout.run(`
    "${process.execPath}" "${mesoscBuild}" apply prod.mesos --yes --ssh-config "$SSH_CONFIG" &
    rollout=$! watchers=
    for host in ${z1.address} ${z2.address}; do
      ssh -F "$SSH_CONFIG" $host 'until grep -q server.4 /etc/zookeeper/conf/zoo.cfg; do sleep 0.05; done' &
      watchers="$watchers $!"
    done
    wait $watchers && kill -INT $rollout && wait
    rm -r out out.deployed`);
  assert.match(paused.output, /Still to do/);
  await shell(z2, "systemctl disable --now zookeeper; rm -r /var/lib/mesosc /var/lib/zookeeper/version-2");
  await untilServing(run, [z1, z3, z4]);
  const refused = await run.checkout.rollOut(file, "", { driver: playbook });
  await untilServing(run, [z1, z4]);
  assert.match(refused.output, /depend on the deployed state/);
  await assertFinishes(run, file, "", [z1, z2, z4]);
  run.verified.splice(run.verified.indexOf(z3), 1, z4);
});
