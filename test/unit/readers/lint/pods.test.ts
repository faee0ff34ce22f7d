// Checks the IDs, the DNS names, the readiness and the volumes of the pods of an ensemble.
import { describe, expect, test } from "vitest";
import { checkFiles } from "../../../helpers/daemon-files.ts";

type Fields = Readonly<Record<string, unknown>>;

interface Parts {
  readonly hosts?: readonly string[];
  readonly firstId?: number;
  readonly id?: Fields;
  readonly namespace?: string;
  /** These replace the keys of the StatefulSet's `spec`, its pod, its container and its Service's `spec`. */
  readonly spec?: Fields;
  readonly pod?: Fields;
  readonly container?: Fields;
  readonly service?: Fields;
  readonly others?: readonly Fields[];
}

const named = (suffix: string, ordinals = [0, 1, 2]): readonly string[] =>
  ordinals.map((each) => `zk-${each}${suffix}`);
const field = (fieldPath: string): Fields => ({ valueFrom: { fieldRef: { fieldPath } } });
const podIndex = field("metadata.labels['apps.kubernetes.io/pod-index']");
const mounts = (...pairs: readonly string[]): readonly Fields[] =>
  pairs.map((pair) => pair.split(":")).map(([name, mountPath, subPath]) => ({ name, mountPath, subPath }));
const service = (name: string, spec: Fields): Fields => ({ kind: "Service", metadata: { name }, spec });
const shell = (script: string): readonly string[] => ["sh", "-c", script];
const toDocument = (resource: Fields): string =>
  Object.entries({ apiVersion: "v1", ...resource })
    .map(([key, value]) => `${key}: ${typeof value === "string" ? value : JSON.stringify(value)}\n`)
    .join("");

/** By default, a working ensemble of three pods with the IDs 0 to 2. */
function writeManifest(parts: Parts): string {
  const { hosts = named(".hs"), firstId = 0, id = podIndex, namespace, others = [] } = parts;
  const list = hosts.map((host, index) => `server.${firstId + index}=${host}:2888:3888;2181`).join(" ");
  const env = [
    { name: "NAMESPACE", ...field("metadata.namespace") },
    { name: "INDEX", ...podIndex },
    { name: "ZOO_MY_ID", ...id },
    { name: "ZOO_SERVERS", value: list },
  ];
  const volumeMounts = mounts("data:/data", "log:/datalog");
  const container = { image: "zookeeper:3.9.4", env, volumeMounts, ...parts.container };
  const template = { metadata: { labels: { app: "zk", id: "1" } }, spec: { containers: [container], ...parts.pod } };
  const spec = { replicas: 3, serviceName: "hs", template, ...parts.spec };
  const resources = [
    { kind: "StatefulSet", metadata: { name: "zk", namespace }, spec },
    service("hs", { clusterIP: "None", selector: { app: "zk" }, ...parts.service }),
    ...others,
  ];
  return resources.map(toDocument).join("---\n");
}

/** `problem` is a part of the only error or warning, or empty if there is none. */
async function expectProblem(parts: Parts, problem: string): Promise<void> {
  const { diagnostics } = await checkFiles({ "zk.yaml": writeManifest(parts) });
  const found = diagnostics
    .filter(({ severity, code }) => severity !== "information" && code !== "myid-zero")
    .map(({ severity, code, message }) => `${severity} ${code}: ${message}`);
  expect(found).toEqual(problem === "" ? [] : [expect.stringMatching(problem)]);
}

type Case = readonly [string, Parts, string];

describe("IDs", () => {
  test.each<Case>([
    ["the index", {}, ""],
    ["the name", { id: field("metadata.name") }, "error myid-wrong: .* not a number, such as zk-0"],
    ["the index, with a list from 1", { firstId: 1 }, "error myid-wrong: zk-0 has the server ID 0, .* `server.1`"],
    ["an index from 1", { firstId: 1, hosts: named(".hs", [1, 2, 3]), spec: { ordinals: { start: 1 } } }, ""],
    ["a reference", { firstId: 10, id: { value: "1$(INDEX)" } }, ""],
    ["a wrong reference", { id: { value: "1$(INDEX)" } }, "error myid-wrong: zk-0 has the server ID 10"],
    ["a label of all pods", { id: field("metadata.labels['id']") }, "error myid-duplicate"],
    ["an unknown label", { id: field("metadata.labels['other']") }, ""],
    [
      "the name, which a script replaces",
      { id: field("metadata.name"), container: { command: shell("ZOO_MY_ID=${ZOO_MY_ID##*-} /docker-entrypoint.sh") } },
      "",
    ],
    [
      "a literal in a script",
      { container: { command: shell("export ZOO_MY_ID=1; exec /docker-entrypoint.sh zkServer.sh start-foreground") } },
      "error myid-duplicate",
    ],
    [
      "a literal that a script can replace",
      { container: { command: shell("export ZOO_MY_ID=1; ZOO_MY_ID=${HOSTNAME##*-}; /docker-entrypoint.sh") } },
      "",
    ],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));
});

describe("names", () => {
  const unknownImage = {
    image: "example/server:1",
    env: [],
    ports: [{ containerPort: 2888 }, { containerPort: 3888 }],
  };
  const elsewhere: Parts = {
    hosts: named(".peers"),
    spec: { serviceName: "peers" },
    others: [
      {
        ...service("", { clusterIP: "None", selector: { app: "zk" } }),
        metadata: { name: "peers", namespace: "test" },
      },
    ],
  };
  const ownServices = named("").map((name) =>
    service(name, { selector: { "statefulset.kubernetes.io/pod-name": name } }),
  );

  test.each([".hs", ".hs.prod", ".hs.prod.svc", ".hs.prod.svc.corp.example", ".hs.$(NAMESPACE).svc", ".example.com"])(
    "zk-0%s can resolve",
    async (suffix) => {
      await expectProblem({ hosts: named(suffix), namespace: "prod" }, "");
      await expectProblem({ hosts: named(suffix) }, "");
    },
  );

  test.each<Case>([
    ["bare names", { hosts: named("") }, "warning server-list-mismatch: .* includes its Service"],
    ["a Service for each pod", { hosts: named(""), others: ownServices }, ""],
    ["a search domain", { hosts: named(""), pod: { dnsConfig: { searches: ["hs.prod.svc.cluster.local"] } } }, ""],
    ["a different Service", { hosts: named(".other") }, "warning .* its `serviceName` is hs"],
    ["a different Service in a full name", { hosts: named(".other.prod.svc"), namespace: "prod" }, "error .* is hs"],
    ["an unknown subdomain", { spec: { serviceName: undefined } }, ""],
    ["a different namespace", { hosts: named(".hs.test.svc"), namespace: "prod" }, "warning .* the namespace prod"],
    ["no namespace", { hosts: named(".hs.svc.cluster.local") }, "warning .* both the namespace and `svc`"],
    ["a wrong selector", { service: { selector: { app: "other" } } }, "warning .* doesn't select the pod"],
    ["a misnamed Service", { hosts: named(".zk"), spec: { serviceName: "zk" } }, "warning .* Service is named hs"],
    ["a Service in other files", { hosts: named(".zk"), spec: { serviceName: "zk" }, service: { clusterIP: "" } }, ""],
    ["a Service in a different namespace", { ...elsewhere, namespace: "prod" }, "warning .* is in the namespace test"],
    ["an unknown image", { container: unknownImage }, ""],
    ["its wrong selector", { container: unknownImage, service: { selector: { app: "other" } } }, "doesn't select"],
    ["a misspelled pod", { hosts: ["zk-0.hs", "kz-1.hs", "zk-2.hs"] }, "warning .* has kz-1, .* lacks zk-1"],
    ["Services in other files", { hosts: ["one", "two", "three"] }, ""],
    ["a second namespace", { hosts: [...named(".hs.a.svc"), ...named(".hs.b.svc", [0, 1])], namespace: "a" }, ""],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));
});

describe("a probe that requires a quorum", () => {
  const probe = (script: string): Fields => ({ readinessProbe: { exec: { command: shell(script) } } });
  const container = probe("zkServer.sh status >/dev/null");
  const spec = { podManagementPolicy: "Parallel" };

  test.each<Case>([
    ["ordered pods", { container }, "error endpoint-unavailable: .* the second pod starts only"],
    ["unpublished pods", { container, spec }, "error .* only ready pods are reachable"],
    ["parallel, published pods", { container, spec, service: { publishNotReadyAddresses: true } }, ""],
    ["srvr", { container: probe("echo srvr | nc localhost 2181 | grep -q Mode") }, "error endpoint-unavailable"],
    ["an ignored failure", { container: probe("zkServer.sh status || true") }, ""],
    [
      "a quorum elsewhere",
      { container, hosts: ["zk-0.hs", "a.example.com", "b.example.com"], spec: { replicas: 1 } },
      "",
    ],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));
});

describe("an unknown image", () => {
  const ports = [{ containerPort: 2888 }, { containerPort: 3888 }];
  const unknown = (more: Fields): Fields => ({ image: "example/platform:4", env: [], ...more });
  const peers = (hosts: readonly string[]): string => hosts.map((host) => `${host}:2888:3888`).join(",");
  const withVariable = (name: string, value: string): Fields => unknown({ ports, env: [{ name, value }] });
  const withScript = (script: string): Fields => unknown({ ports, command: shell(script) });

  test.each<Case>([
    ["three replicas", { container: unknown({ ports }) }, ""],
    ["two replicas", { container: unknown({ ports }), spec: { replicas: 2 } }, "warning ensemble-even"],
    [
      "a list without declared ports",
      { container: unknown({ env: [{ name: "PEERS", value: peers(named(".hs")) }] }), spec: { replicas: 5 } },
      "warning server-list-mismatch: zk has 5 replicas",
    ],
    ["a wrong Service in a script", { container: withScript(`start ${peers(named(".other"))}`) }, "warning .* is hs"],
    ["a loop", { container: withScript("for i in 1 2; do echo zk-$i.x:2888:3888; done; echo zk-0.x:2888:3888") }, ""],
    ["names that a script completes", { container: withVariable("ZK_SERVERS", "zk-0,zk-1,zk-2") }, ""],
    ["a wrong name among them", { container: withVariable("ZK_SERVERS", "zk-0,kz-1,zk-2") }, "warning .* has kz-1"],
    ["one ID", { container: withScript("MY_ID=1 && echo $MY_ID > /data/myid") }, "warning myid-duplicate"],
    [
      "a lost data directory in a script",
      {
        container: withScript(
          "ZOO_DATA_DIR=/srv/zk && echo dataDir=$ZOO_DATA_DIR > /conf/zoo.cfg && zkServer.sh start-foreground",
        ),
      },
      "warning data-not-persisted",
    ],
    [
      "two replicas with a zoo.cfg",
      {
        container: unknown({ ports, volumeMounts: mounts("conf:/conf", "data:/data") }),
        pod: { volumes: [{ name: "conf", configMap: { name: "conf" } }] },
        spec: { replicas: 2 },
        others: [
          {
            kind: "ConfigMap",
            metadata: { name: "conf" },
            data: { "zoo.cfg": "tickTime=2000\ndataDir=/data\nclientPort=2181\n" },
          },
        ],
      },
      "warning ensemble-even",
    ],
    ["a kept data directory", { container: withVariable("dataDir", "/data/zk") }, ""],
    ["a lost data directory", { container: withVariable("dataDir", "/srv/zk") }, "warning data-not-persisted"],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));
});

describe("volumes", () => {
  const confluent = {
    image: "confluentinc/cp-zookeeper:7.9.2",
    env: [{ name: "ZOOKEEPER_CLIENT_PORT", value: "2181" }],
    volumeMounts: mounts("data:/var/lib/zookeeper"),
  };
  const mounted = (...pairs: readonly string[]): Parts => ({ container: { volumeMounts: mounts(...pairs) } });

  test.each<Case>([
    ["one claim under two paths", mounted("data:/data", "data:/datalog"), "error path-clash"],
    ["two directories of one claim", mounted("data:/data:snapshots", "data:/datalog:log"), ""],
    [
      "a claim above the image's volumes",
      { container: confluent, spec: { replicas: 1 } },
      "warning data-not-persisted: .* its own anonymous volume",
    ],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));

  test.each([
    ["[zk:/data, zk:/datalog]", true],
    ["[./zk:/data, ./zk/:/datalog]", true],
    ["[./zk:/data, ./zk/log:/datalog]", false],
    ["[zk:/data, { type: volume, source: zk, target: /datalog, volume: { subpath: log } }]", false],
  ])("in Compose, %s", async (volumes, clashes) => {
    const project = `services:\n  zk:\n    image: zookeeper:3.9.4\n    volumes: ${volumes}\nvolumes: { zk: {} }\n`;
    const { diagnostics } = await checkFiles({ "compose.yaml": project });
    expect(diagnostics.some(({ code }) => code === "path-clash")).toBe(clashes);
  });
});

describe("claims", () => {
  const volumes = ["data", "log"].map((name) => ({ name, persistentVolumeClaim: { claimName: `zk-${name}` } }));
  const volumeClaimTemplates = ["data", "log"].map((name) => ({ metadata: { name } }));
  const perPod = mounts("data:/data", "log:/datalog").map((mount) => ({ ...mount, subPathExpr: "$(INDEX)" }));
  const command = shell('echo "dataDir=$ZOO_DATA_DIR" > /conf/zoo.cfg; exec zkServer.sh start-foreground');
  test.each<Case>([
    ["one claim for all pods", { pod: { volumes } }, "error path-clash: zk-0, zk-1 and zk-2 .* zk-data"],
    ["a directory for each pod", { pod: { volumes }, container: { volumeMounts: perPod } }, ""],
    ["templates that replace the volumes", { pod: { volumes }, spec: { volumeClaimTemplates } }, ""],
    [
      "no mount, and an unknown directory",
      { spec: { volumeClaimTemplates }, container: { command, volumeMounts: [] } },
      "warning data-not-persisted: .* mounts no claim",
    ],
    ["mounts, and an unknown directory", { spec: { volumeClaimTemplates }, container: { command } }, ""],
  ])("%s", (_, parts, problem) => expectProblem(parts, problem));
});

test.each([
  [[1, 2, 3], {}, [/^error .* zk1, zk2 and zk3 can't start/]],
  [[1, 2], {}, [/^warning .* zk1 and zk2 can't start/]],
  [[3], {}, []],
  [[1, 2, 3], { publishNotReadyAddresses: true }, []],
])("a workload for each server, where %j need a quorum, with %j", async (probed, serviceKeys, expected) => {
  const resources = [1, 2, 3].flatMap((id) => {
    const labels = { app: `zk${id}` };
    const lines = [1, 2, 3].map((each) => `server.${each}=${each === id ? "0.0.0.0" : `zk${each}`}:2888:3888;2181`);
    const container = {
      image: "zookeeper:3.9.4",
      env: [
        { name: "ZOO_MY_ID", value: `${id}` },
        { name: "ZOO_SERVERS", value: lines.join(" ") },
      ],
      ...(probed.includes(id) && { readinessProbe: { exec: { command: ["zkServer.sh", "status"] } } }),
    };
    const template = { metadata: { labels }, spec: { containers: [container] } };
    return [
      { kind: "Deployment", metadata: { name: labels.app }, spec: { template } },
      service(labels.app, { selector: labels, ...serviceKeys }),
    ];
  });
  const { diagnostics } = await checkFiles({ "zk.yaml": resources.map(toDocument).join("---\n") });
  const found = diagnostics.filter(({ code }) => code === "endpoint-unavailable");
  expect(found.map(({ severity, code, message }) => `${severity} ${code}: ${message}`)).toEqual(
    expected.map((pattern): unknown => expect.stringMatching(pattern)),
  );
});
