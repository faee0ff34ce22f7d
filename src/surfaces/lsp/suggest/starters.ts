// Completions that start an empty file with a whole cluster.
import { isWithin } from "../../../compiler/text/source.ts";
import type { Suggestion, Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";

/**
 * The README's examples. An invented address would compile, so each `at` is left empty, which is an error. The labels start with
 * the first keyword, because some editors filter by prefix.
 */
const starters: readonly Pick<Suggestion, "label" | "documentation" | "snippet">[] = [
  {
    label: "cluster with a ZooKeeper ensemble",
    documentation: "Three ZooKeeper servers. Write their addresses after `at`, such as `10.0.0.[11..13]`.",
    snippet: `cluster \${1:zk} { os = \${2:debian13} }
node \${3:zk}[\${4:1..3}] at $5
ensemble main on \${3:zk}*$0`,
  },
  {
    label: "cluster with Mesos and Marathon",
    documentation:
      "Three masters with ZooKeeper, agents, and Marathon. Write the addresses after each `at`, such as `10.0.0.[11..13]`.",
    snippet: `cluster \${1:prod} {
  os = \${2:debian12}
  versions { mesos = \${3:1.11.0-0.9.0}  marathon = \${4:1.9.109} }
}

node \${5:m}[\${6:1..3}] at $7
node \${8:a}[\${9:1..3}] at $10

ensemble main on \${5:m}*
masters on \${5:m}*
agents on \${8:a}*
framework marathon on \${5:m}[1..2] { mesos_user = nobody }$0`,
  },
];

/** Requires that the word at the cursor is the whole cluster. An included file is only a part of one, so it gets no starters. */
export function suggestStarters({ analysis }: FilePosition, { word }: Cursor): Suggestions {
  const isEmpty = analysis.files.every(({ declarations }) => declarations.every(({ span }) => isWithin(span, word)));
  return isEmpty ? starters.map((each) => ({ ...each, kind: "starter", detail: "starter", linesAt: word })) : [];
}
