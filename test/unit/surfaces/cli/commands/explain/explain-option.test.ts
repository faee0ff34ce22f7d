// `mesosc explain` for daemons and options, and `--format json` for every kind of page.
import { expect, test } from "vitest";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";
import { mesosc } from "../../../../../helpers/cli.ts";

async function text(...words: string[]): Promise<string> {
  const { exitCode, results, messages } = await mesosc(["explain", ...words]);
  expect({ exitCode, messages }).toEqual({ exitCode: 0, messages: "" });
  return results;
}

async function json(...words: string[]): Promise<unknown> {
  return JSON.parse(await text(...words, "--format", "json")) as unknown;
}

test("an option has a page", async () => {
  expect(await text("mesos-master", "quorum")).toBe(`quorum: option of Mesos master

Number of masters that must agree on each change to the registry.

    type         a whole number, between 1 and 2147483647
    default      none
    mesosc sets  a majority of the masters
    versions     since 0.19.0
    environment  MESOS_QUORUM

Counts masters, not ZooKeeper servers.

If it is too small, the registry can silently split in two. If it is too large,
the replicated log is never initialized, and every leader exits after a minute.
`);
});

test("defaults and types are listed by version range", async () => {
  const page = await text("marathon", "gpu_scheduling_behavior");
  expect(page).toContain("    default      undefined (up to 1.7.236)\n                 restricted (since 1.8.180)\n");
  expect(page).toContain("    versions     1.5.7 to 1.5.15 and since 1.6.352\n");
  expect(page).toContain(
    "requires     enable_features = gpu_resources, if gpu_scheduling_behavior is restricted or unrestricted (up to 1.7.236)",
  );
});

test.each([
  [["mesos-master", "registry"], "conflicts with  registry_strict = true, if registry is in_memory (up to 0.28.3)"],
  [
    ["mesos-master", "registry_strict"],
    "conflicts with  registry = in_memory, if registry_strict is true (up to 0.28.3)",
  ],
  [["mesos-master", "agent_ping_timeout"], "alias         slave_ping_timeout, deprecated"],
  [["mesos-master", "roles"], "deprecated   since 0.27.0; roles no longer need to be listed"],
  [["mesos-agent", "work_dir"], "required     since 1.0.0"],
  [["marathon", "zk_session_timeout"], "default      1800000 ms (up to 0.11.1)"],
  [["zookeeper", "server.3"], "do not set  mesosc generates the server lines from the nodes"],
  [["zookeeper", "jute.maxbuffer"], "system property  jute.maxbuffer"],
  [["marathon", "event_subscriber", "--version", "1.5.0"], "event_subscriber: not available in Marathon 1.5.0"],
  [["mesos-master", "registry_strict", "--version", "1.0.0"], "registry_strict: option of Mesos master 1.0.0"],
  [["mesos-master", "--", "--quorum"], "quorum: option of Mesos master"],
  [["MESOS_QUORUM"], "quorum: option of Mesos master"],
  [["slave_ping_timeout"], "slave_ping_timeout: option of Mesos master"],
  [["mesos", "acls"], "acls: option of Mesos agent"],
  [["LIBPROCESS_IP6"], "LIBPROCESS_IP6: environment variable of Mesos agent"],
  [["hostname"], "  mesosc explain chronos hostname "],
])("explain %j prints %s", async (words, expected) => {
  expect(await text(...words)).toContain(expected);
});

test("the options of a version are listed", async () => {
  const list = await text("marathon", "--version", "1.5.0");
  expect(list).toMatch(/^Marathon 1\.5\.0: 103 options\n/);
  expect(list).toMatch(/^ {2}max_instances_per_offer +\S.*\(5\)$/m);
  expect(list).not.toContain("event_subscriber");
  expect(await text("marathon")).toMatch(/^ {2}event_subscriber .*\(deprecated; 0\.8\.0 to 1\.4\.13\)$/m);
});

test.each([
  [["mesos-master", "quorm"], "Mesos master has no option quorm\n  did you mean `mesosc explain mesos-master quorum`?"],
  [
    ["mesos-agent", "quorum"],
    "Mesos agent has no option quorum\n  Mesos master has this option: `mesosc explain mesos-master quorum`",
  ],
  [["mesos-mastr", "quorum"], "unknown daemon mesos-mastr\n  did you mean `mesos-master`?"],
  [
    ["no daemon prints this"],
    'unknown message "no daemon prints this"\n  mesosc can explain log messages from Chronos, M3s, Marathon, Mesos agent, mesos-compose, Mesos-DNS, Mesos master, ZooKeeper, and ZooKeeper\'s clients',
  ],
  [["marathn"], "unknown code, daemon or option marathn\n  did you mean `marathon`?"],
  [
    ["marathon", "--version", "1.9.101"],
    "Marathon has no version 1.9.101\n  closest versions: 1.9.100, 1.9.109, 1.9.81",
  ],
])("explain %j is a usage error", async (words, message) => {
  const outcome = await mesosc(["explain", ...words]);
  expect(outcome).toEqual({ exitCode: 2, results: "", messages: `mesosc: ${message}\n` });
});

test("a code, the list of codes, an option and a daemon are available as JSON", async () => {
  expect(await json("quorum-wrong")).toMatchObject({
    code: "quorum-wrong",
    severity: "error",
    bad: { "cluster.mesos": expect.any(String) as string },
  });
  expect(await json()).toMatchObject({
    codes: expect.arrayContaining([
      { code: "quorum-wrong", severity: "error", title: expect.any(String) as string },
    ]) as unknown[],
  });
  const newest = linkedBuiltinTargets().daemons.get("mesos-master")?.releases.at(-1);
  expect(await json("mesos-master", "role_sorter")).toMatchObject({
    options: [
      {
        program: "mesos-master",
        name: "role_sorter",
        default: [{ value: "drf", first: "1.4.2", last: newest }],
        releases: [
          { first: "1.4.2", last: "1.4.3" },
          { first: "1.5.2", last: "1.5.3" },
          { first: "1.6.1", last: newest },
        ],
        environment: "MESOS_ROLE_SORTER",
        aliases: [{ name: "user_sorter", deprecated: true }],
      },
    ],
  });
  expect(await json("chronos", "--version", "2.4.0")).toMatchObject({
    programs: [{ program: "chronos", release: "2.4.0" }],
  });
});

test("the side effects of an option are shown with their conditions", async () => {
  const oneLine = async (...words: string[]): Promise<string> => (await text(...words)).replaceAll(/\s+/g, " ");
  expect(await oneLine("zookeeper", "jute.maxbuffer")).toContain(
    "After a change, set `-Djute.maxbuffer` to the same value on all clients",
  );
  expect(await oneLine("mesos-agent", "containerizers")).toContain(
    "If the value contains `docker`, unless `executor_registration_timeout` is set, `containerizers` gives each task only one minute",
  );
  expect(await oneLine("mesos-agent", "cgroups_root")).toContain(
    "Changing the root cgroup: agents can neither limit nor kill containers that are already running. Keep the old value, or allow the change",
  );
});

test.each([
  ["heap", "jvm { heap = … }"],
  ["service.open_files", "service { open_files = … }"],
  ["ensemble.tickTime", "tickTime: option of ZooKeeper"],
  ["chronos.user", "user: option of Chronos"],
  ["user", "user: mesosc setting"],
  ["release", "version = …"],
  ["id", "ids = …"],
  ["switched off", "switched off: mesosc setting"],
  ["environment TZ", "environment: mesosc section"],
  ["environment LIBPROCESS_SSL_ENABLED", "Enable TLS"],
  ["resources.cpus(web)", "resources: option of"],
  ["attributes.rack", "attributes: option of"],
  ["zookeeper.ssl.keyStore.location", "ssl.keyStore.location: option of ZooKeeper"],
])("%s is accepted as written", async (name, page) => {
  expect(await text(name)).toContain(page);
});

test.each([
  ["agents credential", "credential: option of Mesos agent"],
  ["master quorum", "quorum: option of Mesos master"],
  ["zookeeper jvm", "jvm: mesosc section"],
  ["Failed to perform fetch within 1mins", "quorum-wrong"],
  [
    "java.security.auth.login.config",
    "unless `authProvider.N` is set or `quorum.auth.enableSasl` is `true`: clients can",
  ],
  ["authProvider.sasl", "if the value is `org.apache.zookeeper.server.auth.X509AuthenticationProvider`, unless"],
  ["authProvider.sasl", "If the class doesn't exist, the server only logs a warning"],
  ["admin.serverAddress", "  the admin server is disabled unless"],
  ["packaging", "ZooKeeper: "],
  ["os", "debian12"],
  ["heap", "a size such as 512MB"],
  ["restart_delay", "default  20s"],
  ["stop_timeout", "default  30s"],
  ["srvr", "4lw.commands.whitelist"],
  ["autopurge.purgeInterval", "or a number of hours"],
  ["identity-changed", "\n    curl MASTER:5050/api/v1"],
])("explain %s, without quotes, prints %j", async (words, text) => {
  expect((await mesosc(["explain", ...words.split(" ")])).results).toContain(text);
});

test.each(["user", "version"])("the JSON for `%s` has both the setting and the options of that name", async (name) => {
  const { results } = await mesosc(["explain", name, "--format", "json"]);
  expect(JSON.parse(results)).toMatchObject({
    word: name,
    options: expect.arrayContaining([expect.objectContaining({ name })]),
  });
});

test("Marathon's `zk` shows a reference with credentials, and states a risk of adjacent versions once", async () => {
  const { results } = await mesosc(["explain", "marathon", "zk"]);
  expect(results).toContain('"marathon:${password}@main/marathon"');
  expect(results.match(/if the password contains `@`/g)).toHaveLength(1);
});
