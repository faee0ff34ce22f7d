// `mesosc ports`.
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import type { PortsJson } from "../../../../../src/operations/ports/ports-json.ts";
import schema from "../../../../../src/operations/ports/ports.schema.generated.json" with { type: "json" };
import { portsCsv } from "../../../../../src/operations/ports/print-ports.ts";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";

const input = `cluster c { os = ubuntu18.04 }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m*
masters on m*
agents on a1
framework marathon on m1
client lb at 10.8.0.0/24, "fd00::1", "lb.example.com" { uses = [tasks] }
`;

const ports = (...flags: readonly string[]): Promise<Outcome> => mesosc(["ports", "-", ...flags], { input });

test("the text shows a dynamic port, with advice", async () => {
  const { results, messages } = await ports();
  expect(results).toMatch(/dynamic\/tcp +messages from Mesos +from masters, agents\n/);
  expect(results).toContain("31000-32000/tcp,udp");
  expect(results).toMatch(/dynamic\/tcp +executors +no declared source\n/);
  expect(messages).toContain("LIBPROCESS_PORT");
  expect(messages).not.toContain("executors");
  expect(messages).toContain("random ports");
});

test("the JSON matches its schema, and has CIDR notation", async () => {
  const json = JSON.parse((await ports("--format", "json")).results) as PortsJson;
  expect(new Ajv({ allowUnionTypes: true }).validate(schema, json)).toBe(true);
  expect(json.sources.find(({ kind }) => kind === "client")?.cidrs).toEqual(["10.8.0.0/24", "fd00::1/128"]);
});

test("the CSV has a record for each connection to the selected nodes", async () => {
  const records = (await ports("--format", "csv", "--node", "a1")).results.trimEnd().split("\r\n");
  expect(records).toHaveLength(9);
  expect(records.at(-1)).toBe("client lb,10.8.0.0/24 fd00::1 lb.example.com,agents,10.0.1.1,udp,31000,32000,tasks");
});

test("a purpose from a custom target stays text in a spreadsheet", async () => {
  const json = JSON.parse((await ports("--format", "json")).results) as PortsJson;
  const csv = portsCsv({ ...json, ports: json.ports.map((port) => ({ ...port, purpose: '=SUM(1,"2")' })) });
  expect(csv).toContain(`,"'=SUM(1,""2"")"\r\n`);
});

test("a cluster file with errors has no table", async () => {
  expect(await mesosc(["ports", "-"], { input: `${input}agents b on none` })).toMatchObject({
    exitCode: 1,
    results: "",
  });
});

test("`explain firewall` leads to the command", async () => {
  expect((await mesosc(["explain", "firewall"])).results).toContain("mesosc ports");
});

test("unnamed agents blocks are sources with different names", async () => {
  const twoBlocks = `${input}node a2 at 10.0.1.2\nagents on a2\n`;
  const { results } = await mesosc(["ports", "-", "--format", "json"], { input: twoBlocks });
  const agents = (JSON.parse(results) as PortsJson).sources.filter(({ name }) => name.startsWith("agents"));
  expect(agents).toMatchObject([
    { name: "agents (block 1)", cidrs: ["10.0.1.1/32"] },
    { name: "agents (block 2)", cidrs: ["10.0.1.2/32"] },
  ]);
});
