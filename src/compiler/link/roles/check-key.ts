// Checks a key in a role's block against the daemon's version: unknown, too new, removed or deprecated.
import { removeUnderlined, type Help } from "../../diagnostics/advice.ts";
import type { Option } from "../../catalog/option.ts";
import { absenceOf, formatVersions, inVersions, type Absence } from "../../catalog/availability.ts";
import { inVersionRange, type Version } from "../../catalog/version.ts";
import { diagnose, type Diagnostic, type Fix } from "../../diagnostics/code.ts";
import { nearest, nearestByWords } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { spanText } from "../../text/source.ts";
import { optionDeprecated, optionRemoved, optionTooNew, optionUnknown, unknownSetting } from "../codes.ts";
import type { Entry } from "../values/blocks.ts";
import { isBuiltInSection, languageNames, sectionOptions, sectionsOf } from "../values/language-settings.ts";
import type { RoleContext } from "./context.ts";
import { findOption, optionNamesIn } from "./option-lookup.ts";
import { spell } from "../../diagnostics/spell.ts";
import { withVersion } from "../../model/role-title.ts";

/** The key of a setting or a section. */
type WrittenKey = Pick<Entry, "key" | "keySpan">;

/** The diagnostic for a key that isn't an option in this version. */
export function diagnoseUnknown(entry: WrittenKey, version: Version, context: RoleContext): Diagnostic {
  const { key, keySpan } = entry;
  const { target } = context;
  const has = (name: string): boolean => findOption(target, version, name) !== undefined;
  const daemon = withVersion(keySpan, target.title, version);
  const unknown = (near: string | undefined, help: string | undefined, fix: Fix | undefined): Diagnostic => {
    const message = `unknown option \`${key}\` for ${daemon}`;
    const words = { message, label: didYouMean(near, "unknown option"), help, nearest: near };
    return diagnose(optionUnknown, keySpan, words, { fix });
  };
  const foreign = foreignAdvice(target, key);
  if (foreign !== undefined || isReserved(target, key)) {
    return diagnose(unknownSetting, keySpan, { key, place: daemon, nearest: undefined, advice: foreign });
  }
  const absence = absenceOf(key, target.options.values(), target.releases, version);
  if (absence !== undefined) return diagnoseAbsent(entry, absence, daemon, version, context);
  const documented = target.options.values().find(({ documentedAs }) => documentedAs === key)?.name;
  if (documented !== undefined && has(documented)) return unknown(documented, undefined, renameFix(entry, documented));
  const builtIn = languageNames(target.role).filter((name) => name !== key);
  const usable = [...optionNamesIn(target, version), ...builtIn];
  const near =
    nearest(key, usable) ??
    equivalentsOf(key, target).find(has) ??
    nearest(key, target.optionNames) ??
    nearestByWords(key, usable);
  const isUsable = near !== undefined && (has(near) || builtIn.includes(near));
  const advice = near === undefined || isUsable ? undefined : availabilityAdvice(near, target);
  return unknown(near, advice, isUsable ? renameFix(entry, near) : undefined);
}

/** Each row has the names that different daemons use for one setting. */
const equivalentNames: readonly (readonly string[])[] = [
  ["port", "http_port", "clientPort"],
  ["ip", "http_address", "clientPortAddress", "listener"],
  ["work_dir", "dataDir"],
];

/** What the daemon may call another daemon's option: Marathon has `http_port` for the masters' `port`. */
function equivalentsOf(key: string, { ports }: DaemonTarget): readonly string[] {
  const row = equivalentNames.find((names) => names.includes(key)) ?? [];
  // A custom framework can have any name for its main port.
  return row.includes("port") && ports[0] !== undefined ? [...row, ports[0].setting] : row;
}

function diagnoseAbsent(
  entry: WrittenKey,
  { before, after, removedIn, ranges }: Absence,
  daemon: string,
  version: Version,
  { target }: RoleContext,
): Diagnostic {
  const { key, keySpan } = entry;
  const facts = target.options.get(key);
  const ifSupported = (name: string | undefined): string | undefined =>
    name !== undefined && findOption(target, version, name) !== undefined ? name : undefined;
  if (after !== undefined) {
    const previousName = ifSupported(facts?.renamedFrom);
    const words = {
      message: `${spell(keySpan, key)} is not available ${before === undefined ? "yet " : ""}in ${daemon}`,
      label: before === undefined ? `available since ${after}` : `available in ${before} and ${after}`,
      help: removeUnderlined(
        "setting",
        `remove it, or use a version that supports it (${formatVersions(ranges, target.releases)})`,
      ),
      missingOption: key,
    };
    return diagnose(optionTooNew, keySpan, words, {
      fix: previousName === undefined ? undefined : renameFix(entry, previousName),
    });
  }
  const successor = ifSupported(facts?.renamedTo ?? facts?.deprecated?.use);
  const words = {
    message: `${spell(keySpan, key)} is no longer available in ${daemon}: it was removed in ${removedIn ?? version}`,
    label: successor === undefined ? `last available in ${before ?? ""}` : `use ${spell(keySpan, successor)}`,
    help: facts?.deprecated?.note ?? (successor === undefined ? removeUnderlined("setting") : undefined),
  };
  return diagnose(optionRemoved, keySpan, words, { fix: successorFix(entry, successor, facts?.renamedTo) });
}

/** The diagnostic for a deprecated option or alias; undefined if neither is deprecated. */
export function diagnoseDeprecated(
  entry: WrittenKey,
  { facts, name }: Option,
  version: Version,
  { target }: RoleContext,
): Diagnostic | undefined {
  const { key, keySpan } = entry;
  const daemon = withVersion(keySpan, target.title, version);
  const alias = facts.aliases?.find((each) => each.name === key && key !== name && inVersionRange(each, version));
  if (alias?.deprecated === true) {
    const words = {
      message: `${spell(keySpan, key)} was renamed and is deprecated in ${daemon}`,
      label: `use ${spell(keySpan, name)}`,
    };
    return diagnose(optionDeprecated, keySpan, words, { fix: { ...renameFix(entry, name), safe: true } });
  }
  const { deprecated } = facts;
  if (deprecated === undefined || !inVersionRange(deprecated, version)) return undefined;
  const { use, note } = deprecated;
  const successor = use !== undefined && findOption(target, version, use) !== undefined ? use : undefined;
  const label = successor === undefined ? "deprecated" : `use ${spell(keySpan, successor)}`;
  const words = { message: `${spell(keySpan, key)} is deprecated in ${daemon}`, label, help: note };
  return diagnose(optionDeprecated, keySpan, words, { fix: successorFix(entry, successor, facts.renamedTo) });
}

/** Offers a fix only for a renamed option, because other replacements may not accept the same value. */
function successorFix(
  entry: WrittenKey,
  successor: string | undefined,
  renamedTo: string | undefined,
): Fix | undefined {
  return successor !== undefined && successor === renamedTo ? renameFix(entry, successor) : undefined;
}

/** Replaces the key, and preserves its quotes. */
function renameFix({ keySpan }: WrittenKey, name: string): Fix {
  const text = spanText(keySpan).startsWith('"') ? JSON.stringify(name) : name;
  return { title: `Write \`${name}\``, edits: [{ span: keySpan, text }] };
}

function availabilityAdvice(name: string, target: DaemonTarget): string | undefined {
  const absence = absenceOf(name, target.options.values(), target.releases, "");
  if (absence === undefined) return undefined;
  return `\`${name}\` is available ${inVersions(absence.ranges, target.releases)}`;
}

/** Whether a key is mesosc's own, so that not even a newer version of the daemon receives it as an option. */
function isReserved(target: DaemonTarget, key: string): boolean {
  if (["versions", "certificates", "ssh", "kerberos", "peer_users", "software", "install", "backup"].includes(key))
    return true;
  return sectionsOf(target).some((area) => isBuiltInSection(area) && sectionOptions[area].has(key));
}

/** Advice for keys that have a different name here, or no equivalent. */
function foreignAdvice(target: DaemonTarget, key: string): Help | undefined {
  const { role, packagings } = target;
  if (key === "backup" && role === "ensemble") return "`backup` is a section: write `backup { to = … }`";
  const image = Object.keys(packagings).find((name) => packagings[name]?.some(({ isImage }) => isImage));
  if (image !== undefined && /^(?:docker|container|image)$/.test(key)) return `write \`packaging = ${image}\``;
  if (key === "ssl" && Object.hasOwn(target.features, "tls")) return "write `tls = true`";
  if (role === "ensemble" && key === "quorum")
    return removeUnderlined(
      "setting",
      "remove it: ZooKeeper's quorum is always a majority of its voters; `quorum` is an option of `masters`",
    );
  if (role === "agents" && key === "zk") return "use `master = …` to set where agents find the masters";
  return role === "ensemble" && key === "myid"
    ? "mesosc generates the `myid` files; to change a server's ID, use `ids = { NODE: ID }`"
    : undefined;
}
