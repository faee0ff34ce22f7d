// Marks the problems that a comment in the cluster file allows: `# mesosc: allow service-down a7 gets a new disk`.
import { applyAllows } from "../../compiler/checks/apply-allows.ts";
import { knownCodes } from "../../compiler/codes.generated.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { allowsNode } from "../../compiler/syntax/allows.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import { isKnownCertificate } from "./presented-certificates.ts";
import type { ClusterStatus, Problem } from "./status.ts";
import { counterCodes } from "./counters/codes.ts";
import { serviceDown, statusUnknown, writesStalled } from "./codes.ts";

/** Codes with causes that only one source can detect: probes, or the files of hosts (such as a difference in a variable). */
const codesFrom = {
  programs: ["agent-unknown", "data-diverged", "leader-missing", "service-unregistered", "status-unknown"],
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
function impossibleCodes({ from, services }: ClusterStatus): ReadonlySet<string> {
  const unseen = from === "both" ? [] : codesFrom[from === "files" ? "programs" : "files"];
  const ofOtherCommands = [...knownCodes].filter(([, { layer }]) => layer !== "status").map(([code]) => code);
  const hasAllCertificates = services.every(({ certificates = [] }) => certificates.every(isKnownCertificate));
  const unread = hasAllCertificates ? [] : ["certificate-differs", "certificate-expired", "certificate-expiring"];
  // The load varies, so a comment can be needed although nothing is found now.
  const transient = [...counterCodes, writesStalled].map(({ code }) => code);
  return new Set([...ofOtherCommands, ...unseen, ...unread, ...transient, "certificate-unknown"]);
}

export interface AnnotatedStatus {
  readonly status: ClusterStatus;
  /** Warnings for comments that match no problem. */
  readonly unused: readonly Diagnostic[];
}

export function allowProblems(status: ClusterStatus, files: readonly FileSyntax[]): AnnotatedStatus {
  const found = status.problems.flatMap(allowableForms);
  const { diagnostics, allowed } = applyAllows(files, found, {
    codes: knownCodes,
    isComplete: true,
    skipped: impossibleCodes(status),
  });
  const reasons = new Map(allowed.map((each) => [each.data, each.allowed]));
  const nodes = new Set(status.cluster.nodes.map(({ name }) => name));
  const problems = status.problems.map((problem): Problem => {
    const reason = reasons.get(problem.diagnostic.data);
    if (reason === undefined || !allowsNode(reason, problem.status?.service.node.name, nodes)) return problem;
    return { ...problem, diagnostic: { ...problem.diagnostic, allowed: reason } };
  });
  return { status: { ...status, problems }, unused: diagnostics.filter(({ code }) => code.code === "allow-unused") };
}

/** A host that is shut down can't be distinguished from an unreachable one, so a comment can allow either code for it. */
function allowableForms({ diagnostic, status }: Problem): readonly Diagnostic[] {
  if (status?.probe.state !== "unknown" || diagnostic.code.code !== statusUnknown.code) return [diagnostic];
  return [diagnostic, { ...diagnostic, code: serviceDown }, { ...diagnostic, span: status.service.member.span }];
}
