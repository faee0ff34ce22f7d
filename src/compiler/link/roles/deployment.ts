// Resolves a service's version, packaging, init system, user and prefix, which can be set at every cascade level.
//
// The levels are the cluster, a node, the role and its `on` blocks, of which the innermost wins (cascade.ts). With
// `packaging = tarball  version = 3.8.99`, the `release` is 3.8.99, which is installed, and the `version` is 3.8.8, whose
// data applies.
import { notInEnum, wrongType } from "../../catalog/codes.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { plainText, type Datum } from "../../catalog/datum.ts";
import { entryForVersion, inVersionRange, seriesOf, type Version } from "../../catalog/version.ts";
import {
  advise,
  assignment,
  assignments,
  clusterOwner,
  either,
  removal,
  type Advice,
  type Owner,
} from "../../diagnostics/advice.ts";
import { diagnose, replaceText, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Deployment, Origin } from "../../model/cluster.ts";
import type { LayoutFacts, Platform, DaemonTarget } from "../../targets/target.ts";
import { isWithin, type Span } from "../../text/source.ts";
import { initUnsupported, packagingUnsupported, prefixUnused } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import { acceptPlatform, reportUnknownOs } from "../nodes/cluster-block.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import type { Block, Entry } from "../values/blocks.ts";
import { languageOption, levelNames } from "../values/language-settings.ts";
import { readSetting } from "../values/read-setting.ts";
import { entriesOfLevels, type EffectiveSettings } from "./cascade.ts";
import { acceptVersion, unknownVersion } from "./nearest-versions.ts";
import { recordPrecedence } from "./overridden.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import { dataVersion, knownVersion } from "../../catalog/newer-version.ts";
import { productVersions } from "../../targets/facts/product-versions.ts";
import type { Level } from "../context.ts";

/** The service whose deployment is being resolved. */
interface Service {
  readonly owner: Owner;
  readonly target: DaemonTarget;
  readonly node: NodeDraft;
  readonly settings: EffectiveSettings;
  readonly context: LinkContext;
}

interface Found<T> {
  readonly value: T;
  readonly origin: Origin;
}

/** Reads the deployment of a role's nodes, and shares the result among nodes whose blocks don't affect it. */
export function createDeploymentReader(
  owner: Owner,
  target: DaemonTarget,
  settings: EffectiveSettings,
  context: LinkContext,
): (node: NodeDraft) => Deployment {
  const { resolver, cluster } = context;
  const dependsOnNode = (entries: readonly Entry[]): boolean =>
    entries.some(({ value }) => resolver.dependsOnNode(value));
  // `levelNames` are the keys that this file reads: `version`, `packaging`, `init`, `user` and `prefix`.
  const own = levelNames.flatMap((key) => settings.settings.get(key)?.entry ?? []);
  const isPerNode = dependsOnNode([...own, ...entriesIn(cluster.block)]);
  // Keyed by the innermost block outside the role that has such a key, and by the operating system.
  const shared = new Map<Block, Map<Platform, Deployment>>();
  return (node) => {
    const read = (): Deployment => readDeployment({ owner, target, node, settings, context });
    const entries = entriesIn(node.block);
    // A node with an invalid `os` has a substitute platform, and skips its checks, so it can't share the result.
    if (isPerNode || node.invalidKeys.has("os") || dependsOnNode(entries)) return read();
    const block = entries.length === 0 ? cluster.block : node.block;
    const ofBlock = shared.get(block) ?? new Map<Platform, Deployment>();
    shared.set(block, ofBlock);
    const deployment = ofBlock.get(node.node.platform) ?? read();
    ofBlock.set(node.node.platform, deployment);
    return deployment;
  };
}

/** The deployment settings in the cluster block or a node block. */
function entriesIn({ settings, sections }: Block): readonly Entry[] {
  if (sections.size === 0 && !levelNames.some((key) => settings.has(key))) return [];
  const versions = sections.get("versions")?.entries.values() ?? [];
  return [...levelNames.flatMap((key) => settings.get(key) ?? []), ...versions];
}

function readDeployment(service: Service): Deployment {
  const chosen = versionOf(service);
  const packaging = packagingOf(service, dataVersion(service.target, chosen.value));
  const version = packagedVersion(chosen, packaging.value, service);
  const init = initOf(service);
  const user = plainSetting("user", service);
  return {
    release: version.value,
    version: dataVersion(service.target, version.value),
    versionOrigin: version.origin,
    versionLevel: chosen.level,
    ignoredVersion:
      chosen.origin.kind === "written" && version !== chosen
        ? { release: chosen.value, span: chosen.origin.span }
        : undefined,
    packaging: packaging.value,
    packagingOrigin: packaging.origin,
    ...init,
    user: user?.value,
    userOrigin: user?.origin,
    prefix: prefixOf(service, packaging.value),
  };
}

interface ExplicitValue extends Found<string> {
  readonly entry: Entry;
  readonly level?: Level;
}

/** The innermost value of a key. Outside the role, skips values that only other daemons support (see `supports`). */
function explicitValue(
  key: string,
  service: Service,
  supports?: (daemon: DaemonTarget, text: string) => boolean,
): ExplicitValue | undefined {
  const { target, settings, node, context } = service;
  const entries = [...entriesOfLevels(key, target.program, settings, node, context)];
  for (const [index, { level, entry }] of entries.entries()) {
    const found = readText(entry, key, service);
    // An entry in `versions { mesos = … }` names its daemon, so it isn't meant for any other.
    const isForAll = (level === "node" || level === "cluster") && entry.area !== "versions";
    const isSupportedBy = (daemon: DaemonTarget): boolean => supports?.(daemon, found?.value ?? "") === true;
    if (isForAll && !isSupportedBy(target) && context.targets.daemons.values().some(isSupportedBy)) continue;
    // This lets overridden.ts report an outer value that no service uses.
    recordPrecedence(entries.slice(index), context.precedence);
    return found && { ...found, level };
  }
  return undefined;
}

/** These values appear in messages and paths, so secrets are rejected. */
function readText(entry: Entry, key: string, { node, context }: Service): ExplicitValue | undefined {
  const view = viewOf(node, context.resolver);
  const setting = readSetting(entry, languageOption(key), view, context);
  if (setting === undefined) return undefined;
  const { value, origin } = setting;
  if (value.kind === "text" && typeof value.text === "string") return { value: value.text, origin, entry };
  const data = {
    key,
    expected: "a plain string",
    found: setting.secret === undefined ? "the contents of a file" : "a secret",
  };
  return context.report(diagnose(wrongType, entry.value.span, data));
}

function unknownValue(key: string, text: string, values: readonly string[], span: Span): Diagnostic {
  return diagnose(notInEnum, span, { key, found: `\`${text}\``, values, nearest: nearest(text, values) });
}

/** Replaces an unknown version with the closest known one, to avoid cascading errors about options. */
function versionOf(service: Service): Found<Version> & Pick<ExplicitValue, "level"> {
  const { target, context } = service;
  const requested = context.versions.get(target.program);
  if (requested !== undefined)
    return { value: requested, origin: { kind: "derived", how: "requested with --as", from: [] } };

  const found = explicitValue("version", service, (daemon, text) => knownVersion(daemon, text) !== undefined);
  if (found === undefined) {
    const how = `the ${target.requiresVersion ? "assumed" : "default"} version of ${target.title}`;
    return { value: target.defaultRelease, origin: { kind: "default", how } };
  }
  const { value, origin, entry } = found;
  // `known` is the value itself, an older version if the value is newer than the data, or undefined if it is invalid.
  const known = knownVersion(target, value);
  const product =
    known === value
      ? undefined
      : asProductVersion(value, explicitValue("packaging", service)?.value ?? "", service.owner, target);
  // With `packaging = confluent`, 7.6.1 passes for a future ZooKeeper. `release-unpackaged` reports that it is Confluent's version.
  if (known !== undefined && product !== undefined) return found;
  if (acceptVersion(target, value, entry.value.span, context.report)) return found;
  const key = entry.area === "versions" ? entry.key : `version of ${target.title}`;
  const data = unknownVersion(key, value, target.releases);
  const error = diagnose(notInEnum, entry.value.span, data);
  if (product !== undefined) {
    context.report(reword(error, { label: `not a version of ${target.title}`, help: product.help }));
    return { value: product.release, origin };
  }
  context.report(withPackagedVersion(error, data.nearest, entry, service));
  // The user didn't write the replacement, so it gets no error that it isn't packaged.
  const how = "the closest known version";
  return { value: data.nearest ?? target.defaultRelease, origin: { kind: "derived", how, from: [] } };
}

/**
 * Corrects the suggestion for an unknown version, if the operating system's package would run instead of it. Debian 12
 * packages 3.8.0, so `3.8` means that version, and `3.9` requires a tarball.
 */
function withPackagedVersion(
  error: Diagnostic,
  suggested: Version | undefined,
  entry: Entry,
  service: Service,
): Diagnostic {
  if (suggested === undefined) return error;
  const { owner, target, node } = service;
  const packaging = packagingOf(service, suggested).value;
  const packaged = versionOfPackage(packaging, service);
  if (packaged === undefined || packaged === suggested || mayBeInstalled(suggested, service)) return error;

  const setVersion = (version: Version): Advice =>
    entry.area === "versions"
      ? assignment(clusterOwner, ["versions", target.program], version)
      : assignment(owner, "version", version);
  const usePackage = advise`set ${setVersion(packaged)}, which ${node.node.platform.name} packages`;
  const install = adviseInstalling(suggested, packaging, service);
  const useOwn = install && advise`${install} and ${setVersion(suggested)}`;
  if (seriesOf(packaged) !== seriesOf(suggested))
    return reword(error, { label: "unknown version", help: either([useOwn, usePackage], "\nor ") });
  const words = { label: didYouMean(packaged, undefined), help: either([usePackage, useOwn], "\nor ") };
  return reword(error, words, replaceText(error.span, packaged));
}

/** Reads a version as that of the product that bundles the daemon, such as Confluent Platform 7.6.1, if it can be one. */
export function asProductVersion(
  version: string,
  packaging: string,
  owner: Owner,
  target: DaemonTarget,
): { release: Version; help: Advice } | undefined {
  const layouts = Object.hasOwn(target.packagings, packaging) ? (target.packagings[packaging] ?? []) : [];
  const versions = layouts.map((layout) => productVersions(target, layout)).find((each) => each !== undefined) ?? [];
  // ZooKeeper has versions 3.x too, so 3.9.2 needs a Confluent 3.9 to match. For 7.6.1, any Confluent 7 is enough.
  const isAmbiguous = target.releases.some((release) => release.split(".")[0] === version.split(".")[0]);
  const series = `${version.split(".", isAmbiguous ? 2 : 1).join(".")}.`;
  if (!/^[\d.]+$/.test(version) || !versions.some(({ since }) => since.startsWith(series))) return undefined;
  const release = entryForVersion(versions, version)?.release;
  if (release === undefined) return undefined;
  const help = advise`\`version\` is that of ${target.title}; ${packaging} ${version} includes ${target.title} ${release}, so set ${assignment(owner, "version", release)}`;
  return { release, help };
}

function packagingOf(service: Service, version: Version): Found<string> {
  const { target, node, context } = service;
  const { platform } = node.node;
  const found = explicitValue("packaging", service, ({ packagings }, text) => Object.hasOwn(packagings, text));
  if (found === undefined) return defaultPackaging(target, platform, version);

  const { value: packaging, entry } = found;
  const { span } = entry.value;
  if (Object.hasOwn(target.packagings, packaging)) {
    const layouts = target.packagings[packaging]?.filter((layout) => inVersionRange(layout, version)) ?? [];
    // The packaging can't be validated if the operating system is unknown.
    if (layouts.some((layout) => node.invalidKeys.has("os") || supportsPlatform(layout, platform))) return found;
    const supported = packagingsIn(target, version, platform);
    // If the packaging exists for this version on other platforms, the operating system is the cause.
    const [reason, on] = layouts.length === 0 ? [version, ""] : [platform.name, ` on ${platform.name}`];
    const daemon = `${target.title} ${version}${on}`;
    const words = {
      message: `packaging ${packaging} is not available for ${daemon}`,
      label: `not available for ${reason}`,
      help: supported.length === 0 ? undefined : `available for ${daemon}: ${supported.join(", ")}`,
    };
    context.report(diagnose(packagingUnsupported, span, words));
  } else {
    context.report(unknownValue("packaging", packaging, Object.keys(target.packagings), span));
  }
  return defaultPackaging(target, platform, version);
}

/** With the operating system's own package, the version is fixed by the platform. */
function packagedVersion(chosen: Found<Version>, packaging: string, service: Service): Found<Version> {
  const { platform } = service.node.node;
  const version = versionOfPackage(packaging, service);
  if (version === undefined || chosen.value === version) return chosen;
  // A "derived" version is from --as, whose purpose is to check the file against a different version, or it replaces an invalid
  // one, which was already reported.
  if (chosen.origin.kind === "derived") return chosen;
  if (chosen.origin.kind === "written" && mayBeInstalled(chosen.value, service)) return chosen;
  return { value: version, origin: { kind: "default", how: `the version that ${platform.title} packages` } };
}

/** The version that the operating system packages. Undefined if `packaging` isn't that package, or the system is unknown. */
function versionOfPackage(packaging: string, { target, node }: Service): Version | undefined {
  const isOwn = target.packagings[packaging]?.some(({ ofPlatform }) => ofPlatform === true) === true;
  return isOwn && !node.invalidKeys.has("os") ? node.node.platform.packages?.[target.program] : undefined;
}

/** Whether a written version may be installed, although the data lists a different one for the package. */
function mayBeInstalled(version: Version, service: Service): boolean {
  // The packages of a system that is newer than the data are only assumed.
  return service.node.node.platform.like !== undefined || hasOwnSource(version, service);
}

/**
 * Reads as "install 3.9.7 yourself and set `packaging = tarball  user = zookeeper`". Undefined if
 * the version can't run on the node.
 */
function adviseInstalling(version: Version, packaging: string, service: Service): Advice | undefined {
  const { owner, target, node } = service;
  const { platform, address } = node.node;
  const instead = packagingsIn(target, dataVersion(target, version), platform).find((name) => name !== packaging);
  const lacksIPv6 = target.traits["splits-addresses-at-colons"]?.some((range) => inVersionRange(range, version));
  if (instead === undefined || (lacksIPv6 === true && address?.kind === "ipv6")) return undefined;
  // Without a package, some settings require `user`, and those aren't linked yet. The service keeps the package's user.
  const user =
    explicitValue("user", service) === undefined ? target.packagings[packaging]?.[0]?.service.user : undefined;
  const settings = assignments(owner, [
    ["packaging", instead],
    ...(user === undefined ? [] : [["user", user] as const]),
  ]);
  return advise`install ${version} yourself and set ${settings}`;
}

/** Whether `software` installs this version: a pinned package, one from another suite, or whatever a command installs. */
function hasOwnSource(version: Version, { settings, node, context: { resolver } }: Service): boolean {
  const entries = settings.sections.get("software")?.entries;
  const packages = entries?.get("packages")?.entry;
  const datum = packages && resolver.datum(packages.value, viewOf(node, resolver));
  const names = (datum?.kind === "list" ? datum.items : datum === undefined ? [] : [datum]).map(plainText);
  // `zookeeper/bookworm-backports` selects a suite, whose version is unknown.
  return entries?.has("command") === true || names.some((name = "") => name.includes(version) || name.includes("/"));
}

function supportsPlatform({ families }: LayoutFacts, { family }: Platform): boolean {
  return families?.includes(family) ?? true;
}

export function packagingsIn(target: DaemonTarget, version: Version, platform: Platform): readonly string[] {
  return Object.entries(target.packagings)
    .filter(([, layouts]) =>
      layouts.some((layout) => inVersionRange(layout, version) && supportsPlatform(layout, platform)),
    )
    .map(([name]) => name);
}

function defaultPackaging(target: DaemonTarget, platform: Platform, version: Version): Found<string> {
  return defaultPackagings(target)(platform, version);
}

const defaultPackagings = memoize((target: DaemonTarget) =>
  memoizeByText((platform: Platform, version: Version): Found<string> => {
    const preferred = target.defaultPackaging[platform.family] ?? target.defaultPackaging["*"];
    const available = packagingsIn(target, version, platform);
    const value =
      preferred !== undefined && available.includes(preferred) ? preferred : (available[0] ?? preferred ?? "");
    const how = `mesosc's default packaging of ${target.title} on ${platform.name}`;
    return { value, origin: { kind: "default", how } };
  }),
);

/** The init system, and the platform's flavor of it. */
function initOf(service: Service): Pick<Deployment, "init" | "initFlavor"> {
  const { node, context } = service;
  const { platform } = node.node;
  const { inits } = context.targets;
  const found = explicitValue("init", service);
  const isSupported = found !== undefined && Object.hasOwn(platform.inits, found.value);
  if (found !== undefined && !isSupported) {
    const { span } = found.entry.value;
    if (!inits.has(found.value)) {
      context.report(unknownValue("init", found.value, [...inits.keys()], span));
    } else if (!node.invalidKeys.has("os")) {
      const words = {
        nodes: [node.node.name],
        message: `${platform.name} on ${node.node.name} does not support init system ${found.value}`,
        label: `not supported on ${platform.name}`,
        help: `supported on ${platform.name}: ${Object.keys(platform.inits).join(", ")}`,
      };
      context.report(diagnose(initUnsupported, span, words));
    }
  }
  const name = isSupported ? found.value : platform.defaultInit;
  const init = inits.get(name);
  if (init === undefined)
    throw new Error(`platform ${platform.name} has the init system ${name}, which no target describes`);
  return { init, initFlavor: platform.inits[name] ?? "" };
}

/** Names that `useradd` accepts. The name is written to service definitions without escaping. */
export const userName = /^[A-Za-z_][A-Za-z0-9_.-]{0,31}$/;

const plainSettings = {
  user: { accepts: (text: string) => userName.test(text), expected: "a user name" },
  prefix: {
    accepts: (text: string) => /^\/[^\s'"\\$%{}]+$/.test(text) && !text.split("/").includes(".."),
    expected: "the absolute path of a directory, without spaces, quotes, `..` or any of `\\` `$` `%` `{` `}`",
  },
};

function plainSetting(key: "user" | "prefix", service: Service): Found<string> | undefined {
  const { accepts, expected } = plainSettings[key];
  const found = explicitValue(key, service);
  if (found === undefined) return undefined;
  const { value: text, entry, origin } = found;
  if (accepts(text)) return { value: text.length > 1 ? text.replace(/(?<!\/)\/+$/, "") : text, origin };
  return service.context.report(diagnose(wrongType, entry.value.span, { key, expected, found: `\`${text}\`` }));
}

/** The directory where the tarball was unpacked, without a trailing slash. */
function prefixOf(service: Service, packaging: string): string | undefined {
  const { target, settings, context } = service;
  const prefix = plainSetting("prefix", service)?.value;
  const own = settings.settings.get("prefix")?.entry;
  const layouts = Object.hasOwn(target.packagings, packaging) ? (target.packagings[packaging] ?? []) : [];
  // A prefix that is set outside the role may be intended for other daemons.
  if (prefix !== undefined && own !== undefined && layouts.every((layout) => layout.prefix === undefined)) {
    const message = `\`prefix\` has no effect on ${target.title} with packaging ${packaging}`;
    const help = either([
      removal(service.owner, "prefix", "it"),
      advise`add ${assignment(service.owner, "packaging", "tarball")}`,
    ]);
    context.report(diagnose(prefixUnused, own.keySpan, { message, label: "no effect", help }));
  }
  return prefix;
}

/**
 * Validates deployment settings in the cluster block or a node block that no service has read. Skips values that already
 * have an entry in `diagnostics`, and values that depend on the node, which are validated per node.
 */
export function checkUnusedDeploymentSettings(
  block: Block,
  diagnostics: readonly Diagnostic[],
  context: LinkContext,
): void {
  const { targets, resolver, report } = context;
  const { inits, daemons } = targets;
  const checkName = (key: string, datum: Datum, known: readonly string[]): void => {
    const text = plainText(datum);
    if (text === undefined) rejectValue(datum, { name: key }, "a string", report);
    else if (!known.includes(text)) report(unknownValue(key, text, known, datum.span));
  };
  for (const key of ["os", "init", "packaging", "user", "prefix"] as const) {
    const value = block.settings.get(key)?.value;
    if (value === undefined || resolver.dependsOnNode(value)) continue;
    const datum = resolver.datum(value, undefined);
    if (datum === undefined) continue;
    if (diagnostics.some(({ span }) => isWithin(span, value.span) || isWithin(span, datum.span))) continue;
    if (key === "os") {
      if (acceptPlatform(datum, targets, report) === undefined) reportUnknownOs(datum, targets, report);
    } else if (key === "init") checkName(key, datum, [...inits.keys()]);
    else if (key === "packaging") {
      const packagings = [...daemons.values()].flatMap((daemon) => Object.keys(daemon.packagings));
      checkName(key, datum, [...new Set(packagings)]);
    } else if (!plainSettings[key].accepts(plainText(datum) ?? "")) {
      rejectValue(datum, { name: key }, plainSettings[key].expected, report);
    }
  }
}
