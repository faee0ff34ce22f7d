// Completions for values.
import { plainText, type Datum } from "../../../compiler/catalog/datum.ts";
import { optionIn, type Option } from "../../../compiler/catalog/option.ts";
import { compareVersions } from "../../../compiler/catalog/version.ts";
import {
  clientOptions,
  isBuiltInSection,
  languageSetting,
  levelNames,
  sectionOptions,
} from "../../../compiler/link/values/language-settings.ts";
import { functionNames } from "../../../compiler/link/values/functions.ts";
import { canUnsetOption, canUnsetVariable } from "../../../compiler/link/values/unset.ts";
import { isAlias } from "../../../compiler/link/roles/ensembles.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { areaOf, settingScopeOf, daemonOf, roleOf, scopeAt, variablesOf, type Surroundings } from "../block-context.ts";
import { isRequired } from "../../../compiler/model/conditions.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { Platform } from "../../../compiler/targets/facts/platform-facts.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import type { DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { inSequence, literal, rankIn, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";
import { clientValues } from "./clients.ts";
import { suggestAmounts } from "./amounts.ts";
import { suggestedIn, suggestId, wordsInside } from "./nested-values.ts";
import { takesSecret, valueFilter } from "./valid.ts";
import { declarationsOf, letsOf, suggestEnsembles, suggestTerms } from "./declared-names.ts";
import { wordDoc } from "../../explain/language-docs.ts";
import { defaultValue } from "../../explain/defaults.ts";

export function suggestValues(position: FilePosition, cursor: Cursor): Suggestions {
  const { callee, section, setting, steps, declaration } = cursor;
  if (callee !== undefined) return callee === "secret" ? [quoted("env:"), quoted("file:")] : [];
  const key = setting?.key.text ?? "";
  if (key === "observers" && section === undefined) {
    // At least one server has to vote.
    const servers = scopeAt(position).nodes;
    return suggestTerms(position, declaration, (nodes) => !servers.every((server) => nodes.includes(server)));
  }
  if (key === "ids" && steps.length > 0) return suggestId(position, cursor);
  const words = suggestWords(position, cursor);
  const option = optionAt(position, cursor);
  const isWhole = steps.length === 0;
  const isVersion = section?.key.text === "versions" || (key === "version" && declaration?.kind !== "client");
  const isListed = isWhole
    ? isVersion || (section === undefined && listedWords(key, position, declaration).length > 0 && key !== "uses")
    : words.length > 0;
  const fitsType = isWhole ? valueFilter(position, cursor, option) : () => true;
  const isWord = (value: Datum): boolean =>
    value.kind === "list"
      ? !isWhole && value.items.every(isWord)
      : words.some(({ label }) => label === plainText(value));
  const amounts = isWhole ? suggestAmounts(cursor.word, option, fitsType) : [];
  const isText = key !== "ids" && declaration?.kind !== "client" && (option === undefined || takesText(option));
  return [
    ...firstOfEach(
      cursor.word.start === cursor.word.end ? [...words, ...amounts] : [...amounts, ...words],
      ({ label }) => label,
    ),
    ...(isWhole && canUnset(position, cursor) && !isNeeded(position, option) ? [suggestWord("unset")] : []),
    ...suggestVariables(position, cursor, isListed ? isWord : fitsType),
    ...((isWhole ? isText && !isVersion : !isListed) ? suggestCalls(cursor, option) : []),
  ];
}

function suggestCalls({ section }: Cursor, option: Option | undefined): Suggestions {
  const isPassword = option?.facts.sensitive === true || section?.key.text.endsWith("users") === true;
  const area = areaOf(section);
  // Of the systemd directives, only the commands, which are lists, take secrets.
  const isPlain = area === "resources" || (area === "service" && option?.type !== "list");
  if (isPlain || !takesSecret(option)) return calls.filter(({ label }) => label === "json");
  return calls.map((call) => (isPassword && call.label === "secret" ? { ...call, rank: 0 } : call));
}

/** A client can run on the cluster's own nodes. */
export function suggestAddresses(position: FilePosition, cursor: Cursor): Suggestions {
  const hosts = cursor.declaration?.kind === "client" ? suggestTerms(position, cursor.declaration) : [];
  return [...hosts, ...suggestVariables(position, cursor, ({ kind }) => kind !== "secret"), suggestWord("json")];
}

function suggestVariables(
  position: FilePosition,
  { declaration }: Cursor,
  accepts: (value: Datum) => boolean,
): Suggestions {
  return letsOf(position, declaration, accepts).map((each) => ({ ...each, label: `$${each.label}`, rank: 6 }));
}

/** Whether `unset` has its special meaning as the value of the setting. */
export function canUnset({ analysis }: FilePosition, { declaration, section, setting }: Surroundings): boolean {
  const target = daemonOf(analysis, declaration)?.target;
  if (target === undefined || setting === undefined) return false;
  if (section === undefined) return canUnsetOption(setting.key.text, target);
  return areaOf(section) === "environment" && canUnsetVariable(setting.key.text, target, analysis.targets);
}

function isNeeded(position: FilePosition, option: Option | undefined): boolean {
  return option !== undefined && scopeAt(position).members.some((member) => isRequired(option, member));
}

/** The known values of an option, or of the list item or map entry at the cursor. */
export function suggestWords(position: FilePosition, cursor: Cursor): Suggestions {
  const { setting, steps, section, declaration } = cursor;
  const key = setting?.key.text;
  if (key === undefined || cursor.expected !== "value" || cursor.callee !== undefined) return [];
  if (section?.key.text === "versions") return versionsOf(key, position);
  const option = optionAt(position, cursor);
  if (declaration?.kind === "client" && key === "uses") return clientValues(key, position, declaration);
  if (steps.length > 0) return option === undefined ? [] : wordsInside(option, steps, position, cursor);
  const own = section === undefined ? languageValues(key, position, declaration) : [];
  if (option === undefined) return own;
  const target = daemonOf(position.analysis, declaration)?.target;
  const isDaemonOption = section === undefined && target?.options.has(option.name) === true;
  const accepts = valueFilter(position, cursor, option);
  const usual = isDaemonOption ? defaultValue(target, option) : option.default;
  return [...own, ...wordsOf(option, usual)].filter(({ label: text }) =>
    (["word", "string"] as const).some((kind) => accepts({ kind, text: text.replaceAll('"', ""), span: cursor.word })),
  );
}

/** Whether `secret(…)` and `file(…)` make sense as the value. */
function takesText({ type, values }: Option): boolean {
  return values === undefined && ["string", "path", "url", "json", "credentials", "list", "attributes"].includes(type);
}

/** Values of mesosc's own settings that come from the targets. */
export function languageValues(
  key: string,
  position: FilePosition,
  declaration: DeclarationSyntax | undefined,
): Suggestions {
  if (declaration?.kind === "client") return clientValues(key, position, declaration);
  const { targets } = position.analysis;
  const word = (label: string, detail: string): Suggestion => ({ kind: "value", label, detail });
  const role = roleOf(position.analysis, declaration);
  const active = daemonOf(position.analysis, declaration);
  switch (key) {
    case "os":
      return newestFirst(targets).map(({ name, title, defaultInit }, index) => ({
        ...word(name, `${title}, ${defaultInit}`),
        rank: inSequence(index),
      }));
    case "init":
      return [...targets.inits.values()].map(({ name }) => word(name, `init system${platformsOf(name, targets)}`));
    case "packaging": {
      const daemons = active === undefined ? [...targets.daemons.values()] : [active.target];
      const names = new Map<string, string[]>();
      for (const { title, packagings } of daemons)
        for (const name of Object.keys(packagings)) names.set(name, [...(names.get(name) ?? []), title]);
      const common = [...daemons.flatMap(({ defaultPackaging }) => Object.values(defaultPackaging)), "container"];
      return [...names].map(([name, titles]) => ({ ...word(name, titles.join(", ")), rank: rankIn(common, name) }));
    }
    case "version":
      return active === undefined ? [] : versionsOf(active.target.program, position);
    case "zk":
      return suggestEnsembles(
        position,
        declaration?.kind === "masters" ? "/mesos" : `/${role?.name ?? "name"}`,
        "usual",
      );
    case "alias_of":
      return declarationsOf(position.analysis).flatMap((other) =>
        other.kind === "ensemble" && other !== declaration && other.name !== undefined && !isAlias(other)
          ? [{ kind: "ensemble", label: other.name.text, detail: `ensemble ${other.name.text}` }]
          : [],
      );
    case "master":
      return suggestEnsembles(position, "/mesos", "other");
    default:
      return [];
  }
}

/** The kernel version is the only measure of age that all distributions share. */
function newestFirst({ platforms }: Targets): readonly Platform[] {
  return [...platforms.values()].sort(({ kernel: left }, { kernel: right }) => {
    // Only custom platforms lack a kernel version, and they come first.
    if (left === undefined || right === undefined) return Number(right === undefined) - Number(left === undefined);
    return compareVersions(right, left);
  });
}

/** The platforms that use an init system by default: ` of Debian 8, Debian 9, …`. */
function platformsOf(init: string, { platforms }: Targets): string {
  const users = [...platforms.values()].filter(({ defaultInit }) => defaultInit === init);
  const titles = [...new Set(users.map(({ title }) => title))];
  const shown = titles.length > 3 ? [...titles.slice(0, 3), "…"] : titles;
  return shown.length === 0 ? "" : ` of ${shown.join(", ")}`;
}

/** The values of an enumerated setting. Excludes ensembles and versions. */
export function listedWords(
  key: string,
  position: FilePosition,
  declaration: DeclarationSyntax | undefined,
): readonly string[] {
  if (key === "version" || key === "zk" || key === "master") return [];
  return languageValues(key, position, declaration).map(({ label }) => label);
}

/** Newest first. */
function versionsOf(daemon: string, { analysis }: FilePosition): Suggestions {
  const target = [...analysis.targets.daemons.values()].find((candidate) => candidate.program === daemon);
  if (target === undefined) return [];
  return [...target.releases]
    .sort(compareVersions)
    .reverse()
    .map((label) => ({ kind: "version", label, detail: label === target.defaultRelease ? "default" : undefined }));
}

/** The option whose value is at the cursor. */
export function optionAt(position: FilePosition, { setting, section, declaration }: Cursor): Option | undefined {
  const key = setting?.key.text;
  if (key === undefined) return undefined;
  if (declaration?.kind === "client") return clientOptions.get(key);
  const area = areaOf(section);
  if (isBuiltInSection(area)) return sectionOptions[area].get(key);
  const active = daemonOf(position.analysis, declaration);
  if (area === "environment" && active !== undefined) {
    return variablesOf(position.analysis, active).find(({ option }) => option.name === key)?.option;
  }
  if (section !== undefined) return undefined;
  // Mesos has its own option `version`, and Chronos has `user`.
  const isShadowed = levelNames.includes(key);
  const option = active === undefined || isShadowed ? undefined : findOption(active.target, active.version, key);
  const at = settingScopeOf(declaration);
  const language = at === undefined ? undefined : languageSetting(key, at);
  return option ?? (language === undefined ? undefined : optionIn(language.facts, "0"));
}

/** The separator of a list that is written as one string; undefined for other values. */
export function separatorAt(position: FilePosition, cursor: Cursor): string | undefined {
  const option = optionAt(position, cursor);
  return option?.type === "list" && cursor.steps.length === 0 ? (option.separator ?? ",") : undefined;
}

/** The known values, and the default. A boolean is usually written to change its default. */
function wordsOf(option: Option, value: string | number | boolean | undefined): Suggestions {
  const isBoolean = option.type === "boolean";
  const words = option.values ?? (isBoolean ? ["true", "false"] : []);
  const usual = value === undefined ? undefined : String(value);
  const listed = words.map((label): Suggestion => {
    const rank = isBoolean && label === (usual === "true" ? "false" : "true") ? 0 : 1;
    const detail = label === usual ? "default" : undefined;
    return { kind: "value", label: label || '""', detail, rank };
  });
  const known = [...listed, ...suggestedIn(option)];
  if (usual === undefined || usual === "" || known.some(({ label }) => label === usual)) return known;
  const isWord = /^[A-Za-z0-9_.%+-]+$/.test(usual);
  const snippet = literal(isWord ? usual : JSON.stringify(usual));
  return [...known, { kind: "value", label: usual, snippet, detail: "default" }];
}

const calls: Suggestions = functionNames.map(suggestWord);

function suggestWord(label: string): Suggestion {
  const { kind, form: detail, summary: documentation, snippet = label } = wordDoc(label) ?? {};
  return {
    kind: "value",
    label,
    detail,
    documentation,
    snippet,
    ...(kind === "function" && { isCall: true }),
    rank: 7,
  };
}

function quoted(start: string): Suggestion {
  return { kind: "value", label: `"${start}…"`, snippet: `"${start}$0"` };
}
