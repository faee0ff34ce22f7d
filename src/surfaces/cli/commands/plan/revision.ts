// Reads the baseline of `plan --since`: the cluster as it was at a Git revision.
//
//     revision-lookup.ts    finds the revision, and the cluster file's former name
//     revision-disk.ts      supplies the compiler with each file that the old cluster names
//     revision-tree.ts      resolves a path in the revision, through links and submodules
//     revision-objects.ts   reads one object from Git
//
// A plan from a partly read cluster would add services that already run, so anything unknown ends the command. The exceptions
// are the files that aren't meant to be in Git: secrets, keys, certificates, and data outside the repository.
import { realpathSync } from "node:fs";
import { basename, relative, resolve, dirname } from "node:path";
import { analyze, type Analysis } from "../../../../compiler/analysis.ts";
import { hasOnlyOptionErrors } from "../../../../compiler/checks/drop-roles-with-errors.ts";
import type { Origin } from "../../../../compiler/checks/history.ts";
import { UsageError, type CliContext } from "../../../../compiler/cli-context.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { withFileDigests } from "../../../../compiler/emit/service-files.ts";
import { bundleRecord } from "../../../../compiler/generate/bundles.ts";
import { fileMissing } from "../../../../compiler/link/codes.ts";
import type { CompilerHost } from "../../../../compiler/link/values/compiler-host.ts";
import type { CheckedCluster, Cluster } from "../../../../compiler/model/cluster.ts";
import { chainFile } from "../../../../compiler/model/tls/certificates.ts";
import { printDiagnostics } from "../../../../compiler/output/print-diagnostics.ts";
import { nodeRecord, recordOf } from "../../../../compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../compiler/record/record.ts";
import { isWithin } from "../../../../compiler/workspace/is-within.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import { inputOnDisk } from "../../../../compiler/workspace/workspace.ts";
import { fileDigestsOf } from "../../../../operations/output/node-trees.ts";
import { bundlesOf } from "../../../../operations/plan/changes/bundle-changes.ts";
import { analysisRequest, validateVersion } from "../../analyze-files.ts";
import type { Flags } from "../../flags.ts";
import { loadTargets } from "../../load-targets.ts";
import { isCertificateOrKey, isOutside } from "./outside-files.ts";
import { revisionDisk, type RevisionDisk } from "./revision-disk.ts";
import { findIgnored, findRevision, renamedFrom } from "./revision-lookup.ts";
import { Scratch, UnreadableObject, type Checkout } from "./revision-objects.ts";
import { RevisionTree } from "./revision-tree.ts";

interface RevisionCall {
  readonly cli: CliContext;
  readonly flags: Flags;
  readonly file: string;
}

interface RevisionState {
  readonly record: ClusterRecord;
  readonly origin: Origin;
  /** The real paths of the files that the revision reads as data from outside the repository. */
  readonly outside?: readonly string[];
  /** What the plan can't show. */
  readonly notes?: readonly string[];
}

interface Context extends RevisionCall {
  readonly revision: string;
  readonly top: Checkout;
}

/** Throws `UsageError` unless it can read the whole cluster. */
export async function readRevision(revision: string, call: RevisionCall): Promise<RevisionState> {
  const named = resolve(call.cli.folder, call.file);
  const current = realpathSync.native(named);
  const context: Context = {
    ...call,
    revision,
    top: findRevision(current, realDisk.identity(call.cli.folder), revision),
  };
  const scratch = new Scratch();
  try {
    const tree = new RevisionTree(context.top, scratch);
    // The name comes first, because it may be a link that pointed to a different file.
    const isInRevision = (path: string): boolean => tree.locate(path)?.type === "file";
    const former =
      [named, current].find(isInRevision) ?? renamedFrom(checkoutOf(current, tree) ?? context.top, current);
    if (former !== undefined) {
      const files = revisionDisk(tree, { former: tree.locate(former)?.path ?? former, current });
      const path = former === named || former === current ? call.file : relative(context.top.root, former);
      return { ...(await readCluster(former, files, context)), origin: { kind: "revision", path, revision } };
    }
    rejectIgnored([current], context);
    return { record: { cluster: undefined, nodes: [] }, origin: { kind: "empty revision", path: call.file, revision } };
  } catch (error) {
    throw error instanceof UnreadableObject
      ? cannotRead(error.path ?? named, error.message, error.help, context)
      : error;
  } finally {
    scratch.remove();
  }
}

/** The repository or the submodule that has the nearest directory above `path` in the revision. */
function checkoutOf(path: string, tree: RevisionTree): Checkout | undefined {
  const directory = dirname(path);
  const located = tree.locate(directory);
  if (located === undefined) return directory === path ? undefined : checkoutOf(directory, tree);
  return located.type === "outside" ? undefined : (tree.open(located)?.checkout ?? located.checkout);
}

async function readCluster(
  path: string,
  files: RevisionDisk,
  context: Context,
): Promise<Omit<RevisionState, "origin">> {
  const { cli, file, revision, top } = context;
  const analysis = await analyzeRevision(path, files, context);
  const outside = checkSubstitutes(analysis, files, context);
  const newMatches = [...files.newMatches].map((each) => realDisk.identity(each));
  rejectIgnored(newMatches, context);

  const { cluster, checked } = analysis;
  const isParsed = !analysis.files.some(({ hasError, isIncomplete }) => hasError === true || isIncomplete === true);
  const lacksFile = analysis.errors.some(({ code }) => code.code === fileMissing.code);
  const subject = `${escapeControls(file)} has errors at git revision ${escapeControls(revision)}`;
  if (cluster === undefined || !isParsed || lacksFile || !hasOnlyOptionErrors(analysis, analysis.files)) {
    printDiagnostics(cli, analysis);
    throw new UsageError(
      `${subject}, so it can't be read completely`,
      "use a revision without these errors, or compare with an output directory (--from)",
    );
  }
  const notes: string[] = [];
  if (analysis.errors.length > 0)
    notes.push(`${subject}; the plan may show wrong earlier values for the invalid options`);
  const uncompared = uncomparedFiles(analysis.host, cluster, files);
  if (uncompared.length > 0) {
    const names = formatList(uncompared.map((each) => shown(each, context)).sort());
    notes.push(`changes to ${names} aren't compared, because git revision ${escapeControls(revision)} has no copy`);
  }
  const record = checked === undefined ? recordOf(cluster) : recordWithFiles(checked);
  return { record, notes, outside: outside.filter((each) => isOutside(top.root, each)) };
}

/** Throws if Git fails to read a file. */
async function analyzeRevision(path: string, { disk, failures }: RevisionDisk, context: Context): Promise<Analysis> {
  const { cli, flags } = context;
  // `--targets` names a directory of the working tree, and applies to both revisions.
  const targets = await loadTargets(flags, cli);
  const request = { ...analysisRequest(cli, flags), targetFolders: [], disk, acceptsAssumptions: true };
  for (const [daemon, version] of request.versions ?? []) validateVersion(daemon, version, targets, cli);
  const input = await inputOnDisk({ ...request, file: relative(cli.folder, path) });

  const secrets = new Set<string | undefined>();
  const secret: CompilerHost["secret"] = (kind, name, from) => {
    if (kind === "file") secrets.add(input.host.resolvePath?.(name, from));
    return input.host.secret(kind, name, from);
  };
  const analysis = analyze({ ...input, targets, host: { ...input.host, secret } });
  for (const [failed, error] of failures) {
    // A job without access to a submodule of secrets lacks them in both revisions, and the plan lists them as missing.
    const isMissingSecret = secrets.has(failed) && realDisk.kind(failed) === undefined;
    if (!isMissingSecret) throw error;
  }
  return analysis;
}

/** Throws for a current file that can't stand in for an old one. Returns the real paths of those that were read as data. */
function checkSubstitutes(
  { host, cluster }: Analysis,
  { substitutes }: RevisionDisk,
  context: Context,
): readonly string[] {
  const data: string[] = [];
  for (const [path, current] of substitutes) {
    // Included files aren't in `filesRead`. A mesosc.json above the repository only sets severities.
    const use = host.filesRead?.get(path);
    if (use === undefined && basename(path) === "mesosc.json") continue;
    if (use?.isData === true) data.push(current);
    const isExternal = isOutside(context.top.root, current);
    const isCertificate = cluster !== undefined && isWithin(cluster.certificates.root, path);
    if (use !== undefined && (use.isData !== true || isExternal || isCertificate || isCertificateOrKey(current)))
      continue;
    if (isExternal) throw cannotRead(path, outsideReason, alternative("move it into the repository"), context);
    const help = alternative('commit it, read it with `secret("file:…")` if it is a secret');
    throw cannotRead(path, "that revision doesn't have the file", help, context);
  }
  return data;
}

/** A key counts as compared if its certificate is committed, because a new key needs a new certificate. */
function uncomparedFiles(
  host: CompilerHost,
  { certificates }: Cluster,
  { substitutes }: RevisionDisk,
): readonly string[] {
  const { root, keys } = certificates;
  const hasCommittedChain = (path: string): boolean => {
    const directory = [root, keys?.root].find((each) => each !== undefined && isWithin(each, path));
    if (directory === undefined) return false;
    const chain = resolve(root, chainFile(relative(directory, path)));
    return host.filesRead?.has(chain) === true && !substitutes.has(chain);
  };
  return [...substitutes.keys()].filter((path) => host.filesRead?.has(path) === true && !hasCommittedChain(path));
}

const outsideReason = "it is outside the repository, so its earlier content is unknown";

function alternative(advice: string): string {
  return `${advice}, or compare with an output directory (--from)`;
}

/** A file that the revision doesn't have is new, unless Git couldn't have recorded it. */
function rejectIgnored(paths: readonly string[], context: Context): void {
  const outside = paths.find((path) => isOutside(context.top.root, path));
  if (outside !== undefined)
    throw cannotRead(outside, outsideReason, alternative("move it into the repository"), context);
  const ignored = findIgnored(context.top, paths);
  if (ignored === undefined) return;
  throw cannotRead(ignored, "git ignores it, so its earlier content is unknown", alternative("commit it"), context);
}

function cannotRead(path: string, reason: string, help: string | undefined, context: Context): UsageError {
  return new UsageError(
    `cannot read ${shown(path, context)} at git revision ${escapeControls(context.revision)}: ${escapeControls(reason)}`,
    help && escapeControls(help),
  );
}

function shown(path: string, { cli, top }: Context): string {
  return escapeControls(isWithin(top.root, path) ? relative(realDisk.identity(cli.folder), path) || "." : path);
}

/** The cluster's record, including digests of the files that this version of mesosc generates. */
function recordWithFiles(cluster: CheckedCluster): ClusterRecord {
  const nodes = cluster.nodes.map((node) => {
    const digests = fileDigestsOf(cluster, node);
    const bundles = bundlesOf(cluster, node).map((bundle) => bundleRecord(bundle, digests));
    return { ...withFileDigests(nodeRecord(cluster, node), digests), bundles };
  });
  return { cluster: cluster.name, nodes };
}
