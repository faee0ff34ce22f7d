// Reads the hosts of each Compose project, once for each profile and each overlay that can start them.
import { groupBy } from "../../../support/group-by.ts";
import { maxRepeatedSize } from "../../../support/limits.ts";
import { tryTo } from "../../../support/try-to.ts";
import { listServices } from "../../hosts/containers/compose/compose.ts";
import { createNodeFiles, nameOf, type FileKind } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { selectProfiles } from "./compose-profiles.ts";
import {
  findComposeProjects,
  resolveOverlay,
  type ComposeSearch,
  type ProjectOverlay,
  type ResolvedProject,
} from "./compose-projects.ts";
import { readServiceHosts } from "./container-hosts.ts";
import { mount, type MountedStore } from "./mounts.ts";
import { readMounted, type Alternative, type HostReader, type PlainHost } from "./read-host.ts";
import { joinPath, folderOf } from "./paths.ts";

interface ProjectHosts extends ResolvedProject {
  readonly services: readonly ServiceDefinition[];
  /** Those of all profiles. */
  readonly hosts: readonly PlainHost[];
}

export function readComposeHosts(search: ComposeSearch, reader: HostReader): PlainHost[] {
  const { projects, overlays } = findComposeProjects(search, reader);
  const byBase = groupBy(overlays, ({ base }) => base);
  const read = projects.map((project) => ({ base: readHosts(project, reader), own: byBase.get(project) ?? [] }));
  // A file that another one extends is a template, unless `docker compose up` starts it in that directory.
  const extended = new Set(read.flatMap(({ base }) => listExtended(base)));
  const extendedBeside = new Set(
    read.flatMap(({ base }) => listExtended(base).filter((path) => folderOf(path) === base.folder)),
  );
  const isTemplate = ({ path, isDefault }: ProjectHosts): boolean =>
    extended.has(path) && !(isDefault && search.hasAlternatives && extendedBeside.has(path));
  return read
    .filter(({ base, own }) => own.length > 0 || !isTemplate(base))
    .flatMap(({ base, own }) => (search.hasAlternatives ? readAlternatives(base, own, reader) : base.hosts));
}

function listExtended({ path, paths, hosts }: ProjectHosts): readonly string[] {
  return hosts.length === 0 ? [] : [...paths].filter((each) => each !== path);
}

function readHosts(resolved: ResolvedProject, reader: HostReader): ProjectHosts {
  const { project, folder, path, paths } = resolved;
  const files = new Map(resolved.composeFiles.flatMap((each) => [...copiesOfMounts(each, reader)]));
  const mounted = (): MountedStore =>
    mount(reader.files.store, { tree: ["/", folder], files, hasParents: true }, reader.inputs);
  const store = mounted();
  const services = readMounted(path, store, reader.files, () => listServices(project, createNodeFiles(store)));
  const hosts = readServiceHosts(path, services, { mounted, used: new Set([...paths, ...store.used]) }, reader);
  return { ...resolved, services, hosts };
}

/** Each alternative repeats its base, so they stop at a size that is proportional to that of the files. */
function readAlternatives(
  base: ProjectHosts,
  overlays: readonly ProjectOverlay[],
  reader: HostReader,
): readonly PlainHost[] {
  const measure = (paths: Iterable<string>): number =>
    [...paths].reduce((sum, path) => sum + (reader.files.peek(path)?.length ?? 0), 0);
  const baseSize = measure(base.paths);
  let budget = maxRepeatedSize + 10 * (baseSize + measure(overlays.map(({ path }) => path)));
  const hosts: PlainHost[] = [];
  const unchecked: string[] = [];
  const addProfiles = (read: ProjectHosts, overlay?: ProjectOverlay): void => {
    const seen = new Set<string>();
    const sizeOfService = measure(read.paths) / read.project.services.size;
    const isStandalone = read.isDefault && overlays.length === 0 && !hasOtherComposeFile(read, reader);
    for (const { profiles, services } of selectProfiles(read.project, read.hosts)) {
      if (budget < 0) return void unchecked.push(read.path);
      budget -= services.size * sizeOfService;
      const selected = [...services].join();
      if (!seen.has(selected))
        for (const host of select(read, { profiles, overlay }, services, isStandalone)) hosts.push(host);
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
  const [first, ...others] = hosts;
  return first === undefined ? [] : [{ ...first, uncheckedAlternatives: unchecked }, ...others];
}

/** Such as `compose.prod.yaml`, which can complete the project even if the user didn't name it. */
function hasOtherComposeFile({ folder, paths }: ResolvedProject, { files }: HostReader): boolean {
  const names = [...(tryTo(() => files.store.entries(folder))?.keys() ?? [])];
  return names.some((name) => /compose.*\.ya?ml$/.test(name) && !paths.has(joinPath(folder, name)));
}

/** The hosts of the named services, which see only each other. */
function select(
  { project, path, hosts, services }: ProjectHosts,
  { profiles, overlay }: Pick<Alternative, "profiles" | "overlay">,
  names: ReadonlySet<string>,
  isStandalone: boolean,
): readonly PlainHost[] {
  const isSelected = ({ service = "" }: PlainHost): boolean => names.has(service);
  const isMaster = ({ node }: PlainHost): boolean => node.daemons.some(({ target }) => target.role === "masters");
  const selected = hosts.filter(isSelected);
  const lacksMasters = hosts.some((host) => isMaster(host) && !isSelected(host));
  const alternative =
    overlay === undefined && selected.length === hosts.length ? undefined : { profiles, overlay, lacksMasters };
  const running = services.filter(({ compose }) => names.has(compose?.name ?? ""));
  const projectWords = running.flatMap(({ written }) => written?.commands[0] ?? []);
  const containers = running.flatMap(({ compose }) => compose?.facts ?? []);
  const definition = { project, services: names, isStandalone };
  return selected.map(({ compose, container, ...host }) => ({
    ...host,
    ...(alternative && { alternative, project: [path, ...profiles].join("\0") }),
    ...(compose && { compose: { ...compose, projectWords, definition } }),
    ...(container && { container: { ...container, project: containers } }),
  }));
}

/** A repository can have `zk1/conf` for a mount of `/srv/zk1/conf`. Maps the files on the host to those in the repository. */
function copiesOfMounts(path: string, { files }: HostReader): ReadonlyMap<string, string> {
  const copies = new Map<string, string>();
  const entriesOf = (folder: string): ReadonlyMap<string, FileKind> | undefined =>
    tryTo(() => files.store.entries(folder));
  const sources = new Set(files.peek(path)?.match(/(?<=^[ \t]{0,99}- {1,9}["']?)\/[^\s:]+(?=:\/)/gm));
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
