// `mesosc export`.
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import type { ExportJson, ServiceJson } from "../../../../../src/operations/export/export-json.ts";
import schema from "../../../../../src/operations/export/export.schema.generated.json" with { type: "json" };
import { exportInBrowser as exportCluster } from "../../../../helpers/library.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { goldenCaseInputs } from "../../../../helpers/corpus.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

const input = `cluster c { os = debian13  firewall = none  versions { mesos = 1.11.0 } }
let password = secret("env:PASSWORD")
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1 { rack = r1 }
ensemble main on m* {
  forceSnapshotSync = true
  tls = true
  initLimit = 30s
  preAllocSize = 32MB
  ssl.trustStore.password = "hunter2"
  jvm { heap = 2GB  options = ["-Dkey=\${password}", "-Da.password=my'hunter2", "-Durl=https://u:hunter2@h/", "-Dzookeeper.skipACL=yes"] }
  environment { API_TOKEN = "hunter2"  MORE = "-Da=b -Db.password=hunter2" }
  backup { to = "/backup"  after = "upload --key hunter2" }
}
masters on m* {
  zk = "zk://mesos:hunter2@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos"
  credentials = [{ principal: p, secret: "hunter2" }]
}
agents on a1 { gc_delay = 2d  resources { cpus = 1.5 } }
client solr at 10.8.0.0/24
`;

const validate = new Ajv({ allowUnionTypes: true }).compile(schema);

async function exported(...flags: readonly string[]): Promise<ExportJson> {
  const { results, messages } = await mesosc(["export", "-", ...flags], {
    input,
    environment: { PASSWORD: "hunter2" },
  });
  expect(messages).toBe("");
  return JSON.parse(results) as ExportJson;
}

test("values are typed, and include the defaults", async () => {
  const { nodes, services, clients } = await exported("--node", "m1,a1");
  const [zookeeper, , agent] = services;
  expect(nodes.map(({ labels }) => labels)).toEqual([{}, { rack: "r1" }]);
  expect(zookeeper).toMatchObject({ tls: true, heapBytes: 2 ** 31, backup: { everySeconds: 3600 } });
  expect(zookeeper?.options).toMatchObject({
    initLimit: 15,
    preAllocSize: 2 ** 25,
    sslQuorum: true,
    maxClientCnxns: 60,
  });
  expect(zookeeper?.configured).not.toContain("maxClientCnxns");
  // A JVM property replaces the default.
  expect(zookeeper?.options).not.toHaveProperty("skipACL");
  expect(agent).toMatchObject({
    tls: false,
    heapBytes: null,
    options: { gc_delay: 172_800_000, resources: { cpus: 1.5 } },
  });
  expect(clients).toMatchObject([{ name: "solr", session: { ensemble: "main", tls: true } }]);
});

test("no password appears, but the rest of its value does", async () => {
  const json = await exported();
  expect(JSON.stringify(json)).not.toContain("hunter2");
  expect(json.services[0]?.jvm.slice(1, 4)).toEqual([
    "-Dkey=(secret env:PASSWORD)",
    "-Da.password=(secret)",
    "-Durl=https://(secret)@h/",
  ]);
  expect(json.services[1]?.options["zk"]).toBe("zk://(secret)@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos");
});

test("the library returns the same data", async () => {
  expect(await exportCluster({ source: { text: input } })).toStrictEqual(await exported());
});

test.each<[string, ServiceJson["heapBytes"]]>([
  ["", 1000 * 2 ** 20],
  ['jvm { options = ["-Xmx3g"] }', 3 * 2 ** 30],
  ['environment { ZK_SERVER_HEAP = "4096" }', 2 ** 32],
  ['jvm { heap = 2GB  options = [secret("env:FLAGS")] }', null],
])("the heap with `%s` is %s", async (settings, bytes) => {
  const text = `cluster c { os = debian12 }\nnode z at 10.0.0.1\nensemble main on z { packaging = tarball  ${settings} }`;
  expect((await exportCluster({ source: { text } })).services[0]?.heapBytes).toBe(bytes);
});

test("the heap includes the fallback of a package's start script", async () => {
  const text = `cluster c { os = centos7  versions { mesos = 1.4.1  chronos = 2.4.0 } }
node z at 10.0.0.1
ensemble main on z
masters on z
framework chronos on z { zk_path = "/chronos"  chronos.user = root }`;
  const { services } = await exportCluster({ source: { text } });
  expect(services.find(({ name }) => name === "chronos")?.heapBytes).toBe(512 * 2 ** 20);
});

test("the export of every golden case matches the schema", async () => {
  for (const { name, files, given } of goldenCaseInputs().filter((each) => /shape|every-option/.test(each.name))) {
    if (Object.keys(files).length === 0) continue;
    const source = { file: Object.keys(files)[0] ?? "" };
    const json = await exportCluster({
      source,
      files: { ...files, ...given.otherFiles },
      definitions: given.definitions ?? {},
    });
    expect(validate(json) || validate.errors, name).toBe(true);
  }
});

test("errors are reported instead of JSON", async () => {
  const outcome = await mesosc(["export", "-"], { input: input.replace("2d", "soon") });
  expect(outcome).toMatchObject({ exitCode: 1, results: "", messages: expect.stringContaining("wrong-type") });
});

test("labels leave out the fields of data that nothing uses, and mask a password that is used", async () => {
  const unused = {
    pw: "hunter2",
    blob: "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----",
    pin: ["hunter2"],
  };
  const host = { ip: "10.0.0.1", role: "zk", rack: "r1", heap: "2GB", db_pw: "hunter2", ...unused };
  const folder = temporaryFolder({
    "hosts.json": JSON.stringify({ z1: host }),
    "c.mesos": `cluster c { os = debian13 }
node * from json("hosts.json") { team = ops }
ensemble main on role = zk { environment { HEAP = "\${node.heap}"  DB = "\${node.db_pw}" } }
`,
  });
  const { results } = await mesosc(["export", "c.mesos"], { folder });
  const [node] = (JSON.parse(results) as ExportJson).nodes;
  expect(node?.labels).toEqual({ role: "zk", rack: "r1", heap: "2GB", db_pw: "(secret)", team: "ops" });
  expect(results).not.toContain("hunter2");
});
