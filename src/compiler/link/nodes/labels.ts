// Reports node labels that were meant to have an effect, but have none. Other labels are documentation.
import type { Version } from "../../catalog/version.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import { diagnose, type Fix, type Words } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoizeByText, memoizeText } from "../../../support/memoize.ts";
import { membersOf, type Member, type Role } from "../../model/cluster.ts";
import { failureDomainFor, failureDomains } from "../../model/failure-domains.ts";
import { roleTitle } from "../../model/role-title.ts";
import { removeItem } from "../../syntax/edits.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { NodeSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/write-value.ts";
import type { DaemonTarget, Targets } from "../../targets/target.ts";
import { spanText } from "../../text/source.ts";
import { labelUnused, unknownSetting } from "../codes.ts";
import type { LinkContext } from "../context.ts";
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
  { targets, report }: LinkContext,
): void {
  const labels = firstOfEach([...drafts.values()], ({ block }) => block).flatMap(({ block, syntax }) =>
    Array.from(block.settings.values(), ({ key, keySpan, value }) => ({ key, keySpan, value, block, syntax })),
  );
  const isRead = memoizeText(
    (key) => uses.has(`node.${key}`) || failureDomains.includes(key) || languageSetting(key, "node") !== undefined,
  );
  const unread = groupBy(labels, ({ key }) => (isRead(key) ? undefined : key));
  if (unread.size === 0) return;
  const membersByBlock = groupBy(membersOf(roles), ({ node }) => drafts.get(node.name)?.block);

  for (const [key, entries] of unread) {
    const mistake = misspelledSetting(key);
    if (mistake !== undefined) {
      for (const { keySpan } of entries) report(diagnose(unknownSetting, keySpan, mistake));
      continue;
    }
    const [habit, sectionSetting] = [describeHabit(key), describeSectionSetting(key)];
    const [domain, firewallSetting] = [failureDomainFor(key), nearest(key, firewallSettings)];
    // One warning for each name, because thousands of nodes can have the same label.
    for (const [index, { keySpan, value, block, syntax }] of entries.entries()) {
      const members = firstOfEach(membersByBlock.get(block) ?? [], ({ role }) => role);
      const address = describeAddress(key, value, syntax);
      const words =
        address ??
        habit ??
        describeOption(key, members) ??
        sectionSetting ??
        describeDomain(key, domain, block) ??
        describeFirewall(key, firewallSetting, block) ??
        describePlatform(key, value, block, targets);
      if (words === undefined) continue;
      const others = entries.slice(index + 1, index + 4);
      const related = others.map((other) => ({ span: other.keySpan, message: "also set here" }));
      report(
        diagnose(
          labelUnused,
          keySpan,
          words,
          address === undefined ? { related } : { related, fix: moveToAt(key, syntax) },
        ),
      );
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

const addressKey =
  /^(?:(?:private|public|internal)[-_]?)?(?:ip(?:v[46])?(?:[-_]?addr(?:ess)?)?|addr|fqdn|hostname|host|dns)$|^ansible(?:_ssh)?_host$/i;

/** Describes a label that looks like the address of a node without `at`. */
function describeAddress(key: string, value: ValueSyntax, { addresses, pattern }: NodeSyntax): Words | undefined {
  const text = plainText(value) ?? "";
  if (addresses.length > 0 || !(addressKey.test(key) || isIPv4(text) || isIPv6(text))) return undefined;
  const name = pattern?.text ?? "NAME";
  return {
    message: `\`${key}\` doesn't set the address of \`${name}\`, so mesosc uses the node's name instead`,
    label: "only a label",
    help: `write \`node ${name} at ${text === "" ? "ADDRESS" : excerpt(text)}\``,
  };
}

function moveToAt(key: string, { pattern, block }: NodeSyntax): Fix | undefined {
  const item = block?.items.find((each) => each.kind === "setting" && each.key.text === key);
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
function describeHabit(key: string): Words | undefined {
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

/** Describes a label that is named like a setting of one of the node's roles. */
function describeOption(key: string, members: readonly Member[]): Words | undefined {
  const message = `\`${key}\` has no effect in a node block`;
  for (const { role, version } of members) {
    const title = roleTitle(role);
    if (role.kind === "ensemble" && serverId.test(key))
      return { message, label: "not the server's ID", help: `write \`ids = { NODE: ID }\` in the block of ${title}` };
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

/** `heap`, `jvm_heap` or `java_home`. Without its section, a key of `backup` such as `keep` is too common as a label. */
function describeSectionSetting(key: string): Words | undefined {
  const [, prefix, name = key] = /^(jvm|java|service|backup)[-_](.+)/.exec(key) ?? [];
  const areas = prefix === "backup" ? (["backup"] as const) : (["service", "jvm"] as const);
  const section = areas.find((area) => sectionOptions[area].has(name));
  if (section === undefined) return undefined;
  return {
    message: `\`${key}\` has no effect in a node block`,
    label: `a setting of \`${section}\``,
    help: `write \`${section} { ${name} = … }\` in a role`,
  };
}

/** `OS = rhel9` or `distro = rhel9`, and the other short settings in the wrong case. */
function describePlatform(key: string, value: ValueSyntax, { settings }: Block, targets: Targets): Words | undefined {
  const isPlatform = targets.platforms.has(plainText(value) ?? "");
  const meant = languageNames("node").find((name) => name === key.toLowerCase()) ?? (isPlatform ? "os" : undefined);
  if (meant === undefined || settings.has(meant)) return undefined;
  return { message: `\`${key}\` has no effect in a node block`, label: didYouMean(meant, undefined), nearest: meant };
}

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
