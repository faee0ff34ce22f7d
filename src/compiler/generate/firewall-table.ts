// The rules of a node's firewall, as the input of targets/runtime/host/firewall/table.hbs, and as settings for plans.
import { groupBy } from "../../support/group-by.ts";
import { memoizeByText } from "../../support/memoize.ts";
import type { Origin } from "../model/cluster.ts";
import type { OwnPort } from "../model/network/connections.ts";
import { formatPorts } from "../model/network/destinations.ts";
import { printRule } from "../record/firewall-rules.ts";
import type { View } from "../targets/render.ts";
import { addressesOf, listedSources, namedSets, setView, type NamedSets } from "./firewall-sets.ts";
import type { Quoter } from "./quoter.ts";

export function tableView(ports: readonly OwnPort[], quoter: Quoter): View {
  const sets = namedSets(ports);
  const dynamic = ports.filter((port) => port.ports === undefined);
  const fixed = ports.filter((port) => port.ports !== undefined);
  const single = fixed.filter((port) => !isRange(port));
  const ranges = fixed.filter(isRange);
  const agentPorts = single.filter(({ role, serves }) => role.kind === "agents" && serves === "api");
  return {
    sets: [...sets.values()].flat().map((set) => setView(set, quoter)),
    fixed: [...single, ...ranges].map((port) => ({
      ...ruleView(port, sets, quoter),
      isFirstRange: port === ranges[0],
    })),
    ranges: ranges.length > 0,
    sharesPorts: ranges.length + dynamic.length > 0,
    dynamic: dynamic.length > 0 && dynamic.map((port) => ruleView(port, sets, quoter)),
    dynamicTitle: quoter.quote({
      text: comment(dynamic.map(titleOf).join("; ")),
      moreOrigins: () => dynamic.map(originOf),
    }),
    agentPorts: agentPorts.length > 0 && agentPorts.map((port) => matchOf(port, quoter)),
  };
}

/** A daemon occupies a single port, but the host's outgoing connections can use the free ports of a range. Tasks have only ranges. */
function isRange({ ports, serves }: OwnPort): boolean {
  return serves === "tasks" || ports?.first !== ports?.last;
}

function ruleView(port: OwnPort, sets: NamedSets, quoter: Quoter): Readonly<Record<string, View>> {
  const ports = matchOf(port, quoter);
  const title = comment(titleOf(port));
  const sources = listedSources(port)
    .flatMap((source) => sets.get(source) ?? [])
    .map(({ name, family, origin }) => ({ ports, title, family, set: quoter.quote({ text: name, origin }) }));
  return { ports, title, sources, isTcp: port.protocol === "tcp" };
}

/** `tcp dport 2181`. */
function matchOf(port: OwnPort, quoter: Quoter): string {
  const { protocol, ports, endpoints, key } = port;
  return quoter.quote({
    text: `${protocol} dport ${formatPorts(ports)}`,
    origin: originOf(port),
    moreOrigins: () =>
      endpoints
        .flatMap(({ member }) => member?.settings.get(key)?.origin ?? [])
        .filter(({ kind }) => kind === "written"),
  });
}

function originOf({ role, title, ports, key, purpose }: OwnPort): Origin {
  const how = ports === undefined ? `the dynamic ports of ${title} (${purpose})` : `\`${key}\` of ${title}`;
  return { kind: "derived", how, from: [role.span] };
}

function titleOf({ title, purpose }: OwnPort): string {
  return `${title}: ${purpose}`;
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
