// Derives options that the cluster file doesn't set: quorum, ZooKeeper URLs, addresses and package defaults.
//
// `derived` in a daemon's target.yaml lists them, each with a constant or the name of a computed value. For the masters, it has
// `quorum: quorum`, so three masters get `quorum = 2`.
import type { Option } from "../../catalog/option.ts";
import { inVersionRange, type Version } from "../../catalog/version.ts";
import { readText } from "../../catalog/types.ts";
import type { Value } from "../../catalog/value.ts";
import { pluralize } from "../../diagnostics/wording.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import type { EnvironmentVariable, Setting, Origin } from "../../model/cluster.ts";
import { instanceSuffix } from "../../model/layout-of.ts";
import { findEnabled, tlsVariablesIn } from "../../model/tls/libprocess-tls.ts";
import { majority } from "../../model/voters.ts";
import { isNeededIn } from "../../targets/defaults.ts";
import type { DerivedValue } from "../../targets/derived-value.ts";
import type { Platform, DaemonTarget } from "../../targets/target.ts";
import type { Span } from "../../text/source.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import { makeSetting } from "../values/read-setting.ts";
import { readZk, zkPart, type ZkPart } from "../values/zk.ts";
import type { EffectiveSettings } from "./cascade.ts";
import type { RoleContext, SettingSource, ZkOrigin } from "./context.ts";
import { readEnvironment } from "./sections.ts";
import { findOption } from "./option-lookup.ts";
import { ipv4Of, isLoopbackAddress } from "../../model/network/loopback.ts";

interface Derivation {
  readonly option: Option;
  /** The name of a computed value, or a literal. */
  readonly from: DerivedValue | { readonly value: string | number | boolean };
  /** The value is only derived if this option is set. */
  readonly with?: string | undefined;
  /** If one of these options is set, the value isn't derived. */
  readonly unless: readonly string[];
  readonly needsCredentials?: boolean;
}

/** The options that the cluster file sets. */
type Assigned = ReadonlyMap<string, { readonly keySpan: Span }>;

/** The target's derivations for the options that a version supports. */
export function derivationsIn(
  version: Version,
  { target, instance }: Pick<RoleContext, "target" | "instance">,
): readonly Derivation[] {
  const { first, further } = derivationsByInstance(target, version);
  return instance === undefined ? first : further;
}

/** The "first" instance of a daemon on a node has the package's files. A "further" one is a second role of that daemon there. */
const derivationsByInstance = memoizeByText((target: DaemonTarget, version: Version) => ({
  first: findDerivations(target, version, "first"),
  further: findDerivations(target, version, "further"),
}));

function findDerivations(target: DaemonTarget, version: Version, instance: "first" | "further"): Derivation[] {
  const derivations: Derivation[] = [];
  for (const [name, derivation] of Object.entries(target.derived)) {
    const option = findOption(target, version, name);
    // This version lacks the option, or has the name only as an alias of another option.
    if (option?.name !== name) continue;
    if (typeof derivation === "string") {
      derivations.push({ option, from: derivation, with: undefined, unless: [] });
      continue;
    }
    const { with: other, unless = [] } = derivation;
    // `for: further-instances` keeps two instances apart. For example, a further agent always gets its own `runtime_dir`. The
    // first instance gets such a value only if the derivation also has `with`, and that option is set.
    const separatesInstance = derivation.for !== undefined && instance === "further";
    const appliesToFirst = derivation.for === undefined || other !== undefined;
    if (!inVersionRange(derivation, version) || !(separatesInstance || appliesToFirst)) continue;
    const from = "from" in derivation ? derivation.from : { value: derivation.value };
    const needsCredentials = "needsCredentials" in derivation;
    derivations.push({ option, from, with: separatesInstance ? undefined : other, unless, needsCredentials });
  }
  return derivations;
}

/** Sources for the options that aren't `assigned`. `roleVersions` has the versions of all members of the role. */
export function deriveOptions(
  effective: EffectiveSettings,
  version: Version,
  roleVersions: readonly Version[],
  assigned: Assigned,
  context: RoleContext,
): readonly SettingSource[] {
  return derivationsIn(version, context)
    .filter(({ option, unless }) => !assigned.has(option.name) && !unless.some((name) => assigned.has(name)))
    .filter(({ with: other }) => other === undefined || assigned.has(other))
    .filter(({ option }) => isNeededIn(roleVersions, context.target, option.name))
    .map(({ option, from, with: other, needsCredentials = false }): SettingSource => {
      if (from === "tls-variables") return passTlsVariables(option, effective, version, context);
      const isPerNode = isNodeValue(from);
      return {
        option,
        isPerNode,
        // `tick` is ZooKeeper's `tickTime` in milliseconds, for the options that are measured in ticks.
        read(node, tick) {
          const derived = isPerNode
            ? deriveForNode(option, from, node)
            : deriveShared(option, from, effective, context);
          if (typeof derived !== "object") return derived;
          const origin =
            derived.origin.kind === "default" ? (companionOrigin(other, assigned) ?? derived.origin) : derived.origin;
          const value = from === "masters-zk" && !needsCredentials ? withoutCredentials(derived.value) : derived.value;
          return makeSetting(option, value, origin, tick);
        },
      };
    });
}

function withoutCredentials(url: Value): Value {
  return url.kind === "zk" ? { kind: "zk", servers: url.servers, path: url.path } : url;
}

/** The origin of a value that mesosc sets only because another option is set. */
function companionOrigin(other: string | undefined, assigned: Assigned): Origin | undefined {
  const keySpan = other === undefined ? undefined : assigned.get(other)?.keySpan;
  return keySpan && { kind: "derived", how: `set by mesosc together with \`${other ?? ""}\``, from: [keySpan] };
}

/** Executors don't inherit their agent's TLS variables, so the variables are passed in an option. */
function passTlsVariables(
  option: Option,
  { sections }: EffectiveSettings,
  version: Version,
  context: RoleContext,
): SettingSource {
  const { resolver, target } = context;
  const entries = Array.from(sections.get("environment")?.entries.values() ?? [], ({ entry }) => entry);
  const isPerNode = entries.some(({ value }) => resolver.dependsOnNode(value));
  return {
    option,
    isPerNode,
    read(node) {
      if (entries.length === 0) return undefined;
      const variables = readEnvironment(entries, isPerNode ? viewOf(node, resolver) : undefined, context);
      return tlsVariablesSetting(option, variables, target, version);
    },
  };
}

/**
 * The agent's TLS variables as JSON: `{"LIBPROCESS_SSL_ENABLED":"true","LIBPROCESS_SSL_KEY_FILE":"/k"}`.
 *
 * Undefined if the agent accepts unencrypted connections: the variable that enables TLS (`facts.if`) is off, or the one that also
 * allows plaintext ("unless", LIBPROCESS_SSL_SUPPORT_DOWNGRADE) is on.
 */
export function tlsVariablesSetting(
  option: Option,
  variables: readonly EnvironmentVariable[],
  target: DaemonTarget,
  version: Version,
): Setting | undefined {
  const known = tlsVariablesIn(target, version);
  const enabled = findEnabled(variables, known);
  if (enabled === undefined || findEnabled(variables, known, "unless") !== undefined) return undefined;
  // LIBPROCESS_SSL_ENABLED, LIBPROCESS_SSL_KEY_FILE and related variables share a prefix.
  const prefixes = known.map((facts) => facts.if?.replace(/[^_]+$/, "") ?? "");
  const own = variables.filter(({ name }) => prefixes.some((prefix) => name.startsWith(prefix)));
  const json = Object.fromEntries(own.map(({ name, text }) => [name, text]));
  // A text that isn't a string is a secret, which would make the whole JSON one. But the agent publishes this option, and the
  // flag is known to be on, so a plain "true" replaces it.
  if (typeof enabled.text !== "string") json[enabled.name] = "true";
  const how = "the TLS variables in `environment`, which executors don't inherit";
  return makeSetting(option, { kind: "json", json }, { kind: "derived", how, from: [enabled.keySpan] });
}

type Derived = Pick<Setting, "value" | "origin">;

/** Returns `invalid` if an input of the derivation has an error. */
function deriveShared(
  option: Option,
  from: Exclude<Derivation["from"], NodeValue | "tls-variables">,
  effective: EffectiveSettings,
  context: RoleContext,
): Derived | "invalid" {
  const { target, masters, cluster } = context;
  if (typeof from === "object") {
    const value = literalFor(option, from.value, context);
    return { value, origin: { kind: "default", how: `set by mesosc for ${target.title}` } };
  }
  switch (from) {
    case "quorum": {
      if (masters === undefined || masters.count === 0) return "invalid";
      const how = `a majority of ${pluralize(masters.count, "master")}`;
      const value = valueFor(option, String(majority(masters.count)));
      return { value, origin: { kind: "derived", how, from: [masters.span] } };
    }
    case "cluster-name": {
      const origin: Origin = { kind: "derived", how: "the cluster's name", from: [cluster.span] };
      return { value: valueFor(option, cluster.name), origin };
    }
    case "masters-zk":
      return context.mastersZk() ?? "invalid";
    case "own-zk":
    case "own-zk-hosts":
    case "own-zk-path": {
      const zk = explicitZk(effective, context) ?? context.defaultZk();
      return zk === undefined ? "invalid" : { value: zkPart(zk.value, from), origin: zk.origin };
    }
  }
}

/** The ZooKeeper URL that the role's blocks set, from which other options are derived. */
function explicitZk({ settings }: EffectiveSettings, context: RoleContext): ZkOrigin | undefined {
  const { resolver, statePath } = context;
  const value = settings.get("zk")?.entry.value;
  if (value === undefined || resolver.dependsOnNode(value)) return undefined;
  const datum = resolver.datum(value, undefined);
  const zk = datum === undefined ? undefined : readZk(datum, statePath, context);
  return zk === undefined ? undefined : { ...zk, origin: resolver.origin(value) };
}

const nodeValues = ["node-ip", "node-address", "node-name", "own-name-is-loopback", "has-cgroups-v1"] as const;
type NodeValue = (typeof nodeValues)[number];

function isNodeValue(from: Derivation["from"]): from is NodeValue {
  return nodeValues.some((value) => value === from);
}

/** Undefined if the node has no such value. For example, the Mesos option `ip` accepts only IPv4. */
function deriveForNode(
  option: Option,
  from: NodeValue,
  { node, invalidKeys }: NodeDraft,
): Derived | undefined | "invalid" {
  const { address, name, platform, cgroups, span } = node;
  if (from === "has-cgroups-v1") {
    return cgroups === "v2" ? { value: valueFor(option, "false"), origin: cgroupsOrigin(platform) } : undefined;
  }
  if (from !== "node-name" && invalidKeys.has("address")) return "invalid";
  if (from === "node-ip") {
    const ip = ipv4Of(node);
    return ip === undefined ? undefined : { value: valueFor(option, ip), origin: addressOrigin(address?.span ?? span) };
  }
  if (from === "own-name-is-loopback") {
    // This sets `quorumListenOnAllIPs`. Debian and Ubuntu map a host's own name to 127.0.1.1, so a ZooKeeper server that is
    // listed by name would otherwise listen for its peers only there. A node at `localhost` is meant to.
    const isLoopback = address?.kind === "name" && platform.ownName === "loopback" && !isLoopbackAddress(address);
    return isLoopback ? { value: valueFor(option, "true"), origin: addressOrigin(address.span) } : undefined;
  }
  return from === "node-name" || address === undefined
    ? { value: valueFor(option, name), origin: nameOrigin(span) }
    : { value: valueFor(option, address.text), origin: addressOrigin(address.span) };
}

const cgroupsOrigin = memoize(({ title }: Platform): Origin => ({
  kind: "derived",
  how: `${title} boots with cgroups v2`,
  from: [],
}));

// Thousands of nodes come from one pattern, so they share one origin.
const addressOrigin = memoize((span: Span): Origin => ({ kind: "derived", how: "the node's address", from: [span] }));
const nameOrigin = memoize((span: Span): Origin => ({ kind: "derived", how: "the node's name", from: [span] }));

/** Parses a literal in the target data as the option's type. */
export function literalFor(option: Option, literal: string | number | boolean, { instance }: RoleContext): Value {
  return valueFor(option, String(literal).replaceAll("{instance}", instanceSuffix(instance)));
}

/** Parses a computed string as the option's type. */
export function valueFor(option: Option, text: string): Value {
  return readText(text, option) ?? { kind: "text", text };
}

/** Whether the derived value is the role's own ZooKeeper URL, or a part of it. */
export function isZkPart(from: Derivation["from"]): from is ZkPart {
  return from === "own-zk" || from === "own-zk-hosts" || from === "own-zk-path";
}
