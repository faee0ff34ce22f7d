// Adds the hosts' own evidence to a status: how each service has ended, and what earlier runs have left unfinished.
import { groupBy } from "../../support/group-by.ts";
import { destinationOf } from "../ssh/run-scripts.ts";
import type { Sessions } from "../ssh/sessions.ts";
import { diagnosisOf } from "./diagnosis.ts";
import { parseReport, reportRequest, type HostReport } from "./host-report.ts";
import { runsIn, unfinishedIn } from "./runs.ts";
import { withServices, type ClusterStatus } from "./status.ts";

interface Request {
  /** The names of the nodes whose files were collected. */
  readonly reached: ReadonlySet<string>;
  readonly hasHistory: boolean;
  readonly seconds: number;
}

export async function explainStatus(
  status: ClusterStatus,
  request: Request,
  sessions: Sessions,
): Promise<ClusterStatus> {
  const { cluster, services } = status;
  const byNode = groupBy(services, ({ service }) => service.node);
  const [reports, unreported] = [new Map<string, HostReport>(), new Map<string, string>()];
  const nodes = cluster.nodes.filter(({ name }) => request.reached.has(name));
  const answers = nodes.map(async (node) => {
    const input = reportRequest(byNode.get(node) ?? [], request.hasHistory);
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
    else reports.set(node, report);
  }
  const voters = groupBy(services, ({ service }) => service.member.role);
  const explained = services.map((each) => {
    const { node, member } = each.service;
    const report = reports.get(node.name);
    const peers =
      member.role.kind === "agents" ? [] : (voters.get(member.role) ?? []).filter((other) => other !== each);
    return report === undefined ? each : { ...each, diagnosis: diagnosisOf(each, peers, report) };
  });
  const runs = runsIn(reports, cluster.name);
  const unfinished = unfinishedIn(reports, runs, Date.now());
  return { ...withServices(status, explained), unreported, unfinished, history: request.hasHistory ? runs : undefined };
}
