// identity-changed: a setting that a service registered with differs from the previous compile.
import { isNumeric } from "../../catalog/number-range.ts";
import type { Option } from "../../catalog/option.ts";
import { allOf } from "../../catalog/value-type.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, together, type Advice, type Help } from "../../diagnostics/advice.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { missingAbility } from "../../model/abilities.ts";
import { type Member, type Role, settingOf } from "../../model/cluster.ts";
import { conditionAdvice } from "../member-advice.ts";
import { optionOf } from "../../model/member-settings.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { daemonTitle, nodeNames, roleTitle } from "../../model/role-title.ts";
import type { ClusterRecord, RecordValue } from "../../record/record.ts";
import { optionValue, printRecordValue } from "../../record/value.ts";
import type { IdentityOption } from "../../targets/target.ts";
import { meets } from "../../model/conditions.ts";
import { isAddition, isEquivalent } from "./additions.ts";
import { type Finding, declareChangeCheck } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { previousService, previousValue, movedState } from "./previous.ts";
import { isWritten, settingSpan, spanKey } from "../../model/spans.ts";
import { findingsOn } from "../../../operations/plan/changes/node-findings.ts";

type Change = ReturnType<typeof changesOf>[number];

interface Refusal extends Finding {
  /** The name of the service that rejects the change. */
  readonly service: string | undefined;
}

const check = declareChangeCheck({
  code: "identity-changed",
  severity: "warning",
  title: "changed agent identity",
  why: `An agent checkpoints the host name, port, attributes, resources and fault domain that it registered with. If any of them differs after a restart, the agent exits with "Incompatible agent info detected" and enters a restart loop, and the master soon marks its tasks as lost. mesosc compares these settings with the deployed state or, without a state file, with the last compile.

If you only add attributes, resources or a fault domain, \`reconfiguration_policy = additive\` preserves the tasks (Mesos 1.5 and later). For any other change, the agent must be drained, which kills its tasks, and started with a new ID. \`mesosc apply\` does this once you allow this warning or pass \`--set unsafe=true\`.

To drain the agent manually, send this request to the leading master (Mesos 1.9 and later). The agent reports its ID at \`/state\`:

    curl MASTER:5050/api/v1 -H 'Content-Type: application/json' \\
      -d '{"type": "DRAIN_AGENT", "drain_agent": {"agent_id": {"value": "ID"}}}'

Then send the agent SIGUSR1, and stop its service once the process has exited. Install the new files, delete \`meta/slaves/latest\` in its \`work_dir\`, and start the service. After a reboot, an agent accepts any change.

If you adopt a running cluster without importing it, mesosc has no previous state to compare with. In that case, keep the attributes and resources unchanged, and set \`hostname\` to the name shown in the master's web interface, because mesosc defaults it to the node's address.`,
  bad: {
    before: 'agents on a[1..2] { attributes = "rack:r1" }',
    "cluster.mesos": `
agents on a[1..2] { attributes = "rack:r1;disk:ssd" }
                                 ^^^^^^^^^^^^^^^^^^ was rack:r1`,
  },
  good: `
agents on a[1..2] {
  attributes             = "rack:r1;disk:ssd"
  reconfiguration_policy = additive
}`,
  *compare({ roles }, previous): Iterable<Refusal> {
    for (const role of roles) {
      const spanOf = ({ member, option }: Change) => settingSpan(settingOf(member, option), role);
      const changes = role.members.flatMap((member) => changesOf(member, previous));
      for (const group of groupBy(changes, (change) => `${spanKey(spanOf(change))} ${change.option}`).values()) {
        const [{ member, option, before }] = group;
        const nodes = nodeNames(group.map((change) => change.member));
        const isSameBefore = group.every((change) => change.before === before);
        yield {
          span: spanOf(group[0]),
          nodes,
          service: layoutOf(member)?.service.name,
          message: `\`${option}\` changed on ${formatList(nodes)}, but a running ${role.target.title} refuses to restart with a different value`,
          label: `was ${before ?? "not set"}${isSameBefore ? "" : ` on ${member.node.name}`}`,
          help: adviceFor(group[0], isSameBefore, roles, previous),
        };
      }
    }
  },
});
export default check;

function adviceFor(
  { member, option, before, acceptedWith }: Change,
  isSameBefore: boolean,
  roles: readonly Role[],
  previous: ClusterRecord,
): Help {
  if (acceptedWith !== undefined) return advise`set ${conditionAdvice(member, acceptedWith)} to keep the tasks`;
  if (optionOf(member, option) === undefined)
    return `${daemonTitle(member)} has no such option, so allow the change; the rollout then drains and replaces the agent`;
  if (before === undefined || isWritten(settingOf(member, option))) {
    return "keep the old value, or allow the change so that the rollout drains and replaces the agent";
  }
  const hadOption = (each: Member): boolean => previousService(each, previous)?.options[option] !== undefined;
  const dependencies = rolesThatAlsoNeed(option, member, roles).filter(({ members }) => members.some(hadOption));
  const settings = allOf([
    isSameBefore ? assignment(member.role, option, literalOf(before, optionOf(member, option))) : undefined,
    ...dependencies.map((role) => restoredIn(role, option, previous)),
  ]);
  if (settings !== undefined) return advise`to keep it running, set ${together(settings, ", and ")}`;
  const others = dependencies.map((role) => `, here and in ${roleTitle(role)}`).join("");
  return `to keep it running, set \`${option}\` to the old value of each node${others}`;
}

/** The roles that lack an option, but must have it if the member does. Masters need a `domain` if an agent has one. */
function rolesThatAlsoNeed(option: string, member: Member, roles: readonly Role[]): readonly Role[] {
  const { demands = [] } = member.role.target.contracts;
  return demands
    .filter((demand) => demand.if?.some((condition) => condition.option === option) === true)
    .flatMap(({ of, ability }) =>
      roles.filter(({ kind, members }) => kind === of && members.some((each) => missingAbility(each, ability))),
    );
}

/** Undefined unless all members of the role had the same value. */
function restoredIn(role: Role, option: string, previous: ClusterRecord): Advice | undefined {
  const values = role.members.map((member) => {
    const value = previousService(member, previous)?.options[option];
    return value && literalOf(printRecordValue(value), optionOf(member, option));
  });
  const [first] = values;
  if (first === undefined || values.some((value) => value !== first)) return undefined;
  return advise`${assignment(role, option, first)} in ${roleTitle(role)}`;
}

/** A value in the syntax of cluster files, where numbers and JSON have no quotes. */
function literalOf(text: string, option: Option | undefined): string {
  const isPlain = option !== undefined && (isNumeric(option) || option.type === "port" || option.type === "boolean");
  return isPlain || /^[[{]/.test(text) ? text : JSON.stringify(text);
}

/** Whether the diagnostics report that the service on this node would refuse to restart. */
export function refusesRestart(diagnostics: readonly Diagnostic[], node: string, service: string): boolean {
  const refusals = findingsOn(node, check, diagnostics) as readonly Refusal[];
  return refusals.some((refusal) => refusal.service === service);
}

/** The changes that the service rejects. */
function changesOf(member: Member, previous: ClusterRecord) {
  const before = previousService(member, previous);
  // A service whose state directory moved starts with a new identity.
  if (before === undefined || movedState(member, before) !== undefined) return [];
  const changes = member.role.target.identity
    .map((identity) => changeOf(member, identity, (option) => previousValue(before, member, option)))
    .filter((change) => change !== undefined);
  const refused = changes.filter(({ extension }) => extension === undefined || meets(member, extension) !== true);
  const [{ extension } = { extension: undefined }] = refused;
  const isEnough = extension !== undefined && refused.every((change) => change.extension !== undefined);
  // A setting with which the service accepts the change, such as `reconfiguration_policy = additive`.
  const acceptedWith = isEnough && optionOf(member, extension.option) !== undefined ? extension : undefined;
  return refused.map((change) => ({ ...change, acceptedWith }));
}

function changeOf(member: Member, identity: IdentityOption, previousOf: (option: string) => RecordValue | undefined) {
  const { announced = identity.option, extensibleWith } = identity;
  const option = settingOf(member, announced) === undefined ? identity.option : announced;
  if (!inVersionRange(identity, member.version) || member.invalidOptions.has(option)) return undefined;
  const before = previousOf(announced) ?? previousOf(identity.option);
  const after = optionValue(member, option);
  if (isEquivalent(before, after)) return undefined;
  const numbers = optionOf(member, option)?.type === "resources" ? "amounts" : "labels";
  const extension = isAddition(before, after, numbers) ? extensibleWith : undefined;
  return { member, option, before: before && printRecordValue(before), extension };
}
