// The diagnostic about unsafe plans.
import { declare } from "../../compiler/diagnostics/code.ts";

export const wayUnsafe = declare<{ readonly problem: string; readonly first: string | undefined }>({
  code: "way-unsafe",
  severity: "warning",
  title: "change without a safe rollout",
  why: `During a rolling restart, services with the old and the new configuration run side by side. Where possible, a rollout bridges the difference with interim settings, such as \`portUnification\` while ZooKeeper servers switch to TLS. This change has no such settings: the cluster is healthy before and after the rollout, but not during it.

\`mesosc apply\` refuses to start such a change. Split it into several rollouts, or permit the interruption with an allow comment in the cluster file or with \`--set unsafe=true\`.`,
  bad: `cluster c { versions { mesos = 1.4.1 } }
agents on a*
`,
  good: ["mesos = 1.4.1", "mesos = 1.0.4"],
  message: ({ problem }) => problem,
  help: ({ first }) => first,
});
