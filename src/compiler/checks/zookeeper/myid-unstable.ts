// myid-unstable: a ZooKeeper server ID that a change to generated data could move to a different host.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { replaceText } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { numberInName } from "../../link/roles/ids.ts";
import type { EnsembleServer } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { selectorSpan } from "../../model/spans.ts";
import { keptIds } from "../changes/myid-changed.ts";
import { declareEnsembleCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { adviseOnIds } from "../../diagnostics/deployed-advice.ts";

export default declareEnsembleCheck({
  code: "myid-unstable",
  severity: "error",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "server ID that depends on the order of generated data",
  why: `A ZooKeeper server must keep its ID. By default, the ID is the server's position, so it moves to a different host if a generated list is reordered or loses an entry. Servers that disagree about IDs can lose their quorum or elect two leaders. \`myid-changed\` detects this only with a state file, which a fresh checkout may not have.

The cluster file therefore has to determine the IDs of servers whose addresses come from \`at json(…)\` or from a list in \`-D\`. With a map from names to addresses, each ID must equal the number at the end of the node's name, or be listed in \`ids\`. With a list of addresses, \`ids\` must list each server by its address.`,
  bad: `
node m[1..3] at json("hosts.json")
ensemble main on m[1..3]
                 ^^^^^^^ IDs follow the order of the list`,
  good: ["main on m[1..3]", 'main on m[1..3] {\n  ids = { "10.0.0.1": 1, "10.0.0.2": 2, "10.0.0.3": 3 }\n}'],
  context: { otherFiles: { "hosts.json": '["10.0.0.1", "10.0.0.2", "10.0.0.3"]\n' } },
  *checkEnsemble(ensemble) {
    const unstable = ensemble.servers.filter(isUnstable).flatMap(({ member }) => member?.node ?? []);
    if (unstable.length === 0) return;
    const names = formatList(unstable.map(({ name }) => name));
    const written = blockSetting(ensemble, "ids")?.value?.span;
    const isList = unstable.some(({ address }) => address?.matchedBy === "position");
    const map = keptIds(ensemble, isList ? new Map() : numbersInNames(ensemble.servers));
    const [subject, verb] = unstable.length === 1 ? ["ID", "depends"] : ["IDs", "depend"];
    const advice = advise`set ${assignment(ensemble, "ids", map)}`;
    yield {
      span: written ?? selectorSpan(ensemble),
      message: isList
        ? `the server ${subject} of ${names} would move to a different host if the list of addresses is reordered`
        : `the server ${subject} of ${names} ${verb} on which other hosts exist`,
      label: isList ? "IDs follow the order of the list" : "IDs differ from the numbers in the names",
      help: adviseOnIds(advise`${isList ? "use a map from node names to addresses, or " : ""}${advice}`),
      fix: written === undefined ? addSetting(ensemble, `ids = ${map}`) : replaceText(written, map),
    };
  },
});

function isUnstable({ id, idKey, member }: EnsembleServer): boolean {
  const { name = "", address } = member?.node ?? {};
  if (id === undefined || address?.matchedBy === undefined) return false;
  return address.matchedBy === "position" ? idKey !== "address" : idKey === undefined && id !== numberInName(name);
}

/** The likely IDs of `zk1`, `zk3` and `zk4`, from before `zk2` was removed. Empty unless all are valid and distinct. */
export function numbersInNames(servers: readonly EnsembleServer[]): ReadonlyMap<string, number> {
  const ids = new Map(
    servers.map(({ id = 0, idKey, member }): [string, number] => {
      const name = member?.node.name ?? "";
      return [name, idKey === undefined ? numberInName(name) : id];
    }),
  );
  const valid = new Set(ids.values().filter((id) => id >= 1 && id <= 255));
  return valid.size === servers.length ? ids : new Map();
}
