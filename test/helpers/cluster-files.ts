// The repository's cluster files that must have good style: fixtures, the language reference and diagnostic examples.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { starterEnsemble, starterFile } from "../../src/surfaces/cli/commands/init/starter-file.ts";
import { linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import * as corpus from "./corpus.ts";
import { examples } from "./examples.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const text = (path: string): string => readFileSync(join(root, path), "utf8");
const found = (pattern: string): readonly string[] => fastGlob.sync(pattern, { cwd: root }).sort();

/** Sources with their locations. */
export type LabeledSources = readonly (readonly [place: string, text: string])[];

export const clusterFiles: LabeledSources = found("fixtures/**/*.mesos").map((path) => [path, text(path)]);

const textsOf = (entries: readonly corpus.CorpusEntry[]): LabeledSources =>
  entries.flatMap(({ name, files }) =>
    Object.entries(files).map(([file, source]) => [`${name}: ${file}`, source] as const),
  );

export const goldenCaseSources = textsOf(corpus.goldenCaseInputs());
/** The code blocks of the language reference. */
export const languageSources = textsOf(corpus.languageExamples());

/** The `good` example of every diagnostic code. */
export const goodExamples: LabeledSources = examples.flatMap(({ code, kind, texts }) =>
  Object.entries(texts).flatMap(([file, source]) =>
    kind === "good" && file.endsWith(".mesos") ? [[`${code.code}: ${file}`, source] as const] : [],
  ),
);

/** Adapts a file of `mesosc init` to hosts that have only Debian's package. */
export function withDebianPackage(starter: string): string {
  return starter.replace(/^ {2}packaging = tarball\n {2}version .*\n/m, "  forceSnapshotSync = true\n");
}

/** The files that `mesosc init` writes. */
export const starterFiles: LabeledSources = [
  ...[...linkedBuiltinTargets().clients.values()].map(
    (client) => [`init --for ${client.name}`, starterEnsemble([client]).text] as const,
  ),
  ...[
    ["10.0.0.1"],
    ["10.0.0.[1..3]"],
    ["10.0.0.[11..16]"],
    ["10.0.0.[1..40]"],
    ["alpha", "beta.example.com", "gamma"],
    ["2001:db8::[1..6]"],
  ].map((nodes) => [`init --nodes ${nodes.join(" ")}`, starterFile({ nodes }).text] as const),
];
