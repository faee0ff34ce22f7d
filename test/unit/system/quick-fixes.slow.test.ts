// Each diagnostic in the examples of the codes and in the misconfigurations has a quick fix that works, or is a listed exception.
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { describe, fullText } from "../../../src/compiler/diagnostics/describe.ts";
import { misconfigurations, type CorpusEntry } from "../../helpers/corpus.ts";
import { badExamples } from "../../helpers/examples.ts";
import { fixExceptions, type FixException } from "../../helpers/fix-exceptions.ts";
import { helpClusters } from "../../helpers/help-clusters.ts";
import { applyAction, quickFixesOf } from "../../helpers/quick-fixes.ts";
import { openTexts, type Opened } from "../surfaces/lsp/in-memory.ts";

const clusters: readonly CorpusEntry[] = [
  ...badExamples.map(({ code, texts, given }) => ({ name: code.code, files: texts, given })),
  ...misconfigurations(),
];

function open({ files, given }: CorpusEntry): { session: Opened; diagnostics: readonly Diagnostic[] } {
  const session = openTexts(files, { otherFiles: given.otherFiles ?? {}, environment: given.environment ?? {} });
  return { session, diagnostics: session.analyzedFile(session.uri(Object.keys(files)[0]))?.analysis.diagnostics ?? [] };
}

function matches(exception: FixException, code: string, text: string): boolean {
  return typeof exception === "string" ? exception === code : exception[0] === code && exception[1].test(text);
}

test("each diagnostic has a quick fix that removes it, or is a current exception", async () => {
  const exceptions = Object.values(fixExceptions).flat();
  const stale = new Set(exceptions);
  const faults: string[] = [];
  const seen = new Set<string>();
  for (const entry of clusters) {
    // The watchdog kills a worker whose event loop stays blocked.
    await setImmediate();
    const { session, diagnostics } = open(entry);
    for (const diagnostic of diagnostics) {
      const { code } = diagnostic.code;
      const text = fullText(describe(diagnostic));
      // Most clusters share the same notices.
      if (seen.has(text)) continue;
      seen.add(text);

      const actions = await quickFixesOf(diagnostic, session);
      if (actions.length === 0) {
        const exception = exceptions.find((each) => matches(each, code, text));
        if (exception === undefined) faults.push(`${entry.name}: no quick fix for ${code}: ${text}`);
        else stale.delete(exception);
      }
      const count = (all: readonly Diagnostic[]): number => all.filter((each) => each.code.code === code).length;
      for (const action of actions) {
        const edited = Object.entries(entry.files).map(
          ([name, source]) => [name, applyAction(action, session.uri(name), source)] as const,
        );
        const after = open({ ...entry, files: Object.fromEntries(edited) }).diagnostics;
        if (count(after) >= count(diagnostics)) faults.push(`${entry.name}: "${action.title}" leaves ${code}`);
        // Only a fix that keeps the meaning may be applied without review.
        if (action.isPreferred === true && !diagnostics.some(({ fix }) => fix?.safe && fix.title === action.title))
          faults.push(`${entry.name}: "${action.title}" is preferred`);
      }
    }
  }
  expect(faults).toEqual([]);
  expect([...stale]).toEqual([]);
});

/** Without the loopback address and the wildcards, which mean the same in every network. */
function addressesIn(text: string): readonly string[] {
  const addresses =
    text.match(/\b\d+(?:\.\d+){3}\b|\b[\da-f]{1,4}:[\da-f:]*::[\da-f:]*|\b[\w.-]*example\.com\b/g) ?? [];
  return addresses.filter((address) => !["127.0.0.1", "0.0.0.0"].includes(address));
}

test("no quick fix inserts an address that the cluster doesn't have", async () => {
  const ofHelp = Object.entries(helpClusters).map(([name, files]): CorpusEntry => ({ name, files, given: {} }));
  const faults: string[] = [];
  const seen = new Set<string>();
  for (const entry of [...clusters, ...ofHelp].flatMap(withVariant)) {
    await setImmediate();
    const { session, diagnostics } = open(entry);
    const nodes = session.analyzedFile(session.uri(Object.keys(entry.files)[0]))?.analysis.cluster?.nodes ?? [];
    const source = [...Object.values(entry.files), ...nodes.map(({ address }) => address?.text)].join("\n");
    // The fix of `network-malformed` derives the network from the user's address.
    for (const diagnostic of diagnostics.filter(({ code }) => code.code !== "network-malformed")) {
      const text = fullText(describe(diagnostic));
      if (seen.has(text)) continue;
      seen.add(text);
      for (const { title, edit } of await quickFixesOf(diagnostic, session)) {
        const invented = addressesIn(JSON.stringify(edit)).filter((address) => !source.includes(address));
        if (invented.length > 0) faults.push(`${entry.name}: ${diagnostic.code.code}: ${title}`);
      }
    }
  }
  expect(faults).toEqual([]);
});

/** Adds a variant with DNS names to a cluster with clients. Firewall rules can't match a name, so the help shows an example network. */
function withVariant(entry: CorpusEntry): readonly CorpusEntry[] {
  if (!Object.values(entry.files).some((text) => /^client /m.test(text))) return [entry];
  const rename = (text: string): string => text.replaceAll(/^node (\S+) at [\d.[\]]+$/gm, 'node $1 at "$1.internal"');
  const files = Object.fromEntries(Object.entries(entry.files).map(([name, text]) => [name, rename(text)]));
  return [entry, { ...entry, files }];
}
