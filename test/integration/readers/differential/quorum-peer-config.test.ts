// Compares `mesosc check` with the real `QuorumPeerConfig` on generated files. `KINDS=text` selects kinds by name,
// and `TABLE=file.md` writes the comparison to a file.
import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { endOfLifeOf } from "../../../../src/compiler/checks/versions/lifecycle.ts";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { isFull, seed } from "../../../helpers/fuzz.ts";
import { lacks } from "../../../helpers/needs.ts";
import { describeMiss, findMiss, formatTable, isPlausible, type Comparison, type Findings } from "./compare.ts";
import { generateSample, type Sample } from "./generate.ts";
import { kinds } from "./kinds/all.ts";
import { accepted, installParser, parseWith, versions } from "./real-parser.ts";

const { KINDS: selection = "", TABLE: tablePath } = process.env;
const homes = lacks("java", "mvn") ? [] : versions.flatMap((version) => installParser(version) ?? []);
const variants = isFull ? [1, 2, 3, 4] : [1];

async function check({ operand }: Sample, folder: string, version: string | undefined): Promise<Findings> {
  const stated = version === undefined ? [] : ["--as", `zookeeper=${version}`];
  const { results } = await mesosc(["check", "--format", "json", ...stated, operand], { folder });
  // A directory in which nothing is recognized is a usage error, which says nothing about the file.
  const { diagnostics = [] } = results === "" ? {} : (JSON.parse(results) as DiagnosticsJson);
  return diagnostics.filter(({ code }) => code !== "file-unrecognized" && !code.startsWith("version-"));
}

/** Each check takes 50 ms, so one version usually stands for those whose parsers agree. They take turns. */
function chooseVersions(verdicts: readonly boolean[], turn: number): readonly string[] {
  if (isFull || tablePath !== undefined) return versions;
  return [true, false].flatMap((verdict) => {
    const agreeing = versions.filter((_, column) => verdicts[column] === verdict);
    return agreeing[(turn + seed) % agreeing.length] ?? [];
  });
}

test.skipIf(homes.length < versions.length)("mesosc rejects the files that ZooKeeper rejects", async () => {
  const target = linkedBuiltinTargets().daemons.get("zookeeper");
  if (target === undefined) throw new Error("there is no target for ZooKeeper");
  const samples = kinds
    .filter(({ name }) => name.includes(selection))
    .flatMap((kind) => variants.map((variant) => generateSample(kind, `${seed} ${variant}`)));
  // The parser can write a backup of zoo.cfg, so it has its own copies.
  const copies = samples.map(({ files }) => temporaryFolder(files));
  const results = homes.map((home) => parseWith(home, copies));

  const rows: Comparison[][] = [];
  for (const [index, sample] of samples.entries()) {
    const folder = temporaryFolder(sample.files);
    const row: Comparison[] = [];
    const verdicts = results.map((lines) => lines[index] === accepted);
    for (const version of [...chooseVersions(verdicts, index), undefined]) {
      const counts = (each: string): boolean => (version ? each === version : isPlausible(each, sample, target));
      const parsed = versions.flatMap((each, column) => (counts(each) ? (results[column]?.[index] ?? "") : []));
      const fitsVersion = version === undefined || isPlausible(version, sample, target);
      const isAcceptedIfMaintained = versions.some(
        (each, column) => counts(each) && verdicts[column] === true && endOfLifeOf(target, each) === undefined,
      );
      const findings = await check(sample, folder, version);
      row.push({ sample, version, parsed, isAcceptedIfMaintained, fitsVersion, findings });
    }
    rows.push(row);
  }

  if (tablePath !== undefined) writeFileSync(tablePath, formatTable(rows));
  expect(rows.flat().filter(findMiss).map(describeMiss)).toEqual([]);
});
