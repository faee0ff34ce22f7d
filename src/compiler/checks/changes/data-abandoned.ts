// data-abandoned: an ensemble, the masters or a framework that the cluster file no longer runs.
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareChangeCheck } from "../check.ts";
import { hasData, listFormerRoles } from "./removed-roles.ts";
import { findSuccessor } from "./replaced-ensembles.ts";
import { findTakeovers } from "./takeovers.ts";

export default declareChangeCheck({
  code: "data-abandoned",
  severity: "error",
  title: "deleted ensemble, masters or framework",
  why: `If the cluster file no longer declares an ensemble, the masters or a framework, the rollout stops its services. The clients of an ensemble lose their znodes, the agents lose their masters, and the apps and jobs of a framework are no longer managed. A deleted line, a missing include or an incomplete inventory has the same effect as a deliberate removal, so the change is blocked until you allow it.

The declaration is gone, so the comment belongs above the \`cluster\` line. The files stay on the hosts, and a framework's state stays in ZooKeeper. Before \`mesosc apply\` stops an ensemble or the masters, it also asks for their name.`,
  bad: {
    before: `
cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main  on m[1..3]
ensemble kafka on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }`,
    "cluster.mesos": `
cluster c { os = debian12 }
        ^ no longer has ensemble kafka
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]`,
  },
  good: `
cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main  on m[1..3]
ensemble kafka on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }`,
  complete: true,
  *compare(cluster, previous) {
    // A role with errors is missing from the cluster, too.
    if (cluster.isPartial === true) return;
    const taken = new Set(findTakeovers(cluster, previous).map((takeover) => takeover.taken));
    for (const { name, target, role, services, lost } of listFormerRoles(cluster, previous)) {
      if (role !== undefined || !hasData(target)) continue;
      // `service-reassigned` and `state-moved` report a role that another one replaces.
      if (services.some(({ service }) => taken.has(service))) continue;
      if (target.role === "ensemble" && findSuccessor(name, services, cluster, previous) !== undefined) continue;
      const title = target.role === "masters" ? "the masters" : roleTitle({ kind: target.role, name });
      yield {
        span: cluster.span,
        isConfirmedByName: target.role !== "framework",
        message: `the change stops ${title} on ${joinNames(lost)}, and abandons ${target.role === "masters" ? "their" : "its"} data`,
        label: `no longer has ${title}`,
        help: `declare ${title} again; if you no longer need the data, allow the change`,
      };
    }
  },
});
