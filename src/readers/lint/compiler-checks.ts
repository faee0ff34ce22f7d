// Imports a cluster in memory, runs the compiler's checks on it, and moves their findings to the user's files.
//
// For a zoo.cfg with `minSessionTimeout=4000` and `maxSessionTimeout=1000`, they report `zk-session-timeouts` in the imported
// text, and the result has that error at the `4000` in zoo.cfg. They run once for each combination of versions and operating
// system that is needed.
import { findProblems, type AnalysisInput } from "../../compiler/analysis.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { parseFiles } from "../../compiler/link/includes.ts";
import type { NewValue } from "../../compiler/syntax/literal-value.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import type { ExistingFiles } from "../../compiler/text/existing-files.ts";
import type { Span } from "../../compiler/text/source.ts";
import { completeSource } from "../import/complete-source.ts";
import type { Header } from "../import/header.ts";
import { clusterFileOf, linkClusterFile, oneCluster } from "../import/import-cluster.ts";
import type { ImportedDaemon, ImportedNode } from "../import/nodes/imported-node.ts";
import { withRunningNames, type NamedCluster } from "../import/nodes/running-names.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import type { SkippedInput } from "../import/loose-files/skipped-input.ts";
import type { ImportedMember, ImportedRole } from "../import/roles/imported-role.ts";
import { createExtractedFiles } from "../import/settings/extracted-files.ts";
import type { DaemonSettings } from "../import/settings/place-settings.ts";
import { writeSource } from "../import/write-source.ts";
import { resolveOption } from "../hosts/resolve-option.ts";
import type { VersionCombination, VersionMatrix } from "./version-matrix.ts";
import { findOptionSetting, type CheckedDaemon } from "./locate.ts";
import { keepAcrossVersions } from "./across-versions.ts";
import { existingFilesOf } from "./existing-files.ts";
import { originOf, type Imported } from "./origin.ts";
import { relocate, type SourceMappedFinding } from "./relocate.ts";
import { isKnownOption, unknownNames } from "./unread-options.ts";
import { withEveryMastersUrl, withWrongPorts } from "./restore-urls.ts";
import { readOptionValue } from "./values.ts";
import { skipHost } from "./find-skipped.ts";
import { finding } from "./finding.ts";
import { toWordOrString, wordOf } from "../../formatter/write-value.ts";

export interface CheckInput {
  readonly nodes: ReadonlyMap<InferredHost, ImportedNode>;
  readonly versionMatrix: VersionMatrix;
  readonly hasAllMasters: boolean;
  readonly sourceOf: CheckedDaemon["sourceOf"];
  readonly targets: Targets;
}

export interface CompilerCheckResult {
  readonly diagnostics: readonly Diagnostic[];
  readonly skipped: readonly SkippedInput[];
}

/** The result of one analysis. */
interface AnalysisResult {
  readonly findings: readonly SourceMappedFinding[];
  /** The roles that the checks ran on. An error that the cluster file can't recover from excludes a role. */
  readonly roles: ReadonlySet<string>;
}

/**
 * A finding about `"${node.master}"` doesn't show which node has the wrong value, so each value gets an `on` block instead. The
 * time for those blocks grows with the product of their number and the number of hosts. Above this limit, the values move to the
 * nodes after all.
 */
const maxBlocksTimesHosts = 5000;

export function runCompilerChecks({
  nodes,
  versionMatrix,
  hasAllMasters,
  sourceOf,
  targets,
}: CheckInput): CompilerCheckResult {
  const [newest] = versionMatrix.all;
  if (newest === undefined) return { diagnostics: [], skipped: [] };

  // 1. Import the hosts, with the settings that `import` would correct or leave out.
  const cluster = withSuspectNames(withRunningNames(oneCluster([...nodes.values()])));
  const hosts = new Map([...nodes].map(([host, { name }]) => [name, host]));
  const checkedDaemonOf = ({ node, daemon }: ImportedMember): CheckedDaemon | undefined => {
    const host = hosts.get(node.name);
    // `nodes` has repaired copies, whose server lines can be made up. Findings have to be located in the daemon as it was read.
    const original = host?.node.daemons.find(
      ({ target, service }) => target === daemon.target && service === daemon.service,
    );
    return host && { host, daemon: original ?? daemon, sourceOf };
  };
  const files = createExtractedFiles();
  const inputFor = (text: string): AnalysisInput => clusterFileOf(text, targets, files, undefined);
  const complete = completeSource(cluster, headerFor(newest), files, (text) => linkClusterFile(inputFor(text)));
  // Import abbreviates or omits ZooKeeper URLs. These two functions write out those that may be wrong, so that they are checked.
  const withUrls = withEveryMastersUrl(withWrongPorts(complete.settings, cluster), cluster);
  const settings = withOtherOptions(withUrls, newest);
  const imported: Imported = { cluster, settings, checkedDaemonOf, versionMatrix, hasAllMasters };

  // 2. Check the cluster file, first with the newest versions. If fewer roles can be checked with other versions, those versions
  // don't fit together, and `keepAcrossVersions` tries the next combination instead.
  const check = (combination: VersionCombination): AnalysisResult => {
    const text = writeSource(cluster, headerFor(combination), settings, maxBlocksTimesHosts / nodes.size);
    // These override every daemon's version, like `--as`. That would be wrong for a program whose daemons have different ones.
    const versions = new Map([...combination.versions].filter(([program]) => !versionMatrix.mixed.has(program)));
    return checkImported(inputFor(text), versions, imported);
  };
  const first = check(newest);
  const findings = keepAcrossVersions(first.findings, versionMatrix, (combination) => {
    const other = check(combination);
    return other.roles.size < first.roles.size ? undefined : other.findings;
  });

  // 3. Without an error that explains it, a role that wasn't checked must not pass for a correct one.
  const hasError = findings.some(({ severity }) => severity === "error");
  const unchecked = hasError ? [] : cluster.roles.filter((role) => !first.roles.has(keyOfRole(role)));
  const checkedDaemons = unchecked.flatMap(({ members }) => members.flatMap((member) => checkedDaemonOf(member) ?? []));
  return {
    diagnostics: findings.map((each) => finding(each.code, each.span, each)),
    skipped: checkedDaemons.map(({ host }) => skipHost(host, "partly-checked")),
  };
}

/** Links the source to the user's files, so that the checks spell settings as those files do. */
function checkImported(
  input: AnalysisInput,
  versions: VersionCombination["versions"],
  imported: Imported,
): AnalysisResult {
  const filesAt = new Map<number, ExistingFiles | undefined>();
  const importedFrom = (span: Span): ExistingFiles | undefined => {
    if (!filesAt.has(span.start)) {
      const origin = file && originOf(span, file, imported);
      filesAt.set(span.start, origin && existingFilesOf(origin, imported));
    }
    return filesAt.get(span.start);
  };
  const main = { ...input.main, source: { ...input.main.source, importedFrom } };
  const [file] = parseFiles(main, input.find).files;
  const { diagnostics, cluster } = findProblems({ ...input, main, host: { ...input.host, versions } });
  return {
    findings: file === undefined ? [] : diagnostics.flatMap((each) => relocate(each, file, imported)),
    roles: new Set(cluster?.roles.map(keyOfRole)),
  };
}

function keyOfRole({ kind, name }: Pick<ImportedRole, "kind" | "name">): string {
  return `${kind} ${name}`;
}

function headerFor({ platform, versions }: VersionCombination): Header {
  return { name: "checked", platform, versions, questions: [], unconfirmed: undefined };
}

/** Import corrects a host that only a few URLs have, and asks about it. Here, it is left for the checks to find. */
function withSuspectNames(cluster: NamedCluster): NamedCluster {
  const suspect = new Set(cluster.differingNames.map(({ host }) => host));
  return { ...cluster, replacedHosts: new Map([...cluster.replacedHosts].filter(([host]) => !suspect.has(host))) };
}

/** A reference to nothing. The checks treat its option as set, with an unknown value. */
const unknownValue: NewValue = wordOf("$unknown");

function isByUser(daemon: ImportedDaemon, option: string): boolean {
  return daemon.container === undefined || findOptionSetting(daemon, option) !== undefined;
}

/** Import converts such a value to the language, and thereby loses the mistakes in its notation. */
function isStructured({ type, facts }: Option): boolean {
  return ["attributes", "resources", "json"].includes(type) && facts.sensitive !== true;
}

/** Adds what import leaves out: options with unknown values, and those of other versions. */
function withOtherOptions(settings: DaemonSettings, { versions }: VersionCombination): DaemonSettings {
  return new Map(
    [...settings].map(([daemon, daemonSettings]) => {
      const { target, options, version = versions.get(target.program) ?? "" } = daemon;
      const all = new Map(daemonSettings);
      for (const [name, given] of options) {
        const option = resolveOption(target, version, name, given)?.option;
        // An image's own default for an option of another version is not the user's mistake.
        const isOfOtherVersion = option === undefined && isKnownOption(target, name) && isByUser(daemon, name);
        if (isOfOtherVersion) all.set(name, toWordOrString(given.text ?? "true"));
        // Import has split the value into keys such as `resources cpus`, which the original text replaces. A `file:` value only
        // refers to the text.
        if (option !== undefined && isStructured(option) && given.text?.startsWith("file:") === false) {
          for (const key of daemonSettings.keys()) if (key.startsWith(`${option.name} `)) all.delete(key);
          all.set(option.name, toWordOrString(given.text));
        }
      }
      for (const name of options.keys()) {
        // A reading exists if the daemon's notation differs from the language's. "respelled" has an equivalent, such as `true`
        // for `TRUE`. Any other value is invalid, which is reported elsewhere, or can't be expressed.
        const reading = readOptionValue(daemon, name);
        if (reading !== undefined)
          all.set(name, reading.kind === "respelled" ? toWordOrString(reading.text) : unknownValue);
      }
      for (const name of unknownNames(daemon)) all.set(name, unknownValue);
      // Other roles depend on the client port, so an unknown one would exclude the whole ensemble from the checks.
      if (all.get("clientPort") === unknownValue) all.delete("clientPort");
      return [daemon, all];
    }),
  );
}
