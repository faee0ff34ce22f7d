// Probes one service for its health and configuration. The service's target defines the requests.
import { isObject, parseJson, valueAt } from "../../support/json.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { featureOf } from "../../compiler/model/cluster.ts";
import { healthOf, type Health } from "../../compiler/model/health.ts";
import type { QueryFacts, ReportedFact } from "../../compiler/targets/target.ts";
import { openConnection, type ProbeResponse, type Connection, type Endpoint, type ProbeFailure } from "./connection.ts";
import { isAt, type LiveService } from "./service.ts";

/** The fields of a response, in any format. */
type Fields = Readonly<Record<string, unknown>>;

/** The options in one response, and the definition of the request. */
export interface ReportedOptions {
  readonly values: Fields;
  readonly asked: QueryFacts;
}

export interface ProbeResult {
  /**
   * `working`: healthy. `starting`: running but not ready. `closed`: running, but it rejects the health check. `strange`: a
   * different application responds. `down`: not running. `unknown`: not probed, or the probe failed without evidence.
   */
  readonly state: "working" | "starting" | "closed" | "strange" | "down" | "unknown";
  /** Why the state isn't `working`. */
  readonly why: string;
  /** What the operator can do if the health check failed without a result. */
  readonly remedy?: string | undefined;
  /** The reasons why requests were rejected. */
  readonly refused: readonly string[];
  /** Whether the service is configured not to report some of its settings. */
  readonly withholdsSettings: boolean;
  readonly leads: boolean;
  readonly facts: Readonly<Partial<Record<ReportedFact, unknown>>>;
  readonly options: readonly ReportedOptions[];
  /** The IP address that responded. */
  readonly reached: string | undefined;
  /** Whether it responded at its `otherEndpoint`: with TLS although the cluster file has none, or the reverse. */
  readonly hasOtherTls: boolean;
  /** Whether its host neither accepted nor refused a connection. */
  readonly isUnreachable?: boolean;
  /** Whether a member of an ensemble serves clients on its own. Its state is `starting`, because it hasn't joined the others. */
  readonly isStandalone?: boolean;
}

export const emptyProbeResult: ProbeResult = {
  state: "working",
  why: "",
  refused: [],
  withholdsSettings: false,
  leads: false,
  facts: {},
  options: [],
  reached: undefined,
  hasOtherTls: false,
};

/** Most responses are a few kilobytes; a leader's list of 10,000 agents is 30 MB. */
const sizes = { usual: 4e6, leader: 100e6 };

/** Sends one request at a time, and none after a timeout. With another first `page`, only the facts of the result are valid. */
export async function probeService(
  service: LiveService,
  milliseconds: number,
  asks: readonly QueryFacts[] = service.member.role.target.status.asks,
  page = probedHealth(service)?.request ?? "",
): Promise<ProbeResult> {
  const { endpoint, otherEndpoint } = service;
  if (endpoint === undefined) return emptyProbeResult;
  const { probe, isSilent, wasChallenged } = await probeAt({ ...service, endpoint }, milliseconds, asks, page);
  const needsTls = wasChallenged === true && endpoint.secure !== undefined;
  if ((isRecognized(probe) && !needsTls) || isSilent || otherEndpoint === undefined) return probe;
  const { probe: other } = await probeAt(
    { ...service, endpoint: otherEndpoint, otherEndpoint: endpoint },
    milliseconds,
    asks,
    page,
  );
  return isRecognized(other) ? { ...other, hasOtherTls: !needsTls } : probe;
}

/** Whether the service itself responded. */
export function isRecognized({ state }: ProbeResult): boolean {
  return state === "working" || state === "starting" || state === "closed";
}

/** If the service rejects a client certificate, tries the next one. */
async function probeAt(
  service: LiveService & { readonly endpoint: Endpoint },
  milliseconds: number,
  asks: readonly QueryFacts[],
  page: string,
  [certificate, ...others] = service.endpoint.tls === undefined ? [] : service.clientCertificates,
): Promise<{ readonly probe: ProbeResult; readonly isSilent: boolean; readonly wasChallenged?: boolean }> {
  const connection = service.connectOnHost?.(service.endpoint) ?? openConnection(service.endpoint, certificate);
  try {
    const health = probedHealth(service);
    const first = await connection.ask(page, { milliseconds, bytes: sizes.usual });
    const probe = { ...emptyProbeResult, ...stateOf(first, page, service), reached: connection.reached };
    if ("why" in first) {
      if (first.isRejection === true && others.length > 0)
        return await probeAt(service, milliseconds, asks, page, others);
      const isUnreachable = first.skipsRest && !connection.hasConnected;
      const crossesFirewall = service.node.firewall !== undefined && service.connectOnHost === undefined;
      const mayBeDropped = first.isTimeout === true && !connection.hasConnected && crossesFirewall;
      const remedy = mayBeDropped ? firewallRemedy(service) : probe.remedy;
      return { probe: { ...probe, remedy, isUnreachable }, isSilent: first.skipsRest };
    }
    if (!isRecognized(probe) || health === undefined) return { probe, isSilent: false };
    const read = pageReader(connection, new Map([[page, first]]), milliseconds);
    const leads = !probe.isStandalone && hasMatch(first, health.leads);
    const detailed = await probeDetails(asks, { ...probe, leads }, service, read);
    return { probe: detailed, isSilent: false, wasChallenged: connection.wasChallenged };
  } finally {
    connection.close();
  }
}

function firewallRemedy({ member }: LiveService): string {
  return `if the host is up, its firewall may block you: use \`--ssh\`, or declare your address as a client with \`uses = [${member.role.name}]\``;
}

/** Undefined if a connection is the only probe. */
function probedHealth({ member }: LiveService): Health | undefined {
  return member.role.target.status.connectOnly === true ? undefined : healthOf(member);
}

type ReadPage = (page: string, bytes: number) => Promise<ProbeResponse | ProbeFailure>;

/** Caches the response for each page. */
function pageReader(
  connection: Connection,
  known: Map<string, ProbeResponse | ProbeFailure>,
  milliseconds: number,
): ReadPage {
  let lastFailure: ProbeFailure | undefined;
  return async (page, bytes) => {
    const response = known.get(page) ?? lastFailure ?? (await connection.ask(page, { milliseconds, bytes }));
    known.set(page, response);
    if ("skipsRest" in response && response.skipsRest) lastFailure = response;
    return response;
  };
}

async function probeDetails(
  asks: readonly QueryFacts[],
  probe: ProbeResult,
  service: LiveService,
  read: ReadPage,
): Promise<ProbeResult> {
  const facts: Partial<Record<ReportedFact, unknown>> = {};
  const options: ReportedOptions[] = [];
  const refused = new Set(probe.refused);
  let { leads, withholdsSettings } = probe;
  // Masters without a leader report themselves as the leader, so the name is used only if there is no other evidence.
  const usesLeaderName = probe.state === "closed" || healthOf(service.member)?.leads === undefined;
  for (const asked of asks) {
    const { of, tells, followerPages = [] } = asked;
    if (of === "leader" && !leads) continue;
    const isFollower = probe.state === "working" && !leads;
    const pages = isFollower ? [...asked.pages, ...followerPages] : asked.pages;
    const found = await firstFields(pages, of === undefined ? sizes.usual : sizes.leader, read, service);
    if (found.withholdsSettings) withholdsSettings = true;
    const { fields } = found;
    if (fields === undefined) {
      // The leader's address is unavailable while there is no leader, which isn't a rejection.
      const isNeeded = Object.keys(tells).some((fact) => fact !== "leader");
      if (isNeeded && found.why !== undefined) refused.add(found.why);
      continue;
    }
    // After a failover between two requests, the service forwards this one to the new leader.
    const leader = of === "leader" && tells.leader !== undefined ? valueAt(fields, tells.leader) : undefined;
    if (typeof leader === "string" && !isAt(service, leader, probe.reached)) {
      facts.leader = leader;
      leads = false;
      continue;
    }
    for (const [fact, path] of Object.entries(tells) as [ReportedFact, string][]) {
      const value = path === "*" ? fields : valueAt(fields, path);
      if (value === undefined || value === null) continue;
      if (fact === "options") options.push({ values: value as Fields, asked });
      else facts[fact] = value;
    }
    if (usesLeaderName && tells.leader !== undefined && typeof facts.leader === "string")
      leads ||= isAt(service, facts.leader, probe.reached);
  }
  return { ...probe, leads, facts, options, refused: [...refused], withholdsSettings };
}

interface Found {
  /** Undefined if no page has fields. */
  readonly fields?: Fields;
  /** Why an existing page has no fields. */
  readonly why?: string;
  readonly withholdsSettings: boolean;
}

/** The fields of the first page that the service has. */
async function firstFields(
  pages: readonly string[],
  bytes: number,
  read: ReadPage,
  service: LiveService,
): Promise<Found> {
  let withholdsSettings = false;
  for (const page of pages) {
    const response = await read(page, bytes);
    if ("why" in response) return { why: response.why, withholdsSettings };
    const { status, location, body } = response;
    if (status === 404) continue;
    if (location !== undefined) return { fields: { Location: location }, withholdsSettings };
    const refusal = refusalIn(response, page, service);
    if (status !== 200) return { why: refusal ?? `\`${page}\` returns status ${String(status)}`, withholdsSettings };
    if (refusal !== undefined) {
      withholdsSettings = true;
      continue;
    }
    const fields = fieldsOf(body);
    if (fields !== undefined) return { fields, withholdsSettings };
  }
  return { withholdsSettings };
}

/** Why a service rejected a request, including the setting that causes it. */
function refusalIn(
  { status, body }: ProbeResponse,
  page: string,
  { endpoint, otherEndpoint, member }: LiveService,
): string | undefined {
  const health = healthOf(member);
  if (status === 401) {
    if (endpoint?.credentials === "" && otherEndpoint !== undefined && otherEndpoint.credentials !== "")
      return "it requires credentials, which mesosc doesn't send without the TLS of the cluster file";
    const option = health?.login === undefined ? "" : ` in \`${health.login}\``;
    return endpoint?.credentials === ""
      ? "it requires credentials that aren't in the cluster file"
      : `it rejects the credentials${option}`;
  }
  const text = `HTTP/1.1 ${String(status)}\n${body.toString("latin1")}`;
  const refusal = health?.refuses?.find(({ says }) => new RegExp(says).test(text));
  if (refusal !== undefined) return refusal.means.replace("{page}", page);
  return status === 403 ? `its ACLs don't allow mesosc to read \`${page}\`` : undefined;
}

function hasMatch({ body }: ProbeResponse, pattern: string | undefined): boolean {
  return pattern !== undefined && new RegExp(pattern).test(body.toString("latin1"));
}

function stateOf(
  response: ProbeResponse | ProbeFailure,
  page: string,
  service: LiveService,
): Pick<ProbeResult, "state" | "why"> & Partial<ProbeResult> {
  const { target, kind, members } = service.member.role;
  if ("why" in response) return stateAfter(response, service);
  const health = probedHealth(service);
  if (health === undefined) return { state: "working", why: "" };
  const refusal = refusalIn(response, page, service);
  if (refusal !== undefined) return { state: "closed", why: refusal, refused: [refusal] };
  if (response.location !== undefined) return { state: "strange", why: `it redirects to ${response.location}` };
  const starting = health.starting.find(({ says }) => hasMatch(response, says));
  if (starting !== undefined) return { state: "starting", why: starting.means };
  if (kind === "ensemble" && members.length > 1 && hasMatch(response, health.sole)) {
    const why = "it runs standalone: the other servers don't get the writes of its clients";
    return { state: "starting", why, isStandalone: true };
  }
  if (hasMatch(response, health.works)) return { state: "working", why: "" };
  if (response.status !== 200) return { state: "strange", why: `it responds with status ${String(response.status)}` };
  if (fieldsOf(response.body) === undefined || /^\s*</.test(response.body.toString("latin1")))
    return { state: "strange", why: `something other than ${target.title} responds` };
  return { state: "starting", why: "it is running but not ready" };
}

/** A service is down only if the failure proves it. */
function stateAfter(
  { why, proves, isRejection, remedy }: ProbeFailure,
  service: LiveService,
): Pick<ProbeResult, "state" | "why"> & Partial<ProbeResult> {
  if (proves === "no listener") return { state: "down", why };
  if (proves === "other protocol") return { state: "strange", why };
  // A server that requires a client certificate either sends an alert, or just closes the connection.
  const mayNeedCertificate = service.endpoint?.tls !== undefined && isRejection === true;
  const advice = mayNeedCertificate ? (certificateRemedy(service) ?? remedy) : remedy;
  return proves === "tls server"
    ? { state: "closed", why, refused: [why], remedy: advice }
    : { state: "unknown", why, remedy: advice };
}

function certificateRemedy({ member, clientCertificates, connectOnHost }: LiveService): string | undefined {
  if (connectOnHost !== undefined) return "check its log, and that the SSH user can read its key (`--sudo`)";
  if (featureOf(member, "tls") !== undefined) {
    // `certs --check` passes in a checkout without keys.
    if (clientCertificates.length === 0 && member.role.kind === "ensemble")
      return `${certificateFiles.mesosc} is missing or unreadable: restore it, or use \`--ssh\`; if the keys are lost, run \`mesosc certs --recover\``;
    return `check ${certificateFiles.mesosc} with \`mesosc certs --check\`, and the service's log`;
  }
  if (clientCertificates.length > 0) return undefined;
  return "if it requires a client certificate, load its PEM key store with `secret(…)` instead of giving a path";
}

/** Parses JSON, or lines such as `tickTime=2000`, also inside a binary response. Undefined if there are no fields. */
function fieldsOf(body: Buffer): Fields | undefined {
  const text = body.includes(0) ? textsIn(body) : body.toString("utf8");
  const json = parseJson(text);
  if (isObject(json)) return json;
  const lines = [...text.matchAll(/^([A-Za-z][\w./ ]*(?:\{.*\})?)(?:\t|=|: ?)(.*)$/gm)];
  return lines.length === 0 ? undefined : Object.fromEntries(lines.map(([, name = "", value = ""]) => [name, value]));
}

/** Extracts the length-prefixed strings from a binary response. */
function textsIn(body: Buffer): string {
  const texts: string[] = [];
  for (let start = 0; start + 4 < body.length; start += 1) {
    const length = body.readUInt32BE(start);
    const text = body.subarray(start + 4, start + 4 + length);
    if (length < 8 || text.length < length || text.includes(0)) continue;
    texts.push(text.toString("utf8"));
    start += 3 + length;
  }
  return texts.join("\n");
}
