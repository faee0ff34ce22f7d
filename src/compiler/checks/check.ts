// Declares checks. A check consists of an explanation, an example, and a function that finds the problem.
import {
  diagnose,
  fromWords,
  type Code,
  type Diagnostic,
  type Fix,
  type InExistingFiles,
  type Rank,
  type Related,
  type Severity,
  type Words,
} from "../diagnostics/code.ts";
import { messageOf } from "../diagnostics/describe.ts";
import type { Cluster, Ensemble, Member, Role } from "../model/cluster.ts";
import type { PemReader } from "../../support/pem.ts";
import type { ClusterRecord } from "../record/record.ts";
import type { Span } from "../text/source.ts";
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import { spanKey } from "../model/spans.ts";
import { withCurrentRoles } from "./changes/renamed-roles.ts";
import { ifKnown, whileKnown } from "../../support/secret.ts";

/** A problem that a check found. */
export interface Finding extends Words {
  readonly span: Span;
  readonly related?: readonly Related[] | undefined;
  /** Overrides the check's severity for a less certain finding. */
  readonly severity?: Severity | undefined;
  /** Set if a rollout asks for the name of what is abandoned, which then accepts the finding. */
  readonly isConfirmedByName?: boolean;
  /** Overrides the check's rank for a less harmful finding. */
  readonly rank?: Rank | undefined;
  /**
   * Set if the cluster file asks for the reported state with a setting. Existing pipelines rely on such a setting to pass,
   * so the finding stays a notice even if mesosc.json raises the severity of its code.
   */
  readonly isExplicit?: boolean;
  /** Set for a change whose data a rollout moves safely by itself. It is a warning, because other tools don't. */
  readonly isMovedByPlaybook?: boolean;
  /** The role whose restarts need an order because of this change. The verdict adds its steps to the help of a warning. */
  readonly ordered?: Pick<Role, "name" | "target"> | undefined;
  /** The finding is omitted while an error is reported at this span, because correcting that error resolves both. */
  readonly followsFrom?: Span | undefined;
  readonly fix?: Fix | undefined;
  readonly otherFix?: Fix | undefined;
}

/** A finding whose location the caller adds. */
export type Problem = Omit<Finding, "span">;

/** Each check has its own file, named after its code. */
interface Rule extends Omit<Code, "message" | "label" | "help"> {
  /** Every check decides this. `{}` applies it as it is. */
  readonly existingFiles: InExistingFiles | false;
  /**
   * The check compares services that run at the same time, so it also applies during a rollout, when some services have
   * their new settings and others still have the old ones.
   */
  readonly appliesDuringRollout?: true;
}

export interface Check extends Rule, Omit<Code<Finding>, "existingFiles"> {
  /** Only runs where certificates can be read. */
  readonly readsCertificates?: true;
  /** Only the checks of changes read `previous`, the earlier state. */
  run(cluster: Cluster, previous?: ClusterRecord, pem?: PemReader): readonly Diagnostic[];
}

/**
 * Findings can be in any order, and duplicates are merged. Reading the value of a missing secret ends the check, unless
 * the read is wrapped in `ifKnown`.
 */
type Find<Of extends readonly unknown[]> = (...of: Of) => Iterable<Finding | Diagnostic>;

export function declareCheck({ run, ...rule }: Rule & { readonly run: Find<[Cluster]> }): Check {
  return makeCheck(rule, run);
}

/** Declares a check that inspects one role at a time. */
export function declareRoleCheck({ checkRole, ...rule }: Rule & { readonly checkRole: Find<[Role, Cluster]> }): Check {
  return makeCheck(rule, (cluster) => inEachRole(cluster.roles, (role) => checkRole(role, cluster)));
}

/** Declares a check that inspects one ensemble at a time. */
export function declareEnsembleCheck({
  checkEnsemble,
  ...rule
}: Rule & { readonly checkEnsemble: Find<[Ensemble, Cluster]> }): Check {
  return makeCheck(rule, function* (cluster) {
    for (const ensemble of cluster.ensembles) yield* checkEnsemble(ensemble, cluster);
  });
}

/** Declares a check that compares the cluster with its earlier state. Only an error blocks the change. */
export function declareChangeCheck({
  compare,
  ...rule
}: Omit<Rule, "existingFiles"> & { readonly compare: Find<[Cluster, ClusterRecord]> }): Check {
  // Existing files have no earlier state to compare with.
  return makeCheck({ ...rule, existingFiles: false, comparesCompiles: true }, (cluster, previous) =>
    previous === undefined ? [] : compare(cluster, withCurrentRoles(cluster, previous)),
  );
}

/** Declares a check that inspects the certificates and keys of one role at a time. */
export function declareCertificateCheck({
  checkFiles,
  ...rule
}: Rule & { readonly checkFiles: Find<[Role, PemReader]> }): Check {
  const run: Find<[Cluster, PemReader]> = ({ roles }, pem) => inEachRole(roles, (role) => checkFiles(role, pem));
  return declareIssuedCheck({ ...rule, run });
}

/** Declares a check that compares certificates with the whole cluster. */
export function declareIssuedCheck({ run, ...rule }: Rule & { readonly run: Find<[Cluster, PemReader]> }): Check {
  const check = makeCheck(rule, (cluster, _, pem) => (pem === undefined ? [] : run(cluster, pem)));
  return { ...check, readsCertificates: true };
}

/** A missing secret ends the check for that role only. `whileKnown` would be slower: it allocates an array per role. */
function inEachRole(roles: readonly Role[], find: Find<[Role]>): readonly (Finding | Diagnostic)[] {
  const found: (Finding | Diagnostic)[] = [];
  for (const role of roles) {
    ifKnown(() => {
      for (const each of find(role)) found.push(each);
    });
  }
  return found;
}

function makeCheck(rule: Rule, find: Find<[Cluster, ClusterRecord?, PemReader?]>): Check {
  const check: Check = {
    ...rule,
    ...fromWords,
    run: (cluster, previous, pem) => {
      const found = whileKnown(() => find(cluster, previous, pem)).map((each) => {
        if ("code" in each) return each;
        return diagnose(codeFor(check, each), each.span, each, each);
      });
      return firstOfEach(found, (each) => `${spanKey(each.span)} ${messageOf(each)}`);
    },
  };
  return check;
}

/** The check, with the properties that the finding overrides. */
function codeFor(check: Check, finding: Finding): Check {
  const { rank, isExplicit = false, isMovedByPlaybook = false } = finding;
  const severity = isMovedByPlaybook ? "warning" : (finding.severity ?? check.severity);
  if (severity === check.severity && rank === undefined && !isExplicit) return check;
  return { ...check, severity, ...(rank !== undefined && { rank }), ...(isExplicit && { isNeverRaised: true }) };
}

/** One mistake affects many nodes, but is reported once. Returns the first item of each key, with the nodes of all. */
export function mergeNodes<Item extends { readonly member: Member }>(
  items: Iterable<Item>,
  keyOf: (item: Item) => unknown,
): readonly (Item & { readonly nodes: readonly string[] })[] {
  const groups = [...groupBy(items, keyOf).values()];
  return groups.map((group) => ({ ...group[0], nodes: group.map(({ member }) => member.node.name) }));
}
