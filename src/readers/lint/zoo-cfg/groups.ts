// Reports the groups and weights that ZooKeeper's `QuorumHierarchical` can't parse. `group-wrong` checks their members.
import groupWrong from "../../../compiler/checks/zookeeper/group-wrong.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isGroupOrWeightKey, isJavaLong } from "../../hosts/cleaned-text.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { finding } from "../finding.ts";
import { locateOptionOrDaemon } from "../locate.ts";
import type { Configuration } from "./configuration.ts";

export function* checkGroups(configuration: Configuration): Iterable<Diagnostic> {
  const { daemon, readOption } = configuration;
  // `properties` has every line of the file. `options` lacks those that weren't imported, such as a group with an unknown value.
  const hasGroup = daemon.traced.properties.keys().some((key) => key.startsWith("group"));
  for (const key of daemon.options.keys()) {
    // `readOption` is undefined for a value with a placeholder, and for one that no line sets.
    if (!isGroupOrWeightKey(key) || key.includes(unknownMarker) || readOption(key) === undefined) continue;
    if (!isJavaLong(key.slice(key.indexOf(".") + 1))) yield invalidKey(configuration, key);
    else if (key.startsWith("group")) yield* repeatedMember(configuration, key);
    else if (!hasGroup) yield* weightWithoutGroup(configuration, key);
  }
}

/**
 * Reports a weight of any value. The check `group-wrong`, which runs on the imported cluster file, would miss `weight.1=1`,
 * because import leaves out defaults.
 */
function* weightWithoutGroup(configuration: Configuration, key: string): Iterable<Diagnostic> {
  const { serverLines, lacks, findFailure } = configuration;
  // With `oraclePath`, ZooKeeper ignores all weights. `counts-group-members` marks 3.4 and earlier, which validate groups by a different rule.
  const failure =
    serverLines.length > 0 && lacks("oraclePath") && findFailure(({ has }) => !has("counts-group-members"));
  if (!failure) return;
  yield finding(groupWrong, locateOptionOrDaemon(configuration, key).value, {
    message: `\`${key}\` is set without any group, so ${failure.failingVersions} does not start`,
    label: "a weight applies within a group",
    help: `add \`group.1=${serverLines.flatMap(({ id, isObserver }) => (isObserver ? [] : id)).join(":")}\`, or remove the weights`,
    severity: failure.severity,
  });
}

function invalidKey(configuration: Configuration, key: string): Diagnostic {
  const prefix = key.startsWith("group") ? "group" : "weight";
  return finding(groupWrong, locateOptionOrDaemon(configuration, key).name, {
    message: `\`${key}\` has no number after a dot, so ${configuration.daemon.target.title} does not start`,
    label: `every key that starts with \`${prefix}\` needs one`,
    help: `write a key such as \`${prefix}.1\`, or remove the line`,
  });
}

function* repeatedMember(configuration: Configuration, key: string): Iterable<Diagnostic> {
  const { daemon, readOption } = configuration;
  const span = locateOptionOrDaemon(configuration, key).value;
  const ids = (readOption(key) ?? "").split(":").filter(isJavaLong).map(Number);
  const repeated = ids.find((id, index) => ids.indexOf(id) < index);
  if (repeated !== undefined) {
    const message = `\`${key}\` contains ${repeated} twice, so ${daemon.target.title} does not start`;
    yield finding(groupWrong, span, { message, label: "repeated ID", help: "list each voter once" });
  }
}
