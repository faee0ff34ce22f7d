// What `mesosc check` finds in Compose files and units as people write them.
import { expect, test } from "vitest";
import { checkFiles, composeFile, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

const servers = "server.1=z1:2888:3888;2181 server.2=z2:2888:3888;2181 server.3=z3:2888:3888;2181";

/** Three services, in whose variables `@` stands for their number. `keys` are added to each. */
function ensemble(image: string, variables: Files, keys = ""): string {
  const services = Object.fromEntries(["z1", "z2", "z3"].map((name) => [name, variables]));
  const blocks = composeFile(image, services).split(/(?=^ {2}z\d:)/m);
  return blocks.map((block, number) => (number === 0 ? block : block.replaceAll("@", String(number)) + keys)).join("");
}

/** The distinct errors and warnings, without their places. */
async function codesIn(files: Files): Promise<readonly string[]> {
  const problems = (await problemsIn(files)).map((problem) => problem.replace(/ \S+$/, ""));
  return [...new Set(problems)].filter((problem) => !problem.includes("version-"));
}

test.each([
  ["a mirror", "registry.example.com/proxy/library/zookeeper:3.9", "", "error"],
  ["another owner's copy", "acme/zookeeper:3.9", "", "warning"],
  ["an unset variable", "${IMAGE}", "", "warning"],
  ["no tag", "zookeeper", "", "error"],
  ["a missing Dockerfile", "local", "    build: ./missing\n", "warning"],
  ["a custom entry point", "zookeeper:3.9", "    entrypoint: /custom.sh\n", "warning"],
])("checks the servers of an image with %s", async (_, image, keys, severity) => {
  const withId = (id: string): Files => ({ "c.yml": ensemble(image, { ZOO_MY_ID: id, ZOO_SERVERS: servers }, keys) });
  expect(await codesIn(withId("@"))).toEqual([]);
  expect(await codesIn(withId("1"))).toEqual([`${severity} myid-duplicate`]);
});

test.each(["env_file: missing.env", "command: /custom.sh", "build: ."])(
  "doesn't assume the image's defaults with %s",
  async (key) => {
    const variables = { ZOO_SERVERS: servers.replaceAll(";2181", "") };
    expect(await codesIn({ "c.yml": ensemble("zookeeper:3.9", variables, `    ${key}\n`) })).toEqual([]);
  },
);

test("a command that only writes the ID provides no client port", async () => {
  const command = "    command: sh -c 'hostname >/data/myid; zkServer.sh start-foreground'\n";
  const compose = ensemble("zookeeper:3.9", { ZOO_SERVERS: servers.replaceAll(";2181", "") }, command);
  expect(await codesIn({ "c.yml": compose })).toEqual(["error option-required"]);
});

test("reads a file that is mounted from a parent directory", async () => {
  const compose = ensemble("zookeeper:3.9", { ZOO_MY_ID: "@" }, "    volumes: [../conf/zoo.cfg:/conf/zoo.cfg]\n");
  const files = { "run/c.yml": compose, "conf/zoo.cfg": zooCfg(["z1", "z2", "z3", "z4"]) };
  expect((await problemsIn(files, ["run/c.yml"])).join()).toMatch(/ensemble-even conf\/zoo.cfg:10/);
});

test.each<[string, Files, readonly string[]]>([
  ["without anonymous logins", {}, ["error option-required"]],
  ["with authentication", { ZOO_ENABLE_AUTH: "yes" }, []],
  ["with an invalid option", { ALLOW_ANONYMOUS_LOGIN: "yes", ZOO_CFG_tickTime: "x" }, ["error wrong-type"]],
  [
    "with a misspelled variable",
    { ALLOW_ANONYMOUS_LOGIN: "yes", ZOO_TICKTIME: "3000" },
    ["warning environment-unknown"],
  ],
])("checks Bitnami's image %s", async (_, variables, expected) => {
  const zk = { BITNAMI_DEBUG: "true", ...variables };
  expect(await codesIn({ "c.yml": composeFile("bitnami/zookeeper:3.9", { zk }) })).toEqual(expected);
});

test("reports the variable of another image", async () => {
  const variables = {
    ALLOW_ANONYMOUS_LOGIN: "yes",
    ZOO_MY_ID: "@",
    ZOO_SERVERS: "z1:2888:3888,z2:2888:3888,z3:2888:3888",
  };
  expect(await codesIn({ "c.yml": ensemble("bitnami/zookeeper:3.9", variables) })).toContain(
    "warning environment-unknown",
  );
});

test.each<[string, Files, string, string | undefined]>([
  ["zookeeper:3.9", { JVMFLAGS: "-Xmx512m" }, "mem_limit: 128m", "warning 128m doesn't exceed the heap of 512 MB"],
  ["zookeeper:3.9", { JVMFLAGS: "-Xmx512m" }, "mem_limit: 1g", undefined],
  [
    "zookeeper:3.9",
    { TZ: "UTC" },
    "mem_limit: 512m",
    "information 512m doesn't exceed the image's default heap of 1000 MB",
  ],
  [
    "bitnami/zookeeper:3.9",
    { ALLOW_ANONYMOUS_LOGIN: "yes" },
    "mem_limit: 1g",
    "information 1g doesn't exceed the image's default heap of 1024 MB",
  ],
  ["confluentinc/cp-zookeeper:7.9.0", { ZOOKEEPER_CLIENT_PORT: "2181" }, "mem_limit: 900m", undefined],
  [
    "confluentinc/cp-zookeeper:7.9.0",
    { ZOOKEEPER_CLIENT_PORT: "2181" },
    "deploy:\n      resources:\n        limits:\n          memory: 256M",
    "information 256M doesn't exceed the image's default heap of 512 MB",
  ],
])("compares the heap of %s and %j with %j", async (image, zk, limit, expected) => {
  const { diagnostics } = await checkFiles({ "c.yml": `${composeFile(image, { zk })}    ${limit}\n` });
  const found = diagnostics.filter(({ code }) => /^(?:memory|directive)-/.test(code));
  expect(found.map(({ severity, message }) => message.replace("the memory limit of", severity))).toEqual(
    [expected ?? []].flat(),
  );
});

test("reports a service that it can't read", async () => {
  const text = `${composeFile("zookeeper:3.9", { a: { TZ: "UTC" } })}  b:\n    image: acme/zookeeper\n`;
  const { diagnostics } = await checkFiles({ "c.yml": text });
  expect(diagnostics.map(({ message }) => message).join()).toContain("the service b wasn't checked");
});

test.each([
  ["Type=simple", "start /opt/zk/conf/zoo.cfg >/dev/null &", true],
  ["User=zk", "start", true],
  ["Type=forking", "start-foreground", true],
  ["Type=forking", "start", false],
  ["RemainAfterExit=yes", "start", false],
  ["Type=simple", "start-foreground", false],
])("checks a unit beside a zoo.cfg with %s and zkServer.sh %s", async (directive, words, fails) => {
  const unit = `[Service]\n${directive}\nExecStart=/opt/zk/bin/zkServer.sh ${words}\n`;
  expect(await problemsIn({ "zoo.cfg": zooCfg(), "zk.service": unit })).toEqual(
    fails ? ["error directive-breaks-service zk.service:3"] : [],
  );
});

test("recognizes the variables of Mesos in a file with any name", async () => {
  const text = "MESOS_ZK=zk://a:2181,b:2181,c:2181/mesos\nMESOS_QUORUM=1\nMESOS_WORK_DIR=/var/lib/mesos\n";
  const files = Object.fromEntries([1, 2, 3].map((number) => [`m${number}/master.env`, text]));
  expect(await problemsIn(files)).toEqual(["error quorum-wrong m1/master.env:2"]);
});
