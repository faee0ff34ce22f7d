// ip-missing: a Mesos node without a known IPv4 address, which would advertise an unusable address.
import { formatList } from "../../diagnostics/wording.ts";
import { type Member, type Role, settingOf } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { isLoopback, isWildcard } from "../../model/network/loopback.ts";
import { settingSpan } from "../../model/spans.ts";
import { findOption } from "../../link/roles/option-lookup.ts";
import { advise, assignment, either, type Help } from "../../diagnostics/advice.ts";
import { spell } from "../../diagnostics/spell.ts";
import type { Key } from "../../text/existing-files.ts";
import type { Span } from "../../text/source.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";

export default declareRoleCheck({
  code: "ip-missing",
  severity: "warning",
  // The files don't show the addresses of the hosts.
  existingFiles: false,
  title: "missing IPv4 address",
  why: `Masters, agents and frameworks communicate only over IPv4, at the address in \`ip\`. If \`ip\` isn't set, Mesos resolves the host's own name, and exits if the name has no IPv4 address. mesosc cannot derive \`ip\` for a node that is declared with an IPv6 address or a DNS name, so the advertised address depends on the host's /etc/hosts.

Debian and Ubuntu map the host's own name to 127.0.1.1 in that file. A master then logs "Master bound to loopback interface! Cannot communicate with remote schedulers or slaves", and agents and frameworks try to reach it on their own hosts. Marathon and Chronos never finish registering, because the masters can't connect back to them. They have no \`ip\` option, and read \`LIBPROCESS_IP\` instead.

With \`ip = 0.0.0.0\`, Mesos listens on all addresses, but still advertises the address of the host's own name. \`advertise_ip\` sets the advertised address, as does \`LIBPROCESS_ADVERTISE_IP\` for a framework.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node s[1..2] at 2001:db8::[1..2]
agents on s[1..2]
          ^^^^^^^ Mesos requires an IPv4 address`,
  good: `
node m[1..3] at 10.0.0.[1..3]
node s1      at 2001:db8::1 { v4 = 10.0.1.1 }
node s2      at 2001:db8::2 { v4 = 10.0.1.2 }
agents on s[1..2] { ip = "\${node.v4}" }`,
  *checkRole(role, { nodes: all }) {
    if (!role.target.variables.some(({ prefix }) => prefix === "LIBPROCESS_")) return;
    if (all.length > 1) yield* checkWildcards(role);
    const fix = role.target.options.has("ip")
      ? 'set `ip`, for example from a node setting: `ip = "${node.v4}"`'
      : 'set the address from a node setting: `environment { LIBPROCESS_IP = "${node.v4}" }`';
    const groups = groupBy(role.members, (member) => (lacksIp(member) ? member.span : undefined));
    for (const [span, members] of groups) {
      const nodes = nodeNames(members);
      const where = `${roleTitle(role)} on ${formatList(nodes)}`;
      yield {
        span,
        nodes,
        message:
          members[0].node.address?.kind === "name"
            ? `${where} would advertise 127.0.1.1, the address of the host's own name in /etc/hosts`
            : `${where} ${role.kind === "framework" ? "has" : "have"} no IPv4 address`,
        label: "Mesos requires an IPv4 address",
        help: `declare the nodes at IPv4 addresses, or ${fix}`,
      };
    }
  },
});

/** A service that listens on all addresses advertises the address of the host's own name. */
function* checkWildcards(role: Role): Iterable<Finding> {
  for (const [span, members] of groupBy(role.members, findUnadvertisedWildcard)) {
    const onLoopback = members.filter(({ node }) => node.platform.ownName === "loopback");
    const nodes = nodeNames(onLoopback.length > 0 ? onLoopback : members);
    const advertised =
      onLoopback.length > 0
        ? "127.0.1.1, the address of the host's own name in /etc/hosts"
        : "whichever address the host's own name resolves to";
    yield {
      span,
      nodes,
      message: `${roleTitle(role)} on ${formatList(nodes)} would listen on all addresses, but advertise ${advertised}`,
      label: "not an address that other nodes can connect to",
      help: either([adviseAdvertising(role, members), "remove this setting to listen only on the node's address"]),
      severity: onLoopback.length > 0 ? undefined : "information",
    };
  }
}

function findUnadvertisedWildcard(member: Member): Span | undefined {
  const findVariable = (name: string) => member.environment.find((each) => each.name === name);
  const isAdvertised = settingOf(member, "advertise_ip") !== undefined || member.invalidOptions.has("advertise_ip");
  if (isAdvertised || findVariable("LIBPROCESS_ADVERTISE_IP") !== undefined) return undefined;
  const [option, variable] = [settingOf(member, "ip"), findVariable("LIBPROCESS_IP")];
  if (option !== undefined) return isWildcard(option.text) ? settingSpan(option, member.role) : undefined;
  return typeof variable?.text === "string" && isWildcard(variable.text) ? variable.keySpan : undefined;
}

/** Undefined if a version lacks the option. */
function adviseAdvertising(role: Role, members: readonly Member[]): Help | undefined {
  const hasOption = role.target.options.has("ip");
  if (hasOption && members.some(({ version }) => findOption(role.target, version, "advertise_ip") === undefined))
    return undefined;
  const key: Key = hasOption ? "advertise_ip" : ["environment", "LIBPROCESS_ADVERTISE_IP"];
  return role.members.every(({ node }) => node.address?.kind === "ipv4")
    ? advise`add ${assignment(role, key, '"${node.address}"')}`
    : `set ${spell(role, key)} to the node's IPv4 address`;
}

/** Neither an option nor a libprocess variable sets the IPv4 address of the service. */
function lacksIp(member: Member): boolean {
  const { address, platform } = member.node;
  const mayResolveToLoopback = address?.kind === "name" && platform.ownName === "loopback" && !isLoopback(address.text);
  // A node at `::1` listens on 127.0.0.1, but its `hostname` is still the IPv6 address, so a derived `ip` doesn't count.
  return (
    (address?.kind === "ipv6" || mayResolveToLoopback) &&
    !["ip", "ip_discovery_command", "advertise_ip"].some(
      (key) => settingOf(member, key)?.keySpan !== undefined || member.invalidOptions.has(key),
    ) &&
    !member.environment.some(({ name }) => name === "LIBPROCESS_IP" || name === "LIBPROCESS_ADVERTISE_IP")
  );
}
