// URLs are compared whatever the cluster declares, and however many nodes have the wrong one.
import { describe, expect, test } from "vitest";
import { spanText } from "../../../../../src/compiler/text/source.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { problemsIn, zooCfg, type Files } from "../../../../helpers/daemon-files.ts";

/** The severity and the underlined source of each mismatch. */
function found(roles: string): readonly string[] {
  const nodes = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nnode a[1..2] at 10.0.1.[1..2]\n";
  const mismatches = diagnosticsOf(nodes + roles).filter(({ code }) => code.code === "zk-mismatch");
  return mismatches.map(({ code, span }) => `${code.severity} ${spanText(span)}`);
}

const external = 'ensemble hq { servers = ["z1:2181", "z2:2181", "z3:2181"] }\n';
const twoEnsembles =
  "ensemble main on m*\nensemble k on m* { clientPort = 2182  peerPort = 2889  electionPort = 3889 }\n";
const alias =
  'ensemble main on m*\nmasters on m*\nensemble al { alias_of = main  servers = ["x1:1", "x2:1", "x3:1"] }\n';

describe("without masters", () => {
  test.each([
    ["agents on a* { master = hq/mesos  on a1 { master = hq/meso } }", "error /meso"],
    ["agents on a* { master = hq/mesos  on a2 { master = hq/meso } }", "error /meso"],
    ["agents on a* { master = hq/mesos }\nframework marathon on m* { master = hq/meso }", "error /meso"],
    ["agents on a* { master = zk://z1:2181,z2:2181/mesos }", "error zk://z1:2181,z2:2181/mesos"],
    ["agents p on a1 { master = hq/prod }\nagents s on a2 { master = hq/staging }", "warning /staging"],
    ['agents on a* { master = hq/mesos  on a2 { master = "m1:5050" } }', "warning m1:5050"],
  ])("%s", (roles, expected) => expect(found(external + roles)).toEqual([expected]));

  test("a URL of the only ensemble differs from an unrelated one", () => {
    const roles = "agents on a* { master = zk://y1:1,y2:1,y3:1/mesos }\nframework chronos on m* { master = hq/mesos }";
    expect(found(external + roles)).toEqual(["warning hq/mesos"]);
  });

  test("the masters may use an ensemble that isn't declared", () => {
    expect(found("ensemble kafka on m*\nagents on a* { master = zk://y1:1,y2:1,y3:1/mesos }")).toEqual([]);
  });
});

test.each([
  ["ensemble main on m*\nmasters on m* { on m[1..2] { zk = main/other } }", "error /other"],
  ["ensemble main on m*\nmasters on m*\nframework marathon on m[1..2] { on m1 { zk = main/x } }", "error /x"],
  [`${twoEnsembles}masters on m* { zk = main/mesos  on m3 { zk = k/mesos } }`, "error k/mesos"],
  [
    `${twoEnsembles}masters on m* { zk = main/mesos }\nframework chronos on m* { on m3 { zk = k/chronos } }`,
    "error k/chronos",
  ],
  ["ensemble main on m*\nmasters on m1 { zk = unset }\nagents on a* { master = main/mesos }", "error main/mesos"],
  [`${alias}agents on a* { master = zk://x1:1,x2:1/mesos }`, "error zk://x1:1,x2:1/mesos"],
  ['ensemble hq { servers = ["z1:1", "z2:1", "z2:1"] }\nmasters on m*', 'error "z2:1"'],
  ['ensemble hq { servers = ["z1:1", "z2:1", "z3:1", "z3:1"] }\nmasters on m*', 'warning "z3:1"'],
  ["agents on a* { master = zk://z1:1,z2:1,z2:1/mesos }", "error zk://z1:1,z2:1,z2:1/mesos"],
])("%s", (roles, expected) => expect(found(roles)).toEqual([expected]));

test("an alias may have fewer servers than its ensemble", () => {
  const balancer = 'ensemble one { alias_of = main  servers = ["x1:1"] }\n';
  expect(found(`${alias}${balancer}agents on a* { master = one/mesos }`)).toEqual([]);
});

describe("in existing files", () => {
  const url = (hosts: string, path = "/mesos"): string =>
    `zk://${Array.from(hosts, (digit) => `10.7.0.${digit}:2181`).join()}${path}\n`;
  const good = url("123");

  function hosts(masters: readonly string[], agents: readonly string[], servers = ["m1", "m2", "m3"]): Files {
    const files: Record<string, string> = {};
    for (const [index, text] of masters.entries()) {
      const host = `m${index + 1}`;
      files[`${host}/etc/zookeeper/conf/zoo.cfg`] = zooCfg(servers);
      files[`${host}/var/lib/zookeeper/myid`] = `${index + 1}\n`;
      files[`${host}/etc/mesos/zk`] = text;
      files[`${host}/etc/mesos-master/quorum`] = "2\n";
    }
    for (const [index, text] of agents.entries()) {
      files[`a${index + 1}/etc/mesos/zk`] = text;
      files[`a${index + 1}/etc/mesos-slave/work_dir`] = "/var/lib/mesos\n";
    }
    return files;
  }

  const other = url("123", "/other");
  test.each([
    ["a repeated address, if zoo.cfg has names", hosts([good, good, good], [good, url("122")]), "a2"],
    ["a repeated address in every URL", hosts([url("122"), url("122"), url("122")], []), "m1"],
    [
      "the only master with the default path",
      hosts([other, other, good], [], ["10.7.0.1", "10.7.0.2", "10.7.0.3"]),
      "m3",
    ],
    ["a path without masters", hosts([], [good, good, url("123", "/meso")]), "a3"],
    ["a port without masters", hosts([], [good, good, good.replace("3:2181", "3:2182")]), "a3"],
    ["a repeated address without masters", hosts([], [good, good, url("122")]), "a3"],
  ])("%s", async (_, files, host) => {
    const mismatches = (await problemsIn(files)).filter((problem) => problem.includes("zk-mismatch"));
    expect(new Set(mismatches)).toEqual(new Set([`error zk-mismatch ${host}/etc/mesos/zk:1`]));
  });
});
