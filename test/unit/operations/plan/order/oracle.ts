// An exhaustive search for a safe order. It takes the phases of each role from the plan, but shares no other code with the
// planner: it writes a cluster file for each intermediate state, with the real former secrets, and runs the checks on that.
import { compareVersions } from "../../../../../src/compiler/catalog/version.ts";
import { checks } from "../../../../../src/compiler/checks/checks.ts";
import type { Plan } from "../../../../../src/operations/plan/plan.ts";
import type { Phase } from "../../../../../src/operations/plan/strategy/phase.ts";
import { memoizeText } from "../../../../../src/support/memoize.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { clusterFile, roles, secrets, type Change, type Configuration, type Settings } from "./changes.ts";

/** For each of `roles`, the number of stages that it has completed. */
type State = readonly number[];

const betweenRoles = new Set(checks.filter((check) => check.appliesDuringRollout).map(({ code }) => code));

const passesChecks = memoizeText((text) => {
  const { cluster, diagnostics } = analysisOf(text, { environment: secrets });
  if (cluster === undefined) throw new Error(`invalid intermediate cluster file:\n${text}`);
  return !diagnostics.some(({ code }) => betweenRoles.has(code.code));
});

export class Oracle {
  readonly #change: Change;
  readonly #plan: Plan;
  /** For each role, its settings at the start and after each stage. */
  readonly #stages: readonly (readonly (Settings | null)[])[];

  constructor(change: Change, plan: Plan) {
    this.#change = change;
    this.#plan = plan;
    this.#stages = roles.map((role) => {
      const [{ [role]: before = {} }, { [role]: after = {} }] = [change.before, change.after];
      const strategy = [...plan.strategies].find(([group]) => group.startsWith(`${role} `))?.[1];
      if (strategy === undefined) return [after];
      return [before, ...strategy.phases.map((phase) => settingsDuring(phase, before, after)), after];
    });
  }

  hasSafeOrder(): boolean {
    const failed = new Set<string>();
    const canFinish = (state: State): boolean => {
      if (failed.has(state.join()) || !this.#isSafe(state)) return false;
      const unfinished = [...state.keys()].filter((role) => state[role] !== this.#lastStage(role));
      if (unfinished.length === 0) return true;
      if (unfinished.some((role) => canFinish(state.with(role, (state[role] ?? 0) + 1)))) return true;
      failed.add(state.join());
      return false;
    };
    return canFinish(roles.map(() => 0));
  }

  /** Whether the plan's steps pass only through safe states, keep the order of each role's stages, and finish the change. */
  acceptsSteps(): boolean {
    let state: State = roles.map(() => 0);
    for (const { action, group, phase } of this.#plan.steps) {
      if (action === "pause") continue;
      const role = roles.findIndex((name) => group.startsWith(`${name} `));
      const phases = this.#plan.strategies.get(group)?.phases ?? [];
      const stage = phase === undefined ? phases.length + 1 : phases.indexOf(phase) + 1;
      if (stage < (state[role] ?? 0)) return false;
      state = state.with(role, stage);
      if (!this.#isSafe(state)) return false;
    }
    return state.every((stage, role) => stage === this.#lastStage(role));
  }

  #lastStage(role: number): number {
    return (this.#stages[role]?.length ?? 0) - 1;
  }

  #isSafe(state: State): boolean {
    const now: Configuration = Object.fromEntries(
      roles.map((role, index) => [role, this.#stages[index]?.[state[index] ?? 0]]),
    );
    if (upgradesOutOfOrder(this.#change, now) || dependsOnDigest(this.#change, now)) return false;
    return passesChecks(clusterFile(now));
  }
}

function settingsDuring({ facts, settings }: Phase, before: Settings | null, after: Settings | null): Settings {
  const patterns = facts.flatMap(({ keeps = [] }) => keeps).map((each) => new RegExp(`^${each.replace("*", ".*")}$`));
  const isKept = ([name]: readonly [string, string]): boolean => patterns.some((pattern) => pattern.test(name));
  const own = [
    ...Object.entries(after ?? {}).filter((each) => !isKept(each)),
    ...Object.entries(before ?? {}).filter(isKept),
  ];
  return { ...Object.fromEntries(own), ...settings };
}

/** Masters are upgraded before agents. Marathon 1.4 and 1.7 require a newer library, which is in the agents' package. */
function upgradesOutOfOrder({ before, after }: Change, now: Configuration): boolean {
  const isOlder = (left = "0", right = "0"): boolean => compareVersions(left, right) < 0;
  const [masters, agents, marathon] = [now.masters?.["version"], now.agents?.["version"], now.marathon?.["version"]];
  if (!isOlder(before.masters?.["version"], after.masters?.["version"])) return false;
  const library = isOlder(marathon, "1.4.0") ? "0.28.3" : isOlder(marathon, "1.7.0") ? "1.1.0" : "1.5.0";
  return isOlder(masters, agents) || isOlder(agents, library);
}

/** The state file has only digests of the masters' `credentials` and `acls`, so no plan may rely on their contents. */
function dependsOnDigest({ before, after }: Change, now: Configuration): boolean {
  const hasFormer = (option: string): boolean => {
    const former = before.masters?.[option];
    return former !== undefined && former !== after.masters?.[option] && former === now.masters?.[option];
  };
  const anyClient = (options: RegExp, counts: "set" | "changed"): boolean =>
    (["agents", "marathon", "chronos"] as const).some((role) => {
      const [former, current] = [before[role], now[role]];
      if (former === null && counts === "changed") return current !== null;
      const names = Object.keys({ ...(counts === "changed" ? former : {}), ...current });
      return names.some((name) => options.test(name) && former?.[name] !== current?.[name]);
    });
  return (
    (hasFormer("credentials") && anyClient(/^credential|^mesos_authentication/, "set")) ||
    (hasFormer("acls") && anyClient(/^credential|^mesos_authentication|^mesos_role/, "changed"))
  );
}
