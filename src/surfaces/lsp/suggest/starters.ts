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
    documentation:
      "Three ZooKeeper servers behind a firewall. After each `at`, write the addresses of the servers, such as `10.0.0.[11..13]`, or the network of a client, such as `10.30.0.0/24`.",
    snippet: `cluster \${1:zk} { os = \${2:debian13}  firewall = nftables }
node \${3:zk}[\${4:1..3}] at $5
ensemble main on \${3:zk}* { packaging = tarball  version = 3.9.7 }
client \${6:app} at $7 { zk = main/\${6:app} }
client operators at $8 { uses = [main] }$0`,
  },
  {
    label: "cluster with Mesos",
    documentation:
      "Three masters with ZooKeeper, and agents, behind a firewall. After each `at`, write the addresses of the nodes, such as `10.0.0.[11..13]`, or the network of the operators, such as `10.9.0.0/24`.",
    snippet: `cluster \${1:prod} {
  os = \${2:debian12}
  firewall = nftables
  versions { mesos = \${3:1.11.0-0.9.0} }
}

node \${4:m}[\${5:1..3}] at $6
node \${7:a}[\${8:1..3}] at $9

ensemble main on \${4:m}* { packaging = tarball  version = 3.9.7 }
masters on \${4:m}*
agents on \${7:a}*

client operators at $10 { uses = [main, masters, agents, tasks] }$0`,
  },
];

/** Requires that the word at the cursor is the whole cluster. An included file is only a part of one, so it gets no starters. */
export function suggestStarters({ analysis }: FilePosition, { word }: Cursor): Suggestions {
  const isEmpty = analysis.files.every(({ declarations }) => declarations.every(({ span }) => isWithin(span, word)));
  return isEmpty ? starters.map((each) => ({ ...each, kind: "starter", detail: "starter", linesAt: word })) : [];
}
