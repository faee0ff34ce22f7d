// myid-duplicate: two members of an ensemble with the same server ID.
// Observed on three hosts with ZooKeeper 3.8.0: one duplicate exits with status 14, leaving no fault tolerance.
import { replaceText } from "../../diagnostics/code.ts";
import { spanText } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { idSpan, nameOf } from "../../model/voters.ts";

export default declareCheck({
  code: "myid-duplicate",
  severity: "error",
  allowable: false,
  title: "duplicate ensemble server ID",
  why: `Each member finds its own \`server.N\` line by the number in its \`myid\` file. If two lines have the same number, ZooKeeper silently uses the later one. The second member then tries to listen on the other's address, logs "Cannot assign requested address" three times and exits with status 14 after a few seconds. In 3.4 it stays up but never serves, so monitoring may show it as running although the ensemble has lost a member.`,
  bad: `
ensemble main on m[1..3] { ids = { m3: 2 } }
                                       ^ already used by m2`,
  good: ["m3: 2", "m3: 9"],
  *run({ ensembles }) {
    for (const { servers } of ensembles) {
      const ids = new Set(servers.map(({ id }) => id));
      let free = 1;
      for (const [id, [holder, ...others]] of groupBy(servers, (server) => server.id)) {
        for (const other of others) {
          // Point to the ID that was written, since an ID that follows from the position cannot be edited.
          const [first, second] = other.idOrigin.kind === "written" ? [holder, other] : [other, holder];
          while (ids.has(free)) free++;
          ids.add(free);
          const span = idSpan(second);
          yield {
            span,
            message: `${nameOf(first)} and ${nameOf(second)} have the same server ID, ${id}`,
            label: `already used by ${nameOf(first)}`,
            help: `${free} is free; members without an entry in \`ids\` get their position in the selector`,
            related: [{ span: idSpan(first), message: `ID ${id} of ${nameOf(first)}` }],
            fix: spanText(span) === String(id) ? replaceText(span, String(free)) : undefined,
          };
        }
      }
    }
  },
});
