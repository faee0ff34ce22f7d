// Links in-memory cluster files with the built-in targets, for tests of the model.
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import type { Diagnostic, ExampleContext } from "../../../../src/compiler/diagnostics/code.ts";
import { settingOf, type Cluster, type Member } from "../../../../src/compiler/model/cluster.ts";
import { link, type Linked } from "../../../../src/compiler/link/link.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { definitionValues, linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";

export interface LinkGiven extends ExampleContext {
  readonly definitions?: Readonly<Record<string, string>>;
}

/** Links several sources; the first is the main file. Includes are not followed, so pass all files. */
export function linkTexts(texts: Readonly<Record<string, string>>, given: LinkGiven = {}): Linked {
  const parsed = Object.entries(texts).map(([name, text]) => parse({ uri: name, name, text }));
  const [main] = parsed;
  if (main === undefined) throw new Error("a program has at least one file");
  const linked = link(
    { files: parsed.map(({ file }) => file), mainSource: main.file.span.source },
    linkedBuiltinTargets(),
    {
      secret: (kind, name) => (kind === "env" ? given.environment?.[name] : given.otherFiles?.[name]),
      file: (path) => given.otherFiles?.[path],
      definitions: definitionValues(new Map(Object.entries(given.definitions ?? {}))),
    },
  );
  return { ...linked, diagnostics: [...parsed.flatMap(({ diagnostics }) => diagnostics), ...linked.diagnostics] };
}

/** Links one source. */
export function linkText(text: string, given: LinkGiven = {}): Linked {
  return linkTexts({ "cluster.mesos": text }, given);
}

/** The cluster of a source that must be valid. */
export function clusterOf(text: string, given: LinkGiven = {}): Cluster {
  const { cluster, diagnostics } = linkText(text, given);
  if (diagnostics.length > 0) throw new Error(sentences(diagnostics).join("\n"));
  if (cluster === undefined) throw new Error("no cluster");
  return cluster;
}

/** `code: message` of each diagnostic. */
export function sentences(diagnostics: readonly Diagnostic[]): readonly string[] {
  return diagnostics.map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message}`);
}

/** The diagnostics of a source, as `code: message`. */
export function found(text: string, given: LinkGiven = {}): readonly string[] {
  return sentences(linkText(text, given).diagnostics);
}

/** The member of the named role on a node. */
export function memberOn(cluster: Cluster, role: string, node: string): Member {
  const members = cluster.roles.filter(({ name }) => name === role).flatMap((one) => one.members);
  const member = members.find((one) => one.node.name === node);
  if (member === undefined) throw new Error(`no ${role} on ${node}`);
  return member;
}

/** The value of one of that member's settings, as a string. */
export function textOf(cluster: Cluster, role: string, node: string, key: string): string | undefined {
  return settingOf(memberOn(cluster, role, node), key)?.text;
}

/** Three masters with ZooKeeper and two agents, as context for the declarations under test. */
export function smallCluster(more = ""): string {
  return `cluster c
node m[1..3] at 10.0.0.[1..3]
node s[1..2] at 10.0.1.[1..2]
ensemble main on m[1..3]
masters on m[1..3]
agents on s[1..2]
${more}`;
}
