// Marks the problems that a comment in the cluster file allows: `# mesosc: allow service-down a7 gets a new disk`.
import { applyAllows } from "../../../compiler/checks/apply-allows.ts";
import { knownCodes } from "../../../compiler/codes.generated.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { allowsNode } from "../../../compiler/syntax/allows.ts";
import type { FileSyntax } from "../../../compiler/syntax/syntax.ts";
import { isKnownCertificate } from "../probe/presented-certificates.ts";
import type { ClusterStatus, Problem } from "../status.ts";
import { counterCodes } from "../counter-codes.ts";
import { serviceAtRisk, serviceDown, statusUnknown, writesStalled } from "../codes.ts";

/**
 * The codes with a cause that only one source can detect: `programs` are the probes of the running services, and `files` are the
 * hosts' files. For example, both can find `service-differs`, but only the files show that an environment variable differs.
 */
const codesBySource = {
  probes: ["agent-unknown", "data-diverged", "leader-missing", "service-unregistered", "status-unknown"],
  files: [
    "backup-failed",
    "backup-overdue",
    "backup-unknown",
    "backup-unverified",
    "bundle-differs",
    "data-corrupt",
    "file-differs",
    "file-overrides",
    "service-differs",
    "service-disabled",
    "service-unknown",
    "service-unmanaged",
  ],
} as const;

/** The codes that this kind of status can't produce. A comment that allows one of them isn't reported as unused. */
function impossibleCodes({ source, services }: ClusterStatus): ReadonlySet<string> {
  const unseen = source === "both" ? [] : codesBySource[source === "files" ? "probes" : "files"];
  const ofOtherCommands = [...knownCodes].filter(([, { layer }]) => layer !== "status").map(([code]) => code);
  const hasAllCertificates = services.every(({ certificates = [] }) => certificates.every(isKnownCertificate));
  const unread = hasAllCertificates ? [] : ["certificate-differs", "certificate-expired", "certificate-expiring"];
  // The load varies, so a comment can be needed although nothing is found now.
  const transient = [...counterCodes, writesStalled].map(({ code }) => code);
  const hasTestedRestarts = source === "both" && services.every((each) => each.uncheckedRestart === undefined);
  const untested = hasTestedRestarts ? [] : [serviceAtRisk.code];
  // Whether a certificate can be read depends on where `status` runs, because a firewall may block its port.
  return new Set([...ofOtherCommands, ...unseen, ...unread, ...untested, ...transient, "certificate-unknown"]);
}

export interface AnnotatedStatus {
  readonly status: ClusterStatus;
  /** Warnings for comments that match no problem. */
  readonly unused: readonly Diagnostic[];
}

/** Sets `diagnostic.allowed` to the reason, such as "a7 gets a new disk". `files` are the cluster file and its imports. */
export function allowProblems(status: ClusterStatus, files: readonly FileSyntax[]): AnnotatedStatus {
  const found = status.problems.flatMap(allowableForms);
  const { diagnostics, allowed } = applyAllows(files, found, {
    codes: knownCodes,
    // This enables the warning about unused comments, except for the `skipped` codes.
    isComplete: true,
    skipped: impossibleCodes(status),
  });
  // `applyAllows` returns copies. Each problem has its own `data` object, which all of its copies share.
  const reasons = new Map(allowed.map((each) => [each.data, each.allowed]));
  const nodes = new Set(status.cluster.nodes.map(({ name }) => name));
  const problems = status.problems.map((problem): Problem => {
    const reason = reasons.get(problem.diagnostic.data);
    // One line can declare `a[1..9]`, so a reason that names nodes, such as a7, applies only to those nodes.
    if (reason === undefined || !allowsNode(reason, problem.status?.service.node.name, nodes)) return problem;
    return { ...problem, diagnostic: { ...problem.diagnostic, allowed: reason } };
  });
  return { status: { ...status, problems }, unused: diagnostics.filter(({ code }) => code.code === "allow-unused") };
}

/**
 * A comment matches a diagnostic by its code and its line. A host that is shut down can't be distinguished from an unreachable
 * one, so `status-unknown` has two more forms: as `service-down` on the node's line, and as itself on the role's line
 * (`agents on a*`).
 */
function allowableForms({ diagnostic, status }: Problem): readonly Diagnostic[] {
  if (status?.probe.state !== "unknown" || diagnostic.code.code !== statusUnknown.code) return [diagnostic];
  return [diagnostic, { ...diagnostic, code: serviceDown }, { ...diagnostic, span: status.service.member.span }];
}
