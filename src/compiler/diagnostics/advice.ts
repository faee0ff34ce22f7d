// Help that names settings or versions. Its text is rendered from the changes that it recommends, which tests apply.
import type { Key } from "../text/existing-files.ts";
import type { Span } from "../text/source.ts";
import { existingFilesAt, spell, type Located } from "./spell.ts";

/** The declaration that a setting belongs to. A `Role` is an owner. */
export interface Owner {
  readonly kind: "cluster" | "node" | "ensemble" | "masters" | "agents" | "framework" | "client";
  readonly name: string;
  /** Its declaration, which determines how its settings are spelled. */
  readonly span?: Span;
}

/** A file has one cluster, so its name is not needed. */
export const clusterOwner: Owner = { kind: "cluster", name: "" };

/** One setting of one declaration, independent of where and how the cluster file sets it. */
export interface Change {
  readonly owner: Owner;
  /** Such as `jvm`, or `on z3`. */
  readonly section: string | undefined;
  /** For the addresses of a client, `at`. */
  readonly key: string;
  /** In the syntax of cluster files. Undefined if the setting is to be removed. */
  readonly value: string | undefined;
  /** Set if the value only illustrates one that the user has to supply, such as a network. No quick fix writes it. */
  readonly isExample?: true;
}

/** Changes that together resolve a diagnostic. */
export type Remedy = readonly Change[];

export interface Advice {
  /** Undefined if the user's files have no such setting. Advice that requires it is omitted too. */
  readonly text: string | undefined;
  /** Alternatives, each of which is sufficient. */
  readonly remedies: readonly Remedy[];
  /** Set by `removeUnderlined`. Combined advice omits it, because the diagnostic may have moved, as to an amendment. */
  readonly removes?: Removable;
}

/** The construct that contains a diagnostic's span. A section counts as a setting. */
export type Removable = "setting" | "list item" | "declaration" | "comment";

/** What to do. A string is for advice that isn't a change of settings, or that needs a value that only the user has. */
export type Help = string | Advice;

/** Advice about the language, or about what mesosc generates. It is omitted for a daemon's own files. */
export function forClusterFiles(at: Located, help: Help): Advice {
  return { text: existingFilesAt(at) === undefined ? helpText(help) : undefined, remedies: remediesOf(help) };
}

/** Sets a value. Reads as `key = value` or `section { key = value }`. */
export function assignment(owner: Owner, key: Key, value: string): Advice {
  const text = canSpell(owner, key) ? spell(owner, key, value) : undefined;
  return { text, remedies: [[changeOf(owner, key, value)]] };
}

/** Sets several values. Reads as `a = 1  b = 2`. */
export function assignments(owner: Owner, settings: readonly (readonly [key: string, value: string])[]): Advice {
  if (existingFilesAt(owner) !== undefined)
    return together(settings.map(([key, value]) => assignment(owner, key, value)));
  return {
    text: `\`${settings.map(([key, value]) => `${key} = ${value}`).join("  ")}\``,
    remedies: [settings.map(([key, value]) => changeOf(owner, key, value))],
  };
}

/** The same change in several declarations. Reads as the change of the first one. */
export function onEach<Item>(items: readonly Item[], adviceFor: (item: Item) => Advice): Advice {
  const parts = items.map(adviceFor);
  return { text: parts.length === 0 ? "" : parts[0]?.text, remedies: combine(parts) };
}

/** Marks the values as examples. The sentence around the advice has to say so too. */
export function asExample({ text, remedies }: Advice): Advice {
  return { text, remedies: remedies.map((remedy) => remedy.map((change) => ({ ...change, isExample: true }))) };
}

/** Declares a client at example addresses. Reads as `client NAME at ADDRESSES { key = value }`. */
export function clientDeclaration(name: string, addresses: string, key: string, value: string): Advice {
  const owner: Owner = { kind: "client", name };
  const at = asExample(newValue(owner, "at", addresses));
  return advise`\`client ${name} at ${at} { ${key} = ${newValue(owner, key, value)} }\``;
}

/** Sets a value. Reads as the value alone, as in "upgrade to 3.9.7". */
export function newValue(owner: Owner, key: Key, value: string): Advice {
  return { text: value, remedies: [[changeOf(owner, key, value)]] };
}

/** Removes a setting. Reads as "remove `key`", or with another name for the setting, such as "it". */
export function removal(owner: Owner, key: Key, name?: string): Advice {
  const text = canSpell(owner, key) ? `remove ${name ?? spell(owner, key)}` : undefined;
  return { text, remedies: [[changeOf(owner, key, undefined)]] };
}

/** Removes the construct that the diagnostic underlines. Editors derive the edit when a quick fix is requested. */
export function removeUnderlined(removes: Removable, text = "remove it"): Advice {
  return { text, remedies: [], removes };
}

/** Appends a remark after a semicolon, and keeps the changes that the help names. */
export function withRemark(help: Help, remark: string): Help {
  return typeof help === "string" ? `${help}; ${remark}` : { ...help, text: help.text && `${help.text}; ${remark}` };
}

/** Changes that are all required, with a sentence that doesn't quote them. */
export function describedAs(text: string, parts: readonly Advice[]): Advice {
  return { text, remedies: combine(parts) };
}

/** A sentence whose changes are all required: advise`set ${assignment(role, "user", "root")} first`. */
export function advise(strings: TemplateStringsArray, ...parts: readonly (Help | undefined)[]): Advice {
  const text = strings.map((string, index) => string + (helpText(parts[index]) ?? "")).join("");
  return { text: parts.some(isOmitted) ? undefined : text, remedies: combine(parts) };
}

/** A list of changes that are all required. */
export function together(parts: readonly Help[], separator = " and "): Advice {
  return { text: parts.some(isOmitted) ? undefined : parts.map(helpText).join(separator), remedies: combine(parts) };
}

/** A list of alternatives, without those that are absent. Undefined if all are. */
export function either(alternatives: readonly (Help | false | undefined)[], separator = ", or "): Advice | undefined {
  const present = alternatives
    .filter((each) => each !== false && each !== undefined)
    .filter((each) => !isOmitted(each));
  if (present.length === 0) return undefined;
  return { text: present.map(helpText).join(separator), remedies: present.flatMap(remediesOf) };
}

export function helpText(help: Help | undefined): string | undefined {
  return typeof help === "object" ? help.text : help;
}

export function remediesOf(help: Help | undefined): readonly Remedy[] {
  return typeof help === "object" ? help.remedies : [];
}

export function removedBy(help: Help | undefined): Removable | undefined {
  return typeof help === "object" ? help.removes : undefined;
}

/** Every combination of one remedy from each part that has any. */
function combine(parts: readonly (Help | undefined)[]): readonly Remedy[] {
  const [first = [], ...others] = parts.map(remediesOf).filter((remedies) => remedies.length > 0);
  let combinations = first;
  for (const remedies of others)
    combinations = combinations.flatMap((earlier) => remedies.map((remedy) => [...earlier, ...remedy]));
  return combinations;
}

function changeOf({ kind, name }: Owner, path: Key, value: string | undefined): Change {
  const [section, key] = typeof path === "string" ? [undefined, path] : path;
  return { owner: { kind, name }, section, key, value };
}

function canSpell(owner: Owner, key: Key): boolean {
  const files = existingFilesAt(owner);
  return files === undefined || files.name(key) !== undefined;
}

function isOmitted(help: Help | undefined): boolean {
  return typeof help === "object" && help.text === undefined;
}
