// Reports an option that a package's start script passes twice, because two of the files that it reads set the option.
//
// The script turns /etc/chronos/conf/master into `--master`. Old packages of Chronos add a second `--master` from /etc/mesos/zk.
import { inVersionRange } from "../../compiler/catalog/version.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { duplicateSetting } from "../../compiler/link/codes.ts";
import type { Span } from "../../compiler/text/source.ts";
import { findFailingVersions } from "./failing-versions.ts";
import { finding } from "./finding.ts";
import { locateOption, locateText, type CheckedDaemon } from "./locate.ts";
import type { VersionMatrix } from "./version-matrix.ts";

export function* checkRepeatedFlags(checkedDaemon: CheckedDaemon, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  for (const [option, { traced }] of checkedDaemon.daemon.options) {
    const hasOwnFile = traced?.origin.form === "file" && traced.origin.name.text === option;
    const span = hasOwnFile ? locateOption(checkedDaemon, option)?.value : undefined;
    if (span === undefined) continue;
    yield* repeatedBySharedFile(checkedDaemon, option, span, versionMatrix);
    yield* repeatedByVariable(checkedDaemon, option, span);
  }
}

function* repeatedBySharedFile(
  { daemon, sourceOf }: CheckedDaemon,
  option: string,
  span: Span,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  for (const { path, setting, alsoRead = [], alwaysPassed } of daemon.layout.files) {
    if (alwaysPassed === undefined || ![setting, ...alsoRead].includes(option)) continue;
    const realPath = daemon.realPathOf?.(path);
    if (realPath === undefined || sourceOf(realPath).text === "") continue;
    const failure = findFailingVersions(daemon, versionMatrix, (_has, version) =>
      inVersionRange(alwaysPassed, version),
    );
    if (failure === undefined) continue;
    yield finding(duplicateSetting, span, {
      message: `the package's start script also takes \`--${option}\` from ${path}, so ${failure.failingVersions} gets the flag twice, and doesn't start`,
      label: `repeats \`--${option}\``,
      help: `remove the file \`${option}\`; if the value must differ from the one in ${path}, upgrade ${daemon.target.title}`,
      severity: failure.severity,
    });
  }
}

/** The wrapper of Mesos turns `PORT=5050` into `--port`. Only a warning, because the host may have a different wrapper. */
function* repeatedByVariable(checkedDaemon: CheckedDaemon, option: string, span: Span): Iterable<Diagnostic> {
  const { layout, target, traced } = checkedDaemon.daemon;
  const name = option.toUpperCase();
  const isPassed = layout.reservedVariables?.some((each) => each.name === name && each.instead === option) === true;
  const variable = isPassed ? traced.names.get(name) : undefined;
  // The variables of a package's default file have no place in the user's files. The host may have replaced that file.
  const variableSpan = variable && variable.text !== "" ? locateText(checkedDaemon, variable.origin.name) : undefined;
  if (variableSpan === undefined) return;
  yield finding(duplicateSetting, span, {
    message: `the package's start script also takes \`--${option}\` from \`${name}\`, so the ${target.title} gets the flag twice, and doesn't start`,
    label: `repeats \`--${option}\``,
    help: `remove either the file \`${option}\` or the variable \`${name}\``,
    related: [{ span: variableSpan, message: "the other value" }],
    severity: "warning",
  });
}
