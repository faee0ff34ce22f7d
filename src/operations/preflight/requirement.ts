// What a node requires of its host, as data.
// The host script (src/runtime/host/preflight) reports an outcome for each test, and `failures` says which outcomes are findings.
import type { Code, Severity } from "../../compiler/diagnostics/code.ts";
import type { InstalledService } from "../../compiler/generate/node-drafts.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../compiler/record/record.ts";
import type { Span } from "../../compiler/text/source.ts";
import type { Text } from "../../support/secret.ts";
import type { Tarball } from "../../compiler/model/software.ts";

export interface Requirement {
  /** The function `test_NAME` of the host script, which documents its arguments and outcomes. */
  readonly test: string;
  /** Only the script receives these, because they can contain a password. */
  readonly arguments: readonly Text[];
  /** Completes "can't check that …": `port 2181 is free`. */
  readonly claim: string;
  /** By outcome. Any other outcome passes. `requirementsOf` adds `unknown`. */
  readonly failures: Readonly<Record<string, Failure>>;
  /** The remedy if the test gives no result, where the cause is known in advance. */
  readonly ifUnknown?: string;
  /** Undefined for a requirement of the node itself. */
  readonly service: string | undefined;
  /** The service of the framework whose tasks need it. A rollout of that framework requires it too. */
  readonly framework?: string | undefined;
  /** A failure stops any rollout that installs or updates a firewall, although that starts no service. */
  readonly isForFirewall?: true;
  /** For a connection: the host at its other end. */
  readonly peer?: string;
  readonly span: Span;
  /** Only for the clock: the seconds by which it may differ from the other hosts. */
  readonly tolerance?: number;
}

/** The finding for one outcome of a test. In `message` and `remedy`, `{detail}` stands for the host's detail. */
export interface Failure {
  readonly code: string;
  /** An error is certain to break the rollout, unless mesosc.json has raised the severity. */
  readonly severity: Severity;
  /** Installing the daemon may correct it, so the playbook defers it until after `install`. */
  readonly software: boolean;
  /** The service runs, but its backups fail. */
  readonly breaksBackups?: boolean;
  readonly message: string;
  readonly remedy: string;
  /** The reason in the comment that allows it. */
  readonly allowed?: string;
  /** What corrects it. `requirementsOf` removes this unless the cluster has `install = true`. */
  readonly installs?: Software | undefined;
}

export interface Software {
  /** A package of the operating system that has no service of the cluster. */
  readonly package?: string;
  readonly user?: string;
  readonly tarball?: Tarball;
  readonly daemon?: DaemonPackages;
  /** An earlier installation was interrupted. */
  readonly resumes?: boolean;
}

/** Unlike other software, these can replace the files of a running service. */
export interface DaemonPackages {
  readonly command: string;
  readonly packages: readonly string[];
  /** The services that the packages must not start. */
  readonly services: readonly string[];
  /** Whether a different version is installed. */
  readonly isUpgrade: boolean;
}

/** A requirement of a service, before its name is added. */
export type ServiceRequirement = Omit<Requirement, "service">;

/** What the requirements of a service are derived from. */
export interface ServiceContext extends InstalledService {
  /** The paths of the files that mesosc writes to the host for any service, and the targets of those that are links. */
  readonly generated: ReadonlyMap<string, string | undefined>;
  /** The deployed state of the cluster, of the node and of this service, if known. */
  readonly deployedCluster: ClusterRecord | undefined;
  readonly deployedNode: NodeRecord | undefined;
  readonly deployed: ServiceRecord | undefined;
}

/** An error if the failure is certain to break the service, and otherwise a warning. */
export function errorIf(isCertain: boolean): Severity {
  return isCertain ? "error" : "warning";
}

export function failure({ code }: Code, severity: Severity, message: string, remedy: string): Failure {
  return { code, severity, software: false, message, remedy };
}

/** A failure that an install command may correct. */
export function softwareFailure(code: Code, severity: Severity, message: string, remedy: string): Failure {
  return { ...failure(code, severity, message, remedy), software: true };
}
