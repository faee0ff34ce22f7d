// Generates the starter files of `mesosc init`. They contain no `allow` comments.
// If a remedy requires an input that `init` lacks, the diagnostic remains, and a comment shows the remedy.
import { commandText } from "../../../../compiler/workspace/builtin-targets.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import { render } from "../../../../compiler/targets/render.ts";
import { collapseRanges } from "../../../../compiler/link/names/collapse-ranges.ts";
import { nodeNameFault } from "../../../../compiler/link/names/legal-name.ts";
import { expandPattern } from "../../../../compiler/link/names/patterns.ts";
import { classifyAddress } from "../../../../compiler/link/nodes/node-addresses.ts";
import { supportsFirewall } from "../../../../compiler/checks/network/firewall-advice.ts";
import { currentVersion } from "../../../../compiler/checks/versions/lifecycle.ts";
import { findGaps } from "../../../../compiler/checks/zookeeper/name-gaps.ts";
import type { ClientFacts, ClientSetting, DaemonTarget } from "../../../../compiler/targets/target.ts";
import { nameFrom } from "../../../../readers/import/header.ts";
import { optionIn } from "../../../../compiler/catalog/option.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { readText } from "../../../../compiler/catalog/types.ts";
import { scraper } from "../../../../compiler/link/clients/clients.ts";
import { isLoopback } from "../../../../compiler/model/network/loopback.ts";
import { supportedJava } from "../../../../compiler/model/java/java-runtime.ts";
import { numericValue } from "../../../../compiler/model/member-settings.ts";
import { linkedBuiltinTargets } from "../../../../compiler/workspace/workspace.ts";
import { groupBy } from "../../../../support/group-by.ts";
import { UsageError } from "../../../../compiler/cli-context.ts";
import { readNetwork } from "../../../../compiler/link/nodes/networks.ts";
import { addressKind } from "../../../../compiler/model/network/connection-sources.ts";

interface Host {
  readonly name: string;
  readonly address: string;
}

/** The file name shown in the header when the file goes to standard output. */
const defaultFile = "cluster.mesos";
const defaultOs = "debian12";

/** The flags of `init` that all starters share. */
export interface StarterOptions {
  /** Names, addresses or patterns. */
  readonly nodes?: readonly string[] | undefined;
  readonly file?: string | undefined;
  readonly os?: string | undefined;
  /** The clients' addresses, patterns or networks. Without them, the clients are declared at the servers' own nodes. */
  readonly admitted?: readonly string[] | undefined;
}

export interface Starter {
  readonly text: string;
  /** What the user still has to do about the firewall. */
  readonly warnings: readonly string[];
}

/** With a firewall, every client must be declared, so this one replaces `plain`. */
const application: StarterClient = { name: "app", title: "your application", path: "/app" };

/**
 * A Mesos cluster. The first one, three or five hosts run ZooKeeper and the masters, and the others run agents.
 * If there are no others, the agents share the masters' hosts.
 */
export function starterFile(options: StarterOptions = {}): Starter {
  const { nodes = ["192.0.2.[11..16]"], file = defaultFile, os = defaultOs, admitted } = options;
  const hosts = hostsOf(nodes, (index, all) => {
    const masters = numberOfMasters(all);
    return index < masters ? `master${index + 1}` : `agent${index - masters + 1}`;
  });
  const masters = hosts.slice(0, numberOfMasters(hosts.length));
  const rest = hosts.slice(masters.length);
  const agents = rest.length > 0 ? rest : masters;
  const addresses = admitted === undefined ? selector(masters) : formatAddresses(admitted);
  const firewall = chooseFirewall(nodes, os, admitted);
  const text = fill("cluster.hbs", {
    commands: commandLines([], file, false),
    cluster: clusterName(file),
    ...describeSystem(os),
    firewall: firewall.lines,
    addresses,
    nodes: nodeLines(masters, rest),
    version: zooKeeperVersion(),
    masters: selector(masters),
    ids: serverIds(masters, false),
    hasOneMaster: masters.length === 1,
    mastersLackIp: lackIp(masters),
    agents: selector(agents),
    isShared: agents === masters,
    agentsLackIp: lackIp(agents),
    frameworkNodes: selector(masters.slice(0, 2)),
  });
  return { text, warnings: firewall.warnings };
}

/** Derives the cluster name from the file name, unless that is the default. */
function clusterName(file: string, fallback = "example"): string {
  const name = file === defaultFile ? "" : nameFrom(file.replace(/\.mesos$/, ""));
  return name === "" ? fallback : name;
}

/** The entries of `ids`. Empty if the positions will do: they do unless the names have a gap, as in `zk[2..4]`. */
function serverIds(hosts: readonly Host[], isAlwaysStated: boolean): string {
  const names = hosts.map(({ name }) => name);
  if (!isAlwaysStated && findGaps(names).length === 0) return "";
  return names.map((name, index) => `${name}: ${index + 1}`).join(", ");
}

/** Always odd, and fault tolerant if there are enough hosts. */
function numberOfMasters(hosts: number): number {
  if (hosts < 3) return 1;
  return hosts < 20 ? 3 : 5;
}

/** Mesos supports only IPv4, and the IPv4 address is unknown for a host given by name or IPv6 address. */
function lackIp(hosts: readonly Host[]): boolean {
  return hosts.some(({ address }) => /[:a-z]/i.test(address));
}

export type StarterClient = Pick<ClientFacts, "name" | "title" | "path" | "settings">;

/** Prometheus opens no session, so it isn't among the client targets. */
export const scraperClient: StarterClient = {
  name: scraper,
  title: "Prometheus",
  settings: [
    { option: "metrics", value: "true", why: "Serve metrics for Prometheus. Debian's package lacks the library." },
  ],
};

/** A ZooKeeper ensemble for Kafka or other clients. Every host runs ZooKeeper. */
export function starterEnsemble(
  requested: readonly StarterClient[],
  options: StarterOptions = {},
  isProduction = false,
): Starter {
  const { nodes = ["192.0.2.[11..13]"], file = defaultFile, os = defaultOs, admitted } = options;
  const clients = requested.map((each) => (each.name === "plain" ? { ...each, ...application } : each));
  const hosts = hostsOf(nodes, (index) => `zk${index + 1}`);
  const count = hosts.length;
  if (count % 2 === 0) {
    const help = `${count} servers tolerate no more failures than ${count - 1}; add or remove one host in --nodes`;
    throw new UsageError("a ZooKeeper ensemble needs an odd number of hosts", help);
  }
  const settings = combinedSettings(clients);
  const addresses = admitted === undefined ? selector(hosts) : formatAddresses(admitted);
  const firewall = chooseFirewall(nodes, os, admitted);
  const text = fill("ensemble.hbs", {
    cluster: clusterName(file, isProduction ? "prod" : undefined),
    ...describeSystem(os),
    isProduction,
    firewall: firewall.lines,
    addresses,
    title: formatList(clients.map(({ title }) => title)),
    commands: commandLines(clients, file, isProduction),
    clients: clientLines(clients, addresses),
    nodes: nodeLines(hosts),
    servers: selector(hosts),
    ids: serverIds(hosts, isProduction),
    hasOneServer: count === 1,
    // A client of a custom target may require its own installation.
    version: settings.some(({ option }) => option === "packaging" || option === "version") ? "" : zooKeeperVersion(),
    settings: settings.map(({ option, value, why }) => ({ option, value: valueLiteral(value), why })),
    hasCommands: settings.some(({ option }) => option === "4lw.commands.whitelist"),
  });
  return { text, warnings: firewall.warnings };
}

/** The properties of the operating system that the templates depend on. A custom system is assumed to be current. */
function describeSystem(os: string) {
  const platform = linkedBuiltinTargets().platforms.get(os);
  const target = ensembleTarget();
  const oldestJava = (target && supportedJava(target, zooKeeperVersion())?.oldest) ?? 0;
  return {
    os,
    hasSystemd: (platform?.defaultInit ?? "systemd") === "systemd",
    hasCgroupsV2: (platform?.cgroups ?? "v2") === "v2",
    hasOldJava: Number(platform?.packages?.["java"] ?? Infinity) < oldestJava,
  };
}

interface FirewallChoice extends Pick<Starter, "warnings"> {
  /** The lines in the cluster block. */
  readonly lines: readonly string[];
}

/** Only a system that can't load the rules gets `none`. If an address is missing, `check` fails until the user enters it. */
function chooseFirewall(nodes: readonly string[], os: string, admitted: readonly string[] | undefined): FirewallChoice {
  const platform = linkedBuiltinTargets().platforms.get(os);
  if (platform !== undefined && !supportsFirewall(platform)) {
    const reason = `the kernel of ${platform.title} is too old for mesosc's firewall`;
    return {
      lines: [
        `# The ports are open, because ${reason}.`,
        "# Restrict them with your own rules. `mesosc ports` lists the connections to allow.",
        "firewall = none",
      ],
      warnings: [`the ports are open, because ${reason}; write your own rules from \`mesosc ports\``],
    };
  }

  const kinds = addressKinds(nodes);
  if (admitted !== undefined) requireFamilies(kinds, admitted);
  const lines = [
    "# Admits only the nodes and the declared clients to the cluster's ports, and doesn't affect SSH.",
    "# The hosts need the package nftables. See `mesosc explain firewall`.",
    "firewall = nftables",
  ];
  const warnings: string[] = [];
  if (kinds.includes("name") || kinds.length > 1) {
    const reason = kinds.includes("name") ? "can't match host names" : "needs IPv4 and IPv6 addresses for each node";
    lines.push(
      `# The firewall ${reason}, so enter the nodes' networks, and uncomment this line.`,
      `# source_addresses = [10.0.0.0/24${kinds.includes("ipv6") ? ', "2001:db8::/64"' : ""}]`,
    );
    warnings.push(`the firewall ${reason}; enter the nodes' networks in \`source_addresses\``);
  }
  if (admitted === undefined)
    warnings.push("the firewall admits only the cluster's own nodes; enter your clients' addresses, or pass --clients");
  return { lines, warnings };
}

/** A client connects to a node from an address of the same family. */
function requireFamilies(nodeKinds: readonly string[], admitted: readonly string[]): void {
  const clientKinds = addressKinds(admitted);
  const missing = nodeKinds.find((kind) => kind !== "name" && !clientKinds.includes(kind));
  if (missing === undefined) return;
  const family = missing === "ipv4" ? "IPv4" : "IPv6";
  throw new UsageError(
    `--clients has no ${family} address, so the firewall would block the clients from the ${family} nodes`,
    `add the ${family} addresses that the clients connect from`,
  );
}

/** `words` are lists of names, addresses, patterns or networks. `localhost` is omitted, because it needs no rule. */
function addressKinds(words: readonly string[]): readonly string[] {
  const addresses = words.flatMap(splitList).flatMap((word) => expand(word.replace(/\/\d+$/, "")));
  const remote = addresses.filter((address) => addressKind(address) !== "name" || !isLoopback(address));
  return [...new Set(remote.map(addressKind))];
}

/** The next commands to run, with their descriptions aligned. */
function commandLines(clients: readonly StarterClient[], fileName: string, hasTls: boolean): readonly string[] {
  const file = quoteShell(escapeControls(fileName));
  const commands = new Map([
    hasTls ? [`certs ${file}`, "issue the certificates"] : [`check ${file}`, "check the file for problems"],
    [`compile ${file} -o out/`, "generate the files, so that you can read them"],
    [`apply ${file}`, "review the plan, and deploy it over SSH"],
  ]);
  for (const { name, title } of clients)
    commands.set(`client-config ${file} --for ${name}`, `print the connection settings for ${title}`);
  const width = Math.max(...Array.from(commands.keys(), (command) => command.length));
  return Array.from(commands, ([command, description]) => `mesosc ${command.padEnd(width)}   ${description}`);
}

function clientLines(clients: readonly StarterClient[], addresses: string): readonly string[] {
  const width = Math.max(...clients.map(({ name }) => name.length));
  const head = (name: string): string => `client ${name.padEnd(width)} at ${addresses}`;
  return [
    ...clients.flatMap(({ name, path }) => (path === undefined ? [] : `${head(name)} { zk = main${path} }`)),
    ...clients.flatMap(({ name, path }) => (path === undefined ? head(name) : [])),
  ];
}

/** If several clients require an option, its value satisfies all of them: the highest limit, or every item of a list. */
function combinedSettings(clients: readonly StarterClient[]): readonly ClientSetting[] {
  const target = ensembleTarget();
  const required = clients.flatMap(({ settings = [] }) => settings);
  return Array.from(
    groupBy(required, ({ option }) => option),
    ([name, group]) => {
      const facts = target?.options.get(name);
      const option = target && facts && optionIn(facts, target.defaultRelease);
      if (option === undefined || group.length === 1) return group[0];
      if (option.type === "list") {
        const items = new Set(group.flatMap(({ value }) => String(value).split(",")));
        return { option: name, value: [...items].join(","), why: group.map(({ why }) => why).join(" ") };
      }
      const limit = ({ value }: ClientSetting): number => numericValue(readText(String(value), option)) ?? 0;
      return group.reduce((highest, each) => (limit(each) > limit(highest) ? each : highest));
    },
  );
}

function ensembleTarget(): DaemonTarget | undefined {
  return [...linkedBuiltinTargets().daemons.values()].find(({ role }) => role === "ensemble");
}

function zooKeeperVersion(): string {
  const target = ensembleTarget();
  return (target && currentVersion(target)) ?? "";
}

/** Formats a value in cluster file syntax. */
export function valueLiteral(value: ClientSetting["value"]): string {
  return typeof value === "number" || /^(?:\d*[a-z]+|\d+\.\d+\.\d+)$/i.test(value)
    ? String(value)
    : JSON.stringify(value);
}

function fill(name: string, values: Parameters<typeof render>[1]): string {
  return render({ name, text: commandText(name) }, values);
}

/** Hosts given by address are named by `nameOf`. */
function hostsOf(nodes: readonly string[], nameOf: (index: number, all: number) => string): readonly Host[] {
  const given = nodes.flatMap(splitList).flatMap(expand);
  const hosts = given.map((address, index): Host => {
    const isName = "kind" in classifyAddress(address) && !/^[\d.]+$|:/.test(address);
    return { name: isName ? (address.split(".")[0] ?? address) : nameOf(index, given.length), address };
  });
  const seen = new Set<string>();
  for (const { name, address } of hosts) {
    if (nodeNameFault(name) !== undefined || /^(?:on|at|as|except)$/.test(name)) {
      throw new UsageError(`${escapeControls(name)} is not a valid node name`, "use the host's address instead");
    }
    if (seen.has(address) || seen.has(name))
      throw new UsageError(`${escapeControls(address)} is listed twice`, "list each host once");
    seen.add(address).add(name);
  }
  return hosts;
}

function splitList(word: string): readonly string[] {
  return word.trim().split(/\s*,\s*(?![^[]*\])/);
}

function formatAddresses(words: readonly string[]): string {
  return words.flatMap(splitList).map(addressLiteral).join(", ");
}

/** A firewall can't admit a host name. */
function addressLiteral(word: string): string {
  const reject = (): never => {
    throw new UsageError(
      `invalid address ${escapeControls(word)} in --clients`,
      "use IP addresses, or networks such as 10.30.0.0/24",
    );
  };
  const span = { source: { uri: "", name: "", text: word }, start: 0, end: word.length };
  if (word.includes("/")) readNetwork({ text: word, span }, reject);
  else if (expand(word).some((address) => addressKind(address) === "name")) reject();
  return word;
}

function expand(pattern: string): readonly string[] {
  const [, network, first, last] = /^((?:\d+\.){3})(\d+)-(\d+)$/.exec(pattern) ?? [];
  if (network !== undefined)
    throw new UsageError(`invalid pattern ${pattern}`, `write it as ${network}[${first}..${last}]`);
  const expansion = expandPattern(pattern);
  if ("problem" in expansion)
    throw new UsageError(
      `invalid pattern ${escapeControls(pattern)}`,
      "use a pattern such as 10.0.0.[11..16] or node[1..6]",
    );
  for (const address of expansion.names) {
    if ("fault" in classifyAddress(address))
      throw new UsageError(`${escapeControls(address)} is not a valid host name or address`);
  }
  return expansion.names;
}

function nodeLines(...groups: readonly (readonly Host[])[]): readonly string[] {
  const runs = groups.flatMap((hosts) => collapseRanges(hosts.map(({ name, address }) => [name, address])));
  const width = Math.max(...runs.map(([name = ""]) => name.length));
  return runs.map(([name = "", address = ""]) => {
    const isHostName = /[a-z]/i.test(address) && !address.includes(":");
    return `node ${name.padEnd(width)} at ${isHostName ? `"${address}"` : address}`;
  });
}

function selector(hosts: readonly Host[]): string {
  return collapseRanges(hosts.map(({ name }) => [name])).join(", ");
}
