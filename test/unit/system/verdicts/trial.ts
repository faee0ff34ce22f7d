// Takes one edit through all earlier states and commands, and through the manual's job, and collects the disagreements.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { changeCodes } from "../../../../src/compiler/reporting.ts";
import type { Random } from "../../../helpers/oracle/random.ts";
import { runPullRequestJob } from "../../../helpers/pull-request-job.ts";
import type { Editor } from "../../surfaces/lsp/editor.ts";
import { Checkout, states, type Finding, type Observation } from "./checkout.ts";
import type { Edit, Files } from "./edits.ts";

export interface Context {
  /** An empty directory. */
  readonly folder: string;
  readonly editors: { readonly withSecrets: Editor; readonly withoutSecrets: Editor };
  readonly random: Random;
  /** Whether to go on after the first verdict, with `allow` comments and the undo. */
  readonly continues: boolean;
  readonly runsJob: boolean;
}

export type Property = "verdict" | "allow" | "undo" | "job";

export interface Trial {
  readonly edit: Edit;
  /** Those of the edit itself come first, and then those after each round of `allow` comments. */
  readonly rounds: (readonly Observation[])[];
  /** The cases that reached their assertions, such as "job: fails". */
  readonly covered: string[];
  readonly failures: { readonly property: Property; readonly problem: string }[];
}

const commit = "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm edit --allow-empty";

export async function runTrial(edit: Edit, context: Context): Promise<Trial> {
  const trial: Trial = { edit, rounds: [], covered: [], failures: [] };

  // 1. Record the cluster in all four ways, and edit it.
  const repository = new Checkout(join(context.folder, "repository"));
  repository.write({ ".gitignore": "out\nout.deployed\nsecrets\n", "mesosc.json": settingsWithout([]) });
  await replaceFiles(repository, {}, edit.before);
  await repository.deploy();
  await repository.succeed("compile cluster.mesos --format snapshot -o cluster.snap");
  repository.shell(`git init -q -b main --template=; ${commit}; git checkout -q -b edit`);
  await replaceFiles(repository, edit.before, edit.after, edit.newCa);

  // 2. Give each earlier state its own checkout. A pull request has no secrets, and no output directory either.
  const hasSecrets = mentions(edit, /secret\(|tls = true/);
  const checkouts = [
    ...states.map((state) => repository.copyWith(state, true)),
    ...(hasSecrets ? states.slice(1).map((state) => repository.copyWith(state, false)) : []),
  ];

  // 3. Compare the verdicts. While the edit has an error or a warning, add the comments that one of the commands asks for, and compare again.
  // The comment for `service-reassigned` can take a second one, for `way-unsafe`.
  let files = edit.after;
  for (;;) {
    const observations = await observeAll(checkouts, context);
    compareVerdicts(trial, observations);
    trial.rounds.push(observations);
    if (context.runsJob) await tryJob(trial, repository, observations, context);
    if (!context.continues && edit.next === undefined) return trial;
    const blocked = observations.filter((each) => each.result === "blocked" || hasWarning(each));
    if (blocked.length === 0) break;
    if (trial.rounds.length === 3) return fail(trial, "allow", "it stays blocked", blocked);
    files = withAllowComments(files, context.random.pick(blocked).findings);
    for (const checkout of [repository, ...checkouts]) checkout.write(files);
    // A warning doesn't stop a compile.
    for (const checkout of checkouts.filter(({ state }) => state === "last compile"))
      checkout.shell(`rm -rf out; cp -a '${repository.folder}/out' out`);
    // A command without secrets may have accepted the edit, and replaced the snapshot.
    for (const checkout of checkouts.filter(({ state }) => state === "snapshot"))
      checkout.write({ "cluster.snap": repository.read("cluster.snap") });
  }

  // 4. Merge the edit with its comments, and judge the next one.
  if (edit.next !== undefined) {
    const folder = join(context.folder, "next");
    const second = await runTrial({ ...edit.next(files), before: files }, { ...context, folder, continues: false });
    trial.failures.push(...second.failures);
    if (files !== edit.after) trial.covered.push(`after a consent: ${second.rounds[0]?.[0]?.result}`);
  }
  if (!context.continues) return trial;

  // 5. The last compile and the snapshot now have the edit. Undo it.
  for (const checkout of checkouts) {
    if (!checkout.hasSecrets || (checkout.state !== "last compile" && checkout.state !== "snapshot")) continue;
    await replaceFiles(checkout, files, edit.before);
    await tryUndo(trial, checkout, context);
  }
  return trial;
}

export function mentions({ before, after }: Edit, pattern: RegExp): boolean {
  return [before, after].flatMap((files) => Object.values(files)).some((source) => pattern.test(source));
}

async function replaceFiles(checkout: Checkout, before: Files, after: Files, newCa?: Edit["newCa"]): Promise<void> {
  checkout.remove(...Object.keys(before));
  checkout.write(after);
  if (after["cluster.mesos"]?.includes("tls = true") !== true) return;
  await checkout.succeed(`certs cluster.mesos${newCa === undefined ? "" : " --new-ca"}`);
  if (newCa !== "keys lost") return;
  const clusters = readdirSync(join(checkout.folder, "secrets/certs"));
  checkout.remove(...clusters.map((cluster) => `secrets/certs/${cluster}/previous`));
}

async function observeAll(checkouts: readonly Checkout[], { editors }: Context): Promise<readonly Observation[]> {
  const observations: Observation[] = [];
  for (const checkout of checkouts) {
    const editor = checkout.hasSecrets ? editors.withSecrets : editors.withoutSecrets;
    for (const command of checkout.commands) observations.push(await checkout.observe(command, editor));
  }
  return observations;
}

/** The plan from the state file, with all secrets, is the one that a rollout follows. */
export function referenceIn(observations: readonly Observation[]): Observation {
  const isReference = ({ checkout, command }: Observation): boolean =>
    checkout.state === "state file" && checkout.hasSecrets && command === "plan";
  return observations.find(isReference) as Observation;
}

function verdictOf({ findings, result }: Observation): string {
  const codes = new Set(findings.map(({ severity, code }) => `${severity}[${code}]`));
  return [result, ...[...codes].sort()].join(" ");
}

function compareVerdicts(trial: Trial, observations: readonly Observation[]): void {
  const reference = referenceIn(observations);
  const others = observations.filter((each) => verdictOf(each) !== verdictOf(reference));
  const skipped = others.filter((each) => isSkipped(each, reference, trial.edit));
  if (skipped.length > 0) trial.covered.push("verdict: skipped");
  const wrong = others.filter((each) => !skipped.includes(each));
  if (wrong.length > 0) fail(trial, "verdict", "the verdicts differ", [reference, ...wrong]);

  const { isBlocked } = trial.edit;
  if (trial.rounds.length === 0 && isBlocked !== undefined && isBlocked !== (reference.result === "blocked"))
    fail(trial, "verdict", `it should be ${isBlocked ? "blocked" : "accepted"}`, [reference]);
  const { isWarned } = trial.edit;
  if (trial.rounds.length === 0 && isWarned !== undefined && isWarned !== hasWarning(reference))
    fail(trial, "verdict", `it should have ${isWarned ? "a" : "no"} warning`, [reference]);
}

function hasWarning({ findings }: Observation): boolean {
  return findings.some(({ severity }) => severity === "warning");
}

/**
 * Without the values of secrets, a command may miss an error if it reports that they weren't compared. Only the last compile and the
 * state file have digests of the deployed values.
 */
function isSkipped(observation: Observation, reference: Observation, edit: Edit): boolean {
  const { checkout, findings, result, output } = observation;
  if (checkout.hasSecrets && (checkout.state === "last compile" || checkout.state === "state file")) return false;
  const errors = findings.filter(({ severity }) => severity === "error");
  const isSubset = errors.every(({ code }) => verdictOf(reference).includes(`error[${code}]`));
  const isConsistent = result === (errors.length > 0 ? "blocked" : "accepted");
  // Whether a rollout can fall back on the deployed keys depends on the checkout's files, and not on the edit.
  const isAboutKeys = ({ text }: Finding): boolean => text.includes("`mesosc certs --recover`");
  const allErrors = [...errors, ...reference.findings.filter(({ severity }) => severity === "error")];
  if (allErrors.length > 0 && allErrors.every(isAboutKeys) && (!checkout.hasSecrets || errors.length === 0))
    return isConsistent && (edit.newCa === "keys lost" || checkout.state === "state file");
  const isReported = /\[comparison-skipped\]|^Not compared, because/m.test(output);
  return reference.result === "blocked" && isSubset && isConsistent && isReported;
}

/** Does what the notes say: "add `# mesosc: allow CODE REASON` above this line". */
function withAllowComments(files: Files, findings: readonly Finding[]): Files {
  const commentsAt = (name: string, number: number): readonly string[] =>
    findings
      .filter(({ file, line }) => file === name && line === number)
      .flatMap(({ text }) => /add `(# mesosc: allow \S+ REASON)` above this line/.exec(text)?.[1] ?? []);
  const annotate = (name: string, source: string): string =>
    source
      .split("\n")
      .flatMap((line, index) => [...new Set(commentsAt(name, index + 1)), line])
      .join("\n");
  return Object.fromEntries(Object.entries(files).map(([name, source]) => [name, annotate(name, source)]));
}

/** If a command rejects the original cluster, the command line in its message must be all that it takes. */
async function tryUndo(trial: Trial, checkout: Checkout, { editors, random }: Context): Promise<void> {
  const command = random.pick(checkout.commands);
  const rejected = await checkout.observe(command, editors.withSecrets);
  if (rejected.result === "accepted") return;
  const [, advice] =
    /(?:that version|the last compile) was never deployed, run `mesosc ([^`]+)`$/m.exec(rejected.output) ?? [];
  if (advice === undefined) return void fail(trial, "undo", "no command is suggested", [rejected]);
  const { exitCode, messages } = await checkout.run(advice);
  const repeated = await checkout.observe(command, editors.withSecrets);
  if (exitCode !== 0 || verdictOf(repeated) !== "accepted")
    fail(trial, "undo", `\`mesosc ${advice}\` isn't enough:\n${messages}`, [repeated]);
  trial.covered.push(`undo: ${checkout.state}`);
}

/** Proposes the edit as its author would, who either updates the snapshot or, if that is refused, may force the update. */
async function tryJob(
  trial: Trial,
  repository: Checkout,
  observations: readonly Observation[],
  { random }: Context,
): Promise<void> {
  const proposal = repository.copyWith("revision", false);
  await proposal.succeed("fmt .");
  await turnOffWarnings(proposal);
  proposal.write({ "cluster.snap": repository.read("cluster.snap") });
  await proposal.run(`compile cluster.mesos -o cluster.snap${random.chance(50) ? " --undeployed" : ""}`);
  proposal.shell(commit);

  const system = random.pick(["github", "gitlab"] as const);
  const { passed, log, comments } = await runPullRequestJob(proposal.folder, {
    system,
    clusterFiles: ["cluster.mesos"],
  });
  // `compareVerdicts` has compared this plan with the one that a rollout follows.
  const plan = observations.findLast(({ checkout }) => checkout.state === "revision") as Observation;
  const isBlocked = plan.result === "blocked";
  if (
    passed === (isBlocked || hasWarning(plan)) ||
    comments.length !== 1 ||
    comments.join().includes("### Blocked") !== isBlocked
  )
    fail(trial, "job", `the job ${passed ? "passes" : "fails"} with ${comments.length} comments:\n${log}`, [plan]);
  trial.covered.push(`job: ${passed ? "passes" : "fails"}`);
}

/** A base isn't deployed, so it is excluded. */
function settingsWithout(codes: readonly string[]): string {
  const severities = Object.fromEntries(codes.map((code) => [code, "off"]));
  return JSON.stringify({ severities, exclude: ["base.mesos"] });
}

/** The job uses `--strict`, and most generated clusters have warnings of their own. */
async function turnOffWarnings(checkout: Checkout): Promise<void> {
  const { diagnostics } = JSON.parse((await checkout.run("check --format json .")).results) as DiagnosticsJson;
  const codes = diagnostics.filter(({ severity }) => severity === "warning").map(({ code }) => code);
  const own = codes.filter((code) => !changeCodes.includes(code) && code !== "allow-unused");
  checkout.write({ "mesosc.json": settingsWithout(own) });
}

function fail(trial: Trial, property: Property, problem: string, observations: readonly Observation[]): Trial {
  const { name, before, after } = trial.edit;
  const verdicts = observations.map((each) => `${each.command}, ${each.checkout.name}: ${verdictOf(each)}`);
  const outputs = new Map(observations.toReversed().map((each) => [verdictOf(each), each.output]));
  const quote = (title: string, files: Files): readonly string[] =>
    Object.entries(files).map(([file, source]) => `# ${title}: ${file}\n${source}`);
  const parts = [`${name}: ${problem}`, verdicts.join("\n"), ...outputs.values()];
  trial.failures.push({
    property,
    problem: [...parts, ...quote("before", before), ...quote("after", after)].join("\n\n"),
  });
  return trial;
}
