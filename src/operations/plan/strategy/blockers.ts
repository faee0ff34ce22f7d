// Finds blockers: changes to a group for which no order of steps is safe.
import type { TransitionRule } from "../../../compiler/catalog/option.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { storeFiles } from "../../../compiler/record/tls-stores.ts";
import { Secret, SecretDigest } from "../../../support/secret.ts";
import { copiesState, voterChange, affectedWeights } from "./membership.ts";
import { isDemoted, isPromoted } from "../changes/observers.ts";
import { settingsIn, type InterimSetting, type Phase } from "./phase.ts";
import type { PlannedChange } from "../changes/planned-change.ts";

export interface Blocker {
  readonly problem: string;
  /** The manual action that is required before the change. */
  readonly first: string;
}

/** `changes` are those of one group, and `voters` vote after them. */
export function blockersFor(
  changes: readonly PlannedChange[],
  rules: readonly TransitionRule[],
  voters: readonly string[],
  phases: readonly Phase[],
): readonly Blocker[] {
  return [
    ...fromRules(rules),
    ...tooFewRemain(changes, voters, phases),
    ...twoMajorities(changes),
    ...removedSecrets(changes, phases),
  ];
}

function* fromRules(rules: readonly TransitionRule[]): Iterable<Blocker> {
  for (const { problem = "", first } of rules) if (first !== undefined) yield { problem, first };
}

/**
 * As long as a majority is healthy, the remaining voters receive all data. One more voter can then stop, which leaves no leader
 * until the others have restarted. Stopping more than that would be indistinguishable from a failure.
 */
function* tooFewRemain(
  changes: readonly PlannedChange[],
  voters: readonly string[],
  phases: readonly Phase[],
): Iterable<Blocker> {
  const { staying, leaving } = voterChange(changes, voters);
  if (staying.length === 1 && leaving.length === 0 && copiesState(changes)) return;
  let before: readonly string[] = [...staying, ...leaving];
  for (const after of [...phases.map((phase) => phase.voters ?? voters), voters]) {
    const gone = before.filter((node) => !after.includes(node));
    const left = before.length - gone.length;
    const missing = Math.max(1, majority(before.length) - 1) - left;
    if (before.length > 0 && missing > 0) {
      yield {
        problem: `${left === 0 ? "none" : `only ${String(left)}`} of the ${String(before.length)} voters that have the data would remain`,
        first: keepAdvice(changes, voters, gone, missing),
      };
      return;
    }
    before = after;
  }
}

/** Describes an intermediate cluster file that keeps at least `missing` of the voters in `gone`, and that `check` accepts. */
function keepAdvice(
  changes: readonly PlannedChange[],
  voters: readonly string[],
  gone: readonly string[],
  missing: number,
): string {
  const isEven = (more: number): boolean => (voters.length + more) % 2 === 0;
  const kept = gone.slice(0, isEven(missing) ? missing + 1 : missing);
  const keepsDemoted = changes.some((change) => kept.includes(change.node) && isDemoted(change, voters));
  const place = keepsDemoted ? "among the voters" : "in the cluster file";
  const keep = `keep ${formatList(kept)} ${place} for one more rollout`;
  if (!isEven(kept.length)) return keep;
  // There is no other old voter to keep, so one of the new voters has to wait.
  const last = changes.findLast(({ node }) => voters.includes(node) && !kept.includes(node));
  if (last !== undefined && voters.length > 1)
    return `${keep}, and ${isPromoted(last, voters) ? "promote" : "add"} ${last.node} only in the rollout after that`;
  return `${keep}, ${allowEvenAdvice(changes[0]?.target.role === "ensemble" ? "ensemble" : "masters")}`;
}

/** For an intermediate cluster file that can't avoid an even number of voters. */
export function allowEvenAdvice(role: "ensemble" | "masters"): string {
  return `with the comment \`# mesosc: allow ${role}-even for one rollout\` above the role`;
}

function* twoMajorities(changes: readonly PlannedChange[]): Iterable<Blocker> {
  const weights = affectedWeights(changes).map((name) => `\`${name}\``);
  // A new ensemble has no old servers, and a removed one has no new servers.
  const isWhole = ["added", "removed"].some((each) => changes.every(({ kind }) => kind === each));
  if (weights.length === 0 || isWhole) return;
  yield {
    problem: `with ${formatList(weights)}, the old and the new servers can each form a majority`,
    first: "stop all clients that write to the ensemble before the rollout",
  };
}

/**
 * A phase can't keep a removed secret, because the state file has only its digest. That also decides the verdict if a revision or a
 * snapshot has the secret or its mask. Keys and certificates are looked up by `withDeployedFiles`.
 */
function removedSecrets(changes: readonly PlannedChange[], phases: readonly Phase[]): readonly Blocker[] {
  const unavailable = (phase: Phase, change: PlannedChange): readonly InterimSetting[] =>
    settingsIn(phase, change).filter(
      ({ name, value }) =>
        value instanceof SecretDigest || (value instanceof Secret && !storeFiles(change.target).has(name)),
    );
  const settings = phases.flatMap((phase) => changes.flatMap((change) => unavailable(phase, change)));
  const names = new Set(settings.map(({ name }) => name));
  const facts = phases.flatMap((phase) => phase.facts);
  return [...names].map((name) => {
    const first = facts.find(({ keeps }) => keeps?.includes(name))?.beforeRemoval;
    if (first !== undefined)
      return { problem: "the servers need their deployed credentials until all of them have restarted", first };
    const isIssued = changes.some(({ previous, target }) => previous?.ca !== undefined && storeFiles(target).has(name));
    return {
      problem: `${name} was removed from the cluster file, but is required until all servers have restarted`,
      first: isIssued
        ? "keep the certificates and their `directory` setting until TLS is off; if the keys are lost, run `mesosc certs --recover` while the cluster file still has `tls = true`"
        : "keep it for one more rollout",
    };
  });
}
