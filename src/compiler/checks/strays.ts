// Finds the nodes that a wildcard probably selects by accident, from their names.
import { groupBy } from "../../support/group-by.ts";
import type { Member, Role } from "../model/cluster.ts";
import { spanText } from "../text/source.ts";

/** The start of a selector's term, up to its `*`: `m` in `m*`, and `zk-` in `zk-*.example.com`. */
const beforeWildcard = /^[\w.-]*[a-z_-](?=\*)/i;
const startsWithNumber = /^[-_]?\d/;
const firstWord = /^[a-z]*/i;

/** Fewer names don't establish a naming scheme: zk1, zk2 and zk-arbiter belong together. */
const minSchemeSize = 3;

/**
 * Returns mail1 if `m*` selects m1, m2, m3 and mail1. A node is selected on purpose if it is an observer, or one of the
 * `named` nodes.
 */
export function findStrays({ members }: Role, named: ReadonlySet<string>): readonly Member[] {
  const strays: Member[] = [];
  for (const [wildcard, selected] of groupBy(members, (member) => member.wildcard)) {
    const prefix = beforeWildcard.exec(spanText(wildcard))?.[0];
    const intended = prefix === undefined ? undefined : findIntended(prefix, selected);
    if (intended === undefined) continue;
    for (const member of selected) {
      if (!intended.has(member) && !member.observer && !named.has(member.node.name)) strays.push(member);
    }
  }
  return strays;
}

/** The members that `PREFIX*` was written for. Undefined if the names don't show it, as with zk-a, zk-b and zk-c. */
function findIntended(prefix: string, members: readonly Member[]): ReadonlySet<Member> | undefined {
  // A longer prefix is a word, and the wildcard stands for a number: `zk*` means zk1, but not zk-ui.
  if (prefix.length > 1) {
    const numbered = members.filter(({ node }) => startsWithNumber.test(node.name.slice(prefix.length)));
    return numbered.length >= minSchemeSize ? new Set(numbered) : undefined;
  }

  // One letter is an initial: `m*` means m1 or else master1, whichever exists, but not mail1.
  const byWord = groupBy(members, ({ node }) => firstWord.exec(node.name)?.[0] ?? "");
  const withoutWord = byWord.get(prefix);
  if (withoutWord !== undefined) return new Set(withoutWord);
  const [largest = [], next = []] = [...byWord.values()].sort((left, right) => right.length - left.length);
  return largest.length >= minSchemeSize && largest.length > next.length ? new Set(largest) : undefined;
}
