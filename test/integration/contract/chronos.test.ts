// The behavior of Chronos that mesosc relies on.
import { setTimeout as pause } from "node:timers/promises";
import {
  addOpens,
  onJava17,
  startChronos,
  startLeader,
  taskCommand,
  taskProcesses,
  untilPong,
  untilProcesses,
} from "./frameworks.ts";
import { exitOf, listedFramework, startAgent, type Server } from "./mesos.ts";
import { describeContract, type Testbed } from "./testbed.ts";

/** Adds a job that starts now. Resolves with the PIDs of the running tasks. */
async function runJob(testbed: Testbed, chronos: Server): Promise<readonly string[]> {
  await untilPong(testbed, chronos);
  const json = { name: "report", command: `exec ${taskCommand(testbed)}`, schedule: "R1//PT24H" };
  await testbed.until(
    "the creation of the job",
    async () => (await chronos.request("/v1/scheduler/iso8601", { json })).status === 204,
  );
  return untilProcesses(testbed, 1);
}

describeContract("Chronos", (contract) => {
  contract("answers /ping without a master, and a standby forwards to the leader", async (testbed, expect) => {
    const leader = startChronos(testbed, 21);
    await untilPong(testbed, leader);
    const standby = startChronos(testbed, 22);
    await untilPong(testbed, standby);
    for (const instance of [leader, standby])
      expect(await instance.get("/v1/scheduler/leader")).toEqual({ leader: `${leader.address}:8080` });
    await leader.stop("SIGKILL");
    expect((await standby.request("/ping")).status).toBe(500);
  });

  contract("exits on Java 17: at once, or after its election with --add-opens", async (testbed, expect) => {
    const master = await startLeader(testbed);
    const plain = startChronos(testbed, 21, {}, onJava17);
    expect(await exitOf(testbed, plain)).toBe(1);
    expect(plain.output()).toContain("InaccessibleObjectException");
    const opened = startChronos(testbed, 22, {}, { ...onJava17, JDK_JAVA_OPTIONS: addOpens });
    expect(await exitOf(testbed, opened)).toBe(1);
    expect(opened.output()).toContain("ClassNotFoundException: javax.xml.bind.JAXBContext");
    await listedFramework(testbed, master, "chronos", ({ active }) => !active);
  });

  contract(
    "keeps its tasks when a standby takes over, and keeps running when another master is elected",
    async (testbed, expect) => {
      const master = await startLeader(testbed);
      startAgent(testbed, 11);
      const leader = startChronos(testbed, 21);
      const { id } = await listedFramework(testbed, master, "chronos");
      const pids = await runJob(testbed, leader);
      const standby = startChronos(testbed, 22);
      await untilPong(testbed, standby);
      await leader.stop();
      const takeover = () =>
        listedFramework(
          testbed,
          master,
          "chronos",
          (model) => model.active && model.hostname === standby.address && model.TASK_RUNNING > 0,
        );
      expect((await takeover()).id).toBe(id);
      await master.stop();
      master.start();
      expect((await takeover()).id).toBe(id);
      expect(await taskProcesses(testbed)).toEqual(expect.arrayContaining([...pids]));
    },
  );

  contract("loses its tasks after failover_timeout, and the master then rejects its ID", async (testbed, expect) => {
    const master = await startLeader(testbed);
    startAgent(testbed, 11);
    const chronos = startChronos(testbed, 21, { failover_timeout: 2 });
    const { id } = await listedFramework(testbed, master, "chronos");
    await runJob(testbed, chronos);
    await chronos.stop();
    await untilProcesses(testbed, 0);
    expect(await master.get("/master/frameworks")).toMatchObject({ frameworks: [], completed_frameworks: [{ id }] });
    chronos.start();
    expect(await exitOf(testbed, chronos)).toBe(1);
    expect(chronos.output()).toContain("Framework has been removed");
  });

  contract("stays listed as active while ZooKeeper is down, and then subscribes or stalls", async (testbed, expect) => {
    const master = await startLeader(testbed);
    const zooKeeper = await testbed.startZooKeeper(testbed.address(9));
    const chronos = startChronos(testbed, 21, { zk_hosts: `${testbed.address(9)}:2181` });
    const { id, pid } = await listedFramework(testbed, master, "chronos");
    await untilPong(testbed, chronos);
    await zooKeeper.stop();
    await pause(3000);
    expect(await master.get("/master/state-summary")).toMatchObject({ frameworks: [{ pid, active: true }] });
    const restart = Date.now() / 1000;
    const registeredAgain = {
      frameworks: [{ reregistered_time: expect.toSatisfy((time: number) => time > restart) as number }],
    };
    zooKeeper.start();
    // A race in Chronos; see its messages.yaml. mesosc recognizes it by the time of the registration, and advises a restart.
    const hasStalled = (): boolean => chronos.output().includes("FrameworkIdUtil.fetch");
    await listedFramework(testbed, master, "chronos", (model) => model.pid !== pid || hasStalled());
    if (hasStalled()) {
      await untilPong(testbed, chronos);
      const listed = await master.get("/master/frameworks");
      expect(listed).toMatchObject({ frameworks: [{ pid, active: true }] });
      expect(listed).not.toMatchObject(registeredAgain);
      await chronos.stop();
      chronos.start();
    }
    expect(await listedFramework(testbed, master, "chronos", (model) => model.pid !== pid)).toMatchObject({
      id,
      active: true,
    });
    expect(await master.get("/master/frameworks")).toMatchObject(registeredAgain);
    expect(chronos.ended()).toBeUndefined();
  });
});
