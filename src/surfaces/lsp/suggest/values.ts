// Suggests values for a setting: known words, amounts, `unset`, references to a `let`, and calls such as `secret(…)`.
import { plainText, type Datum } from "../../../compiler/catalog/datum.ts";
import { summaryOfValue, type Option } from "../../../compiler/catalog/option.ts";
import { functionNames } from "../../../compiler/link/values/functions.ts";
import { canUnsetOption, canUnsetVariable } from "../../../compiler/link/values/unset.ts";
import { areaOf, daemonOf, scopeAt, type Surroundings } from "../block-context.ts";
import { isRequired } from "../../../compiler/model/conditions.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { literal, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";
import { clientValues } from "./clients.ts";
import { suggestAmounts } from "./amounts.ts";
import { suggestedIn, suggestId, wordsInside } from "./nested-values.ts";
import { takesSecret, createValueFilter } from "./valid.ts";
import { letsOf, suggestTerms } from "./declared-names.ts";
import { wordDoc } from "../../explain/language-docs.ts";
import { defaultValue } from "../../explain/defaults.ts";
import { findCursorOption } from "./cursor-option.ts";
import { listEnumValues, suggestLanguageValues, suggestVersions } from "./language-values.ts";

/** Lower ranks are listed first. */
const ranks = { likely: 0, normal: 1, let: 6, builtIn: 7 };

export function suggestValues(position: FilePosition, cursor: Cursor): Suggestions {
  const { callee, section, setting, steps } = cursor;
  if (callee !== undefined) return callee === "secret" ? ["env:", "file:"].map(suggestSecretSource) : [];
  const key = setting?.key.text ?? "";
  if (key === "observers" && section === undefined) return suggestObservers(position, cursor);
  if (steps.length === 0) return suggestWholeValue(position, cursor, key);
  return key === "ids" ? suggestId(position, cursor) : suggestNestedValue(position, cursor);
}

function suggestSecretSource(prefix: string): Suggestion {
  return { kind: "value", label: `"${prefix}…"`, snippet: `"${prefix}$0"` };
}

/** At least one server has to vote, so a term that selects all of them isn't suggested. */
function suggestObservers(position: FilePosition, { declaration }: Cursor): Suggestions {
  const servers = scopeAt(position).nodes;
  return suggestTerms(position, declaration, (nodes) => !servers.every((server) => nodes.includes(server)));
}

/** Completes `key = |`. */
function suggestWholeValue(position: FilePosition, cursor: Cursor, key: string): Suggestions {
  const { section, declaration, word } = cursor;
  const option = findCursorOption(position, cursor);
  const isValid = createValueFilter(position, cursor, option);
  const words = suggestWords(position, cursor);
  const amounts = suggestAmounts(word, option, isValid);
  // A default can be in both lists. Once the user has started typing, the amount replaces the word.
  const literals = word.start === word.end ? [...words, ...amounts] : [...amounts, ...words];

  const isClient = declaration?.kind === "client";
  const isVersion = section?.key.text === "versions" || (key === "version" && !isClient);
  // `uses` also takes a list of its words.
  const isEnum = section === undefined && key !== "uses" && listEnumValues(key, position, declaration).length > 0;
  const acceptsLet = isVersion || isEnum ? (value: Datum) => isAmongWords(value, words) : isValid;
  const acceptsUnset = canUnset(position, cursor) && !isRequiredInScope(position, option);
  const acceptsCalls = !isClient && !isVersion && key !== "ids" && takesFreeText(option);
  return [
    ...firstOfEach(literals, ({ label }) => label),
    ...(acceptsUnset ? [suggestBuiltIn("unset")] : []),
    ...suggestLets(position, cursor, acceptsLet),
    ...(acceptsCalls ? suggestCalls(cursor, option) : []),
  ];
}

/** Completes `key = [|]` and `key = { name: | }`. If any words are known there, no other value is suggested. */
function suggestNestedValue(position: FilePosition, cursor: Cursor): Suggestions {
  const words = firstOfEach(suggestWords(position, cursor), ({ label }) => label);
  if (words.length === 0)
    return [...suggestLets(position, cursor, () => true), ...suggestCalls(cursor, findCursorOption(position, cursor))];
  const hasOnlyWords = (value: Datum): boolean =>
    value.kind === "list" ? value.items.every(hasOnlyWords) : isAmongWords(value, words);
  return [...words, ...suggestLets(position, cursor, hasOnlyWords)];
}

function isAmongWords(value: Datum, words: Suggestions): boolean {
  return words.some(({ label }) => label === plainText(value));
}

/** Completes the address after `at`. A client can also run on the cluster's own nodes. */
export function suggestAddresses(position: FilePosition, cursor: Cursor): Suggestions {
  const hosts = cursor.declaration?.kind === "client" ? suggestTerms(position, cursor.declaration) : [];
  return [...hosts, ...suggestLets(position, cursor, ({ kind }) => kind !== "secret"), suggestBuiltIn("json")];
}

/** Suggests the known values of an option, or of the list item or map entry at the cursor. */
export function suggestWords(position: FilePosition, cursor: Cursor): Suggestions {
  const { setting, steps, section, declaration } = cursor;
  const key = setting?.key.text;
  if (key === undefined || cursor.expected !== "value" || cursor.callee !== undefined) return [];
  if (section?.key.text === "versions") return suggestVersions(key, position);
  if (declaration?.kind === "client" && key === "uses") return clientValues(key, position, declaration);
  const option = findCursorOption(position, cursor);
  if (steps.length > 0) return option === undefined ? [] : wordsInside(option, steps, position, cursor);

  const languageValues = section === undefined ? suggestLanguageValues(key, position, declaration) : [];
  if (option === undefined) return languageValues;
  const optionValues = suggestOptionValues(option, findDefault(position, cursor, option));
  const isValid = createValueFilter(position, cursor, option);
  return [...languageValues, ...optionValues].filter(({ label }) => {
    const value = { text: label.replaceAll('"', ""), span: cursor.word };
    return isValid({ kind: "word", ...value }) || isValid({ kind: "string", ...value });
  });
}

function findDefault({ analysis }: FilePosition, { declaration, section }: Cursor, option: Option): string | undefined {
  const target = daemonOf(analysis, declaration)?.target;
  const isDaemonOption = section === undefined && target?.options.has(option.name) === true;
  const value = isDaemonOption ? defaultValue(target, option) : option.default;
  return value === undefined ? undefined : String(value);
}

const needsNoQuotes = /^[A-Za-z0-9_.%+-]+$/;

/** Suggests the values that the option's data lists, and its default. */
function suggestOptionValues(option: Option, defaultText: string | undefined): Suggestions {
  const isBoolean = option.type === "boolean";
  // A boolean is usually written to change its default.
  const likelyBoolean = defaultText === "true" ? "false" : "true";
  const values = option.values ?? (isBoolean ? ["true", "false"] : []);
  const enumerated = values.map((value): Suggestion => ({
    kind: "value",
    label: value || '""',
    detail: value === defaultText ? "default" : summaryOfValue(option.facts, value),
    rank: isBoolean && value === likelyBoolean ? ranks.likely : ranks.normal,
  }));
  const known = [...enumerated, ...suggestedIn(option)];
  if (defaultText === undefined || defaultText === "" || known.some(({ label }) => label === defaultText)) return known;
  const snippet = literal(needsNoQuotes.test(defaultText) ? defaultText : JSON.stringify(defaultText));
  return [...known, { kind: "value", label: defaultText, snippet, detail: "default" }];
}

/** Whether `unset` has its special meaning as the value of the setting. */
export function canUnset({ analysis }: FilePosition, { declaration, section, setting }: Surroundings): boolean {
  const target = daemonOf(analysis, declaration)?.target;
  if (target === undefined || setting === undefined) return false;
  if (section === undefined) return canUnsetOption(setting.key.text, target);
  return areaOf(section) === "environment" && canUnsetVariable(setting.key.text, target, analysis.targets);
}

function isRequiredInScope(position: FilePosition, option: Option | undefined): boolean {
  return option !== undefined && scopeAt(position).members.some((member) => isRequired(option, member));
}

export function suggestLets(
  position: FilePosition,
  { declaration }: Cursor,
  accepts: (value: Datum) => boolean,
): Suggestions {
  return letsOf(position, declaration, accepts).map((each) => ({ ...each, label: `$${each.label}`, rank: ranks.let }));
}

const textTypes = ["string", "path", "url", "json", "credentials", "list", "attributes"];

/** Whether a call makes sense as the value. A setting of unknown type can take anything. */
function takesFreeText(option: Option | undefined): boolean {
  return option === undefined || (option.values === undefined && textTypes.includes(option.type));
}

function suggestCalls({ section }: Cursor, option: Option | undefined): Suggestions {
  const area = areaOf(section);
  // Of the systemd directives, only the commands, which are lists, take secrets.
  const forbidsSecrets = area === "resources" || (area === "service" && option?.type !== "list");
  if (forbidsSecrets || !takesSecret(option)) return [suggestBuiltIn("json")];
  const isPassword = option?.facts.sensitive === true || section?.key.text.endsWith("users") === true;
  return functionNames.map((name) =>
    suggestBuiltIn(name, isPassword && name === "secret" ? ranks.likely : ranks.builtIn),
  );
}

/** Suggests `unset` or a function, with its documentation. */
function suggestBuiltIn(label: string, rank = ranks.builtIn): Suggestion {
  const { kind, form: detail, summary: documentation, snippet = label } = wordDoc(label) ?? {};
  return { kind: "value", label, detail, documentation, snippet, rank, ...(kind === "function" && { isCall: true }) };
}
