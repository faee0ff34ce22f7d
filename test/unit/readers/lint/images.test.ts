// Checks containers against what the scripts of each tag read, require and keep.
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { checkFiles, composeFile, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

function single(image: string, variables: Files, keys = ""): Files {
  return { "compose.yaml": composeFile(image, { zk1: variables }) + keys };
}

function trio(image: string, variables: (id: number) => Files): Files {
  return { "compose.yaml": composeFile(image, { zk1: variables(1), zk2: variables(2), zk3: variables(3) }) };
}

/** The distinct errors and warnings, each as `error option-required: message; help`. */
async function report(files: Files, ...words: readonly string[]): Promise<readonly string[]> {
  const { diagnostics } = await checkFiles(files, [".", ...words]);
  const problems = diagnostics.filter(({ severity }) => severity !== "information");
  return [...new Set(problems.map(({ severity, code, message, help }) => `${severity} ${code}: ${message}; ${help}`))];
}

async function expectOnly(files: Files, expected: RegExp | undefined, ...words: readonly string[]): Promise<void> {
  expect(await report(files, ...words)).toEqual(expected === undefined ? [] : [expect.stringMatching(expected)]);
}

const lines = "server.1=zk1:2888:3888 server.2=zk2:2888:3888 server.3=zk3:2888:3888";
const entries = ["zk1:2888:3888", "zk2:2888:3888", "zk3:2888:3888"];
const anonymous = { ALLOW_ANONYMOUS_LOGIN: '"yes"' };
const port = { ZOOKEEPER_CLIENT_PORT: "2181" };
const confluent = "confluentinc/cp-zookeeper";
const bitnami = "bitnamilegacy/zookeeper";

describe("the variables that a tag reads", () => {
  test.each<[string, Files, RegExp | undefined]>([
    [
      `${confluent}:7.9.2`,
      { ...port, ZOOKEEPER_4LW_COMMANDS_WHITELIST: "ruok" },
      /^warning .* ignores .*set `-Dzookeeper.4lw.commands.whitelist=ruok` in `KAFKA_OPTS`$/,
    ],
    [`${confluent}:7.9.2`, { ...port, KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=ruok" }, undefined],
    [`${confluent}:7.9.2`, { ...port, ZOOKEEPER_RECONFIG_ENABLED: '"true"' }, /a mounted copy of `\/etc\/confluent/],
    [
      `${confluent}:5.4.3`,
      { ...port, ZOOKEEPER_ADMIN_SERVER_PORT: "8090" },
      /such as `confluentinc\/cp-zookeeper:5\.5/,
    ],
    [`${confluent}:5.5.0`, { ...port, ZOOKEEPER_ADMIN_SERVER_PORT: "8090" }, undefined],
    ["zookeeper:3.6.0", { ZOO_CFG_EXTRA: "snapCount=5000" }, /^warning .*such as `zookeeper:3.6.1`/],
    ["zookeeper:3.4.14", { ZOO_CFG_EXTRA: "snapCount=5000" }, undefined],
    ["zookeeper:3.4.13", { ZOO_PORT: "2182" }, undefined],
    ["zookeeper:3.4.14", { ZOO_PORT: "2182" }, /^warning .* ignores `ZOO_PORT`/],
    ["zookeeper:3.4.14", { ZOO_PORT: "2181" }, undefined],
    [`${bitnami}:3.6.2`, { ...anonymous, ZOO_CFG_snapCount: "5000" }, /^warning .* ignores `ZOO_CFG_snapCount`/],
    [`${bitnami}:3.8.4`, { ...anonymous, ZOO_CFG_snapCount: "5000" }, undefined],
  ])("%s with %o", (image, variables, expected) => expectOnly(single(image, variables), expected));

  test("the finding is at the ignored variable", async () => {
    const files = single("zookeeper:3.9.4", { ZOO_PORT: "2182" });
    expect(await problemsIn(files)).toEqual(["warning environment-unknown compose.yaml:5"]);
  });

  test("the help for a missing port doesn't name a variable that the tag ignores", async () => {
    const variables = (id: number): Files => ({
      ZOO_MY_ID: `${id}`,
      ZOO_SERVERS: lines,
      ZOO_CFG_EXTRA: "clientPort=2181",
    });
    expect(await report(trio("zookeeper:3.5.7", variables))).toContain(
      "error option-required: the server has no port for clients; end the server's own line with `;2181`",
    );
    await expectOnly(trio("zookeeper:3.5.8", variables), undefined);
  });

  test("a mounted file overrides the variables", async () => {
    const files = single("zookeeper:3.9.4", { ZOO_TICK_TIME: "3000" }, "    volumes: [./zoo.cfg:/conf/zoo.cfg]\n");
    const mounted = zooCfg([]).replace("/var/lib/zookeeper", "/data");
    await expectOnly({ ...files, "zoo.cfg": mounted }, /^warning .*because its configuration file is mounted/);
  });

  test.each<[string, Files, string]>([
    [`${confluent}:7.9.2`, { ...port, ZOOKEEPER_4LW_COMMANDS_WHITELIST: "ruok" }, "ruok"],
    ["zookeeper:3.5.7", { ZOO_CFG_EXTRA: "snapCount=5000" }, "5000"],
    [`${bitnami}:3.8.4`, anonymous, "enableServer = false"],
  ])("import of %s leaves out what has no effect", async (image, variables, absent) => {
    const { results } = await mesosc(["import", "."], { folder: temporaryFolder(single(image, variables)) });
    expect(results).toContain("zookeeper");
    expect(results.replaceAll(/ +/g, " ").replaceAll(/# TODO: servers reject.*/g, "")).not.toContain(absent);
  });

  test("Bitnami's former name is reported only for Docker Hub", async () => {
    const helpFor = async (image: string): Promise<string> =>
      (await checkFiles(single(image, anonymous))).diagnostics.map(({ help }) => help).join("\n");
    expect(await helpFor("docker.io/bitnami/zookeeper:3.9")).toContain("`bitnamilegacy/zookeeper:3.9`");
    expect(await helpFor("mirror.example.com/bitnami/zookeeper:3.9")).not.toContain("bitnamilegacy");
  });
});

describe("a tag without a version", () => {
  const files = (image: string): Files => trio(image, (id) => ({ ZOO_MY_ID: `${id}`, ZOO_SERVERS: lines }));

  test("a digest gives a warning", async () => {
    const { diagnostics } = await checkFiles(files(`zookeeper@sha256:${"ab".repeat(32)}`));
    expect(diagnostics.filter(({ code }) => code === "option-required")).toMatchObject([
      { severity: "warning", message: expect.stringContaining("ZooKeeper 3.5.0 or later") },
    ]);
  });

  test.each([
    ["zookeeper", /^error option-required: the server has no port for clients; set/],
    ["zookeeper:latest", /^error option-required: the server has no port for clients; set/],
  ])("%s", async (image, expected) => {
    await expectOnly(files(image), expected);
    await expectOnly(files(image), undefined, "--as", "zookeeper=3.4.14");
    await expectOnly(files(image), /^error .*end the server's own line/, "--as", "zookeeper=3.5.7");
    await expectOnly(files(image), /^error .*ZOO_CFG_EXTRA/, "--as", "zookeeper=3.9.4");
  });
});

describe("the conditions of the start scripts", () => {
  const secure = { ZOOKEEPER_SECURE_CLIENT_PORT: "2182" };
  test.each<[string, Files, RegExp | undefined]>([
    [`${confluent}:7.4.0`, { ZOOKEEPER_TICK_TIME: "2000" }, /^error .*exits at once.*`ZOOKEEPER_CLIENT_PORT: 2181`/],
    [`${confluent}:7.4.0`, { ZOOKEEPER_CLIENT_PORT: "" }, undefined],
    [`${confluent}:7.4.0`, { ...port, ZOOKEEPER_TICK_TIME: '""' }, /^error .*writes `tickTime=`/],
    ["zookeeper:3.9.4", { ZOO_STANDALONE_ENABLED: '""' }, /^error .*writes `standaloneEnabled=`/],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_TLS_CLIENT_AUTH: "NEED" }, undefined],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_TICK_TIME: '""' }, undefined],
    [`${bitnami}:3.9`, { ZOO_TICK_TIME: "2000" }, /^error .*ALLOW_ANONYMOUS_LOGIN/],
    [`${bitnami}:3.9`, { ALLOW_ANONYMOUS_LOGIN_FILE: "/run/secrets/login" }, undefined],
    ["example.com/bitnami/zookeeper:3.9.4", { ZOO_TICK_TIME: "2000" }, undefined],
    ["example.com/bitnami/zookeeper:3.9.4", { ZOO_ENABLE_AUTH: '"yes"' }, /^error .*`ZOO_FIPS_MODE: "no"`/],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_PORT_NUMBER: "7000" }, /^error .*are both 7000/],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_SERVER_USERS: "a,b", ZOO_SERVER_PASSWORDS_FILE: "/p" }, undefined],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_SERVER_USERS: "a,b" }, /^error .*numbers of entries, 2 and 0/],
    [`${bitnami}:3.9`, { ...anonymous, ZOO_TLS_CLIENT_AUTH: "always" }, /^error .*`none`, `want` or `need`/],
    [
      `${bitnami}:3.9`,
      { ...anonymous, ZOO_ENABLE_QUORUM_AUTH: '"yes"' },
      /^error .*requires `ZOO_QUORUM_LEARNER_USER`/,
    ],
  ])("%s with %o", (image, variables, expected) => expectOnly(single(image, variables), expected));

  test("only later tags of Confluent's image start with a secure port alone", async () => {
    const exits = expect.stringContaining("exits at once") as string;
    expect(await report(single(`${confluent}:7.0.1`, secure))).toContainEqual(exits);
    expect(await report(single(`${confluent}:7.0.2`, secure))).not.toContainEqual(exits);
  });
});

describe("the list of servers", () => {
  const onLines = (separator: string): string => `|\n        ${entries.join(`${separator}\n        `)}`;
  test.each<[string, string, RegExp | undefined]>([
    ["3.6.3", onLines(","), /^error .*only the first line .* 1 of the 3 servers/],
    ["3.6.3", onLines(",").replace("|", ">-"), undefined],
    ["3.9", "zk1:2888,zk2:2888,zk3:2888", /^error .*rejects the entry `zk1:2888`/],
    ["3.9", `${entries.join(",")}::3`, /^error .*no valid one for `zk1:2888:3888`/],
    ["3.6.0", entries.map((each, index) => `${each}::${index + 1}`).join(","), /^error .*rejects the entry/],
    ["3.6.1", entries.map((each, index) => `${each}::${index}`).join(","), /^error .*without the digit 0/],
    ["3.6.1", entries.map((each, index) => `${each}::${index + 1}`).join(","), undefined],
  ])("Bitnami %s with %j", (tag, list, expected) =>
    expectOnly(
      trio(`${bitnami}:${tag}`, (id) => ({ ...anonymous, ZOO_SERVER_ID: `${id}`, ZOO_SERVERS: list })),
      expected,
    ),
  );

  test("a semicolon before the official image's separator is harmless", async () => {
    const list = `${lines.replaceAll(" ", ";2181; ")};2181`;
    await expectOnly(
      trio("zookeeper:3.9.4", (id) => ({ ZOO_MY_ID: `${id}`, ZOO_SERVERS: list })),
      undefined,
    );
  });

  test.each([`${entries.join(";")};`, onLines(";"), onLines("")])("Confluent with %j", (list) =>
    expectOnly(
      trio(`${confluent}:7.4.0`, (id) => ({ ...port, ZOOKEEPER_SERVER_ID: `${id}`, ZOOKEEPER_SERVERS: list })),
      /^error .*write the list on one line/,
    ),
  );
});

describe("help for a server that has started before", () => {
  test("Bitnami's list gets the IDs", async () => {
    const files = (list: string): Files =>
      trio(`${bitnami}:3.9`, (id) => ({ ...anonymous, ZOO_SERVER_ID: `${id}0`, ZOO_SERVERS: list }));
    const numbered = "zk1:2888:3888::10,zk2:2888:3888::20,zk3:2888:3888::30";
    const advice = expect.stringContaining(`\`ZOO_SERVERS: ${numbered}\``) as string;
    expect(await report(files(entries.join(",")))).toEqual([advice, advice, advice]);
    await expectOnly(files(numbered), undefined);
  });

  test("only an image that keeps `myid` needs it changed", async () => {
    const ids = ["", "1", "2", "2"];
    const official = trio("zookeeper:3.4.14", (id) => ({ ZOO_MY_ID: `${ids[id]}`, ZOO_SERVERS: lines }));
    await expectOnly(official, /also write 3 into `\/data\/myid`/);
    const variables = { ...port, ZOOKEEPER_SERVERS: entries.join(";") };
    const rewriting = trio(`${confluent}:7.4.0`, (id) => ({ ...variables, ZOOKEEPER_SERVER_ID: `${ids[id]}` }));
    await expectOnly(rewriting, /which no other server has$/);
  });

  test("an empty ID is Bitnami's default", async () => {
    const variables = { ...anonymous, ZOO_SERVERS: entries.join(",") };
    const files = trio(`${bitnami}:3.9`, (id) => ({ ...variables, ZOO_SERVER_ID: id === 3 ? '""' : `${id}` }));
    await expectOnly(files, /^error myid-wrong: zk3 has the image's default server ID, 1/);
  });

  test("a volume keeps the first zoo.cfg", async () => {
    const keys = "    volumes: [conf:/conf]\nvolumes: { conf: {} }\n";
    const files = single("zookeeper:3.9.4", { ZOO_SERVERS: "server.1=zk1:2888:3888" }, keys);
    await expectOnly(files, /and delete `\/conf\/zoo.cfg` from its volume/);
  });
});

describe("Mesos and its frameworks", () => {
  const agent = "mesosphere/mesos-slave:1.7.1";
  const workDir = { MESOS_WORK_DIR: "/var/lib/mesos" };
  const zk = { MESOS_ZK: "zk://10.0.0.1:2181/mesos" };
  test.each<[string, Files, string, string | undefined]>([
    [agent, workDir, "", "MESOS_MASTER"],
    [agent, { MESOS_MASTER: "10.0.0.1:5050" }, "", "MESOS_WORK_DIR"],
    [agent, workDir, "    command: --master=10.0.0.1:5050\n", undefined],
    [agent, workDir, "    command: ${ARGUMENTS}\n", undefined],
    [agent, workDir, "    env_file: missing.env\n", undefined],
    [agent, { ...workDir, MESOS_MASTER: "" }, "", undefined],
    ["acme/mesos-slave:1.7.1", workDir, "", undefined],
    ["mesosphere/mesos-master:1.7.1", { ...workDir, ...zk }, "    command: --cluster=a\n", "--quorum"],
    ["mesosphere/mesos-master:1.7.1", zk, "", undefined],
    ["mesosphere/marathon:v1.8.222", { MARATHON_ZK: "zk://10.0.0.1:2181/marathon" }, "", "MARATHON_MASTER"],
  ])("%s with %o and %j", async (image, variables, keys, missing) => {
    const required = (await report(single(image, variables, keys))).filter((each) => each.includes("option-required"));
    expect(required).toEqual(missing === undefined ? [] : [expect.stringMatching(`^error .*without \`${missing}\``)]);
  });

  test("Marathon exits on an unknown variable, and the suggestion exists in its version", async () => {
    const files = { "etc/default/marathon": "MARATHON_MASTER=zk://z:2181/mesos\nMARATHON_ZK_HOST=z:2181\n" };
    const { diagnostics } = await checkFiles(files, [".", "--as", "marathon=0.13.0"]);
    expect(diagnostics).toMatchObject([
      { severity: "error", code: "option-unknown", label: "did you mean `MARATHON_ZK`?" },
    ]);
  });
});

const minimalVariables = {
  zookeeper: {},
  "bitnamilegacy/zookeeper": { ALLOW_ANONYMOUS_LOGIN: "yes" },
  "confluentinc/cp-zookeeper": { ZOOKEEPER_CLIENT_PORT: "2181" },
  "wurstmeister/zookeeper": {},
};

test.each(Object.entries(minimalVariables))(
  "the defaults of %s get no warning without a version",
  async (name, variables) => {
    for (const suffix of ["", ":latest", `@sha256:${"0".repeat(64)}`]) {
      const services = { zk: { image: name + suffix, environment: variables, ports: ["2181:2181"] } };
      expect(await problemsIn({ "compose.yaml": `services: ${JSON.stringify(services)}\n` }), suffix).toEqual([]);
    }
  },
);
