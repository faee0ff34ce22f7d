// The part of the cluster file that a diagnostic points at.
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { Role, Setting } from "./cluster.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { spell, spellName } from "../diagnostics/spell.ts";

/** Whether the value was written for this role, and not derived or a default. */
export function isWritten(setting: Setting | undefined): setting is Setting {
  return setting?.keySpan !== undefined;
}

type Keyed = Pick<Setting, "keySpan" | "valueSpan" | "option">;

/**
 * The name under which the user wrote a setting, for messages. It equals `keyInSource`, unless the cluster file was imported in
 * memory to check other files: `tickTime` is then ZOO_TICK_TIME if a Compose file sets it.
 */
export function writtenKey(setting: Keyed): string {
  return spellName(setting.keySpan, keyInSource(setting));
}

/**
 * The setting as code for a message, in the syntax of the user's file, and with `value` if one is given. For `tickTime` and "2s",
 * a cluster file gets "`tickTime = 2s`", and a zoo.cfg "`tickTime=2000`".
 */
export function spellWritten(setting: Keyed, value?: string): string {
  return spell(setting.keySpan, keyInSource(setting), value);
}

/** The key in the cluster file: mesosc's own name (`zk`) can differ from the daemon's (`zk_hosts`). */
export function keyInSource({ keySpan, valueSpan, option }: Keyed): string {
  // A setting that comes from a system property has no key of its own.
  return keySpan === undefined || keySpan === valueSpan ? option.name : spanText(keySpan);
}

/** The written value, or the start of the role's declaration if no value was written. */
export function settingSpan(setting: Setting | undefined, role: Role): Span {
  return (isWritten(setting) ? setting.valueSpan : undefined) ?? role.span;
}

/** A word inside a written value, or the whole value if the word does not appear literally. */
export function wordSpan(setting: Setting, role: Role, word: string): Span {
  const span = settingSpan(setting, role);
  const at = isWritten(setting) ? wordsIn(span).get(word)?.[0].index : undefined;
  return at === undefined ? span : partOf(span, at, at + word.length);
}

const wordsIn = memoize((span: Span) => groupBy(spanText(span).matchAll(/[^\s,"[\]{}=]+/g), ([word]) => word));

/** An item of a written list, or the whole value if its source has a different number of items, as a variable does. */
export function itemSpan(setting: Setting, role: Role, index: number): Span {
  const span = settingSpan(setting, role);
  const items = [...spanText(span).matchAll(/(?:"(?:[^"\\]|\\.)*"|[^\s,"[\]])+/g)];
  const isLiteral = isWritten(setting) && setting.value.kind === "list" && setting.value.items.length === items.length;
  const item = isLiteral ? items[index] : undefined;
  return item === undefined ? span : partOf(span, item.index, item.index + item[0].length);
}

/** The selector of a role, which determines the number of its members. */
export function selectorSpan(role: Role): Span {
  return role.syntax.selector?.span ?? role.span;
}

/** A key for maps and sets: equal spans have equal keys. */
export function spanKey(span: Span): string {
  return `${span.source.uri}#${span.start}-${span.end}`;
}
