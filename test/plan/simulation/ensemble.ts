// A model of a ZooKeeper ensemble: who finds whom, who counts whose votes, and who can lead.
import { compareReleases } from "../../../src/compiler/catalog/release.ts";
import { majority } from "../../../src/compiler/model/majority.ts";
import type { RecordValue, ServiceRecord } from "../../../src/compiler/record/record.ts";
import { isAddress } from "../../../src/compiler/record/value.ts";
import { has, indexesOf, none, only, sizeOf, subsetsOf, without, type NodeSet } from "./node-set.ts";
import type { Service, State } from "./service.ts";

/** What the files of a server say. */
interface Server {
  readonly id: number;
  /** Where each voter is, by ID. */
  readonly voters: ReadonlyMap<number, string>;
  /** The same for all servers, including observers. */
  readonly listed: ReadonlyMap<number, string>;
  readonly observes: boolean;
  readonly usesTls: boolean;
  readonly acceptsBoth: boolean;
  /** Since 3.5, a server says where it is when it connects to others. */
  readonly saysAddress: boolean;
}

/** `records` has those of each node, by configuration. */
export function ensembleOf(records: readonly (readonly (ServiceRecord | undefined)[])[]): Service {
  const servers = records.map((all) => all.map((record) => record && serverOf(record)));
  const views = new Map<string, View>();
  const viewOf = (state: State, countsObservers = false): View => {
    const key = `${state.configurations.join()} ${String(state.running)} ${String(countsObservers)}`;
    const view =
      views.get(key) ??
      new View(
        state.configurations.map((each, node) => servers[node]?.[each]),
        state.running,
        countsObservers,
      );
    views.set(key, view);
    return view;
  };
  return {
    writes: (state) => viewOf(state).writes,
    groups: (state) => viewOf(state).groups,
    // An observer acknowledges no writes, but it repeats votes, which count for servers that list it as a voter.
    canServe: (state, nodes) => viewOf(state, true).leadersOf(nodes).length > 0,
    working: (state, late = none) => viewOf(state).working(late),
  };
}

function serverOf({ id = 0, release = "", options }: ServiceRecord): Server {
  const isOn = (value: RecordValue | undefined): boolean => String(value) === "true";
  const listed = new Map<number, string>();
  const voters = new Map<number, string>();
  for (const [name, value] of Object.entries(options)) {
    const [, server] = /^server\.(\d+)$/.exec(name) ?? [];
    if (server === undefined || !isAddress(value)) continue;
    const address = `${value.host}:${value.ports.replace(/:[a-z]+$/, "")}`;
    listed.set(Number(server), address);
    if (!value.ports.endsWith(":observer")) voters.set(Number(server), address);
  }
  return {
    id,
    voters,
    listed,
    observes: !voters.has(id),
    usesTls: isOn(options["sslQuorum"]),
    acceptsBoth: isOn(options["portUnification"]),
    saysAddress: compareReleases(release, "3.5.0") >= 0,
  };
}

interface Leader {
  readonly leader: number;
  /** Including the leader. */
  readonly followers: NodeSet;
}

/** What the running servers know of each other. */
class View {
  /** By server: whose votes it counts, and which others it can follow. */
  readonly #counted: readonly NodeSet[];
  readonly #followed: readonly NodeSet[];
  readonly #servers: readonly (Server | undefined)[];
  readonly #running: NodeSet;
  readonly groups: readonly NodeSet[];
  readonly writes: readonly NodeSet[];

  constructor(servers: readonly (Server | undefined)[], running: NodeSet, countsObservers: boolean) {
    this.#running = running;
    this.#servers = servers.map((server, node) => (has(running, node) ? server : undefined));
    const those = (isOne: (left: Server, right: Server) => boolean): readonly NodeSet[] =>
      this.#servers.map((left) =>
        this.#servers.reduce(
          (all, right, node) => (left && right && isOne(left, right) ? all | only(node) : all),
          none,
        ),
      );
    const votes = (left: Server, right: Server): boolean =>
      left.voters.has(right.id) && (countsObservers || !right.observes);
    this.#counted = those((left, right) => votes(left, right) && (left === right || areConnected(left, right)));
    this.#followed = those(
      (left, right) => !right.observes && left.voters.has(right.id) && (left === right || finds(left, right)),
    );
    const found = subsetsOf(running).flatMap((nodes) =>
      this.leadersOf(nodes)
        .filter(({ followers }) => followers === nodes)
        .map((each) => ({ ...each, nodes })),
    );
    this.groups = found.map(({ nodes }) => nodes);
    // Followers that the leader doesn't list get the write, too, but it doesn't wait for them.
    const accepted = found.filter(({ leader, nodes }) => {
      return sizeOf(nodes & (this.#counted[leader] ?? none)) === this.#quorum(leader);
    });
    this.writes = [
      ...new Set(accepted.map(({ leader, nodes }) => (nodes & (this.#counted[leader] ?? none)) | only(leader))),
    ];
  }

  /** Who can be elected if only these nodes run. */
  leadersOf(nodes: NodeSet): readonly Leader[] {
    return indexesOf(nodes & this.#running).flatMap((leader) => {
      const followers = this.#followersOf(leader, nodes & this.#running);
      return followers === none ? [] : [{ leader, followers }];
    });
  }

  /** None if it can't lead: its followers need a majority of those that they know, and so does the leader. */
  #followersOf(leader: number, nodes: NodeSet): NodeSet {
    if (this.#servers[leader]?.observes === true) return none;
    // A server that knows no others runs alone, and lets nobody in.
    if (this.#servers[leader]?.voters.size === 1) return only(leader);
    let followers = indexesOf(nodes).reduce(
      (all, node) =>
        has(this.#followed[node] ?? none, leader) && this.#servers[node]?.voters.size !== 1 ? all | only(node) : all,
      none,
    );
    for (;;) {
      const left = indexesOf(followers).filter((node) => !this.#hasQuorum(node, followers));
      if (left.includes(leader)) return none;
      if (left.length === 0) return followers;
      for (const node of left) followers = without(followers, only(node));
    }
  }

  working(late: NodeSet): readonly NodeSet[] {
    const early = this.leadersOf(without(this.#running, late));
    const leaders = early.length === 0 ? this.leadersOf(this.#running) : early;
    return leaders.map(({ leader, followers }) => {
      // One that comes later joins a leader that a majority of those it knows follow. Its own vote doesn't count then.
      let all = followers;
      for (;;) {
        const more = indexesOf(without(this.#running, all)).filter(
          (node) =>
            this.#servers[leader]?.voters.size !== 1 &&
            has(this.#followed[node] ?? none, leader) &&
            this.#hasQuorum(node, without(all, only(node))),
        );
        if (more.length === 0) return all;
        for (const node of more) all |= only(node);
      }
    });
  }

  #hasQuorum(node: number, nodes: NodeSet): boolean {
    return sizeOf(nodes & (this.#counted[node] ?? none)) >= this.#quorum(node);
  }

  #quorum(node: number): number {
    return majority(this.#servers[node]?.voters.size ?? 0);
  }
}

/** Whether a server can connect to another one: it knows where that is, and both want TLS, or none. */
function finds(from: Server, to: Server): boolean {
  return from.listed.get(to.id) === to.listed.get(to.id) && accepts(to, from);
}

function accepts(server: Server, other: Server): boolean {
  return server.usesTls === other.usesTls || server.acceptsBoth;
}

/** Of two servers, the one with the higher ID connects to the other. If that comes first, it is called back. */
function areConnected(left: Server, right: Server): boolean {
  const [low, high] = left.id < right.id ? [left, right] : [right, left];
  return accepts(low, high) && (finds(high, low) || (high.saysAddress && finds(low, high)));
}
