// Decides which Compose files are projects, which are parts of one, and which are overlays that run on top of one.
//
// With a complete compose.yaml, and a compose.prod.yaml that only sets a variable of one of its services, the result has one
// project, and the overlay `{ path: "/repo/compose.prod.yaml", base: thatProject, isAssumed: false }`. If `isAssumed` is set, the
// errors that `check` finds with the overlay become warnings.
import { groupBy } from "../../../support/group-by.ts";
import { memoize, memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { resolveProject } from "../../hosts/containers/compose/compose.ts";
import { listValues } from "../../hosts/containers/compose/merge.ts";
import { parentDirectoryMarker, type ServiceLayer, type Project } from "../../hosts/containers/compose/project.ts";
import { Replacement, textsOf } from "../../hosts/containers/compose/yaml.ts";
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import { createVirtualStore } from "./virtual-store.ts";
import { withRealPathsInErrors, type HostReader, type ComposeOverlay } from "./read-host.ts";
import { findCommonFolder, folderOf } from "./paths.ts";
import { mentionsDaemon } from "./skipped-input.ts";

export interface ResolvedProject {
  readonly project: Project;
  /** The working directory, to which the paths in `project` are relative. */
  readonly folder: string;
  /** Its first file, or else its overlay. */
  readonly path: string;
  /** Its Compose files, without those that it only extends. */
  readonly composeFiles: readonly string[];
  /** Every file that was read. */
  readonly paths: ReadonlySet<string>;
  /** Whether Compose finds it without `--file`. */
  readonly isDefault: boolean;
}

export type ProjectOverlay = ComposeOverlay<ResolvedProject>;

export interface ComposeSearch {
  /** The files that may be Compose files, whether or not they mention a daemon. */
  readonly candidates: readonly string[];
  /** No project is above this directory, except the base of an overlay. */
  readonly root: string;
  /** Whether the user named the files one by one. */
  readonly areNamed: boolean;
  /** A cluster file describes one set-up, so `import` reads neither overlays nor profiles as variants. */
  readonly readsVariants: boolean;
}

export interface ComposeProjects {
  readonly projects: readonly ResolvedProject[];
  readonly overlays: readonly ProjectOverlay[];
}

export function findComposeProjects(search: ComposeSearch, reader: HostReader): ComposeProjects {
  const candidates = new Set(search.candidates);
  // A file whose variables or YAML aliases expand beyond the size limit stops the check only if it concerns a daemon.
  const resolveAlone = (path: string): ResolvedProject | undefined =>
    reader.inputs.has(path)
      ? resolve(folderOf(path), [path], reader)
      : tryTo(() => resolve(folderOf(path), [path], reader));
  const findDefault = memoizeText((folder) => tryTo(() => resolve(folder, [], reader)));

  // 1. The projects that `docker compose up` finds. `COMPOSE_FILE` can name the files of a subdirectory.
  const folders = new Set([...candidates].map(folderOf));
  for (const folder of [...folders]) if (folder.length > search.root.length) folders.add(folderOf(folder));
  const defaults = [...folders]
    .flatMap((folder) => findDefault(folder) ?? [])
    .filter(({ composeFiles }) => composeFiles.some((path) => candidates.has(path)));

  // 2. Every other file alone, unless a project includes it.
  const inDefaults = new Set(defaults.flatMap(({ composeFiles }) => composeFiles));
  const all = [
    ...defaults,
    ...[...candidates].flatMap((path) => (inDefaults.has(path) ? [] : (resolveAlone(path) ?? []))),
  ];
  const parts = new Set(all.flatMap(({ composeFiles }) => composeFiles.slice(1)));
  const separate = all.filter(({ path }) => !parts.has(path));

  // 3. The overlays among them, and their bases, which the user need not have named.
  const overlays = search.readsVariants ? findOverlays(separate, findDefault, search.areNamed) : [];
  const overlaid = new Set(overlays.map(({ path }) => path));
  const concernsDaemon = memoizeText(
    (path) => reader.inputs.has(path) || mentionsDaemon(reader.files.tryRead(path) ?? ""),
  );
  const isRelevant = ({ paths }: ResolvedProject): boolean => [...paths].some(concernsDaemon);
  const relevant = overlays.filter(({ path, base }) => reader.inputs.has(path) || isRelevant(base));
  const alone = separate.filter((each) => !overlaid.has(each.path) && isRelevant(each));
  const order = new Map(search.candidates.map((path, index) => [path, index]));
  const projects = [...new Set([...alone, ...relevant.map(({ base }) => base)])];
  projects.sort((left, right) => (order.get(left.path) ?? 0) - (order.get(right.path) ?? 0));
  return { projects, overlays: relevant };
}

/** As `docker compose --file BASE --file OVERLAY` reads them. */
export function resolveOverlay({ path, base }: ProjectOverlay, reader: HostReader): ResolvedProject | undefined {
  // `composeFiles` has the real path of each of `project.files`. `mainFiles` excludes included files and a default override.
  const mainFiles = base.composeFiles.filter((_, index) =>
    base.project.mainFiles.includes(base.project.files[index] ?? ""),
  );
  const resolved = resolve(base.folder, [...mainFiles, path], reader);
  return resolved && { ...resolved, path };
}

/**
 * Reads the named files, or else the default ones, as Compose would in `folder`. The Compose reader sees that directory as `/`,
 * and a place is a path in that view. `withRealPathsInErrors` gives an error the user's path again.
 */
function resolve(folder: string, named: readonly string[], { files, inputs }: HostReader): ResolvedProject | undefined {
  const store = createVirtualStore(files.store, { tree: ["/", folder], files: new Map(), hasParents: true }, inputs);
  const places = named.map((path) => toPlace(path, folder));
  const project = withRealPathsInErrors(named.at(-1) ?? folder, store, files, () =>
    resolveProject(places, createNodeFiles(store)),
  );
  const composeFiles = project?.files.map((place) => store.realPath(place) ?? "") ?? [];
  const path = composeFiles.find((each) => each !== "");
  if (project === undefined || path === undefined) return undefined;
  return { project, folder, path, composeFiles, paths: store.used, isDefault: named.length === 0 };
}

/** In the folder /repo/app, the place of /repo/base.yaml is `/^/base.yaml`, because `parentDirectoryMarker` stands for `..`. */
function toPlace(path: string, folder: string): string {
  const common = findCommonFolder([folder, folderOf(path)]);
  const listBelow = (each: string): readonly string[] => each.slice(common.length).match(/[^/]+/g) ?? [];
  return `/${[...listBelow(folder).map(() => parentDirectoryMarker), ...listBelow(path)].join("/")}`;
}

function findOverlays(
  projects: readonly ResolvedProject[],
  findDefault: (folder: string) => ResolvedProject | undefined,
  areNamed: boolean,
): readonly ProjectOverlay[] {
  // A base is usually in the same directory. But if the user named the files one by one, any of them can be the base.
  const scopeOf = ({ path }: ResolvedProject): string => (areNamed ? "" : folderOf(path));
  const listBases = (
    candidate: ResolvedProject,
    others: ReadonlyMap<string, readonly ResolvedProject[]>,
  ): ResolvedProject[] => {
    const folder = folderOf(candidate.path);
    const near = [
      findDefault(folder),
      ...(others.get(scopeOf(candidate))?.slice(0, maxBases) ?? []),
      findDefault(folderOf(folder)),
    ];
    return [...new Set(near)].flatMap((base) => (base === undefined || base.paths.has(candidate.path) ? [] : base));
  };
  const complete = projects.filter((each) => !isFragment(each));
  const neighbors = groupBy(complete, scopeOf);
  const variants = complete.flatMap(
    (candidate) => findBaseOfComplete(candidate, listBases(candidate, neighbors)) ?? [],
  );

  const overlaid = new Set(variants.map(({ path }) => path));
  const bases = groupBy(
    complete.filter(({ path }) => !overlaid.has(path)),
    scopeOf,
  );
  const fragments = projects.filter(isFragment);
  return [
    ...variants,
    ...fragments.flatMap((fragment) => findBaseOfFragment(fragment, listBases(fragment, bases), areNamed) ?? []),
  ];
}

/** More projects than this in one directory are a collection of examples, and comparing all pairs would be slow. */
const maxBases = 20;

/** Whether Compose would reject it alone or start nothing, or it has an `!override` or `!reset` with nothing to replace. */
function isFragment(resolved: ResolvedProject): boolean {
  const hasTag = ({ fields }: ServiceLayer): boolean =>
    Object.values(fields).some((value) => value instanceof Replacement);
  const replaces = resolved.project.services.values().some(([first]) => first !== undefined && hasTag(first));
  const { services, problems } = resolved.project;
  const onlyDeclares = services.size === 0 && problems.length === 0;
  return replaces || onlyDeclares || listUndefined(resolved).length > 0;
}

/** The services that it changes or depends on, but for which it has no image. */
const listUndefined = memoize(({ project }: ResolvedProject): readonly string[] => {
  const needed = [...project.services.values()].flatMap((layers) => listValues(layers, "depends_on"));
  return [...new Set([...project.services.keys(), ...needed])].filter((name) => !hasImage(project, name));
});

function hasImage({ services }: Project, name: string): boolean {
  return services.get(name)?.some(({ fields }) => "image" in fields || "build" in fields) === true;
}

function findBaseOfFragment(
  fragment: ResolvedProject,
  bases: readonly ResolvedProject[],
  areNamed: boolean,
): ProjectOverlay | undefined {
  const needed = listUndefined(fragment).length > 0 ? listUndefined(fragment) : [...fragment.project.services.keys()];
  const fitting = bases.filter(({ project }) => needed.every((name) => hasImage(project, name)));
  const possible =
    fitting.length > 0 ? fitting : bases.filter(({ project }) => needed.some((name) => hasImage(project, name)));
  const base = findBaseByName(fragment, possible) ?? possible[0];
  if (base === undefined) return undefined;
  const isNear = areNamed || folderOf(base.path) === folderOf(fragment.path);
  return { path: fragment.path, base, isAssumed: fitting.length !== 1 || !isNear };
}

/** A file that Compose accepts alone is an overlay if it is named after a base, and either adjusts or uses its services. */
function findBaseOfComplete(candidate: ResolvedProject, bases: readonly ResolvedProject[]): ProjectOverlay | undefined {
  const base = candidate.isDefault ? undefined : findBaseByName(candidate, bases);
  if (base === undefined) return undefined;
  const [services, inBase] = [[...candidate.project.services], base.project.services];
  const variables = services.flatMap(([, layers]) => listVariables(layers));
  if (services.every(([name]) => inBase.has(name))) {
    // With fewer than half of the base's variables, it adjusts the services. With more, it is taken for an independent copy.
    const count = services.flatMap(([name]) => listVariables(inBase.get(name) ?? [])).length;
    return variables.length * 2 < count ? { path: candidate.path, base, isAssumed: true } : undefined;
  }
  const hosts = variables.flatMap((text) => text.match(/(?<![\w.-])[\w.-]+(?=:\d)/g) ?? []);
  const usesBase = services.every(([name]) => !inBase.has(name)) && hosts.some((host) => inBase.has(host));
  return usesBase ? { path: candidate.path, base, isAssumed: false } : undefined;
}

function listVariables(layers: readonly ServiceLayer[]): readonly string[] {
  return layers.flatMap(({ fields }) => textsOf(fields["environment"]));
}

/** `compose.yaml` for `compose.prod.yaml`. The longest name wins. */
function findBaseByName(candidate: ResolvedProject, bases: readonly ResolvedProject[]): ResolvedProject | undefined {
  const toStem = ({ path }: ResolvedProject): string =>
    nameOf(path)
      .replaceAll(/^docker-|\.ya?ml$/g, "")
      .replaceAll(/[-_]/g, ".");
  const namesakes = bases.filter((base) => toStem(candidate).startsWith(`${toStem(base)}.`));
  return namesakes.toSorted((left, right) => toStem(right).length - toStem(left).length)[0];
}
