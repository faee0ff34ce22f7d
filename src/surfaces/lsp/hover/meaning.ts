// Explains the value of a setting: what it amounts to, what it replaces, and where it is overridden.
//
// For `tickTime = 4s` in an `on z1` block, the lines include "`initLimit` equals 40 s (10 × `tickTime` of 4 s)", and "overrides
// `3s` from …" if the ensemble has that value.
import type { Option } from "../../../compiler/catalog/option.ts";
import { printSize } from "../../../compiler/catalog/types/amount.ts";
import { entryForVersion } from "../../../compiler/catalog/version.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { formatPosition } from "../../../compiler/generate/describe-origin.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { levelNames } from "../../../compiler/link/values/language-settings.ts";
import type { Member, Setting } from "../../../compiler/model/cluster.ts";
import { effectiveText, optionOf } from "../../../compiler/model/member-settings.ts";
import { optionsWith } from "../../../compiler/model/option-relations.ts";
import { durationOf, formatTime } from "../../../compiler/model/timing.ts";
import { isRole, type SectionSyntax, type SettingSyntax, type Syntax } from "../../../compiler/syntax/syntax.ts";
import { isWithin, spanText } from "../../../compiler/text/source.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isRelatedToPasswords, maskPasswords } from "../../../support/plain-passwords.ts";
import { changedBy, counterparts, historyOf, isBlockItem, itemsIn } from "../amended-items.ts";
import { areaOf, roleOf, scopeAt, type BlockContext } from "../block-context.ts";
import { evaluate } from "../evaluate.ts";
import { formatDatum } from "./evaluated.ts";
import type { FilePosition } from "../session.ts";
import { declarationsOf } from "../suggest/declared-names.ts";
import { inlineCode, shownText } from "./cluster-cards.ts";
import { codeSpan } from "../../../support/markdown.ts";

/**
 * The model's setting for the one at the cursor, on the first member that gets its value from this line, or else on the first
 * member. `overrides` has the members that get their value from a different line.
 */
export function settingAt(position: FilePosition, { declaration, section, setting }: BlockContext) {
  if (setting === undefined || roleOf(position.analysis, declaration) === undefined) return undefined;
  const area = areaOf(section);
  const all = scopeAt(position).members.flatMap((member) => {
    const settings = settingsIn(member, area);
    // The key may be an alias.
    const own = settings?.get(setting.key.text) ?? settings?.values().find(isHere);
    return own === undefined ? [] : { member, setting: own };
  });
  const [first] = all;
  function isHere({ keySpan }: Setting): boolean {
    return keySpan !== undefined && setting !== undefined && isWithin(keySpan, setting.span);
  }
  return (
    first && {
      ...(all.find((each) => isHere(each.setting)) ?? first),
      overrides: all.filter((each) => !isHere(each.setting)),
    }
  );
}

function settingsIn(member: Member, area: string | undefined): ReadonlyMap<string, Setting> | undefined {
  if (area === undefined) return member.settings;
  if (area === "service" || area === "jvm" || area === "kerberos") return member[area];
  return area === "backup" || area === "software" ? member[area]?.written : undefined;
}

/** A Markdown list. Empty if the source says it all. */
export function meaningOf(position: FilePosition, context: BlockContext): string {
  const found = settingAt(position, context);
  const replaced = replacedBy(position, context);
  const source = context.setting?.value && spanText(context.setting.value.span);
  const amounts = found === undefined ? [] : [...amountOf(found.setting, found.member)];
  const lines = amounts.filter((line) => line.replaceAll(" ", "") !== `equals${source}`);
  if (replaced !== undefined) {
    const value = inheritedText(position, replaced, context.section);
    lines.push(
      `overrides ${value === undefined ? "the value" : inlineCode(value)} from ${codeSpan(formatPosition(replaced.span))}`,
    );
  }
  for (const same of groupBy(found?.overrides ?? [], ({ setting }) => setting.keySpan).values()) {
    const [{ setting }] = same;
    if (setting.keySpan === undefined) continue;
    const nodes = formatList(same.map(({ member }) => member.node.name));
    lines.push(`overridden on ${nodes} by ${shownText(setting)} from ${codeSpan(formatPosition(setting.keySpan))}`);
  }
  return lines.map((line) => `- ${line}`).join("\n");
}

/** The value of an outer setting, with variables resolved. Undefined if it could be a password. */
export function inheritedText(
  position: FilePosition,
  { key, value }: SettingSyntax,
  section: SectionSyntax | undefined,
): string | undefined {
  const { members, nodes } = scopeAt(position);
  const isSensitive = members[0]?.role.target.options.get(key.text)?.sensitive === true;
  if (isSensitive || section?.key.text.endsWith("users") === true || isRelatedToPasswords(key.text)) return undefined;
  const datum = value && evaluate(position.analysis, value, nodes[0]);
  return datum && maskPasswords(formatDatum(datum), key.text);
}

/** What a number amounts to, and the durations that are multiples of it. */
function* amountOf(setting: Setting, member: Member): Iterable<string> {
  const { option, text, secret } = setting;
  if (secret !== undefined) return;
  const special = text === "0" ? option.zero : text === "-1" ? option.minusOne : undefined;
  const amount = quantityOf(setting, member);
  if (special !== undefined) yield `${codeSpan(text)} ${special}`;
  else if (amount !== undefined) yield equation(amount);
  for (const { name, period } of optionsWith(member.role.target, "period")) {
    const other = period === option.name ? optionOf(member, name) : undefined;
    const multiple = other && productOf(other, member);
    if (multiple !== undefined) yield `${codeSpan(name)} ${equation(multiple)}`;
  }
}

interface Quantity {
  /** With its unit: `20 s`. */
  readonly text: string;
  /** The factors, if it is a product: `10 × tickTime of 2 s`. */
  readonly factors?: string;
}

function equation({ text, factors }: Quantity): string {
  return factors === undefined ? `equals ${text}` : `equals ${text} (${factors})`;
}

/** The duration or size that a setting's number stands for. */
export function quantityOf({ option, value, text }: Setting, member: Member): Quantity | undefined {
  const product = productOf(option, member);
  if (product !== undefined || !/^\d+$/.test(text)) return product;
  if (value.kind === "duration") return { text: formatTime(value.milliseconds) };
  // With this unit, the size is printed like `2MB`, and not as the option's plain number.
  return value.kind === "size" ? { text: printSize(value.bytes, { ...option, unit: "mesos" }) } : undefined;
}

/** The duration of an option that counts the periods of another one. */
function productOf({ name, type, unit, facts, version }: Option, member: Member): Quantity | undefined {
  if (facts.period === undefined || member.invalidOptions.has(name)) return undefined;
  const isCount = type === "integer" || unit === "ticks";
  // A duration such as `maxSessionTimeout` isn't a count, but its default is one: 20 `periods` of `tickTime`.
  const byDefault = member.settings.has(name) ? undefined : entryForVersion(facts.default ?? [], version)?.periods;
  const count = isCount ? Number(effectiveText(member, name)) : byDefault;
  const period = durationOf(member, facts.period);
  if (count === undefined || !(count > 0) || period === undefined) return undefined;
  return { text: formatTime(count * period), factors: `${count} × ${codeSpan(facts.period)} of ${formatTime(period)}` };
}

/** The setting that would apply without this one: in an amended declaration, an outer block, a node or the cluster. */
function replacedBy(position: FilePosition, { declaration, path, setting }: BlockContext): SettingSyntax | undefined {
  const { analysis } = position;
  if (setting === undefined) return undefined;
  // For `on z1 { jvm { heap = 2GB } }`, these are `on z1`, `jvm` and `heap`. `counterparts` follows their keys in other
  // declarations. The candidates are collected from the nearest to the farthest.
  const items = path.filter(isBlockItem);
  const history = historyOf(analysis, declaration);
  // 1. The same place in the earlier declarations that this one amends. `history` has this one and the later ones too.
  const candidates: Syntax[] = counterparts(changedBy(analysis, declaration), items).toReversed();
  // 2. The same keys outside the `on` blocks, which are left out from the innermost one: `jvm { heap }` in the role itself.
  const overrides = items.filter(({ kind }) => kind === "narrowing");
  for (let depth = overrides.length - 1; depth >= 0; depth--)
    candidates.push(
      ...counterparts(history, [...items.slice(0, depth), ...items.slice(overrides.length)]).toReversed(),
    );
  // 3. The node, and then the cluster. A role inherits only a few top-level settings from them, such as `init`.
  const isInSection = items.length !== overrides.length + 1;
  const isInheritedByRoles = levelNames.includes(setting.key.text) && !isInSection;
  // A role's `version` replaces its daemon's entry in `versions { }`.
  const program = setting.key.text === "version" ? roleOf(analysis, declaration)?.target.program : undefined;
  const [node] = scopeAt(position).nodes;
  for (const kind of ["node", "cluster"] as const) {
    const inheritsFromKind = isRole(declaration)
      ? isInheritedByRoles
      : declaration.kind === "node" && kind === "cluster";
    const outer = declarationsOf(analysis).filter(
      (each) =>
        inheritsFromKind &&
        each.kind === kind &&
        (kind === "cluster" || (node !== undefined && isWithin(node.span, each.span))),
    );
    const versions = outer.flatMap(itemsIn).filter((item) => keyOf(item) === "versions");
    candidates.push(...versions.flatMap(itemsIn).filter((item) => keyOf(item) === program));
    candidates.push(...counterparts(outer, items.slice(overrides.length)));
  }
  const [nearest] = candidates;
  return nearest?.kind === "setting" ? nearest : undefined;
}
