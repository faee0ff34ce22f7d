// Reads the hosts of each Compose project, once for each profile and each overlay that can start them.
//
// Each service that runs a daemon becomes a host. If /repo/compose.yaml has the service zk1, and compose.prod.yaml changes it,
// the hosts are:
//
//     { path: "/repo/compose.yaml", containerName: "zk1", node, … }
//     { path: "/repo/compose.prod.yaml", containerName: "zk1", node, composeVariant: { profiles: [], overlay, … }, … }
//
// `search.readsVariants` is set for `check`. Without it, as for `import`, only the first of these is read.
import { groupBy } from "../../../support/group-by.ts";
import { maxRepeatedSize } from "../../../support/limits.ts";
import { tryTo } from "../../../support/try-to.ts";
import { listServices } from "../../hosts/containers/compose/compose.ts";
import { createNodeFiles, nameOf, type FileKind } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { searchDeclarations, type DeclarationSearch } from "./compose-declarations.ts";
import { selectProfiles } from "./compose-profiles.ts";
import {
  findComposeProjects,
  resolveOverlay,
  type ComposeSearch,
  type ProjectOverlay,
  type ResolvedProject,
} from "./compose-projects.ts";
import { readServiceHosts } from "./container-hosts.ts";
import { createVirtualStore, type VirtualStore } from "./virtual-store.ts";
import {
  withRealPathsInErrors,
  type ComposeDefinition,
  type ComposeVariant,
  type HostReader,
  type InferredHost,
} from "./read-host.ts";
import { joinPath, folderOf } from "./paths.ts";

interface ProjectHosts extends ResolvedProject {
  readonly services: readonly ServiceDefinition[];
  /** Those of all profiles. */
  readonly hosts: readonly InferredHost[];
}

export function readComposeHosts(search: ComposeSearch, reader: HostReader): InferredHost[] {
  const { projects, overlays } = findComposeProjects(search, reader);
  const byBase = groupBy(overlays, ({ base }) => base);
  const read = projects.map((project) => ({ base: readHosts(project, reader), own: byBase.get(project) ?? [] }));
  // A file that another one extends is a template, and is only read as a part of that one. The exception is a default project,
  // which `docker compose up` finds by itself: if a file beside it extends it, both can be started, so `check` reads both.
  const extended = new Set(read.flatMap(({ base }) => listExtended(base)));
  const extendedBeside = new Set(
    read.flatMap(({ base }) => listExtended(base).filter((path) => folderOf(path) === base.folder)),
  );
  const isTemplate = ({ path, isDefault }: ProjectHosts): boolean =>
    extended.has(path) && !(isDefault && search.readsVariants && extendedBeside.has(path));
  const declarations = searchDeclarations(search.candidates, reader.files);
  // Overlays are read together with their base, so a base is never dropped.
  return read
    .filter(({ base, own }) => own.length > 0 || !isTemplate(base))
    .flatMap(({ base, own }) =>
      search.readsVariants ? readVariantHosts(base, own, declarations, reader) : base.hosts,
    );
}

/** The other files that a project reads. A project without daemons checks none of theirs, so it doesn't make them templates. */
function listExtended({ path, paths, hosts }: ProjectHosts): readonly string[] {
  return hosts.length === 0 ? [] : [...paths].filter((each) => each !== path);
}

function readHosts(resolved: ResolvedProject, reader: HostReader): ProjectHosts {
  const { project, folder, path, paths } = resolved;
  const files = new Map(resolved.composeFiles.flatMap((each) => [...copiesOfMounts(each, reader)]));
  // The project's directory becomes `/`, and `hasParents` keeps paths such as `../conf` readable. Each store records its reads.
  const createStore = (): VirtualStore =>
    createVirtualStore(reader.files.store, { tree: ["/", folder], files, hasParents: true }, reader.inputs);
  const store = createStore();
  const services = withRealPathsInErrors(path, store, reader.files, () =>
    listServices(project, createNodeFiles(store)),
  );
  const hosts = readServiceHosts(path, services, { createStore, used: paths.union(store.used) }, reader);
  return { ...resolved, services, hosts };
}

/**
 * The hosts of the base and of all its variants. Each variant repeats its base, so they stop at a size that is proportional to
 * that of the files. The report lists the remaining files as skipped.
 */
function readVariantHosts(
  base: ProjectHosts,
  overlays: readonly ProjectOverlay[],
  declarations: DeclarationSearch,
  reader: HostReader,
): readonly InferredHost[] {
  const measure = (paths: Iterable<string>): number =>
    [...paths].reduce((sum, path) => sum + (reader.files.tryRead(path)?.length ?? 0), 0);
  const baseSize = measure(base.paths);
  let budget = maxRepeatedSize + 10 * (baseSize + measure(overlays.map(({ path }) => path)));
  const hosts: InferredHost[] = [];
  const unchecked: string[] = [];
  const addProfiles = (read: ProjectHosts, overlay?: ProjectOverlay): void => {
    const seen = new Set<string>();
    const sizeOfService = measure(read.paths) / read.project.services.size;
    // A missing declaration is an error only in a standalone project, because another file may supply it otherwise.
    const isStandalone = read.isDefault && overlays.length === 0 && !hasOtherComposeFile(read, reader);
    const isDeclaredElsewhere = (section: string, name: string): boolean => declarations(read, section, name);
    for (const { profiles, services } of selectProfiles(read.project, read.hosts)) {
      if (budget < 0) return void unchecked.push(read.path);
      budget -= services.size * sizeOfService;
      const selected = [...services].join();
      if (!seen.has(selected))
        for (const host of select(
          read,
          { profiles, overlay },
          { project: read.project, services, isStandalone, isDeclaredElsewhere },
        ))
          hosts.push(host);
      seen.add(selected);
    }
  };
  addProfiles(base);
  for (const overlay of overlays) {
    const resolved = budget < 0 ? undefined : resolveOverlay(overlay, reader);
    budget -= baseSize;
    if (resolved === undefined) unchecked.push(overlay.path);
    else addProfiles(readHosts(resolved, reader), overlay);
  }
  // The report collects the skipped files from all hosts, so one host is enough to carry them.
  const [first, ...others] = hosts;
  return first === undefined ? [] : [{ ...first, uncheckedVariants: unchecked }, ...others];
}

/** Such as `compose.prod.yaml`, which can complete the project even if the user didn't name it. */
function hasOtherComposeFile({ folder, paths }: ResolvedProject, { files }: HostReader): boolean {
  const names = [...(tryTo(() => files.store.entries(folder))?.keys() ?? [])];
  return names.some((name) => /compose.*\.ya?ml$/.test(name) && !paths.has(joinPath(folder, name)));
}

/** The hosts of the definition's services, which see only each other. */
function select(
  { path, hosts, services }: ProjectHosts,
  { profiles, overlay }: Pick<ComposeVariant, "profiles" | "overlay">,
  definition: ComposeDefinition,
): readonly InferredHost[] {
  const names = definition.services;
  const isSelected = ({ containerName = "" }: InferredHost): boolean => names.has(containerName);
  const isMaster = ({ node }: InferredHost): boolean => node.daemons.some(({ target }) => target.role === "masters");
  const selected = hosts.filter(isSelected);
  // If another profile has further masters, the selected ones mustn't be compared with the quorum.
  const lacksMasters = hosts.some((host) => isMaster(host) && !isSelected(host));
  const composeVariant =
    overlay === undefined && selected.length === hosts.length ? undefined : { profiles, overlay, lacksMasters };
  const running = services.filter(({ compose }) => names.has(compose?.name ?? ""));
  const containers = running.flatMap(({ compose }) => compose?.spec ?? []);
  return selected.map(({ compose, container, ...host }) => ({
    ...host,
    // Servers with different values of `projectKey` never run together.
    ...(composeVariant && { composeVariant, projectKey: [path, ...profiles].join("\0") }),
    ...(compose && { compose: { ...compose, definition } }),
    ...(container && { container: { ...container, siblingContainers: containers } }),
  }));
}

/** A repository can have `zk1/conf` for a mount of `/srv/zk1/conf`. Maps the files on the host to those in the repository. */
function copiesOfMounts(path: string, { files }: HostReader): ReadonlyMap<string, string> {
  const copies = new Map<string, string>();
  const entriesOf = (folder: string): ReadonlyMap<string, FileKind> | undefined =>
    tryTo(() => files.store.entries(folder));
  const sources = new Set(files.tryRead(path)?.match(/(?<=^[ \t]{0,99}- {1,9}["']?)\/[^\s:]+(?=:\/)/gm));
  for (const source of sources) {
    const parts = source.split("/").filter((part) => part !== "");
    // A single name such as `conf` could be anything.
    const endings = parts.slice(0, -1).map((_, index) => joinPath(folderOf(path), parts.slice(index).join("/")));
    const copy = endings.find((each) => entriesOf(folderOf(each))?.has(nameOf(each)) === true);
    if (copy === undefined) continue;
    const place = `/${parts.join("/")}`;
    if (entriesOf(folderOf(copy))?.get(nameOf(copy)) === "file") copies.set(place, copy);
    for (const [name, kind] of entriesOf(copy) ?? [])
      if (kind === "file") copies.set(`${place}/${name}`, `${copy}/${name}`);
  }
  return copies;
}
