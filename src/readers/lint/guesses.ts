// Keeps a guess from causing an error, whether it is about which hosts form a cluster, or about the settings of a host.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { messageOf } from "../../compiler/diagnostics/describe.ts";
import { isError } from "../../compiler/reporting.ts";
import type { PlainCluster } from "../import/plain/plain-clusters.ts";
import type { ClusterFindings } from "./check-cluster.ts";
import { locateDaemon, type Subject } from "./locate.ts";
import { listGuesses } from "./certainty.ts";
import { findPlainEnsembles } from "../import/plain/ensembles.ts";
import type { PlainHost } from "../import/plain/read-host.ts";

/** Checks the cluster with and without its guesses. An error that only the guesses cause becomes a warning. */
export function checkDespiteGuesses(
  cluster: PlainCluster,
  checkAll: (cluster: PlainCluster) => ClusterFindings,
  sourceOf: Subject["sourceOf"],
): ClusterFindings {
  const { withoutGuesses } = cluster;
  const check = (part: PlainCluster): ClusterFindings => checkDespiteDoubts(part, checkAll, sourceOf);
  const whole = check(cluster);
  if (withoutGuesses === undefined) return whole;
  const certain = withoutGuesses.flatMap((part) => check(part).diagnostics);
  const known = new Set(certain.flatMap(listIdentities));
  const added = whole.diagnostics.filter((each) => !listIdentities(each).some((identity) => known.has(identity)));

  const [host] = withoutGuesses.toSorted((left, right) => right.hosts.length - left.hosts.length)[1]?.hosts ?? [];
  const note = noteAt(host, "assumed to be part of the same cluster", sourceOf);
  return { ...whole, diagnostics: [...certain, ...added.map((each) => asWarning(each, note))] };
}

/** An error stays an error only if it also occurs without the hosts whose settings are guessed. */
function checkDespiteDoubts(
  cluster: PlainCluster,
  check: (cluster: PlainCluster) => ClusterFindings,
  sourceOf: Subject["sourceOf"],
): ClusterFindings {
  const whole = check(cluster);
  const guessed = cluster.hosts.filter((host) => listGuesses(host).length > 0);
  const [first] = guessed;
  if (first === undefined || !whole.diagnostics.some(isError)) return whole;
  const certain = guessed.length === cluster.hosts.length ? [] : check(withoutGuessedHosts(cluster)).diagnostics;
  const known = new Set(certain.filter(isError).flatMap(listIdentities));
  const isCertain = (each: Diagnostic): boolean => listIdentities(each).some((identity) => known.has(identity));
  const note = noteAt(first, `uncertain, because ${listGuesses(first)[0]?.reason ?? ""}`, sourceOf);
  return { ...whole, diagnostics: whole.diagnostics.map((each) => (isCertain(each) ? each : asWarning(each, note))) };
}

function noteAt(host: PlainHost | undefined, message: string, sourceOf: Subject["sourceOf"]): Diagnostic["related"] {
  const [daemon] = host?.node.daemons ?? [];
  return host === undefined || daemon === undefined
    ? []
    : [{ span: locateDaemon({ host, daemon, sourceOf }), message }];
}

/** Leaves anything other than an error as it is. */
function asWarning(diagnostic: Diagnostic, note: Diagnostic["related"]): Diagnostic {
  if (!isError(diagnostic)) return diagnostic;
  const { code, related } = diagnostic;
  return { ...diagnostic, code: { ...code, severity: "warning" }, related: [...related, ...note] };
}

function withoutGuessedHosts(cluster: PlainCluster): PlainCluster {
  const hosts = cluster.hosts.filter((host) => listGuesses(host).length === 0);
  const countMasters = (own: readonly PlainHost[]): number =>
    own.filter(({ node }) => node.daemons.some(({ target }) => target.role === "masters")).length;
  const hasAllMasters = cluster.hasAllMasters && countMasters(hosts) === countMasters(cluster.hosts);
  return { hosts, ensembles: findPlainEnsembles(hosts, true), hasAllMasters };
}

/** With more hosts, the same finding can name them in its message, or be reported at another one. */
function listIdentities(diagnostic: Diagnostic): readonly string[] {
  const { code, span } = diagnostic;
  return [`${code.code} at ${span.source.uri}:${span.start}`, `${code.code} ${messageOf(diagnostic)}`];
}
