// Writes a generated cluster as cluster files, with the construct that the model selects for each part.
import { idLabelOf, addressOf, hostsOf, includesHost, isFramework, nameOf, poolOf, usesLabels } from "./model.ts";
import type { Cluster, External, Host, Place, Pool, Role, Settings } from "./model.ts";
import { printLabelSelector, printNodes, type NodeLine, type PrintedNodes } from "./print-data.ts";

export interface Printed {
  /** The main file comes first. */
  readonly files: Readonly<Record<string, string>>;
  readonly jsonFiles: Readonly<Record<string, string>>;
  /** The values of `-D`. */
  readonly definitions: Readonly<Record<string, string>>;
}

export function printCluster(cluster: Cluster): Printed {
  const [mainFile, baseFile] = [`${cluster.filePrefix}cluster.mesos`, `${cluster.filePrefix}base.mesos`];
  const included = printIncludedFiles(cluster);
  const declarations = printDeclarations(cluster, included);
  const nodes = cluster.data === undefined ? printPools(cluster) : printNodes(cluster, cluster.data);
  const printFile = (name: string, lines: readonly NodeLine[]): string =>
    [
      `cluster ${name} ${printBlock(cluster.stack.cluster)} // a comment`,
      ...lines.map(printNodeLine),
      ...declarations,
    ].join("\n");
  const context = { jsonFiles: nodes.jsonFiles, definitions: { limit: "300" } };

  const amendments = rolesIn(cluster, "amended", "dropped").map((role) => printAmendment(cluster, role));
  if (amendments.length === 0)
    return { files: { [mainFile]: printFile(cluster.name, nodes.declarations), ...included }, ...context };

  const base = printFile("base", [...nodes.base, { head: "node spare[1..2]" }]);
  const main = [
    `include "${baseFile}"`,
    `amend cluster ${cluster.name}`,
    'amend let root = "/srv/generated"',
    "drop node spare*",
    ...nodes.amendments.map(printNodeLine),
    ...amendments,
  ];
  return { files: { [mainFile]: main.join("\n"), [baseFile]: base, ...included }, ...context };
}

function printPools(cluster: Cluster): PrintedNodes {
  const pools = cluster.pools.map((pool) => printPool(cluster, pool));
  return {
    declarations: pools.map((head) => ({ head })),
    // A base has other hosts. Without `at`, their names are their addresses.
    base: cluster.pools.map(({ prefix, numbers }) => ({ head: `node ${prefix}${printNumbers(numbers)}` })),
    amendments: pools.map((pool) => ({ head: `amend ${pool}` })),
    jsonFiles: { "hosts.json": printAddresses(cluster) },
  };
}

function printNodeLine({ head, settings }: NodeLine): string {
  return settings === undefined ? head : `${head} ${printBlock(settings)}`;
}

function rolesIn({ roles }: Cluster, ...places: readonly Place[]): readonly Role[] {
  return roles.filter(({ place }) => places.includes(place));
}

/** One file that is included by its name, and one for each role that the glob includes. */
function printIncludedFiles(cluster: Cluster): Record<string, string> {
  const files: Record<string, string> = {};
  const together = rolesIn(cluster, "included").map((role) => printRole(cluster, role));
  if (together.length > 0) files[`${cluster.filePrefix}roles.mesos`] = together.join("\n");
  for (const role of rolesIn(cluster, "glob"))
    files[`${cluster.filePrefix}roles/${role.name ?? role.kind}.mesos`] = printRole(cluster, role);
  return files;
}

/** Everything in the main file, or in its base, apart from the cluster and its nodes. */
function printDeclarations(cluster: Cluster, included: Record<string, string>): readonly string[] {
  const patterns = new Set(Object.keys(included).map((path) => path.replace(/\/.*/, "/*.mesos")));
  const includes = [...patterns].map((pattern) => `include "${pattern}"`);
  const roles = rolesIn(cluster, "main", "amended", "dropped").map((role) => printRole(cluster, role));
  return [
    ...(cluster.includesComeFirst ? [...includes, ...roles] : [...roles, ...includes]),
    ...cluster.externals.map((external) => printExternal(cluster, external)),
    ...cluster.clients,
    "let limit = 200",
    'let root = "/srv/${cluster.name}"',
  ];
}

function printBlock(settings: Settings, ...items: readonly string[]): string {
  return `{ ${[...Object.entries(settings).map(([key, value]) => `${key} = ${value}`), ...items].join("  ")} }`;
}

/** `[1..3]` or `[1,4,2]` */
function printNumbers(numbers: readonly number[]): string {
  const [first = 0] = numbers;
  const isRange = numbers.every((number, index) => number === first + index);
  return isRange ? `[${first}..${numbers.at(-1)}]` : `[${numbers.join(",")}]`;
}

function printPool(cluster: Cluster, pool: Pool): string {
  const { prefix, subnet } = pool;
  const addressStyle = pool.readdressed === undefined ? pool.addressStyle : "list";
  const numbers = printNumbers(pool.numbers);
  const list = hostsOf(pool).map((host) => addressOf(cluster, host));
  const addresses = {
    pattern: `10.0.${subnet}.${numbers}`,
    list: list.join(", "),
    ipv6: list.join(", "),
    variable: `$net${subnet}`,
    json: `json("hosts.json#/net${subnet}")`,
    name: undefined,
    dns: `"host${numbers}.net${subnet}.example.com"`,
  }[addressStyle];
  const variable = addressStyle === "variable" ? `\nlet net${subnet} = [${list.join(", ")}]` : "";
  return `node ${prefix}${numbers}${addresses === undefined ? "" : ` at ${addresses}`} ${printBlock(pool.settings)}${variable}`;
}

function printAddresses(cluster: Cluster): string {
  const mapOf = (pool: Pool): Settings =>
    Object.fromEntries(hostsOf(pool).map((host) => [nameOf(cluster, host), addressOf(cluster, host)]));
  return JSON.stringify(Object.fromEntries(cluster.pools.map((pool) => [`net${pool.subnet}`, mapOf(pool)])));
}

function printExternal({ roles, externals }: Cluster, { name, servers, aliasOf }: External): string {
  const settings: Settings = { servers: JSON.stringify(servers) };
  if (aliasOf !== undefined)
    settings["alias_of"] = [...roles, ...externals].find(({ tag }) => tag === aliasOf)?.name ?? aliasOf;
  return `ensemble ${name} ${printBlock(settings)}`;
}

/** `z1, z2, z3`, `z[1..3]` or `z* except z4`. Falls back to the simpler forms if a style can't express the hosts' order. */
function printSelector(cluster: Cluster, hosts: readonly Host[], style: Role["selectorStyle"]): string {
  const printList = (listed: readonly Host[]): string => listed.map((host) => nameOf(cluster, host)).join(", ");
  const [first] = hosts;
  if (first === undefined || style === "list" || hosts.some(({ subnet }) => subnet !== first.subnet))
    return printList(hosts);

  const pool = poolOf(cluster, first);
  const isInOrder = printList(hostsOf(pool).filter((host) => includesHost(hosts, host))) === printList(hosts);
  if (style === "pattern" || !isInOrder) return pool.prefix + printNumbers(hosts.map(({ number }) => number));
  const others = hostsOf(pool).filter((host) => !includesHost(hosts, host));
  const wildcard = pool.prefix + (pool.numbers.every((number) => number > 9) ? "??" : "*");
  return others.length === 0 ? wildcard : `${wildcard} except ${printList(others)}`;
}

function printMembers(cluster: Cluster, role: Role, hosts: readonly Host[]): string {
  return usesLabels(cluster, role) ? printLabelSelector(role) : printSelector(cluster, hosts, role.selectorStyle);
}

/** `ensemble main`, `agents` or `framework marathon as batch` */
function printHead({ kind, name }: Role): string {
  if (isFramework(kind)) return `framework ${kind}${name === undefined ? "" : ` as ${name}`}`;
  return name === undefined ? kind : `${kind} ${name}`;
}

function printRole(cluster: Cluster, role: Role): string {
  const { tag, hosts, observers, ids, selectorStyle } = role;
  const settings = { ...role.settings };
  // Like any other framework without `zk`, it uses the masters' ensemble. Unlike the others, it has to state its path.
  if (role.kind === "chronos" && role.name === undefined && !("zk" in settings)) settings["zk_path"] ??= "/chronos";
  const isLabeled = usesLabels(cluster, role);
  if (observers.length > 0) {
    const selector = isLabeled ? `observes = ${tag}` : printSelector(cluster, observers, "list");
    settings["observers"] = isLabeled && selectorStyle === "list" ? selector : `[${selector}]`;
  }
  const idLabel = idLabelOf(cluster, role);
  if (idLabel !== undefined) settings["ids"] = `"\${node.${idLabel}}"`;
  else if (ids.length > 0)
    settings["ids"] = `{ ${ids.map(({ host, id }) => `${nameOf(cluster, host)}: ${id}`).join(", ")} }`;
  const overrides = role.overrides.map((each, index) => {
    const selector = isLabeled ? `tuned = ${tag}-${index}` : nameOf(cluster, each.host);
    return `on ${selector} ${printBlock(each.settings)}`;
  });
  if (role.place === "amended") overrides.push("on * { environment { IN_OVERRIDE = yes } }");
  const environment = `environment { ROLE_TAG = ${tag}${role.place === "amended" ? "  IN_BASE = yes" : ""} }`;
  const block = printBlock(settings, environment, ...overrides);

  // The base has the reverse order, which the amendment restores.
  const selector = printMembers(cluster, role, role.place === "amended" ? [...hosts].reverse() : hosts);
  if (selectorStyle === "group") return `group ${tag}-nodes = ${selector}\n${printHead(role)} on ${tag}-nodes ${block}`;
  return `${printHead(role)} on ${selector} ${block}`;
}

function printAmendment(cluster: Cluster, role: Role): string {
  if (role.place === "dropped") return `drop ${printHead(role)}`;
  const selector = printMembers(cluster, role, role.hosts);
  const block = "{ environment { drop IN_BASE }  drop on * }";
  if (role.selectorStyle === "group")
    return `amend group ${role.tag}-nodes = ${selector}\namend ${printHead(role)} ${block}`;
  return `amend ${printHead(role)} on ${selector} ${block}`;
}
