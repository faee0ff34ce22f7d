// state-invalidated: a changed setting that conflicts with state stored under the previous value.
import type { Invalidation, OptionFacts } from "../../catalog/option.ts";
import { entryForVersion } from "../../catalog/version.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { type Member, type Role, settingOf } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { roleTitle } from "../../model/role-title.ts";
import { serviceUser } from "../../model/service-user.ts";
import { settingSpan } from "../../model/spans.ts";
import type { RecordValue, ServiceRecord } from "../../record/record.ts";
import { defaultOf, isSecret, optionValue, printRecordValue } from "../../record/value.ts";
import { declareChangeCheck, mergeNodes, type Finding } from "../check.ts";
import { continuedService, predecessorOf } from "./framework-state.ts";
import { previousValue } from "./previous.ts";

export interface InvalidatedState {
  /** Completes "restart, after which …". */
  readonly effect: string;
  /** The manual action that is required. */
  readonly action: string;
}

export interface Conflict extends Finding, InvalidatedState {
  readonly role: string;
}

/** The values of an option on a member; undefined if the option has none. */
interface ValueChange {
  readonly member: Member;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export default declareChangeCheck({
  code: "state-invalidated",
  severity: "error",
  title: "change that invalidates stored state",
  why: `Some settings become part of the state that a service stores. After a change, the service may restart and pass its health check, and still not work.

Marathon validates all stored apps at each deployment. If they have the previous \`mesos_role\`, or one of them uses a feature that is removed from \`enable_features\`, every deployment fails with HTTP 422. The masters keep a framework's user and checkpoint flag from its first registration; Marathon 1.9 and newer exits if \`mesos_user\` or \`checkpoint\` differs. mesos-compose and M3s find their state in Redis by their name.

mesosc doesn't read or change this state, so you must perform the manual step in the help text. \`mesosc plan\` lists it, and \`mesosc apply\` stops until you confirm the change with \`--set unsafe=true\` or an allow comment.`,
  bad: {
    before: "framework marathon on m[1..2] { mesos_role = apps }",
    "cluster.mesos": `
framework marathon on m[1..2] { mesos_role = web }
                                             ^^^ was apps`,
  },
  good: ["= web", "= apps"],
  *compare(cluster, previous): Iterable<Conflict> {
    for (const role of cluster.roles) {
      for (const option of optionsWith(role.target, "invalidates")) {
        const changes = role.members
          .flatMap((member) => changeOf(member, option, predecessorOf(member, previous)) ?? [])
          // A service that starts without its previous state has none to invalidate.
          .filter(({ member }) => continuedService(member, cluster, previous) !== undefined);
        for (const fact of option.invalidates ?? []) yield* conflictsIn(role, option, fact, changes);
      }
    }
  },
});

function* conflictsIn(
  role: Role,
  option: OptionFacts,
  fact: Invalidation,
  changes: readonly ValueChange[],
): Generator<Conflict> {
  const harmful = changes.filter((change) => applies(fact, change.member) && isHarmful(change, fact, option));
  for (const first of mergeNodes(harmful, ({ before, after }) => JSON.stringify([before, after]))) {
    const { nodes } = first;
    const removed = formatList(removedItems(first, fact, option));
    const change = fact.change === "removal" ? `removes ${removed} from` : "changes";
    const action = fact.action.replace("{removed}", () => removed);
    yield {
      span: settingSpan(settingOf(first.member, option.name), role),
      nodes,
      role: role.name,
      effect: fact.effect,
      action,
      message: `${roleTitle(role)} on ${formatList(nodes)} ${change} \`${option.name}\`, after which ${fact.effect}: ${fact.why}`,
      label: `was ${first.before ?? "not set"}`,
      help: `manual step: ${action}`,
    };
  }
}

/** Undefined if the value is unchanged or unknown, or if the service is new. */
function changeOf(member: Member, option: OptionFacts, deployed: ServiceRecord | undefined): ValueChange | undefined {
  if (deployed === undefined || member.invalidOptions.has(option.name)) return undefined;
  const values = valuesOf(member, deployed, option);
  if (values === undefined || values.some(isSecret)) return undefined;
  const [before, after] = values.map((value) => (value === undefined ? undefined : printRecordValue(value)));
  return before === after ? undefined : { member, before, after };
}

/** Before and after the change, including defaults. Undefined if one of them is unknown. */
function valuesOf(
  member: Member,
  previous: ServiceRecord,
  { name, default: defaults = [] }: OptionFacts,
): readonly (RecordValue | undefined)[] | undefined {
  const { role, version } = member;
  const before = previousValue(previous, member, name);
  const after = optionValue(member, name);
  if (entryForVersion(defaults, version)?.account === true) {
    const layout = layoutOf(member);
    const users = [before ?? previous.user, after ?? (layout && serviceUser(member, layout))];
    return users.includes(undefined) ? undefined : users;
  }
  // If only one of the two versions declares a default, assume that the other version has the same default.
  return [
    before ?? defaultOf(role.target, version, name),
    after ?? defaultOf(role.target, previous.release ?? version, name),
  ];
}

function isHarmful(change: ValueChange, fact: Invalidation, option: OptionFacts): boolean {
  const { before, after } = change;
  if (fact.change === "removal") return removedItems(change, fact, option).length > 0;
  if (fact.change === "decrease") return Number(after ?? Infinity) < Number(before ?? Infinity);
  return before !== undefined || fact.ifWasSet !== true;
}

function removedItems(
  { before = "", after = "" }: ValueChange,
  { items }: Invalidation,
  { separator = "," }: OptionFacts,
): readonly string[] {
  const kept = new Set(["", ...after.split(separator)]);
  return before.split(separator).filter((item) => !kept.has(item) && items?.includes(item) !== false);
}
