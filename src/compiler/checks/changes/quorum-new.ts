// quorum-new: a quorum that can be reached only with new masters, which don't have the registry yet.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { effectiveText } from "../../model/member-settings.ts";
import { majority } from "../../model/voters.ts";
import { nodeNames } from "../../model/role-title.ts";
import { declareChangeCheck } from "../check.ts";
import { previousService } from "./previous.ts";
import { selectorSpan } from "../../model/spans.ts";
import { writtenQuorums } from "../mesos/written-quorums.ts";

export default declareChangeCheck({
  code: "quorum-new",
  severity: "warning",
  title: "quorum that depends on new masters",
  why: `The masters store their registry in a replicated log. A new master copies the log from the existing masters, but only if they form a quorum without it. If you grow from one master to three, the quorum is 2 and only one master has the log: each elected leader exits after a minute with "Failed to perform fetch within 1mins".

When you grow from a single master, \`mesosc apply\` copies the log. To do this manually, stop the existing master, copy \`replicated_log\` from its \`work_dir\` to the new masters, preserving ownership, and start all masters with the new files. Agents keep their IDs and tasks.

You can grow from three masters to five, or from five to nine, in one step. Restart the existing masters with the new files before you start the new ones. \`mesosc apply\` handles larger additions and replacements in phases, each with its own quorum.`,
  bad: {
    before: "masters on m[1..3]",
    "cluster.mesos": `
node m[1..7] at 10.0.0.[1..7]
masters on m[1..7]
           ^^^^^^^ 4 of 7 masters are new`,
  },
  good: `
node m[1..5] at 10.0.0.[1..5]
masters on m[1..5]`,
  *compare({ masters }, previous) {
    if (masters === undefined) return;
    const { members, target } = masters;
    const hasLog = members.every((member) => effectiveText(member, "registry") !== "in_memory");
    const before = previous.nodes.filter(({ services }) => services.some(({ program }) => program === target.name));
    if (before.length === 0 || !hasLog) return;
    const old = nodeNames(members.filter((member) => previousService(member, previous) !== undefined));
    const empty = nodeNames(
      members.filter((member) => effectiveText(member, "log_auto_initialize") !== "false"),
    ).filter((node) => !old.includes(node));
    const [{ quorum } = { quorum: majority(members.length) }] = writtenQuorums(masters);
    // Mesos initializes a new log when this many empty replicas can reach each other.
    const canInitialize = empty.length >= 2 * quorum - 1;
    if (old.length >= quorum && !canInitialize) return;
    const count = members.length;
    const finding = {
      span: selectorSpan(masters),
      label: `${count - old.length} of ${count} masters are new`,
      ordered: masters,
    };
    if (old.length === 0) {
      yield {
        ...finding,
        message: `no master has the registry, because ${count === 1 ? "it is" : `all ${count} are`} new`,
        help: "replace one master at a time, or accept that quotas, weights and maintenance schedules are lost",
      };
    } else if (canInitialize) {
      yield {
        ...finding,
        message: `${formatList(empty)} can replace the registry with an empty one, because the quorum is only ${quorum}`,
        help: advise`set ${assignment(masters, "log_auto_initialize", "false")} on the new masters until they have copied the registry`,
      };
    } else {
      const added =
        old.length === 1
          ? "`mesosc apply` copies the registry to the new masters; to do it manually, see `mesosc explain quorum-new`"
          : `\`mesosc apply\` adds the new masters in phases; to do it manually, grow from ${old.length} to ${2 * old.length - 1} masters first`;
      const isReplaced = before.length > old.length;
      yield {
        ...finding,
        message: `the masters would not reach a quorum of ${quorum}: only ${formatList(old)} ${old.length === 1 ? "has" : "have"} the registry`,
        help: isReplaced
          ? "`mesosc apply` replaces one master at a time; to do it manually, deploy each replacement separately"
          : added,
      };
    }
  },
});
