// Finds the files that would override a service's generated files, because its start script or init system also reads them.
import { inVersionRange, type VersionRange, type Version } from "../../compiler/catalog/version.ts";
import { compileGlob } from "../../compiler/link/names/glob.ts";
import type { InitFlavor, LayoutFacts, Platform } from "../../compiler/targets/target.ts";
import { initFiles } from "../../compiler/generate/init-files.ts";
import type { InstalledService } from "../../compiler/generate/node-drafts.ts";
import { fillPath, placeholdersKnown } from "../../compiler/generate/placeholders.ts";
import { daemonFiles } from "../../compiler/generate/daemon-files.ts";

/** Files from users or packages whose settings take precedence over the generated ones, so they must be removed. */
export interface Override {
  /** A shell glob. */
  readonly path: string;
  /** An extended regular expression: a file without such a line can stay. */
  readonly line: string | undefined;
}

/** Excludes patterns that match one of the service's own files. */
export function overridesOf(daemon: InstalledService): readonly Override[] {
  const { layout, member, service } = daemon;
  const { init, initFlavor, version } = member;
  const generatedFiles = [...daemonFiles(daemon), ...initFiles(daemon, service, "files")];
  return overridesIn(layout, init.flavours[initFlavor], version, member.node.platform)
    .flatMap(({ path, line }) => (placeholdersKnown(path, daemon) ? [{ path: fillPath(path, daemon), line }] : []))
    .filter(({ path }) => !generatedFiles.some((file) => matchesPath(path, file.path)));
}

/** The paths still contain placeholders. Without a version, returns the overrides of all versions. */
export function overridesIn(
  { files, overrides = [] }: LayoutFacts,
  flavour: InitFlavor | undefined,
  version: Version | undefined,
  platform: Platform | undefined,
): readonly Override[] {
  const isRead = (range: VersionRange): boolean => version === undefined || inVersionRange(range, version);
  const next = files
    .filter(isRead)
    .flatMap(({ path, thenReads }) =>
      thenReads === undefined ? [] : [{ path: siblingPath(path, thenReads), line: undefined }],
    );
  const ofInit = (flavour?.overrides ?? []).filter(
    ({ when }) => when === undefined || Object.hasOwn(platform?.inits ?? {}, when),
  );
  const others = [...overrides, ...ofInit].filter(isRead);
  return [...next, ...others.flatMap(({ paths, line }) => paths.map((path) => ({ path, line })))];
}

export function siblingPath(path: string, name: string): string {
  return path.slice(0, path.lastIndexOf("/") + 1) + name;
}

function matchesPath(glob: string, path: string): boolean {
  const names = path.split("/");
  const parts = glob.split("/");
  return parts.length === names.length && parts.every((part, index) => compileGlob(part)(names[index] ?? ""));
}
