// Answers the checks' questions about a daemon's own files: how they spell a setting, and which facts they show.
import { compareVersions, type Version } from "../../compiler/catalog/version.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import type { ExistingFiles, Fact, Image, Key } from "../../compiler/text/existing-files.ts";
import { spanText } from "../../compiler/text/source.ts";
import { memoizeText } from "../../support/memoize.ts";
import { bundledVersions, factsOfTag, imageName } from "../hosts/containers/container-images.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import { linesIn } from "../import/loose-files/server-lines.ts";
import { possibleVersionsOf } from "./failing-versions.ts";
import { locateNames, type CheckedDaemon } from "./locate.ts";
import { isSystemProperty, optionNamed } from "./options.ts";
import type { Imported, Origin } from "./origin.ts";
import { givenName, placeOfSetting } from "./setting-places.ts";
import { howToSet, inDaemonNotation, spellName, spellSetting, spellVariable } from "./spelling.ts";
import { rejectsUnknown } from "./unread-options.ts";
import { usesJavaProperties } from "./values.ts";

/**
 * `origin` has the daemons behind one place in the imported cluster file, and a `CheckedDaemon` is one of them with its files. The
 * result is undefined if none of them has files. For a Compose service of `zookeeper:3.9`:
 *
 *   name("tickTime")                ZOO_TICK_TIME
 *   value("tickTime", "2s")         2000
 *   setting("tickTime", "2s")       `ZOO_TICK_TIME: 2000`
 *   instruction("tickTime", "2s")   set `ZOO_TICK_TIME: 2000`
 */
export function existingFilesOf(origin: Origin, imported: Imported): ExistingFiles | undefined {
  const checkedDaemons = origin.members.flatMap((member) => imported.checkedDaemonOf(member) ?? []);
  const [first] = checkedDaemons;
  if (first === undefined) return undefined;
  // Hosts can differ in their syntax, so the first one that has a setting decides how it is spelled.
  const writerOf = memoizeText((option) => checkedDaemons.find((each) => placeOfSetting(each, option) !== undefined));
  const subjectFor = (option: string): CheckedDaemon => writerOf(option) ?? first;
  const { daemon, host } = first;
  const stated = imported.versionMatrix.stated.get(daemon.target.program);
  // Looking up an option requires a supported release. Messages instead show what the files state, such as the incomplete `3.9`.
  const release = stated ?? daemon.version ?? daemon.target.defaultRelease;
  return {
    host: host.node.name,
    version: stated ?? daemon.unknownVersion ?? daemon.version,
    possibleVersions() {
      const possible = checkedDaemons.flatMap(
        (each) => possibleVersionsOf(each.daemon, imported.versionMatrix).possible,
      );
      return [...new Set(possible)].sort(compareVersions);
    },
    image: imageOf(first),
    shows: (fact) => shows(fact, first, imported),
    isInVolume: (path) =>
      (host.container ?? host.compose)?.spec?.mounts?.some(
        ({ kind, target }) => kind !== "host-path" && `${path}/`.startsWith(target.text.replace(/\/?$/, "/")),
      ) === true,
    sets: (key) => (typeof key === "string" ? writerOf(key) : placeOfSetting(first, key)) !== undefined,
    allHave: (option) => checkedDaemons.every((each) => each.daemon.options.has(option)),
    name: (key) => (typeof key === "string" ? nameOfOption(subjectFor(key), key) : nameInSection(key)),
    setting: (key, value) =>
      typeof key === "string" ? spellOption(subjectFor(key), key, value) : spellInSection(first, key, value),
    instruction(option, value) {
      const checkedDaemon = subjectFor(option);
      return howToSet(checkedDaemon, givenName(checkedDaemon, option), inDaemonNotation(checkedDaemon, option, value));
    },
    value: (option, value) => inNotationOf(first, option, value),
    isSystemProperty: (option) => isSystemProperty(daemon.target, option) && optionNamed(daemon, option) !== undefined,
    toleratesInvalid: (option) => toleratesInvalid(daemon, option, release),
    toleratesUnknown: (option) => !rejectsUnknown(subjectFor(option).daemon, option),
  };
}

function shows(fact: Fact, { daemon, host }: CheckedDaemon, imported: Imported): boolean {
  const { unknownVersions, isPlatformUnknown } = imported.versionMatrix;
  const { target, container, layout, jvm } = daemon;
  switch (fact) {
    case "version":
      return !unknownVersions.has(target.program);
    case "all versions":
      return unknownVersions.size === 0;
    case "operating system":
      return !isPlatformUnknown && container === undefined;
    case "packaging":
      // Files at the paths of the system's own package don't identify that package unless the system is known. An image has its
      // own build of the daemon, so it only counts if the target names a packaging for it.
      return container === undefined
        ? !isPlatformUnknown || layout.ofPlatform !== true
        : container.packaging !== undefined;
    case "all masters":
      return imported.hasAllMasters;
    case "separate networks":
      // The services of one file that all use the host's network reach each other at a loopback address.
      return imported.cluster.roles.some(({ members }) =>
        members.some((member) => {
          const other = imported.checkedDaemonOf(member)?.host;
          return other?.path !== host.path || (other.container ?? other.compose)?.spec?.network?.mode !== "host";
        }),
      );
    case "JVM options":
      // A lone zoo.cfg doesn't show them. A container does, and so does a start file from which any were read.
      return !usesJavaProperties(target) || host.containerName !== undefined || jvm.length > 0;
  }
}

function imageOf(checkedDaemon: CheckedDaemon): Image | undefined {
  const {
    daemon: { container, target },
    host,
  } = checkedDaemon;
  const limit = locateNames(checkedDaemon, ["memory"])?.value;
  if (container === undefined) return undefined;
  // For a product that bundles ZooKeeper, such as Confluent's, each entry has its first tag (`since`) with a ZooKeeper `release`.
  const newest = bundledVersions(container.image, target)?.at(-1);
  return {
    // In a manifest, `m` means a thousandth of a byte.
    ...(host.fileKind === "manifest"
      ? { memoryLimit: limit && spanText(limit), megabyteSuffix: "Mi" }
      : { memoryLimit: host.container?.memory, megabyteSuffix: "m" }),
    libraries: factsOfTag(target, container.image)?.libraries,
    newestBundle: newest && { image: `${imageName(container.image)}:${newest.since}`, version: newest.release },
  };
}

/** The messages and the target data name a variable such as `LIBPROCESS_IP` without its section. */
function isVariable(name: string): boolean {
  return /^[A-Z][A-Z\d_]+$/.test(name);
}

/** An unqualified `user` is the user of the service. */
function isOption({ daemon }: CheckedDaemon, key: string): boolean {
  return key !== "user" && optionNamed(daemon, key.replace(`${daemon.target.name}.`, "")) !== undefined;
}

function nameOfOption(checkedDaemon: CheckedDaemon, key: string): string | undefined {
  if (isOption(checkedDaemon, key)) return spellName(checkedDaemon, givenName(checkedDaemon, key));
  return isVariable(key) ? key : undefined;
}

function spellOption(checkedDaemon: CheckedDaemon, key: string, value: string): string | undefined {
  if (isOption(checkedDaemon, key))
    return spellSetting(checkedDaemon, givenName(checkedDaemon, key), inDaemonNotation(checkedDaemon, key, value));
  return isVariable(key) ? spellInSection(checkedDaemon, ["environment", key], value) : undefined;
}

/** Mesos writes a range of ports as `31000-32000`. */
function inNotationOf(checkedDaemon: CheckedDaemon, option: string, value: string): string {
  const isResources = optionNamed(checkedDaemon.daemon, option)?.type === "resources";
  return isResources ? value.replaceAll("..", "-") : inDaemonNotation(checkedDaemon, option, value);
}

type SectionKey = Exclude<Key, string>;

/** The keys of `service` that start with a capital letter are systemd's own directives. */
function nameInSection([section, key]: SectionKey): string | undefined {
  if (section === "environment" || section === "resources") return key;
  if (section === "service") return /^[A-Z]/.test(key) ? key : undefined;
  if (section === "jvm" && key === "heap") return "-Xmx";
  return section === "jvm" && key === "options" ? "JVM options" : undefined;
}

function spellInSection(checkedDaemon: CheckedDaemon, path: SectionKey, written: string): string | undefined {
  if (nameInSection(path) === undefined) return undefined;
  const [section, key] = path;
  const value = inNotationOf(checkedDaemon, section === "resources" ? section : "", written);
  // Java and systemd write `1G` for `1GB`.
  const size = value.replace(/(?<=^\d+[KMGT])B$/, "");
  if (section === "environment") return spellVariable(checkedDaemon, key, value);
  if (section === "resources") return `\`${key}:${value}\` in \`${spellName(checkedDaemon, section)}\``;
  if (section === "service") return `\`${key}=${size}\``;
  return key === "heap" ? `\`-Xmx${size}\`` : `the JVM option \`${value}\``;
}

function toleratesInvalid({ target, options }: ImportedDaemon, option: string, version: Version): boolean {
  // Only ZooKeeper tolerates invalid values, and not for a property whose minimum it enforces.
  if (!usesJavaProperties(target) || target.options.get(option)?.exitsIf === "below-minimum") return false;
  // A standalone server doesn't use these limits.
  const flag = findOption(target, version, "standaloneEnabled") && options.get("standaloneEnabled")?.text;
  const isStandalone = linesIn(options).length < 2 && flag !== "false";
  if (option === "initLimit" || option === "syncLimit") return isStandalone;
  // If the admin server can't listen, a standalone server exits, and one of an ensemble logs a warning. Verified with 3.8.0.
  if (option === "admin.serverPort") return !isStandalone || options.get("admin.enableServer")?.text === "false";
  // ZooKeeper raises a count below 3, and replaces most invalid system properties with their defaults.
  return option === "autopurge.snapRetainCount" || isSystemProperty(target, option);
}
