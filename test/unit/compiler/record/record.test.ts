// A node's generated files match its record, for every cluster file in the repository.
import fc from "fast-check";
import { expect, test } from "vitest";
import { createNodeFiles, storeOf } from "../../../../src/operations/hosts/files/node-files.ts";
import { daemonRecord } from "../../../../src/operations/hosts/daemon-record.ts";
import { readDaemons } from "../../../../src/operations/hosts/read-daemons.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { compare } from "../../../../src/compiler/record/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { corpusClusters } from "../../../helpers/corpus.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { targets } from "../../../helpers/init.ts";
import { validCluster } from "../../../helpers/valid-cluster.ts";
import { digestOf, readServiceLines, stored } from "./state-lines.ts";

type Files = Parameters<typeof storeOf>[0];

/** The record that `import` reads from the generated files and from `others`. */
function readBack(cluster: CheckedCluster, others: Files): ClusterRecord {
  const nodes = Array.from(generate(cluster).nodes(), ({ node, address, os, files, releases }) => ({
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

function differences(cluster: CheckedCluster, others: Files = []): readonly unknown[] {
  const { services, notCompared } = compare(recordOf(cluster), readBack(cluster, others), targets);
  return [
    ...notCompared,
    ...services.map(({ node, kind, service, changes }) => ({ node, kind, service: service.name, changes })),
  ];
}

// One example has a file that ends in an invisible character, which the readers trim as whitespace.
const programs = corpusClusters().filter(({ name }) => name !== "invisible-character bad");

test.each(programs)("$name", ({ checked }) => {
  expect(differences(checked)).toEqual([]);
});

test("the record of every cluster file survives a round trip through the state file", () => {
  for (const { name, checked } of corpusClusters()) {
    const record = recordOf(checked);
    const again = readServiceLines(stored(record), digestOf) ?? { cluster: "", nodes: [] };
    expect(compare(again, record, targets), name).toEqual({ services: [], notCompared: [] });
    expect(compare(record, again, targets), name).toEqual({ services: [], notCompared: [] });
  }
});

test("generated clusters with values that are hard to quote match their records", () => {
  fc.assert(
    fc.property(validCluster(), (source) => {
      const { checked } = analysisOf(source);
      if (checked === undefined) throw new Error("not a valid cluster");
      expect(differences(checked), source).toEqual([]);
    }),
    runs(200),
  );
});

test("a file that the cluster file references by path isn't a change if it exists on the host", () => {
  const { checked } = analysisOf(`cluster c
node m1 at 10.0.0.1
ensemble main on m1  # mesosc: allow ensemble-single a test
masters on m1 { environment { LIBPROCESS_SSL_CA_FILE = "/etc/hosts" } }  # mesosc: allow masters-single a test`);
  if (checked === undefined) throw new Error("the cluster has errors");
  const hosts = { kind: "file", path: "/etc/hosts", content: "127.0.0.1 localhost\n" } as const;
  expect(differences(checked, [hosts])).toEqual([]);
});
