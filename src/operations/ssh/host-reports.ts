// Requests each host's report on its services, their logs and the earlier runs, for `status --ssh`.
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { loggedSecrets } from "../deploy/logged-secrets.ts";
import { hostScript } from "../runtime-files.ts";
import { reveal } from "../../support/secret.ts";
import { settingsIn } from "../deploy/service-script.ts";
import { withoutComments } from "../deploy/without-comments.ts";
import type { InputPart, SharedCode } from "./session-input.ts";
import { groupBy } from "../../support/group-by.ts";
import { withHolderState } from "./lock-holder.ts";
import { destinationOf } from "./run-scripts.ts";
import type { Sessions } from "./sessions.ts";
import { parseReport, type HostReport, type HostReports } from "../status/events/host-report.ts";
import { isHealthy, type ClusterStatus, type ServiceStatus } from "../status/status.ts";

interface Request {
  /** The names of the nodes whose files were collected. */
  readonly reached: ReadonlySet<string>;
  readonly hasHistory: boolean;
  readonly seconds: number;
}

export async function fetchReports(
  { cluster, services }: ClusterStatus,
  request: Request,
  sessions: Sessions,
): Promise<HostReports> {
  const byNode = groupBy(services, ({ service }) => service.node);
  const [reports, unreported] = [new Map<string, HostReport>(), new Map<string, string>()];
  const nodes = cluster.nodes.filter(({ name }) => request.reached.has(name));
  const script = { code: withoutComments(hostScript("status")) };
  const answers = nodes.map(async (node) => {
    const input = reportRequest(byNode.get(node) ?? [], request.hasHistory, script);
    const output = await sessions.run({
      name: node.name,
      destination: destinationOf(node),
      seconds: request.seconds,
      input,
    });
    return [node.name, output.kind === "failure" ? output.reason : parseReport(output.stdout.toString())] as const;
  });
  for (const [node, report] of await Promise.all(answers)) {
    if (typeof report === "string") unreported.set(node, report);
    else reports.set(node, withHolderState(report));
  }
  return { reports, unreported, hasHistory: request.hasHistory };
}

/** The script's last line runs its arguments. The host hides the secrets that it has deployed, and these. */
function reportRequest(
  services: readonly ServiceStatus[],
  hasAllHistory: boolean,
  script: SharedCode,
): readonly InputPart[] {
  const calls = services.map((status) => {
    const { desired, member } = status.service;
    // The host's files have the passwords that this checkout lacks, or has replaced.
    const known = loggedSecrets([desired, status.record].flatMap(settingsIn)).map(reveal);
    // No daemon logs its keys, and sudo may record this input.
    const secrets = known.filter((each) => !each.includes("PRIVATE KEY"));
    const variables = `secrets=${quoteShell(secrets.join("\n"))} log_noise=${quoteShell(healthOf(member)?.log_noise ?? "")}`;
    const servers = member.role.kind === "ensemble" ? member.role.servers : [];
    const ports = servers.map(({ host, peerPort }) => `${host} ${peerPort}`).join("\n");
    return `${variables} leader_ports=${quoteShell(ports)} diagnose ${quoteShell(desired.name)} ${isHealthy(status) === true ? "healthy" : "unhealthy"}`;
  });
  // Earlier runs can explain exits. Every host records them, so the agents, which are many, needn't send them.
  const needsHistory = hasAllHistory || services.some(({ service }) => service.member.role.kind !== "agents");
  const body = [...calls, `describe_host ${needsHistory ? "all" : ""}`].join("\n");
  return [Buffer.from(`{\nrequest() {\n${body}\n}\nset -- request\n`), script, Buffer.from("} </dev/null\n")];
}
