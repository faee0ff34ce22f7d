// Runs the checks of `mesosc check` on an open zoo.cfg, Compose file or manifest, together with the files that belong to it.
import { dirname, relative, resolve } from "node:path";
import type { Version } from "../../../compiler/catalog/version.ts";
import type { Diagnostic, Fix } from "../../../compiler/diagnostics/code.ts";
import { fileUnrecognized } from "../../../readers/lint/codes.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import type { Source } from "../../../compiler/text/source.ts";
import { userFilesOn } from "../../../readers/import/loose-files/disk-files.ts";
import type { InputPaths } from "../../../readers/import/loose-files/infer-clusters.ts";
import { recognizeFile } from "../../../readers/import/loose-files/recognize.ts";
import { findCommonFolder } from "../../../readers/import/loose-files/paths.ts";
import { withTexts } from "../../../readers/import/loose-files/user-files.ts";
import { lint, type LintInput, type LintResult } from "../../../readers/lint/lint.ts";
import { verifyLintFix } from "../../../readers/lint/verify-fixes.ts";
import { maxDaemonFileSize } from "../../../support/limits.ts";
import { memoize, memoizeText } from "../../../support/memoize.ts";
import { uriOf, type OpenDocument } from "../documents.ts";
import type { Session } from "../session.ts";
import { hasDaemonImage, isContainerFormat, mayConcernDaemon } from "./container-files.ts";
import { hasZooKeeperName, type DaemonFilesContext } from "./router.ts";
import { siblingsOf } from "./siblings.ts";

export interface CheckedDocument {
  readonly source: Source;
  /** The diagnostics in this document, in the other files of its clusters, and in mesosc.json. */
  readonly diagnostics: readonly Diagnostic[];
  /** The files of its clusters. */
  readonly paths: readonly string[];
  /** Its `location` resolves the relative names that the diagnostics have. */
  readonly session: Session;
  /** The daemon whose options the document sets. Undefined unless the document is a properties file. */
  readonly target: DaemonTarget | undefined;
  /** Undefined if the files don't state it. */
  readonly version: Version | undefined;
  /** Whether a fix removes its diagnostic without adding an error. */
  readonly verify: (diagnostic: Diagnostic, fix: Fix) => boolean;
}

interface CheckedFiles extends LintResult, Pick<CheckedDocument, "verify"> {
  /** The directory to which the names in the diagnostics are relative. */
  readonly base: string;
}

/** The function keeps its results, so it must be replaced after any change. */
export function createChecker(context: DaemonFilesContext): (document: OpenDocument) => CheckedDocument {
  const { session, disk } = context;
  const texts = new Map(session.documents.all().map(({ identity, text }) => [identity, text]));
  const unsaved = withTexts(userFilesOn(disk), texts);
  const isExcluded = (path: string): boolean => context.files.settings(path).isExcluded;

  function kindOf(path: string, text = unsaved.tryRead(path) ?? ""): string | undefined {
    if (text.length > maxDaemonFileSize) return undefined;
    return recognizeFile(path, text, context.settingsOf(path).targets.targets)?.kind;
  }

  function check(operands: InputPaths, base: string): CheckedFiles {
    const input: LintInput = {
      ...operands,
      disk: {
        ...unsaved,
        displayPath: (path) => relative(base, path) || ".",
        // A search reads neither subdirectories nor other formats, which would be too slow for a keystroke.
        isExcluded: (path) => path.endsWith("/") || isExcluded(path),
        isExamined: isContainerFormat,
      },
      targets: context.settingsOf(operands.files[0] ?? `${base}/`).targets.targets,
      // These would be the versions from `--as`, for which the editor has no equivalent.
      stated: new Map(),
      settingsFor: (path) => context.files.settings(path).settings,
    };
    const found = lint(input);
    return { ...found, base, verify: (diagnostic, fix) => verifyLintFix(input, found, diagnostic, fix) };
  }

  /** Overlays, `.env` and ConfigMaps are found as `mesosc check DIRECTORY` finds them. */
  const checkFolder = memoizeText((folder) => check({ files: [], folders: [folder] }, folder));

  function checkWithSiblings(path: string): CheckedFiles {
    const siblings = siblingsOf(path, disk).filter((each) => kindOf(each) === "zoo-cfg" && !isExcluded(each));
    const files = [path, ...siblings].sort();
    return check({ files, folders: [] }, findCommonFolder(files.map((each) => dirname(each))));
  }

  return memoize((document: OpenDocument): CheckedDocument => {
    const { identity, uri, text } = document;
    // This goes by the name: YAML or `.env`. Any other file is recognized by its content, which includes a Compose file or a
    // manifest with an unusual name, such as compose.yaml.j2.
    const isContainerFile = isContainerFormat(identity);
    const kind = isContainerFile ? undefined : kindOf(identity, text);
    const { daemons } = context.settingsOf(identity).targets.targets;
    const isProperties = kind === "zoo-cfg" || hasZooKeeperName(identity);
    const target = isProperties ? daemons.values().find(({ role }) => role === "ensemble") : undefined;
    const source = { uri, name: uri, text };
    const unchecked = { source, diagnostics: [], paths: [], session, target, version: undefined, verify: () => false };
    const isChecked = isContainerFile
      ? mayConcernDaemon(text)
      : kind === "zoo-cfg" || kind === "compose" || kind === "manifest";
    if (!isChecked) return unchecked;

    const { diagnostics: inSettings } = context.files.settings(identity).settings;
    if (isExcluded(identity)) return { ...unchecked, diagnostics: inSettings };
    const found = isContainerFile ? checkFolder(dirname(identity)) : checkWithSiblings(identity);
    const own = selectFindings(document, found, target);
    // A syntax error in a file that only mentions ZooKeeper is not ours to report. `paths` begins with the document itself, and
    // only has more if a daemon was read from it.
    const isRelated = isProperties || own.paths.length > 1 || hasDaemonImage(text);
    return {
      ...unchecked,
      ...own,
      diagnostics: isRelated ? [...inSettings, ...own.diagnostics] : [],
      session: withLocationsIn(found.base, session),
      verify: found.verify,
    };
  });
}

/** The other files that were checked can belong to a different cluster. */
function selectFindings(
  { identity }: OpenDocument,
  { base, clusters: all, unmerged }: CheckedFiles,
  target: DaemonTarget | undefined,
): Pick<CheckedDocument, "diagnostics" | "paths" | "version"> {
  const clusters = all.filter(({ hosts }) => hosts.some((host) => host.paths.includes(identity)));
  const paths = [identity, ...clusters.flatMap(({ hosts }) => hosts.flatMap((host) => host.paths))];
  const names = new Set(paths.map((path) => relative(base, path) || "."));
  // The command line merges equal diagnostics, but `unmerged` has one for each place. `allowed` means suppressed by a comment.
  const diagnostics = unmerged.filter(
    ({ span, code, allowed }) => names.has(span.source.uri) && !allowed && code.code !== fileUnrecognized.code,
  );
  const program = target?.program ?? "";
  const versionMatrix = clusters[0]?.versionMatrix;
  // `versionMatrix.all` has each combination of versions that was checked. A version that the files state is the same in each.
  const isStated = versionMatrix?.unknownVersions.has(program) === false;
  return { diagnostics, paths, version: isStated ? versionMatrix.all[0]?.versions.get(program) : undefined };
}

function withLocationsIn(base: string, session: Session): Session {
  const uriFor = (name: string): string => {
    if (name.startsWith("file:")) return name;
    const path = resolve(base, name);
    return session.documents.get(path)?.uri ?? uriOf(path);
  };
  return { ...session, location: (span) => ({ uri: uriFor(span.source.uri), range: session.range(span) }) };
}
