// No placeholder of a snapshot, a template or a target's data, such as `{{address}}` or `{role}`, reaches a message.
import { expect, test } from "vitest";
import { describe as inWords, fullText } from "../../../src/compiler/diagnostics/describe.ts";
import { printSnapshot } from "../../../src/compiler/emit/snapshot.ts";
import { snapshotDifference } from "../../../src/compiler/emit/snapshot-diff.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { corpus, goldenCaseInputs } from "../../helpers/corpus.ts";

const ofSnapshots = /\{\{(?:node|address|\d+|U\+\w+)\}\}/g;
/** `${name}` is the syntax of cluster files and shells. */
const ofAnyKind = /(?<![${])\{\{?[\w+]+\}\}?/g;

test("the diagnostics of all cluster files in the repository have no placeholder that the file lacks", () => {
  const leaks = corpus().flatMap(({ name, files, given }) => {
    const source = Object.values(files).join("\n");
    const { diagnostics } = analysisOf(files, given);
    const found = diagnostics.flatMap((each) => fullText(inWords(each)).match(ofAnyKind) ?? []);
    return found.filter((each) => !source.includes(each)).map((each) => `${name}: ${each}`);
  });
  expect(leaks).toEqual([]);
}, 60_000);

test("the differences between the golden cases have no placeholder", () => {
  const snapshots = goldenCaseInputs()
    .filter(({ name }) => name.includes("/shape/"))
    .flatMap(({ files, given }) => analysisOf(files, given).checked ?? [])
    .map((cluster) => printSnapshot(generate(cluster)));
  expect(snapshots.join("").match(ofSnapshots)).toEqual(expect.arrayContaining(["{{node}}", "{{address}}", "{{1}}"]));
  // Neighbors share most names of nodes, so their files are compared too.
  const pairs = snapshots.flatMap((after, index) =>
    ["", snapshots.at(index - 1) ?? ""].map((before) => ({ before, after })),
  );
  const leaks = pairs.flatMap(({ before, after }) => snapshotDifference("s", before, after).match(ofSnapshots) ?? []);
  expect(leaks).toEqual([]);
}, 60_000);

test.each([...linkedBuiltinTargets().daemons.values()])(
  "`explain` has no placeholder for the options of $name",
  async ({ name, options, derived }) => {
    const leaks: string[] = [];
    // Only these options can have one, and explaining all of them would be slow.
    const suspects = [...options.values()].filter(
      (option) => JSON.stringify([option, derived[option.name]]).match(ofAnyKind) !== null,
    );
    for (const words of [[name], ...suspects.map((option) => [name, option.name])]) {
      const { exitCode, results } = await mesosc(["explain", ...words]);
      expect(exitCode, words.join(" ")).toBe(0);
      leaks.push(...(results.match(ofAnyKind) ?? []).map((each) => `${words.join(" ")}: ${each}`));
    }
    expect(leaks).toEqual([]);
  },
);
