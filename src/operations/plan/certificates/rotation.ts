// Plans the replacement of a CA: all services trust both CAs, then switch certificates, and then drop the old CA.
//
// Suppose that `mesosc certs --new-ca` has replaced the CA of an ensemble with `tls = true`:
//
//     deployed-files.ts   finds the deployed keys and truststores, of which the state file has only digests
//     store-changes.ts    lists each server's stores, with the CAs before and after the change
//     this file           adds two interim configurations, the phases "trust-both" and "switch-certificates"
//
// The plan then has three rolling restarts, of which the last deploys the final files.
//
// Each kind of connection, such as ZooKeeper's quorum TLS, has its own keystore and truststore. The stores of one kind in an
// ensemble, or of all of Mesos, must accept each other's certificates, so they form one trust domain.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { certificatePath } from "../../../compiler/model/tls/certificates.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import type { NodeRecord } from "../../../compiler/record/record.ts";
import { certificatesOf, storesOf, storeValue } from "../../../compiler/record/tls-stores.ts";
import { isUnknownText } from "../../../compiler/record/value.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { PemReader } from "../../../support/pem.ts";
import { SecretDigest } from "../../../support/secret.ts";
import type { Blocker } from "../strategy/blockers.ts";
import { groupOf } from "../groups.ts";
import { hasVoters } from "../strategy/membership.ts";
import { previousSetting, type InterimSetting, type RotationPhase } from "../strategy/phase.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { describePause, type ManualAction, type Step } from "../steps/step.ts";
import { chainOf, truststoreOf, type PemFile } from "./pem-file.ts";
import { hasExpired, storeChanges, trustDomain, type StoreChange } from "./store-changes.ts";

/** A group's part in a rotation. */
export interface Rotation {
  /** Empty if the old certificates are unusable, so that the services have to restart together. */
  readonly phases: readonly RotationPhase[];
  readonly blockers: readonly Blocker[];
}

export interface CertificatePlan {
  /** Keyed by group. */
  readonly rotations: ReadonlyMap<string, Rotation>;
  readonly expired: readonly PlannedChange[];
  /** The timing of the manual actions depends on the final steps. */
  readonly outside: (steps: readonly Step[]) => readonly ManualAction[];
}

export interface RotationContext {
  readonly cluster: Cluster;
  readonly deployed: readonly NodeRecord[];
  readonly daemons: Targets["daemons"];
  readonly pem: PemReader | undefined;
}

/** What the stores of one trust domain need. */
interface DomainPlan {
  /** The old and the new CAs. */
  readonly both: PemFile;
  /** Whether some service doesn't trust the new CA yet. */
  readonly addsTrust: boolean;
  readonly problem: "expired" | "same-name" | "truststore" | "key" | undefined;
}

type RotatingStore = StoreChange & DomainPlan;

export function planCertificates(changes: readonly PlannedChange[], context: RotationContext): CertificatePlan {
  const stores = changes.flatMap(storeChanges);
  if (stores.length === 0) return { rotations: new Map(), expired: [], outside: () => [] };
  const expired = new Set(stores.filter((each) => each.changesCertificate && hasExpired(each, context.pem)));
  const trusted = deployedTrust(context);
  const domains = groupBy(stores, ({ change, facts }) => trustDomain(change.service, change.target, facts));
  const rotating = [...domains].flatMap(([domain, domainStores]): readonly RotatingStore[] => {
    const hasFinalTrust = domainStores.every(({ change }) => trusted.has(`${domain} ${change.service.ca}`));
    const plan = planDomain(domainStores, hasFinalTrust, expired, context.pem);
    return plan === undefined ? [] : domainStores.map((each) => ({ ...each, ...plan }));
  });
  const groups = [...groupBy(rotating, ({ change }) => groupOf(change.service))];
  const outside = (steps: readonly Step[]): readonly ManualAction[] => [
    ...[...expired].flatMap(expiryAction),
    ...rotating.flatMap((each) => actions(each, context, steps)),
  ];
  return {
    rotations: new Map(groups.map(([group, groupStores]) => [group, rotationOf(groupStores, context.cluster)])),
    expired: [...expired].map(({ change }) => change),
    outside: (steps) => firstOfEach(outside(steps), ({ service, text }) => `${service} ${text}`),
  };
}

/** `DOMAIN CA` for each deployed service, including those that don't change. */
function deployedTrust({ deployed, daemons }: RotationContext): ReadonlySet<string> {
  const found = new Set<string>();
  for (const service of deployed.flatMap(({ services, unreached }) => (unreached === undefined ? services : []))) {
    const target = daemons.get(service.program);
    if (target === undefined) continue;
    for (const facts of storesOf(target)) found.add(`${trustDomain(service, target, facts)} ${service.ca}`);
  }
  return found;
}

/** Undefined if one restart is enough. `hasFinalTrust`: some service already has the new truststore. */
function planDomain(
  stores: readonly StoreChange[],
  hasFinalTrust: boolean,
  expired: ReadonlySet<StoreChange>,
  pem: PemReader | undefined,
): DomainPlan | undefined {
  const running = stores.filter(({ certificate }) => certificate !== undefined);
  const addsTrust = running.some(({ before, after }) => !includesAll(before, after));
  const dropsTrust = running.some(({ before, after }) => !includesAll(after, before));
  if (!running.some(({ changesCertificate }) => changesCertificate) || !(addsTrust || dropsTrust)) return undefined;
  // Some service already trusts only the new CA, and so rejects the old certificates. A host that still has the old CA has
  // missed the rotation, and needs its final files.
  if (hasFinalTrust && dropsTrust) return undefined;
  const all = [...running.flatMap(({ before = [] }) => before), ...stores.flatMap(({ after }) => after)];
  const plan = { both: truststoreOf(all), addsTrust };
  if (addsTrust && running.some((each) => expired.has(each))) return { ...plan, problem: "expired" };
  if (running.some(({ before }) => before === undefined)) return { ...plan, problem: "truststore" };
  if (stores.some(({ facts }) => facts.bySubject) && sharesName(plan.both, pem))
    return { ...plan, problem: "same-name" };
  const lacksKey = addsTrust && running.flatMap(deployedIdentity).some(({ value }) => value instanceof SecretDigest);
  return { ...plan, problem: lacksKey ? "key" : undefined };
}

/** Whether CAs with different keys have the same subject. */
function sharesName(truststore: PemFile, pem: PemReader | undefined): boolean {
  const bySubject = groupBy(pem?.read(truststore).certificates ?? [], ({ subject }) => subject);
  return bySubject
    .values()
    .some(([first, ...others]) => others.some(({ publicKey }) => !publicKey.equals(first.publicKey)));
}

/** False if either list is unknown. */
function includesAll(whole: StoreChange["before"], part: StoreChange["before"]): boolean {
  return whole !== undefined && part?.every((each) => setOf(whole).has(each)) === true;
}

const setOf = memoize((items: readonly string[]): ReadonlySet<string> => new Set(items));

function rotationOf(stores: readonly RotatingStore[], cluster: Cluster): Rotation {
  const problem = stores.find((each) => each.problem !== undefined)?.problem;
  if (problem === "expired") return { phases: [], blockers: [] };
  if (problem !== undefined)
    return { phases: [], blockers: [problem === "same-name" ? sameName : unknownFile(problem, cluster)] };
  const byNode = [...groupBy(stores, ({ change }) => change.node)];
  const phase = (name: RotationPhase["name"], of: (store: RotatingStore) => readonly InterimSetting[]) => ({
    name,
    settings: new Map(byNode.map(([node, nodeStores]) => [node, nodeStores.flatMap(of)])),
  });
  const switching = phase("switch-certificates", bothCas);
  if (!stores.some(({ addsTrust }) => addsTrust)) return { phases: [switching], blockers: [] };
  const trusting = phase("trust-both", (each) => [...bothCas(each), ...(each.addsTrust ? deployedIdentity(each) : [])]);
  const added = stores.filter(({ change }) => change.kind === "added" && hasVoters(change.target.role));
  const nodes = [...new Set(added.map(({ change }) => change.node))];
  return { phases: [trusting, switching], blockers: nodes.length > 0 ? [newMembers(nodes)] : [] };
}

function bothCas({ change, facts, both, after }: RotatingStore): readonly InterimSetting[] {
  return includesAll(after, both.certificates) ? [] : [fileSetting(change, facts.truststore, both)];
}

/** The settings with which a service keeps its key and its certificate. */
function deployedIdentity(store: StoreChange): readonly InterimSetting[] {
  const { change, facts, changesCertificate } = store;
  if (!changesCertificate) return [];
  // The new key is missing from this checkout, which can therefore plan, but not compile. The deployed certificates stand in
  // for the key file, so that the plan has the same steps.
  if (isUnknownText(storeValue(change.service, facts.certificate)))
    return [fileSetting(change, facts.certificate, chainOf(certificatesOf(store.certificate) ?? []))];
  const names = [facts.certificate, facts.key, ...(facts.related ?? [])];
  const kept = change.changes.filter(({ name }) => names.includes(name)).map(previousSetting);
  // If the certificate couldn't be compared, it isn't among the changes, and only its digest may be known. That digest is
  // returned then, so that `planDomain` reports the missing key.
  const isCompared = kept.some(({ name }) => name === facts.certificate);
  return isCompared || !(store.certificate instanceof SecretDigest)
    ? kept
    : [fileSetting(change, facts.certificate, store.certificate)];
}

function fileSetting({ service }: PlannedChange, name: string, value: InterimSetting["value"]): InterimSetting {
  return { kind: name in service.options ? "option" : "variable", name, value };
}

function unknownFile(file: "truststore" | "key", cluster: Cluster): Blocker {
  const files = file === "key" ? "keys" : "CA certificates";
  return {
    problem: `the CA changes, but mesosc can't find the deployed ${files}, which are required until all services have restarted`,
    first: `fetch them from the hosts with \`mesosc certs --recover\`, or copy the PEM files to \`${certificatePath(cluster, "previous")}\`; if mesosc didn't deploy those files, first roll them out with \`file(…)\``,
  };
}

const sameName: Blocker = {
  problem: "the old and the new CA have the same subject, so the servers can't trust both",
  first: "use a CA with a different subject, at least for one rotation in between",
};

/** A reinstalled host counts as new if the state file doesn't have it. */
function newMembers(nodes: readonly string[]): Blocker {
  return {
    problem: "a new member has a certificate from the new CA, which the other members don't trust yet",
    first: `roll out the new CA without ${formatList(nodes)} in the cluster file, and add the member in the next rollout`,
  };
}

function expiryAction({ change: { service, target } }: StoreChange): readonly ManualAction[] {
  if (!hasVoters(target.role)) return [];
  const text = `the deployed certificates have expired: run \`mesosc apply --set full_restart=${service.name}\``;
  return [{ service: service.name, text }];
}

function actions(
  { change, facts, addsTrust, problem }: RotatingStore,
  context: RotationContext,
  steps: readonly Step[],
): ManualAction[] {
  if (facts.outside === undefined) return [];
  // The rollout pauses after the phase that adds the new CA. If all services already trust it, that pause is over.
  const pause = addsTrust ? describePause(groupOf(change.service), steps) : "before you continue";
  const when = (problem === undefined ? pause : undefined) ?? "during the rollout";
  const text = `${when}, ${facts.outside.replaceAll("{directory}", () => context.cluster.certificates.directory)}`;
  return [{ service: change.service.name, text }];
}
