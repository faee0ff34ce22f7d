// firewall-no-clients: a firewall that admits no client to a role.
import { groupBy } from "../../../support/group-by.ts";
import { advise, asExample, newValue, type Advice } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Cluster, Role } from "../../model/cluster.ts";
import type { ConnectionSource } from "../../model/network/connection-sources.ts";
import { restrictedPorts, type OwnPort } from "../../model/network/connections.ts";
import { formatPorts } from "../../model/network/destinations.ts";
import { hasInvalidZkUrl } from "../../model/clients/zk-uses.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck, type Finding } from "../check.ts";
import { exampleClient } from "./firewall-advice.ts";

export default declareCheck({
  code: "firewall-no-clients",
  severity: "error",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "firewall that blocks every client",
  why: `The firewall admits only the cluster's own services and the declared clients. Without a declaration, every consumer loses its connection as soon as the rules are loaded. The rollout still succeeds, because its health checks run on the hosts.

This is an error for an ensemble or masters that nothing uses, and for the API of a framework. It is a warning for masters that only the cluster's own frameworks use, for task ports, and for metrics, because these may need no connections from outside.`,
  complete: true,
  bad: `
cluster prod { firewall = nftables }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*
^^^^^^^^^^^^^ no client may connect`,
  good: ["ensemble main on zk*", "ensemble main on zk*\nclient kafka at 10.30.0.0/24"],
  *run(cluster) {
    if (cluster.clients.some(({ hasError }) => hasError === true)) return;
    for (const [role, ports] of groupBy(restrictedPorts(cluster), (port) => port.role)) {
      // The URL with the error may be meant for this ensemble.
      if (role.kind === "ensemble" && cluster.roles.some(hasInvalidZkUrl)) continue;
      const firewall = role.members.find(({ node }) => node.firewall !== undefined)?.node.firewall;
      for (const { includes, admits, subject, severity, example } of audiencesOf(role, cluster)) {
        const own = ports.filter((port) => port.ports !== undefined && includes(port));
        if (own.length === 0 || own.some(({ sources }) => sources.some(admits))) continue;
        const numbers = formatList([...new Set(own.map((port) => formatPorts(port.ports)))]);
        yield {
          span: role.span,
          severity,
          message: `the firewall blocks every client of ${subject} (${/\D/.test(numbers) ? "ports" : "port"} ${numbers})`,
          label: "no client may connect",
          help: advise`declare who connects, for example ${example}`,
          related: firewall && [{ span: firewall.span, message: "the firewall is enabled here" }],
        };
      }
    }
  },
});

/** Some ports of a role, and the sources that they exist for. */
interface Audience extends Required<Pick<Finding, "severity">> {
  readonly includes: (port: OwnPort) => boolean;
  readonly admits: (source: ConnectionSource) => boolean;
  readonly subject: string;
  /** The declaration of a client. */
  readonly example: Advice;
}

function audiencesOf(role: Role, cluster: Cluster): readonly Audience[] {
  const scraper = asExample(newValue({ kind: "client", name: "prometheus" }, "at", "10.9.0.5"));
  const metrics: Audience = {
    includes: ({ hasMetrics, serves }) => hasMetrics === true && serves === "monitoring",
    admits: isClient,
    subject: `the metrics of ${roleTitle(role)}`,
    severity: "warning",
    example: advise`\`client prometheus at ${scraper}\``,
  };
  return [mainAudience(role, cluster), metrics];
}

function mainAudience(role: Role, cluster: Cluster): Audience {
  const { kind, name } = role;
  const subject = roleTitle(role);
  if (kind === "ensemble") {
    const example = exampleClient(cluster, "app", "10.30.0.0/24", "zk", `${name}/app`);
    return { includes: ({ serves }) => serves === "sessions", admits: () => true, subject, severity: "error", example };
  }
  if (kind === "agents") {
    return {
      includes: ({ serves }) => serves === "tasks",
      admits: isClient,
      subject: `the tasks on ${subject}`,
      severity: "warning",
      example: exampleClient(cluster, "balancers", "10.8.0.0/24", "uses", "[tasks]"),
    };
  }
  return {
    includes: ({ serves }) => serves === "api",
    // A scraper can share the port of the API.
    admits: ({ client }) =>
      client?.uses.some((use) => use.access === "api" && use.role.kind === kind && use.role.name === name) === true,
    subject,
    severity: kind === "masters" && cluster.frameworks.length > 0 ? "warning" : "error",
    example: exampleClient(cluster, "operators", "10.9.0.0/24", "uses", `[${name}]`),
  };
}

function isClient({ client }: ConnectionSource): boolean {
  return client !== undefined;
}
