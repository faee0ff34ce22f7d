// Help works when it is followed: on every operating system, the diagnostic disappears, and no error appears.
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { firstOfEach } from "../../../src/support/group-by.ts";
import { codes } from "../../../src/surfaces/explain/codes.generated.ts";
import { assignment, clusterOwner } from "../../../src/compiler/diagnostics/advice.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { commonNotices, diagnosticsOf } from "../../helpers/analyze.ts";
import { applyRemedy } from "../../helpers/apply-remedy.ts";
import { corpus, misconfigurations, type CorpusEntry } from "../../helpers/corpus.ts";
import { exampleData, shownClusters } from "../../helpers/doc-pages.ts";
import { followHelp, type Outcome } from "../../helpers/follow-help.ts";
import { changedHelpClusters, helpClusters } from "../../helpers/help-clusters.ts";
import { proseHelp } from "../../helpers/prose-help.ts";
import { timeoutOf } from "../../helpers/suites.ts";
import { statementCodes } from "../../helpers/statements.ts";

/** Smallest first, so that each kind of help is repeated with a small cluster. */
const clusters: readonly CorpusEntry[] = [
  ...corpus(),
  ...misconfigurations(),
  ...shownClusters().map(({ name, text }) => ({
    name,
    files: { "cluster.mesos": text },
    given: { otherFiles: exampleData },
  })),
  ...Object.entries(helpClusters).map(([name, files]) => ({ name, files, given: {} })),
  ...changedHelpClusters,
].sort((left, right) => JSON.stringify(left.files).length - JSON.stringify(right.files).length);

/** Without other names for the same system. */
const systems = firstOfEach(linkedBuiltinTargets().platforms, ([, platform]) =>
  JSON.stringify({ ...platform, name: "", title: "" }),
).map(([name]) => name);

const commonCodes = new Set([...statementCodes, ...commonNotices]);

/** Almost every cluster gets these codes, so each of their texts is followed only once. */
function isRepeatedNotice(code: string, help: string, seen: ReadonlySet<string>): boolean {
  return commonCodes.has(code) && seen.has(`${code} ${help}`);
}

function kindOf({ code, help }: Outcome): string {
  return `${code} ${help.replaceAll(/`[^`]*`|[\d.]+/g, "")}`;
}

/** The test needs over three minutes of CPU time, and shares two cores with four other files. */
const timeout = 2 * timeoutOf("unit");

test("help resolves its diagnostic without causing an error, on every operating system", { timeout }, async () => {
  const outcomes: Outcome[] = [];
  const seen = new Set<string>();
  const follow = (
    entry: CorpusEntry,
    isWanted: (code: string, help: string) => boolean,
    hidden?: ReadonlySet<string>,
  ): readonly Outcome[] => {
    const found = followHelp(entry.files, entry.given, isWanted, hidden);
    for (const { code, help } of found) seen.add(`${code} ${help}`);
    outcomes.push(...found);
    return found;
  };

  const kinds = new Set<string>();
  for (const entry of clusters) {
    // The watchdog kills a worker whose event loop stays blocked.
    await setImmediate();
    const own = follow(entry, (code, help) => !isRepeatedNotice(code, help, seen));
    const first = own.filter((outcome) => outcome.applications > 0 && !kinds.has(kindOf(outcome)));
    for (const outcome of first) kinds.add(kindOf(outcome));
    if (first.length === 0) continue;
    // On another system, an error in linking can hide the mistake that an example is about.
    const hidden = new Set(diagnosticsOf(entry.files, entry.given).map(({ code }) => code.code));
    for (const os of systems) {
      const files = applyRemedy(entry.files, assignment(clusterOwner, "os", os).remedies.flat());
      follow(
        { ...entry, files },
        (code, help) => first.some((each) => each.code === code) || !seen.has(`${code} ${help}`),
        hidden,
      );
    }
  }

  const followed = outcomes.filter(({ applications }) => applications > 0);
  const faults = outcomes.flatMap(({ code, help, faults }) =>
    faults.map((fault) => ({ code, text: `${code}: ${help}\n${fault}` })),
  );
  expect(firstOfEach(faults, ({ code }) => code).map(({ text }) => text)).toEqual([]);
  expect(new Set(followed.map(({ code }) => code)).size).toBeGreaterThan(50);
});

test("the help that remains prose belongs to existing codes", () => {
  expect(Object.keys(proseHelp).filter((code) => !codes.has(code))).toEqual([]);
});
