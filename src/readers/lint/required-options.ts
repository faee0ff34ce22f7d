// Reports the options that Mesos or a framework requires, if the files show everything that its container gets.
import { listOf, type Condition } from "../../compiler/catalog/condition.ts";
import { optionIn, type OptionFacts } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import optionRequired from "../../compiler/checks/options/option-required.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { variablesOfImage } from "../hosts/containers/containerized-service.ts";
import { parseImage } from "../hosts/containers/container-images.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import { findFailingVersions } from "./failing-versions.ts";
import { finding } from "./finding.ts";
import { locateDaemon, type CheckedDaemon } from "./locate.ts";
import { howToSet, spellName } from "./spelling.ts";
import { unknownNames } from "./unread-options.ts";
import { imageOf, variablesFor } from "./variables.ts";
import { certaintyOfImage, certaintyOfVariable } from "./certainty.ts";

export function* checkRequiredOptions(
  checkedDaemon: CheckedDaemon,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  const { daemon } = checkedDaemon;
  // `zoo-cfg/missing-options.ts` has the rules of ZooKeeper.
  if (daemon.target.role === "ensemble" || !showsAllOptions(checkedDaemon)) return;
  for (const facts of daemon.target.options.values()) {
    if ((facts.required === undefined && facts.requiredIf === undefined) || mayBeSet(checkedDaemon, facts.name))
      continue;
    const failure = findFailingVersions(daemon, versionMatrix, (_has, version) =>
      isRequired(facts, version, checkedDaemon),
    );
    if (failure === undefined) continue;
    yield finding(optionRequired, locateDaemon(checkedDaemon), {
      message: `${failure.failingVersions} exits at once without \`${spellName(checkedDaemon, facts.name)}\`, which isn't set`,
      help: howToSet(checkedDaemon, facts.name, "…"),
      severity: failure.severity,
    });
  }
}

/** A host can have more files than a repository, and somebody's own image can have more variables than its container. */
function showsAllOptions({ host, daemon }: CheckedDaemon): boolean {
  const { spec } = host.container ?? {};
  const { name } = parseImage(spec?.image ?? "");
  const isOriginal = name.includes("/") && imageOf(daemon)?.names.includes(name) === true;
  if (certaintyOfImage(host) !== "known" || !isOriginal || spec?.mounts === undefined || daemon.missing.length > 0)
    return false;
  // The start scripts of the packages read options from files.
  const mountsOptions = spec.mounts.some(({ target }) =>
    /^\/etc(?:\/?$|\/(?:default|mesos|marathon|chronos))/.test(target.text),
  );
  const hasScript = spec.command.some(
    ({ text }) => text.includes(unknownMarker) || /\$|(?:^|[/.])(?:ba)?sh$/.test(text),
  );
  return !mountsOptions && !hasScript;
}

function mayBeSet({ host, daemon }: CheckedDaemon, option: string): boolean {
  const variables = variablesFor(daemon, option);
  const isPassedOn = variables.some(
    (name) => host.compose?.unsetVariables.has(name) === true || certaintyOfVariable(host, name) === "unknown",
  );
  // The options lack an image's default directory, such as `MESOS_WORK_DIR=/tmp/mesos`, unless it is mounted.
  const isSetByImage = variables.some((name) => variablesOfImage(imageOf(daemon)).has(name));
  return isPassedOn || isSetByImage || daemon.options.has(option) || unknownNames(daemon).includes(option);
}

function isRequired(facts: OptionFacts, version: Version, checkedDaemon: CheckedDaemon): boolean {
  const option = optionIn(facts, version);
  if (option === undefined) return false;
  const test = (condition: Condition): boolean | undefined => testCondition(condition, version, checkedDaemon);
  const isConditional = facts.requiredIf?.some(
    (each) =>
      inVersionRange(each, version) &&
      listOf(each.when).every((condition) => test(condition) === true) &&
      listOf(each.unless).every((condition) => test(condition) === false),
  );
  return option.required || isConditional === true;
}

/** Undefined if the value is unknown, or if the condition is about more than the value of an option. */
function testCondition(
  { option, is, ...others }: Condition,
  version: Version,
  checkedDaemon: CheckedDaemon,
): boolean | undefined {
  if (option === undefined || Object.keys(others).length > 0) return undefined;
  const { options, target } = checkedDaemon.daemon;
  if (is === undefined) return mayBeSet(checkedDaemon, option);
  if (!options.has(option) && mayBeSet(checkedDaemon, option)) return undefined;
  const facts = target.options.get(option);
  return listOf(is).includes(String(options.get(option)?.text ?? (facts && optionIn(facts, version)?.default)));
}
