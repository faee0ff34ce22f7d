// Finds the values of missing secrets, by matching the generated files, which have placeholders, with the deployed ones.
import { withoutBackslashes } from "../../readers/hosts/syntax/properties.ts";
import { generateNode } from "../../compiler/generate/generate.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import { knownParts, missingIn, revealOutline, Secret } from "../../support/secret.ts";
import type { HostSecrets } from "./host-secrets.ts";

/** By the secret's name, such as `env:PASSWORD`. */
export type SecretValues = ReadonlyMap<string, string>;

/** Analyzes the cluster file with these secrets. Undefined if that has errors. */
type Analyze = (values: SecretValues) => Promise<CheckedCluster | undefined>;

interface Match {
  readonly line: string;
  /** Still quoted for their file. */
  readonly values: SecretValues;
}

/** All the values that the hosts have for each secret. There are several if a change of the secret was interrupted. */
export async function matchSecrets(
  files: HostSecrets["files"],
  analyze: Analyze,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const found = new Map<string, Set<string>>();
  const add = (name: string, value: string): unknown =>
    found.set(name, (found.get(name) ?? new Set<string>()).add(value));
  const seen = new Set<string>();
  for (const { node, generated, deployed } of files) {
    const outline = revealOutline(generated.content);
    const [only = ""] = missingIn(outline);
    const placeholder = revealOutline(Secret.missing(only));
    if (outline === placeholder || outline === `${placeholder}\n`) {
      add(only, outline === placeholder ? deployed : deployed.replace(/\n$/, ""));
      continue;
    }
    for (const { line, values } of matchLines(outline.split("\n"), deployed.split("\n"))) {
      const key = JSON.stringify([...values]);
      if (seen.has(key)) continue;
      seen.add(key);
      const reproduces = async (candidate: SecretValues): Promise<boolean> => {
        const cluster = await analyze(candidate);
        const sameNode = cluster?.nodes.find(({ name }) => name === node.name);
        const file =
          cluster && sameNode && generateNode(cluster, sameNode).files.find(({ path }) => path === generated.path);
        return file !== undefined && revealOutline(file.content).split("\n").includes(line);
      };
      for (const [name, value] of (await unquoted(values, reproduces)) ?? []) add(name, value);
    }
  }
  return found;
}

/** The other lines may differ, because the cluster file can have changes that were never deployed. */
function matchLines(outline: readonly string[], deployed: readonly string[]): readonly Match[] {
  return outline.flatMap((text, index) => {
    const names = missingIn(text);
    if (names.length === 0) return [];
    const match = (line: string): readonly Match[] => {
      const values = between(knownParts(text), line);
      return values === undefined ? [] : [{ line, values: new Map(names.map((name, at) => [name, values[at] ?? ""])) }];
    };
    const all = deployed.flatMap(match);
    if (all.length <= 1) return all;
    return outline.length === deployed.length ? match(deployed[index] ?? "") : [];
  });
}

/** The text of `line` between its `parts`. Undefined if the line has other parts, or can be split in several ways. */
function between([first = "", ...parts]: readonly string[], line: string): readonly string[] | undefined {
  const last = parts.at(-1) ?? "";
  if (!line.startsWith(first) || !line.endsWith(last)) return undefined;
  let rest = line.slice(first.length, line.length - last.length);
  const separators = parts.slice(0, -1);
  const values: string[] = [];
  for (const [index, separator] of separators.entries()) {
    const pieces = rest.split(separator);
    if (pieces.length !== separators.slice(index).join("\0").split(separator).length) return undefined;
    values.push(pieces[0] ?? "");
    rest = pieces.slice(1).join(separator);
  }
  values.push(rest);
  return values.includes("") ? undefined : values;
}

/** For plain files, shells with and without the outer quotes, JAAS, JSON and properties, and units. */
const decoders: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => text.replace(/^'(.*)'$/, "$1").replaceAll(String.raw`'\''`, "'"),
  (text) => text.replaceAll(String.raw`'\''`, "'"),
  withoutBackslashes,
  (text) => withoutBackslashes(text.replace(/^"(.*)"$/, "$1")).replaceAll(/([%$])\1/g, "$1"),
];

/** A decoded value counts only if it generates the deployed line again. No file quotes letters and digits. */
async function unquoted(
  values: SecretValues,
  reproduces: (values: SecretValues) => Promise<boolean>,
): Promise<SecretValues | undefined> {
  if (values.values().every((value) => /^[\w+/=.-]+$/.test(value))) return values;
  const tried = new Set<string>();
  // A secret in a shell's script is quoted twice: for that shell, and for its file.
  for (const inner of decoders) {
    for (const outer of decoders) {
      const candidate = new Map([...values].map(([name, value]) => [name, inner(outer(value))]));
      const key = JSON.stringify([...candidate]);
      if (!tried.has(key) && (await reproduces(candidate))) return candidate;
      tried.add(key);
    }
  }
  return undefined;
}
