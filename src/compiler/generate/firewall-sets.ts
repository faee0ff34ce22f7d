// The named sets of a node's nftables table. Each source has one for each address family, however many rules admit it.
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { groupAddresses, mergeAddresses, subtractAddresses } from "../catalog/address-ranges.ts";
import type { Address, Origin } from "../model/cluster.ts";
import type { ConnectionSource } from "../model/network/connection-sources.ts";
import type { OwnPort } from "../model/network/connections.ts";
import type { View } from "../targets/render.ts";
import type { Quoter } from "./quoter.ts";

interface AddressSet {
  readonly family: "ip" | "ip6";
  /** Sorted addresses, networks and ranges that don't overlap. */
  readonly entries: readonly string[];
  /** The declared addresses in each entry. */
  readonly declared: ReadonlyMap<string, readonly Address[]>;
  readonly origin: Origin;
}

/** The name is unique in its table: `client_solr_ipv4`. */
type NamedSet = AddressSet & { readonly name: string };

export type NamedSets = ReadonlyMap<ConnectionSource, readonly NamedSet[]>;

/** nftables can't match a name, and `check` reports each one. */
function numericAddresses({ addresses }: ConnectionSource): readonly Address[] {
  return addresses.filter(({ kind }) => kind !== "name");
}

export const addressesOf = memoize((source: ConnectionSource): readonly string[] =>
  mergeAddresses(numericAddresses(source).map(({ text }) => text)),
);

/**
 * Omits a role if the networks of clients contain all its addresses. Each agent admits all agents, so otherwise the size of a
 * cluster's tables can grow with the square of their number.
 */
export const listedSources = memoize(({ sources }: OwnPort): readonly ConnectionSource[] => {
  const networks = sources.filter(({ client }) => client !== undefined).flatMap(addressesOf);
  return sources.filter(
    (source) => source.client !== undefined || subtractAddresses(addressesOf(source), networks).length > 0,
  );
});

/** Up to this size, a set has a line for each address, so that a new node only adds a line. A larger set has ranges. */
const maxUnmerged = 256;

const setsOf = memoize((source: ConnectionSource): readonly AddressSet[] => {
  const { title, client, role } = source;
  const from = [client?.span, role?.span].filter((span) => span !== undefined);
  const origin: Origin = { kind: "derived", how: `the addresses of ${title}`, from };
  const byFamily = groupBy(numericAddresses(source), ({ text }) => (text.includes(":") ? "ip6" : "ip"));
  return Array.from(byFamily, ([family, addresses]) => {
    const declared = groupAddresses(addresses, addresses.length > maxUnmerged ? "adjacent" : "overlapping");
    return { family, entries: [...declared.keys()], declared, origin };
  });
});

export function namedSets(ports: readonly OwnPort[]): NamedSets {
  const sources = [...new Set(ports.flatMap(listedSources))];
  // Old versions of nftables limit a name to 31 characters.
  const byStem = groupBy(sources, ({ title }) => (title.match(/[A-Za-z\d]+/g) ?? []).join("_").slice(0, 21));
  const sets = new Map<ConnectionSource, readonly NamedSet[]>();
  for (const [stem, namesakes] of byStem) {
    for (const [index, source] of namesakes.entries()) {
      const nameOf = ({ family }: AddressSet): string =>
        `${stem}_${family === "ip" ? "ipv4" : "ipv6"}${index === 0 ? "" : `_${index + 1}`}`;
      sets.set(
        source,
        setsOf(source).map((set) => ({ ...set, name: nameOf(set) })),
      );
    }
  }
  return sets;
}

export function setView({ name, family, entries, declared, origin }: NamedSet, quoter: Quoter): View {
  const quoteEntry = (text: string): string =>
    quoter.quote({ text, origin, moreOrigins: () => originsOf(declared.get(text) ?? []) });
  return {
    name: quoter.quote({ text: name, origin }),
    type: family === "ip" ? "ipv4_addr" : "ipv6_addr",
    // Addresses need no quoting. Thousands of agents share the same list, which is then rendered once.
    entries: quoter.isMarking ? entries.map(quoteEntry) : entries,
  };
}

function originsOf(addresses: readonly Address[]): readonly Origin[] {
  // A JSON file has a span for each address, so it is cited once.
  const distinct = firstOfEach(addresses, ({ span }) => (span.source.readBy === undefined ? span : span.source));
  return distinct.map(({ span }) => ({ kind: "written", span }));
}
