// Compiles a cluster and imports the files of its nodes.
import { expect } from "vitest";
import { storeOf } from "../../src/readers/hosts/files/node-files.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import { importCluster, type ImportResult } from "../../src/readers/import/import-cluster.ts";
import type { NodeSource } from "../../src/readers/import/nodes/imported-node.ts";
import type { CheckedCluster } from "../../src/compiler/model/cluster.ts";
import { memoize } from "../../src/support/memoize.ts";
import { targets } from "./init.ts";

/** Generates each cluster once. */
export const generatedNodes = memoize((cluster: CheckedCluster) => [...generate(cluster).nodes()]);

/** The generated files of each node, with the facts that the collector would add. */
export function generatedHosts(cluster: CheckedCluster): readonly NodeSource[] {
  return generatedNodes(cluster).map(({ node, files, address, os, releases }) => ({
    name: node,
    files: storeOf(files),
    address,
    os,
    releases,
  }));
}

export function importAgain(cluster: CheckedCluster): Promise<ImportResult> {
  return importCluster(generatedHosts(cluster), { name: cluster.name, targets });
}

/** The clients of a firewall are the only thing that import asks for instead of recovering it. */
export function expectedQuestions({ nodes }: CheckedCluster): readonly unknown[] {
  const hasFirewall = nodes.some(({ firewall }) => firewall !== undefined);
  return hasFirewall ? [expect.stringMatching(/^Which clients does the firewall on .* admit\?/)] : [];
}
