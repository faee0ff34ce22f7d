// myid-duplicate: two members of an ensemble with the same server ID, or the same low byte in their IDs.
// Observed on three hosts with ZooKeeper 3.8.0: one duplicate exits with status 14, leaving no fault tolerance.
import { replaceText } from "../../diagnostics/code.ts";
import { spanText } from "../../text/source.ts";
import type { EnsembleServer } from "../../model/cluster.ts";
import { declareEnsembleCheck } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { idSpan, nameOf } from "../../model/voters.ts";
import { adviseOnIds } from "../../diagnostics/deployed-advice.ts";

export default declareEnsembleCheck({
  code: "myid-duplicate",
  severity: "error",
  allowable: false,
  // The readers compare the `myid` files, which a cluster file can't represent.
  existingFiles: false,
  title: "duplicate ensemble server ID",
  why: `Each member finds its own \`server.N\` line by the number in its \`myid\` file. If two lines have the same number, ZooKeeper silently uses the later one. The second member then tries to listen on the other's address, logs "Cannot assign requested address" three times and exits with status 14 after a few seconds. In 3.4 it stays up but never serves, so monitoring may show it as running although the ensemble has lost a member.

IDs above 255 must also differ in their low byte, which is the only part that a session ID contains. Otherwise, two servers can issue the same session ID, so one client can take over the session of another.`,
  bad: `
ensemble main on m[1..3] { ids = { m3: 2 } }
                                       ^ already used by m2`,
  good: ["m3: 2", "m3: 9"],
  *checkEnsemble({ servers, hasIdsFromNames }) {
    const ids = new Set(servers.map(lowByte));
    // A lower ID, or that of a position, may belong to a retired server that can return. The usual IDs end at 254.
    let free = (Math.max(servers.length, ...servers.map((server) => lowByte(server) ?? 0)) % 254) + 1;
    for (const [holder, ...others] of groupBy(servers, lowByte).values()) {
      for (const other of others) {
        // Point to the ID that was written, since an ID that follows from the position cannot be edited.
        const isHolderWritten = holder.idOrigin.kind === "written" && other.idOrigin.kind !== "written";
        const [first, second] = isHolderWritten ? [other, holder] : [holder, other];
        while (ids.has(free)) free++;
        ids.add(free);
        const span = idSpan(second);
        const { id } = second;
        const both = `${nameOf(first)} and ${nameOf(second)}`;
        const byDefault = hasIdsFromNames === true ? "from its name" : "from its position in this list";
        const origin = first.idOrigin.kind === "written" ? "here" : byDefault;
        yield {
          span,
          message:
            first.id === id
              ? `${both} have the same ZooKeeper server ID, ${id}, so only one of them can join the ensemble`
              : `${both} can issue the same session IDs, because their server IDs, ${first.id} and ${id}, have the same low byte`,
          label: `${first.id === id ? "already used by" : "same low byte as"} ${nameOf(first)}`,
          help: adviseOnIds(
            `give one of them an unused ID${second.idKey === "label" ? "" : " in `ids`"}, such as ${free}`,
            "; otherwise, ",
          ),
          related: [{ span: idSpan(first), message: `${nameOf(first)} gets ID ${first.id} ${origin}` }],
          fix: spanText(span) === String(id) ? replaceText(span, String(free)) : undefined,
        };
      }
    }
  },
});

function lowByte({ id }: EnsembleServer): number | undefined {
  return id === undefined ? undefined : id % 256;
}
