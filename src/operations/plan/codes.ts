// The diagnostics about the order of a rollout.
import { declare, fromWords, type Words } from "../../compiler/diagnostics/code.ts";
import type { Finding } from "../../compiler/checks/check.ts";

export const wayUnsafe = declare<{ readonly problem: string; readonly first: string | undefined }>({
  code: "way-unsafe",
  severity: "error",
  comparesCompiles: true,
  title: "change without a safe rollout",
  why: `During a rolling restart, services with the old and the new configuration run side by side. Where possible, a rollout bridges the difference with interim settings, such as \`portUnification\` while ZooKeeper servers switch to TLS. This change has no such settings: the cluster is healthy before and after the rollout, but not during it.

Split such a change into several rollouts, or accept the interruption with an \`allow\` comment. \`mesosc apply --set unsafe=true\` accepts it for one run.`,
  bad: `cluster c { versions { mesos = 1.4.1 } }
agents on a*
`,
  good: ["mesos = 1.4.1", "mesos = 1.0.4"],
  message: ({ problem }) => problem,
  help: ({ first }) => first,
});

export const orderRequired = declare<Words & Pick<Finding, "ordered">>({
  code: "order-required",
  severity: "warning",
  comparesCompiles: true,
  title: "change that requires an order of restarts",
  why: `The generated files are correct, but services with the old and the new files can't work together. If a tool delivers the files and restarts the services one at a time, an ensemble or the masters lose their quorum, or a framework elects two leaders. Examples are a new \`peerPort\`, and TLS or a password between ZooKeeper servers.

\`mesosc apply\` and the playbook follow a safe order, with interim settings where those exist. The help lists the steps. Allow the warning once you know that the change will be deployed in that order.`,
  bad: {
    before: "ensemble main on m[1..3]",
    "cluster.mesos": "ensemble main on m[1..3] { peerPort = 2889 }",
  },
  good: [" { peerPort = 2889 }", ""],
  ...fromWords,
});
