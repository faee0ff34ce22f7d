// Finds settings that the option data marks as fatal, ineffective, insecure or risky.
//
// Such a mark is a caution. For example, the agent's `work_dir` has
// `risky: [{ when: { below: /tmp }, why: "risks losing …" }]`, so `cautionsOf(role, "risky")` yields that caution with the
// setting `work_dir = "/tmp/mesos"`.
import { listOf } from "../../catalog/condition.ts";
import { type Caveat, type OptionFacts, optionIn } from "../../catalog/option.ts";
import { featureOf, type Member, type Role, type Setting } from "../../model/cluster.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { membersWithJvmOptions } from "../../model/java/jvm-command-line.ts";
import { optionOfProperty, writtenProperties } from "../../model/java/system-properties.ts";
import { optionOf, settingGroups, type MemberSetting } from "../../model/member-settings.ts";
import { applies, featureLimit } from "../../model/conditions.ts";
import { isIneffective, keysWith } from "../../model/option-relations.ts";
import { isWritten, spanKey } from "../../model/spans.ts";
import { existingFilesAt, spellMarked } from "../../diagnostics/spell.ts";

type CautionKind = "fatal" | "ineffective" | "insecure" | "risky";
type CautionsOf<Kind extends CautionKind> = NonNullable<OptionFacts[Kind]>[number];

/** A caution, and one of the members that it applies to. */
interface Cautioned<Kind extends CautionKind> extends MemberSetting {
  readonly caution: CautionsOf<Kind>;
}

/**
 * The explicit settings, variables and system properties of a role with a caution of this kind. `fatal` includes all derived
 * settings. `risky` includes those that `tls = true` derives, because the user can remove an option that they depend on:
 * `sslQuorum` becomes risky with `ssl.quorum.trustStore.location = unset`.
 */
export function* cautionsOf<Kind extends CautionKind>(role: Role, kind: Kind): Generator<Cautioned<Kind>> {
  for (const found of findCautions(role, kind)) {
    const { caution, span } = found;
    // `files` is set if the check runs on a daemon's own files, such as a zoo.cfg. A caution about one packaging then only
    // counts if the files show their packaging, and the settings in its text are rewritten in the syntax of those files.
    const files = existingFilesAt(span);
    if (files === undefined) yield found;
    else if (files.shows("packaging") || !listOf(caution.when).some(({ packaging }) => packaging !== undefined))
      yield { ...found, caution: { ...caution, why: spellMarked(span, caution.whyInExistingFiles ?? caution.why) } };
  }
}

/**
 * The options that a caution rules out: it applies only because they are absent, so setting one of them may end it.
 * That is so for `unless: { option }`, and for `when: { option, not: VALUE }`, which an absent option can satisfy too.
 */
export function optionsRuledOut({ when, unless }: Caveat): readonly string[] {
  const differing = listOf(when).filter(({ not }) => not !== undefined);
  return [...differing, ...listOf(unless)].flatMap(({ option }) => option ?? []);
}

function* findCautions<Kind extends CautionKind>(role: Role, kind: Kind): Generator<Cautioned<Kind>> {
  const which = kind === "fatal" || kind === "risky" ? "all" : "written";
  for (const key of keysWith(role, kind)) {
    for (const { setting, members, span } of settingGroups(role.members, key, which)) {
      const isDerivedRisk = kind === "risky" && !isWritten(setting);
      const candidates = isDerivedRisk ? members.filter((each) => isFromTls(setting, each)) : members;
      const cautions: readonly CautionsOf<Kind>[] = setting.option.facts[kind] ?? [];
      for (const caution of cautions) {
        const member = candidates.find((each) => applies(caution, each, setting) && isRelevant(kind, setting, each));
        if (member !== undefined) yield { setting, member, caution, span };
      }
    }
  }
  if (role.members.some(({ environment }) => environment.length > 0)) yield* cautioned(variablesWith(role, kind), kind);
  yield* cautioned(membersWithJvmOptions(role).flatMap(propertySettings), kind);
}

function isFromTls({ origin }: Setting, member: Member): boolean {
  const tls = featureOf(member, "tls");
  if (tls === undefined || origin.kind !== "derived" || !origin.from.includes(tls.span)) return false;
  // `feature-unavailable` reports the cause.
  return featureLimit(member, "tls") === undefined;
}

/** The options that a member gets from system properties, converted to settings. */
function propertySettings(member: Member): readonly MemberSetting[] {
  return writtenProperties(member).flatMap(({ property, value: text, span }) => {
    const key = optionOfProperty(member.role.target, property);
    const option = key === undefined || member.settings.has(key) ? undefined : optionOf(member, key);
    if (option === undefined) return [];
    const setting: Setting = {
      option,
      value: option.type === "list" ? { kind: "list", items: text.split(",") } : { kind: "text", text },
      text: option.type === "boolean" ? text.toLowerCase() : text,
      secret: undefined,
      origin: { kind: "written", span },
      keySpan: span,
      valueSpan: span,
    };
    return [{ setting, member, span }];
  });
}

function cautioned<Kind extends CautionKind>(
  settings: readonly MemberSetting[],
  kind: Kind,
): readonly Cautioned<Kind>[] {
  const found = settings.flatMap(({ setting, member, span }) => {
    const cautions: readonly CautionsOf<Kind>[] = setting.option.facts[kind] ?? [];
    return cautions
      .filter((caution) => isRelevant(kind, setting, member) && applies(caution, member, setting))
      .map((caution) => ({ setting, member, caution, span }));
  });
  return firstOfEach(found, ({ caution, span }) => `${spanKey(span)} ${caution.why}`);
}

/**
 * The environment variables whose data has `fact`, converted to settings.
 * The data on a library's variables, such as `LIBPROCESS_IP`, uses the versions of the `program` that ships the library. So
 * this only covers that program's daemons (masters and agents): Marathon's version says nothing about its libprocess.
 */
export function variablesWith(role: Role, fact: keyof OptionFacts): readonly MemberSetting[] {
  const lists = role.target.variables.filter(({ program }) => program === role.target.program);
  return role.members.flatMap((member) =>
    member.environment.flatMap(({ name, text, origin, keySpan }) => {
      const option = lists.map(({ known }) => known.get(name)).find((facts) => facts?.[fact] !== undefined);
      const own = option && optionIn(option, member.version);
      if (own === undefined) return [];
      const setting: Setting = {
        option: own,
        value: { kind: "text", text },
        text: String(text),
        secret: undefined,
        origin,
        keySpan,
        valueSpan: keySpan,
      };
      return [{ setting, member, span: keySpan }];
    }),
  );
}

/** An ignored setting is harmless, unless the daemon exits before it would ignore the setting. */
function isRelevant(kind: CautionKind, setting: Setting, member: Member): boolean {
  return kind === "ineffective" || kind === "fatal" || !isIneffective(setting, member);
}
