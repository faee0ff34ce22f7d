// The files and the service of a daemon that runs in a container.
import { expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

test("files in ZooKeeper's data directory belong to user 1000, as the image sets it, and keep their group", () => {
  const { checked } = analysisOf(`cluster c { os = debian12 }
node z1 at 10.0.0.1
# mesosc: allow ensemble-single it is a test
ensemble main on z1 { packaging = container  dataDir = "/srv/zk" }
`);
  const files = checked === undefined ? [] : [...generate(checked).nodes()].flatMap((tree) => tree.files);
  const inside = files.filter(({ path }) => path.startsWith("/srv/zk/"));
  expect(inside).toMatchObject([{ path: "/srv/zk/myid", owner: "1000", group: "root" }]);
});

test("the container gets the limits that the cluster file sets", () => {
  const composeFileWith = (service: string) => {
    const { checked } = analysisOf(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = container  ${service} }
`);
    const [tree] = checked === undefined ? [] : generate(checked).nodes();
    return tree?.files.find(({ path }) => path.endsWith("compose.yaml"))?.content;
  };
  const limited = composeFileWith("service { open_files = 4321  stop_timeout = 2min }");
  expect(limited).toContain("    stop_grace_period: 120s\n    ulimits: { nofile: 4321 }\n");
  expect(composeFileWith("")).toContain("    stop_grace_period: 20s\n    #");
});

function containerFile(cluster: string, path: RegExp): string {
  const { checked } = analysisOf(`cluster c { ${cluster} }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = container  service { restart = on-failure } }
`);
  const [tree] = checked === undefined ? [] : generate(checked).nodes();
  return String(tree?.files.find((file) => path.test(file.path))?.content);
}

test.each([
  [
    "os = debian12",
    /system\/zookeeper.service$/,
    /^Wants=.* docker.service\nAfter=.* docker.service$/m,
    "SuccessExitStatus=143",
  ],
  ["os = debian8  init = sysv", /init.d\/zookeeper$/, /^# Should-Start: +docker\n# Should-Stop: +docker$/m, " 130 143"],
  ["os = ubuntu14.04", /init\/zookeeper.conf$/, /^start on .*started docker$/m, "TERM 130 143"],
])("with %s, the service starts after Docker and gets the server's exit status", (cluster, path, order, stopped) => {
  const definition = containerFile(cluster, path);
  expect(definition).toMatch(order);
  expect(definition).toMatch(/--exit-code-from\s+zookeeper/);
  expect(definition).toContain(stopped);
});

test("Docker rotates the container's log", () => {
  expect(containerFile("os = debian12", /compose.yaml$/)).toMatch(/^ {4}logging: .*max-size: \d+m, max-file: "\d+"/m);
});
