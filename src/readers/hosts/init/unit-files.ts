// Finds the files of systemd services on a host: units, their drop-ins, and the links that enable them.
import { nameOf, type NodeFiles } from "../files/node-files.ts";
import { loadedUnit } from "../processes/process-facts.ts";

/** From the highest precedence to the lowest. */
const unitFolders = ["/etc/systemd/system", "/run/systemd/system", "/lib/systemd/system", "/usr/lib/systemd/system"];

/** The `@1` of `agent@1`, which is an instance of the template `agent@`. */
const instanceSuffix = /@.*/;
const nonTemplateService = /[^@]\.service$/;

export interface UnitFiles {
  readonly path: string | undefined;
  /** In the order in which they apply. */
  readonly dropInPaths: readonly string[];
}

export function findUnitFiles(files: NodeFiles, name: string): UnitFiles {
  // systemd also loads units from generators, from `systemd-run` and from other directories. The output of `systemctl show`
  // reports their paths, but a file in the standard folders takes precedence.
  const properties = loadedUnit(name, files);
  const listReportedPaths = (property: string): readonly string[] => {
    const paths = properties?.get(property)?.split(" ") ?? [];
    return paths.filter((path) => files.resolve(path) !== undefined);
  };
  return {
    path: unitPath(files, name) ?? listReportedPaths("FragmentPath")[0],
    dropInPaths: mergeDropIns(listReportedPaths("DropInPaths"), findStandardDropIns(files, name)),
  };
}

/** The unit file of a service, or `/dev/null` if it is masked. `agent@1` can have its own file or use the template unit. */
export function unitPath(files: NodeFiles, name: string): string | undefined {
  const paths = listUnitNames(name).flatMap((each) => unitFolders.map((folder) => `${folder}/${each}.service`));
  const path = paths.find((each) => files.resolve(each) !== undefined);
  return path !== undefined && files.resolve(path) === "/dev/null" ? "/dev/null" : path;
}

function listUnitNames(name: string): readonly string[] {
  return name.includes("@") ? [name, name.replace(instanceSuffix, "@")] : [name];
}

/** Of several drop-ins with the same file name, only one applies: the most specific, and among those the one in `/etc`. */
function findStandardDropIns(files: NodeFiles, name: string): readonly string[] {
  const folders = listDropInFolders(name).flatMap((folder) => unitFolders.map((parent) => `${parent}/${folder}`));
  const byFileName = new Map<string, string>();
  for (const folder of folders)
    for (const file of files.list(folder))
      if (file.endsWith(".conf") && !byFileName.has(file)) byFileName.set(file, `${folder}/${file}`);
  return [...byFileName.values()];
}

/** The most specific one first: `a-b@c.service.d`, `a-b@.service.d`, `a-.service.d`, and `service.d` for all services. */
function listDropInFolders(name: string): readonly string[] {
  const names = new Set(listUnitNames(name));
  const parts = name.split("-");
  for (let count = parts.length - 1; count > 0; count--) names.add(`${parts.slice(0, count).join("-")}-`);
  return [...[...names].map((each) => `${each}.service.d`), "service.d"];
}

/** A standard drop-in replaces a reported one with the same file name. systemd sorts by file name, regardless of folder. */
function mergeDropIns(reported: readonly string[], standard: readonly string[]): readonly string[] {
  const byFileName = new Map<string, string>();
  for (const path of new Set([...reported, ...standard])) byFileName.set(nameOf(path), path);
  return [...byFileName].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, path]) => path);
}

/** File names such as `zookeeper.service`. */
export function listServiceUnits(files: NodeFiles): readonly string[] {
  return unitFolders.flatMap((folder) => files.list(folder)).filter((name) => nonTemplateService.test(name));
}

/** The file names of the units of any type that `systemctl enable` has linked into a folder like `multi-user.target.wants`. */
export function listEnabledUnits(files: NodeFiles): readonly string[] {
  return files
    .list("/etc/systemd/system")
    .filter((name) => name.endsWith(".wants") || name.endsWith(".requires"))
    .flatMap((folder) => files.list(`/etc/systemd/system/${folder}`));
}
