// Reports node labels that were meant to have an effect, but have none. Other labels are documentation.
import type { Report } from "../../catalog/value-type.ts";
import type { Version } from "../../catalog/version.ts";
import { diagnose, type Words } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoizeByText, memoizeText } from "../../../support/memoize.ts";
import { membersOf, type Member, type Role } from "../../model/cluster.ts";
import { failureDomainFor, failureDomains } from "../../model/failure-domains.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { labelUnused, unknownSetting } from "../codes.ts";
import { findOption, optionNamesIn } from "../roles/option-lookup.ts";
import type { Block } from "../values/blocks.ts";
import { languageNames, languageSetting, sectionOptions } from "../values/language-settings.ts";
import { firewallSettings } from "./firewall.ts";
import type { Nodes } from "./nodes.ts";

/** Short names are often similar by chance: `unit` isn't a misspelled `init`. */
const minLength = 5;

/** `uses` contains the paths of all interpolations: a key that is used, as in `${node.packging}`, is intentional. */
export function checkLabels(
  { drafts }: Nodes,
  roles: readonly Role[],
  uses: { has(path: string): boolean },
  report: Report,
): void {
  const blocks = new Set([...drafts.values()].map(({ block }) => block));
  const labels = [...blocks].flatMap((block) => Array.from(block.settings.values(), (entry) => ({ ...entry, block })));
  const isRead = (key: string): boolean =>
    uses.has(`node.${key}`) || failureDomains.includes(key) || languageSetting(key, "node") !== undefined;
  const unread = groupBy(labels, ({ key }) => (isRead(key) ? undefined : key));
  if (unread.size === 0) return;
  const membersByBlock = groupBy(membersOf(roles), ({ node }) => drafts.get(node.name)?.block);

  for (const [key, entries] of unread) {
    const mistake = misspelledSetting(key);
    if (mistake !== undefined) {
      for (const { keySpan } of entries) report(diagnose(unknownSetting, keySpan, mistake));
      continue;
    }
    // One warning for each name, because thousands of nodes can have the same label.
    for (const [index, { keySpan, block }] of entries.entries()) {
      const members = firstOfEach(membersByBlock.get(block) ?? [], ({ role }) => role);
      const words =
        describeOption(key, members) ??
        describeSectionSetting(key) ??
        describeDomain(key, block) ??
        describeFirewall(key, block);
      if (words === undefined) continue;
      const others = entries.slice(index + 1, index + 4);
      const related = others.map((other) => ({ span: other.keySpan, message: "also set here" }));
      report(diagnose(labelUnused, keySpan, words, { related }));
      break;
    }
  }
}

/** The data for `unknown-setting`, if the key looks like one of mesosc's own settings of a node. */
function misspelledSetting(key: string) {
  const data = { key, place: "a node block", nearest: undefined };
  if (key === "name" || key === "address")
    return { ...data, advice: "write the name and address before the block: `node NAME at ADDRESS { … }`" };
  const near = key.length < minLength ? undefined : nearest(key, languageNames("node"));
  // Labels such as `firewalld` are valid.
  return near === undefined || firewallSettings.includes(near) ? undefined : { ...data, nearest: near };
}

/** Names for a server's ID in Ansible inventories and similar tools. */
const serverId = /^(?:my|zk|zookeeper|server)[-_]?id$/i;

/** Describes a label that is named like a setting of one of the node's roles. */
function describeOption(key: string, members: readonly Member[]): Words | undefined {
  const message = `\`${key}\` has no effect in a node block`;
  for (const { role, version } of members) {
    const title = roleTitle(role);
    if (role.kind === "ensemble" && serverId.test(key))
      return { message, label: "not the server's ID", help: `write \`ids = { NODE: 3 }\` in the block of ${title}` };
    const name = settingNamed(role, version, key);
    if (name === undefined) continue;
    return {
      message,
      label: name === key ? `a setting of ${title}` : `resembles \`${name}\` of ${title}`,
      help: `set it in the block of ${title}, or refer to it there: \`${name} = "\${node.${key}}"\``,
    };
  }
  return undefined;
}

/** The role's setting with this name, or with a similar one. */
function settingNamed({ kind, target }: Role, version: Version, key: string): string | undefined {
  if ((languageSetting(key, kind) ?? findOption(target, version, key)) !== undefined) return key;
  return key.length < minLength ? undefined : similarOption(target, version)(key);
}

/** Cached, because each of thousands of nodes can have its own block. */
const similarOption = memoizeByText((target: DaemonTarget, version: Version) => {
  const names = optionNamesIn(target, version);
  return memoizeText((key) => nearest(key, names));
});

function describeSectionSetting(key: string): Words | undefined {
  // The keys of `backup`, such as `keep`, are too common as labels.
  const section = (["service", "jvm"] as const).find((area) => sectionOptions[area].has(key));
  if (section === undefined) return undefined;
  return {
    message: `\`${key}\` has no effect in a node block`,
    label: `a setting of \`${section}\``,
    help: `write \`${section} { ${key} = … }\` in a role`,
  };
}

function describeFirewall(key: string, { settings }: Block): Words | undefined {
  const value = settings.get(key)?.value;
  const near = nearest(key, firewallSettings);
  const isFirewallValue = value?.kind === "word" && (value.text === "nftables" || value.text === "none");
  if (near === undefined || (near === "firewall" && !isFirewallValue)) return undefined;
  return { message: `\`${key}\` has no effect in a node block`, label: didYouMean(near, undefined), nearest: near };
}

function describeDomain(key: string, { settings }: Block): Words | undefined {
  const domain = failureDomainFor(key);
  if (domain === undefined || settings.has(domain)) return undefined;
  return {
    message: `\`${key}\` isn't a failure domain, so mesosc doesn't check that quorums survive the loss of a ${domain}`,
    label: didYouMean(domain, undefined),
    nearest: domain,
  };
}
