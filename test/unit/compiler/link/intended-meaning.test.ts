// The advice for a mistake leads to what the user meant, and not just to a file without that error.
import { expect, test } from "vitest";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { afterFix, completeCluster, help } from "../../../helpers/findings.ts";

const ensemble = (settings: string): string => `ensemble main on m[1..3] { ${settings} }\n`;
const masters = (settings: string): string => `masters on m[1..3] { ${settings} }\n`;
const marathon = (settings: string): string => `framework marathon on m[1..2] { ${settings} }\n`;
const versions = (settings: string): string => `cluster c { os = debian12  versions { ${settings} } }\n`;

test.each([
  ["option-unknown", marathon, "port = 8081", "http_port = 8081"],
  ["option-unknown", marathon, "ip = 0.0.0.0", "http_address = 0.0.0.0"],
  ["option-unknown", masters, "http_port = 5055", "port = 5055"],
  ["option-unknown", ensemble, "port = 2182", "clientPort = 2182"],
  ["option-unknown", ensemble, 'work_dir = "/data"', 'dataDir = "/data"'],
  ["not-in-enum", versions, "mesos = 0.9.0", "mesos = 1.11.0-0.9.0"],
  ["not-in-enum", versions, "mesos = v0.7", "mesos = 1.11.0-0.7.1"],
  ["not-in-enum", versions, "mesos = 0.18.0", "mesos = 0.19.0"],
  ["not-in-enum", versions, "zookeeper = 3.8", "zookeeper = 3.8.0"],
  ["not-in-enum", ensemble, "packaging = tarball  version = 3.8", "packaging = tarball  version = 3.8.8"],
  ["syntax-error", ensemble, "4lw.commands.whitelist = ruok stat", "4lw.commands.whitelist = [ruok, stat]"],
  ["syntax-error", masters, "cluster = east, west", 'cluster = "east, west"'],
  ["unknown-name", masters, 'ip = "${node.ip}"', 'ip = "${node.address}"'],
  ["unknown-name", masters, 'hostname = "${node.hostname}"', 'hostname = "${node.name}"'],
])("%s: fix %#", (code, block, before, after) => {
  expect(afterFix(code, block(before))).toBe(completeCluster(block(after)));
});

test.each(["ruok, stat", "ruok stat", "(ruok, stat)", "\n- ruok\n- stat\n"])(
  "the help for %j has its values",
  (value) => {
    expect(help("syntax-error", ensemble(`4lw.commands.whitelist = ${value}`))).toContain(
      "write `4lw.commands.whitelist = [ruok, stat]`",
    );
  },
);

test("the help doesn't repeat a password", () => {
  expect(help("syntax-error", ensemble("ssl.keyStore.password = hunter,two"))).not.toContain("hunter");
});

test("only commas make the brackets a safe fix", () => {
  const isSafe = (value: string) =>
    diagnosticsOf(completeCluster(ensemble(`4lw.commands.whitelist = ${value}`)))[0]?.fix?.safe;
  expect([isSafe("ruok, stat"), isSafe("ruok stat")]).toEqual([true, false]);
});

test("a series that isn't packaged gets one error, whose help has the packaging", () => {
  const source = completeCluster(ensemble("version = 3.9"));
  expect(diagnosticsOf(source).map(({ code, fix }) => [code.code, fix])).toEqual([["not-in-enum", undefined]]);
  expect(help("not-in-enum", source)).toBe(
    "install 3.9.7 yourself and set `packaging = tarball  user = zookeeper` and `version = 3.9.7`\nor set `version = 3.8.0`, which debian12 packages",
  );
});

test.each([
  ["3.9.7", /^to run 3\.9\.7, set `packaging = tarball {2}user = zookeeper`;\nto keep the package/],
  ["3.8.4", /^to run 3\.8\.4, which can lose data, set /],
  ["3.4.14", /^to keep the package, .* use 3\.8\.0 .*;\nto run 3\.4\.14, /],
])("the first advice for an unpackaged %s is the newer version", (version, advice) => {
  expect(help("release-unpackaged", versions(`zookeeper = ${version}`))).toMatch(advice);
});
