// Runs mesosc on one generated cluster and on an edit of it, and passes the generated files to the reader.
import type { Analysis } from "../../../src/compiler/analysis.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { noSettings, type Settings } from "../../../src/compiler/settings/settings.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf, offByDefault } from "../analyze.ts";
import { editCluster } from "./edits.ts";
import { overrideTwoWays } from "./equivalent.ts";
import { generateCluster } from "./generate.ts";
import { checkEdit, checkServices } from "./invariants.ts";
import { makeMistake } from "./mistakes.ts";
import { activeRoles, addressOf, hostsOf, nameOf, type Cluster } from "./model.ts";
import { printCluster } from "./print.ts";
import { Random } from "./random.ts";
import { readServices, type Service } from "./read.ts";

/** Spare nodes, and literal values that a base passes on, are reported. Without these codes, more clusters reach the assertions. */
const settings: Settings = {
  ...noSettings,
  severities: new Map(
    [...offByDefault, "unused-declaration", "value-inherited", "cluster-overlap"].map((code) => [code, "off"]),
  ),
};

export interface Trial {
  /** The steps that reached their assertions. An edit is tried only on an accepted cluster. */
  readonly checked: ("cluster" | "edit" | "override")[];
  /** Each entry has a description, the seed and the cluster files. */
  readonly violations: string[];
  readonly asymmetries: string[];
}

export function runTrial(seed: string): Trial {
  const random = new Random(seed);
  const trial: Trial = { checked: [], violations: [], asymmetries: [] };
  const describe = (problem: string, ...clusters: readonly Cluster[]): string =>
    [`${problem} (seed ${seed})`, ...clusters.map(quote)].join("\n\n");

  const cluster = generateCluster(random);
  if (random.chance(30)) makeMistake(cluster, random);

  // 1. Put an override on one node, and then on an equivalent one.
  const pair = random.chance(50) ? overrideTwoWays(cluster, random) : undefined;
  if (pair !== undefined) {
    const [from, to] = pair.map((each) => listCodes(analyzeCluster(each)));
    if (from !== to) trial.asymmetries.push(describe(`moving an override changed [${from}] to [${to}]`, ...pair));
    trial.checked.push("override");
  }

  // 2. Compile the cluster.
  const analysis = analyzeCluster(cluster);
  const services = readIfAccepted(cluster, analysis);
  if (services === undefined) return trial;
  const [violation] = checkServices(services, cluster.externals);
  if (violation !== undefined) trial.violations.push(describe(violation, cluster));
  trial.checked.push("cluster");

  // 3. Edit it, and compile it again with the earlier state.
  const { cluster: edited, names } = editCluster(cluster, random);
  const after = readIfAccepted(edited, analyzeCluster(edited, analysis));
  if (after === undefined) return trial;
  const [later] = [...checkEdit(services, after), ...checkServices(after, edited.externals)];
  if (later !== undefined && later !== violation)
    trial.violations.push(describe(`${later}, after the edit "${names.join(", ")}"`, cluster, edited));
  trial.checked.push("edit");
  return trial;
}

function analyzeCluster(cluster: Cluster, previous?: Analysis): Analysis {
  const { files, jsonFiles, definitions } = printCluster(cluster);
  return analysisOf(files, {
    settings,
    environment: { PASSWORD: "long-enough-password" },
    definitions,
    otherFiles: jsonFiles,
    previousRecord: previous?.checked && recordOf(previous.checked),
  });
}

function listCodes({ diagnostics }: Analysis): string {
  return [...new Set(diagnostics.map(({ code }) => code.code))].sort().join(", ");
}

/** Undefined if mesosc reports an error or a warning. */
function readIfAccepted(cluster: Cluster, { checked, diagnostics }: Analysis): readonly Service[] | undefined {
  if (checked === undefined || diagnostics.some(({ code }) => code.severity === "warning")) return undefined;
  const addresses = new Map(
    cluster.pools.flatMap(hostsOf).map((host) => [nameOf(cluster, host), addressOf(cluster, host)]),
  );
  const services = [...generate(checked).nodes()].flatMap(({ node, files }) => {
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
  return services;
}

function quote(cluster: Cluster): string {
  return Object.entries(printCluster(cluster).files)
    .map(([name, source]) => `# file: ${name}\n${source}`)
    .join("\n");
}
