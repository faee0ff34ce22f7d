// The system properties that have no effect on a daemon, for `setting-ineffective`.
//
// For `-Dzookeeper.tickTime=3`, the reason is "ZooKeeper doesn't read this system property", and the help is "set
// `tickTime = …` instead".
import { removeUnderlined, type Help } from "../../diagnostics/advice.ts";
import { familyOf, optionIn, type Option } from "../../catalog/option.ts";
import { nearest, nearestByWords } from "../../diagnostics/nearest.ts";
import type { Member } from "../../model/cluster.ts";
import {
  isUnknownProperty,
  mistakenOption,
  optionOfProperty,
  writtenProperties,
  type WrittenProperty,
} from "../../model/java/system-properties.ts";
import { daemonTitle, memberTitle } from "../../model/role-title.ts";
import { isPassed } from "../../model/secret-settings.ts";
import type { Span } from "../../text/source.ts";
import type { Finding } from "../check.ts";
import { existingFilesAt, spell } from "../../diagnostics/spell.ts";

export function* unreadProperties(member: Member): Generator<Finding> {
  for (const written of writtenProperties(member)) {
    const cause = causeOf(written, member);
    if (cause !== undefined) yield { ...noEffect(written.span, written.name, member, cause.reason), help: cause.help };
  }
}

export function noEffect(span: Span, subject: string, member: Member, reason: string): Finding {
  return { span, message: `${subject} has no effect on ${memberTitle(member)}: ${reason}`, label: "no effect" };
}

interface Cause {
  readonly reason: string;
  readonly help: Help;
}

function causeOf({ property, value }: WrittenProperty, member: Member): Cause | undefined {
  const { target } = member.role;
  // `read` is the option that the property sets. If there is none, `key` is the option that the user evidently meant.
  const read = optionOfProperty(target, property);
  const key = read ?? mistakenOption(target, property);
  const facts = key === undefined ? undefined : (target.options.get(key) ?? target.options.get(familyOf(key)));
  if (key === undefined || facts === undefined) return unknownProperty(property, member);
  const option = optionIn(facts, member.version);
  if (option === undefined) {
    const help = `remove it, or use one of the versions that \`mesosc explain ${target.name} ${facts.name}\` lists`;
    return { reason: `${daemonTitle(member)} doesn't have this option`, help };
  }
  // Users can't set a `managed` option, because mesosc does, or because the service wouldn't run with it.
  const instead =
    facts.managed === undefined ? `set ${spell(member.role, key, "…")} instead` : removeUnderlined("list item");
  if (read === undefined) return { reason: `${target.title} doesn't read this system property`, help: instead };
  // A setting for the same option overrides the property, unless the generated files omit it (`isPassed`). Usually, the
  // property then isn't among the `writtenProperties`, and setting-ineffective.ts reports it. This finds the remaining
  // settings, whose value is a secret or a generated file.
  const other = member.settings
    .values()
    .find((each) => each.option.name === key || each.option.facts.systemProperty === property);
  if (other !== undefined && isPassed(other))
    return {
      // In a daemon's own files, such as a zoo.cfg, the setting is the user's.
      reason: existingFilesAt(member.role)
        ? `${spell(member.role, other.option.name)} takes precedence`
        : `mesosc passes its own value for \`${other.option.name}\`, which takes precedence`,
      help: removeUnderlined("list item"),
    };
  const expected = expectedInstead(value, option);
  return expected === undefined ? undefined : { reason: `its value isn't ${expected}`, help: instead };
}

function unknownProperty(property: string, { role, release, version }: Member): Cause | undefined {
  const { target } = role;
  // A version that is newer than the data may have added it.
  if (release !== version || !isUnknownProperty(target, property)) return undefined;
  const name = property.slice(target.propertyPrefix?.length);
  const near = nearest(name, target.optionNames) ?? nearestByWords(name, target.optionNames);
  const help =
    near === undefined
      ? `remove it; \`mesosc explain ${target.name}\` lists the options`
      : `set ${spell(role, near, "…")} if you mean that option`;
  const exception = "; if a plugin reads it, allow this warning";
  return {
    reason: `${target.title} has no such system property`,
    help: near === undefined ? removeUnderlined("list item", help + exception) : help + exception,
  };
}

/** What Java can parse, if the value is something else. Unlike a setting, a property has no units. */
function expectedInstead(value: string, { type, values }: Option): string | undefined {
  if (type === "boolean") return /^(?:true|false|yes|no)$/i.test(value) ? undefined : "true or false";
  if (["integer", "duration", "size", "port"].includes(type))
    return /^-?(?:\d+|0x[\da-f]+)$/i.test(value) ? undefined : "a plain number";
  if (type !== "string" || values === undefined) return undefined;
  // ZooKeeper compares `yes` and `no` exactly.
  const isListed = (each: string): boolean =>
    each === value || (!values.includes("yes") && each.toLowerCase() === value.toLowerCase());
  return values.some(isListed) ? undefined : `one of ${values.join(", ")}`;
}
