// Reads a value as its daemon does, where the daemon's notation differs from that of cluster files.
import { isIPv4, isIPv6 } from "../../compiler/catalog/ip-address.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { readText } from "../../compiler/catalog/types.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { isJavaLong } from "../hosts/cleaned-text.ts";
import { trimLikeJava } from "../hosts/syntax/properties.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import { isParsedKey, isSystemProperty, optionNamed } from "./options.ts";

/** How a daemon reads a value. A value has no `ValueInterpretation` if the compiler's checks can judge it as it is written. */
export type ValueInterpretation =
  /** The daemon accepts the value, which a cluster file would spell as `text`. */
  | { readonly kind: "respelled"; readonly text: string }
  /** The daemon accepts the value, but a cluster file can't express it. */
  | { readonly kind: "foreign" }
  /** `isTolerated` is set if the daemon starts with this value, although it rejects other invalid ones. */
  | { readonly kind: "invalid"; readonly expected: string; readonly isTolerated?: true };

export function readOptionValue(daemon: ImportedDaemon, name: string): ValueInterpretation | undefined {
  const { text, content } = daemon.options.get(name) ?? {};
  if (text === undefined || content !== undefined || text.includes(unknownMarker)) return undefined;
  const option = optionNamed(daemon, name);
  if (option === undefined) return undefined;
  // Mesos can read any value from a file on the host, which is not among the user's files.
  if (option.type !== "path" && text.startsWith("file://"))
    return option.facts.takesFileUrl === true ? { kind: "foreign" } : undefined;
  const trimmed = usesJavaProperties(daemon.target) ? trimLikeJava(text) : text;
  return readByType(trimmed, option, daemon.target) ?? respell(text, trimmed);
}

export function readByType(text: string, option: Option, target: DaemonTarget): ValueInterpretation | undefined {
  const isProperty = usesJavaProperties(target);
  // Free text, such as a password, can contain what looks like a comment.
  const hasFixedForm = option.type === "host" || (option.values ?? option.facts.suggestions) !== undefined;
  if (isProperty && hasFixedForm && trailingComment.test(text)) return reject("a value without a comment");
  switch (option.type) {
    case "boolean":
      return isProperty ? readJavaBoolean(text) : undefined;
    case "path":
      return readPath(text, option, target);
    case "duration":
    case "size":
      return option.unit === "mesos" ? readMesosAmount(text, option) : readInteger(text, option, target);
    case "integer":
    case "port":
      return readInteger(text, option, target);
    case "number":
      return isProperty ? readJavaDouble(text) : undefined;
    case "resources":
      return text.search(sizeWithUnit) < 0 ? undefined : reject("megabytes without a unit");
    case "master":
    case "zk":
      // A cluster file would take this for the name of an ensemble. Frameworks accept `local`.
      if (!/^[a-z\d][a-z\d.-]*$/.test(text) || text === "local") return undefined;
      return reject(`${option.type === "master" ? "`host:port`, or " : ""}a URL such as \`zk://host:2181/mesos\``);
    case "host":
      return isProperty ? readJavaHost(text) : undefined;
    default:
      return isProperty ? readZooKeeperString(text, option) : undefined;
  }
}

/** ZooKeeper reads a properties file, whereas Mesos and its frameworks take flags. */
export function usesJavaProperties(target: DaemonTarget): boolean {
  return target.propertyPrefix !== undefined;
}

function respell(written: string, canonical: string): ValueInterpretation | undefined {
  return canonical === written ? undefined : { kind: "respelled", text: canonical };
}

function reject(expected: string): ValueInterpretation {
  return { kind: "invalid", expected };
}

function readJavaBoolean(text: string): ValueInterpretation | undefined {
  const lowercase = text.toLowerCase();
  return lowercase === "true" || lowercase === "false" ? respell(text, lowercase) : reject("`true` or `false`");
}

const javaDouble = /^[+-]?(?:(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?[fFdD]?|NaN|Infinity)$/;

/** Unlike cluster files, Java accepts `.5`, `5e-1` and `0.5f`. */
function readJavaDouble(text: string): ValueInterpretation | undefined {
  if (/^-?\d+(?:\.\d+)?$/.test(text)) return undefined;
  return javaDouble.test(text) ? { kind: "foreign" } : reject("a number such as `0.5`");
}

/** Unlike cluster files, daemons accept relative paths and Windows paths. */
function readPath(text: string, option: Option, target: DaemonTarget): ValueInterpretation | undefined {
  if (usesJavaProperties(target) && stripDecoration(text) !== text) return reject("a path");
  if (text === "" || text.startsWith("file:")) return undefined;
  return text.startsWith("/") && readText(text, option) !== undefined ? undefined : { kind: "foreign" };
}

// The units are those of duration.hpp and bytes.hpp in stout, the utility library of Mesos.
const mesosSize = /^\d+[KMGT]?B$/i;
const mesosDuration = /^-?[\d.]+(?:ns|us|ms|secs|mins|hrs|days|weeks)$/;

function readMesosAmount(text: string, { type }: Option): ValueInterpretation | undefined {
  if (type === "size") return mesosSize.test(text) ? undefined : reject("a size such as `512MB`");
  return mesosDuration.test(text) ? undefined : reject("a number with `ms`, `secs`, `mins`, `hrs`, `days` or `weeks`");
}

const decimal = /^[+-]?\d+$/;
const hexadecimal = /^0x[\da-f]+$/i;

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

function readInteger(text: string, option: Option, target: DaemonTarget): ValueInterpretation | undefined {
  if (decimal.test(text)) return readDecimal(text, option, target);
  // Java's `Integer.getInteger` also reads hexadecimal numbers, such as `jute.maxbuffer=0xfffff`.
  if (hexadecimal.test(text) && isSystemProperty(target, option.name) && !isParsedStrictly(option))
    return respell(text, String(Number(text)));
  if (option.type === "port") return reject("a port number");
  const unit = unitNames[option.unit ?? ""];
  return reject(unit === undefined ? "a whole number" : `a number of ${unit}`);
}

/** Whether ZooKeeper passes a system property to `Integer.parseInt`, like the keys that it parses itself. */
function isParsedStrictly({ facts: { exitsIf } }: Option): boolean {
  return exitsIf === "malformed" || exitsIf === "malformed-in-ensemble";
}

function readDecimal(text: string, option: Option, target: DaemonTarget): ValueInterpretation | undefined {
  // A port has a narrower range, which the compiler checks.
  if ((isParsedKey(target, option.name) || option.facts.exitsIf !== undefined) && option.type !== "port") {
    const bits = option.storedAs === "int64" ? 64 : 32;
    if (BigInt.asIntN(bits, BigInt(text)) !== BigInt(text)) return reject(`a number that fits in ${bits} bits`);
  }
  // ZooKeeper reads this as no port, which a cluster file expresses by leaving the option out.
  if (option.name === "observerMasterPort" && Number(text) <= 0 && isJavaLong(text)) return { kind: "foreign" };
  // A negative amount turns a feature off, or selects the default.
  const hasLowerLimit = option.above !== undefined || option.facts.exitsIf === "below-minimum";
  if (text.startsWith("-") && option.unit !== undefined && !hasLowerLimit) return { kind: "foreign" };
  return text.startsWith("+") ? respell(text, String(Number(text))) : undefined;
}

const dottedQuad = /^\d+(?:\.\d+){3}$/;
const leadingZeros = /\b0+\B/g;
const bracketed = /^\[(.*)\]$/;

/** Java's `InetAddress.getByName` accepts brackets, and takes an empty name for the loopback address. */
function readJavaHost(text: string): ValueInterpretation | undefined {
  const expected = "a host name or an IP address";
  if (text === "") return { kind: "invalid", expected, isTolerated: true };
  if (dottedQuad.test(text) && !isIPv4(text.replaceAll(leadingZeros, ""))) return reject(expected);
  const address = bracketed.exec(text)?.[1] ?? "";
  return isIPv6(address) ? respell(text, address) : undefined;
}

export const providerClassOption = "metricsProvider.className";
const qualifiedClassName = /^[\w$]+(?:\.[\w$]+)+$/;
const electionAlgorithms = [0, 1, 2, 3];
/** See `ClientAuth`, `KeyStoreFileType` and `SnapStream.StreamMode`. Other words, such as `yes` and `JDK`, have to match exactly. */
const ignoresCase = /^peerType$|\.clientAuth$|Store\.type$|^snapshot\.compression\.method$/;
const trailingColons = /(?<!:):+$/;

/** Reads the options that ZooKeeper parses further, although their type is a string. */
function readZooKeeperString(text: string, { name, values }: Option): ValueInterpretation | undefined {
  if (ignoresCase.test(name))
    return respell(text, values?.find((each) => each.toLowerCase() === text.toLowerCase()) ?? text);
  // ZooKeeper compares the value with `yes`, so `false` has the intended effect, and `true` doesn't.
  if (name === "skipACL" && /^(?:false|no|off|0)$/i.test(text)) return respell(text, "no");
  if (name === "electionAlg" && isJavaLong(text))
    return electionAlgorithms.includes(Number(text)) ? respell(text, String(Number(text))) : reject("`3`");
  if (name === providerClassOption && !qualifiedClassName.test(text)) return reject("the full name of a Java class");
  if (name.startsWith("group.")) {
    // Java's `split` drops empty items at the end.
    const ids = text.replace(trailingColons, "").split(":");
    return ids.every(isJavaLong) ? respell(text, ids.map(Number).join(":")) : reject("server IDs separated by `:`");
  }
  return undefined;
}

/** The amount in `mem:8G` or `disk(role):1.5 TiB`. Only cluster files accept a unit there. */
export const sizeWithUnit = /(?<=\b(?:mem|disk)(?:\([^()]*\))?: ?)(\d+(?:\.\d+)?) ?([KMGT])i?B?\b/gi;

/** The comment in `2181 # port`, `2181 // port`, `2181 ; port` or `2181#port`. Java reads it as part of the value. */
export const trailingComment = /(?<!\s)\s+(?:#|\/\/|;\s).*$|#(?<=^\w+#).*$/s;
const trailingSemicolon = /;$/;
const quoted = /^(["'])(.*)\1$/;

/** Removes what other formats allow around a value, from the outside in: `"/data"; # note` becomes `/data`. */
export function stripDecoration(text: string): string {
  return text.replace(trailingComment, "").replace(trailingSemicolon, "").replace(quoted, "$2");
}
