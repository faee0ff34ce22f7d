// address-duplicate: two nodes with the same address, either declared or set by an option.
import { formatList } from "../../diagnostics/wording.ts";
import { memoize } from "../../../support/memoize.ts";
import {
  membersOf,
  membersOn,
  settingOf,
  type Address,
  type Cluster,
  type Member,
  type Node,
} from "../../model/cluster.ts";
import { nodeNames } from "../../model/role-title.ts";
import { type Finding, declareCheck } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { groupBy, groupsOfSeveral } from "../../../support/group-by.ts";
import { isLoopback, isWildcard } from "../../model/network/loopback.ts";
import { effectiveText, writtenSettings } from "../../model/member-settings.ts";
import { spanKey, writtenKey } from "../../model/spans.ts";
import { isWrittenIn } from "../../model/option-relations.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

/** Options that hold the address of a single host. Two services can share an address if their `portKey` differs. */
const addresses: readonly { readonly key: string; readonly portKey?: string }[] = [
  { key: "ip" },
  { key: "ip6" },
  { key: "advertise_ip", portKey: "advertise_port" },
  { key: "clientPortAddress" },
  { key: "secureClientPortAddress" },
];

type NodeWithAddress = Node & { readonly address: Address };

export default declareCheck({
  code: "address-duplicate",
  severity: "error",
  existingFiles: { help: "give each host its own value" },
  title: "duplicate node address",
  why: `Each node is a separate host, and other nodes reach its services by its address. If two nodes share an address, the ZooKeeper server list, the ZooKeeper URLs and the advertised host names contain one host twice and omit the other. The second node's services try to bind to an address that their host doesn't have, and fail with "Cannot assign requested address". If both names refer to the same host, two services compete for the same port.

  The usual cause is a block that was copied and only partly edited.`,
  bad: `
node m[1..2] at 10.0.0.[1..2]
node m3      at 10.0.0.2
                ^^^^^^^^ already used by m2`,
  good: ["10.0.0.2", "10.0.0.3"],
  *run(cluster) {
    const addressed = cluster.nodes.filter((node): node is NodeWithAddress => node.address !== undefined);
    const byAddress = groupsOfSeveral(addressed, ({ address }) => canonical(address));
    const pairs: (readonly [NodeWithAddress, NodeWithAddress])[] = [];
    for (const second of addressed) {
      const first = byAddress.get(canonical(second.address))?.[0];
      if (first !== undefined && first !== second && mustDiffer(first, second, cluster)) pairs.push([first, second]);
    }
    // Report a copied pattern once, no matter how many nodes it declares.
    const copies = groupBy(pairs, (pair) => pair.map(({ address }) => spanKey(address.span)).join(" "));
    for (const [[first, second], ...more] of copies.values()) {
      const others = `, and ${more.length} more pairs from these declarations share an address`;
      yield {
        span: second.address.span,
        message: `${first.name} and ${second.name} have the same address, ${second.address.text}${more.length === 0 ? "" : others}`,
        label: `already used by ${first.name}`,
        help: "give each node its own address",
        related: [{ span: first.address.span, message: `address of ${first.name}` }],
        nodes: [second.name],
      };
    }
    yield* duplicateSettings(cluster);
  },
});

/** In existing files, two directories or containers can be on one host, unless their daemons bind the same address and port. */
function mustDiffer(first: Node, second: Node, cluster: Cluster): boolean {
  if (existingFilesAt(first) === undefined) return true;
  return membersOn(cluster, second).some((member) => {
    const other = membersOn(cluster, first).find(({ role }) => role === member.role);
    if (other === undefined || existingFilesAt(member.role)?.sets("ip") !== true) return false;
    const [port, otherPort] = [member, other].map((each) => effectiveText(each, "port"));
    return port === otherPort && [member, other].every(({ invalidOptions }) => !invalidOptions.has("port"));
  });
}

/** Finds settings that give several members of the same daemon the same address. */
function* duplicateSettings(cluster: Cluster): Generator<Finding> {
  const services = groupBy(cluster.roles, ({ target, kind, name }) => (kind === "framework" ? name : target));
  for (const roles of services.values()) {
    const members = membersOf(roles);
    for (const { key, portKey } of addresses) {
      // Compare only explicit settings. Derived settings are node addresses, which are compared above.
      if (!roles.some((role) => isWrittenIn(role, key))) continue;
      for (const group of groupsOfSeveral(members, (member) => addressOf(member, key, portKey)).values()) {
        for (const { setting, span } of writtenSettings(group, key).slice(-1)) {
          const nodes = nodeNames(group);
          yield {
            span,
            nodes,
            message: `${writtenKey(setting)} is ${setting.text} on ${formatList(nodes)}`,
            label: `same address on ${nodes.length} nodes`,
            help: 'remove it, or use each node\'s own address: "${node.address}"',
            fix: removeSetting(setting),
          };
        }
      }
    }
  }
}

/** The address that members must not share. Excludes `0.0.0.0` and loopback, which `address-loopback` reports. */
function addressOf(member: Member, key: string, portKey: string | undefined): string | undefined {
  const text = settingOf(member, key)?.text;
  if (text === undefined || isWildcard(text) || isLoopback(text)) return undefined;
  return `${text.toLowerCase()} ${portKey === undefined ? "" : (settingOf(member, portKey)?.text ?? "")}`;
}

/** Normalizes an address: `2001:DB8:0::1` equals `2001:db8::1`, and names are case-insensitive. */
function canonical(address: Address): string {
  return address.kind === "ipv4" ? address.text : canonicalName(address);
}

const canonicalName = memoize(({ kind, text }: Address): string => {
  const url = `http://[${text}]/`;
  return kind === "ipv6" && URL.canParse(url) ? new URL(url).hostname : text.toLowerCase().replace(/\.$/, "");
});
