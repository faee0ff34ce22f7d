// Converts a daemon's arguments, as read from a host's files, to a record.
import type { Option } from "../../compiler/catalog/option.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import { isPasswordKey } from "../../compiler/diagnostics/source-passwords.ts";
import { peerCredentialsIn } from "../../compiler/record/peer-credentials.ts";
import type { RecordValue, ServiceRecord } from "../../compiler/record/record.ts";
import { hidePasswords, parseOptionValue } from "../../compiler/record/value.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { harmless } from "../../support/password-patterns.ts";
import { Secret, type Text } from "../../support/secret.ts";
import { hasPassword, isRelatedToPasswords, looksRandom } from "../../support/plain-passwords.ts";
import { resolveOption, type ResolvedOption } from "./resolve-option.ts";
import type { ConfiguredOption, DaemonArguments } from "./daemon-arguments.ts";
import { readLimits } from "./init/service-limits.ts";
import { unknownDirectory } from "./unknown-values.ts";
import { isSameValue } from "../records/compare-values.ts";

/** Option names are resolved in `version`, or else in the latest version that has them. `address` is the node's address. */
export function daemonRecord(daemon: DaemonArguments, version: Version | undefined, address?: string): ServiceRecord {
  const { target, instance, service, user, jvm, id, serviceSettings } = daemon;
  const options = Object.fromEntries(recordOptions(daemon, version));
  return {
    name: service,
    program: target.name,
    instance,
    release: version,
    packaging: packagingOf(daemon),
    init: daemon.init,
    user,
    id,
    limits: readLimits(serviceSettings),
    options,
    environment: Object.fromEntries(
      customVariables(daemon, address).map(([name, value]) => [name, markSecret(daemon, `environment ${name}`, value)]),
    ),
    launch: daemon.launch,
    jvm: jvm.map((word) => (isSecretJvmOption(daemon, word) ? new Secret(word) : word)),
    peerCredentials: peerCredentialsIn(options, target, version ?? target.defaultRelease),
  };
}

function* recordOptions(daemon: DaemonArguments, version: Version | undefined): Iterable<[string, RecordValue]> {
  for (const [name, given] of daemon.options) {
    if (given.text === unknownDirectory) {
      yield [name, Secret.missing("directory on the host")];
      continue;
    }
    const resolved = resolveInLatest(daemon.target, version, name, given);
    if (resolved === undefined) {
      yield [name, markSecret(daemon, name, unknownOptionValue(name, given.text ?? "true"))];
      continue;
    }
    const { option } = resolved;
    // ZooKeeper takes the role of a server from the list of servers, regardless of `peerType`.
    if (option.facts.managed?.follows !== undefined) continue;
    const value = givenValue(resolved);
    yield [option.name, canBeSecret(option) ? markSecret(daemon, name, value) : value];
  }
}

/** No target says whether an unknown option is sensitive, and it can be a misspelled one. */
function unknownOptionValue(name: string, text: string): Text {
  const isSuspect = isPasswordKey(name) || isRelatedToPasswords(name) || looksRandom(text);
  return isSuspect && !harmless.test(text) ? new Secret(text) : hidePasswords(text);
}

/** Like `hasPassword`, but the name of the variable or the property can be misspelled. */
export function isPasswordValue(value: string, name = ""): boolean {
  return hasPassword(value, isPasswordKey(name) ? "password" : name);
}

/** Whether two spellings of an option mean the same, such as `--quiet` and `--quiet=true`, or attributes in different orders. */
export function isSameOption(
  target: DaemonTarget,
  name: string,
  left: ConfiguredOption,
  right: ConfiguredOption,
): boolean {
  if (left.text === right.text && left.content === right.content) return true;
  const [first, second] = [left, right].map((given) => resolveInLatest(target, undefined, name, given));
  return first !== undefined && second !== undefined && isSameValue(givenValue(first), givenValue(second)) === true;
}

function resolveInLatest(
  target: DaemonTarget,
  version: Version | undefined,
  name: string,
  given: ConfiguredOption,
): ResolvedOption | undefined {
  for (const each of version === undefined ? target.releases.toReversed() : [version]) {
    const resolved = resolveOption(target, each, name, given);
    if (resolved !== undefined) return resolved;
  }
  return undefined;
}

/** `-Djavax.net.ssl.keyStorePassword=…`, but not the path of a password file or a flag. */
export function isSecretJvmOption({ secrets }: DaemonArguments, word: string): boolean {
  const [, property, value = word] = /^-D([^=]+)=(.*)/s.exec(word) ?? [];
  return secrets.has("jvm") || isPasswordValue(value, property);
}

/** Wraps a string as a secret if it comes from a file that only its owner can read. */
function markSecret<Value extends RecordValue>(
  { secrets }: DaemonArguments,
  name: string,
  value: Value,
): Value | Secret {
  return typeof value === "string" && secrets.has(name) ? new Secret(value) : value;
}

/** Returns `container` even for containerized daemons that mesosc would start without a container. */
function packagingOf({ container, isPackagingKnown, packaging }: DaemonArguments): string | undefined {
  if (container !== undefined) return container.packaging ?? "container";
  return isPackagingKnown ? packaging : undefined;
}

/** The variables that mesosc doesn't generate itself. `address` is the node's address. */
export function customVariables(
  { environment, layout }: DaemonArguments,
  address: string | undefined,
): readonly (readonly [name: string, value: string])[] {
  return [...environment].filter(
    ([name, value]) => layout.service.environment?.[name] !== "{ipv4}" || (address !== undefined && value !== address),
  );
}

/** The value that the daemon reads from its argument, or from the file that the argument references. */
export function givenValue({ option, text = "true", content }: ResolvedOption): RecordValue {
  return content === undefined ? parseOptionValue(text, option, "argument") : parseOptionValue(content, option, "file");
}

/** Excludes booleans, numbers, and values that mesosc computes, such as the server list. */
function canBeSecret({ type, facts }: Option): boolean {
  const isAmount = /^(?:boolean|duration|integer|number|percentage|port|rate|size)$/.test(type);
  return facts.managed === undefined && !isAmount;
}
