// runs-as-root: ZooKeeper servers that run as root.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Member } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { declareEnsembleCheck } from "../check.ts";

export default declareEnsembleCheck({
  code: "runs-as-root",
  severity: "information",
  rank: "security",
  // The files don't show the users of the hosts.
  existingFiles: false,
  title: "ensemble running as root",
  why: `The cluster file sets \`user = root\`. ZooKeeper needs no privileges, and as root, a vulnerability in it exposes the whole host.

If you change the user of a running ensemble, each server takes over its data and logs at its next start. To keep root, allow this diagnostic. It never fails \`--strict\`.`,
  bad: `
cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { user = root }
^^^^^^^^^^^^^ \`user\` is root`,
  good: ["root", "zookeeper"],
  complete: true,
  *checkEnsemble(role) {
    const members = role.members.filter(runsAsRoot);
    const [first] = members;
    if (first === undefined) return;
    const nodes = nodeNames(members);
    yield {
      span: role.span,
      nodes,
      isExplicit: true,
      message: `${roleTitle(role)} runs as root on ${formatList(nodes)}`,
      label: "`user` is root",
      help: advise`set ${assignment(role, "user", layoutOf(first)?.service.user ?? "zookeeper")}`,
    };
  },
});

/** An image selects its own user. */
function runsAsRoot(member: Member): boolean {
  return member.user === "root" && layoutOf(member)?.isImage !== true;
}
