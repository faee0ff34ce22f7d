// Any member of a role can become the leader, so a check that depends on the leader's settings must consider each of them.
import { formatList } from "../../diagnostics/wording.ts";
import type { Member, Role } from "../../model/cluster.ts";
import { nodeNames } from "../../model/role-title.ts";
import type { Finding } from "../check.ts";

/** Limits a finding to the `affected` members of a role. The cluster works under the other leaders, so it is a warning. */
export function whileLeading(affected: readonly Member[], { members }: Role, finding: Finding): Finding {
  if (affected.length === members.length) return finding;
  const nodes = formatList(nodeNames(affected), "or");
  return { ...finding, severity: "warning", message: `while ${nodes} is the leader, ${finding.message}` };
}
