// Reports the `server.N` lines that ZooKeeper rejects or can't use, as they are written.
//
// `server.2=zk2:2888` gives "`server.2` has only one port, so ZooKeeper doesn't start". That can depend on the version.
import myidDuplicate from "../../../compiler/checks/zookeeper/myid-duplicate.ts";
import serverLineInvalid from "../../../compiler/checks/zookeeper/server-line-invalid.ts";
import { replaceText, type Diagnostic, type Fix } from "../../../compiler/diagnostics/code.ts";
import {
  findNewerSyntax,
  parseServerValue,
  printServerValue,
  serverKey,
  type ServerValue,
} from "../../../compiler/record/server-line.ts";
import { partOf, spanText, type Span } from "../../../compiler/text/source.ts";
import { findInvalidKeys, groupByRepeatedId, type Server } from "../../import/loose-files/server-lines.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { findFailingVersions, type VersionPredicate } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { moveComment } from "../line-fixes.ts";
import { locateOption, locateOptionOrDaemon, type Place, type CheckedDaemon } from "../locate.ts";
import { isKnownOption } from "../unread-options.ts";
import { findListFault, reportListFault } from "./list-separators.ts";
import { faultFacts, newerSyntaxMessages, type FaultMessage } from "./server-faults.ts";
import { certaintyOfVariable } from "../certainty.ts";
import { imageOf } from "../variables.ts";

interface LineContext {
  readonly server: Server;
  readonly checkedDaemon: CheckedDaemon;
  readonly versionMatrix: VersionMatrix;
}

/** A reason why some versions can't use a line. */
interface LineRejection extends FaultMessage {
  readonly fails: VersionPredicate;
  /** The consequence in a version that accepts the line. With it, the line gets a warning even if every version starts. */
  readonly effectIfAccepted?: string | undefined;
  readonly fix?: Fix | undefined;
  /** The whole value by default. */
  readonly span?: Span | undefined;
}

export function* checkServerLines(
  server: Server,
  versionMatrix: VersionMatrix,
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  const checkedDaemon = { host: server.host, daemon: server.daemon, sourceOf };
  const fault = findListFault(server);
  if (fault !== undefined) {
    yield reportListFault(fault, checkedDaemon);
    return;
  }
  const context = { server, checkedDaemon, versionMatrix };
  for (const key of findInvalidKeys(server.daemon)) yield reportInvalidKey(key, checkedDaemon);
  yield* checkRepeatedIds(context);
  for (const { key, text } of server.serverLines)
    yield* checkValue(key, server.daemon.options.get(key)?.traced?.untrimmed ?? text, context);
  yield* checkSeveralAddresses(context);
}

function reportInvalidKey(key: string, checkedDaemon: CheckedDaemon): Diagnostic {
  const { target } = checkedDaemon.daemon;
  const isProperty = isKnownOption(target, key) && target.options.get(key)?.systemProperty !== undefined;
  return finding(serverLineInvalid, locateOptionOrDaemon(checkedDaemon, key).name, {
    message: `\`${key}\` has no valid server ID, so ${target.title} doesn't start`,
    label: `expected a number after \`${serverKey("")}\``,
    help: isProperty
      ? `pass it to the JVM as \`-D${target.propertyPrefix ?? ""}${key}=…\`, because every key that starts with \`${serverKey("")}\` declares a server`
      : `write the number that the server has in its \`myid\` file, such as \`${serverKey(1)}\``,
  });
}

function* checkRepeatedIds({ server, checkedDaemon }: LineContext): Iterable<Diagnostic> {
  for (const [first, ...others] of groupByRepeatedId(server.serverLines)) {
    for (const { id, key } of others) {
      yield finding(myidDuplicate, locateOptionOrDaemon(checkedDaemon, key).name, {
        message: `\`${first.key}\` and \`${key}\` both have the ID ${id}, so ZooKeeper ignores one of the two servers`,
        label: "the same number",
        help: "give each server its own number",
        related: [{ span: locateOptionOrDaemon(checkedDaemon, first.key).name, message: "first use" }],
      });
    }
  }
}

/** Reports at most one finding, with the cause that stops the most versions. */
function* checkValue(key: string, text: string, context: LineContext): Iterable<Diagnostic> {
  const { checkedDaemon, versionMatrix } = context;
  const value = parseServerValue(text);
  if (value.faults.length === 0 && findNewerSyntax(value).length === 0) return;
  const written = locateOption(checkedDaemon, key);
  // An image's default line suits the image's own version.
  if (written === undefined && checkedDaemon.daemon.container !== undefined && value.faults.length === 0) return;
  const place = includeBlanks(written ?? locateOptionOrDaemon(checkedDaemon, key), text);
  const rejections = listRejections(value, place, context);
  const findFailure = (fails: VersionPredicate): ReturnType<typeof findFailingVersions> =>
    findFailingVersions(checkedDaemon.daemon, versionMatrix, fails);
  const failures = rejections.map((rejection) => ({ rejection, failure: findFailure(rejection.fails) }));
  const worst =
    failures.find(({ failure }) => failure?.severity === "error") ??
    failures.find(({ failure }) => failure !== undefined) ??
    failures.find(({ rejection }) => rejection.effectIfAccepted !== undefined);
  if (worst === undefined) return;
  const { cause, label, help, effectIfAccepted = "", fix, span = place.value } = worst.rejection;
  // Each version may fail for a different reason.
  const overall = findFailure((has, version) => rejections.some(({ fails }) => fails(has, version)));
  const mistake = `${cause}, so ${worst.failure === undefined ? effectIfAccepted : `${worst.failure.failingVersions} doesn't start`}`;
  yield finding(serverLineInvalid, span, {
    message: `\`${key}\` ${mistake}`,
    mistake,
    label,
    help,
    fix,
    // A fault with `effectIfAccepted` matters in the versions that start, too.
    severity:
      overall !== undefined && (effectIfAccepted === "" || overall.severity === "error") ? overall.severity : "warning",
  });
}

function listRejections(value: ServerValue, place: Place, { server }: LineContext): readonly LineRejection[] {
  const { options } = server.daemon;
  // The election algorithm 0 has no port of its own.
  const needsElectionPort = server.serverLines.length > 1 && options.get("electionAlg")?.text !== "0";
  // The value of a template differs from the text in its file.
  const isLiteral = spanText(place.value) === value.text;
  const correction = value.faults.every(({ isCorrected }) => isCorrected) ? correctValue(value, place) : undefined;
  const ofFaults = value.faults.map((fault): LineRejection => {
    const { describe, isRejected, effectIfAccepted } = faultFacts[fault.kind];
    const fix = fault.kind === "third-port" ? fixThirdPort(value, place.value, server) : correction;
    const fails: VersionPredicate = (has) => isRejected?.({ has, needsElectionPort }) ?? true;
    return { ...describe(fault, value), fails, effectIfAccepted, fix: isLiteral ? fix : undefined };
  });
  // These traits are limitations of old versions. For `;2181`, it is "has-no-client-port-in-server-lines".
  const ofSyntax = findNewerSyntax(value).flatMap((trait): LineRejection[] => {
    const words = newerSyntaxMessages[trait];
    if (words === undefined) return [];
    const span = isLiteral ? partOf(place.value, value.text.indexOf(words.startsAt), value.text.length) : undefined;
    return [{ ...words, span, fails: (has) => has(trait) }];
  });
  return [...ofFaults, ...ofSyntax];
}

/** The recorded place of a value ends before its trailing blanks. */
function includeBlanks(place: Place, text: string): Place {
  const { source, end } = place.value;
  const blanks = text.slice(text.trimEnd().length);
  return source.text.startsWith(blanks, end)
    ? { ...place, value: { ...place.value, end: end + blanks.length } }
    : place;
}

function correctValue({ corrected, faults }: ServerValue, place: Place): Fix | undefined {
  const comment = faults.find(({ kind }) => kind === "comment")?.part;
  const fix = comment === undefined ? replaceText(place.value, corrected) : moveComment(place, comment, corrected);
  return fix && { ...fix, safe: faults.every(({ kind }) => faultFacts[kind].isSafe === true) };
}

/** The third port is evidently the client port if `clientPort` has the same number, or if nothing else sets one. */
function fixThirdPort(value: ServerValue, span: Span, { daemon }: Server): Fix | undefined {
  const [{ ports }, ...others] = value.addresses;
  const [quorum = "", election = "", third = "", ...rest] = ports;
  if (others.length > 0 || rest.length > 0 || value.client !== undefined) return undefined;
  const { text: configured } = daemon.options.get("clientPort") ?? {};
  const peers = printServerValue(value, value.host, [quorum, election]);
  if (configured === third) return replaceText(span, peers);
  return configured === undefined ? replaceText(span, `${peers};${third}`) : undefined;
}

const enabling = "multiAddress.enabled";

/** ZooKeeper parses the lines before it applies the option from zoo.cfg, so only the system property counts. */
function* checkSeveralAddresses({ server, checkedDaemon, versionMatrix }: LineContext): Iterable<Diagnostic> {
  const { daemon, host } = checkedDaemon;
  const line = server.serverLines.find(({ addresses, faults }) => addresses.length > 1 && faults.length === 0);
  const flag = `-D${daemon.target.propertyPrefix ?? ""}${enabling}=true`;
  if (line === undefined || daemon.traced.jvm.some(({ text }) => text.toLowerCase() === flag.toLowerCase())) return;
  const supportsFlag: VersionPredicate = (has) => !has("has-one-address-per-server");
  const maySupportFlag = findFailingVersions(daemon, versionMatrix, supportsFlag) !== undefined;
  // `checkValue` reports the versions that have no such flag.
  if (!maySupportFlag) return;
  const hasUnknownFlags = daemon.importIssues.some(({ cause }) => cause === "unknown");
  const areFlagsKnown =
    host.container !== undefined &&
    certaintyOfVariable(host, imageOf(daemon)?.jvmVariable ?? "") === "known" &&
    !hasUnknownFlags;
  const isInFile = daemon.traced.properties.has(enabling);
  yield finding(serverLineInvalid, locateOptionOrDaemon(checkedDaemon, line.key).value, {
    message: `\`${line.key}\` has several addresses, so ZooKeeper doesn't start without the JVM flag \`${flag}\``,
    label: "requires a JVM flag",
    help: isInFile
      ? `pass the flag to every server; \`${enabling}\` in this file is not enough`
      : `pass the flag to every server${areFlagsKnown ? "" : ", unless a file that wasn't checked already does"}`,
    severity: areFlagsKnown ? "error" : "warning",
  });
}
