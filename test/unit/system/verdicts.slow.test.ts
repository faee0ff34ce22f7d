// An edit gets one verdict, whichever command judges it and whichever earlier state it is compared with. verdicts/trial.ts has the steps.
import { rmSync } from "node:fs";
import { expect, test } from "vitest";
import { changeCodes } from "../../../src/compiler/reporting.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { isFull, runs } from "../../helpers/fuzz.ts";
import { lacks } from "../../helpers/needs.ts";
import { Random } from "../../helpers/oracle/random.ts";
import { startEditor } from "../surfaces/lsp/editor.ts";
import { environment, generateEdit, listedEdits, moreEdits } from "./verdicts/edits.ts";
import { mentions, referenceIn, runTrial, type Trial } from "./verdicts/trial.ts";
import { statedFiles } from "../../helpers/statements.ts";

const { numRuns, seed } = runs(Number(process.env["VERDICT_EDITS"] ?? 60));

/**
 * A part of the message of each function that reports `way-unsafe`. A CA with the subject of the old one requires OpenSSL, so
 * ca-subject.test.ts has that blocker.
 */
const blockers: Readonly<Record<string, string>> = {
  fromRules: "agents can neither limit nor kill containers",
  tooFewRemain: "voters that have the data would remain",
  twoMajorities: "can each form a majority",
  removedSecrets: "need their deployed credentials",
  separateData: "are deployed as separate ensembles",
  sharedDirectory: "it would start on",
  reassignedData: "would take over the service",
  findInterruptions: "between steps",
  unmetPrerequisites: "may lack the deployed credential",
  downtimeProblems: "its tasks are killed if it is down",
  unknownFile: "can't find the deployed keys",
  newMembers: "a new member has a certificate from the new CA",
};

test.skipIf(lacks("git", "bash"))("an edit has one verdict, and the manual's job follows it", async () => {
  const options = { capabilities: {}, folders: [] };
  const editors = {
    withSecrets: await startEditor({}, { ...options, environment }),
    withoutSecrets: await startEditor({}, options),
  };
  const generated = Array.from({ length: numRuns }, (_, index) => generateEdit(seed, index));
  const edits = [...listedEdits, ...(isFull ? moreEdits : []), ...generated].map((edit) => ({
    ...edit,
    before: statedFiles(edit.before),
    after: statedFiles(edit.after),
  }));
  const trials: Trial[] = [];
  for (const [index, edit] of edits.entries()) {
    const folder = temporaryFolder();
    // The later steps take most of the time, so only a sample of the edits gets them.
    const steps = { continues: isFull || index % 5 === 0, runsJob: isFull || index % 20 === 0 };
    trials.push(await runTrial(edit, { folder, editors, random: new Random(`${seed}/${edit.name}`), ...steps }));
    rmSync(folder, { recursive: true });
  }

  expect.soft(trials.flatMap(({ failures }) => failures)).toEqual([]);
  const required = [
    ...changeCodes,
    ...Object.keys(blockers),
    ...["accepted", "blocked", "information", "two edits", "amended environment", "secrets", "TLS"],
    ...["verdict: skipped", "undo: last compile", "undo: snapshot", "job: passes", "job: fails"],
    ...["warning", "after a consent: blocked", "after a consent: accepted"],
  ];
  const covered = new Set(trials.flatMap(coveredBy));
  expect(required.filter((each) => !covered.has(each))).toEqual([]);
});

function coveredBy({ edit, rounds, covered }: Trial): readonly string[] {
  const references = rounds.map(referenceIn);
  const findings = references.flatMap((each) => each.findings);
  const unsafe = findings.filter(({ code }) => code === "way-unsafe");
  const traits = { "amended environment": /^amend cluster/m, secrets: /secret\(/, TLS: /tls = true/ };
  return [
    ...covered,
    references[0]?.result ?? "",
    ...findings.flatMap(({ code, severity }) => [code, severity]),
    ...Object.entries(blockers).flatMap(([name, part]) => (unsafe.some(({ text }) => text.includes(part)) ? name : [])),
    ...Object.entries(traits).flatMap(([name, pattern]) => (mentions(edit, pattern) ? name : [])),
    ...(edit.name.includes("; ") ? ["two edits"] : []),
  ];
}
