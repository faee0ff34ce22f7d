// Reports settings that are in the wrong one of zoo.cfg and its dynamic file, and a dynamic file that can't be used.
import optionConflict from "../../../compiler/checks/options/option-conflict.ts";
import settingFatal from "../../../compiler/checks/options/setting-fatal.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isMembershipKey } from "../../hosts/cleaned-text.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import type { TracedSetting } from "../../hosts/syntax/traced.ts";
import { finding } from "../finding.ts";
import { removeLine } from "../line-fixes.ts";
import { locateDaemon, locateOptionOrDaemon, locateText } from "../locate.ts";
import { correctValue } from "../invalid-values.ts";
import { stripDecoration } from "../values.ts";
import type { Configuration, VersionBehavior } from "./configuration.ts";

const keyOf = ({ origin }: TracedSetting): string => origin.name.text;
const supportsDynamicFile = ({ reads }: VersionBehavior): boolean => reads("dynamicConfigFile");

export function* checkDynamicFile(configuration: Configuration): Iterable<Diagnostic> {
  const [main, dynamic] = configuration.daemon.traced.propertyFiles;
  const settings = main?.settings ?? [];
  const reference = settings.findLast((each) => keyOf(each) === "dynamicConfigFile");
  if (reference === undefined) {
    yield* invalidVersion(configuration, settings);
    return;
  }
  yield* unusableReference(configuration, reference);
  yield* misplacedServers(configuration, settings, reference);
  yield* misplacedOptions(configuration, dynamic?.settings ?? []);
}

/** Without a dynamic file, ZooKeeper takes this key for the version of the server list. */
function* invalidVersion(configuration: Configuration, settings: readonly TracedSetting[]): Iterable<Diagnostic> {
  const version = settings.findLast((each) => keyOf(each) === "version");
  if (version === undefined || /^[\da-f]{1,16}$/i.test(version.text) || version.text.includes(unknownMarker)) return;
  const failure = configuration.findFailure(supportsDynamicFile);
  if (failure === undefined) return;
  const [name, value] = [locateText(configuration, version.origin.name), locateText(configuration, version)];
  yield finding(settingFatal, value ?? locateDaemon(configuration), {
    message: `\`version\` is not a hexadecimal number, so ${failure.failingVersions} does not start`,
    label: "read as the version of the server list",
    help: "remove the line",
    fix: name && value && removeLine({ name, value }, "Remove the line"),
    severity: failure.severity,
  });
}

function* unusableReference(configuration: Configuration, reference: TracedSetting): Iterable<Diagnostic> {
  const { findFailure, daemon } = configuration;
  const span = locateText(configuration, reference) ?? locateDaemon(configuration);
  const unsupported = findFailure((behavior) => !supportsDynamicFile(behavior));
  const [main, dynamic] = daemon.traced.propertyFiles;
  if (unsupported !== undefined && !main?.settings.map(keyOf).some(isMembershipKey)) {
    yield finding(settingFatal, span, {
      message: `${unsupported.failingVersions} ignores \`dynamicConfigFile\`, so the server can't join its ensemble`,
      label: "requires a newer version",
      help: "move the server lines into this file, or upgrade ZooKeeper",
      severity: unsupported.severity,
    });
  }
  const problem = describeUnusable(
    reference.text,
    dynamic?.content.origin !== undefined && dynamic.settings.length === 0,
  );
  const failure =
    problem && findFailure((behavior) => supportsDynamicFile(behavior) && (!problem.isEmpty || behavior.isDistributed));
  if (problem === undefined || failure === undefined) return;
  const message = `\`dynamicConfigFile\` ${problem.cause}, so ${failure.failingVersions} does not start`;
  const place = locateOptionOrDaemon(configuration, "dynamicConfigFile");
  const path = stripDecoration(reference.text);
  const fix = path === reference.text ? undefined : correctValue(place, reference.text, path);
  yield finding(settingFatal, span, { message, help: problem.help, fix, severity: failure.severity });
}

interface DynamicFileProblem {
  readonly cause: string;
  readonly help: string;
  /** A server that may run standalone starts with an empty file. */
  readonly isEmpty?: true;
}

function describeUnusable(path: string, isEmpty: boolean): DynamicFileProblem | undefined {
  if (path === "") return { cause: "is empty", help: "set it to the path of the file, or remove the line" };
  if (stripDecoration(path) !== path)
    return { cause: "has quotes or a comment, which are part of the path", help: "write nothing but the path" };
  return isEmpty
    ? { cause: "names a file without servers", help: "list the servers in that file", isEmpty }
    : undefined;
}

function* misplacedServers(
  configuration: Configuration,
  settings: readonly TracedSetting[],
  reference: TracedSetting,
): Iterable<Diagnostic> {
  // A template can have the servers and the dynamic file in different branches.
  if (reference.text.includes(unknownMarker)) return;
  const misplaced = settings.filter((each) => isMembershipKey(keyOf(each)) && !each.text.includes(unknownMarker));
  const [first] = misplaced;
  const failure = first && configuration.findFailure(supportsDynamicFile);
  if (first === undefined || failure === undefined) return;
  const keys = formatList(misplaced.map((each) => `\`${keyOf(each)}\``));
  yield finding(optionConflict, locateText(configuration, first.origin.name) ?? locateDaemon(configuration), {
    message: `${keys} can't be in the same file as \`dynamicConfigFile\`, so ${failure.failingVersions} does not start`,
    label: "belongs in the dynamic file",
    help: "list the servers, groups and weights only in the dynamic file, or remove `dynamicConfigFile`",
    severity: failure.severity,
  });
}

function* misplacedOptions(configuration: Configuration, settings: readonly TracedSetting[]): Iterable<Diagnostic> {
  for (const setting of settings) {
    const key = keyOf(setting);
    const failure =
      isMembershipKey(key) || key.includes(unknownMarker) ? undefined : configuration.findFailure(supportsDynamicFile);
    if (failure === undefined) continue;
    const isOption = configuration.daemon.target.options.has(key);
    yield finding(settingFatal, locateText(configuration, setting.origin.name) ?? locateDaemon(configuration), {
      message: `the dynamic file has \`${key}\`, so ${failure.failingVersions} does not start`,
      label: "only servers, groups and weights are allowed here",
      help: isOption ? "move the line to zoo.cfg" : "correct the key, or remove the line",
      severity: failure.severity,
    });
  }
}
