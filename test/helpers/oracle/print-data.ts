// Writes the nodes of a generated cluster as JSON, with labels that have the members of each role.
//
// A server of `ensemble0` with the first override of that role has `{ "runs": ["ensemble0"], "tuned": ["ensemble0-0"] }`.
import { idLabelOf, activeRoles, addressOf, hostsOf, includesHost, nameOf, poolOf, usesLabels } from "./model.ts";
import type { Cluster, DataForm, Host, Pool, Role, Settings } from "./model.ts";
import { Random } from "./random.ts";

type Labels = Record<string, boolean | number | string | readonly string[]>;

/** A `node` declaration, or a change to one. */
export interface NodeLine {
  readonly head: string;
  readonly settings?: Settings;
}

export interface PrintedNodes {
  /** For a cluster without a base. */
  readonly declarations: readonly NodeLine[];
  /** For a base with other addresses, and for the file that amends it. */
  readonly base: readonly NodeLine[];
  readonly amendments: readonly NodeLine[];
  readonly jsonFiles: Readonly<Record<string, string>>;
}

/** The selector of a role's members. `labelsOf` writes the labels that it matches. */
export function printLabelSelector({ tag, selectorStyle }: Role): string {
  if (selectorStyle === "pattern") return `is_${tag} = true`;
  return selectorStyle === "wildcard" ? `* except is_${tag} = false` : `runs = ${tag}`;
}

function labelsOf(cluster: Cluster, host: Host): Labels {
  const labels: Labels = {};
  const lists: Record<string, string[]> = {};
  for (const role of activeRoles(cluster).filter((each) => usesLabels(cluster, each))) {
    const { tag, selectorStyle } = role;
    const isMember = includesHost(role.hosts, host);
    if (selectorStyle === "pattern" || selectorStyle === "wildcard") {
      if (isMember === (selectorStyle === "pattern")) labels[`is_${tag}`] = isMember;
    } else if (isMember) (lists["runs"] ??= []).push(tag);
    if (includesHost(role.observers, host)) (lists["observes"] ??= []).push(tag);
    const [idLabel, id] = [idLabelOf(cluster, role), role.ids.find((each) => includesHost([each.host], host))?.id];
    if (idLabel !== undefined && id !== undefined) labels[idLabel] = id;
    for (const [index, override] of role.overrides.entries())
      if (includesHost([override.host], host)) (lists["tuned"] ??= []).push(`${tag}-${index}`);
  }
  return { ...labels, ...lists };
}

function asSettings(labels: Labels): Settings {
  return Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, JSON.stringify(value)]));
}

export function printNodes(cluster: Cluster, data: DataForm): PrintedNodes {
  const inData = cluster.pools.filter(({ subnet }) => data.subnets.includes(subnet));
  const at = data.addressField === "private_ip" ? ' at "${node.private_ip}"' : "";
  const fromData = (pattern: string, key: string, settings: Settings): Forms => {
    const head = (file: string): string => `node ${pattern} from json("${file}#/${key}")`;
    return {
      declarations: { head: head("hosts.json") + at, settings },
      base: { head: head("base.json") + at, settings },
      amendments: { head: `amend ${head("hosts.json")}` },
    };
  };
  const formsOf = (pool: Pool): readonly Forms[] => {
    if (!inData.includes(pool)) return hostsOf(pool).map((host) => printHandwritten(cluster, host));
    return data.layout === "one map" ? [] : [fromData(`${pool.prefix}*`, `net${pool.subnet}`, pool.settings)];
  };
  // Each entry overrides this default.
  const shared = data.layout === "one map" ? [fromData("*", "hosts", { disk: "tape" })] : [];
  const forms = [...shared, ...cluster.pools.flatMap(formsOf)];

  const changes = inData.flatMap(hostsOf).flatMap((host) => printChanges(cluster, data, host));
  const baseAddressOf = ({ subnet, number }: Host): string => `10.200.${subnet}.${number}`;
  return {
    declarations: [...forms.map(({ declarations }) => declarations), ...changes],
    base: forms.map(({ base }) => base),
    amendments: [...forms.map(({ amendments }) => amendments), ...changes],
    jsonFiles: {
      "hosts.json": printJson(data, inData, (host) => entriesWithFaults(cluster, data, host)),
      "base.json": printJson(data, inData, (host) => [
        [nameOf(cluster, host), entryOf(cluster, data, host, baseAddressOf(host), labelsOf(cluster, host))],
      ]),
    },
  };
}

/** One declaration, in each of the lists of `PrintedNodes`. */
type Forms = Readonly<Record<"declarations" | "base" | "amendments", NodeLine>>;

function printHandwritten(cluster: Cluster, host: Host): Forms {
  const pool = poolOf(cluster, host);
  const name = nameOf(cluster, host);
  const head = pool.addressStyle === "name" ? `node ${name}` : `node ${name} at "${addressOf(cluster, host)}"`;
  const labels = asSettings(labelsOf(cluster, host));
  return {
    declarations: { head, settings: { ...pool.settings, ...labels } },
    base: { head: `node ${name}`, settings: labels },
    amendments: { head: `amend ${head}`, settings: pool.settings },
  };
}

type Entry = readonly [name: string, value: unknown];

function twinName(cluster: Cluster, host: Host): string {
  return nameOf(cluster, { ...host, number: 250 });
}

/** The entries for a host, with the faults that `printChanges` corrects. */
function entriesWithFaults(cluster: Cluster, data: DataForm, host: Host): readonly Entry[] {
  const labels = labelsOf(cluster, host);
  const stale = Object.fromEntries(Object.keys(labels).map((key) => [key, "stale"]));
  const address = includesHost(data.amendedAddresses, host) ? "10.250.0.1" : addressOf(cluster, host);
  const own = entryOf(cluster, data, host, address, includesHost(data.amendedLabels, host) ? stale : labels);
  const twin: Entry = [
    twinName(cluster, host),
    entryOf(cluster, data, host, "10.250.0.2", { ...labels, twin: twinName(cluster, host) }),
  ];
  return [[nameOf(cluster, host), own], ...(includesHost(data.droppedTwins, host) ? [twin] : [])];
}

function printChanges(cluster: Cluster, data: DataForm, host: Host): readonly NodeLine[] {
  const head = `amend node ${nameOf(cluster, host)}`;
  const lines: NodeLine[] = [];
  if (includesHost(data.amendedLabels, host)) lines.push({ head, settings: asSettings(labelsOf(cluster, host)) });
  if (includesHost(data.amendedAddresses, host)) lines.push({ head: `${head} at "${addressOf(cluster, host)}"` });
  const twin = twinName(cluster, host);
  const selectors = [twin, `twin = ${twin}`, `gone9, ${twin}`, `twin = ${twin} except gone9`];
  if (includesHost(data.droppedTwins, host))
    lines.push({ head: `drop node ${selectors[host.number % selectors.length]}` });
  return lines;
}

/** A plain address if the host needs no other field. */
function entryOf(cluster: Cluster, data: DataForm, host: Host, address: string, labels: Labels): unknown {
  const fields = { ...(data.layout === "one map" && poolOf(cluster, host).settings), ...labels };
  if (Object.keys(fields).length === 0 && data.addressField !== "private_ip") return address;
  // A later field among `address`, `ip` and `ansible_host` isn't the address, wherever it is written.
  const ignored = { ansible_host: "192.0.2.1", metadata: { image: "{{ image }}", disks: [null] }, retired_at: null };
  const blank = ["", " ", "\r", "\u200b"][(data.keyOrder + host.number) % 4] ?? "";
  const typed = Object.entries(labels).map(([key, value]) => [
    key,
    Array.isArray(value) ? value.map((item) => blank + item) : value,
  ]);
  return { ...ignored, ...fields, ...Object.fromEntries(typed), [data.addressField]: address + blank };
}

function printJson(data: DataForm, pools: readonly Pool[], entriesOf: (host: Host) => readonly Entry[]): string {
  const outputOf = (members: readonly Pool[]): unknown => {
    const value = Object.fromEntries(members.flatMap(hostsOf).flatMap(entriesOf));
    return data.isFromTerraform ? { sensitive: false, type: ["map", "dynamic"], value } : value;
  };
  const outputs =
    data.layout === "one map"
      ? { hosts: outputOf(pools) }
      : Object.fromEntries(pools.map((pool) => [`net${pool.subnet}`, outputOf([pool])]));
  const random = new Random(`${data.keyOrder}`);
  const shuffleKeys = (_key: string, value: unknown): unknown =>
    typeof value === "object" && value !== null && !Array.isArray(value)
      ? Object.fromEntries(random.shuffle(Object.entries(value)))
      : value;
  return JSON.stringify(outputs, shuffleKeys, 2);
}
