// Finds the presented certificates that expire, differ from the cluster file, or couldn't be read.
import { expiryOf } from "../../../support/pem.ts";
import { formatInstant } from "../../../support/instant.ts";
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import {
  certificateDiffers,
  certificateExpired,
  certificateExpiring,
  certificateUnknown,
  statusUnknown,
} from "../codes.ts";
import { groupBy } from "../../../support/group-by.ts";
import {
  isKnownCertificate,
  type KnownCertificate,
  type PresentedCertificate,
} from "../probe/presented-certificates.ts";
import { hasVoters } from "../../plan/strategy/membership.ts";
import type { LiveService } from "../probe/service.ts";
import { isHealthy, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";

interface CertificateFault {
  readonly code: typeof certificateExpiring;
  readonly subject?: string;
  readonly predicate: string;
  readonly remedy: string;
}

/** `now` is in milliseconds since 1970. */
export function withCertificateProblems(status: ClusterStatus, now: number): ClusterStatus {
  const withForeignCa = findWithForeignCa(status.services);
  // The remedy for a failed handshake is a guess, which the missing CA replaces.
  const earlier = status.problems.map((each): Problem => {
    const { diagnostic } = each;
    if (each.status === undefined || !withForeignCa.has(each.status) || diagnostic.code.code !== statusUnknown.code)
      return each;
    return { ...each, diagnostic: { ...diagnostic, data: { ...(diagnostic.data as object), remedy: undefined } } };
  });
  return { ...status, problems: [...earlier, ...certificateProblems(status, withForeignCa, now)] };
}

/**
 * The services whose certificates show that the checkout has the wrong CA. If the checkout has the CA of any other service, or the
 * service's files were edited, the certificate has drifted instead, which `apply` corrects.
 */
function findWithForeignCa(services: readonly ServiceStatus[]): ReadonlySet<ServiceStatus> {
  const managed = ({ certificates = [] }: ServiceStatus): readonly KnownCertificate[] =>
    certificates.filter(isKnownCertificate).filter(({ at }) => at.store.isManaged);
  if (services.flatMap(managed).some(({ hasKnownCa }) => hasKnownCa)) return new Set();
  return new Set(
    services.filter((each) => !each.drifted?.length && managed(each).some(({ isInSync }) => isInSync === false)),
  );
}

/** Ports with the same fault share a problem. */
function* certificateProblems(
  { cluster, services }: ClusterStatus,
  withForeignCa: ReadonlySet<ServiceStatus>,
  now: number,
): Iterable<Problem> {
  const due = now + 1000 * cluster.certificates.renewBeforeSeconds;
  for (const status of services) {
    const mayLackCa = withForeignCa.has(status);
    const names = { service: status.service.desired.name, node: status.service.node.name };
    // A service that is down or isn't serving completes no handshake, which is only a consequence.
    const certificates = status.certificates?.filter((each) => isKnownCertificate(each) || isHealthy(status) !== false);
    const found = (certificates ?? []).flatMap((each) =>
      Array.from(findFaults(each, status.service, { now, due, mayLackCa }), (fault) => ({ ...fault, at: each.at })),
    );
    for (const sameProblem of groupBy(found, (each) => [each.subject, each.predicate, each.remedy].join()).values()) {
      const [{ code, subject = "certificate", predicate, remedy, at }] = sameProblem;
      const ports = formatList(sameProblem.map((each) => String(each.at.port)));
      const problem = `${subject} at ${sameProblem.length === 1 ? "port" : "ports"} ${ports} ${predicate}`;
      yield { status, diagnostic: diagnose(code, at.store.span, { ...names, problem, remedy }) };
    }
  }
}

function* findFaults(
  certificate: PresentedCertificate,
  service: LiveService,
  { now, due, mayLackCa }: { readonly now: number; readonly due: number; readonly mayLackCa: boolean },
): Iterable<CertificateFault> {
  if (!isKnownCertificate(certificate)) {
    const { unknown, remedy } = certificate;
    if (remedy !== undefined) yield { code: certificateUnknown, predicate: `is unknown: ${unknown}`, remedy };
    return;
  }
  const { leaf, expires, isInSync } = certificate;
  const subject = expires === expiryOf([leaf]) ? "certificate" : "CA certificate";
  const lacksCa = mayLackCa && isInSync === false && certificate.at.store.isManaged;
  const [date, remedy] = [formatDay(expires), lacksCa ? fetchCa : remedyFor(certificate, service, now)];
  if (expires < now) yield { code: certificateExpired, subject, predicate: `expired on ${date}`, remedy };
  else if (expires < due) yield { code: certificateExpiring, subject, predicate: `expires on ${date}`, remedy };
  const predicate = lacksCa ? "is from a CA that this checkout lacks" : "differs from the issued one";
  if (isInSync === false) yield { code: certificateDiffers, predicate, remedy };
}

/** `apply` can't replace a CA without the deployed files. */
const fetchCa = "restore the deployed certificate files, or fetch them with `mesosc certs --recover`";

function remedyFor(certificate: KnownCertificate, { member, desired }: LiveService, now: number): string {
  const { at, isInSync, expires, caExpires } = certificate;
  // A restarted voter couldn't rejoin peers whose certificates have expired, so `apply` refuses a rolling restart.
  const needsFullRestart = expires < now && hasVoters(member.role.kind);
  const hasExpiredCa = caExpires < now && at.store.isManaged;
  const apply = needsFullRestart ? `mesosc apply --set full_restart=${desired.name} --allow downtime` : "mesosc apply";
  if (hasExpiredCa) {
    const issue = isInSync === false ? "" : "run `mesosc certs --new-ca`, ";
    return `${issue}give the clients their new certificates and \`trust.pem\`, then run \`${apply} --set clients_updated=all\``;
  }
  if (isInSync === false) return `run \`${apply}\``;
  if (at.store.isManaged) return `run \`mesosc certs\`, then \`${apply}\``;
  return at.store.content === undefined ? "replace it on the host, and restart" : `replace it, and run \`${apply}\``;
}

/** `2027-01-05`, in UTC. */
export function formatDay(milliseconds: number): string {
  return formatInstant(milliseconds).slice(0, 10);
}

/** `O=prod, CN=zk1`. A certificate with alternative names may have no subject. */
export function formatName(name: string | undefined): string {
  return name?.replaceAll("\n", ", ") ?? "no name";
}
