// myid-positional: ZooKeeper servers whose IDs follow their positions, although their names suggest that a server was removed.
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { replaceText } from "../../diagnostics/code.ts";
import type { Ensemble } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { nodeNames } from "../../model/role-title.ts";
import { selectorSpan } from "../../model/spans.ts";
import { keptIds } from "../changes/myid-changed.ts";
import { declareCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { numbersInNames } from "./myid-unstable.ts";
import { findGaps, type Gap } from "./name-gaps.ts";
import { adviseOnIds } from "../../diagnostics/deployed-advice.ts";

export default declareCheck({
  code: "myid-positional",
  severity: "error",
  isAssumption: true,
  // Existing files state every ID.
  existingFiles: false,
  title: "server IDs that depend on whether a server was removed",
  why: `By default, a server's ID is its position in the selector, not the number in its name. If \`zk[1..5]\` becomes \`zk[1,3,4]\`, zk3 gets the ID that zk2 had. Servers that disagree about IDs can lose their quorum or elect two leaders.

So if the numbers in the names have a gap, as in \`zk[1,3,4]\` or \`zk[2..4]\`, \`ids\` has to state the IDs. A server of another ensemble fills a gap, and a series may start at a multiple of 10 or right after it, as in \`zk[0..2]\` or \`node[101..103]\`.

If the servers are running, use the IDs in their \`myid\` files. The quick fix writes the positions, which is right if the ensemble was deployed with this selector.`,
  bad: `
node m[2..4] at 10.0.0.[2..4]
ensemble main on m[2..4]
                 ^^^^^^^ IDs follow the order of the selector
masters on m*`,
  good: ["main on m[2..4]", "main on m[2..4] { ids = { m2: 1, m3: 2, m4: 3 } }"],
  *run(cluster) {
    const allServers = cluster.ensembles.flatMap(({ members }) => nodeNames(members));
    for (const ensemble of cluster.ensembles) {
      const found = ensemble.hasIdsFromNames === true ? undefined : findUncertainId(ensemble, allServers);
      if (found === undefined) continue;
      const positions = keptIds(ensemble, new Map());
      const byName = keptIds(ensemble, numbersInNames(ensemble.servers));
      const written = blockSetting(ensemble, "ids")?.value?.span;
      const choices = either(
        [
          advise`by position: ${assignment(ensemble, "ids", positions)}`,
          byName !== positions && advise`by name: ${assignment(ensemble, "ids", byName)}`,
        ],
        "\n",
      );
      yield {
        span: selectorSpan(ensemble),
        message: `${found.name} would get server ID ${found.id} from its position, but its name suggests that ${found.missing} was removed`,
        label: "IDs follow the order of the selector",
        help: adviseOnIds(choices, "\n"),
        fix: written === undefined ? addSetting(ensemble, `ids = ${positions}`) : replaceText(written, positions),
      };
    }
  },
});

/** For `zk1, zk3, zk4` without `ids`: zk3, with the ID 2, after the missing zk2. */
function findUncertainId(
  { members, servers }: Ensemble,
  allServers: readonly string[],
): (Gap & { readonly id: number }) | undefined {
  for (const gap of findGaps(nodeNames(members), allServers)) {
    const { id, idKey, member } = servers.find((each) => each.member?.node.name === gap.name) ?? {};
    // `myid-unstable` reports the servers whose addresses come from generated data.
    const isPositional = idKey === undefined && member?.node.address?.matchedBy === undefined;
    if (isPositional && id !== undefined) return { ...gap, id };
  }
  return undefined;
}
