// Writes the help for a misplaced key, and decides whether to offer a fix that moves the key.
//
// A destination is a block that the key was probably meant for. Its `meaning` is what the key is there: for example, a daemon's
// "option", or a whole "section" such as `jvm { … }`. `written.owner` is the declaration that the key is in now.
import { removeUnderlined, type Help } from "../../diagnostics/advice.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { featureLimit } from "../../model/conditions.ts";
import { excerpt } from "../../syntax/problem.ts";
import { isFeature } from "../values/language-settings.ts";
import { isForWholeRole, isRelated, isSameDeclaration, moveTo, selectorFor, type Destination } from "./destinations.ts";
import { eitherBlock, formOf } from "./homes.ts";
import { isCompound, type WrittenKey } from "./written-keys.ts";

/** For example, "remove it, or write `tickTime = …` in the block of ensemble main". */
export function adviseMove(written: WrittenKey, destinations: readonly Destination[]): Help {
  const unavailable = destinations.find((each) => !isAvailable(written, each));
  if (unavailable === undefined) return describeMove(written, destinations);
  const available = destinations.filter((each) => isAvailable(written, each));
  const advice = available.length === 0 ? "remove it" : describeMove(written, available);
  const reason = explainUnavailable(written, unavailable);
  const text = `${advice}; ${unavailable.title} can't have it, because ${reason} (see \`mesosc explain feature-unavailable\`)`;
  return available.length === 0 ? removeUnderlined("setting", text) : text;
}

/**
 * For `tickTime = 3s` in `masters`, the fix "Move it to ensemble main". Undefined if the user has to choose, as between two
 * ensembles, or if the key may have been meant for the block that it is in.
 */
export function moveIfUnambiguous(written: WrittenKey, destinations: readonly Destination[]): Fix | undefined {
  const isMeant = destinations.length === 1 ? isMeantForOnlyDestination : isMeantForEveryRole;
  if (!destinations.every((each) => isMeant(written, each))) return undefined;
  const available = destinations.filter((each) => isAvailable(written, each));
  return available.length === 0 ? undefined : moveTo(written, available);
}

function isMeantForOnlyDestination(written: WrittenKey, destination: Destination): boolean {
  const { syntax, role } = written.owner;
  if (isSameDeclaration(written, destination) || syntax.kind === "cluster") return true;
  // A key in a client's block may describe the client's own software, so it is never moved to a daemon.
  if (syntax.kind === "client") return false;
  // The key is in a node block. It is moved only to a role that runs on those nodes.
  if (role === undefined) return isRelated(written, destination);
  // A key in a role may be meant for that role, which has another name for it. So only a distinctive key is moved: a setting of
  // the cluster block itself, unlike `port` of its section `ssh`, or an option with several words (`isCompound`), like
  // `tickTime`.
  if (destination.kind === "cluster") return destination.section === undefined;
  return destination.meaning === "option" && isCompound(written.key);
}

/**
 * In the cluster block, `tls` or `heap` is meant for all roles. `port` isn't, because each daemon needs its own. If a section of
 * the cluster block is among several destinations, the key can be meant either for that section or for the roles.
 */
function isMeantForEveryRole(written: WrittenKey, destination: Destination): boolean {
  if (written.owner.syntax.kind !== "cluster" || isSameDeclaration(written, destination)) return false;
  const { meaning, section } = destination;
  return isFeature(written.key) || meaning === "section" || section === "jvm" || section === "service";
}

/** False if the key enables a feature, such as `metrics = true`, that the destination doesn't support. */
export function isAvailable(written: WrittenKey, destination: Destination): boolean {
  return explainUnavailable(written, destination) === undefined;
}

function explainUnavailable({ key, value }: WrittenKey, { owner }: Destination): string | undefined {
  if (!isFeature(key) || owner?.role?.target.features[key] === undefined) return undefined;
  if (value?.kind === "word" && value.text === "false") return undefined;
  return owner.role.members.map((member) => featureLimit(member, key)?.why).find((why) => why !== undefined);
}

/** Appended to the advice for these keys, because moving them may not do all that the user intended. */
const notes: ReadonlyMap<string, string> = new Map([
  ["versions", "a role sets the version of its own daemon with `version = …`"],
  ["certificates", "each role that uses TLS also needs `tls = true`"],
  ["ssh", "for a single host, use ~/.ssh/config"],
  ["software", "it requires `install = true` in the cluster block"],
  ["install", "a role names its packages in `software { … }`"],
  ["backup", "an ensemble's backup also applies to the masters that use the ensemble"],
  ["metrics", "for other services, see `mesosc explain prometheus`"],
]);

function describeMove(written: WrittenKey, destinations: readonly Destination[]): string {
  const { role } = written.owner;
  const note = written.section === undefined ? notes.get(written.key) : undefined;
  const advice = `write ${listChoices(written, destinations)}${note === undefined ? "" : `; ${note}`}`;
  const leavesRole = role !== undefined && destinations.every(({ owner }) => owner?.role !== role);
  if (!leavesRole) return advice;
  const needsJava = written.key === "jvm" || destinations.every(({ section }) => section === "jvm");
  const cause = needsJava ? `${role.target.title} doesn't run on Java: ` : "";
  return `${cause}remove it, or ${advice}`;
}

function listChoices(written: WrittenKey, destinations: readonly Destination[]): string {
  const bySnippet = groupBy(destinations, (each) => formatSnippet(written, each));
  return Array.from(bySnippet, ([snippet, group]) => {
    const areRoles = group.every(({ owner }) => owner?.role !== undefined);
    return `\`${snippet}\` in ${areRoles ? "the block of " : ""}${eitherBlock(group)}`;
  }).join(", or ");
}

/** For example, `on m1 { jvm { heap = … } }`. Only a Boolean value is shown, because any other could be a password. */
function formatSnippet(written: WrittenKey, destination: Destination): string {
  const { key, value } = written;
  const isBoolean = value?.kind === "word" && ["true", "false"].includes(value.text);
  const setting = formOf(key, destination, isBoolean ? value.text : "…");
  const selector = isForWholeRole(key, destination) ? undefined : selectorFor(written, destination.owner?.role);
  return selector === undefined ? setting : `on ${excerpt(selector)} { ${setting} }`;
}
