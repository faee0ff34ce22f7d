// myid-positional: a ZooKeeper server whose position gave it an ID other than the number in its name.
import { groupBy } from "../../../support/group-by.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import { replaceText } from "../../diagnostics/code.ts";
import type { Ensemble } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { selectorSpan } from "../../model/spans.ts";
import { keptIds } from "../changes/myid-changed.ts";
import { declareFirstCompileCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { numberIn } from "./myid-unstable.ts";

export default declareFirstCompileCheck({
  code: "myid-positional",
  severity: "information",
  title: "server ID that differs from the number in the node's name",
  why: `By default, a server's ID is its position in the selector, not the number in its name. If \`zk[1..3]\` becomes \`zk[2..4]\`, zk2 gets the ID that zk1 had. Servers that disagree about IDs can lose their quorum or elect two leaders.

\`myid-changed\` reports such an edit if there is an output directory or a state file to compare with. Without either, as in a fresh clone, an ID that differs from the name is the only sign of it. The fix writes the current IDs into \`ids\`, so that later edits can't change them. If the servers are already running, use the IDs in their \`myid\` files.`,
  bad: `
node m[2..4] at 10.0.0.[2..4]
ensemble main on m[2..4]
                 ^^^^^^^ IDs follow the order of the selector
masters on m*`,
  good: ["main on m[2..4]", "main on m[2..4] { ids = { m2: 1, m3: 2, m4: 3 } }"],
  *run({ ensembles }) {
    for (const ensemble of ensembles) {
      const [first, ...others] = findMisleadingNames(ensemble);
      if (first === undefined) continue;
      const more =
        others.length === 0
          ? ""
          : `, and ${others.length} more ${others.length === 1 ? "ID differs" : "IDs differ"} too`;
      const map = keptIds(ensemble, new Map());
      const written = blockSetting(ensemble, "ids")?.value?.span;
      yield {
        span: selectorSpan(ensemble),
        message: `${first.name} gets server ID ${first.id} from its position, not ${numberIn(first.name)} from its name${more}`,
        label: "IDs follow the order of the selector",
        help: advise`to pin these IDs, set ${assignment(ensemble, "ids", map)}; if the servers are running, compare the IDs with their myid files`,
        fix: written === undefined ? addSetting(ensemble, `ids = ${map}`) : replaceText(written, map),
      };
    }
  },
});

/** For `zk1, zk3, zk4` without `ids`: zk3 with ID 2, and zk4 with ID 3. */
function findMisleadingNames({ servers }: Ensemble): readonly { readonly name: string; readonly id: number }[] {
  // No other server refers to the ID of a single server.
  if (servers.length < 2) return [];
  const byNumber = groupBy(servers, ({ member }) => numberIn(member?.node.name ?? ""));
  return [...byNumber].flatMap(([number, [{ id, idKey, member }, ...others]]) => {
    // A number that several names share, as in `east1` and `west1`, doesn't suggest an ID.
    if (Number.isNaN(number) || others.length > 0) return [];
    if (member === undefined || id === undefined || id === number || idKey !== undefined) return [];
    // `myid-unstable` reports the servers whose addresses come from generated data.
    return member.node.address?.matchedBy === undefined ? [{ name: member.node.name, id }] : [];
  });
}
