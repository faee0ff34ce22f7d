// The diagnostic about unsafe plans.
import { declare } from "../../compiler/diagnostics/code.ts";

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
