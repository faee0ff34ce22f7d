// Reports node labels that were meant to have an effect, but have none. Other labels are documentation.
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import type { Help } from "../../diagnostics/advice.ts";
import { diagnose, type Fix, type Words } from "../../diagnostics/code.ts";
import { mistyped, nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoizeByText, memoizeText } from "../../../support/memoize.ts";
import type { Ensemble, Node, Role } from "../../model/cluster.ts";
import { failureDomainFor, failureDomains } from "../../model/failure-domains.ts";
import { roleTitle } from "../../model/role-title.ts";
import { removeItem } from "../../syntax/edits.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { NodeSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import type { DaemonTarget, Targets } from "../../targets/target.ts";
import { spanText, type Span } from "../../text/source.ts";
import { labelUnused, settingMisplaced, unknownSetting } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import { nodesIn, type Declared } from "../keys/destinations.ts";
import { explainFreeFormKey, isKnownKey, type Misplaced } from "../keys/free-form-keys.ts";
import { isCompound, keysOf, nodeOwners, type Owner } from "../keys/written-keys.ts";
import type { Block } from "../values/blocks.ts";
import { isBuiltInSection, languageNames, languageSetting, sectionOptions } from "../values/language-settings.ts";
import { firewallSettings } from "./firewall.ts";
import { describeMembership, readIntent } from "./membership-labels.ts";
import { addressFields } from "./node-data.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";
import { adviseOnIds } from "../../diagnostics/deployed-advice.ts";

/** Short names are often similar by chance: `unit` need not be a misspelled `init`. */
const minLength = 5;

/** A setting in a node's block. */
interface Label {
  readonly key: string;
  readonly keySpan: Span;
  readonly value: ValueSyntax;
  readonly block: Block;
  readonly syntax: NodeSyntax;
  /** The nodes that have it. An amendment can give it to only some nodes of a declaration. */
  readonly drafts: readonly NodeDraft[];
}

interface Context extends Pick<LinkContext, "targets" | "report"> {
  readonly nodes: Nodes;
  readonly declared: Declared;
  /** The daemons of the cluster's roles. */
  readonly daemons: readonly DaemonTarget[];
  /** The failure domains that some node sets. */
  readonly domainsInUse: readonly string[];
}

/** What a key may have been meant as. These guesses don't depend on the node, so they are made once for each key. */
interface Guesses {
  /** The advice for a key from a different tool. */
  readonly foreignConvention: Words | undefined;
  readonly roleSetting: string | undefined;
  readonly failureDomain: string | undefined;
  readonly firewallSetting: string | undefined;
}

/** `uses` contains the paths of all interpolations: a key that is used, as in `${node.packging}`, is intentional. */
export function checkLabels(
  nodes: Nodes,
  declared: Declared,
  uses: { has(path: string): boolean },
  { targets, report }: LinkContext,
): void {
  const labels = collectLabels(nodes);
  const isRead = memoizeText(
    (key) => uses.has(`node.${key}`) || failureDomains.includes(key) || languageSetting(key, "node") !== undefined,
  );
  const unreadByKey = groupBy(labels, ({ key }) => (isRead(key) ? undefined : key));
  if (unreadByKey.size === 0) return;

  const daemons = [...new Set(declared.roles.map(({ target }) => target))];
  const domainsInUse = failureDomains.filter((domain) => labels.some(({ key }) => key === domain));
  const context: Context = { targets, report, nodes, declared, daemons, domainsInUse };
  for (const [key, unread] of unreadByKey) {
    const misspelling = describeMisspelling(key);
    if (misspelling === undefined) reportIneffective(unread, guessMeaning(key, context), context);
    else for (const { keySpan } of unread) report(diagnose(unknownSetting, keySpan, misspelling));
  }
}

/** The nodes of one declaration share a block, whose labels are listed once. */
function collectLabels({ drafts }: Nodes): readonly Label[] {
  const labels: Label[] = [];
  for (const [block, owners] of groupBy([...drafts.values()], ({ block }) => block))
    for (const { key, keySpan, value } of block.settings.values())
      labels.push({ key, keySpan, value, block, syntax: owners[0].syntax, drafts: owners });
  // A node from data can have a copy of its declaration's block.
  const copies = [...groupBy(labels, ({ keySpan }) => keySpan).values()];
  return copies.map((all) => (all.length === 1 ? all[0] : { ...all[0], drafts: all.flatMap((each) => each.drafts) }));
}

function guessMeaning(key: string, { declared, daemons, domainsInUse }: Context): Guesses {
  return {
    foreignConvention: describeForeignConvention(key),
    roleSetting: isKnownKey(key, declared) ? key : findSimilarSetting(key, daemons),
    // `ack` and `one` are words of their own, unless other nodes have a `rack` or a `zone`.
    failureDomain: failureDomainFor(key) ?? domainsInUse.find((domain) => domain.slice(1) === key),
    firewallSetting: nearest(key, firewallSettings),
  };
}

/** How many further labels with the same key a diagnostic points to. */
const maxRelated = 3;

/**
 * Reports at most one warning and one notice for a key, because thousands of nodes can have the same label. An evident mistake
 * gets the warning `label-unused`. A label that could be intentional gets the notice `setting-misplaced`.
 */
function reportIneffective(labels: readonly Label[], guesses: Guesses, context: Context): void {
  let hasReportedNotice = false;
  for (const [index, label] of labels.entries()) {
    const words = describeLabel(label, guesses, context);
    if (words === undefined) continue;
    const isUncertain = words.isCertain === false;
    if (isUncertain && hasReportedNotice) continue;

    const others = labels.slice(index + 1, index + 1 + maxRelated);
    const related = others.map(({ keySpan }) => ({ span: keySpan, message: "also set here" }));
    const extras = "fix" in words ? { related, fix: words.fix } : { related };
    context.report(diagnose(isUncertain ? settingMisplaced : labelUnused, label.keySpan, words, extras));
    // After a notice, a later label with the same key may still justify the warning.
    if (!isUncertain) return;
    hasReportedNotice = true;
  }
}

/** The first explanation that applies. Undefined if the label is only documentation. */
function describeLabel(label: Label, guesses: Guesses, context: Context): (Words & Partial<Misplaced>) | undefined {
  const { key, value, block, syntax } = label;
  const address = describeAddress(key, value, syntax);
  if (address !== undefined) return { ...address, fix: moveToAt(key, syntax) };
  return (
    describeAddressField(label) ??
    guesses.foreignConvention ??
    describeRoleLabel(label, guesses.roleSetting, context) ??
    describeDomain(key, guesses.failureDomain, block) ??
    describeFirewall(key, guesses.firewallSetting, block) ??
    describeNodeSetting(key, value, block, context.targets) ??
    describeAmendment(label, guesses.roleSetting)
  );
}

/** A new label in `amend node a3 { … }` is meant to change something, whereas one in a declaration may only document the node. */
function describeAmendment({ key, keySpan, syntax, drafts }: Label, setting: string | undefined): Words | undefined {
  const [draft] = drafts;
  const isDeclared = syntax.block?.items.some((item) => item.kind === "setting" && item.key.span === keySpan);
  if (draft?.entry === undefined || isDeclared === true || draft.entry.allFields.has(key)) return undefined;
  const message = `this amendment of \`${key}\` has no effect, because nothing refers to that label`;
  if (setting !== undefined) {
    const help = `to configure a role on this node, write \`on ${draft.node.name} { ${setting} = … }\` in the role's block`;
    return { message, label: "only a label", help };
  }
  const near = nearest(
    key,
    [...draft.node.settings.keys()].filter((other) => other !== key),
  );
  return { message, label: didYouMean(near, "only a label"), nearest: near };
}

/**
 * Describes a label that was meant to set the node's membership (`role = observer`), or to configure a role (`tickTime = 3s`).
 */
function describeRoleLabel(
  { key, value, syntax, drafts }: Label,
  setting: string | undefined,
  { nodes, declared }: Context,
): (Words & Partial<Misplaced>) | undefined {
  const intent = readIntent(key, plainText(value) ?? "");
  const isAboutRole = setting !== undefined || possibleServerId.test(key) || intent !== undefined;
  const declaration = isAboutRole ? nodeOwners(nodes).get(syntax) : undefined;
  if (declaration === undefined) return undefined;
  const owner =
    syntax.data === undefined ? declaration : { ...declaration, nodes: new Set(drafts.map(({ node }) => node.name)) };
  const membership = intent && describeMembership(intent, key, owner, declared);
  return membership ?? describeServerId(key, owner, declared) ?? describeSetting(key, setting, owner, declared);
}

/** The data for `unknown-setting`, if the key looks like one of mesosc's own settings of a node. */
function describeMisspelling(key: string) {
  const data = { key, place: "a node block", nearest: undefined };
  if (key === "name" || key === "address")
    return { ...data, advice: "write the name and address before the block: `node NAME at ADDRESS { … }`" };
  const near = key.length < minLength ? undefined : nearest(key, languageNames("node"));
  // Labels such as `firewalld` are valid.
  return near === undefined || firewallSettings.includes(near) ? undefined : { ...data, nearest: near };
}

const addressKey =
  /^(?:(?:private|public|internal)[-_]?)?(?:ip(?:v[46])?(?:[-_]?addr(?:ess)?)?|addr|fqdn|hostname|host|dns)$|^ansible(?:_ssh)?_host$/i;

/** `amend node a2 { ip = 10.0.1.9 }` doesn't replace the field from which a2 has its address. */
function describeAddressField({ key, value, syntax, drafts }: Label): Words | undefined {
  if (syntax.data === undefined || !addressFields.includes(key)) return undefined;
  const name = drafts.length === 1 ? drafts[0]?.node.name : "NAME";
  return {
    message: `\`${key}\` in a block doesn't set the address of a node from data`,
    label: "only a label",
    help: `write \`amend node ${name} at ${excerpt(plainText(value) ?? "ADDRESS")}\``,
  };
}

/** Describes a label that looks like the address of a node without `at`. */
function describeAddress(key: string, value: ValueSyntax, { addresses, data, pattern }: NodeSyntax): Words | undefined {
  const text = plainText(value) ?? "";
  if (addresses.length > 0 || data !== undefined || !(addressKey.test(key) || isIPv4(text) || isIPv6(text)))
    return undefined;
  const name = pattern?.text ?? "NAME";
  return {
    message: `\`${key}\` doesn't set the address of \`${name}\`, so mesosc uses the node's name instead`,
    label: "only a label",
    help: `write \`node ${name} at ${text === "" ? "ADDRESS" : excerpt(text)}\``,
  };
}

/** Moves the value of a label to the node's address: `node NAME at VALUE`. */
function moveToAt(key: string, { pattern, block }: NodeSyntax): Fix | undefined {
  const item = block?.items.find((each) => each.kind === "setting" && each.key.text === key);
  // The label can come from an `amend` in a different file from the node's name.
  if (item?.kind !== "setting" || item.value === undefined || item.span.source !== pattern?.span.source)
    return undefined;
  if (item.value.kind === "list" || item.value.kind === "map") return undefined;
  const text = ` at ${spanText(item.value.span)}`;
  const span = { ...pattern.span, start: pattern.span.end };
  return { title: "Write it after `at`", edits: [{ span, text }, removeItem(item)] };
}

const sshKey =
  /^(?:(?:ansible|ssh|ansible_ssh|remote|login)[-_.]?(?:user(?:name)?|port|become|sudo|jump)|sudo|become|jump(?:[-_]?host)?|proxy[-_]?jump)$/i;

/** Describes the arguments of Terraform's resources, and the variables of Ansible's hosts. */
function describeForeignConvention(key: string): Words | undefined {
  const message = `\`${key}\` has no effect in a node block`;
  const label = "only a label";
  if (key === "count" || key === "for_each")
    return { message, label, help: "declare several nodes with a pattern: `node zk[1..3]`" };
  const [, section, name] = /^(versions|jvm|service|environment|backup|resources|attributes)\.(.+)/.exec(key) ?? [];
  if (section !== undefined)
    return {
      message,
      label,
      help: `write \`${section} { ${name} = … }\`${section === "versions" ? "" : " in a role"}`,
    };
  const [, product] = /^(zookeeper|mesos|marathon|chronos)[-_.]?version$/i.exec(key) ?? [];
  if (product !== undefined) return { message, label, help: `write \`versions { ${product.toLowerCase()} = … }\`` };
  if (!sshKey.test(key)) return undefined;
  return {
    message,
    label,
    help: "set `user`, `port` or `sudo` in the cluster's `ssh { … }`; for a single host, use ~/.ssh/config",
  };
}

/** Names for a server's ID in Ansible inventories and similar tools. */
const serverId = /^(?:my|zk|zookeeper|server)[-_]?id$/i;
/** Also includes names that can mean something else, such as `id` and `node_id`, but not `rack_id` or `broker_id`. */
export const possibleServerId = /^(?:(?:zk|zoo|zookeeper)[-_.]?)?(?:(?:my|s|server|node|peer)[-_.]?)?id$/i;

function describeServerId(key: string, owner: Owner, { roles }: Declared): (Words & Partial<Misplaced>) | undefined {
  if (!possibleServerId.test(key)) return undefined;
  const isCertain = serverId.test(key);
  const role = roles.find(
    (each) =>
      each.kind === "ensemble" && (isCertain ? nodesIn(each, owner).length > 0 : contradictsId(key, owner, each)),
  );
  if (role === undefined) return undefined;
  const help = adviseOnIdLabel(key, role);
  return { message: `\`${key}\` has no effect in a node block`, label: "not the server's ID", help, isCertain };
}

export function adviseOnIdLabel(key: string, role: Role): Help {
  return adviseOnIds(
    `to take the IDs from this label, write \`ids = "\${node.${key}}"\` in the block of ${roleTitle(role)}`,
  );
}

/** The label that looks like a server ID, and is a different number on each of the nodes. */
export function findIdLabel(nodes: readonly Node[]): string | undefined {
  return [...(nodes[0]?.settings.keys() ?? [])].find((key) => {
    const ids = nodes.map(({ settings }) => settings.get(key)?.text ?? "");
    return possibleServerId.test(key) && ids.every((id) => /^\d{1,3}$/.test(id)) && new Set(ids).size === ids.length;
  });
}

/** True for `id = 3` on the first server of a selector. False for `id = "i-0abc"`, `id = 4711` and servers in `ids`. */
export function contradictsId(key: string, { nodes }: Pick<Owner, "nodes">, { servers }: Ensemble): boolean {
  return servers.some(({ id, idKey, member }) => {
    if (member === undefined || idKey !== undefined || nodes?.has(member.node.name) !== true) return false;
    const written = Number(member.node.settings.get(key)?.text);
    return Number.isInteger(written) && written >= 0 && written <= 255 && written !== id;
  });
}

/** `dataDir` for `data_dir`, `heap` for `jvm_heap`, and `home` for `java_home`. */
function findSimilarSetting(key: string, daemons: readonly DaemonTarget[]): string | undefined {
  const [, prefix, name = ""] = /^(jvm|java|service|backup)[-_](.+)/.exec(key) ?? [];
  const section = prefix === "java" ? "jvm" : prefix;
  if (isBuiltInSection(section) && sectionOptions[section].has(name)) return name;
  if (key.length < minLength) return undefined;
  return mistyped(
    key,
    daemons.flatMap((target) => findSimilarOption(target, key) ?? []),
  );
}

/** Cached, because an editor checks the same labels against hundreds of options after every keystroke. */
const findSimilarOption = memoizeByText(({ optionNames }: DaemonTarget, key) =>
  mistyped(
    key,
    // A single word such as `port` is often similar by chance, and `server.N` stands for numbered options.
    optionNames.filter((each) => isCompound(each) && !each.endsWith(".N")),
  ),
);

/**
 * Describes a label that is named like a setting, if it was probably meant for another block. `tickTime = 3s` on a ZooKeeper
 * server gets "`tickTime` has no effect in a node block", with a fix that moves it to the ensemble.
 */
function describeSetting(
  key: string,
  setting: string | undefined,
  owner: Owner,
  declared: Declared,
): Misplaced | undefined {
  const written = keysOf(owner).find((each) => each.key === key && each.section === undefined);
  return written && setting !== undefined ? explainFreeFormKey(written, declared, setting) : undefined;
}

/**
 * The setting of a node that a label is a typo of: `inti` whatever its value, and `unit` only with a value such as `sysv`.
 * `describeFirewall` handles `firewall`.
 */
export function findMistypedSetting(key: string, text: string, targets: Targets): string | undefined {
  const written = key.toLowerCase();
  const near = nearest(written, languageNames("node"));
  if (near === undefined || firewallSettings.includes(near)) return undefined;
  const values = valuesOf(near, targets);
  if (values?.includes(text.toLowerCase()) === true) return near;
  const letters = (name: string): string => [...name].sort().join("");
  if (written !== near && letters(written) === letters(near)) return near;
  // `usr` is a typo, but `use` and `users` are words of their own.
  const hasSameEnds = written.at(0) === near.at(0) && written.at(-1) === near.at(-1);
  return values === undefined && written !== near && hasSameEnds ? mistyped(written, [near]) : undefined;
}

/** Undefined if the setting's values can't be listed. */
function valuesOf(setting: string, { platforms, inits, daemons }: Targets): readonly string[] | undefined {
  if (setting === "os") return [...platforms.keys()];
  if (setting === "init") return [...inits.keys()];
  if (setting === "packaging") return [...daemons.values()].flatMap(({ packagings }) => Object.keys(packagings));
  return languageSetting(setting, "node")?.facts.values;
}

/** `OS = rhel9`, `distro = rhel9`, `init_system = sysv` or `inti = sysv`. Longer misspellings are errors. */
function describeNodeSetting(
  key: string,
  value: ValueSyntax,
  { settings }: Block,
  targets: Targets,
): Words | undefined {
  const text = plainText(value) ?? "";
  const isInit = /^init[-_.]?[a-z]+$/i.test(key) && targets.inits.has(text);
  const meant =
    languageNames("node").find((name) => name === key.toLowerCase()) ??
    (targets.platforms.has(text) ? "os" : isInit ? "init" : findMistypedSetting(key, text, targets));
  if (meant === undefined || settings.has(meant)) return undefined;
  return { message: `\`${key}\` has no effect in a node block`, label: didYouMean(meant, undefined), nearest: meant };
}

/** A key that resembles `firewall`, such as `firewalld`, is reported only if it has one of that setting's values. */
function describeFirewall(key: string, near: string | undefined, { settings }: Block): Words | undefined {
  const value = settings.get(key)?.value;
  const isFirewallValue = value?.kind === "word" && (value.text === "nftables" || value.text === "none");
  if (near === undefined || (near === "firewall" && !isFirewallValue)) return undefined;
  return { message: `\`${key}\` has no effect in a node block`, label: didYouMean(near, undefined), nearest: near };
}

function describeDomain(key: string, domain: string | undefined, { settings }: Block): Words | undefined {
  if (domain === undefined || settings.has(domain)) return undefined;
  return {
    message: `\`${key}\` isn't a failure domain, so mesosc doesn't check that quorums survive the loss of a ${domain}`,
    label: didYouMean(domain, undefined),
    nearest: domain,
  };
}
