// Tests that `check` accepts files that work although they resemble a mistake, and still reports the mistake itself.
import { expect, test } from "vitest";
import {
  basicSettings,
  checkFiles,
  composeFile,
  problemsIn,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

const list = "server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181";

async function errorsIn(files: Files): Promise<readonly string[]> {
  return (await problemsIn(files)).filter((problem) => problem.startsWith("error"));
}

function statefulSet(image: string, replicas: number, settings: string): string {
  const pod = `{ spec: { containers: [{ name: zk, image: "${image}", ${settings} }] } }`;
  const spec = `{ serviceName: zk, replicas: ${replicas}, template: ${pod} }`;
  return `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: zk }\nspec: ${spec}\n`;
}

test.each([
  ["ZOO_SERVERS", "envFrom: [{ configMapRef: { name: c } }]"],
  ["ZOO_SERVERS", "env: []"],
  ["zk.servers", "env: [{ name: LIST, valueFrom: { configMapKeyRef: { name: c, key: zk.servers } } }]"],
])("the variable %s in a ConfigMap is no zoo.cfg, with `%s`", async (key, settings) => {
  const configMap = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata:\n  ${key}: ${list}\n`;
  const problems = await problemsIn({ "zk.yaml": `${configMap}---\n${statefulSet("zookeeper:3.9", 1, settings)}` });
  expect(problems.join()).not.toContain("server-line-invalid");
});

test.each([
  "MESOS_ZK=file:///etc/mesos/zk\nMESOS_QUORUM=file:///etc/mesos/quorum",
  "MESOS_MASTER=file:///etc/mesos/zk\nMESOS_ISOLATION=file:///etc/mesos/isolation",
])("Mesos reads any value from a file: %j", async (lines) => {
  expect(await problemsIn({ environment: `${lines}\nMESOS_WORK_DIR=/var/lib/mesos\n` })).toEqual([]);
});

test.each([
  [["zk"], "true", 0],
  [["zk"], "false", 2],
  [["zk", "z2", "z3"], "true", 2],
  [["zk", "z2", "z3"], "false", 2],
])("only a quorum requires logins for servers: %j, standaloneEnabled=%s", async (hosts, standalone, count) => {
  const settings = `${basicSettings}standaloneEnabled=${standalone}\nquorum.auth.enableSasl=true\n`;
  const service = composeFile("zookeeper:3.8.0", {
    zk: { SERVER_JVMFLAGS: "-Djava.security.auth.login.config=/conf/jaas.conf" },
  });
  const errors = await errorsIn({
    "compose.yaml": `${service}    volumes: [./zoo.cfg:/conf/zoo.cfg, ./jaas.conf:/conf/jaas.conf]\n`,
    "zoo.cfg": zooCfg(hosts, settings),
    "jaas.conf": 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="example"; };',
  });
  expect(errors.filter((error) => error.includes("login-unusable"))).toHaveLength(count);
});

test("a standalone server requires no files for the connections between servers", async () => {
  const { diagnostics } = await checkFiles({
    "zoo.cfg": `${basicSettings}sslQuorum=true\nquorum.auth.enableSasl=true\n`,
  });
  expect(diagnostics.map(({ code }) => code)).not.toContain("option-required");
});

test.each([
  String.raw`server.3=z3:2888:3888\;2181`,
  String.raw`server.3=z3\.example\.com:2888:3888`,
  String.raw`4lw.commands.whitelist=ruok\,srvr`,
  String.raw`dataLogDir=/srv/zk\-log`,
  String.raw`maxClientCnxns=\60`,
  "ssl.clientAuth=NEED",
  "ssl.keyStore.type=jks",
  "snapshot.compression.method=GZ",
  "audit.enable=no",
])("`%s` works, and gets no fix", async (line) => {
  const hosts = line.startsWith("server.") ? ["z1", "z2"] : undefined;
  const problems = await problemsIn({ "zoo.cfg": `${zooCfg(hosts)}${line}\n` }, ["--as", "zookeeper=3.9.4", "."]);
  expect(problems.filter((problem) => !problem.includes("setting-ineffective"))).toEqual([]);
});

test.each([String.raw`C:\.zk`, String.raw`data\_log`])("the backslash in the path `%s` is lost", async (path) => {
  expect((await problemsIn({ "zoo.cfg": `${basicSettings}dataLogDir=${path}\n` })).join()).toContain("text-misread");
});

test.each([
  ["localhost/zookeeper:latest", "OAK_COUNT", false],
  ["example.com/zookeeper:latest", "OAK_COUNT", false],
  ["example.com/zookeeper:latest", "ZOO_TICK_TIME", true],
  ["example.com/library/zookeeper:latest", "OAK_COUNT", true],
])("whether %s with %s is the official image", async (image, name, isOfficial) => {
  const errors = await errorsIn({ "zk.yaml": statefulSet(image, 3, `env: [{ name: ${name}, value: "3000" }]`) });
  expect(errors.length > 0).toBe(isOfficial);
});

const script = (step: string): Files => {
  const run = (name: string): string =>
    `docker run --name ${name} --network n -e ZOO_MY_ID=$ID -e ZOO_SERVERS="${list}" zookeeper:3.9`;
  return { "run.sh": `ID=1\n${["zk1", "zk2", "zk3"].map(run).join(`\n${step}\n`)}\n` };
};

test.each([
  "((ID++))",
  "((++ID))",
  "((ID+=1))",
  "(( ID = ID + 1 ))",
  ": $((ID++))",
  "let ++ID",
  'let "ID = ID + 1"',
  "declare -i ID; ID+=1",
  "printf -v ID %d $((ID + 1))",
  "next() { ID=$((ID + 1)); }; next",
])("`%s` changes a variable", async (step) => {
  expect(await errorsIn(script(step))).toEqual([]);
});

test("arithmetic that only reads a variable leaves it known", async () => {
  expect((await errorsIn(script("((ID == 1)) && echo $((ID + 1))"))).join()).toContain("myid-duplicate");
});

test.each([
  ["IP", false],
  ["ZK_HOST", false],
  ["your-server-ip", false],
  ["192.168.x.x", false],
  ["localhost", true],
  ["host1", true],
])("whether servers on the host `%s` share their ports", async (host, clashes) => {
  expect((await errorsIn({ "zoo.cfg": zooCfg([host, host, host]) })).join().includes("port-clash")).toBe(clashes);
});

test.each(["/srv/zk/conf", "conf"])("a dynamic file in %s is no server of its own", async (folder) => {
  const files = {
    "zoo.cfg": `${basicSettings}dynamicConfigFile=${folder}/zoo.cfg.dynamic\n`,
    "zoo.cfg.dynamic": zooCfg(undefined, "").replaceAll("3888", "3888;2181"),
    myid: "1\n",
  };
  expect(await problemsIn(files, Object.keys(files))).toEqual([]);
});
