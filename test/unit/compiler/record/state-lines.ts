// Writes a record as the lines of a state file, and reads it back.
import { digestWith, secretDigests } from "../../../../src/compiler/emit/digest.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { deployedRecord, parseState } from "../../../../src/compiler/record/state-file.ts";
import type { DigestOf } from "../../../../src/compiler/record/stored.ts";
import { serviceLine } from "../../../../src/operations/state/lines.ts";

export const digestOf = secretDigests(digestWith("a key"));

export function stored({ cluster = "", nodes }: ClusterRecord): string {
  return nodes
    .flatMap((node) => node.services.map((service) => `${serviceLine(cluster, node, service, digestOf)}\n`))
    .join("");
}

export function readServiceLines(text: string, key: DigestOf | undefined): ClusterRecord | undefined {
  const lines = parseState(text, key);
  if ("kind" in lines) throw new Error(JSON.stringify(lines));
  return deployedRecord(lines);
}
