// The jq policy in docs/testing.md accepts and rejects the right clusters.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { follow, shellIn } from "../../helpers/manual.ts";
import { lacks } from "../../helpers/needs.ts";

const example = join(import.meta.dirname, "../../../docs/examples/tested.mesos");
const compliant = readFileSync(example, "utf8").replace("1GB", "2GB");

test.skipIf(lacks("jq")).each([
  ["a compliant cluster", compliant, 0],
  ["a small heap", compliant.replace("2GB", "1GB"), 1],
  ["no TLS", compliant.replace("true", "false"), 1],
  ["a plaintext port", compliant.replace("true", "true  clientPort = 2181"), 1],
  ["a cluster file with errors", compliant.replace("2GB", "much"), 5],
])("%s", async (_, cluster, exit) => {
  const folder = temporaryFolder({ "cluster.mesos": cluster });
  await follow("docs/testing.md#enforce-a-policy", shellIn({ folder }), { exit });
});
