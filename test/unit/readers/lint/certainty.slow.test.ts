// An uncertainty about a container hides only the checks that it touches, and an assumption causes no error.
import { describe, expect, test } from "vitest";
import { mistakesIn, problemsIn, type Files } from "../../../helpers/daemon-files.ts";

interface Pod {
  readonly image?: string;
  readonly script?: string;
  readonly variables?: Files;
  /** The paths at which a claim is mounted. */
  readonly claims?: readonly string[];
  readonly container?: object;
  readonly initCommand?: readonly string[];
  /** Mounted at `/scripts`, and `zoo.cfg` also at `/conf/zoo.cfg`. */
  readonly files?: Files;
}

const lines = [1, 2, 3].map((id) => `server.${id}=zk-${id - 1}.zk:2888:3888;2181`);
const setId = "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1))";
const start = "exec /docker-entrypoint.sh zkServer.sh start-foreground";

/** Three replicas, whose manifest is correct if the script sets the ID. */
function manifest(parts: Pod): string {
  const { image = "zookeeper:3.9.4", script, claims = ["/data", "/datalog"], initCommand, files = {} } = parts;
  const variables = { ZOO_SERVERS: lines.join(" "), ...parts.variables };
  const claimMounts = claims.map((mountPath, index) => ({ name: `claim${index}`, mountPath }));
  const volumeMounts = [
    ...claimMounts,
    { name: "files", mountPath: "/scripts" },
    ...("zoo.cfg" in files ? [{ name: "files", mountPath: "/conf/zoo.cfg", subPath: "zoo.cfg" }] : []),
  ];
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const pod = {
    initContainers: initCommand && [{ image: "busybox", command: initCommand, volumeMounts }],
    containers: [{ image, command: script && ["bash", "-c", script], env, volumeMounts, ...parts.container }],
    volumes: [{ name: "files", configMap: { name: "files" } }],
  };
  return `apiVersion: v1
kind: ConfigMap
metadata: { name: files }
data: ${JSON.stringify(files)}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: zk
  replicas: 3
  template:
    spec: ${JSON.stringify(pod)}
`;
}

/** Omits the variables that a mounted configuration file makes superfluous. */
async function codesIn(files: Files): Promise<readonly string[]> {
  const codes = (await problemsIn(files)).map((problem) => problem.split(" ").slice(0, 2).join(" "));
  return codes.filter((code) => !/environment-unknown|default-recommended/.test(code));
}

const check = (parts: Pod): Promise<readonly string[]> => codesIn({ "zk.yaml": manifest(parts) });

describe("a start script", () => {
  const lost = ["warning data-not-persisted"];
  const withScript = (text: string): Pod => ({ script: `${setId}\n${text}\n${start}` });
  const mounted = { "zoo.cfg": `dataDir=/data\ndataLogDir=/datalog\ninitLimit=5\nsyncLimit=2\n${lines.join("\n")}\n` };

  test.each<[string, Pod, readonly string[]]>([
    ["that only sets the ID", withScript(""), lost],
    ["that only reads the directory's variable", withScript('mkdir -p "${ZOO_DATA_LOG_DIR}" $ZOO_DATA_DIR'), lost],
    ["with a comment about the directory", withScript("# ZOO_DATA_LOG_DIR=/data"), lost],
    ["in a ConfigMap", { script: "/scripts/run", files: { run: `${setId}\n${start}` } }, lost],
    ["that prints the configuration", { ...withScript("cat /conf/zoo.cfg"), files: mounted }, lost],
    [
      "that needs no entry point",
      { script: "hostname > /data/myid; zkServer.sh start-foreground", files: mounted },
      lost,
    ],
    ["that appends another option", { ...withScript("echo tickTime=100 >> /conf/zoo.cfg"), files: mounted }, lost],
    ["that sets the directory's variable", withScript("export ZOO_DATA_LOG_DIR=/data"), []],
    ["that appends the directory", { ...withScript("echo dataLogDir=/data >> /conf/zoo.cfg"), files: mounted }, []],
    ["that copies the configuration", withScript("cp /mnt/* /conf/"), []],
    ["that runs a missing file", withScript(". /scripts/other"), []],
    ["that runs a file with a variable", { script: "/scripts/run", files: { run: `. $MORE\n${setId}\n${start}` } }, []],
    ["that computes names", withScript("export $(cat /mnt/variables)"), []],
    ["that skips the image's script", { script: "hostname > /data/myid; zkServer.sh start-foreground" }, []],
    ["that is a program of the image", { script: "start-zookeeper" }, []],
  ])("%s, with a volume that misses the log", async (_, parts, expected) => {
    expect(await check({ ...parts, claims: ["/data"] })).toEqual(expected);
  });

  test("leaves probes and ports checked, unless it can open a port", async () => {
    const container = { readinessProbe: { tcpSocket: { port: 2182 } } };
    expect(await check({ ...withScript(""), container })).toEqual(["warning endpoint-unavailable"]);
    expect(await check({ ...withScript("export JVMFLAGS=$AGENT"), container })).toEqual([]);
  });

  test("leaves an error about a setting that it doesn't mention", async () => {
    const variables = { ZOO_TICK_TIME: "soon" };
    expect(await check({ ...withScript(""), variables })).toEqual(["error wrong-type"]);
    expect(await check({ ...withScript("export ZOO_TICK_TIME=2000"), variables })).toEqual([]);
    expect(await check({ script: `ulimit -n 9999; ${start}` })).toEqual(["error myid-duplicate"]);
  });
});

test.each<[readonly string[], readonly string[]]>([
  [["sh", "-c", "mkdir -p /data && chown -R 1000 /data"], ["error myid-duplicate"]],
  [["sh", "-c", "hostname | tr -dc 0-9 > /data/myid"], []],
  [["/scripts/init.sh"], []],
  [["prepare"], ["warning myid-duplicate"]],
])("one ID for all replicas, with the init container %j", async (initCommand, expected) => {
  const files = { "init.sh": "echo $NUMBER > /data/myid" };
  expect(await check({ initCommand, files, variables: { ZOO_MY_ID: "1" } })).toEqual(expected);
});

test("a missing `envFrom` can set only the variables that `env` doesn't", async () => {
  const container = { envFrom: [{ secretRef: { name: "zk" } }] };
  expect(await check({ container })).toEqual([]);
  expect(await check({ container, variables: { ZOO_MY_ID: "1" } })).toEqual(["error myid-duplicate"]);
});

describe("an assumption causes no error", () => {
  const variables = { ZOO_MY_ID: "1" };

  test("about the image", async () => {
    expect(await check({ image: "acme/zookeeper:3.9.4", variables })).toEqual(["warning myid-duplicate"]);
  });

  test("about a file that an unknown image mounts", async () => {
    const files = { "zoo.cfg": `dataDir=/data\ntickTime=soon\ninitLimit=5\nsyncLimit=2\n${lines.join("\n")}\n` };
    const found = await mistakesIn({ "zk.yaml": manifest({ image: "acme/server:1", files }) });
    expect(found).toEqual([expect.stringMatching(/^information wrong-type/)]);
  });

  test.each([
    'image: acme/base, command: "mesos-master --work_dir=/data --port=high"',
    'image: "zookeeper:3.9.4", environment: [ZOO_TICK_TIME=soon], volumes: ["./own.sh:/docker-entrypoint.sh"]',
  ])("about the service { %s }", async (keys) => {
    expect(await mistakesIn({ "compose.yaml": `services:\n  a: { ${keys} }\n` })).toEqual([
      "information wrong-type compose.yaml:2",
    ]);
  });

  test.each([
    ["zk/kustomization.yaml", "zk.yaml", "warning"],
    ["kustomization.yaml", "./zk/zk.yaml", "warning"],
    ["zk/kustomization.yaml", "other.yaml", "error"],
  ])("if %s lists %s", async (path, resource, severity) => {
    const files = { "zk/zk.yaml": manifest({ variables }), [path]: `resources: [${resource}]\n` };
    expect(await codesIn(files)).toEqual([`${severity} myid-duplicate`]);
  });

  test("and no warning about a count that the kustomization replaces", async () => {
    const base = manifest({ script: `${setId}; ${start}` }).replace("replicas: 3", "replicas: 1");
    const kustomization = "resources: [zk.yaml]\nreplicas: [{ name: zk, count: 3 }]\n";
    expect(await codesIn({ "zk.yaml": base, "kustomization.yaml": kustomization })).toEqual([]);
  });

  test("but leaves the errors of the other containers", async () => {
    const server = (id: number, image: string, tick: string): string =>
      `  zk-${id - 1}: { image: "${image}", environment: [ZOO_MY_ID=${id}, ZOO_TICK_TIME=${tick}, "ZOO_SERVERS=${lines.join(" ")}"] }\n`;
    const [known, assumed] = ["zookeeper:3.9.4", "acme/zookeeper:3.9.4"];
    const compose = `services:\n${server(1, known, "soon")}${server(2, known, "2000")}${server(3, assumed, "later")}`;
    expect((await problemsIn({ "compose.yaml": compose })).filter((each) => each.includes("wrong-type"))).toEqual([
      "error wrong-type compose.yaml:2",
    ]);
  });
});
