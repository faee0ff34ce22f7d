// `explain` names the cause of log lines from Mesos and its frameworks.
import { expect, test } from "vitest";
import { messagesLike } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";

const daemons = [...linkedBuiltinTargets().daemons.values()];

test.each([
  [
    "Failed to find a mounted cgroups hierarchy for the 'cpu' subsystem; you probably need to mount cgroups manually!",
    "nothing mounts v1",
  ],
  ["Framework has been removed", "keeps and requires as long as it has instances"],
  ["Insufficient version of Docker! Please upgrade to >= 1.0.0", "can't parse the version number of Docker 1.8"],
  ["Lost candidacy as a leader... committing suicide!", "lost its ZooKeeper session"],
  ["Conceded leadership to another master... committing suicide!", "reports another master"],
  [
    "None of the enabled containerizers (mesos) could create a container for the provided TaskInfo/ExecutorInfo message",
    "that is not in `containerizers`",
  ],
  ["Unrecognized VM option 'UseConcMarkSweepGC'", "this version of Java doesn't recognize"],
  [
    "Failed to perform recovery: Recover failed: External containerizer failed (status: 127)",
    "`containerizer_path` doesn't exist",
  ],
  [
    "Failed to create a containerizer: Could not create MesosContainerizer: Failed to create launcher: Failed to create Linux launcher: Failed to determine the hierarchy where the subsystem freezer is attached",
    "runs in a container",
  ],
  [
    "! java.lang.UnsatisfiedLinkError: org.apache.mesos.state.ZooKeeperState.__fetch(Ljava/lang/String;)J",
    "lacks a function",
  ],
])("%s", (line, cause) => {
  const causes = messagesLike(line, daemons).map(({ facts }) => facts.cause);
  expect(causes.join("\n")).toContain(cause);
});
