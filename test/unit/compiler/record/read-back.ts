// Compares a cluster's record with the one in its generated files.
import { createNodeFiles, storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { daemonRecord } from "../../../../src/readers/hosts/daemon-record.ts";
import { readDaemons } from "../../../../src/readers/hosts/read-daemons.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { targets } from "../../../helpers/init.ts";
import { generatedNodes } from "../../../helpers/import-again.ts";

type Files = Parameters<typeof storeOf>[0];

/** The record that `import` reads from the generated files and from `others`. */
function readBack(cluster: CheckedCluster, others: Files): ClusterRecord {
  const nodes = generatedNodes(cluster).map(({ node, address, os, files, releases }) => ({
    name: node,
    address,
    os,
    services: readDaemons(
      createNodeFiles(storeOf([...files, ...others])),
      targets,
      (_, service) => releases[service],
    ).map((program) => daemonRecord(program, releases[program.service] ?? "", address)),
  }));
  return { cluster: cluster.name, nodes };
}

export function differences(cluster: CheckedCluster, others: Files = []): readonly unknown[] {
  const { services, notCompared } = compare(recordOf(cluster), readBack(cluster, others), targets);
  return [
    ...notCompared,
    ...services.map(({ node, kind, service, changes }) => ({ node, kind, service: service.name, changes })),
  ];
}
