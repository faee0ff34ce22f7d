// Reports the options that the importer can't write into a cluster file: unknown, repeated and misplaced ones.
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import settingIneffective from "../../compiler/checks/options/setting-ineffective.ts";
import myidDuplicate from "../../compiler/checks/zookeeper/myid-duplicate.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { didYouMean } from "../../compiler/diagnostics/wording.ts";
import { duplicateSetting, optionUnknown } from "../../compiler/link/codes.ts";
import { hasServerId, isServerKey, parseServerId } from "../../compiler/record/server-line.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import { unknownDirectory } from "../hosts/unknown-values.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import { findInvalidKeys } from "../import/loose-files/server-lines.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import { possibleVersionsOf } from "./failing-versions.ts";
import { finding } from "./finding.ts";
import { removeLine } from "./line-fixes.ts";
import { locateAll, locateOptionOrDaemon, type CheckedDaemon } from "./locate.ts";
import { newestOption, suggestOption } from "./options.ts";
import { reportInvalidValues } from "./invalid-values.ts";
import { imageOf } from "./variables.ts";

export function checkUnimportedOptions(
  checkedDaemons: readonly CheckedDaemon[],
  versionMatrix: VersionMatrix,
): readonly Diagnostic[] {
  return checkedDaemons.flatMap((each) => [
    ...unknownOptions(each, versionMatrix),
    ...repeatedOptions(each),
    ...misplacedProperties(each),
    ...reportInvalidValues(each, versionMatrix),
  ]);
}

export function isKnownOption(target: DaemonTarget, name: string): boolean {
  return newestOption(target, name) !== undefined;
}

/** The options whose values depend on a placeholder or on a variable that no file sets. */
export function unknownNames({ importIssues, options, target }: ImportedDaemon): readonly string[] {
  const names = importIssues.flatMap((each) => (each.cause === "unknown" ? each.names : []));
  const directories = [...options].filter(([, { text }]) => text === unknownDirectory).map(([name]) => name);
  return [...names, ...directories].filter((name) => !isServerKey(name) && isKnownOption(target, name));
}

function* unknownOptions(checkedDaemon: CheckedDaemon, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  const { target, options } = checkedDaemon.daemon;
  const invalidServers = new Set(findInvalidKeys(checkedDaemon.daemon));
  const version = possibleVersionsOf(checkedDaemon.daemon, versionMatrix).likely.at(-1);
  for (const name of options.keys()) {
    if (name.includes(unknownMarker) || isKnownOption(target, name) || invalidServers.has(name)) continue;
    yield reportUnknownOption(checkedDaemon, name, locateOptionOrDaemon(checkedDaemon, name).name, version);
  }
}

/** The suggestion is an option of `version`. */
export function reportUnknownOption(
  checkedDaemon: CheckedDaemon,
  name: string,
  span: Span,
  version?: Version,
): Diagnostic {
  const { target, options } = checkedDaemon.daemon;
  const near = suggestOption(target, name, version);
  const isFatal = rejectsUnknown(checkedDaemon.daemon, name);
  const { form, name: fileName } = options.get(name)?.traced?.origin ?? {};
  // `?quiet` and `?no-quiet` are flags without a value.
  const prefix = /^\?(?:no-)?/.exec(fileName?.text ?? "")?.[0] ?? "";
  // Renaming must not overwrite the file that has the setting.
  const isTaken = options.get(near ?? "")?.traced?.origin.form === "file";
  const action = isTaken ? "remove the file, because the directory already has" : "rename the file to";
  const rename = near !== undefined && form === "file" ? `${action} \`${prefix}${near}\`` : undefined;
  const meant = respell(near, name, spanText(span));
  // A plugin or a fork can read a key that resembles no option.
  const ifIgnored = near === undefined ? "information" : "warning";
  const exits =
    form === "variable"
      ? `, and exits on any unknown variable that starts with \`${target.environmentPrefix ?? ""}\``
      : "";
  const consequence = isFatal ? exits : ", and ignores it";
  // A directory whose daemon is only assumed can have files for other purposes.
  const severityCap = checkedDaemon.host.assumedRole === undefined ? undefined : "assumed-grouping";
  return finding(
    optionUnknown,
    span,
    {
      message: `${target.title} has no option \`${name}\`${consequence}`,
      label: didYouMean(meant ?? near, "unknown option"),
      help: name === "myid" ? "write the number into the file `myid` in the data directory" : rename,
      nearest: meant,
      severity: isFatal ? "error" : ifIgnored,
    },
    severityCap,
  );
}

/** The replacement for the written name: `MESOS_WORK_DIR` for the variable `MESOS_WORKDIR`. Undefined for any other spelling. */
function respell(near: string | undefined, name: string, written: string): string | undefined {
  if (near === undefined || written === name) return near;
  return written.endsWith(`_${name.toUpperCase()}`) ? written.slice(0, -name.length) + near.toUpperCase() : undefined;
}

/** ZooKeeper turns an unknown key into a system property. Mesos rejects an unknown flag, but ignores an unknown variable, unlike Marathon. */
export function rejectsUnknown(
  { target, options, version = target.defaultRelease }: ImportedDaemon,
  option: string,
): boolean {
  // Start scripts turn each file in an option directory into a flag.
  const form = options.get(option)?.traced?.origin.form;
  const rejecting = target.traits["rejects-unknown-variables"] ?? [];
  if (form === "variable") return rejecting.some((range) => inVersionRange(range, version));
  return target.propertyPrefix === undefined && (form === "flag" || form === "file");
}

/** ZooKeeper adds its prefix to each key of its file, so a line can't set a system property that lacks the prefix. */
function* misplacedProperties(checkedDaemon: CheckedDaemon): Iterable<Diagnostic> {
  const { target, options, traced } = checkedDaemon.daemon;
  for (const [name, lines] of traced.properties) {
    // The line is harmless if a JVM option sets the property too.
    if (target.options.get(name)?.systemProperty !== name || options.has(name)) continue;
    const [place, text] = [locateAll(checkedDaemon, name).at(-1), lines.at(-1)?.text ?? unknownMarker];
    const value = text.includes(unknownMarker) ? "…" : text;
    const within = imageOf(checkedDaemon.daemon)?.jvmVariable;
    yield finding(settingIneffective, (place ?? locateOptionOrDaemon(checkedDaemon, name)).name, {
      message: `${target.title} ignores \`${name}\` in its configuration file`,
      label: "only a system property can set this",
      help: `move it to ${within === undefined ? "the JVM options" : `\`${within}\``}, as \`-D${name}=${value}\``,
      severity: "warning",
    });
  }
}

function* repeatedOptions(checkedDaemon: CheckedDaemon): Iterable<Diagnostic> {
  const { importIssues } = checkedDaemon.daemon;
  for (const name of importIssues.flatMap(({ names, isRepeated }) => (isRepeated === true ? names : []))) {
    const places = locateAll(checkedDaemon, name);
    const [last, earlier] = places.toReversed();
    if (last === undefined || earlier === undefined || spanText(last.value) === spanText(earlier.value)) continue;
    const isServer = hasServerId(name);
    yield finding(isServer ? myidDuplicate : duplicateSetting, last.name, {
      message: isServer
        ? `two servers have the ID ${String(parseServerId(name))}`
        : `\`${name}\` is set twice, with different values`,
      label: "only this line counts",
      help: isServer ? "give each server its own number" : "remove one of the lines",
      fix: isServer ? undefined : removeLine(earlier, "Remove the ignored line"),
      otherFix: isServer ? undefined : removeLine(last, "Remove this line"),
      related: [{ span: earlier.name, message: "ignored" }],
      severity: isServer ? "error" : "warning",
    });
  }
}
