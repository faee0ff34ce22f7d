// Files of one node that cannot both exist.
import { expect, test } from "vitest";
import { noSettings } from "../../../../src/compiler/settings/settings.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { messages } from "../../../helpers/findings.ts";

const clashes = (ensemble: string, masters = ""): string[] =>
  messages(
    "file-clash",
    `cluster c { os = debian11 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { ${ensemble} }
${masters}
`,
  );

test("a directory that conflicts with another daemon's file is reported once for all nodes", () => {
  expect(clashes('dataDir = "/etc/mesos-master/quorum"', "masters on m[1..3]")).toEqual([
    "/etc/mesos-master/quorum on m1, m2 and m3 is a file, so it cannot contain /etc/mesos-master/quorum/myid",
  ]);
});

test("a directory that conflicts with the same daemon's file is reported", () => {
  expect(clashes('dataDir = "/etc/zookeeper/conf/zoo.cfg"')).toEqual([
    "/etc/zookeeper/conf/zoo.cfg on m1, m2 and m3 is a file, so it cannot contain /etc/zookeeper/conf/zoo.cfg/myid",
  ]);
});

test("a data directory can contain the configuration", () => {
  expect(clashes('dataDir = "/etc/zookeeper/conf"')).toEqual([]);
  expect(clashes('dataDir = "/etc/zookeeper/conf/data"')).toEqual([]);
});

test("a conflict is reported even if mesosc.json turns another error off", () => {
  const source = `cluster c { os = debian11  firewall = none  versions { zookeeper = 3.4.13 } }
node m[1..4] at 10.0.0.[1..4]
ensemble main on m* { dataDir = "/etc/zookeeper/conf/zoo.cfg" }`;
  const settings = { ...noSettings, severities: new Map([["ensemble-even", "off"] as const]) };
  expect(diagnosticsOf(source, { settings }).map(({ code }) => code.code)).toContain("file-clash");
});
