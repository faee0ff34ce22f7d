// Abbreviates the nodes of a service in a snapshot, so that a new agent changes one list of nodes instead of many.
//
//     on a[1..200]                     the section with the service names its nodes
//     service mesos-agent 1.11.0
//
//     on {{mesos-agent}}, m[1..3]      other lists refer to them
import { compareNames } from "../link/names/collapse-ranges.ts";
import { expandNodes, joinNodeLists, printNodes } from "./snapshot-lines.ts";

/** The names of fewer nodes are easier to read. */
const smallestGroup = 10;

/** A heading, or a value that several nodes share, and then its nodes. */
const listPattern = /^(on| {4}\{\{\d+\}\} = [^\s[]+ on) (.*these nodes:(?:\n +[\w[]\S*$)+|.*)/gm;

/** The nodes of each service, by its variable. */
type Groups = ReadonlyMap<string, readonly string[]>;

export function withGroups(snapshot: string): string {
  return rewriteLists(snapshot, (start, nodes, groups) => {
    const rest = new Set(nodes);
    const variables: string[] = [];
    for (const [variable, own] of groups) {
      if (own.length < smallestGroup || own.length > rest.size || !own.every((node) => rest.has(node))) continue;
      variables.push(variable);
      for (const node of own) rest.delete(node);
    }
    if (variables.length === 0) return undefined;
    const prefix = `${start} ${variables.join(", ")}`;
    return rest.size === 0 ? [prefix] : printNodes(`${prefix},`, [...rest]);
  });
}

/** The inverse of `withGroups`. */
export function withoutGroups(snapshot: string): string {
  return rewriteLists(snapshot, (start, items, groups) => {
    if (!items.some((item) => groups.has(item))) return undefined;
    return printNodes(start, items.flatMap((item) => groups.get(item) ?? item).sort(compareNames));
  });
}

/** `rewrite` returns the new lines of a list, or undefined to keep it. */
function rewriteLists(
  snapshot: string,
  rewrite: (start: string, items: readonly string[], groups: Groups) => readonly string[] | undefined,
): string {
  const sections = snapshot.split(/^(?=on )/m);
  const groups = groupsIn(sections);
  const rewritten = sections.map((section) =>
    section.replaceAll(listPattern, (whole, start: string, list: string) => {
      if (start === "on" && servicesIn(section).length > 0) return whole;
      return rewrite(start, expandNodes(joinNodeLists(list)), groups)?.join("\n") ?? whole;
    }),
  );
  return rewritten.join("");
}

/** The largest group is first. A service has a section for each of its versions. */
function groupsIn(sections: readonly string[]): Groups {
  const groups = new Map<string, readonly string[]>();
  for (const section of sections) {
    for (const service of servicesIn(section)) {
      const [heading] = section.matchAll(listPattern);
      const nodes = expandNodes(joinNodeLists(heading?.[2] ?? ""));
      groups.set(`{{${service}}}`, [...(groups.get(`{{${service}}}`) ?? []), ...nodes]);
    }
  }
  return new Map([...groups].sort(([, left], [, right]) => right.length - left.length));
}

function servicesIn(section: string): readonly string[] {
  return section.match(/(?<=^service )\S+/gm) ?? [];
}
