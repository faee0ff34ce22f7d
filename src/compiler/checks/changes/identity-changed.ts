// identity-changed: a setting that a service registered with differs from the previous compile.
import { isNumeric } from "../../catalog/number-range.ts";
import type { Option } from "../../catalog/option.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, together, type Advice, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { missingAbility } from "../../model/abilities.ts";
import { type Member, type Role, settingOf } from "../../model/cluster.ts";
import { conditionAdvice } from "../member-advice.ts";
import { optionOf } from "../../model/member-settings.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { daemonTitle, nodeNames, roleTitle } from "../../model/role-title.ts";
import type { ClusterRecord, ServiceRecord } from "../../record/record.ts";
import { optionValue, printRecordValue } from "../../record/value.ts";
import type { IdentityOption } from "../../targets/target.ts";
import { meets } from "../../model/conditions.ts";
import { isAddition, isEquivalent } from "./additions.ts";
import { type Finding, declareChangeCheck } from "../check.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import { previousService, previousValue, movedDirectories } from "./previous.ts";
import { isWritten, settingSpan, spanKey } from "../../model/spans.ts";

/** A new value of an option that is part of a service's identity. */
interface Change {
  readonly member: Member;
  readonly option: string;
  /** Undefined if the option wasn't set. */
  readonly oldValue: string | undefined;
  /** A setting with which the service accepts the change, such as `reconfiguration_policy = additive`, if there is one. */
  readonly acceptedWith: IdentityOption["extensibleWith"];
}

export interface RefusedRestart extends Finding {
  /** The name of the service that rejects the change. */
  readonly service: string | undefined;
}

export default declareChangeCheck({
  code: "identity-changed",
  severity: "error",
  title: "changed agent identity",
  why: `An agent checkpoints the host name, port, attributes, resources and fault domain that it registered with. If any of them differs after a restart, the agent exits with "Incompatible agent info detected" and enters a restart loop, and the master soon marks its tasks as lost. mesosc compares these settings with the deployed state, the snapshot or the last compile.

If you only add attributes, resources or a fault domain, \`reconfiguration_policy = additive\` preserves the tasks (Mesos 1.5 and later). For any other change, the agent must be drained, which kills its tasks, and started with a new ID. \`mesosc apply\` does this once you allow this error or pass \`--set unsafe=true\`.

To drain the agent manually, send this request to the leading master (Mesos 1.9 and later). The agent reports its ID at \`/state\`:

    curl MASTER:5050/api/v1 -H 'Content-Type: application/json' \\
      -d '{"type": "DRAIN_AGENT", "drain_agent": {"agent_id": {"value": "ID"}}}'

Then send the agent SIGUSR1, and stop its service once the process has exited. Install the new files, move the link \`meta/slaves/latest\` out of its \`work_dir\`, and start the service. After a reboot, an agent accepts any change. A node with a new address counts as a new host, so its agent isn't compared.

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
  *compare({ roles }, previous): Iterable<RefusedRestart> {
    for (const role of roles) {
      const locate = ({ member, option }: Change) => settingSpan(settingOf(member, option), role);
      const changes = role.members.flatMap((member) => listRefusedChanges(member, previous));
      // Nodes that get their value from the same place in the cluster file share one diagnostic.
      for (const group of groupBy(changes, (change) => `${spanKey(locate(change))} ${change.option}`).values()) {
        const [{ member, option, oldValue }] = group;
        const nodes = nodeNames(group.map((change) => change.member));
        yield {
          span: locate(group[0]),
          nodes,
          service: layoutOf(member)?.service.name,
          message: `\`${option}\` changed on ${formatList(nodes)}, but a running ${role.target.title} refuses to restart with a different value`,
          label: `was ${oldValue ?? "not set"}${hasSameOldValue(group) ? "" : ` on ${member.node.name}`}`,
          help: suggestRemedy(group, roles, previous),
        };
      }
    }
  },
});

function listRefusedChanges(member: Member, previous: ClusterRecord): readonly Change[] {
  const oldService = previousService(member, previous);
  if (oldService === undefined) return [];
  const refused = member.role.target.identity
    .map((identity) => findChange(member, identity, oldService))
    .filter((change): change is Change => change !== undefined && !isAccepted(change));
  // A service whose state directory moved starts with a new identity.
  if (refused.length === 0 || movedDirectories(member, oldService).length > 0) return [];
  const acceptedWith = findAcceptingSetting(refused, member);
  return refused.map((change) => ({ ...change, acceptedWith }));
}

function findChange(member: Member, identity: IdentityOption, oldService: ServiceRecord): Change | undefined {
  // One option can override another: an agent registers with `advertise_port` if that is set, and otherwise with `port`.
  const overridingOption = identity.announced ?? identity.option;
  const option = settingOf(member, overridingOption) === undefined ? identity.option : overridingOption;
  if (!inVersionRange(identity, member.version) || member.invalidOptions.has(option)) return undefined;

  const oldValue =
    previousValue(oldService, member, overridingOption) ?? previousValue(oldService, member, identity.option);
  const newValue = optionValue(member, option);
  if (isEquivalent(oldValue, newValue)) return undefined;

  // Only an addition can be accepted. The resource `cpus:8` adds to `cpus:4`, but the attribute `rack:8` replaces `rack:4`.
  const meaningOfNumbers = optionOf(member, option)?.type === "resources" ? "amounts" : "labels";
  const acceptedWith = isAddition(oldValue, newValue, meaningOfNumbers) ? identity.extensibleWith : undefined;
  return { member, option, oldValue: oldValue && printRecordValue(oldValue), acceptedWith };
}

function isAccepted({ member, acceptedWith }: Change): boolean {
  return acceptedWith !== undefined && meets(member, acceptedWith) === true;
}

/** One refused change stops the service, so a setting is worth suggesting only if every change can be accepted. */
function findAcceptingSetting(changes: readonly Change[], member: Member): Change["acceptedWith"] {
  const setting = changes[0]?.acceptedWith;
  if (setting === undefined || changes.some(({ acceptedWith }) => acceptedWith === undefined)) return undefined;
  const existsInVersion = optionOf(member, setting.option) !== undefined;
  return existsInVersion ? setting : undefined;
}

function hasSameOldValue(changes: Group<Change>): boolean {
  return changes.every(({ oldValue }) => oldValue === changes[0].oldValue);
}

/** `changes` are those of one option on the members of one role. */
function suggestRemedy(changes: Group<Change>, roles: readonly Role[], previous: ClusterRecord): Help {
  const [{ member, option, oldValue, acceptedWith }] = changes;
  if (acceptedWith !== undefined) return advise`set ${conditionAdvice(member, acceptedWith)} to keep the tasks`;
  if (optionOf(member, option) === undefined)
    return `${daemonTitle(member)} has no such option, so allow the change; the rollout then drains and replaces the agent`;
  // There is no setting to add if the option had no value, or if the cluster file sets it already.
  if (oldValue === undefined || isWritten(settingOf(member, option)))
    return "keep the old value, or allow the change so that the rollout drains and replaces the agent";

  // The setting was removed, or its default changed, so the user has to add the old value.
  const hadOption = (each: Member): boolean => previousService(each, previous)?.options[option] !== undefined;
  const otherRoles = listRolesThatAlsoNeed(option, member, roles).filter(({ members }) => members.some(hadOption));
  const otherSettings = otherRoles.map((role) => suggestOldSetting(role, option, previous));
  if (hasSameOldValue(changes) && otherSettings.every((setting) => setting !== undefined)) {
    const literal = toLiteral(oldValue, optionOf(member, option));
    // A setting of the whole role would give the other nodes this value too, which may be one host's address.
    const nodes = joinNames(nodeNames(changes.map((change) => change.member)));
    const setting =
      changes.length < member.role.members.length
        ? `\`${option} = ${literal}\` in the block \`on ${nodes}\``
        : assignment(member.role, option, literal);
    return advise`to keep it running, set ${together([setting, ...otherSettings], ", and ")}`;
  }
  const otherPlaces = otherRoles.map((role) => `, here and in ${roleTitle(role)}`).join("");
  return `to keep it running, set \`${option}\` to the old value of each node${otherPlaces}`;
}

/** The roles that lack an option, but must have it if the member does. Masters need a `domain` if an agent has one. */
function listRolesThatAlsoNeed(option: string, member: Member, roles: readonly Role[]): readonly Role[] {
  // A demand reads: `if` this daemon meets these conditions, the roles `of` that kind need this `ability`.
  const { demands = [] } = member.role.target.contracts;
  return demands
    .filter((demand) => demand.if?.some((condition) => condition.option === option) === true)
    .flatMap(({ of, ability }) =>
      roles.filter(({ kind, members }) => kind === of && members.some((each) => missingAbility(each, ability))),
    );
}

/** Undefined unless all members of the role had the same value. */
function suggestOldSetting(role: Role, option: string, previous: ClusterRecord): Advice | undefined {
  const literals = role.members.map((member) => {
    const oldValue = previousService(member, previous)?.options[option];
    return oldValue && toLiteral(printRecordValue(oldValue), optionOf(member, option));
  });
  const [first] = literals;
  if (first === undefined || literals.some((literal) => literal !== first)) return undefined;
  return advise`${assignment(role, option, first)} in ${roleTitle(role)}`;
}

/** A value in the syntax of cluster files, where numbers, booleans and JSON have no quotes. */
function toLiteral(text: string, option: Option | undefined): string {
  const isNumberOrBoolean =
    option !== undefined && (isNumeric(option) || option.type === "port" || option.type === "boolean");
  const isJson = text.startsWith("[") || text.startsWith("{");
  return isNumberOrBoolean || isJson ? text : JSON.stringify(text);
}
