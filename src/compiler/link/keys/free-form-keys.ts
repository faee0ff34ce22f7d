// Detects a setting that is written where users choose their own keys: among a node's labels, or in a section such as
// `attributes`. `node a1 { work_dir = "/data" }` is valid, but only defines a label. Because any such key could be
// intentional, the rules here are heuristics.
//
// A home is a kind of block that accepts the key, and a destination is a home that the key was probably meant for. `kind` is the
// block's keyword, and `target` is the daemon of a role's block. `owner` is the declaration, if this cluster has one. `meaning`
// is what the key is there, such as a daemon's "option". A destination is related if it is the key's declaration, or a role on
// its nodes.
import { advise } from "../../diagnostics/advice.ts";
import { memoize, memoizeText } from "../../../support/memoize.ts";
import type { Fix, Words } from "../../diagnostics/code.ts";
import { failureDomains } from "../../model/failure-domains.ts";
import { directives } from "../../targets/directives.ts";
import { spanText } from "../../text/source.ts";
import { levelNames } from "../values/language-settings.ts";
import { destinationsOf, fits, isAlreadyAt, isForWholeRole, isRelated, selectorFor } from "./destinations.ts";
import type { Declared, Destination } from "./destinations.ts";
import { formOf, homesOf, type Home } from "./homes.ts";
import { adviseMove, isAvailable, moveIfUnambiguous } from "./move-advice.ts";
import { isCompound, keysOf, type Owner, type WrittenKey } from "./written-keys.ts";

export interface Misplaced extends Words {
  readonly fix: Fix | undefined;
  /** False if the key could be intentional. It then mustn't be a warning, which would fail `--strict`. */
  readonly isCertain: boolean;
}

/**
 * Undefined unless the key was probably meant as a setting. Pass the name of that `setting` if the key only resembles it,
 * as `backup_to` resembles `to` in the section `backup`.
 */
export function explainFreeFormKey(
  written: WrittenKey,
  declared: Declared,
  setting = written.key,
): Misplaced | undefined {
  const meant = { ...written, key: setting };
  if (describesHost(meant)) return undefined;

  const allHomes = indexHomes(declared.roles)(setting);
  const homes = written.key === setting ? allHomes : allHomes.filter((home) => matchesPrefix(written.key, home));
  // The key is no setting at all, or it is one in the very place where it is written, as `cpus` in `resources` is.
  if (homes.length === 0 || homes.some((home) => isAlreadyAt(meant, home))) return undefined;

  const destinations = destinationsOf(meant, homes, declared).filter((each) => isPlausible(written, each));
  const [first] = destinations;
  if (first === undefined) return undefined;

  const isCertain = isRelated(written, first) && isEvidentMistake(written, first);
  if (!isCertain && destinations.some((each) => repeatsSetting(meant, each))) return undefined;

  let help = adviseMove(meant, destinations);
  if (canReferToLabel(meant, first))
    help = advise`${help}, or refer to the label there: \`${formOf(setting, first, `"\${node.${written.key}}"`)}\``;
  return { ...describeMistake(written, setting, first), help, fix: moveIfUnambiguous(meant, destinations), isCertain };
}

/** What messages call an entry of each free-form section. */
const entryNouns: Readonly<Record<string, string>> = {
  attributes: "an attribute",
  resources: "a custom resource",
  environment: "an environment variable",
  users: "a user",
  peer_users: "a user",
};

export function isFreeFormSection(section: string | undefined): boolean {
  return section !== undefined && Object.hasOwn(entryNouns, section);
}

/** Whether a key is valid in any block of the cluster. */
export function isKnownKey(key: string, { roles }: Declared): boolean {
  return indexHomes(roles)(key).length > 0;
}

/** Covers only the cluster's own daemons, so that checking a correct file doesn't read the option files of the others. */
const indexHomes = memoize((roles: Declared["roles"]): ((key: string) => readonly Home[]) => {
  const daemons = [...new Set(roles.map(({ target }) => target))];
  return memoizeText((key: string) => homesOf(key, daemons));
});

/** `levelNames` are the settings that the cluster, a node and every role accept, such as `packaging`. */
const hostFacts = new Set([...levelNames, ...failureDomains, "os", "cgroups", "firewall", "hostname", "ip", "docker"]);

/** Some settings are also ordinary names in a section, as in `attributes { os = centos }`. But a rack is no resource. */
function describesHost({ key, section }: WrittenKey): boolean {
  if (section === "resources" && failureDomains.includes(key)) return false;
  return section !== undefined && hostFacts.has(key);
}

/** `backup_to` matches the section `backup`, and `java_heap` matches `jvm`. A daemon's option needs no prefix. */
function matchesPrefix(key: string, { section, meaning }: Home): boolean {
  return section === undefined ? meaning === "option" : key.replace(/^java/, "jvm").startsWith(section);
}

/** Whether the key could have been meant for the destination. */
function isPlausible(written: WrittenKey, destination: Destination): boolean {
  const { owner, section, kind, target } = destination;
  const isUndeclaredDaemon = target !== undefined && owner === undefined;
  if (isCompound(written.key)) return !isUndeclaredDaemon;

  // A single word such as `port` can be a coincidence, so it needs more evidence.
  if (written.section === "users" || written.section === "peer_users") return false;
  if (owner === undefined || lacksOptionalSection(owner, section)) return false;
  const isLabel = written.section === undefined;
  const affectsSameNodes = isRelated(written, destination) || (isLabel && kind === "cluster");
  // `fits` is undefined for a value such as a variable. A label then counts as plausible, but an entry of a section doesn't.
  return affectsSameNodes && (fits(written, destination) ?? isLabel);
}

const optionalSections: readonly string[] = ["backup", "kerberos", "software", "certificates", "ssh"];

function lacksOptionalSection({ syntax }: Owner, section: string | undefined): boolean {
  if (section === undefined || !optionalSections.includes(section)) return false;
  return !indexEntries(syntax).has(serializeEntry({ key: section }));
}

const camelCase = /[a-z][A-Z]/;

function isEvidentMistake({ key, section }: WrittenKey, destination: Destination): boolean {
  const { meaning, option, target } = destination;
  if (section === "environment") return camelCase.test(key) && (meaning === "option" || directives.has(key));
  // Frameworks can read any attribute or resource, and a user can have any name.
  if (section !== undefined) return false;
  // The key is a label, which may only be documentation. That is likely if it is no setting of a role, like the resource `mem`,
  // or if it is an option that is a single word, like `hostname`.
  if (target === undefined || option === undefined) return false;
  if (meaning === "option" && !isCompound(key)) return false;
  // `tickTime` and `heap` are evident. Other sections have ordinary words such as `keep`, which need the prefix: `backup_keep`.
  return [undefined, "jvm", "service"].includes(destination.section) || key.startsWith("backup");
}

/** If the destination already has the setting with the same value, the label or attribute merely documents it. */
function repeatsSetting({ key, value }: WrittenKey, { owner, section }: Destination): boolean {
  return owner !== undefined && indexEntries(owner.syntax).has(serializeEntry({ section, key, value }));
}

const indexEntries = memoize(
  (syntax: Owner["syntax"]): ReadonlySet<string> => new Set(keysOf({ syntax }).map(serializeEntry)),
);

function serializeEntry({ section, key, value }: Pick<WrittenKey, "key"> & Partial<WrittenKey>): string {
  return `${section ?? ""} ${key} ${value === undefined ? "" : spanText(value.span)}`;
}

/** Whether the label could stay, with a setting such as `work_dir = "${node.work_dir}"` in the role. */
function canReferToLabel(written: WrittenKey, destination: Destination): boolean {
  const isLabel = written.section === undefined;
  const isRoleSetting = destination.target !== undefined && destination.meaning !== "section";
  if (!isLabel || !isRoleSetting || !isRelated(written, destination)) return false;
  const isOnEveryMember = selectorFor(written, destination.owner?.role) === undefined;
  // A setting that applies to the whole role can't depend on the node, and the role may not support a feature such as `tls`.
  return isOnEveryMember && !isForWholeRole(written.key, destination) && isAvailable(written, destination);
}

function describeMistake({ key, section }: WrittenKey, setting: string, destination: Destination): Words {
  const isResource = destination.meaning === "resource";
  const noun = isResource ? "a resource" : "a setting";
  const block = destination.section === undefined || isResource ? destination.title : `\`${destination.section}\``;
  const effect =
    section === undefined ? "has no effect in a node block" : `is only ${entryNouns[section]} here, not ${noun}`;
  return {
    message: `\`${key}\` ${effect}`,
    label: key === setting ? `${noun} of ${block}` : `resembles \`${setting}\` of ${block}`,
  };
}
