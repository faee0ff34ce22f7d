// Judges the files of a ZooKeeper server as its own parser does: first their bytes, and then the rules between settings.
//
// The checks run in three stages:
//
//     bytes   misread-text.ts      `dataDir=/data\`           a backslash makes `clientPort` part of the value of `dataDir`
//             myid.ts              a blank after the ID       `myid` has a blank after the number
//     keys    groups.ts            `weight.1=1` alone         `weight.1` is set without any group
//             dynamic-file.ts      a setting in the wrong one of the two files
//     rules   missing-options.ts   no `dataDir`               ZooKeeper requires `dataDir`
//             rules.ts             settings that contradict each other
//
// A mistake is an error if every possible version fails on it. Otherwise, its finding names the versions.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { groupBy } from "../../../support/group-by.ts";
import { traceBack } from "../../hosts/syntax/trace-back.ts";
import { slice, type Traced } from "../../hosts/syntax/traced.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { locateText, type CheckedDaemon } from "../locate.ts";
import { isLessSevere } from "../severity.ts";
import { configurationOf, type Configuration } from "./configuration.ts";
import { checkDynamicFile } from "./dynamic-file.ts";
import { checkGroups } from "./groups.ts";
import { checkMisreadText } from "./misread-text.ts";
import { checkMissingOptions } from "./missing-options.ts";
import { checkMyidFile, checkIdVariable } from "./myid.ts";
import type { RawFile } from "./raw-file.ts";
import { checkQuorumPeerRules } from "./rules.ts";

/** Adds its findings to `others`. A mistake in the bytes or the keys replaces the other findings at the same place. */
export function checkConfigurations(
  checkedDaemons: readonly CheckedDaemon[],
  versionMatrix: VersionMatrix,
  rawFileAt: (path: string) => RawFile,
  others: readonly Diagnostic[],
): readonly Diagnostic[] {
  const servers = checkedDaemons.filter(({ daemon }) => daemon.target.role === "ensemble");
  const configurations = servers.map((checkedDaemon) => configurationOf(checkedDaemon, versionMatrix));
  const inBytes = configurations.flatMap((each) => [...checkFileBytes(each, rawFileAt)]);
  const inKeys = configurations.flatMap((each) => [...checkGroups(each), ...checkDynamicFile(each)]);
  const inRules = configurations.flatMap((each) => [...checkMissingOptions(each), ...checkQuorumPeerRules(each)]);
  return [...withCauses(inBytes, withCauses(inKeys, others)), ...inRules];
}

/** The files that an image generates from its variables have no bytes to judge. */
function* checkFileBytes(configuration: Configuration, rawFileAt: (path: string) => RawFile): Iterable<Diagnostic> {
  const { traced, realPathOf } = configuration.daemon;
  for (const [index, { content }] of traced.propertyFiles.entries()) {
    // The first file is zoo.cfg, and the second is the dynamic file that it names.
    const isDynamic = index > 0;
    const path = content.origin?.kind === "file" ? realPathOf?.(content.origin.path) : undefined;
    if (path !== undefined) yield* checkMisreadText(configuration, rawFileAt(path), isDynamic);
    else if (content.origin?.kind === "embedded") yield* checkEmbeddedFile(configuration, content, isDynamic);
  }
  // `settings` are the steps by which the ID reaches the server. A single one is the file `myid` itself, whose bytes can be read,
  // unless it is a value in a Kubernetes manifest. If a step is a variable such as `ZOO_MY_ID`, the image writes the file.
  const position = traced.id && traceBack(traced.id);
  const path =
    position?.settings.length === 1 && configuration.host.fileKind !== "manifest"
      ? realPathOf?.(position.path)
      : undefined;
  if (path !== undefined) yield* checkMyidFile(configuration, rawFileAt(path));
  else if (position?.settings.some(({ form }) => form === "variable") === true) yield* checkIdVariable(configuration);
}

/** Judges a value of a ConfigMap as a file, and moves the findings to the manifest. A fix would have to follow its quoting. */
function* checkEmbeddedFile(configuration: Configuration, content: Traced, isDynamic: boolean): Iterable<Diagnostic> {
  const source = { uri: "", name: "", text: content.text };
  for (const diagnostic of checkMisreadText(configuration, { source, encoding: "UTF-8" }, isDynamic)) {
    const span = locateText(configuration, slice(content, diagnostic.span.start, diagnostic.span.end));
    if (span !== undefined) yield { ...diagnostic, span, fix: undefined };
  }
}

/** A finding never hides a more severe one. */
function withCauses(causes: readonly Diagnostic[], others: readonly Diagnostic[]): readonly Diagnostic[] {
  const bySource = groupBy(causes, ({ span }) => span.source);
  const isExplained = ({ span, code }: Diagnostic): boolean =>
    (bySource.get(span.source) ?? []).some((cause) => {
      const touches = cause.span.start <= span.end && span.start <= cause.span.end;
      return touches && !isLessSevere(cause.code.severity, code.severity);
    });
  return [...causes, ...others.filter((each) => !isExplained(each))];
}
