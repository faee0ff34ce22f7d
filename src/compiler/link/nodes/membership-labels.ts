// Describes node labels that try to set a node's membership, which only a role's selector and `observers` can do.
import { formatList } from "../../diagnostics/wording.ts";
import { membersOf } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { addItem, removeItem } from "../../syntax/edits.ts";
import { nodesIn, type Declared } from "../keys/destinations.ts";
import type { Misplaced } from "../keys/free-form-keys.ts";
import { keysOf, type Owner } from "../keys/written-keys.ts";
import { joinNames } from "../names/collapse-ranges.ts";

/** The node is meant to be an observer, to run nothing, or to have a role of this kind. */
type Intent = "observer" | "disabled" | "ensemble" | "masters" | "agents";

/** The words that a label affirms or denies. */
const affirmed: Readonly<Record<Intent, RegExp>> = {
  observer: /^observers?$/,
  disabled: /^(?:disabled?|skip|excluded?)$/,
  ensemble: /^(?:zookeeper|zk)$/,
  masters: /^masters?$/,
  agents: /^(?:agent|slave)s?$/,
};
const denied: Readonly<Partial<Record<Intent, RegExp>>> = {
  observer: /^(?:vote[rs]?|voting|participant)$/,
  disabled: /^(?:enabled?|active)$/,
};

/** Reads `observer = true`, `voter = false` and `role = observer` alike. */
export function readIntent(key: string, value: string): Intent | undefined {
  const name = key.toLowerCase().replace(/^(?:is|zk|zookeeper|mesos)[-_]?(?=.)/, "");
  const find = (words: typeof denied, word: string): Intent | undefined =>
    (Object.keys(words) as Intent[]).find((intent) => words[intent]?.test(word));
  if (/^(?:true|yes|on|1)$/i.test(value)) return find(affirmed, name);
  if (/^(?:false|no|off|0)$/i.test(value)) return find(denied, name);
  return /(?:role|type|mode)$/.test(name) ? find(affirmed, value.toLowerCase()) : undefined;
}

/** Undefined if the label agrees with the roles, and so documents them. */
export function describeMembership(
  intent: Intent,
  key: string,
  owner: Owner,
  { roles }: Declared,
): Misplaced | undefined {
  if (intent === "observer") return describeObserver(key, owner, roles);
  // These words may describe something else about a host, so the message is only a notice.
  const suspect = (effect: string, help: string): Misplaced => ({
    ...onlyLabel(key, effect),
    help,
    fix: undefined,
    isCertain: false,
  });
  const running = roles.filter((role) => nodesIn(role, owner).length > 0);
  if (intent === "disabled") {
    const names = [...new Set(running.flatMap((role) => nodesIn(role, owner)))];
    const help = `add \`except ${joinNames(names)}\` to ${formatList(running.map(roleTitle))}`;
    return names.length === 0 ? undefined : suspect(`mesosc still generates files for ${formatList(names)}`, help);
  }
  // `unused-declaration` reports a node without any role.
  const role = roles.find(({ kind, members }) => kind === intent && members.length > 0);
  if (role === undefined || running.length === 0 || running.some(({ kind }) => kind === intent)) return undefined;
  const names = joinNames([...(owner.nodes ?? [])]);
  return suspect(`it doesn't add ${names} to ${roleTitle(role)}`, `add ${names} after \`on\` in ${roleTitle(role)}`);
}

function describeObserver(key: string, owner: Owner, roles: Declared["roles"]): Misplaced | undefined {
  const ensembles = roles.filter(({ kind }) => kind === "ensemble");
  const servers = membersOf(ensembles).filter(({ node }) => owner.nodes?.has(node.name) === true);
  // A node can observe one ensemble, and vote in another.
  const observing = new Set(nodeNames(servers.filter(({ observer }) => observer)));
  const voters = servers.filter(({ node }) => !observing.has(node.name));
  const ensemble = voters[0]?.role;
  if (ensemble === undefined) return undefined;

  const names = nodeNames(voters.filter(({ role }) => role === ensemble));
  const terms = joinNames(names);
  const setting = `observers = ${terms.includes(",") ? `[${terms}]` : terms}`;
  const hasObservers = blockSetting(ensemble, "observers") !== undefined;
  const label = keysOf(owner).find((each) => each.key === key)?.item;
  const edits =
    hasObservers || label === undefined ? undefined : [addItem(ensemble.syntax, setting), removeItem(label)];
  return {
    ...onlyLabel(key, `${formatList(names)} still ${names.length === 1 ? "votes" : "vote"}`),
    help: `${hasObservers ? `add ${terms} to \`observers\`` : `write \`${setting}\``} in the block of ${roleTitle(ensemble)} instead`,
    fix: edits && { title: `Write \`${setting}\` in ${roleTitle(ensemble)}`, edits },
    isCertain: true,
  };
}

function onlyLabel(key: string, effect: string): Pick<Misplaced, "message" | "label"> {
  return { message: `\`${key}\` has no effect in a node block, so ${effect}`, label: "only a label" };
}
