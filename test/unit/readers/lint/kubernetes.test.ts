// Checks Kubernetes manifests as the containers that they start.
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, checkFiles, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

const indent = (text: string, width: number): string => text.replaceAll(/^(?=.)/gm, " ".repeat(width));

interface Workload {
  readonly kind?: string;
  readonly name?: string;
  readonly replicas?: number;
  readonly image?: string;
  /** Further keys of the container, which start on line 12. */
  readonly container?: string;
  readonly pod?: string;
}

function workload(parts: Workload): string {
  const { kind = "StatefulSet", name = "zk", replicas = 3, image = "zookeeper:3.9", container = "", pod = "" } = parts;
  return `apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: server
          image: ${image}
${indent(container, 10)}${indent(pod, 6)}`;
}

/** The first value is on line 14. Purging is on, because it has a warning of its own. */
function env(variables: Files, more = ""): string {
  const entries = Object.entries({ ...variables, ZOO_AUTOPURGE_PURGEINTERVAL: "1" });
  return `env:\n${entries.map(([name, value]) => `  - name: ${name}\n    value: "${value}"\n`).join("")}${more}`;
}

/** The first key is on line 5. */
function configMap(data: Files): string {
  const entries = Object.entries(data).map(([key, value]) =>
    value.includes("\n") ? `  ${key}: |\n${indent(value, 4)}` : `  ${key}: "${value}"\n`,
  );
  return `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata:\n${entries.join("")}`;
}

const listOf = (hosts: readonly string[]): string =>
  hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888;2181`).join(" ");
const pods = (count: number, first = 0): readonly string[] =>
  Array.from({ length: count }, (_, index) => `zk-${first + index}.zk`);
const ZOO_SERVERS = listOf(pods(3));
const idFromField = "  - name: ZOO_MY_ID\n    valueFrom: { fieldRef: { fieldPath: metadata.annotations.id } }\n";
const startScript = 'command: [sh, -c, "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /start.sh"]\n';

/** The pods of these tests have no volumes, which other tests cover. */
async function findProblems(files: Files, words?: readonly string[]): Promise<readonly string[]> {
  return (await problemsIn(files, words)).filter((problem) => !/^warning \S*(?:volume|data)/.test(problem));
}

describe("replicas are servers", () => {
  test.each<[string, Workload, readonly string[]]>([
    ["an ID from a field", { container: env({ ZOO_SERVERS }, idFromField) }, []],
    ["an ID from a script", { container: env({ ZOO_SERVERS, ZOO_MY_ID: "1" }, startScript) }, []],
    ["one ID", { container: env({ ZOO_MY_ID: "1", ZOO_SERVERS }) }, ["error myid-duplicate zk.yaml:14"]],
    ["the default ID", { container: env({ ZOO_SERVERS }) }, ["error myid-duplicate zk.yaml:11"]],
    ["no list", { container: env({}) }, ["error server-list-mismatch zk.yaml:5"]],
    ["a computed list", { replicas: 5, container: env({}, startScript) }, []],
    ["an even count", { replicas: 4, container: env({}, startScript) }, ["warning ensemble-even zk.yaml:5"]],
    ["a stopped workload", { replicas: 0, container: env({ ZOO_SERVERS }, idFromField) }, []],
    [
      "a short list",
      { replicas: 1_000_000, container: env({ ZOO_SERVERS }, idFromField) },
      ["error server-list-mismatch zk.yaml:5"],
    ],
    [
      "a short list that a script can change",
      { replicas: 5, container: env({ ZOO_SERVERS }, startScript) },
      ["warning server-list-mismatch zk.yaml:5"],
    ],
    [
      "no quorum",
      { replicas: 1, container: env({ ZOO_SERVERS }, idFromField) },
      ["error server-list-mismatch zk.yaml:5"],
    ],
    [
      "pods that are counted from 1",
      { container: env({ ZOO_SERVERS: listOf(pods(3, 1)) }, idFromField) },
      ["warning server-list-mismatch zk.yaml:14"],
    ],
    [
      "an ID that an init container can write",
      {
        container: env({ ZOO_SERVERS }, "volumeMounts: [{ name: data, mountPath: /data }]\n"),
        pod: "initContainers: [{ image: busybox, volumeMounts: [{ name: data, mountPath: /data }] }]\n",
      },
      [],
    ],
    ["variables from a Secret", { container: env({}, "envFrom: [{ secretRef: { name: zk } }]\n") }, []],
  ])("%s", async (_, parts, expected) => {
    expect(await findProblems({ "zk.yaml": workload(parts) })).toEqual(expected);
  });
});

test("one Deployment for each server forms an ensemble through the names of the Services", async () => {
  const server = (name: string, id: string): string =>
    workload({ kind: "Deployment", name, replicas: 1, container: env({ ZOO_MY_ID: id, ZOO_SERVERS: list }) }) +
    `---\napiVersion: v1\nkind: Service\nmetadata: { name: to-${name} }\nspec: { selector: { app: ${name} } }\n`;
  const list = listOf(["to-a", "to-b", "to-c"]);
  const files = { "a.yaml": server("a", "1"), "b.yaml": server("b", "2"), "c.yaml": server("c", "3") };
  expect(await findProblems(files)).toEqual([]);
  expect(await findProblems({ ...files, "c.yaml": server("c", "2") })).toEqual(["error myid-duplicate c.yaml:14"]);
});

describe("ConfigMaps", () => {
  const single = (container: string, pod = ""): string => workload({ replicas: 1, container, pod });

  test.each([
    ["envFrom", env({}, "envFrom: [{ configMapRef: { name: settings } }]\n")],
    [
      "valueFrom and a reference",
      "env:\n  - { name: TICK, valueFrom: { configMapKeyRef: { name: settings, key: ZOO_TICK_TIME } } }\n" +
        env({ ZOO_TICK_TIME: "$(TICK)" }).replace("env:\n", ""),
    ],
  ])("supply variables from another file through %s", async (_, container) => {
    const files = { "zk.yaml": single(container), "settings.yaml": configMap({ ZOO_TICK_TIME: "soon" }) };
    for (const operand of [".", "zk.yaml", "settings.yaml"])
      expect(await findProblems(files, [operand])).toEqual([expect.stringMatching(/^error \S+ settings.yaml:5$/)]);
  });

  test.each([
    ["mountPath: /conf", "zoo.cfg", ""],
    ["mountPath: /conf/zoo.cfg, subPath: main", "main", ""],
    ["mountPath: /conf", "main", ", items: [{ key: main, path: zoo.cfg }]"],
  ])("supply a file at %s from the key %s", async (mount, key, items) => {
    const volume = `volumes: [{ name: conf, configMap: { name: settings${items} } }]\n`;
    const files = {
      "zk.yaml": single(`volumeMounts: [{ name: conf, ${mount} }]\n`, volume),
      "settings.yaml": configMap({ [key]: basicSettings.replace("=5", "=five") }),
    };
    const { diagnostics, skipped = [] } = await checkFiles(files);
    const errors = diagnostics.filter(({ severity }) => severity === "error");
    expect(errors).toMatchObject([{ file: "settings.yaml", range: { start: { line: 8, column: 15 } } }]);
    expect(skipped.filter(({ reason }) => reason !== "partly-checked")).toEqual([]);
  });

  test("are checked as a zoo.cfg without a workload", async () => {
    const check = (text: string) => findProblems({ "c.yaml": configMap({ "zoo.cfg": text }) });
    expect(await check(zooCfg())).toEqual([]);
    expect(await check(zooCfg(["a", "b"]))).toEqual(["error ensemble-even c.yaml:13"]);
    expect(await check(zooCfg().replace("/var/lib", "C:\\users"))).toEqual(["error text-misread c.yaml:9"]);
    expect(await check(zooCfg().replace("=2000", "=${TICK}").replace("=5", "=x"))).toEqual([
      expect.stringMatching(/^error \S+ c.yaml:8$/),
    ]);
  });
});

test("a List on standard input is checked, and help has the syntax of a manifest", async () => {
  const item = workload({ replicas: 1 });
  const input = `apiVersion: v1\nkind: List\nitems:\n  -\n${indent(item, 4)}`;
  const { results } = await mesosc(["explain", "default-recommended", "-"], { folder: temporaryFolder({}), input });
  expect(results).toContain('`- name: ZOO_AUTOPURGE_PURGEINTERVAL` with `value: "');
});

test("what was not checked stays in the skipped list", async () => {
  const { skipped } = await checkFiles({
    "chart/Chart.yaml": "name: zookeeper\n",
    "chart/templates/zk.yaml": workload({ image: "zookeeper:{{ .Values.tag }}" }),
    "own/zk.yaml": workload({ image: "example/own-zookeeper:1" }),
    "known/zk.yaml": workload({ replicas: 1 }),
  });
  expect(skipped).toEqual([
    { file: "chart", reason: "kubernetes" },
    { file: "own/zk.yaml", reason: "unknown-image" },
  ]);
});

test("an init container hides only the files that it can write", async () => {
  const mounts = "volumeMounts: [{ name: data, mountPath: /data }]";
  const container = env({ ZOO_SERVERS: ZOO_SERVERS.replaceAll(";2181", "") }, `${mounts}\n`);
  const files = { "zk.yaml": workload({ container, pod: `initContainers: [{ image: busybox, ${mounts} }]\n` }) };
  expect(await findProblems(files)).toEqual(["error option-required zk.yaml:14"]);
});

test("a memory limit keeps the units of Kubernetes", async () => {
  const container = "resources: { limits: { memory: 512Mi } }\n";
  const { diagnostics } = await checkFiles({ "zk.yaml": workload({ replicas: 1, container }) });
  expect(JSON.stringify(diagnostics.find(({ code }) => code === "memory-below-heap"))).toMatch(
    /of 512Mi .* to 1500Mi,/,
  );
});

test("a heap that is a share of the memory limit replaces the image's default", async () => {
  const variables = env({ ZOOKEEPER_CLIENT_PORT: "2181", KAFKA_HEAP_OPTS: "-XX:MaxRAMPercentage=75.0" });
  const container = `${variables}resources: { limits: { memory: 1Gi } }\n`;
  const manifest = workload({ replicas: 1, image: "confluentinc/cp-zookeeper:7.3.0", container });
  expect(JSON.stringify(await checkFiles({ "zk.yaml": manifest }))).not.toContain("MaxRAMPercentage");
});

test("a client counts as checked, and an idle pod isn't a server", async () => {
  const { diagnostics, skipped = [] } = await checkFiles({
    "zk.yaml": workload({ replicas: 1 }),
    "kafka.yaml": workload({
      name: "kafka",
      image: "kafka",
      container: env({ KAFKA_ZOOKEEPER_CONNECT: "zk-0.zk:2181" }),
    }),
    "tools/pod.yaml": workload({ replicas: 2, container: "command: [sleep, infinity]\n" }),
  });
  expect(diagnostics.filter(({ file }) => file !== "zk.yaml")).toEqual([]);
  expect(skipped.map(({ file }) => file)).toEqual(["tools/pod.yaml"]);
});

describe("the checks of a whole container apply", () => {
  const listCodes = async (text: string): Promise<readonly string[]> =>
    (await problemsIn({ "zk.yaml": text })).map((problem) => problem.replace(/^warning | \S+$/g, ""));
  const service =
    "---\napiVersion: v1\nkind: Service\nmetadata: { name: zk }\nspec:\n  selector: { app: zk }\n  ports: [{ port: 2200, targetPort: 2181 }]\n";
  const client = (address: string): string =>
    `${service}---\n${workload({ name: "kafka", image: "confluentinc/cp-kafka:7.9.2", container: env({ KAFKA_ZOOKEEPER_CONNECT: address }) })}`;

  test.each([
    ["volumeMounts: [{ name: data, mountPath: /data }]\n", "", ["data-not-persisted"]],
    ["ports: [{ containerPort: 2182 }]\n", "", ["endpoint-unavailable"]],
    ["readinessProbe: { tcpSocket: { port: 2182 } }\n", "", ["endpoint-unavailable"]],
    ["", client("zk:2182"), ["connection-string-wrong"]],
    ["", client("zk:2200"), []],
  ])("case %#", async (container, others, expected) => {
    expect(await listCodes(workload({ replicas: 1, container: env({}, container) }) + others)).toEqual(expected);
  });
});

test("a patch for Kustomize lacks no setting", async () => {
  const files = { "kustomization.yaml": "patches:\n  - path: zk.yaml\n", "zk.yaml": workload({ container: env({}) }) };
  expect(await findProblems(files)).toEqual([]);
});

test.each([
  env({ ZOO_SERVER_PASSWORDS: "hunter-42", ZOO_TICK_TIME: "soon" }),
  "env: [{ name: ZOO_SERVER_PASSWORDS, value: hunter-42 }, { name: ZOO_TICK_TIME, value: soon }]\n",
  "env:\n  - value: hunter-42\n    name: ZOO_SERVER_PASSWORDS\n  - { name: ZOO_TICK_TIME, value: soon }\n",
  env({ ZOO_CFG_ssl_keyStore_pasword: "hunter-42" }),
])("a password is masked in %j", async (container) => {
  const folder = temporaryFolder({ "zk.yaml": workload({ replicas: 1, container }) });
  const { results, messages } = await mesosc(["check", "."], { folder });
  expect(results + messages).toContain("zk.yaml:");
  expect(results + messages).not.toContain("hunter");
});

test("a syntax error doesn't quote a Secret", async () => {
  const secret = "---\napiVersion: v1\nkind: Secret\nstringData:\n  admin: hunter: 42\n";
  const { results, messages } = await mesosc(["check", "zk.yaml"], {
    folder: temporaryFolder({ "zk.yaml": workload({}) + secret }),
  });
  expect(results + messages).toContain("invalid YAML");
  expect(results + messages).not.toContain("hunter");
});

test("references that double a value exceed the limit", async () => {
  const doubling = '  - { name: A, value: "$(A)$(A)" }\n'.repeat(40);
  const problems = await problemsIn({ "zk.yaml": workload({ container: env({ A: "a" }, doubling) }) });
  expect(problems).toEqual([expect.stringMatching(/^error limit-exceeded zk.yaml/)]);
});

test("import reads a ConfigMap that consists mostly of a zoo.cfg as that file", async () => {
  const folder = temporaryFolder({ "c.yaml": configMap({ "zoo.cfg": zooCfg() + basicSettings.repeat(2) }) });
  expect((await mesosc(["import", "c.yaml"], { folder })).results).toContain("ensemble");
});

test("import says that it doesn't read manifests", async () => {
  const { messages } = await mesosc(["import", "zk.yaml"], { folder: temporaryFolder({ "zk.yaml": workload({}) }) });
  expect(messages).toContain("import doesn't read Kubernetes manifests, such as zk.yaml");
});
