// The output of `mesosc preflight --format json`. `npm run generate` derives its JSON Schema from these types.
import { fileRange, type FileRange } from "../../compiler/diagnostics/file-range.ts";
import type { PreflightFinding, HostResult } from "./results.ts";

export interface PreflightJson {
  readonly cluster: string;
  /** Whether all hosts in `hosts` are ready. */
  readonly ready: boolean;
  /** One entry for each host that was checked, in node order. */
  readonly hosts: readonly HostJson[];
}

interface HostJson {
  readonly node: string;
  readonly address: string | null;
  /**
   * `not-ready`: it has an error. `unknown`: it has none, but it is unreachable or a requirement couldn't be checked. Allowed
   * findings don't count.
   */
  readonly verdict: "ready" | "not-ready" | "unknown";
  readonly findings: readonly FindingJson[];
}

interface FindingJson extends FileRange {
  /** `mesosc explain CODE` has details. */
  readonly code: string;
  readonly severity: "error" | "warning" | "information";
  /** Null for a finding about the host as a whole. */
  readonly service: string | null;
  readonly message: string;
  /** The remedy. */
  readonly help: string;
  /** The reason in the allow comment for the finding; null if there is none. */
  readonly allowed: string | null;
}

export function preflightJson(cluster: string, results: readonly HostResult[]): PreflightJson {
  return {
    cluster,
    ready: results.every(({ verdict }) => verdict === "ready"),
    hosts: results.map(({ node, verdict, findings }) => ({
      node: node.name,
      address: node.address?.text ?? null,
      verdict,
      findings: findings.map(findingJson),
    })),
  };
}

function findingJson({ code, severity, service, message, remedy, allowed, span }: PreflightFinding): FindingJson {
  return {
    code,
    severity,
    service: service ?? null,
    message,
    help: remedy,
    allowed: allowed ?? null,
    ...fileRange(span),
  };
}
