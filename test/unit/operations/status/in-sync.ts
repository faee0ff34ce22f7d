// Inspects hosts that have exactly the generated files.
import { expect } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { otherFiles } from "../../../../src/compiler/record/record.ts";
import { inspectHosts } from "../../../../src/operations/status/hosts/inspect-hosts.ts";
import { readHosts } from "../../../../src/operations/status/hosts/read-hosts.ts";
import { generatedHosts } from "../../../helpers/import-again.ts";
import { targets } from "../../../helpers/init.ts";

/** What `status --from` and `plan --from` compare: the settings, and the files. */
export async function expectInSync(cluster: CheckedCluster): Promise<void> {
  const machines = await readHosts(generatedHosts(cluster), cluster, targets);
  if ("unclear" in machines) throw new Error(machines.unclear.join("\n"));
  const { problems } = inspectHosts(cluster, machines, undefined);
  expect(problems.map(({ diagnostic }) => describe(diagnostic).message)).toEqual([]);
  const digests = [...machines.hosts.values()].flatMap(({ files }) => [...files]);
  expect(digests.filter(([, digest]) => digest === otherFiles)).toEqual([]);
}
