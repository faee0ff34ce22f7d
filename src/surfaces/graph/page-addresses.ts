// The page sections that list addresses: web interfaces, and connection settings for ZooKeeper clients.
import { portsOf, type Port } from "../../compiler/model/network/ports.ts";
import { ensembleAccess, toAccessRequest } from "../../compiler/model/clients/client-access.ts";
import {
  addressOf,
  connectionSettings,
  declaredSettings,
  hostInUrl,
} from "../../operations/clients/connection-settings.ts";
import type { Cluster, Ensemble, Node } from "../../compiler/model/cluster.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { serviceName } from "./short-names.ts";
import { element, escapeLines, escapeText } from "./svg.ts";

export function webInterfaces({ roles }: Cluster): string {
  const rows = roles.flatMap((role) => {
    const items = role.members.flatMap((member) => portsOf(member).flatMap((port) => pageAt(port, member.node)));
    if (items.length === 0) return [];
    const list = element("dd", {}, element("ul", {}, ...items));
    return [element("dt", {}, escapeText(serviceName(role))), list];
  });
  return rows.length === 0 ? "" : section("Web interfaces", element("dl", {}, ...rows));
}

/** Empty for a port without a web interface. */
function pageAt({ member, page, port }: Port, { address, name }: Node): readonly string[] {
  if (page === undefined) return [];
  // Masters serve HTTP through libprocess, so its TLS variables also apply to the web interface.
  const isTls = member.role.kind === "masters" && findEnabled(member.environment, tlsVariablesOf(member)) !== undefined;
  const url = page
    .replace("{host}", hostInUrl(address?.text ?? name))
    .replace("{port}", String(port))
    .replace(/^http:/, isTls ? "https:" : "http:");
  const link = element("a", { href: url, rel: "noreferrer" }, escapeText(url));
  return [element("li", {}, `${link} ${escapeText(name)}`)];
}

export function clientSettings(ensemble: Ensemble, cluster: Cluster, { clients }: Targets): string {
  const access = ensembleAccess(ensemble, cluster);
  if (access.withoutPort.length > 0 || access.servers.length === 0) return "";
  const addresses = access.servers.map(addressOf).join(",");
  const declared = cluster.clients.filter(({ zk }) => zk?.ensemble === ensemble.name);
  const sections =
    declared.length > 0
      ? declared.map((client) =>
          details(client.name, declaredSettings(client, ensembleAccess(ensemble, cluster, toAccessRequest(client)))),
        )
      : Array.from(clients.values(), (product) => {
          const settings = connectionSettings(
            product,
            ensembleAccess(ensemble, cluster, { product }),
            product.path ?? "",
          );
          return settings.trim() === addresses ? "" : details(product.title, settings);
        });
  return section(`Clients of ${serviceName(ensemble)}`, element("pre", {}, escapeText(addresses)) + sections.join(""));
}

function details(title: string, text: string): string {
  return element("details", {}, element("summary", {}, escapeText(title)), element("pre", {}, escapeLines(text)));
}

function section(title: string, content: string): string {
  return `${element("section", {}, element("h2", {}, escapeText(title)), content)}\n`;
}
