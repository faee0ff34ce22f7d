// The diagnostics about the order of a rollout.
import { declare, fromWords, type Words } from "../../compiler/diagnostics/code.ts";
import type { Finding } from "../../compiler/checks/check.ts";

export const wayUnsafe = declare<{ readonly problem: string; readonly first: string | undefined }>({
  code: "way-unsafe",
  severity: "error",
  comparesCompiles: true,
  title: "change without a safe rollout",
  why: `mesosc has compared the cluster file with its earlier state, and found no order of restarts that keeps the cluster healthy. The new configuration is valid by itself, but not as the next step after that state. The earlier state is the state file, out.deployed, or else the snapshot, or else the last compile in out/. The note below the error names it. These are the common cases:

- The earlier state was never deployed. For example, you compiled the file, and then changed its version. The help or the note has the command that replaces that state.
- The earlier state has a newer version, whose data the older version can't read. For example, ZooKeeper can't go back from 3.9 to 3.4. Keep the newer version.
- The earlier state has different credentials or a different CA. Restarted services would reject the others, or lose access to their data. Deploy a configuration that accepts both, and remove the old ones in a later rollout.
- The earlier state has fewer servers and an older version, such as ZooKeeper 3.5.8. Upgrade first, and add the servers in a second rollout.
- A restart would take longer than the \`failover_timeout\` of a framework, so Mesos would kill its tasks. Raise the timeout while no important task is running.

During a rolling restart, services with the old and the new configuration run side by side. Where possible, a rollout bridges the difference with interim settings, such as \`portUnification\` while ZooKeeper servers switch to TLS. This error means that no such settings exist.

The help says what to deploy first. To accept the consequences instead, add an \`allow\` comment. \`mesosc apply --set unsafe=true\` accepts them for one run.`,
  bad: {
    before: "ensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }",
    "cluster.mesos": "ensemble main on m[1..3] { packaging = tarball  version = 3.4.14 }",
  },
  good: ["3.4.14", "3.9.7"],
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
