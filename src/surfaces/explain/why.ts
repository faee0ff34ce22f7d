// Finds the origins of each line of a generated file, for `mesosc why`.
//
// An origin is a place or a rule that a value comes from. With `let data = "/srv"` and `dataDir = "${data}/zk"`, the line
// `dataDir=/srv/zk` of zoo.cfg has two: the setting, of the kind "written", and "the variable data".
import { declarationAround } from "../../compiler/link/amend/heads.ts";
import type { Reference } from "../../compiler/link/names/findings.ts";
import type { FileSyntax, WordSyntax } from "../../compiler/syntax/syntax.ts";
import { membersOn, settingsOf, type CheckedCluster, type Node, type Origin } from "../../compiler/model/cluster.ts";
import { isWithin, spanText, type Span } from "../../compiler/text/source.ts";
import { collectDrafts, servicesOn } from "../../compiler/generate/node-drafts.ts";
import { Quoter, readMarks } from "../../compiler/generate/quoter.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";
import type { Linked } from "../../compiler/link/link.ts";
import { syntaxAt } from "../../compiler/syntax/walk.ts";

export interface FileOrigins {
  readonly kind: "file" | "link";
  readonly secret: boolean;
  /** A value with a secret is shown as `(secret)`. So is every line of a service definition that contains a secret. */
  readonly lines: readonly { readonly line: number; readonly text: string; readonly origins: readonly Origin[] }[];
  /** Origins that do not belong to a particular line. */
  readonly whole: readonly Origin[];
}

/** The parts of an analysis that locate variables and labels. */
export interface Variables extends Pick<Linked, "selections"> {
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
  // The origin of `gc_delay = $delay` is in the `let`, but its key is in the override.
  const keys = new Map(
    membersOn(cluster, node)
      .flatMap(settingsOf)
      .map(({ origin, keySpan }) => [origin, keySpan]),
  );
  const expand = (origin: Origin, place: string): readonly Origin[] =>
    entryOrigins(origin, place).flatMap((each) => [
      withEntry(each, node),
      ...(variables === undefined ? [] : variableOrigins(each, variables)),
      ...nodeOrigins(each, node),
      ...(variables === undefined || each.kind !== "written"
        ? []
        : selectorOrigins(keys.get(each) ?? each.span, node, variables)),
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
    whole: [
      ...quoter.origins.filter((_, index) => !onLines.has(index)).flatMap((origin) => expand(origin, path)),
      ...(variables === undefined ? [] : platformOrigins(node, variables)),
    ],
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

/** The values of the node that a value interpolates, as in `${node.rack}`, and those that they interpolate in turn. */
function nodeOrigins(origin: Origin, node: Node): readonly Origin[] {
  if (origin.kind !== "written") return [];
  const spans = new Map(Array.from(node.settings.values(), ({ key, span }) => [key, span]));
  if (node.entry !== undefined) spans.set("name", node.entry).set("address", node.address?.span ?? node.entry);
  const found = new Map<string, Origin>();
  const values = [origin.span];
  for (const value of values) {
    for (const [key, span] of spans) {
      if (found.has(key) || !spanText(value).includes(`\${node.${key}}`)) continue;
      found.set(key, { kind: "derived", how: `the ${key} of ${node.name}`, from: [span] });
      values.push(span);
    }
  }
  return [...found.values()];
}

/** A node from data has its name from its entry, and not from the declaration's pattern. */
function withEntry(origin: Origin, { span, entry }: Node): Origin {
  if (origin.kind !== "derived" || entry === undefined) return origin;
  return { ...origin, from: origin.from.map((each) => (each === span ? entry : each)) };
}

/** For a node from data, the settings that select the paths, the init system and the defaults of all its files. */
function platformOrigins(node: Node, { selections }: Variables): readonly Origin[] {
  if (node.entry === undefined) return [];
  const selected = [...selections.values()].flatMap(
    ({ nodes }) => nodes.find(({ draft }) => draft.node === node) ?? [],
  );
  return ["os", "cgroups"].flatMap((key): readonly Origin[] => {
    const span = selected[0]?.draft.block.settings.get(key)?.value.span;
    if (span === undefined) return [];
    return [
      { kind: "derived", how: `the ${key} of ${node.name}`, from: [span] },
      ...nodeOrigins({ kind: "written", span }, node),
    ];
  });
}

/** The labels by which the overrides around a setting select the node, as in `on rack = a { … }`, also through groups. */
function selectorOrigins(setting: Span, node: Node, { files, references, selections }: Variables): readonly Origin[] {
  const file = files.find(({ span }) => span.source === setting.source);
  const path = file === undefined ? [] : syntaxAt(file, setting.start);
  const terms = new Set(path.flatMap((each) => (each.kind === "narrowing" ? (each.selector?.terms ?? []) : [])));
  // An amendment and the override that it changes have the same terms, but only those of one are evaluated.
  const selects = ({ text }: WordSyntax): boolean =>
    [...selections].some(
      ([term, { nodes }]) =>
        term.kind === "word" && term.text === text && nodes.some(({ draft }) => draft.node === node),
    );
  const origins: Origin[] = [];
  for (const term of terms) {
    if (!selects(term)) continue;
    if (term.label !== undefined) {
      const key = term.label.key.text;
      const span = node.settings.get(key)?.span ?? node.entry ?? node.span;
      origins.push({ kind: "derived", how: `selected by the ${key} of ${node.name}`, from: [span] });
    }
    const name = references.find(({ kind, span }) => kind === "group" && isWithin(span, term.span))?.target;
    const group = name && declarationAround(name, files);
    if (group?.kind === "group") for (const inner of group.selector?.terms ?? []) terms.add(inner);
  }
  return origins;
}

export function pathsOf(cluster: CheckedCluster, node: Node): string[] {
  return collectDrafts(servicesOn(cluster, node)).map(({ path }) => path);
}
