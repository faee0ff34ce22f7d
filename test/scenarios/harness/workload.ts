// A client that writes continuously, the measurements taken while it runs, and the check of the servers' data.
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import type { Lab } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import type { Copy } from "../scripts/inspect.ts";
import type { Event } from "../scripts/write.ts";
import { defaultInstallation } from "./cluster-files.ts";
import { createHistory, type Faults, type History } from "./history.ts";
import { isListening, shell, waitFor, within } from "./hosts.ts";
import { killGroup, scriptCommand, startInLab } from "./scripts.ts";

export interface Measurements {
  /** The number of acknowledged requests. */
  readonly acknowledged: number;
  /** The number of servers that were read. Those that serve no clients are skipped. */
  readonly copies: number;
  /** The number of znodes that are missing, unreadable or wrong on at least one server; undefined if none was read. */
  readonly lost: number | undefined;
  readonly faults: Faults;
  /** The longest time between two acknowledged writes, or since the last one. */
  readonly outageSeconds: number;
}

export interface Workload {
  /** Resolves after this many further rounds of writes. */
  writes(count: number): Promise<void>;
  /** The children of the root that have been created so far, oldest first. Each round ends with one. */
  acknowledged(): readonly string[];
  outageSeconds(): number;
  /** The smallest number of servers that were running at the same time. */
  fewestRunning(): number;
  /** Includes a new server in that number. */
  count(host: Node): void;
  /** From now on, the check accepts that the newest writes of a session were discarded. */
  expectRestore(): void;
  /** Pauses the client, reads these servers, stops and starts all of them, and reads them again. */
  check(hosts: readonly Node[]): Promise<Measurements>;
  /** Ends the client. */
  stop(): Promise<void>;
  /** Like `check`, but the client ends. */
  finish(hosts: readonly Node[]): Promise<Measurements>;
}

export interface WorkloadOptions {
  /** The password of the user `writer`, if clients must authenticate. */
  readonly password?: string | undefined;
  /** New ACLs damage znodes on the versions that have ZOOKEEPER-4846, such as Debian's. */
  readonly acls?: "new" | "shared" | undefined;
}

const tlsFile = "client-tls.json";

function endpoints(lab: Lab, hosts: readonly Node[]): string[] {
  return hosts.map(({ address }) => `${address}:2181:${join(lab.folder, tlsFile)}`);
}

/** Applies to the next connection of each client. `pem` has a key and its certificate. Without `tls`, clients use plaintext. */
export function configureClients(lab: Lab, tls?: { readonly pem: string; readonly ca: string }): void {
  const file = join(lab.layers, tlsFile);
  if (tls === undefined) rmSync(file);
  else writeFileSync(file, JSON.stringify({ port: 2281, key: tls.pem, cert: tls.pem, ca: tls.ca }));
}

/** The children of the root, on each of these hosts that serves clients. */
export async function readTrees(lab: Lab, hosts: readonly Node[], password = ""): Promise<ReadonlySet<string>[]> {
  const { stdout } = await lab.run(...scriptCommand("list"), password, ...endpoints(lab, hosts));
  return (JSON.parse(stdout) as string[][]).map((names) => new Set(names));
}

export function startWorkload(lab: Lab, servers: readonly Node[], options: WorkloadOptions = {}): Workload {
  const { password = "", acls = defaultInstallation === "debian" ? "shared" : "new" } = options;
  const history = createHistory();
  let wasRestored = false;
  let lastWrite: number | undefined;
  let longestGap = 0;
  const outageSeconds = (): number => Math.max(longestGap, Date.now() - (lastWrite ?? Date.now())) / 1000;
  const counted = [...servers];
  let fewest = servers.length;

  /** Returns the function that stops the client and the measurements. */
  function start(): () => Promise<void> {
    const writer = startInLab(lab, [...scriptCommand("write"), acls, password, ...endpoints(lab, servers)]);
    const lines = createInterface(writer.stdout ?? Readable.from([])).on("line", (line) => {
      const event = JSON.parse(line) as Event;
      history.record(event);
      if (event.kind !== "acknowledged") return;
      longestGap = Math.max(longestGap, event.time - (lastWrite ?? event.time));
      lastWrite = event.time;
    });
    const closed = once(lines, "close");
    const sampler = setInterval(() => (fewest = Math.min(fewest, counted.filter(isListening).length)), 200).unref();
    return async () => {
      clearInterval(sampler);
      killGroup(writer);
      await closed;
      lastWrite = undefined;
    };
  }
  let stop = start();

  async function finish(hosts: readonly Node[]): Promise<Measurements> {
    // An election that is in progress belongs to the outage.
    const before = history.markers.length;
    await within(10, () => history.markers.length > before);
    const outage = outageSeconds();
    await stop();
    const { copies, faults } = await checkServers({ lab, password, history, wasRestored }, hosts);
    return {
      acknowledged: history.acknowledgedRequests(),
      copies,
      lost: copies === 0 ? undefined : faults.size,
      faults,
      outageSeconds: outage,
    };
  }

  return {
    writes(count) {
      const target = history.markers.length + count;
      return waitFor("acknowledged writes", () => history.markers.length >= target);
    },
    acknowledged: () => [...history.markers],
    outageSeconds,
    fewestRunning: () => fewest,
    count: (host) => void counted.push(host),
    expectRestore: () => void (wasRestored = true),
    async check(hosts) {
      const measurements = await finish(hosts);
      stop = start();
      return measurements;
    },
    stop: () => stop(),
    finish,
  };
}

interface Check {
  readonly lab: Lab;
  readonly password: string;
  readonly history: History;
  readonly wasRestored: boolean;
}

/** A server answers from its memory, so only a cold start shows what is on the disks. */
async function checkServers(check: Check, hosts: readonly Node[]): Promise<{ copies: number; faults: Faults }> {
  const faults: Faults = new Map();
  function compare(copies: ReadonlyMap<Node, Copy>, moment: string): void {
    for (const [host, copy] of copies)
      for (const [path, fault] of check.history.faultsIn(copy, check.wasRestored))
        if (!faults.has(path)) faults.set(path, `${path} on ${host.name}, ${moment} the cold start: ${fault}`);
  }
  const running = await readCopies(check, hosts);
  compare(running, "before");
  const servers = [...running.keys()];
  await controlAll("stop", servers);
  await waitFor("all servers to stop", () => !servers.some(isListening));
  await controlAll("start", servers);
  await waitFor("all servers to serve after the cold start", async () => {
    return (
      servers.every(isListening) && (await readTrees(check.lab, servers, check.password)).length === servers.length
    );
  });
  const restarted = await readCopies(check, servers);
  if (restarted.size < servers.length) throw new Error("a server can't be read after the cold start");
  compare(restarted, "after");
  return { copies: servers.length, faults };
}

/** On systemd, `service` is slow, because it lists all units first. */
async function controlAll(action: "start" | "stop", servers: readonly Node[]): Promise<void> {
  const script = 'if [ -d /run/systemd/system ]; then systemctl "$1" zookeeper; else service zookeeper "$1"; fi';
  await Promise.all(servers.map((host) => shell(host, script, action)));
}

/** The data of those hosts that serve clients. */
async function readCopies({ lab, password, history }: Check, hosts: readonly Node[]): Promise<Map<Node, Copy>> {
  writeFileSync(join(lab.layers, "paths.json"), JSON.stringify(history.paths()));
  const args = [join(lab.folder, "paths.json"), password, ...endpoints(lab, hosts)];
  const copies = JSON.parse((await lab.run(...scriptCommand("inspect"), ...args)).stdout) as (Copy | null)[];
  return new Map(hosts.flatMap((host, index) => (copies[index] ? [[host, copies[index]] as const] : [])));
}
