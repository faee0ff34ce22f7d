// watch-mesos ENDPOINTS: probes a Mesos cluster twice per second, and prints each observation as a line of JSON.
import http from "node:http";
import https from "node:https";
import { setTimeout as sleep } from "node:timers/promises";

/** Each instance has several URLs, because a rollout can change its protocol and its credentials. */
export interface Endpoints {
  readonly masters: readonly (readonly string[])[];
  readonly marathons: readonly (readonly string[])[];
}

export interface Agent {
  readonly id: string;
  readonly hostname: string;
  readonly active: boolean;
}

export interface Leader {
  readonly hostname: string;
  readonly slaves: readonly Agent[];
  readonly frameworks: readonly { readonly name: string; readonly active: boolean }[];
}

export interface Observation {
  /** When the probes started. */
  readonly time: number;
  /** The state of the master that leads and has recovered its registry. */
  readonly leader?: Leader | undefined;
  /** Whether each Marathon lists the apps. */
  readonly marathons: readonly boolean[];
}

const timeoutMilliseconds = 5000;

/** The body of a successful response. */
function get(url: string): Promise<string | undefined> {
  const options = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(timeoutMilliseconds) };
  return new Promise((resolve) => {
    const request = (url.startsWith("https:") ? https : http).get(url, options, (response) => {
      let body = "";
      response.on("data", (data: Buffer) => (body += data.toString()));
      response.on("close", () => resolve(response.complete && response.statusCode === 200 ? body : undefined));
    });
    request.on("error", () => resolve(undefined));
  });
}

/** Tries the items in turn, and moves the one that gave a result to the front for the next time. */
async function firstResult<Item, Result>(
  items: Item[],
  attempt: (item: Item) => Promise<Result | undefined>,
): Promise<Result | undefined> {
  for (const [index, item] of items.entries()) {
    const result = await attempt(item);
    if (result === undefined) continue;
    items.unshift(...items.splice(index, 1));
    return result;
  }
  return undefined;
}

async function stateIfLeading(urls: string[]): Promise<Leader | undefined> {
  const body = await firstResult(urls, (url) => get(`${url}/metrics/snapshot`));
  const metrics = JSON.parse(body ?? "{}") as Record<string, number>;
  if (metrics["master/elected"] !== 1 || !("registrar/registry_size_bytes" in metrics)) return undefined;
  const summary = await get(`${urls[0]}/master/state-summary`);
  return summary === undefined ? undefined : (JSON.parse(summary) as Leader);
}

async function listsApps(urls: string[]): Promise<boolean> {
  return (await firstResult(urls, (url) => get(`${url}/v2/apps`))) !== undefined;
}

const endpoints = JSON.parse(process.argv[2] ?? "") as Record<keyof Endpoints, string[][]>;

for (;;) {
  const time = Date.now();
  const [leader, marathons] = await Promise.all([
    firstResult(endpoints.masters, stateIfLeading),
    Promise.all(endpoints.marathons.map(listsApps)),
  ]);
  console.log(JSON.stringify({ time, leader, marathons } satisfies Observation));
  await sleep(Math.max(100, time + 500 - Date.now()));
}
