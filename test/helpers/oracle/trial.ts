// Runs mesosc on one generated cluster, on edits of it and on a second cluster, and passes the generated files to the reader.
import { isDeepStrictEqual } from "node:util";
import { analyze, type Analysis } from "../../../src/compiler/analysis.ts";
import type { History } from "../../../src/compiler/checks/history.ts";
import { compareClusters } from "../../../src/compiler/checks/inherited/compare-clusters.ts";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { messageOf } from "../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../src/compiler/generate/tree.ts";
import type { CheckedCluster } from "../../../src/compiler/model/cluster.ts";
import { comparingWith } from "../../../src/operations/plan/verdict.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { noSettings, type Settings } from "../../../src/compiler/settings/settings.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf } from "../analyze.ts";
import { editCluster } from "./edits.ts";
import { overrideTwoWays } from "./equivalent.ts";
import { generateCluster } from "./generate.ts";
import { harmlessEdits, prepareFor } from "./harmless-edits.ts";
import {
  checkEdit,
  checkFrameworks,
  checkServices,
  findSharedElections,
  type AnnouncedMove,
  type Deployment,
} from "./invariants.ts";
import { makeMistake } from "./mistakes.ts";
import { activeRoles, addressOf, ensemblesOf, hostsOf, nameOf, statefulFrameworks, type Cluster } from "./model.ts";
import { generateAlternative, generateNeighbor } from "./pairs.ts";
import { printCluster } from "./print.ts";
import type { Loss } from "../../../src/compiler/checks/changes/state-moved.ts";
import { Random } from "./random.ts";
import { readServices } from "./read.ts";
import { roleTitle } from "../../../src/compiler/model/role-title.ts";

/**
 * Spare nodes, literal values that a base passes on, M3s without Docker, and gaps in the servers' names are reported. Without these codes, more clusters reach
 * the assertions.
 */
const settings: Settings = {
  ...noSettings,
  severities: new Map(
    ["unused-declaration", "value-inherited", "cluster-overlap", "requirement-unmet", "myid-positional"].map((code) => [
      code,
      "off",
    ]),
  ),
};

export type Step =
  | "override"
  | "cluster"
  | "edit"
  | "remaining framework"
  | "harmless edit"
  | "undone edit"
  | "shared election"
  | "separate elections"
  | "alternative file";

/** Each failure has a description, the seed and the cluster files. */
export interface Trial {
  readonly seed: string;
  /** The steps that reached their assertions. Edits and second clusters are tried only with an accepted cluster. */
  readonly checked: Step[];
  /** The daemons with their packagings, and the init system, of an accepted cluster. Also the harmless edit, if it was checked. */
  readonly covered: string[];
  /** mesosc accepted something dangerous. */
  readonly violations: string[];
  /** mesosc rejected something harmless. */
  readonly falseAlarms: string[];
  readonly asymmetries: string[];
}

/** A cluster that mesosc compiled without an error or a warning. */
interface Accepted extends Deployment {
  readonly analysis: Analysis;
}

const targetNames: Readonly<Record<string, string>> = {
  ensemble: "zookeeper",
  masters: "mesos-master",
  agents: "mesos-agent",
};

export function runTrial(seed: string): Trial {
  const random = new Random(seed);
  const trial: Trial = { seed, checked: [], covered: [], violations: [], falseAlarms: [], asymmetries: [] };

  const cluster = generateCluster(random);
  const [harmlessName, harmlessEdit] = random.pick(Object.entries(harmlessEdits));
  const harmlessTag = prepareFor(harmlessEdit, cluster, random);
  if (random.chance(30)) makeMistake(cluster, random);

  // 1. Put an override on one node, and then on an equivalent one.
  const pair = random.chance(50) ? overrideTwoWays(cluster, random) : undefined;
  if (pair !== undefined) {
    const [from, to] = pair.map((each) => listCodes(analyzeCluster(each).diagnostics));
    if (from !== to)
      trial.asymmetries.push(describe(trial, `moving an override changed [${from}] to [${to}]`, ...pair));
    trial.checked.push("override");
  }

  // 2. Compile the cluster.
  const original = readIfAccepted(cluster, analyzeCluster(cluster));
  if (original === undefined) return trial;
  const [violation] = checkServices(original.services, cluster.externals);
  if (violation !== undefined) trial.violations.push(describe(trial, violation, cluster));
  trial.checked.push("cluster");
  trial.covered.push(`${cluster.stack.cluster["init"]}`);
  for (const role of activeRoles(cluster))
    trial.covered.push(`${targetNames[role.kind] ?? role.kind} ${role.settings["packaging"] ?? "by default"}`);

  // 3. Make any edit, and compile again with the earlier state.
  tryEdit(trial, original, random);

  // 4. Make a harmless edit.
  const edited = structuredClone(cluster);
  for (const role of edited.roles.filter(({ tag }) => tag === harmlessTag)) harmlessEdit.make(edited, role, random);
  if (!isDeepStrictEqual(edited, cluster)) tryHarmlessEdit(trial, original, edited, harmlessName);

  // 5. Check it together with a second cluster. A name without an address may resolve differently for each cluster.
  if (cluster.pools.some(({ addressStyle }) => addressStyle === "name")) return trial;
  if (random.chance(50)) tryNeighbor(trial, original, generateNeighbor(cluster, random));
  else if (random.chance(25)) tryAlternative(trial, original, generateAlternative(cluster, random));
  return trial;
}

function tryEdit(trial: Trial, original: Accepted, random: Random): void {
  const { cluster, names } = editCluster(original.cluster, random);
  const edit = `the edit "${names.join(", ")}"`;
  const analysis = analyzeCluster(cluster, original.analysis);
  const report = (command: string, [violation]: Iterable<string>): void => {
    if (violation !== undefined)
      trial.violations.push(
        describe(trial, `${violation}, in \`${command}\` after ${edit}`, original.cluster, cluster),
      );
  };
  const tags = activeRoles(original.cluster, ...statefulFrameworks).map(({ tag }) => tag);
  const hasFramework = activeRoles(cluster).some(({ tag }) => tags.includes(tag));

  const after = readIfAccepted(cluster, analysis);
  if (after !== undefined) {
    const violations = [
      ...checkEdit(original.services, after.services, announcedMoves(analysis, cluster)),
      ...checkFrameworks(original, after),
      ...checkServices(after.services, cluster.externals),
    ];
    report("compile", violations);
    trial.checked.push("edit");
    if (hasFramework) trial.checked.push("remaining framework");
    if (violations.length === 0 && random.chance(50)) tryUndo(trial, original, cluster, analysis, edit);
  } else if (hasFramework && analysis.checked !== undefined) {
    // `check` accepts more changes than `compile`, but never the loss of a framework's state.
    const checked = readIfAccepted(cluster, check(analysis, original.analysis));
    if (checked !== undefined) report("check", checkFrameworks(original, checked));
  }
}

/** A notice counts for the role and the nodes that its message names. */
export function announcedMoves({ diagnostics, cluster: linked }: Analysis, cluster: Cluster): readonly AnnouncedMove[] {
  const addresses = addressesOf(cluster);
  return diagnostics.flatMap((notice) => {
    if (notice.code.code !== "state-moved") return [];
    const { option, nodes = [] } = notice.data as Loss;
    const roles = linked?.roles.filter((role) => messageOf(notice).includes(` of ${roleTitle(role)} on `)) ?? [];
    const members = roles.flatMap((role) => role.members).filter(({ node }) => nodes.includes(node.name));
    return members.map(({ node, environment }) => ({
      tag: reveal(environment.find(({ name }) => name === "ROLE_TAG")?.text ?? ""),
      host: addresses.get(node.name) ?? node.name,
      option,
    }));
  });
}

function addressesOf(cluster: Cluster): ReadonlyMap<string, string> {
  return new Map(cluster.pools.flatMap(hostsOf).map((host) => [nameOf(cluster, host), addressOf(cluster, host)]));
}

/** A rollout makes these edits safely, but another tool might not, or they abandon data on purpose. */
const intendedFindings: Readonly<Record<string, readonly string[]>> = {
  "add or remove an agent": ["nodes-removed"],
  "remove agents or a framework": ["nodes-removed", "data-abandoned"],
  "let a second Marathon take over the hosts of a retired one": ["data-abandoned", "order-required"],
  "move the data directory of servers or masters": ["state-moved"],
};

function tryHarmlessEdit(trial: Trial, original: Accepted, edited: Cluster, name: string): void {
  const analysis = analyzeCluster(edited);
  if (failuresIn(analysis.diagnostics).length > 0) return;
  const edit = `the harmless edit "${name}"`;
  const failures = failuresIn(check(analysis, original.analysis).diagnostics).filter(
    ({ code }) => intendedFindings[name]?.includes(code.code) !== true,
  );
  if (failures.length > 0)
    trial.falseAlarms.push(describe(trial, `${summarize(failures)}, after ${edit}`, original.cluster, edited));
  trial.checked.push("harmless edit");
  trial.covered.push(name);
  // One undone edit for each cluster keeps the test fast.
  if (!trial.checked.includes("undone edit")) tryUndo(trial, original, edited, analysis, edit, intendedFindings[name]);
}

/** Checks the original cluster while the output directory has the edited one. */
function tryUndo(
  trial: Trial,
  original: Accepted,
  edited: Cluster,
  compiled: Analysis,
  edit: string,
  intended: readonly string[] = [],
): void {
  // The way back to ZooKeeper 3.4 loses znodes, so it has to be blocked.
  if (leavesVersion34(original.analysis, compiled)) return;
  // Undoing an addition is a removal.
  const expected = new Set([...intended, ...findingsOfRemoval(edited, original.cluster)]);
  const failures = failuresIn(check(original.analysis, compiled).diagnostics).filter(
    ({ code }) => !expected.has(code.code),
  );
  if (failures.length > 0)
    trial.falseAlarms.push(describe(trial, `${summarize(failures)}, after undoing ${edit}`, edited, original.cluster));
  trial.checked.push("undone edit");
}

function findingsOfRemoval(before: Cluster, after: Cluster): readonly string[] {
  return activeRoles(before).flatMap(({ tag, hosts, observers }) => {
    const role = activeRoles(after).find((each) => each.tag === tag);
    if (role === undefined) return ["data-abandoned", "nodes-removed"];
    return role.hosts.length + role.observers.length < hosts.length + observers.length ? ["nodes-removed"] : [];
  });
}

/** Whether an ensemble that remains is upgraded from ZooKeeper 3.4. */
function leavesVersion34(before: Analysis, after: Analysis): boolean {
  const namesIn = ({ cluster }: Analysis, isOld: boolean): Set<string> =>
    new Set(
      cluster?.ensembles
        .filter(({ members }) => members.some(({ release }) => release.startsWith("3.4.") === isOld))
        .map(({ name }) => name),
    );
  return !namesIn(before, true).isDisjointFrom(namesIn(after, false));
}

function tryNeighbor(trial: Trial, original: Accepted, cluster: Cluster): void {
  const neighbor = readIfAccepted(cluster, analyzeCluster(cluster));
  if (neighbor === undefined) return;
  // A list that lacks some servers of the first cluster's ensemble deserves its warning.
  const isPartial = cluster.externals.some(({ servers }) =>
    ensemblesOf(original.cluster).some(
      (each) => new Set(servers).size < each.servers.length && servers.every((server) => each.servers.includes(server)),
    ),
  );
  const failures = failuresIn(compareClusters([original.analysis, neighbor.analysis])).filter(
    ({ code }) => !isPartial || code.code !== "ensemble-outdated",
  );
  const { shared, nested } = findSharedElections(original, neighbor);
  if (shared.length > 0) {
    if (failures.length === 0)
      trial.violations.push(describe(trial, `two clusters share an election: ${shared[0]}`, original.cluster, cluster));
    trial.checked.push("shared election");
  } else if (!nested) {
    if (failures.length > 0)
      trial.falseAlarms.push(
        describe(trial, `${summarize(failures)}, for separate elections`, original.cluster, cluster),
      );
    trial.checked.push("separate elections");
  }
}

function tryAlternative(trial: Trial, original: Accepted, cluster: Cluster): void {
  const analysis = analyzeCluster(cluster);
  if (analysis.checked === undefined) return;
  // Clusters with different names must not use the same ports of a host.
  const failures = failuresIn(compareClusters([original.analysis, analysis])).filter(
    ({ code }) => code.code !== "port-shared" || cluster.name === original.cluster.name,
  );
  if (failures.length > 0)
    trial.falseAlarms.push(describe(trial, `${summarize(failures)}, for the same hosts`, original.cluster, cluster));
  trial.checked.push("alternative file");
}

/** Analyzes as `compile` does. */
export function analyzeCluster(cluster: Cluster, previous?: Analysis): Analysis {
  const { files, jsonFiles, definitions } = printCluster(cluster);
  return analysisOf(files, {
    settings,
    environment: { PASSWORD: "long-enough-password" },
    definitions,
    otherFiles: jsonFiles,
    previousRecord: previous?.checked && recordOf(previous.checked),
  });
}

/** Analyzes the same files as `check` does after a compile of `earlier`. It omits `-D`, which would turn off the comparison. */
function check({ input }: Analysis, earlier: Analysis): Analysis {
  const host = { ...input.host, definitions: new Map() };
  return analyze({ ...input, host, comparison: earlier.checked && comparingWith([historyOf(earlier.checked)]) });
}

/** The default output directory after a compile. */
function historyOf(cluster: CheckedCluster): History {
  return { owner: cluster.name, record: recordOf(cluster), use: "guessed" };
}

/** The diagnostics that fail `--strict`. */
export function failuresIn(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ code }) => code.severity === "error" || code.severity === "warning");
}

function listCodes(diagnostics: readonly Diagnostic[]): string {
  return [...new Set(diagnostics.map(({ code }) => code.code))].sort().join(", ");
}

function summarize(failures: readonly Diagnostic[]): string {
  return `\`check --strict\` fails with [${listCodes(failures)}]: ${failures.map(messageOf).join("; ")}`;
}

export function describe({ seed }: Pick<Trial, "seed">, problem: string, ...clusters: readonly Cluster[]): string {
  return [`${problem} (seed ${seed})`, ...clusters.map(quote)].join("\n\n");
}

/** Undefined if mesosc reports an error or a warning. */
function readIfAccepted(cluster: Cluster, analysis: Analysis): Accepted | undefined {
  const { checked, diagnostics } = analysis;
  if (checked === undefined || failuresIn(diagnostics).length > 0) return undefined;
  return { ...readDeployment(cluster, [...generate(checked).nodes()]), analysis };
}

export function readDeployment(cluster: Cluster, trees: readonly NodeTree[]): Deployment {
  const addresses = addressesOf(cluster);
  const services = trees.flatMap(({ node, files }) => {
    const contents = new Map(files.map(({ path, kind, content }) => [path, { kind, content: reveal(content) }]));
    return readServices(addresses.get(node) ?? node, contents);
  });

  // A service that the reader overlooked would pass every assertion.
  const found = services.map(({ tag, host }) => `${tag} on ${host}`);
  const declared = activeRoles(cluster).flatMap(({ tag, hosts, observers }) =>
    [...hosts, ...observers].map((host) => `${tag} on ${addressOf(cluster, host)}`),
  );
  if (found.sort().join() !== [...new Set(declared)].sort().join())
    throw new Error(`the generated files have only ${found.join(", ")}\n\n${quote(cluster)}`);
  return { cluster, services };
}

function quote(cluster: Cluster): string {
  const { files, jsonFiles } = printCluster(cluster);
  return Object.entries({ ...files, "hosts.json": jsonFiles["hosts.json"] })
    .map(([name, source]) => `# file: ${name}\n${source}`)
    .join("\n");
}
