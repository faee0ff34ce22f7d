// The behavior of the masters' replicated log that mesosc and the simulation's model rely on.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { daemonsRoot } from "../simulators/real-daemons.ts";
import {
  exitOf,
  leaderOf,
  listedAgent,
  startAgent,
  startMaster as startPlainMaster,
  type AgentList,
  type Flags,
  type Metrics,
  type Server,
} from "./mesos.ts";
import { describeContract, type Testbed } from "./testbed.ts";

/** An empty master retries its recovery at least once a second. */
const retrySeconds = 3;

describeContract("the masters' replicated log", (contract) => {
  contract("doesn't catch up in a standby that reports it as recovered", async (testbed, expect) => {
    const { masters, stale, id } = await withStaleStandby(testbed);
    await pause(retrySeconds * 1000);
    await stopAll(masters);
    expect(await agentsIn(testbed, [startMaster(testbed, hostOf(stale))])).not.toContain(id);
  });

  contract("is written to a quorum again by each new leader", async (testbed, expect) => {
    const { leader, other, stale, id } = await withStaleStandby(testbed);
    await other.stop();
    await leader.stop();
    leader.start();
    expect(await agentsIn(testbed, [leader, stale])).toEqual([id]);
    await stopAll([leader, stale]);
    expect(await agentsIn(testbed, [startMaster(testbed, hostOf(stale))])).toEqual([id]);
  });

  contract("reaches a stale standby with the election of another master", async (testbed, expect) => {
    const { leader, other, stale, id } = await withStaleStandby(testbed);
    await leader.stop();
    expect(await leaderOf(testbed, [other, stale])).toBe(other);
    await stopAll([other, stale]);
    expect(await agentsIn(testbed, [startMaster(testbed, hostOf(stale))])).toEqual([id]);
  });

  contract("is copied from a quorum by an empty master, whatever their own quorum is", async (testbed, expect) => {
    const first = await leaderOf(testbed, [startMaster(testbed, 1)]);
    const id = await admitAgent(testbed, first);
    const waiting = startMaster(testbed, 2, { quorum: 2 });
    await untilRecovered(testbed, [waiting], 0);
    await pause(retrySeconds * 1000);
    expect(await recovered(waiting)).toBe(0);
    const second = startMaster(testbed, 3);
    await untilRecovered(testbed, [waiting]);
    await stopAll([waiting, second, first]);
    expect(await agentsIn(testbed, [startMaster(testbed, 2)])).toEqual([id]);
  });

  contract(
    "only starts anew on 2 × quorum − 1 empty masters, which ignore a minority's log",
    async (testbed, expect) => {
      const first = await leaderOf(testbed, [startMaster(testbed, 1)]);
      await first.stop();
      const holder = startMaster(testbed, 1, { quorum: 2 });
      const empty = [2, 3].map((host) => startMaster(testbed, host, { quorum: 2 }));
      // A master with a log needs no quorum to report it.
      await untilRecovered(testbed, [holder]);
      await untilRecovered(testbed, empty, 0);
      await pause(retrySeconds * 1000);
      expect(await Promise.all(empty.map(recovered))).toEqual([0, 0]);
      expect(await holder.get<Metrics>("/metrics/snapshot")).not.toHaveProperty(["registrar/state_store_ms"]);
      empty.push(startMaster(testbed, 4, { quorum: 2 }));
      await untilRecovered(testbed, empty);
    },
  );

  contract("votes on each master that gets a copy of its directory", async (testbed, expect) => {
    const source = await leaderOf(testbed, [startMaster(testbed, 1)]);
    const id = await admitAgent(testbed, source);
    await source.stop();
    for (const host of [2, 3]) cpSync(logOf(testbed, 1), logOf(testbed, host), { recursive: true });
    const copies = [2, 3].map((host) => startMaster(testbed, host, { quorum: 2 }));
    expect(await agentsIn(testbed, copies)).toEqual([id]);
  });

  contract("can lose its quorum unnoticed, until the leader aborts in its next write", async (testbed, expect) => {
    const { masters, leader } = await startThree(testbed, { registry_store_timeout: "5secs" });
    await stopAll(masters.filter((master) => master !== leader));
    await pause(retrySeconds * 1000);
    expect(await leaderOf(testbed, [leader])).toBe(leader);
    startAgent(testbed, 11);
    expect(await exitOf(testbed, leader)).toBe("SIGABRT");
    expect(leader.output()).toContain("Failed to perform store within 5secs");
  });

  // There is no simulator of mesos-log.
  if (daemonsRoot !== undefined) {
    contract("starts on an even number of masters after `mesos-log initialize`", async (testbed, expect) => {
      for (const host of [1, 2]) {
        await testbed.lab.run("mkdir", "-p", logOf(testbed, host));
        const tool = testbed.start("mesos-log", ["mesos-log", "initialize", `--path=${logOf(testbed, host)}`]);
        expect(await exitOf(testbed, tool)).toBe(0);
      }
      const masters = [1, 2].map((host) => startMaster(testbed, host, { quorum: 2 }));
      expect(await agentsIn(testbed, masters)).toEqual([]);
    });
  }
});

/** On a busy host, a leader would otherwise remove a stopped agent from the registry, or abort without a quorum. */
function startMaster(testbed: Testbed, host: number, flags: Flags = {}): Server {
  return startPlainMaster(testbed, host, { max_agent_ping_timeouts: 1000, registry_fetch_timeout: "1hrs", ...flags });
}

async function startThree(testbed: Testbed, flags: Flags = {}): Promise<{ masters: Server[]; leader: Server }> {
  const masters = [1, 2, 3].map((host) => startMaster(testbed, host, { quorum: 2, ...flags }));
  await untilRecovered(testbed, masters);
  return { masters, leader: await leaderOf(testbed, masters) };
}

/** Three masters, of which `stale` was down while the agent `id` was admitted. */
async function withStaleStandby(
  testbed: Testbed,
): Promise<{ masters: Server[]; leader: Server; other: Server; stale: Server; id: string }> {
  const { masters, leader } = await startThree(testbed);
  const [other = leader, stale = leader] = masters.filter((master) => master !== leader);
  await stale.stop();
  const id = await admitAgent(testbed, leader);
  stale.start();
  await untilRecovered(testbed, [stale]);
  return { masters, leader, other, stale, id };
}

/** Writes to the registry. The agent stops afterward, so that only the log has its ID. */
async function admitAgent(testbed: Testbed, leader: Server): Promise<string> {
  const agent = startAgent(testbed, 11);
  const { id } = await listedAgent(testbed, leader, agent);
  await agent.stop();
  return id;
}

/** The IDs of the agents that the next leader reads from the registry. */
async function agentsIn(testbed: Testbed, masters: readonly Server[]): Promise<readonly string[]> {
  const leader = await leaderOf(testbed, masters);
  // The registrar reports its metrics just before the master lists the agents.
  await testbed.until("the recovery", () => /Recovered \d+ agents from the registry/.test(leader.output()));
  const { recovered_slaves: agents } = await testbed.until("the agents", () => leader.get<AgentList>("/master/slaves"));
  return agents.map(({ id }) => id);
}

async function recovered(master: Server): Promise<number | undefined> {
  return (await master.get<Metrics>("/metrics/snapshot"))?.["registrar/log/recovered"];
}

async function untilRecovered(testbed: Testbed, masters: readonly Server[], value = 1): Promise<void> {
  await testbed.until(`recovered = ${String(value)} on ${masters.map(({ name }) => name).join(", ")}`, async () => {
    // A master can abort if a quorum of its peers is recovering too. The init system would restart it. Each poll checks all
    // masters, because one can't recover while the others are down.
    for (const master of masters)
      if (master.ended() !== undefined && master.output().includes("highestNackProposal >= proposal")) master.start();
    return (await Promise.all(masters.map(recovered))).every((each) => each === value);
  });
}

async function stopAll(masters: readonly Server[]): Promise<void> {
  await Promise.all(masters.map((master) => master.stop()));
}

function hostOf({ address }: Server): number {
  return Number(address.split(".").at(-1));
}

function logOf({ folder }: Testbed, host: number): string {
  return join(folder, `master-${String(host)}`, "replicated_log");
}
