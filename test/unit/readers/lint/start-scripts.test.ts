// Checks what start scripts, shared volumes and fragments change in a report.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import type { Files } from "../../../helpers/daemon-files.ts";

async function report(files: Files, operand = "."): Promise<string> {
  const { results, messages } = await mesosc(["check", operand], { folder: temporaryFolder(files) });
  return results + messages;
}

const list = [1, 2, 3].map((id) => `server.${id}=zk-${id - 1}:2888:3888;2181`).join(" ");
const start = "exec /docker-entrypoint.sh zkServer.sh start-foreground";

function manifest(replicas: number, script?: string, name = "zk"): string {
  const env = [{ name: "ZOO_SERVERS", value: list }];
  const containers = [{ name: "zk", image: "zookeeper:3.9.3", env, command: script && ["sh", "-c", script] }];
  const spec = { replicas, template: { spec: { containers } } };
  return JSON.stringify({ apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name }, spec });
}

test.each([
  ["error[server-list-mismatch]", manifest(5, `# writes zoo.cfg\n${start} # and zoo.cfg`)],
  ["bypasses the image's script", manifest(3, "exec zkServer.sh start-foreground")],
  ["runs no known script", manifest(3, "export ZOO_MY_ID=1")],
  [start, manifest(3)],
  ["without `metadata.name`", manifest(3, undefined, "")],
  ["checked 3 ZooKeeper servers", `{"apiVersion": "v1", "kind": "Service"}\n${manifest(3)}`],
])("the report on a manifest says %s", async (expected, text) => {
  expect(await report({ "zk.yaml": text })).toContain(expected);
});

test("servers can't share a data volume", async () => {
  const service = (id: number): string =>
    `  zk-${id - 1}:\n    image: zookeeper:3.9.3\n    environment: {ZOO_MY_ID: ${id}, ZOO_SERVERS: "${list}"}\n    volumes: [./data:/data]\n`;
  expect(await report({ "compose.yaml": `services:\n${[1, 2, 3].map(service).join("")}` })).toContain(
    "error[path-clash]",
  );
});

test("a flag after a password isn't masked", async () => {
  const flags = "-Dzookeeper.ssl.keyStore.password=hunter2 -Xmx2gb";
  const text = await report({
    "compose.yaml": `services:\n  zk:\n    image: zookeeper:3.9.3\n    environment:\n      SERVER_JVMFLAGS: ${flags}\n`,
  });
  expect(text).toContain("=******* -Xmx2gb");
});

test("a patch for Kustomize isn't a server", async () => {
  const text = await report({
    "base/zk.yaml": manifest(1),
    "base/kustomization.yaml": "resources: [zk.yaml]",
    "prod/patch.yaml": manifest(3),
    "prod/kustomization.yaml": "patches: [{path: patch.yaml}]",
  });
  expect(text).toContain("unless a Kustomize overlay");
  expect(text).toContain("checked 1 ZooKeeper server");
});
