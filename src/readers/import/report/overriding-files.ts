// Finds files on a host that would override the generated ones, such as drop-ins and `java.env`.
import { fillNames } from "../../hosts/layouts/layouts.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { overridesIn, type Override } from "../../hosts/overrides.ts";
import { compileGlob, isGlob } from "../../../compiler/link/names/glob.ts";
import type { InitFlavor, Platform, Targets } from "../../../compiler/targets/target.ts";
import { settingsIn, type UnimportedFile } from "./unread-files.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { memoizeFiles } from "../../hosts/files/memoize-files.ts";

/** The cluster file may have the same settings now, but changing them would have no effect. */
export function overridingFiles(
  files: NodeFiles,
  targets: Targets,
  daemons: readonly DaemonArguments[],
  platform: Platform | undefined,
): readonly UnimportedFile[] {
  return daemons.flatMap((daemon) => {
    const { layout, prefix = "{prefix}" } = daemon;
    const folders = layout.files.filter((facts) => facts.layout !== undefined).map(({ path }) => `${path}/`);
    // These options were imported, and mesosc writes them to the same files.
    const isImported = (path: string): boolean =>
      files.seen.has(path) && folders.some((folder) => path.startsWith(folder));
    const flavor = flavorOf(daemon, targets, platform);
    const overrides = overridesIn(layout, flavor, undefined, platform).map(({ path, line }) => ({
      path: fillNames(path, daemon).replaceAll("{prefix}", prefix),
      line,
    }));
    return findOverriding(overrides, files)
      .filter(({ path }) => !isImported(path))
      .map(({ path, names }) => {
        const what = names.length === 0 ? "this file" : formatList(names);
        const reason = `${what} would override the generated files; \`mesosc apply\` removes this file, or you can remove it manually`;
        return { path, reason };
      });
  });
}

export interface OverridingFile {
  readonly path: string;
  /** The names of the settings in the file. */
  readonly names: readonly string[];
}

/** Finds the files on a host that take precedence over the generated ones. */
export function findOverriding(overrides: readonly Override[], files: NodeFiles): readonly OverridingFile[] {
  const overriding: OverridingFile[] = [];
  for (const { path: glob, line = "" } of overrides) {
    for (const path of matchingFiles(glob)(files)) {
      if (new RegExp(line, "m").test(files.read(path) ?? "")) overriding.push({ path, names: settingsIn(path, files) });
    }
  }
  return overriding;
}

/** The variant of the init system that the cluster file will select for the service. */
function flavorOf(
  { init = "" }: DaemonArguments,
  { inits }: Targets,
  platform: Platform | undefined,
): InitFlavor | undefined {
  if (platform === undefined) return Object.values(inits.get(init)?.flavours ?? {})[0];
  const name = Object.hasOwn(platform.inits, init) ? init : platform.defaultInit;
  return inits.get(name)?.flavours[platform.inits[name] ?? ""];
}

/** Cached, because hosts have the same directories and most have no matching file. */
const matchingFiles = memoizeText((glob) =>
  memoizeFiles((files) =>
    pathsFor(glob, files).filter((path) => files.resolve(path) !== undefined && !files.isDirectory(path)),
  ),
);

/** Expands a glob. The resulting paths may not exist. */
function pathsFor(glob: string, files: NodeFiles): readonly string[] {
  const parts = glob.split("/");
  const firstPattern = parts.findIndex(isGlob);
  if (firstPattern < 0) return [glob];
  let paths = [parts.slice(0, firstPattern).join("/")];
  for (const part of parts.slice(firstPattern)) {
    const matches = compileGlob(part);
    const namesIn = (folder: string): readonly string[] =>
      isGlob(part) ? files.list(folder).filter((name) => matches(name) && !name.startsWith(".")) : [part];
    paths = paths.flatMap((folder) => namesIn(folder).map((name) => `${folder}/${name}`));
  }
  return paths;
}
