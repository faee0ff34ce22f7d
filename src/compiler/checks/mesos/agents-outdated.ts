// agents-outdated: agents that are too old for the masters.
import { roleTitle } from "../../model/role-title.ts";
import { versionConflicts } from "./version-conflicts.ts";
import { declareCheck } from "../check.ts";
import { advise, assignment, either, forClusterFiles } from "../../diagnostics/advice.ts";

export default declareCheck({
  code: "agents-outdated",
  severity: "error",
  appliesDuringRollout: true,
  // One version of Mesos is assumed for masters and agents.
  existingFiles: false,
  title: "agents too old for the masters",
  why: `Masters can be newer than agents, but only within limits. Masters 1.2.1 and later reject agents that are too old, and log "Ignoring registration attempt from old agent at …: agent version is 0.28.3, minimum supported agent version is 1.0.0". Masters 1.2.0 crash instead.

Masters 0.24 and later write their address to ZooKeeper as JSON. Agents older than 0.23 log "Failed to parse data of unknown label 'json.info'" and never find the leader.`,
  bad: `
cluster c { versions { mesos = 1.4.1 } }
agents on a[1..2] { version = 0.28.3 }
^^^^^^ masters require 1.0.0`,
  good: ["0.28.3", "1.0.4"],
  *run({ masters, agents }) {
    if (masters === undefined) return;
    for (const role of agents) {
      for (const { member, other, needs, otherwise } of versionConflicts(masters, role).slice(0, 1)) {
        const upgrade = advise`set ${assignment(role, "version", member.release)} in ${roleTitle(role)}`;
        yield {
          span: role.span,
          message: `${roleTitle(role)} run Mesos ${other.version}, but masters with ${member.version} require ${needs.version} or newer${needs.remark}`,
          label: `masters require ${needs.version}`,
          help: either([`otherwise ${otherwise}`, forClusterFiles(role, upgrade)], "; "),
        };
      }
    }
  },
});
