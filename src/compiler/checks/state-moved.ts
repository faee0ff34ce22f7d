// state-moved: a service that looks for its state in another place than after the previous compile.
import type { Diagnostic } from "../diagnostics/code.ts";
import { formatList } from "../diagnostics/wording.ts";
import { type Role, settingOf } from "../model/cluster.ts";
import { nodeNames, roleDoes, roleTitle } from "../model/role-title.ts";
import { type Finding, declareChangeCheck } from "./check.ts";
import { groupBy } from "../../support/group-by.ts";
import { formerService, movedState } from "./previous.ts";
import { settingSpan, spanKey } from "../model/spans.ts";
import { findingsOn } from "./findings-on.ts";

interface Loss extends Finding {
  /** The option that names the new place. */
  readonly option: string;
  readonly isMovedByPlaybook: boolean;
}

const check = declareChangeCheck({
  code: "state-moved",
  severity: "warning",
  title: "service no longer finds its state",
  why: `A service that finds nothing in its state directory does not complain. It starts as if it were new. An agent registers again under a new ID, and the tasks of the old one are lost. Masters forget their registry, a ZooKeeper server its data, and Marathon and Chronos, whose state is at a path in ZooKeeper, everything that they run.

mesosc therefore compares these directories and paths with the previous compile into the same directory. If you move the state, stop the service, move the directory with its owners, and start the service with the new files. Do this on one node at a time. The playbook does all of it for the directories of masters and ZooKeeper servers, so this warning does not stop it there. The running tasks of an agent use its directory, so drain the agent instead, and start it as a new one.

Before Mesos 1.0, an agent without \`work_dir\` uses /tmp/mesos. If you let mesosc configure such an agent for the first time, set \`work_dir = "/tmp/mesos"\` until you have drained it.`,
  bad: {
    before: "masters on m[1..3]",
    "cluster.mesos": `
ensemble main on m[1..3] { dataDir = "/data/zookeeper" }
                                     ^^^^^^^^^^^^^^^^^ was /var/lib/zookeeper`,
  },
  good: ["/data/zookeeper", "/var/lib/zookeeper"],
  *compare({ roles }, previous): Iterable<Loss> {
    for (const role of roles) {
      const moves = role.members.flatMap((member) => {
        const before = formerService(member, previous);
        const moved = before && movedState(member, before);
        if (moved === undefined) return [];
        return [{ member, span: settingSpan(settingOf(member, moved.option), role), ...moved }];
      });
      for (const group of groupBy(moves, (move) => `${spanKey(move.span)} ${move.option} ${move.from}`).values()) {
        const [{ option, from, span }] = group;
        const nodes = nodeNames(group.map(({ member }) => member));
        const movable = isMovable(role, option);
        const words = movable ? movedWords : lostWords;
        yield {
          span,
          nodes,
          option,
          isMovedByPlaybook: movable,
          label: `was ${from}`,
          ...words(role, formatList(nodes), option, from),
        };
      }
    }
  },
});
export default check;

function isMovable({ target }: Role, option: string): boolean {
  return target.stateDirectories.includes(option) && target.rollout.drained !== true;
}

/** The files that are in a directory of their own only if this option is set. */
function ownFiles({ target }: Role, option: string): string | undefined {
  const { directory, files = [], unset } = target.rollout.data?.[option] ?? {};
  return unset && formatList(files.map((name) => `\`${directory ?? "."}/${name}\``));
}

type Wording = Pick<Finding, "message" | "help">;

function movedWords(role: Role, nodes: string, option: string, from: string): Wording {
  const state = ownFiles(role, option) ?? "the state";
  return {
    message: `${state} of ${roleTitle(role)} on ${nodes} has to move from ${from}`,
    help: "the playbook copies it while the service is stopped; if you roll out in another way, copy it yourself",
  };
}

function lostWords(role: Role, nodes: string, option: string, from: string): Wording {
  // Running tasks use the state.
  const advice =
    role.target.rollout.drained === true
      ? "allow the change so that the playbook drains and replaces the agent"
      : "move the state while the service is stopped";
  return {
    message: `${roleDoes(roleTitle(role), "start")} without state on ${nodes}: it is still in ${from}`,
    help: `${advice}, or set \`${option}\` to ${from} again`,
  };
}

/** Whether a service for which these options changed starts without its state, according to the diagnostics. */
export function losesState(diagnostics: readonly Diagnostic[], node: string, options: readonly string[]): boolean {
  const losses = findingsOn(node, check, diagnostics) as readonly Loss[];
  return losses.some((loss) => options.includes(loss.option));
}

/** Whether the diagnostic is about data that the playbook moves by itself. Other ways to roll out require manual action. */
export function isMovedByPlaybook({ code, data }: Diagnostic): boolean {
  return code.code === check.code && (data as Loss).isMovedByPlaybook;
}
