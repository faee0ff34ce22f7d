// way-unsafe: a change on whose way something doesn't work.
import { declare } from "../../diagnostics/code.ts";

export default declare<{ readonly problem: string; readonly first: string | undefined }>({
  code: "way-unsafe",
  severity: "warning",
  title: "change that interrupts services on its way",
  why: `A change restarts one service after the other, so for some time, old and new ones run together. \`mesosc plan\` and the playbook know settings that help meanwhile, such as \`portUnification\` while servers get TLS. For this change, there are none: the cluster works before and after it, but not in between.

The playbook stops before such a change. Take a way in several steps, each with a rollout of its own, or accept the interruption: with a comment in the cluster file, or with \`-e mesosc_unsafe=true\`.`,
  bad: `cluster c { versions { mesos = 1.4.1 } }
agents on a*
`,
  good: ["mesos = 1.4.1", "mesos = 1.0.4"],
  message: ({ problem }) => problem,
  help: ({ first }) => first,
});
