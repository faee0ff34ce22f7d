// A master that passes the health check on its own host, but that the other masters can't reach.
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { contractVersions } from "../integration/simulators/real-daemons.ts";
import type { StatusJson } from "../../src/operations/status/output/status-json.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { nodeRange } from "./harness/cluster-files.ts";
import { applyWithoutDowntime, defaultTimeout, playbook, type Driver } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { login, operate } from "./harness/operator.ts";
import { createLog } from "./harness/report.ts";

const source = (
  settings: string,
): string => `cluster c { os = debian12  firewall = none  versions { mesos = ${contractVersions.mesos} } }
${nodeRange("1..3")}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z[1..3] { ${settings} }
`;

const block = (host: Node, hook: "input" | "output", rule: string): Promise<string> =>
  shell(host, `nft 'table inet cut { chain cut { type filter hook ${hook} priority 0; ${rule}; }; }'`);
const unblock = (host: Node): Promise<string> => shell(host, "nft delete table inet cut");
const drop = "iif != lo tcp dport 5050 drop";

/** Deploys three masters. */
async function openMasters(name: string) {
  const environment = await openEnvironment(3, createLog(name), {
    install: (folder, names) => installPackages(folder, names, contractVersions, "system"),
  });
  const { checkout, hosts } = environment;
  const masters = [hosts.z1, hosts.z2, hosts.z3];
  const operator = await operate(environment, masters);
  const rollOut = (settings: string, driver: Driver = applyWithoutDowntime, args = "") => {
    checkout.write("prod.mesos", source(settings));
    return checkout.run(driver.rollOut(`${defaultTimeout} ${args}`), { deadline: 900 });
  };
  const status = async (): Promise<StatusJson> => {
    await checkout.run(`mesosc status --ssh ${login} --format json >status.json`);
    return JSON.parse((await checkout.run("cat status.json")).output) as StatusJson;
  };
  const leaderFirst = async (): Promise<readonly [Node, Node, Node]> => {
    const { services } = await status();
    const leader = services.find(({ service, leads }) => service === "mesos-master" && leads)?.node;
    const [first, second, third] = masters.toSorted((a, b) => Number(b.name === leader) - Number(a.name === leader));
    return first && second && third && leader ? [first, second, third] : expect.unreachable("no master leads");
  };
  const expectCutOff = async (...expected: readonly Node[]): Promise<void> => {
    const { services, verdict } = await status();
    const found = services.filter(({ problems }) => problems.some(({ code }) => code === "master-unreachable"));
    expect(found.map(({ node }) => node)).toEqual(expected.map(({ name }) => name));
    const tolerated = 1 - expected.length;
    const { tolerates } = verdict.roles.find(({ kind }) => kind === "masters") ?? {};
    expect(tolerates).toEqual({ atLeast: tolerated, atMost: tolerated });
    expect(services.flatMap(({ untestedPeers = [] }) => untestedPeers)).toEqual([]);
  };
  const processes = (): Promise<string[]> =>
    Promise.all(masters.map((host) => shell(host, "systemctl show -p MainPID mesos-master")));
  const expectProtected = async (other: Node, cutOff: Node, driver: Driver): Promise<void> => {
    const before = await processes();
    const stop = await operator.mesosc(`stop mesos-master ${other.name}`);
    expect(stop.output).toContain("--allow downtime");
    const restart = await operator.mesosc(`restart mesos-master ${other.name}`);
    const applied = await rollOut("max_completed_frameworks = 1", driver, `--node ${other.name}`);
    checkout.write("prod.mesos", source(""));
    for (const { exit, output } of [stop, restart, applied]) {
      expect(exit).not.toBe(0);
      expect(output.replaceAll(/\s+/g, " ")).toContain(`can't connect to ${cutOff.name}`);
    }
    expect(restart.output).toContain(`2 of 3 healthy; ${cutOff.name} was cut off`);
    expect(await processes()).toEqual(before);
  };

  assertSucceeded(await rollOut(""));
  return { operator, rollOut, leaderFirst, expectCutOff, expectProtected };
}

it.skipIf(lacks(...rollouts))("an unreachable master has no vote", async ({ onTestFinished, task }) => {
  onTestFinished(closeLabs);
  const { operator, rollOut, leaderFirst, expectCutOff, expectProtected } = await openMasters(task.name);
  await expectCutOff();

  // A standby drops its peers' packets. It can be restarted itself.
  const [leader, standby, other] = await leaderFirst();
  await block(standby, "input", drop);
  await expectCutOff(standby);
  await expectProtected(leader, standby, applyWithoutDowntime);
  assertSucceeded(await operator.mesosc(`restart mesos-master ${standby.name}`));
  await unblock(standby);

  // Only one direction of one pair fails.
  await block(other, "output", `ip daddr ${standby.address} tcp dport 5050 reject`);
  await expectCutOff(standby);
  await unblock(other);

  // The leader rejects its peers' connections. It can be stopped itself.
  await block(leader, "input", "iif != lo tcp dport 5050 reject with tcp reset");
  await expectCutOff(leader);
  await expectProtected(standby, leader, playbook);
  assertSucceeded(await operator.mesosc(`stop mesos-master ${leader.name}`));
  await unblock(leader);
  assertSucceeded(await operator.mesosc(`start mesos-master ${leader.name}`));

  // The fault begins after the gate, when the leader stops, so no master can take over.
  const [next, victim] = await leaderFirst();
  const hook = `[Service]\\nExecStop=/bin/sh -c 'touch /run/stopping; sleep 3'\\n`;
  const dropIn = "/run/systemd/system/mesos-master.service.d";
  await shell(next, `mkdir -p ${dropIn} && printf "${hook}" >${dropIn}/slow.conf && systemctl daemon-reload`);
  const stopping = operator.mesosc(`stop mesos-master ${next.name} --set tries=20`);
  await waitFor("the leader's stop", async () => (await shell(next, "ls /run")).includes("stopping"));
  await block(victim, "input", drop);
  const failed = await stopping;
  expect(failed.exit).toBe(1);
  expect(failed.output.replaceAll(/\s+/g, " ")).toMatch(`run \`mesosc start mesos-master ${next.name}`);
  await shell(next, `rm -r ${dropIn} && systemctl daemon-reload`);
  await unblock(victim);
  assertSucceeded(await operator.mesosc(`start mesos-master ${next.name}`));

  // Five runs on the healthy cluster.
  for (const run of [
    () => rollOut("max_completed_frameworks = 41"),
    () => operator.mesosc("restart mesos-master"),
    () => rollOut("max_completed_frameworks = 42", playbook),
    () => operator.mesosc("restart mesos-master"),
    () => rollOut("max_completed_frameworks = 43"),
  ]) {
    const result = await run();
    assertSucceeded(result);
    expect(result.output).not.toMatch(/can't connect to|Not checked/);
  }
  await expectCutOff();
});

it.skipIf(lacks(...rollouts))("a rollout corrects an advertised port", async ({ onTestFinished, task }) => {
  onTestFinished(closeLabs);
  const { rollOut, leaderFirst, expectCutOff } = await openMasters(task.name);
  // By its name alone, this standby wouldn't go first.
  const [, , standby] = await leaderFirst();
  assertSucceeded(await rollOut(`on ${standby.name} { advertise_port = 5999 }`));
  await expectCutOff(standby);
  const repair = await rollOut("max_completed_frameworks = 41");
  assertSucceeded(repair);
  expect(repair.output).toContain(`${standby.address}:5999`);
  await expectCutOff();
});
