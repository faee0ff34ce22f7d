// Runs mesosc on one generated cluster whose nodes come from JSON, on its handwritten equivalent, and on a change to the data.
import { isDeepStrictEqual } from "node:util";
import type { Analysis } from "../../../src/compiler/analysis.ts";
import { nodeEntry } from "../../../src/compiler/emit/manifest.ts";
import { printSnapshot } from "../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../src/compiler/generate/tree.ts";
import type { CheckedCluster } from "../../../src/compiler/model/cluster.ts";
import { comparesStates } from "../../../src/compiler/reporting.ts";
import { memoize } from "../../../src/support/memoize.ts";
import { reveal } from "../../../src/support/secret.ts";
import { dataChanges, expectedIds, handwritten, moveToData, sortMembers } from "./data-form.ts";
import { generateCluster } from "./generate.ts";
import { checkEdit, checkFrameworks, checkServices, type Deployment } from "./invariants.ts";
import { makeMistake } from "./mistakes.ts";
import { activeRoles, addressOf, hostsOf, nameOf, type Cluster, type DataForm } from "./model.ts";
import { printCluster } from "./print.ts";
import { Random } from "./random.ts";
import { analyzeCluster, announcedMoves, describe, failuresIn, readDeployment } from "./trial.ts";

export type Property = "invariants" | "findings" | "files" | "key order" | "stable IDs" | "verdict";

export interface DataTrial {
  readonly seed: string;
  /** The steps that reached their assertions, the names of the changes, and the codes that mesosc reported. */
  readonly covered: Set<string>;
  /** Each text has a description, the seed and the files. */
  readonly failures: { readonly property: Property; readonly text: string }[];
}

/** A cluster, and the results for both of its forms. */
interface Pair {
  readonly cluster: Cluster;
  readonly fromData: Analysis;
  readonly byHand: Analysis;
}

type Fail = (property: Property, problem: string | undefined) => void;

export function runDataTrial(seed: string): DataTrial {
  const random = new Random(`data ${seed}`);
  const trial: DataTrial = { seed, covered: new Set(), failures: [] };
  const cluster = generateCluster(random);
  if (random.chance(20)) makeMistake(cluster, random);
  moveToData(cluster, random);
  const fail = failFor(trial, cluster);

  // 1. Compile both forms.
  const pair = analyzePair(cluster);
  fail("findings", compareFindings(pair));
  for (const { code } of pair.fromData.diagnostics) trial.covered.add(code.code);
  const deployment = checkOutput(pair, fail);
  if (deployment === undefined) return trial;
  trial.covered.add("compiled");

  // 2. Write the keys in another order.
  const data = cluster.data as DataForm;
  const shuffled = analyzeCluster({ ...cluster, data: { ...data, keyOrder: data.keyOrder + 1 } });
  fail("key order", findDifference(everyByte(pair.fromData), everyByte(shuffled)));

  // 3. Change the data, and compile both forms with their earlier states.
  if (failuresIn(pair.fromData.diagnostics).length > 0) return trial;
  trial.covered.add("accepted");
  tryChange(trial, pair, deployment, random);
  return trial;
}

function tryChange(trial: DataTrial, earlier: Pair, before: Deployment, random: Random): void {
  const cluster = structuredClone(earlier.cluster);
  const hosts = cluster.pools.filter(({ subnet }) => cluster.data?.subnets.includes(subnet)).flatMap(hostsOf);
  // Some changes don't apply, for example without observers.
  const [name] = random.shuffle(Object.entries(dataChanges)).find(([, change]) => {
    change(cluster, random.pick(hosts), random.pick(activeRoles(cluster)), random);
    return !isDeepStrictEqual(cluster, earlier.cluster);
  }) ?? [""];
  sortMembers(cluster);
  const fail = failFor(trial, earlier.cluster, cluster);
  const isDataOnly = isDeepStrictEqual(printCluster(cluster).files, printCluster(earlier.cluster).files);

  const pair = analyzePair(cluster, earlier);
  fail("verdict", compareFindings(pair));
  trial.covered.add("changed").add(name);
  if (isDataOnly) trial.covered.add("only the data changed");
  for (const { code } of pair.fromData.diagnostics.filter(comparesStates)) trial.covered.add(code.code);

  const after = checkOutput(pair, fail);
  if (after === undefined) return;
  if (isDataOnly) {
    // This includes blocked changes, because the IDs must also be stable for a user without an earlier state.
    const [old, current] = [idsIn(before), idsIn(after)];
    for (const [server, id] of old)
      if (current.has(server) && current.get(server) !== id) fail("stable IDs", `${server} lost the ID ${id}`);
    if (old.size > 0) trial.covered.add("IDs compared");
  }
  if (failuresIn(pair.fromData.diagnostics).length > 0) return;
  trial.covered.add("change accepted");
  const moves = announcedMoves(pair.fromData, cluster);
  fail("invariants", [...checkEdit(before.services, after.services, moves), ...checkFrameworks(before, after)][0]);
}

function failFor(trial: DataTrial, ...clusters: readonly Cluster[]): Fail {
  return (property, problem) => {
    if (problem !== undefined) trial.failures.push({ property, text: describe(trial, problem, ...clusters) });
  };
}

function analyzePair(cluster: Cluster, earlier?: Pair): Pair {
  const fromData = analyzeCluster(cluster, earlier?.fromData);
  return { cluster, fromData, byHand: analyzeCluster(handwritten(cluster), earlier?.byHand) };
}

function compareFindings({ fromData, byHand }: Pair): string | undefined {
  const [found, expected] = [fromData, byHand].map(listFindings);
  return found === expected ? undefined : `the data has [${found}], but the handwritten form has [${expected}]`;
}

function listFindings({ diagnostics }: Analysis): string {
  // This is reported only within one file, so not if the data overrides the cluster's `os`.
  const compared = diagnostics.filter(({ code }) => code.code !== "setting-overridden");
  return [...new Set(compared.map(({ code }) => `${code.severity} ${code.code}`))].sort().join(", ");
}

/** Compares the generated files with the handwritten form's, and with the model. Undefined if the cluster itself has an error. */
function checkOutput({ cluster, fromData, byHand }: Pair, fail: Fail): Deployment | undefined {
  if (fromData.valid === undefined) return undefined;
  if (byHand.valid !== undefined) fail("files", findDifference(filesOf(byHand.valid), filesOf(fromData.valid)));

  const deployment = readDeployment(cluster, treesOf(fromData.valid));
  const expected = activeRoles(cluster, "ensemble").flatMap((role) =>
    Array.from(expectedIds(cluster, role), ([name, id]) => [`${role.tag} on ${name}`, `${id}`] as const),
  );
  fail("stable IDs", findDifference(new Map(expected), idsIn(deployment)));
  if (failuresIn(fromData.diagnostics).length === 0)
    fail("invariants", [...checkServices(deployment.services, cluster.externals)][0]);
  return deployment;
}

/** The content of each `myid` file: `"ensemble0 on z1" → "1"`. A host keeps its name when its address changes. */
function idsIn({ cluster, services }: Deployment): ReadonlyMap<string, string> {
  const names = new Map(
    cluster.pools.flatMap(hostsOf).map((host) => [addressOf(cluster, host), nameOf(cluster, host)]),
  );
  const servers = services.filter(({ daemon }) => daemon === "zookeeper");
  return new Map(servers.map(({ tag, host, options }) => [`${tag} on ${names.get(host)}`, options.get("myid") ?? ""]));
}

const treesOf = memoize((cluster: CheckedCluster): readonly NodeTree[] => [...generate(cluster).nodes()]);

function filesOf(cluster: CheckedCluster): ReadonlyMap<string, string> {
  return new Map(
    treesOf(cluster).flatMap(({ node, files }) =>
      files.map(({ path, kind, mode, owner, group, content }) => [
        node + path,
        `${kind} ${mode} ${owner}:${group}\n${reveal(content)}`,
      ]),
    ),
  );
}

function everyByte(analysis: Analysis): ReadonlyMap<string, string> {
  const { valid } = analysis;
  const output = new Map([["the findings", listFindings(analysis)], ...(valid === undefined ? [] : filesOf(valid))]);
  if (valid === undefined) return output;
  const trees = treesOf(valid);
  const manifest = trees.map((tree) => nodeEntry(tree, (content) => `${content.length}`)).join("\n");
  const snapshot = printSnapshot({
    ...generate(valid),
    *nodes() {
      yield* trees;
    },
  });
  return output.set("the manifest", manifest).set("the snapshot", snapshot);
}

function findDifference(expected: ReadonlyMap<string, string>, found: ReadonlyMap<string, string>): string | undefined {
  const key = [...expected.keys(), ...found.keys()].find((each) => expected.get(each) !== found.get(each));
  if (key === undefined) return undefined;
  const [left = [], right = []] = [expected, found].map((map) => (map.get(key) ?? "nothing").split(/[\n,]/));
  const index = [...left, ""].findIndex((part, position) => part !== right[position]);
  return `${key} has \`${right[index]}\` instead of \`${left[index]}\``;
}
