// Judges the bytes of `myid`. ZooKeeper passes its first line to `Long.parseLong`, without trimming it.
//
// `1 ` gives "`myid` has a blank after the number, so ZooKeeper does not start". mesosc's own reader tolerates such characters,
// so `daemon.id` is still 1.
import { replaceText, type Diagnostic, type Fix } from "../../../compiler/diagnostics/code.ts";
import { myidWrong } from "../codes.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { partOf, spanText, type Span } from "../../../compiler/text/source.ts";
import { isJavaLong } from "../../hosts/cleaned-text.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { isIdPlaceholder, withoutPlaceholders } from "../../hosts/syntax/placeholders.ts";
import { certaintyOf } from "../certainty.ts";
import { hasUsableList } from "../ensemble/list-separators.ts";
import { remindOfKeptId } from "../ensemble/server-ids.ts";
import { finding } from "../finding.ts";
import { locateId } from "../locate.ts";
import type { Configuration, VersionBehavior } from "./configuration.ts";
import { describeStray, howToSave, strayCharacter, type RawFile } from "./raw-file.ts";

export function* checkMyidFile(
  { daemon, findFailure, isListKnown }: Configuration,
  { source, encoding }: RawFile,
): Iterable<Diagnostic> {
  const { text } = source;
  // A script that fills in the server list may replace any text here too. A word such as `MYID` also suggests such a script.
  const mayBeReplaced = daemon.id === undefined && (!isListKnown || isIdPlaceholder(text));
  // A template has `${ID}` or `{{ id }}`, or `unknownMarker` if its placeholder was already replaced.
  if (mayBeReplaced || withoutPlaceholders(text) !== text || text.includes(unknownMarker)) return;
  const [first = "", ...others] = text.split(/\r\n?|\n/);
  const whole: Span = { source, start: 0, end: text.length };
  const span = first.trim() === "" ? trimSpan(whole) : { ...whole, end: first.length };
  const fix: Fix | undefined =
    daemon.id === undefined
      ? undefined
      : { title: `Write only \`${daemon.id}\``, edits: [{ span: whole, text: `${daemon.id}\n` }] };
  const hasWrongEncoding = encoding === "UTF-16" || encoding === "UTF-8 with a mark";

  if (isJavaLong(first) && !hasWrongEncoding) {
    const other = others.find((line) => isJavaLong(line) && Number(line) !== Number(first));
    if (other === undefined) return;
    const message = `\`myid\` has both ${first} and ${other}, and ZooKeeper reads only the first line`;
    yield finding(myidWrong, span, { message, help: "keep only this server's ID", severity: "warning" });
    return;
  }
  // If there is no number at all, the check of the ensemble reports it, and can suggest a free ID. But that check skips a
  // standalone server, and doesn't explain an encoding.
  const mayBeStandalone = (): boolean => findFailure(({ isDistributed }) => !isDistributed) !== undefined;
  const isReportedElsewhere = daemon.id === undefined && !hasWrongEncoding && !mayBeStandalone();
  const failure = findFailure(parsesId);
  if (failure === undefined || isReportedElsewhere) return;
  const encodingProblem = encoding === "UTF-16" ? "is in UTF-16" : "starts with a byte order mark";
  yield finding(myidWrong, span, {
    message: `\`myid\` ${hasWrongEncoding ? encodingProblem : describeLine(first, daemon.id)}, so ${failure.failingVersions} does not start`,
    label: "the first line must be only a number",
    help: hasWrongEncoding ? howToSave : "write nothing but the number into the file",
    fix: hasWrongEncoding || fix === undefined ? undefined : { ...fix, safe: true },
    severity: failure.severity,
  });
}

/** An image copies its variable into `myid`, including the quotes of `- ZOO_MY_ID="1"` in a Compose file. */
export function* checkIdVariable(configuration: Configuration): Iterable<Diagnostic> {
  const { daemon, findFailure } = configuration;
  const [first = ""] = daemon.traced.id?.text.split("\n") ?? [];
  const place = locateId(configuration);
  // The check of the ensemble reports an ID without a number.
  if (daemon.id === undefined || place === undefined || isJavaLong(first)) return;
  if (withoutPlaceholders(first).includes(unknownMarker)) return;
  const failure = findFailure(parsesId);
  if (failure === undefined) return;
  yield finding(myidWrong, place.value, {
    message: `the image writes \`${first}\` into \`myid\`, so ${failure.failingVersions} does not start`,
    label: /^["']/.test(first) ? "the quotes are part of the value" : "expected only a number",
    // Some images write `myid` only once, so the existing file may have to be corrected too.
    help: `write only ${daemon.id}${remindOfKeptId(configuration, daemon.id)}`,
    fix: spanText(place.value) === first ? replaceText(place.value, String(daemon.id)) : undefined,
    severity: failure.severity,
  });
}

/** A standalone server also takes its client port from the line with its ID. The official image's default line is `server.1`. */
export function* checkStandaloneId(configuration: Configuration): Iterable<Diagnostic> {
  const { daemon, serverLines, lacks, findFailure } = configuration;
  const [line, ...others] = serverLines;
  const place = locateId(configuration);
  if (line?.client === undefined || others.length > 0 || place === undefined || !hasUsableList(configuration)) return;
  if (daemon.id === undefined || daemon.id === line.id || !lacks("clientPort") || !lacks("secureClientPort")) return;
  const certainties = ["myid", serverKey("N"), "clientPort"].map((setting) => certaintyOf(configuration, setting));
  const failure = findFailure(({ has }) => !has("has-no-client-port-in-server-lines"));
  if (failure === undefined || certainties.includes("unknown")) return;
  yield finding(myidWrong, place.value, {
    message: `the server ID is ${daemon.id}, but only \`${line.key}\` has a client port, so ${failure.failingVersions} accepts no clients`,
    label: "not in the server list",
    help: `use ${line.id}${remindOfKeptId(configuration, line.id)}\nor list all servers of the ensemble`,
    severity: certainties.includes("assumed") ? "warning" : failure.severity,
  });
}

/** Versions with dynamic configuration parse the file even on a standalone server. */
function parsesId({ isDistributed, reads }: VersionBehavior): boolean {
  return isDistributed || reads("dynamicConfigFile");
}

function trimSpan(span: Span): Span {
  const text = spanText(span);
  return partOf(span, Math.max(text.search(/\S/), 0), text.trimEnd().length);
}

function describeLine(line: string, id: number | undefined): string {
  if (id === undefined) return "has no number";
  const [, before = "", after = ""] = /^(\D*)\d+(.*)$/.exec(line) ?? [];
  const extra = before || after;
  if (extra === "") return "has no number on its first line";
  const [stray] = extra.match(strayCharacter) ?? [];
  const blank = extra.includes("\t") ? "a tab" : "a blank";
  const shown = extra.trim() === "" ? blank : `\`${extra.trim()}\``;
  return `has ${stray === undefined ? shown : describeStray(stray)} ${before === "" ? "after" : "before"} the number`;
}
