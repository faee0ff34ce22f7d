// Comparing two records finds the changed services and their changed settings.
import { describe, expect, test } from "vitest";
import { compare, type Comparison } from "../../../../src/readers/records/compare.ts";
import { normalizeMemoryFlags } from "../../../../src/readers/records/compare-values.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { printRecordValue } from "../../../../src/compiler/record/value.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";

const text = (agents = "", masters = ""): string => `cluster c { versions { mesos = 1.8.0 } }
node m[1..3] at 10.0.0.[1..3]
node s[1..2] at 10.0.1.[1..2]
ensemble main on m[1..3]
masters on m[1..3] { ${masters} }
agents on s[1..2] { ${agents} }
`;

function record(cluster: string): ClusterRecord {
  const found = analysisOf(cluster).cluster;
  if (found === undefined) throw new Error("no cluster");
  return recordOf(found);
}

const compared = (before: string, after: string): Comparison => compare(record(before), record(after), targets);

/** `s1 mesos-slave gc_delay 1weeks → 2days` */
function changes(before: string, after: string): readonly string[] {
  return compared(before, after).services.flatMap(({ node, kind, service, changes: all }) => {
    const place = `${node} ${service.name}`;
    const print = (value: Parameters<typeof printRecordValue>[0] | undefined): string =>
      value === undefined ? "–" : printRecordValue(value);
    if (kind !== "changed") return `${place} ${kind}`;
    return all.map((each) => `${place} ${each.name} ${print(each.before)} → ${print(each.after)}`);
  });
}

test("an option without a value has its default", () => {
  expect(changes(text(), text("on s1 { gc_delay = 2d }"))).toEqual(["s1 mesos-slave gc_delay 1weeks → 2days"]);
  expect(changes(text(), text("gc_delay = 1weeks"))).toEqual([]);
});

test("the order of resources doesn't matter", () => {
  const resources = (all: string): string => text(`resources { ${all} }`);
  expect(changes(resources("cpus = 4  mem = 8GB"), resources("mem = 8GB  cpus = 4"))).toEqual([]);
});

test("the order and the units of a JVM's memory don't matter", () => {
  const marathon = (jvm: string): string => `${text()}framework marathon on m1 { jvm { ${jvm} } }\n`;
  expect(changes(marathon("heap = 2GB  options = [-Xms1g]"), marathon('options = ["-Xms1024m", "-Xmx2G"]'))).toEqual(
    [],
  );
  expect(changes(marathon("heap = 2GB"), marathon("heap = 3GB"))).toEqual(["m1 marathon jvm -Xmx2048m → -Xmx3072m"]);
});

test("added and removed services are reported", () => {
  const framework = "framework marathon on m1\n";
  expect(changes(text(), text() + framework)).toEqual(["m1 marathon added"]);
  expect(changes(text() + framework, text())).toEqual(["m1 marathon removed"]);
});

describe("a host is identified by its address", () => {
  test("so renaming a node changes nothing", () => {
    expect(changes(text(), text().replaceAll("m[1", "zk[1"))).toEqual([]);
  });

  test("so a new address adds one host and removes another", () => {
    const moved = text().replace("10.0.1.[1..2]", "10.0.1.[1,3]");
    expect(compared(text(), moved).services.map(({ node, host: machine }) => [node, machine])).toEqual([
      ["s2", "added"],
      ["10.0.1.2", "removed"],
    ]);
    expect(changes(text(), text().replace("10.0.0.[1..3]", "10.0.0.[1,2,4]"))).toContain(
      "m1 zookeeper server.3 10.0.0.3:2888:3888 → 10.0.0.4:2888:3888",
    );
  });
});

test("a changed secret is reported without its value", () => {
  const credentials = (secret: string): string => text("", `credentials = [{ principal: p, secret: "${secret}" }]`);
  expect(changes(credentials("opensesame"), credentials("opensesame"))).toEqual([]);
  expect(changes(credentials("opensesame"), credentials("hunter2hunter2"))).toContain(
    "m1 mesos-master credentials a secret → a secret",
  );
  expect(JSON.stringify(record(credentials("opensesame")))).not.toContain("opensesame");
});

test("a cluster with errors has a record", () => {
  expect(changes(text(), text('gc_delay = "soon"  resources { cpus = 4 }'))).toContain(
    "s1 mesos-slave resources – → cpus:4",
  );
});

test("a change of init system is reported, unless the earlier record doesn't have one", () => {
  const [before, after] = [record(text("init = systemd")), record(text("init = sysv"))];
  const nodes = before.nodes.map(({ services, ...node }) => ({
    ...node,
    services: services.map((service) => ({ ...service, init: undefined })),
  }));
  expect(compare(before, after, targets).services.flatMap((service) => service.changes)).toEqual([
    { kind: "init", name: "init", before: "systemd", after: "sysv" },
    { kind: "init", name: "init", before: "systemd", after: "sysv" },
  ]);
  expect(compare({ ...before, nodes }, after, targets).services).toEqual([]);
});

test("the order of memory flags matters only if one is repeated", () => {
  expect(normalizeMemoryFlags(["-Xmx2g", "-Xms1g"])).toEqual(normalizeMemoryFlags(["-Xms1g", "-Xmx2g"]));
  expect(normalizeMemoryFlags(["-Xmx2g", "-Xmx1g"])).not.toEqual(normalizeMemoryFlags(["-Xmx1g", "-Xmx2g"]));
});
