// Reports the values that a daemon rejects or misreads, and suggests the value that the user probably intended.
import { wrongType } from "../../compiler/catalog/codes.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import numberUnsupported from "../../compiler/checks/options/number-unsupported.ts";
import { replaceText, type Diagnostic, type Fix } from "../../compiler/diagnostics/code.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import { listServers } from "../../compiler/record/server-line.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { isJavaLong } from "../hosts/cleaned-text.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import { findFailingVersions, possibleVersionsOf } from "./failing-versions.ts";
import { finding } from "./finding.ts";
import { moveComment } from "./line-fixes.ts";
import { locateOptionOrDaemon, locateOptionPart, type Place, type CheckedDaemon } from "./locate.ts";
import { isParsedKey, optionNamed } from "./options.ts";
import { convertAmount, howToSet, spellName } from "./spelling.ts";
import {
  providerClassOption,
  readByType,
  readOptionValue,
  sizeWithUnit,
  stripDecoration,
  trailingComment,
  usesJavaProperties,
  type ValueInterpretation,
} from "./values.ts";

interface InvalidValue extends Extract<ValueInterpretation, { kind: "invalid" }> {
  readonly name: string;
  readonly text: string;
  readonly option: Option;
}

export function* reportInvalidValues(checkedDaemon: CheckedDaemon, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  const { daemon } = checkedDaemon;
  for (const [name, { text = "", traced }] of daemon.options) {
    // A derived value, such as the client port in a server line, is checked with its source.
    if (traced === undefined) continue;
    const reading = readOptionValue(daemon, name);
    if (reading?.kind !== "invalid") continue;
    const option = optionNamed(daemon, name);
    if (option !== undefined) yield* reportValue(checkedDaemon, { ...reading, name, text, option }, versionMatrix);
  }
}

const whitespace = /\s+/g;
const openingQuote = /^["']/;

const intervalWithUnit = /^([+-]?\d+)(ms|MS|[smhdSMHD])$/;
const unitsPerHour: Readonly<Record<string, number>> = { ms: 3_600_000, s: 3600, m: 60, h: 1, d: 1 / 24 };

/** 720 for `autopurge.purgeInterval=30d`. Undefined for other options, and for a text that no version reads as an interval. */
function readHoursWithUnit({ name, text }: InvalidValue): number | undefined {
  const [, amount, unit = ""] = intervalWithUnit.exec(text.trim()) ?? [];
  const isValid = name === "autopurge.purgeInterval" && Math.abs(Number(amount)) < 2 ** 31;
  return isValid ? Number(amount) / (unitsPerHour[unit.toLowerCase()] ?? 1) : undefined;
}

/** The compiler's check of the range only gets plain numbers. */
function* reportLongInterval(
  checkedDaemon: CheckedDaemon,
  { name, text }: InvalidValue,
  hours: number,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  const { daemon } = checkedDaemon;
  const version = possibleVersionsOf(daemon, versionMatrix).likely.at(-1) ?? "";
  const limit = findOption(daemon.target, version, name)?.softMaximum ?? Infinity;
  if (hours <= limit) return;
  yield finding(numberUnsupported, locateOptionOrDaemon(checkedDaemon, name).value, {
    message: `\`${spellName(checkedDaemon, name)}\` is ${text.trim()}, but should be at most ${limit}h`,
    label: `should be at most ${limit}h`,
    help: `in ${daemon.target.title} ${version}, a longer interval overflows, which disables purging or shortens the interval`,
  });
}

function* reportValue(
  checkedDaemon: CheckedDaemon,
  value: InvalidValue,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  const { daemon } = checkedDaemon;
  const { name, text, isTolerated } = value;
  const { span, help, fix } = suggestCorrection(checkedDaemon, value);
  const hours = readHoursWithUnit(value);
  const failure = findFailingVersions(daemon, versionMatrix, (has, version) =>
    hours !== undefined ? !has("reads-units-in-purge-interval") : !isTolerated && rejectsInvalid(daemon, name, version),
  );
  if (hours !== undefined && failure === undefined) {
    yield* reportLongInterval(checkedDaemon, value, hours, versionMatrix);
    return;
  }
  // Only `true` enables a feature that is off by default, so `no` works as intended.
  const staysOff = value.option.type === "boolean" && value.option.default === false && meansFalse.test(text);
  if (staysOff && failure === undefined) return;
  const shown = text === "" ? "empty" : `\`${text.replaceAll(whitespace, " ")}\``;
  const effect =
    failure === undefined
      ? `${daemon.target.title} does not read it as intended`
      : `${failure.failingVersions} does not start`;
  yield finding(wrongType, span, {
    message: `\`${spellName(checkedDaemon, name)}\` is ${shown}, so ${effect}`,
    label: describeMistake(value),
    help: trailingComment.test(text) ? "remove the comment, or move it to a line of its own" : help,
    fix,
    // The versions that don't exit ignore the value, unless they have the newer syntax.
    severity:
      failure !== undefined && (hours !== undefined || failure.severity === "error") ? failure.severity : "warning",
  });
}

function describeMistake({ text, expected }: InvalidValue): string {
  if (trailingComment.test(text)) return "the comment is part of the value";
  return openingQuote.test(text) ? "the quotes are part of the value" : `expected ${expected}`;
}

interface Correction {
  readonly span: Span;
  readonly help: string | undefined;
  readonly fix: Fix | undefined;
}

function suggestCorrection(checkedDaemon: CheckedDaemon, value: InvalidValue): Correction {
  const { name, text } = value;
  const place = locateOptionOrDaemon(checkedDaemon, name);
  // Resources can be assembled from variables, or from the files of a directory. Only a part can be replaced then.
  const partial = spanText(place.value) === text ? undefined : correctFirstSize(checkedDaemon, value);
  if (partial !== undefined) return partial;
  const intended = guessIntendedValue(value, checkedDaemon.daemon);
  const help = intended === undefined ? undefined : howToSet(checkedDaemon, name, intended);
  return { span: place.value, help, fix: correctValue(place, text, intended) };
}

/** Replaces the `8G` of `mem:8G` with `8192`, wherever that part is written. */
function correctFirstSize(checkedDaemon: CheckedDaemon, { name, text }: InvalidValue): Correction | undefined {
  const [match] = text.matchAll(sizeWithUnit);
  if (match === undefined) return undefined;
  const [size, amount = "", unit = ""] = match;
  const span = locateOptionPart(checkedDaemon, name, { start: match.index, end: match.index + size.length });
  const megabytes = convertToMegabytes(amount, unit);
  return span && { span, help: `use ${megabytes}`, fix: replaceText(span, megabytes) };
}

function convertToMegabytes(amount: string, unit: string): string {
  const megabytesPerUnit = 1024 ** ("KMGT".indexOf(unit.toUpperCase()) - 1);
  return String(Math.ceil(Number(amount) * megabytesPerUnit));
}

/** Replaces the value `text` with `intended`. A trailing comment moves to a line of its own, where possible. */
export function correctValue(place: Place, text: string, intended: string | undefined): Fix | undefined {
  if (spanText(place.value) !== text) return undefined;
  const [comment] = trailingComment.exec(text) ?? [];
  const moved = comment === undefined ? undefined : moveComment(place, comment, intended ?? stripDecoration(text));
  return moved ?? (intended === undefined ? undefined : replaceText(place.value, intended));
}

const idList = /^\d+(?:[,;: ]+\d+)*$/;
const idSeparators = /\D+/g;
const meansTrue = /^(?:yes|on|1)$/i;
const meansFalse = /^(?:no|off|0)$/i;

function guessIntendedValue({ text, option }: InvalidValue, { target, options }: ImportedDaemon): string | undefined {
  const bare = stripDecoration(text);
  if (bare === "") return undefined;
  if (option.type === "resources")
    return bare.replaceAll(sizeWithUnit, (_size, amount: string, unit: string) => convertToMegabytes(amount, unit));
  if (option.name.startsWith("group.") && idList.test(bare)) return bare.replaceAll(idSeparators, ":");
  if (readByType(bare, option, target)?.kind !== "invalid") return bare;
  if (option.type === "boolean" && meansTrue.test(bare)) return "true";
  if (option.type === "boolean" && meansFalse.test(bare)) return "false";
  const tickTime = Number(options.get("tickTime")?.text) || undefined;
  return convertAmount(option, bare.replace(" ", ""), tickTime);
}

/** Whether this version exits if the option's value is invalid, instead of running with an unintended value. */
export function rejectsInvalid(daemon: ImportedDaemon, name: string, version: Version): boolean {
  const { target, options } = daemon;
  if (!usesJavaProperties(target)) return true;
  const option = findOption(target, version, name);
  if (option === undefined) return false;

  const isInEnsemble = (): boolean => listServers(options).length > 1;
  const { exitsIf } = option.facts;
  if (!isParsedKey(target, name))
    return exitsIf === "malformed" || (exitsIf === "malformed-in-ensemble" && isInEnsemble());
  // The wrong directory has no `myid`, which only a server of an ensemble needs.
  if (name === "dataDir") return isInEnsemble();
  // A version with several algorithms checks the number only when it starts an election.
  if (name === "electionAlg" && option.values?.length !== 1 && isJavaLong(options.get(name)?.text ?? ""))
    return isInEnsemble();
  // Only the provider that is in use parses its options, and Prometheus' provider is strict only about numbers.
  if (name.startsWith("metricsProvider.") && name !== providerClassOption) {
    const usesPrometheus =
      options.get(providerClassOption)?.text?.trim().endsWith(".PrometheusMetricsProvider") === true;
    return usesPrometheus && ["port", "integer", "duration"].includes(option.type);
  }
  switch (option.type) {
    case "path":
      return name === "dynamicConfigFile";
    case "string":
      return !name.startsWith("quorum.auth.");
    case "boolean":
      return rejectsInvalidBoolean(daemon, name, version);
    default:
      return true;
  }
}

/** Every version of ZooKeeper that has these options rejects an invalid value. */
const strictBooleans = new Set(["standaloneEnabled", "reconfigEnabled"]);

function rejectsInvalidBoolean({ target, options }: ImportedDaemon, name: string, version: Version): boolean {
  if (strictBooleans.has(name)) return true;
  // An invalid value counts as false, and ZooKeeper exits if SASL is required but not enabled.
  if (name === "quorum.auth.enableSasl" && options.get("quorum.auth.learnerRequireSasl")?.text === "true") return true;
  return target.traits["rejects-invalid-booleans"]?.some((range) => inVersionRange(range, version)) ?? false;
}
