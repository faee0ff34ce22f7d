// Finds out which findings rest on a guess, whether it is about which hosts form a cluster, or about the settings of a host.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { messageOf } from "../../compiler/diagnostics/describe.ts";
import { isError } from "../../compiler/reporting.ts";
import { position } from "../../compiler/text/line-column.ts";
import type { Span } from "../../compiler/text/source.ts";
import type { PlainCluster } from "../import/plain/plain-clusters.ts";
import type { ClusterFindings } from "./check-cluster.ts";
import { locateDaemon, locateText, type Subject } from "./locate.ts";
import { listGuesses } from "./certainty.ts";
import { findPlainEnsembles } from "../import/plain/ensembles.ts";
import type { PlainHost } from "../import/plain/read-host.ts";
import { judgeDoubt, withReservation } from "./severity.ts";

/** Checks the cluster with and without its guesses. A finding that only the guesses cause gets a reservation. */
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
  // If one server's list lacks a line, only the comparison with the others explains why that list has an even length.
  const lower = (each: Diagnostic): Diagnostic =>
    withReservation(isError(each) ? { ...each, mayCauseErrors: true } : each, "guessed-grouping", note);
  return { ...whole, diagnostics: [...certain, ...added.map(lower)] };
}

/** A finding keeps its severity only if it also occurs without the hosts whose settings are guessed. */
function checkDespiteDoubts(
  cluster: PlainCluster,
  check: (cluster: PlainCluster) => ClusterFindings,
  sourceOf: Subject["sourceOf"],
): ClusterFindings {
  const whole = check(cluster);
  const guessed = cluster.hosts.filter((host) => listGuesses(host).length > 0);
  const [first] = guessed;
  const [doubt] = first === undefined ? [] : listGuesses(first);
  if (doubt === undefined || whole.diagnostics.every(({ code }) => code.severity === "information")) return whole;
  const certain = guessed.length === cluster.hosts.length ? [] : check(withoutGuessedHosts(cluster)).diagnostics;
  const identify = (each: Diagnostic): readonly string[] =>
    listIdentities(each).map((identity) => `${each.code.severity} ${identity}`);
  const known = new Set(certain.flatMap(identify));
  const note = noteAt(first, `uncertain, because ${doubt.reason}`, sourceOf);
  const isInConfiguration = findConfigurations(guessed, sourceOf);
  const diagnostics = whole.diagnostics.map((each) =>
    identify(each).some((identity) => known.has(identity))
      ? each
      : withReservation(each, judgeDoubt(doubt.cause, each.code.code, isInConfiguration(each.span)), note),
  );
  return { ...whole, diagnostics };
}

/** Tests whether a place is on a line of a zoo.cfg that the user wrote, in a file of its own or in a ConfigMap. */
function findConfigurations(hosts: readonly PlainHost[], sourceOf: Subject["sourceOf"]): (span: Span) => boolean {
  const lineOf = ({ source, start }: Span): string => `${source.uri}:${position(source, start).line}`;
  const places = hosts.flatMap((host) =>
    host.node.daemons.flatMap((daemon) =>
      daemon.written.propertyFiles
        .filter(({ content: { origin } }) => origin?.kind === "file" || origin?.kind === "embedded")
        .flatMap(({ settings }) => settings)
        .flatMap(({ origin }) => locateText({ host, daemon, sourceOf }, origin.name) ?? []),
    ),
  );
  const lines = new Set(places.map(lineOf));
  return (span) => lines.has(lineOf(span));
}

function noteAt(host: PlainHost | undefined, message: string, sourceOf: Subject["sourceOf"]): Diagnostic["related"] {
  const [daemon] = host?.node.daemons ?? [];
  return host === undefined || daemon === undefined
    ? []
    : [{ span: locateDaemon({ host, daemon, sourceOf }), message }];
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
