// The state file detects changed secrets without revealing them.
import { expect, test } from "vitest";
import { digestWith, secretDigests } from "../../../../src/compiler/emit/digest.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { printSettingName } from "../../../../src/readers/records/setting-name.ts";
import type { DigestOf } from "../../../../src/compiler/record/stored.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";
import { digestOf, readServiceLines, stored } from "./state-lines.ts";

const text = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3] { zk = secret("env:URL")  environment { TOKEN = secret("env:URL") } }
`;

test.each<readonly [string, DigestOf | undefined, string]>([
  ["with its key", digestOf, "changed"],
  ["without a key", undefined, "not compared"],
  ["with another key", secretDigests(digestWith("another key")), "not compared"],
])("a secret %s", (_, key, expected) => {
  const [before, after] = ["opensesame", "hunter2hunter2"].map((secret) => {
    const { cluster } = analysisOf(text, { environment: { URL: `zk://u:${secret}@10.0.0.1:2181/mesos` } });
    if (cluster === undefined) throw new Error("no cluster");
    return recordOf(cluster);
  });
  if (before === undefined || after === undefined) throw new Error("no record");
  expect(stored(before)).not.toContain("opensesame");
  const { services, notCompared } = compare(readServiceLines(stored(before), key) ?? before, after, targets);
  const changed = services.flatMap(({ changes, target }) => changes.map((change) => printSettingName(change, target)));
  const names = [...changed, ...notCompared.map(({ name }) => name)];
  expect(new Set(names)).toEqual(new Set(["zk", "environment TOKEN"]));
  expect(services.length === 0 ? "not compared" : "changed").toBe(expected);
});
