// Caps the severity of the findings that rest on an assumption about which hosts form a cluster, or about the settings of a host.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { messageOf } from "../../compiler/diagnostics/describe.ts";
import { isError } from "../../compiler/reporting.ts";
import { position } from "../../compiler/text/line-column.ts";
import type { Span } from "../../compiler/text/source.ts";
import type { InferredCluster } from "../import/loose-files/infer-clusters.ts";
import type { ClusterFindings } from "./check-cluster.ts";
import { locateDaemon, locateText, type CheckedDaemon } from "./locate.ts";
import { listHostWideUncertainties } from "./certainty.ts";
import { inferEnsembles } from "../import/loose-files/ensembles.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import { capForUncertainty, capSeverity } from "./severity.ts";

/** Checks the cluster with and without its assumptions. A finding that only the assumptions cause gets a severity cap. */
export function checkAndCapUncertain(
  cluster: InferredCluster,
  checkAll: (cluster: InferredCluster) => ClusterFindings,
  sourceOf: CheckedDaemon["sourceOf"],
): ClusterFindings {
  const { confirmedClusters } = cluster;
  const check = (part: InferredCluster): ClusterFindings => checkAndCapUncertainSettings(part, checkAll, sourceOf);
  const whole = check(cluster);
  if (confirmedClusters === undefined) return whole;
  const certain = confirmedClusters.flatMap((part) => check(part).diagnostics);
  const known = new Set(certain.flatMap(listIdentities));
  const added = whole.diagnostics.filter((each) => !listIdentities(each).some((identity) => known.has(identity)));

  const [host] = confirmedClusters.toSorted((left, right) => right.hosts.length - left.hosts.length)[1]?.hosts ?? [];
  const note = noteAt(host, "assumed to be part of the same cluster", sourceOf);
  // If one server's list lacks a line, only the comparison with the others explains why that list has an even length.
  const lower = (each: Diagnostic): Diagnostic =>
    capSeverity(isError(each) ? { ...each, mayCauseErrors: true } : each, "assumed-grouping", note);
  return { ...whole, diagnostics: [...certain, ...added.map(lower)] };
}

/** A finding keeps its severity only if it also occurs without the hosts whose settings are assumed. */
function checkAndCapUncertainSettings(
  cluster: InferredCluster,
  check: (cluster: InferredCluster) => ClusterFindings,
  sourceOf: CheckedDaemon["sourceOf"],
): ClusterFindings {
  const whole = check(cluster);
  const uncertainHosts = cluster.hosts.filter((host) => listHostWideUncertainties(host).length > 0);
  const [first] = uncertainHosts;
  const [uncertainty] = first === undefined ? [] : listHostWideUncertainties(first);
  if (uncertainty === undefined || whole.diagnostics.every(({ code }) => code.severity === "information")) return whole;
  const certain =
    uncertainHosts.length === cluster.hosts.length ? [] : check(withoutUncertainHosts(cluster)).diagnostics;
  const identify = (each: Diagnostic): readonly string[] =>
    listIdentities(each).map((identity) => `${each.code.severity} ${identity}`);
  const known = new Set(certain.flatMap(identify));
  const note = noteAt(first, `uncertain, because ${uncertainty.reason}`, sourceOf);
  const isInConfiguration = findConfigurations(uncertainHosts, sourceOf);
  const diagnostics = whole.diagnostics.map((each) =>
    identify(each).some((identity) => known.has(identity))
      ? each
      : capSeverity(each, capForUncertainty(uncertainty.cause, each.code.code, isInConfiguration(each.span)), note),
  );
  return { ...whole, diagnostics };
}

/** Tests whether a place is on a line of a zoo.cfg that the user wrote, in a file of its own or in a ConfigMap. */
function findConfigurations(
  hosts: readonly InferredHost[],
  sourceOf: CheckedDaemon["sourceOf"],
): (span: Span) => boolean {
  const lineOf = ({ source, start }: Span): string => `${source.uri}:${position(source, start).line}`;
  const places = hosts.flatMap((host) =>
    host.node.daemons.flatMap((daemon) =>
      daemon.traced.propertyFiles
        .filter(({ content: { origin } }) => origin?.kind === "file" || origin?.kind === "embedded")
        .flatMap(({ settings }) => settings)
        .flatMap(({ origin }) => locateText({ host, daemon, sourceOf }, origin.name) ?? []),
    ),
  );
  const lines = new Set(places.map(lineOf));
  return (span) => lines.has(lineOf(span));
}

function noteAt(
  host: InferredHost | undefined,
  message: string,
  sourceOf: CheckedDaemon["sourceOf"],
): Diagnostic["related"] {
  const [daemon] = host?.node.daemons ?? [];
  return host === undefined || daemon === undefined
    ? []
    : [{ span: locateDaemon({ host, daemon, sourceOf }), message }];
}

function withoutUncertainHosts(cluster: InferredCluster): InferredCluster {
  const hosts = cluster.hosts.filter((host) => listHostWideUncertainties(host).length === 0);
  const countMasters = (group: readonly InferredHost[]): number =>
    group.filter(({ node }) => node.daemons.some(({ target }) => target.role === "masters")).length;
  const hasAllMasters = cluster.hasAllMasters && countMasters(hosts) === countMasters(cluster.hosts);
  return { hosts, ensembles: inferEnsembles(hosts, true), hasAllMasters };
}

/** With more hosts, the same finding can name them in its message, or be reported at another one. */
function listIdentities(diagnostic: Diagnostic): readonly string[] {
  const { code, span } = diagnostic;
  return [`${code.code} at ${span.source.uri}:${span.start}`, `${code.code} ${messageOf(diagnostic)}`];
}
