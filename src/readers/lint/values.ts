// Reads a value as its daemon does, where the daemon's notation differs from that of cluster files.
import { wrongType } from "../../compiler/catalog/codes.ts";
import { isIPv4, isIPv6 } from "../../compiler/catalog/ip-address.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { readText } from "../../compiler/catalog/types.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { replaceText, type Diagnostic, type Fix } from "../../compiler/diagnostics/code.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import { listServers } from "../../compiler/record/server-line.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { isJavaLong } from "../hosts/cleaned-text.ts";
import { trimLikeJava } from "../hosts/syntax/properties.ts";
import { unknownText } from "../hosts/syntax/shell-words.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import type { Assumptions } from "./assumptions.ts";
import { judgeVersions } from "./failing-versions.ts";
import { finding } from "./finding.ts";
import { moveComment } from "./line-fixes.ts";
import { locateOptionOrDaemon, locateOptionPart, type Place, type Subject } from "./locate.ts";
import { isParsedKey, isSystemProperty, optionNamed } from "./options.ts";
import { convertAmount, howToSet, spellName } from "./spelling.ts";

export type Reading =
  /** The daemon accepts the value, which a cluster file would spell as `text`. */
  | { readonly kind: "respelled"; readonly text: string }
  /** The daemon accepts the value, but a cluster file can't express it. */
  | { readonly kind: "foreign" }
  /** `isTolerated` is set if the daemon starts with this value, although it rejects other invalid ones. */
  | { readonly kind: "invalid"; readonly expected: string; readonly isTolerated?: true };

/** Undefined if the ordinary checks can judge the value as it is. */
export function readingOf(daemon: ImportedDaemon, name: string): Reading | undefined {
  const { text, content } = daemon.options.get(name) ?? {};
  if (text === undefined || content !== undefined || text.includes(unknownText)) return undefined;
  const option = optionNamed(daemon, name);
  // Mesos reads any value from a file, which is not among the user's files.
  if (option === undefined || (option.type !== "path" && text.startsWith("file://"))) return undefined;
  const trimmed = daemon.target.propertyPrefix === undefined ? text : trimLikeJava(text);
  return read(trimmed, option, daemon.target) ?? respelled(text, trimmed);
}

function respelled(text: string, usual: string): Reading | undefined {
  return usual === text ? undefined : { kind: "respelled", text: usual };
}

function read(text: string, option: Option, target: DaemonTarget): Reading | undefined {
  const isProperties = target.propertyPrefix !== undefined;
  // Free text, such as a password, can contain what looks like a comment.
  const hasFixedForm = option.type === "host" || (option.values ?? option.facts.suggestions) !== undefined;
  if (isProperties && hasFixedForm && trailingComment.test(text))
    return { kind: "invalid", expected: "a value without a comment" };
  switch (option.type) {
    case "boolean":
      return isProperties ? readJavaBoolean(text) : undefined;
    case "path":
      return readPath(text, option, isProperties);
    case "duration":
    case "size":
      return option.unit === "mesos" ? readMesosAmount(text, option) : readInteger(text, option, target);
    case "integer":
    case "port":
      return readInteger(text, option, target);
    case "resources":
      return text.search(sizeWithUnit) < 0 ? undefined : { kind: "invalid", expected: "megabytes without a unit" };
    case "host":
      return isProperties ? readJavaHost(text) : undefined;
    default:
      return isProperties ? readZooKeeperString(text, option) : undefined;
  }
}

const providerClass = "metricsProvider.className";

/** The options that ZooKeeper parses further, although their type is a string. */
function readZooKeeperString(text: string, { name }: Option): Reading | undefined {
  if (name === "peerType") return respelled(text, text.toLowerCase());
  if (name === "electionAlg" && isJavaLong(text))
    return /^[0-3]$/.test(String(Number(text)))
      ? respelled(text, String(Number(text)))
      : { kind: "invalid", expected: "`3`" };
  if (name === providerClass && !/^[\w$]+(?:\.[\w$]+)+$/.test(text))
    return { kind: "invalid", expected: "the full name of a Java class" };
  if (!name.startsWith("group.")) return undefined;
  // Java's `split` drops empty items at the end.
  const ids = text.replace(/(?<!:):+$/, "").split(":");
  if (!ids.every(isJavaLong)) return { kind: "invalid", expected: "server IDs separated by `:`" };
  return respelled(text, ids.map(Number).join(":"));
}

/** Java's `InetAddress.getByName` accepts brackets, and takes an empty name for the loopback address. */
function readJavaHost(text: string): Reading | undefined {
  const expected = "a host name or an IP address";
  if (text === "") return { kind: "invalid", expected, isTolerated: true };
  if (/^\d+(?:\.\d+){3}$/.test(text) && !isIPv4(text.replaceAll(/\b0+\B/g, ""))) return { kind: "invalid", expected };
  const inBrackets = /^\[(.*)\]$/.exec(text)?.[1] ?? "";
  return isIPv6(inBrackets) ? respelled(text, inBrackets) : undefined;
}

/** The amount in `mem:8G` or `disk(role):1.5 TiB`. Only cluster files accept a unit there. */
const sizeWithUnit = /(?<=\b(?:mem|disk)(?:\([^()]*\))?: ?)(\d+(?:\.\d+)?) ?([KMGT])i?B?\b/gi;

function inMegabytes(resources: string): string {
  return resources.replaceAll(sizeWithUnit, (_size, amount: string, unit: string) =>
    String(Math.ceil(Number(amount) * 1024 ** ("KMGT".indexOf(unit.toUpperCase()) - 1))),
  );
}

function readJavaBoolean(text: string): Reading | undefined {
  if (text === "true" || text === "false") return undefined;
  if (/^(?:true|false)$/i.test(text)) return { kind: "respelled", text: text.toLowerCase() };
  return { kind: "invalid", expected: "`true` or `false`" };
}

/** Daemons accept relative paths, and those of Windows. */
function readPath(text: string, option: Option, isProperties: boolean): Reading | undefined {
  if (isProperties && withoutDecoration(text) !== text) return { kind: "invalid", expected: "a path" };
  if (text === "" || text.startsWith("file:")) return undefined;
  return text.startsWith("/") && readText(text, option) !== undefined ? undefined : { kind: "foreign" };
}

const unitNames: Readonly<Record<string, string>> = {
  ticks: "ticks",
  ms: "milliseconds",
  s: "seconds",
  min: "minutes",
  h: "hours",
  d: "days",
  B: "bytes",
  KB: "kilobytes",
  MB: "megabytes",
};

function readInteger(text: string, option: Option, target: DaemonTarget): Reading | undefined {
  const bits = option.storedAs === "int64" ? 64 : 32;
  const isParsed = isParsedKey(target, option.name) && option.type !== "port" && /^[+-]?\d+$/.test(text);
  if (isParsed && BigInt.asIntN(bits, BigInt(text)) !== BigInt(text))
    return { kind: "invalid", expected: `a number that fits in ${bits} bits` };
  // ZooKeeper reads this as no port, which a cluster file expresses by leaving the option out.
  if (option.name === "observerMasterPort" && Number(text) <= 0 && isJavaLong(text)) return { kind: "foreign" };
  // A negative amount turns a feature off, or selects the default.
  if (/^-\d+$/.test(text) && option.unit !== undefined && option.above === undefined) return { kind: "foreign" };
  if (/^-?\d+$/.test(text)) return undefined;
  // Java's `Integer.getInteger` also reads hexadecimal numbers, such as `jute.maxbuffer=0xfffff`.
  const isHexadecimal = /^0x[\da-f]+$/i.test(text) && isSystemProperty(target, option.name);
  if (isHexadecimal || /^\+\d+$/.test(text)) return { kind: "respelled", text: String(Number(text)) };
  const unit = unitNames[option.unit ?? ""];
  const expected = unit === undefined ? "a whole number" : `a number of ${unit}`;
  return { kind: "invalid", expected: option.type === "port" ? "a port number" : expected };
}

/** The units are those of stout's duration.hpp and bytes.hpp. */
function readMesosAmount(text: string, { type }: Option): Reading | undefined {
  if (type === "size")
    return /^\d+[KMGT]?B$/i.test(text) ? undefined : { kind: "invalid", expected: "a size such as `512MB`" };
  if (/^-?[\d.]+(?:ns|us|ms|secs|mins|hrs|days|weeks)$/.test(text)) return undefined;
  return { kind: "invalid", expected: "a number with `ms`, `secs`, `mins`, `hrs`, `days` or `weeks`" };
}

const trailingComment = /(?<!\s)\s+(?:#|\/\/|;\s).*$|#(?<=^\w+#).*$/s;

/** Removes what other formats allow around a value: a comment, a semicolon and quotes. */
export function withoutDecoration(text: string): string {
  const bare = text.replace(trailingComment, "").replace(/;$/, "");
  return bare.replace(/^(["'])(.*)\1$/, "$2");
}

export function* invalidValues(subject: Subject, assumptions: Assumptions): Iterable<Diagnostic> {
  const { daemon } = subject;
  for (const [name, { text = "", written }] of daemon.options) {
    // A derived value, such as the client port in a server line, is checked with its source.
    if (written === undefined) continue;
    const reading = readingOf(daemon, name);
    if (reading?.kind !== "invalid") continue;
    const [option, place] = [optionNamed(daemon, name), locateOptionOrDaemon(subject, name)];
    if (option === undefined) continue;
    const meant = intendedValue(text, option, daemon);
    const fails = (version: Version): boolean => reading.isTolerated !== true && rejectsInvalid(daemon, name, version);
    const failure = judgeVersions(daemon, assumptions, (_traits, version) => fails(version));
    const found = text === "" ? "empty" : `\`${text.replaceAll(/\s+/g, " ")}\``;
    const part = spanText(place.value) === text ? undefined : locateSizeWithUnit(subject, name, text);
    const remedy = part?.remedy ?? (meant === undefined ? undefined : howToSet(subject, name, meant));
    const hasComment = trailingComment.test(text);
    const effect =
      failure === undefined ? `${daemon.target.title} does not read it as intended` : `${failure.who} does not start`;
    yield finding(wrongType, part?.span ?? place.value, {
      message: `\`${spellName(subject, name)}\` is ${found}, so ${effect}`,
      label: hasComment ? "the comment is part of the value" : labelFor(text, reading.expected),
      help: hasComment ? "remove the comment, or move it to a line of its own" : remedy,
      fix: part?.fix ?? correctValue(place, text, meant),
      severity: failure?.severity ?? "warning",
    });
  }
}

/** Replaces the value `text` with `meant`, and keeps a comment where the file has a place for one. */
export function correctValue(place: Place, text: string, meant: string | undefined): Fix | undefined {
  if (spanText(place.value) !== text) return undefined;
  const [comment] = trailingComment.exec(text) ?? [];
  const moved = comment === undefined ? undefined : moveComment(place, comment, meant ?? withoutDecoration(text));
  return moved ?? (meant === undefined ? undefined : replaceText(place.value, meant));
}

/** For resources that are put together from variables, or from the files of a directory. */
function locateSizeWithUnit(
  subject: Subject,
  name: string,
  text: string,
): { span: Span; remedy: string; fix: Fix } | undefined {
  const [size] = text.matchAll(sizeWithUnit);
  if (size === undefined) return undefined;
  const span = locateOptionPart(subject, name, { start: size.index, end: size.index + size[0].length });
  const megabytes = inMegabytes(`mem:${size[0]}`).slice("mem:".length);
  return span && { span, remedy: `use ${megabytes}`, fix: replaceText(span, megabytes) };
}

function labelFor(text: string, expected: string): string {
  return /^["']/.test(text) ? "the quotes are part of the value" : `expected ${expected}`;
}

/** Every version of ZooKeeper that has these options rejects an invalid value. */
const strictBooleans = new Set(["standaloneEnabled", "reconfigEnabled"]);

/** Whether this version exits if the option's value isn't the one that the user intended. */
export function rejectsInvalid({ target, options }: ImportedDaemon, name: string, version: Version): boolean {
  if (target.propertyPrefix === undefined) return true;
  const option = findOption(target, version, name);
  if (option === undefined || !isParsedKey(target, name)) return false;
  // A server of an ensemble doesn't find its `myid` then.
  if (name === "dataDir") return listServers(options).length > 1;
  // A version with several algorithms checks the number only when it starts an election.
  if (name === "electionAlg" && option.values?.length !== 1 && isJavaLong(options.get(name)?.text ?? ""))
    return listServers(options).length > 1;
  // Only the provider that is in use parses its options.
  if (name.startsWith("metricsProvider.")) return name === providerClass;
  if (option.type === "path") return name === "dynamicConfigFile";
  if (option.type !== "boolean") return option.type !== "string" || !name.startsWith("quorum.auth.");
  // An invalid value counts as false, which contradicts the other flags.
  const requiresSasl = options.get("quorum.auth.learnerRequireSasl")?.text === "true";
  if (strictBooleans.has(name) || (name === "quorum.auth.enableSasl" && requiresSasl)) return true;
  return target.traits["rejects-invalid-booleans"]?.some((range) => inVersionRange(range, version)) ?? false;
}

function intendedValue(text: string, option: Option, { target, options }: ImportedDaemon): string | undefined {
  const bare = withoutDecoration(text);
  if (bare === "") return undefined;
  if (option.type === "resources") return inMegabytes(bare);
  if (option.name.startsWith("group.") && /^\d+(?:[,;: ]+\d+)*$/.test(bare)) return bare.replaceAll(/\D+/g, ":");
  if (read(bare, option, target)?.kind !== "invalid") return bare;
  if (option.type === "boolean" && /^(?:yes|on|1|no|off|0)$/i.test(bare)) return String(/^(?:yes|on|1)$/i.test(bare));
  return convertAmount(option, bare.replace(" ", ""), Number(options.get("tickTime")?.text) || undefined);
}
