// kerberos-principal: a server's Kerberos principal that differs from the one that clients or other servers request.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import { advise, assignment, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Ensemble, Member } from "../../model/cluster.ts";
import {
  kerberosLogin,
  kerberosSpan,
  parsePrincipal,
  type LoginPurpose,
  type Principal,
} from "../../model/java/jaas.ts";
import { effectiveText } from "../../model/member-settings.ts";
import { spanKey } from "../../model/spans.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "kerberos-principal",
  severity: "error",
  existingFiles: {},
  title: "mismatched Kerberos principal",
  why: `Clients and other servers request a ticket for \`SERVICE/HOST\`, where \`HOST\` is the name at which they reach the server. If the server has a different principal, it starts normally, but nobody can authenticate to it. Each server therefore needs a DNS name, and a principal with that name. The service and the realm must be the same on all servers.

The diagnostic is a warning if reverse DNS can make the principal work, and for a JAAS file of your own, whose clients may have matching settings.`,
  complete: true,
  bad: `
cluster c { os = debian12 }
node zk[1..3] at zk[1..3].example.com
ensemble main on zk* {
  kerberos {
    principal = "zookeeper/zk1.example.com@EXAMPLE.COM"
                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ one principal for 3 servers
    keytab    = "/etc/zookeeper/zookeeper.keytab"
  }
}`,
  good: ["/zk1.example.com", "/_HOST"],
  checkRole(role) {
    if (role.kind !== "ensemble") return [];
    const clients = loginsOf(role, "clients");
    const peers = role.servers.length > 1 ? loginsOf(role, "peers") : [];
    const byHost = peers.filter(({ member }) => requestedPrincipal(member).host === "_HOST");
    const found = [
      ...[clients, byHost].flatMap((logins) => [...shared(logins), ...differentServices(logins)]),
      ...wrongHosts(byHost.filter(usesDeclaredNames), "the other servers"),
      ...notRequested(peers),
      ...wrongHosts(unlistedLearners(role), "the other servers"),
      ...wrongHosts(clients, "clients"),
    ];
    // The findings for one setting usually have the same cause.
    return firstOfEach(found, ({ span }) => spanKey(span));
  },
});

interface Login {
  readonly member: Member;
  readonly principal: Principal;
  /** The name or address at which the server is reached. */
  readonly host: string;
}

function loginsOf({ servers }: Ensemble, purpose: LoginPurpose): readonly Login[] {
  return servers.flatMap(({ member, host, clientHost }) => {
    const principal = member && kerberosLogin(member, purpose)?.principal;
    if (member === undefined || principal === undefined) return [];
    return { member, principal, host: purpose === "clients" ? clientHost : host };
  });
}

function requestedPrincipal(member: Member): Principal {
  return parsePrincipal(effectiveText(member, "quorum.auth.kerberos.servicePrincipal") ?? "");
}

function usesDeclaredNames({ member }: Login): boolean {
  return effectiveText(member, "kerberos.canonicalizeHostNames") !== "true";
}

function locate({ member }: Login, isCertain = true): Pick<Finding, "span" | "severity"> {
  // Existing files don't show the names at which clients reach a server.
  const isGuess = !isCertain && existingFilesAt(member.role) !== undefined;
  if (isGuess) return { span: kerberosSpan(member, "principal"), severity: "information" };
  const severity = isCertain && member.kerberos !== undefined ? "error" : "warning";
  return { span: kerberosSpan(member, "principal"), severity };
}

function perHostAdvice({ member, principal: { service, realm = "REALM" } }: Login): Help {
  const value = `"${service}/_HOST@${realm}"`;
  const setting = `principal = ${value}`;
  if (existingFilesAt(member.role) !== undefined) return "give each host its own JAAS file";
  return member.kerberos === undefined
    ? `give each node its own JAAS file, or replace the file with \`kerberos { ${setting}  keytab = … }\``
    : advise`write ${assignment(member.role, ["kerberos", "principal"], value)}; mesosc replaces \`_HOST\` with each node's DNS name`;
}

function* shared(logins: readonly Login[]): Iterable<Finding> {
  for (const [principal, sharing] of groupBy(logins, (each) => each.principal.text)) {
    if (new Set(sharing.map(({ host }) => host)).size === 1) continue;
    const nodes = sharing.map(({ member }) => member.node.name);
    yield {
      ...locate(sharing[0]),
      message: `${formatList(nodes)} have the same principal, \`${principal}\`, but tickets are requested for each server's own name`,
      label: `one principal for ${nodes.length} servers`,
      help: perHostAdvice(sharing[0]),
    };
  }
}

function* differentServices([first, ...others]: readonly Login[]): Iterable<Finding> {
  if (first === undefined) return;
  for (const login of others) {
    const { text, service, realm = first.principal.realm } = login.principal;
    if (service === first.principal.service && realm === (first.principal.realm ?? realm)) continue;
    yield {
      ...locate(login),
      message: `the principals \`${text}\` and \`${first.principal.text}\` differ in more than their hosts`,
      help: "use the same service and realm on all servers",
    };
  }
}

function* wrongHosts(logins: readonly Login[], party: "clients" | "the other servers"): Iterable<Finding> {
  for (const login of logins) {
    const { member, principal, host } = login;
    const { name, address, span } = member.node;
    const isAddress = isIPv4(host) || isIPv6(host);
    if (!isAddress && principal.host === host.toLowerCase() && (party === "clients" || principal.host === host))
      continue;
    // By default, clients request the name that reverse DNS returns.
    const mayResolve = party === "clients" && principal.host !== host;
    const declare = existingFilesAt(member.role)
      ? `list ${name} by the lowercase DNS name in its principal`
      : `declare ${name} \`at\` the lowercase DNS name in its principal`;
    yield {
      ...locate(login, !mayResolve),
      message: isAddress
        ? `${party} reach ${name} at the IP address ${host}, but Kerberos identifies servers by DNS name`
        : `${party} reach ${name} at ${host}, but its principal is \`${principal.text}\``,
      label: isAddress ? "requires a DNS name" : "different host",
      help: mayResolve ? `${declare}; otherwise clients depend on reverse DNS to find that name` : declare,
      related: [{ span: address?.span ?? span, message: `${name} is declared here` }],
    };
  }
}

function* notRequested(logins: readonly Login[]): Iterable<Finding> {
  for (const login of logins) {
    const { member, principal } = login;
    const { text, service, host } = requestedPrincipal(member);
    if (text === `${principal.service}/_HOST` || (service === principal.service && host === principal.host)) continue;
    yield {
      ...locate(login),
      message: `the other servers request a ticket for \`${text}\`, but the principal of ${member.node.name} is \`${principal.text}\``,
      help: advise`set ${assignment(member.role, "quorum.auth.kerberos.servicePrincipal", `"${principal.service}/_HOST"`)}`,
    };
  }
}

/** A server admits a principal only if its host is in the server list (SaslQuorumServerCallbackHandler.java). */
function unlistedLearners(ensemble: Ensemble): readonly Login[] {
  if (ensemble.servers.length === 1) return [];
  const hosts = new Set(ensemble.servers.map(({ host }) => host));
  return loginsOf(ensemble, "learner").filter(
    (login) => usesDeclaredNames(login) && !hosts.has(login.principal.host ?? ""),
  );
}
