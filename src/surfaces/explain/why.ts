// Finds the origins of each line of a generated file, for `mesosc why`.
//
// An origin is a place or a rule that a value comes from. With `let data = "/srv"` and `dataDir = "${data}/zk"`, the line
// `dataDir=/srv/zk` of zoo.cfg has two: the setting, of the kind "written", and "the variable data".
import { declarationAround } from "../../compiler/link/amend/heads.ts";
import type { Reference } from "../../compiler/link/names/findings.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import type { CheckedCluster, Node, Origin } from "../../compiler/model/cluster.ts";
import { isWithin, spanText } from "../../compiler/text/source.ts";
import { collectDrafts, servicesOn } from "../../compiler/generate/node-drafts.ts";
import { Quoter, readMarks } from "../../compiler/generate/quoter.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

export interface FileOrigins {
  readonly kind: "file" | "link";
  readonly secret: boolean;
  /** A value with a secret is shown as `(secret)`. So is every line of a service definition that contains a secret. */
  readonly lines: readonly { readonly line: number; readonly text: string; readonly origins: readonly Origin[] }[];
  /** Origins that do not belong to a particular line. */
  readonly whole: readonly Origin[];
}

/** The parts of an analysis that locate variables. */
export interface Variables {
  readonly references: readonly Reference[];
  readonly files: readonly FileSyntax[];
  /** The variables that `-D` overrides on the command line. Only their names matter here. */
  readonly definitions: ReadonlyMap<string, unknown>;
}

/**
 * The origins of one file of a node; undefined if the node has no such file. With `variables`, a value that uses a `let` has that
 * as an origin too.
 */
export function originsOf(
  cluster: CheckedCluster,
  node: Node,
  path: string,
  variables?: Variables,
): FileOrigins | undefined {
  const draft = collectDrafts(servicesOn(cluster, node)).find((candidate) => candidate.path === path);
  if (draft === undefined) return undefined;
  // The file is generated again, with a mark at each value. `readMarks` turns those into each line's `indices` in
  // `quoter.origins`.
  const quoter = new Quoter(draft.reader, "marked");
  const marked = readMarks(draft.write(quoter));
  const last = marked.at(-1);
  const lines = last?.text === "" && marked.length > 1 ? marked.slice(0, -1) : marked;
  // Passwords are recognized by their keys. In a directory of options, a file has only the value, and its name is the key.
  const name = lines.length === 1 ? path : "";
  const onLines = new Set(lines.flatMap(({ indices }) => indices));
  const expand = (origin: Origin, place: string): readonly Origin[] =>
    entryOrigins(origin, place).flatMap((each) => [
      each,
      ...(variables === undefined ? [] : variableOrigins(each, variables)),
      ...nodeOrigins(each, node),
    ]);
  return {
    kind: draft.kind,
    secret: quoter.hasSecret,
    lines: lines.map(({ text, indices }, index) => ({
      line: index + 1,
      // A secret without a mark could be on any line.
      text: quoter.hasUnmarkedSecret ? "(secret)" : maskPasswords(text, name),
      origins: indices
        .flatMap((origin) => quoter.origins[origin] ?? [])
        .flatMap((origin) => expand(origin, `${path} ${text}`)),
    })),
    whole: quoter.origins.filter((_, index) => !onLines.has(index)).flatMap((origin) => expand(origin, path)),
  };
}

/**
 * For a section, the entries whose keys are in `place`, which is the file's path followed by the line. A line without keys has
 * all of them.
 */
function entryOrigins(origin: Origin, place: string): readonly Origin[] {
  if (origin.kind !== "written" || origin.entries === undefined || origin.entries.size === 0) return [origin];
  const words = new Set(place.split(/[^\w.()-]+/));
  // A JAAS file has the entry `kafka` of `users` as `user_kafka`.
  const named = [...origin.entries].filter(([key]) => words.has(key) || words.has(`user_${key}`));
  return (named.length > 0 ? named : [...origin.entries]).map(([, each]) => each);
}

/** The variables that a value contains, as in `"${data}/zk"`, and those that they contain in turn. */
function variableOrigins(origin: Origin, { references, files, definitions }: Variables): readonly Origin[] {
  if (origin.kind !== "written") return [];
  const found = new Map<string, Origin>();
  const values = [origin.span];
  for (const value of values) {
    for (const { kind, span, target } of references) {
      if (!isWithin(span, value)) continue;
      if (kind === "cluster") found.set("cluster.name", { kind: "derived", how: "the cluster's name", from: [target] });
      if (kind !== "let") continue;
      const name = spanText(target);
      const declaration = declarationAround(target, files);
      if (found.has(name) || declaration?.kind !== "let" || declaration.value === undefined) continue;
      const written: Origin = { kind: "derived", how: `the variable ${name}`, from: [declaration.value.span] };
      found.set(name, definitions.has(name) ? { kind: "command-line", name } : written);
      if (!definitions.has(name)) values.push(declaration.value.span);
    }
  }
  return [...found.values()];
}

/** The node's own settings that a value interpolates, as in `${node.rack}`. */
function nodeOrigins(origin: Origin, node: Node): readonly Origin[] {
  if (origin.kind !== "written") return [];
  const written = spanText(origin.span);
  const used = [...node.settings.values()].filter(({ key }) => written.includes(`\${node.${key}}`));
  return used.map(({ key, span }) => ({ kind: "derived", how: `the ${key} of ${node.name}`, from: [span] }));
}

export function pathsOf(cluster: CheckedCluster, node: Node): string[] {
  return collectDrafts(servicesOn(cluster, node)).map(({ path }) => path);
}
