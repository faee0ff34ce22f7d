// Which services get a guard script, and how they call it. test/integration/runtime/guard.test.ts runs the script.
import { expect, test } from "vitest";
import { generateNode } from "../../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../../src/compiler/generate/tree.ts";
import { originsOf } from "../../../../src/surfaces/explain/why.ts";
import type { CheckedCluster, Node } from "../../../../src/compiler/model/cluster.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { aService, definition } from "../../../helpers/init.ts";

function checked(roles: string): readonly [CheckedCluster, Node] {
  const { checked: cluster } = analysisOf(`cluster c { os = debian12 }\nnode z1 at 192.0.2.1\n${roles}`);
  const node = cluster?.nodes[0];
  if (cluster === undefined || node === undefined) throw new Error("the cluster has errors");
  return [cluster, node];
}

function guarded({ services, files }: NodeTree): Readonly<Record<string, readonly string[] | undefined>> {
  const withGuard = services.filter(({ name }) => files.some(({ path }) => path === `/etc/mesosc/${name}-guard.sh`));
  return Object.fromEntries(withGuard.map(({ name, stateDirectories }) => [name, stateDirectories]));
}

test("each stateful instance has its own guard", () => {
  const roles = `ensemble main on z1\nensemble b on z1 { clientPort = 2182  dataLogDir = "/srv//b/" }
    masters on z1 { zk = main/mesos }\nagents on z1\nframework marathon on z1 { zk = main/marathon }`;
  expect(guarded(generateNode(...checked(roles)))).toEqual({
    zookeeper: ["/var/lib/zookeeper/version-2"],
    "zookeeper-b": ["/var/lib/zookeeper-b/version-2", "/srv/b/version-2"],
    "mesos-master": ["/var/lib/mesos/replicated_log"],
    "mesos-slave": ["/var/lib/mesos"],
  });
});

test("a master with an in-memory registry has no data to guard", () => {
  const tree = generateNode(...checked("ensemble main on z1\nmasters on z1 { registry = in_memory }"));
  expect(guarded(tree)).toHaveProperty("mesos-master", undefined);
});

test("`why` traces a directory in the guard to its setting", () => {
  const file = originsOf(...checked(`ensemble main on z1 { dataDir = "/srv/zk" }`), "/etc/mesosc/zookeeper-guard.sh");
  const [origin] = file?.lines.find(({ text }) => text.includes("/srv/zk"))?.origins ?? [];
  expect(origin?.kind === "written" && spanText(origin.span)).toBe(`"/srv/zk"`);
});

test.each([
  ["debian12", ["ExecStartPre=+/bin/sh /etc/mesosc/probe-guard.sh"]],
  ["centos7", ["PermissionsStartOnly=true", "ExecStartPre=/bin/sh /etc/mesosc/probe-guard.sh"]],
])("systemd on %s runs the guard as root, also without directories to create", (platform, lines) => {
  const unit = definition("systemd", platform, aService({ user: "probe", stateDirectories: ["/srv/a"] }));
  expect(unit.match(/^(?:Permissions|ExecStartPre).*/gm)).toEqual(lines);
});

test.each([
  ["/srv/zk-1/version-2", "/srv/zk-1/version-2"],
  ["/srv/a b/version-2", "/srv"],
  ["/srv/../data", "/srv"],
  ["/100%/data", undefined],
  ["/tmp/zookeeper", undefined],
])("RequiresMountsFor= for %s is %s", (directory, expected) => {
  const unit = definition("systemd", "debian12", aService({ stateDirectories: [directory] }));
  expect(/^RequiresMountsFor=(.*)/m.exec(unit)?.[1]).toBe(expected);
});
