// The behavior of Marathon that mesosc relies on.
import { contractVersions } from "../simulators/real-daemons.ts";
import {
  addOpens,
  httpsFlags,
  onJava17,
  runApp,
  runningTask,
  startLeader,
  startMarathon,
  taskProcesses,
  untilPong,
  type AppTask,
  type CheckResult,
} from "./frameworks.ts";
import { exitOf, listedFramework, startAgent } from "./mesos.ts";
import { describeContract } from "./testbed.ts";

const hasResult = ({ lastSuccess, lastFailure }: CheckResult): boolean => Boolean(lastSuccess ?? lastFailure);

describeContract("Marathon", (contract) => {
  contract("reports typed settings, and the master lists its leader", async (testbed, expect) => {
    const master = await startLeader(testbed);
    const marathon = startMarathon(testbed, 21, { launch_tokens: 50, enable_features: "task_killing" });
    const { id } = await listedFramework(testbed, master, "marathon");
    const listed = {
      id,
      name: "marathon",
      hostname: marathon.address,
      active: true,
      connected: true,
      pid: expect.stringContaining(`@${marathon.address}:`) as string,
    };
    expect(await master.get("/master/state-summary")).toMatchObject({ frameworks: [{ ...listed, TASK_RUNNING: 0 }] });
    expect(await master.get("/master/frameworks")).toMatchObject({
      frameworks: [{ ...listed, user: "root", failover_timeout: 604_800, tasks: [] }],
    });
    await untilPong(testbed, marathon);
    expect(await marathon.get("/v2/leader")).toEqual({ leader: `${marathon.address}:8080` });
    expect(await marathon.get("/v2/info")).toMatchObject({
      version: contractVersions.marathon,
      marathon_config: {
        checkpoint: true,
        features: ["task_killing"],
        launch_token: 50,
        leader_proxy_read_timeout_ms: 10_000,
        mesos_role: "*",
        mesos_user: "root",
        new_group_enforce_role: "Off",
        webui_url: null,
      },
      zookeeper_config: { zk_session_timeout: 20_000 },
      http_config: { http_port: 8080, https_port: 8443 },
    });

    await marathon.stop();
    expect(await listedFramework(testbed, master, "marathon", ({ active }) => !active)).toMatchObject({
      id,
      connected: false,
    });
  });

  contract("alone has the results of its HTTP checks, and none during their grace period", async (testbed, expect) => {
    const master = await startLeader(testbed);
    startAgent(testbed, 11);
    const marathon = startMarathon(testbed, 21);
    await untilPong(testbed, marathon);
    // The agent's own port passes the check.
    const checks = { passing: [5051, 0], failing: [1, 0], starting: [1, 3000] };
    for (const [name, [port, gracePeriodSeconds]] of Object.entries(checks)) {
      const check = {
        protocol: "HTTP",
        path: "/health",
        intervalSeconds: 2,
        timeoutSeconds: 1,
        maxConsecutiveFailures: 0,
      };
      const healthChecks = [{ ...check, port, gracePeriodSeconds }];
      const json = { id: `/shop/${name}`, cmd: "exec sleep 9999", cpus: 0.1, mem: 32, healthChecks };
      await testbed.until("an app", async () => (await marathon.request("/v2/apps", { json })).status === 201);
    }
    const tasks = await testbed.until("the results", async () => {
      const reply = await marathon.get<{ readonly apps: readonly { readonly tasks: readonly AppTask[] }[] }>(
        "/v2/apps?embed=apps.tasks",
      );
      const running = (reply?.apps ?? []).flatMap((app) => app.tasks).filter(({ state }) => state === "TASK_RUNNING");
      const checked = running.filter(({ healthCheckResults = [] }) => healthCheckResults.some(hasResult));
      return running.length === 3 && checked.length === 2 && running.toSorted((a, b) => a.id.localeCompare(b.id));
    });
    const results = tasks.map(({ healthCheckResults = [] }) => healthCheckResults.filter(hasResult));
    expect(results).toMatchObject([[{ alive: false }], [{ alive: true }], []]);
    expect((results[1]?.[0]?.lastSuccess ?? "") >= (tasks[1]?.startedAt ?? "9")).toBe(true);
    const { body } = await master.request("/frameworks");
    for (const { id } of tasks) expect(body).toContain(`"id":"${id}"`);
    expect(body).toContain('"name":"failing.shop"');
    expect(body).not.toMatch(/"healthy"|"health_check"/);
    expect(await marathon.get("/v2/pods/::status")).toEqual([]);
  });

  contract("exits with 101 when its ZooKeeper connection drops, also as a standby", async (testbed, expect) => {
    await startLeader(testbed);
    const zooKeeper = await testbed.startZooKeeper(testbed.address(9));
    const instances = [21, 22].map((host) =>
      startMarathon(testbed, host, { zk: `zk://${testbed.address(9)}:2181/marathon` }),
    );
    for (const instance of instances) await untilPong(testbed, instance);
    await zooKeeper.stop();
    const codes = await Promise.all(instances.map((instance) => exitOf(testbed, instance)));
    // The leader also loses its leadership, and exits with 103 if it handles that event first (CuratorElectionStream.scala).
    expect(codes.toSorted()).toEqual([101, expect.toBeOneOf([101, 103])]);
  });

  contract(
    "exits with 103 when another master is elected, and its standby takes over the tasks",
    async (testbed, expect) => {
      const master = await startLeader(testbed);
      startAgent(testbed, 11);
      const leader = startMarathon(testbed, 21);
      const pid = await runApp(testbed, leader);
      const task = await runningTask(testbed, leader);
      const { id } = await listedFramework(testbed, master, "marathon");
      const standby = startMarathon(testbed, 22);
      await untilPong(testbed, standby);

      await master.stop();
      master.start();
      expect(await exitOf(testbed, leader)).toBe(103);
      const listed = await listedFramework(
        testbed,
        master,
        "marathon",
        (model) => model.active && model.hostname === standby.address && model.TASK_RUNNING > 0,
      );
      expect(listed).toMatchObject({ id, TASK_RUNNING: 1 });
      expect(await master.get("/frameworks")).toMatchObject({
        frameworks: [{ tasks: [{ id: task.id, name: "web", slave_id: task.slaveId, state: "TASK_RUNNING" }] }],
      });
      expect((await runningTask(testbed, standby)).id).toBe(task.id);
      expect(await taskProcesses(testbed)).toEqual([pid]);
    },
  );

  contract(
    "answers /ping without a master, and exits with 103 after the missed heartbeats",
    async (testbed, expect) => {
      const marathon = startMarathon(testbed, 21, { mesos_heartbeat_interval: 2000 });
      await untilPong(testbed, marathon);
      expect(await exitOf(testbed, marathon)).toBe(103);
    },
  );

  contract("exits with 106 when the master rejects its role", async (testbed, expect) => {
    await startLeader(testbed, { roles: "web" });
    expect(await exitOf(testbed, startMarathon(testbed, 21, { mesos_role: "batch" }))).toBe(106);
  });

  contract(
    "with another mesos_user is healthy as a standby, and exits with 106 when elected",
    async (testbed, expect) => {
      const master = await startLeader(testbed);
      const leader = startMarathon(testbed, 21);
      await listedFramework(testbed, master, "marathon");
      const standby = startMarathon(testbed, 22, { mesos_user: "nobody" });
      await untilPong(testbed, standby);
      await leader.stop();
      expect(await exitOf(testbed, standby)).toBe(106);
      expect(standby.output()).toContain("Updating 'FrameworkInfo.user' is unsupported");
    },
  );

  contract(
    "requires --add-opens on Java 17, which Java 8 rejects except in JDK_JAVA_OPTIONS",
    async (testbed, expect) => {
      const plain = startMarathon(testbed, 21, {}, onJava17);
      expect(await exitOf(testbed, plain)).toBe(107);
      expect(plain.output()).toContain("InaccessibleObjectException: Unable to make protected final java.lang.Class");
      const rejected = startMarathon(testbed, 21, {}, { JAVA_OPTS: addOpens });
      expect(await exitOf(testbed, rejected)).toBe(1);
      expect(rejected.output()).toContain(`Unrecognized option: ${addOpens}`);

      const master = await startLeader(testbed);
      startMarathon(testbed, 22, {}, { ...onJava17, JDK_JAVA_OPTIONS: addOpens });
      await listedFramework(testbed, master, "marathon");
      await untilPong(testbed, startMarathon(testbed, 23, {}, { JDK_JAVA_OPTIONS: addOpens }));
    },
  );

  contract(
    "as a standby checks its own http_credentials, then forwards with the same header",
    async (testbed, expect) => {
      await startLeader(testbed);
      const leader = startMarathon(testbed, 21, { http_credentials: "ops:old" });
      await untilPong(testbed, leader, "ops:old");
      expect((await leader.request("/ping")).status).toBe(401);
      const open = startMarathon(testbed, 22);
      const changed = startMarathon(testbed, 23, { http_credentials: "ops:new" });
      await untilPong(testbed, open, "ops:old");
      expect((await open.request("/ping")).status).toBe(401);
      expect(await open.get("/v2/leader", "ops:old")).toEqual({ leader: `${leader.address}:8080` });
      await testbed.until(
        "the leader's refusal",
        async () => (await changed.request("/ping", { credentials: "ops:new" })).status === 401,
      );
      expect((await changed.request("/ping", { credentials: "ops:old" })).status).toBe(401);

      await leader.stop("SIGKILL");
      expect((await open.request("/ping")).status).toBe(502);
    },
  );

  contract("with disable_http forwards over HTTPS, and fails while its leader speaks HTTP", async (testbed, expect) => {
    await startLeader(testbed);
    const plain = startMarathon(testbed, 21);
    await untilPong(testbed, plain);
    const secure = startMarathon(testbed, 22, { ...(await httpsFlags(testbed, 22)), disable_http: true });
    await testbed.until("a failed forward", async () => (await secure.request("/ping")).status === 500);
    expect((await testbed.request(`http://${secure.address}:8080/ping`)).status).toBe(0);

    await plain.stop();
    await untilPong(testbed, secure);
    expect(await secure.get("/v2/leader")).toEqual({ leader: `${secure.address}:8443` });
    plain.start();
    const status = await testbed.until("the old leader's return", async () => {
      const reply = await plain.request("/ping");
      return reply.status !== 0 && !reply.body.includes("Could not determine the current leader") && reply.status;
    });
    expect([500, 502]).toContain(status);
    await plain.stop();
    await untilPong(testbed, startMarathon(testbed, 21, { ...(await httpsFlags(testbed, 21)), disable_http: true }));
  });
});
