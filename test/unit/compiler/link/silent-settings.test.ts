// Settings that compile, but don't do what they say, and their harmless counterparts.
import { expect, test } from "vitest";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { afterFix } from "../../../helpers/findings.ts";

const cluster = (settings: string, rest: string): string =>
  `cluster c { os = debian12  ${settings} }\nnode z[1..3] at 10.0.0.[1..3]\n${rest}`;

function listSeverities(codes: readonly string[], source: string): readonly string[] {
  return diagnosticsOf(source).flatMap(({ code }) => (codes.includes(code.code) ? code.severity : []));
}

const labeled = (label: string, roles: string): string =>
  cluster("", `node dr[1..2] at 10.0.1.[1..2] { ${label} }\n${roles}`);

test.each([
  ["observer = true", "ensemble main on *", ["warning"]],
  ["voter = false", "ensemble main on *", ["warning"]],
  ["role = observer", "ensemble main on *", ["warning"]],
  ["observer = false", "ensemble main on *", []],
  ["observer = true", "ensemble main on * { observers = dr* }", []],
  ["observer = true", 'ensemble main on * { on dr* { environment { IS_OBSERVER = "${node.observer}" } } }', []],
  ["enabled = false", "ensemble main on *", ["information"]],
  ["role = master", "ensemble main on *\nmasters on z*", ["information"]],
  ["role = master", "ensemble main on *\nmasters on *", []],
])("the label %s with %j", (label, roles, expected) => {
  expect(listSeverities(["label-unused", "setting-misplaced"], labeled(label, roles))).toEqual(expected);
});

test("the fix turns the label into `observers`", () => {
  expect(afterFix("label-unused", labeled("observer = true", "ensemble main on *"))).toContain(
    "{ }\nensemble main on * { observers = dr[1..2] }",
  );
});

test.each([
  ["versions { zookeeper = 3.8.7 }", "{ version = 3.8.0 }", ["warning"]],
  ["versions { zookeeper = 3.8.0 }", "{ version = 3.8.0 }", []],
  ["versions { zookeeper = 3.8.7 }", "{ on z1 { version = 3.8.0 } }", []],
  ["versions { zookeeper = 3.8.7 }", "{ on z* { version = 3.8.0 } }", ["information"]],
  ["user = zk", "{ user = other }", ["information"]],
  ["user = zk", "{ user = other }\nmasters on z*", []],
])("%s in the cluster block, with %j", (outer, inner, expected) => {
  expect(listSeverities(["setting-overridden"], cluster(outer, `ensemble main on z* ${inner}`))).toEqual(expected);
});

test.each([
  ["debian12", "masters on z* { ip = 0.0.0.0 }", ["warning"]],
  ["centos7", "masters on z* { ip = 0.0.0.0 }", ["information"]],
  ["debian12", 'masters on z* { ip = 0.0.0.0  advertise_ip = "${node.address}" }', []],
  ["debian12", "masters on z*\nframework marathon on z* { environment { LIBPROCESS_IP = 0.0.0.0 } }", ["warning"]],
])("a wildcard address on %s: %j", (os, roles, expected) => {
  const source = cluster("", `ensemble main on z*\n${roles}`).replace("debian12", os);
  expect(listSeverities(["ip-missing"], source)).toEqual(expected);
});

test.each([
  ["group broken = z4\nensemble main on z* except broken", []],
  ["ensemble main on z* except z4", []],
  ["ensemble main on z[1..3] except z4", ["warning"]],
  ["node a1 at 10.0.1.1\nensemble main on z[1..3]\nmasters on z[1..3]\nagents on * except z*", ["warning"]],
])("a node without a role in %j", (roles, expected) => {
  expect(listSeverities(["unused-declaration"], cluster("", `node z4 at 10.0.0.4\n${roles}`))).toEqual(expected);
});
