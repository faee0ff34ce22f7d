// All cluster files in the repository: the walkthrough, golden cases, the language reference and diagnostic examples.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { firstOfEach } from "../../src/support/group-by.ts";
import { type Given } from "./analyze.ts";
import { examples } from "./examples.ts";
import { goldenCaseInput } from "./golden-case.ts";
import { readMarked } from "./marked.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

export interface CorpusEntry {
  readonly name: string;
  /** By name, starting with the main file. */
  readonly files: Readonly<Record<string, string>>;
  readonly given: Given;
}

/** The cluster files of the language reference, in order. */
export function languageExamples(): readonly CorpusEntry[] {
  const text = readFileSync(`${root}/grammar/language.md`, "utf8");
  return [...text.matchAll(/^```mesos\n([^]*?)^```$/gm)].map(([, source = ""]) => ({
    name: /cluster (\w+)/.exec(source)?.[1] ?? source,
    files: filesOf(source),
    // All environment variables and other files that the reference uses.
    given: {
      environment: { MARATHON_SECRET: "s3cr3t", KAFKA_PASSWORD: "s3cr3t" },
      otherFiles: { "hosts.json": readFileSync(`${root}/docs/examples/hosts.json`, "utf8") },
    },
  }));
}

/** `# file: NAME` starts another file of the same example. */
function filesOf(source: string): Readonly<Record<string, string>> {
  const [before = "", ...parts] = source.split(/^\n?# file: (.+)\n/m);
  if (parts.length === 0) return { "cluster.mesos": before };
  const names = parts.filter((_, index) => index % 2 === 0);
  return Object.fromEntries(names.map((name, index) => [name, parts[2 * index + 1] ?? ""]));
}

/** The inputs of the golden cases. */
export function goldenCaseInputs(): readonly CorpusEntry[] {
  const names = fastGlob.sync("fixtures/golden/**/*.golden", { cwd: root }).sort();
  return names.map((name) => ({ name, ...goldenCaseInput(`${root}/${name}`) }));
}

/** The clusters of fixtures/misconfigurations, without their marks. */
export function misconfigurations(): readonly CorpusEntry[] {
  const cwd = `${root}/fixtures/misconfigurations`;
  return fastGlob
    .sync("*.marked", { cwd })
    .sort()
    .map((name) => {
      const text = readFileSync(`${cwd}/${name}`, "utf8");
      const variables = [...text.matchAll(/^# env (\w+) = (.*)$/gm)].map(
        ([, key = "", value = ""]) => [key, value] as const,
      );
      return {
        name,
        files: { "cluster.mesos": readMarked(text).clusterFile },
        given: { environment: Object.fromEntries(variables) },
      };
    });
}

/** Has no duplicates, although several codes have the same corrected example. */
export function corpus(): readonly CorpusEntry[] {
  const walkthrough = readFileSync(`${root}/fixtures/walkthrough/cluster.mesos`, "utf8");
  const all: readonly CorpusEntry[] = [
    { name: "walkthrough", files: { "cluster.mesos": walkthrough }, given: {} },
    ...goldenCaseInputs(),
    ...languageExamples(),
    ...examples.map(({ code, kind, texts, given }) => ({ name: `${code.code} ${kind}`, files: texts, given })),
  ];
  return firstOfEach(all, ({ files, given }) => JSON.stringify([files, given]));
}
