// The rules of a node's firewall, as the input of targets/runtime/host/firewall/table.hbs, and as settings for plans.
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import { memoize, memoizeByText } from "../../support/memoize.ts";
import { mergeAddresses, subtractAddresses } from "../catalog/address-ranges.ts";
import type { Origin } from "../model/cluster.ts";
import type { ConnectionSource } from "../model/network/connection-sources.ts";
import type { OwnPort } from "../model/network/connections.ts";
import { formatPorts } from "../model/network/destinations.ts";
import { printRule } from "../record/firewall-rules.ts";
import type { View } from "../targets/render.ts";
import type { Quoter } from "./quoter.ts";

/** nftables can't match a name, and `check` reports each one. */
const addressesOf = memoize(({ addresses }: ConnectionSource): readonly string[] =>
  mergeAddresses(addresses.filter(({ kind }) => kind !== "name").map(({ text }) => text)),
);

const setsOf = memoize((source: ConnectionSource) =>
  Array.from(
    groupBy(addressesOf(source), (text) => (text.includes(":") ? "ip6" : "ip")),
    ([family, all]) => ({
      family,
      text: all.length === 1 ? all[0] : `{ ${all.join(", ")} }`,
    }),
  ),
);

/**
 * Omits a role if the networks of clients contain all its addresses, and those don't merge into a single range. Each agent admits
 * all agents, so otherwise the size of a cluster's tables grows with the square of their number. A single range is short, and
 * stays.
 */
const listedSources = memoize(({ sources }: OwnPort): readonly ConnectionSource[] => {
  const networks = sources.filter(({ client }) => client !== undefined).flatMap(addressesOf);
  const isCovered = (own: readonly string[]): boolean =>
    own.length > 1 && subtractAddresses(own, networks).length === 0;
  return sources.filter((source) => source.client !== undefined || !isCovered(addressesOf(source)));
});

export function ruleView(port: OwnPort, quoter: Quoter): View {
  const { role, title, protocol, ports, purpose, key } = port;
  const match = `${protocol} dport ${formatPorts(ports)}`;
  const origin: Origin = { kind: "derived", how: `\`${key}\` of ${title}`, from: [role.span] };
  const portOrigins = (): readonly Origin[] =>
    port.endpoints
      .flatMap(({ member }) => member?.settings.get(key)?.origin ?? [])
      .filter(({ kind }) => kind === "written");
  return {
    ports: quoter.quote({ text: match, origin, moreOrigins: portOrigins }),
    title: comment(`${title}: ${purpose}`),
    sources: listedSources(port).flatMap((source) => {
      const from = [(source.client ?? source.role ?? role).span];
      const declared: Origin = { kind: "derived", how: `the addresses of ${source.title}`, from };
      return setsOf(source).map(({ family, text }) => ({
        ports: match,
        family,
        addresses: quoter.quote({
          text,
          origin: declared,
          moreOrigins: () => [...portOrigins(), ...addressOrigins(source)],
        }),
        title: comment(source.title),
      }));
    }),
  };
}

function addressOrigins({ addresses }: ConnectionSource): readonly Origin[] {
  // A JSON file has a span for each address, so it is cited once.
  const distinct = firstOfEach(addresses, ({ span }) => (span.source.readBy === undefined ? span : span.source));
  return distinct.map(({ span }) => ({ kind: "written", span }));
}

/** nft has no escapes, and limits the length of a comment. */
function comment(text: string): string {
  return text.replaceAll(/[^ -~]|["\\]/g, "_").slice(0, 120);
}

export function settingsOf(ports: readonly OwnPort[]): Record<string, string> {
  const groups = groupBy(ports, ({ role, purpose }) => `${role.name} ${purpose}`);
  return Object.fromEntries(Array.from(groups, ([name, own]) => [name, ruleOf(own[0], own.map(portText).join(" "))]));
}

function portText({ ports, protocol }: OwnPort): string {
  return `${formatPorts(ports)}/${protocol}`;
}

/** The ports with one purpose have the same sources. Thousands of agents can share a rule. */
const ruleOf = memoizeByText(({ sources }: OwnPort, ports): string =>
  printRule({ ports: ports.split(" "), sources: sources.flatMap(addressesOf) }),
);
