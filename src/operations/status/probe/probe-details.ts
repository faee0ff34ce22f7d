// Queries a service that has responded to its health check for its version, its options, its leader and other facts.
import { valueAt } from "../../../support/json.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import type { QueryFacts, ReportedFact } from "../../../compiler/targets/target.ts";
import type { ProbeResponse, Connection, ProbeFailure } from "./connection.ts";
import { isAt, type LiveService } from "./service.ts";
import type { ProbeResult } from "./probe-result.ts";
import { explainRefusal } from "./probe-health.ts";
import { parseFields, type Fields } from "./response-fields.ts";

/** Most responses are a few kilobytes; a leader's list of 10,000 agents is 30 MB. */
export const maxResponseBytes = { usual: 4e6, leader: 100e6 };

type ReadPage = (page: string, bytes: number) => Promise<ProbeResponse | ProbeFailure>;

/** Sends the queries in order, because one response can show whether the service leads, which decides the later requests. */
export async function probeDetails(
  queries: readonly QueryFacts[],
  probe: ProbeResult,
  service: LiveService,
  read: ReadPage,
): Promise<ProbeResult> {
  let result = probe;
  for (const query of queries) {
    if (query.of === "leader" && !result.leads) continue;
    const isFollower = result.state === "working" && !result.leads;
    const pages = isFollower ? [...query.pages, ...(query.followerPages ?? [])] : query.pages;
    const bytes = query.of === "leader" ? maxResponseBytes.leader : maxResponseBytes.usual;
    const { fields, why, withholdsSettings } = await readSupportedPage(pages, bytes, read, service);
    if (withholdsSettings) result = { ...result, withholdsSettings };
    if (fields !== undefined) result = withResponse(result, query, fields, service);
    else if (why !== undefined) result = withRefusal(result, query, why);
  }
  return result;
}

function withResponse(probe: ProbeResult, query: QueryFacts, fields: Fields, service: LiveService): ProbeResult {
  if (query.tells.leader === undefined) return withFacts(probe, query, fields);
  const namesThisService = (address: unknown): boolean =>
    typeof address === "string" && isAt(service, address, probe.reached);

  // After a failover between two requests, the service forwards this one, so the facts are those of the new leader.
  const leader = valueAt(fields, query.tells.leader);
  const wasForwarded = query.of === "leader" && typeof leader === "string" && !namesThisService(leader);
  if (wasForwarded) return { ...probe, leads: false, facts: { ...probe.facts, leader } };

  // Masters without a leader report themselves as the leader, so the address counts only if there is no other evidence.
  const result = withFacts(probe, query, fields);
  const healthCheckShowsLeader = probe.state !== "closed" && healthOf(service.member)?.leads !== undefined;
  if (healthCheckShowsLeader || result.leads) return result;
  return { ...result, leads: namesThisService(result.facts.leader) };
}

function withFacts(probe: ProbeResult, query: QueryFacts, fields: Fields): ProbeResult {
  const facts = { ...probe.facts };
  const options = [...probe.options];
  for (const [fact, path] of Object.entries(query.tells) as [ReportedFact, string][]) {
    const value = path === "*" ? fields : valueAt(fields, path);
    if (value === undefined || value === null) continue;
    if (fact === "options") options.push({ values: value as Fields, query });
    else facts[fact] = value;
  }
  return { ...probe, facts, options };
}

function withRefusal(probe: ProbeResult, query: QueryFacts, why: string): ProbeResult {
  // The leader's address is unavailable while there is no leader, which isn't a rejection.
  const asksOnlyForLeader = Object.keys(query.tells).every((fact) => fact === "leader");
  if (asksOnlyForLeader || probe.refused.includes(why)) return probe;
  return { ...probe, refused: [...probe.refused, why] };
}

interface QueryResult {
  /** Undefined if no page has fields. */
  readonly fields?: Fields;
  /** Why an existing page has no fields. */
  readonly why?: string;
  readonly withholdsSettings: boolean;
}

/** The pages are alternatives, which vary by version. Reads the first one that the service supports. */
async function readSupportedPage(
  pages: readonly string[],
  bytes: number,
  read: ReadPage,
  service: LiveService,
): Promise<QueryResult> {
  let withholdsSettings = false;
  for (const page of pages) {
    const response = await read(page, bytes);
    if ("why" in response) return { why: response.why, withholdsSettings };
    const { status, location, body } = response;
    if (status === 404) continue;
    if (location !== undefined) return { fields: { Location: location }, withholdsSettings };
    const refusal = explainRefusal(response, page, service);
    if (status !== 200) return { why: refusal ?? `\`${page}\` returns status ${String(status)}`, withholdsSettings };
    // A refusal without an error status means that the page is disabled, like a command that isn't on ZooKeeper's whitelist.
    if (refusal !== undefined) {
      withholdsSettings = true;
      continue;
    }
    const fields = parseFields(body);
    if (fields !== undefined) return { fields, withholdsSettings };
  }
  return { withholdsSettings };
}

/** Requests each page at most once. After a failure such as a timeout, returns that failure for every new page. */
export function createPageReader(
  connection: Connection,
  cache: Map<string, ProbeResponse | ProbeFailure>,
  milliseconds: number,
): ReadPage {
  let lastFailure: ProbeFailure | undefined;
  return async (page, bytes) => {
    const response = cache.get(page) ?? lastFailure ?? (await connection.ask(page, { milliseconds, bytes }));
    cache.set(page, response);
    if ("skipsRemainingRequests" in response && response.skipsRemainingRequests) lastFailure = response;
    return response;
  };
}
