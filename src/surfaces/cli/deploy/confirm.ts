// Obtains the operator's confirmation of a plan, and the consents that it requires.
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { PlanEvent } from "../../../operations/deploy/apply-json.ts";
import { printPlanEvent } from "../../../operations/deploy/print-plan-event.ts";
import type { Consent } from "../../../operations/deploy/protocol.ts";
import { repeated, type Flags } from "../flags.ts";
import { terminalWidth, unknownName, type CliContext } from "../../../compiler/cli-context.ts";
import { answersYes, type Refusal } from "../../../operations/rollout/deployment.ts";
import type { Variables } from "../../../operations/rollout/variables.ts";

const questions: Readonly<Record<Exclude<Consent["kind"], "data-loss">, string>> = {
  downtime: "Accept the downtime?",
  revert: "Revert that change?",
};

export function allowedConsents(flags: Flags): readonly string[] {
  const kinds = Object.keys(questions);
  const given = listIn(flags, "allow");
  const unknown = given.find((each) => !kinds.includes(each));
  if (unknown === undefined) return given;
  throw unknownName(
    `--allow ${escapeControls(unknown)}: unknown consent`,
    unknown,
    kinds,
    `use one of ${kinds.join(", ")}`,
  );
}

function listIn(flags: Flags, name: string): readonly string[] {
  return repeated(flags, name).flatMap((each) => each.split(","));
}

/** The reverse doesn't hold: `unsafe` also overrides blockers that protect data and tasks, which `--allow downtime` must not. */
export function impliedConsents({ unsafe, revert }: Variables): readonly string[] {
  return [...(unsafe === "true" ? ["downtime"] : []), ...(revert === "true" ? ["revert"] : [])];
}

/** The consents that the flags don't give. */
export function missingConsents(
  consents: readonly Consent[],
  allowed: readonly string[],
  flags: Flags,
): readonly Consent[] {
  const confirmed = listIn(flags, "confirm");
  return consents.filter(({ kind, name }) =>
    kind === "data-loss" ? name !== undefined && !confirmed.includes(name) : !allowed.includes(kind),
  );
}

/** The flags that give these consents. */
export function consentWords(consents: readonly Consent[]): readonly string[] {
  return [
    ...kindsOf(consents).flatMap((kind) => ["--allow", kind]),
    ...namesOf(consents).flatMap((name) => ["--confirm", name]),
  ];
}

function kindsOf(consents: readonly Consent[]): readonly (keyof typeof questions)[] {
  return [...new Set(consents.flatMap(({ kind }) => (kind === "data-loss" ? [] : kind)))];
}

function namesOf(consents: readonly Consent[]): readonly string[] {
  return [...new Set(consents.flatMap(({ name }) => name ?? []))];
}

/** The last question consists of `action` and the cluster's name. */
export async function confirm(
  plan: PlanEvent,
  action: string,
  allowed: readonly string[],
  flags: Flags,
  { ask, stderr }: CliContext,
): Promise<Refusal | undefined> {
  const consents = missingConsents(plan.consents, allowed, flags);
  const [missing, names] = [kindsOf(consents), namesOf(consents)];
  if (flags["yes"] === true) {
    const risks = [...missing, ...names.map((name) => `the possible loss of the data of ${name}`)];
    const reason = `--yes doesn't cover ${formatList(risks)}`;
    return risks.length === 0 ? undefined : { reason, exitCode: 1, lacksFlags: true };
  }
  if (ask === undefined)
    return { reason: "the plan requires confirmation, and there is no terminal", exitCode: 2, lacksFlags: true };
  if (flags["format"] === "json") stderr.write(printPlanEvent(plan, stderr.palette, terminalWidth(stderr)));
  for (const name of names) {
    const answer = (await ask(`To abandon the data of ${escapeControls(name)}, type its name: `)).trim();
    if (answer !== name) return { reason: `the name is ${name}, not "${escapeControls(answer)}"`, exitCode: 1 };
  }
  for (const question of [...missing.map((kind) => questions[kind]), `${action} cluster ${plan.cluster}?`])
    if (!(await answersYes(ask, question))) return { reason: "the plan wasn't confirmed", exitCode: 1 };
  stderr.write("\n");
  return undefined;
}
