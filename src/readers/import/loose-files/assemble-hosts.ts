// Assembles hosts from individual files, such as `conf/zoo1.cfg`, by giving each the virtual path at which a package would
// install it.
import { groupBy } from "../../../support/group-by.ts";
import { tryTo } from "../../../support/try-to.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";
import { addAdjacentUnit } from "./adjacent-unit.ts";
import { createVirtualStore, type VirtualPaths } from "./virtual-store.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";
import { readHost, type HostReader, type InferredHost } from "./read-host.ts";
import {
  myidVirtualPath,
  isOptionFile,
  isOptionSubdirectory,
  zooCfgVirtualPath,
  urlVirtualPath,
  type RecognizedInput,
} from "./recognize.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";

/**
 * Reads the inputs of one directory. They normally form one host, which comes first in the result. `idFiles` are the
 * `myid` files of the subdirectories that have no other configuration.
 */
export function assembleHosts(
  folder: string,
  inputs: readonly RecognizedInput[],
  idFiles: readonly RecognizedInput[],
  reader: HostReader,
): readonly InferredHost[] {
  const { files } = reader;
  const read = (path: string, mounts: VirtualPaths): InferredHost =>
    readHost(
      path,
      createVirtualStore(files.store, { files: addAdjacentUnit(mounts, folder, reader) }, reader.inputs),
      reader,
    );
  const folderMounts = new Map<string, string>();
  const separateHosts: InferredHost[] = [];

  // A `myid` and a dynamic file only get a virtual path together with their `zoo.cfg`.
  const dynamicFiles = new Set(
    inputs.map(({ kind, path }) => kind === "zoo-cfg" && findDynamicFile(path, files)?.path),
  );
  const byMountPath = groupBy(inputs, ({ kind, path, virtualPath }) =>
    kind === "myid" || dynamicFiles.has(path) ? undefined : virtualPath,
  );
  for (const group of byMountPath.values()) {
    const isUnique = group.length === 1;
    for (const input of group) {
      const mounts = chooseVirtualPaths(input, { folder, isUnique }, files);
      const lacksId = input.kind === "zoo-cfg" && !mounts.has(myidVirtualPath);
      if (!isUnique) {
        // Files with the same virtual path belong to different hosts, such as `zoo1.cfg` and `zoo2.cfg`.
        separateHosts.push(read(input.path, assumeAgentIfOnlyUrl(mounts, [input])));
      } else if (lacksId && idFiles.length > 1) {
        // Several servers share this `zoo.cfg`, and differ only in their IDs.
        for (const idFile of idFiles)
          separateHosts.push(read(findHostFolder(idFile, folder), new Map(mounts).set(myidVirtualPath, idFile.path)));
      } else {
        for (const [virtualPath, path] of mounts) folderMounts.set(virtualPath, path);
      }
    }
  }
  if (folderMounts.size === 0) return separateHosts;
  return [read(folder, assumeAgentIfOnlyUrl(folderMounts, inputs)), ...separateHosts];
}

/** The directories between a host's own directory and its files. */
const usualDirectory =
  /^(?:etc|opt|usr|local|var|lib|srv|conf(?:ig|_example)?|cfg|data|defaults?|files|templates|zookeeper|kafka|mesos|marathon|chronos|(?:apache-)?zookeeper-\d+\.\d[^/]*|kafka_\d[^/]*)$/;

/** Returns `/repo/z1` for `/repo/z1/etc/zookeeper/conf/zoo.cfg`, but never a directory above `root`. */
export function findHostFolder({ kind, path }: RecognizedInput, root: string): string {
  let folder = folderOf(path);
  // A directory of options can be the root itself.
  if (kind === "option-directory" && folder.length < root.length) return root;
  while (folder.length > root.length && usualDirectory.test(nameOf(folder))) folder = folderOf(folder);
  return folder;
}

/** A host whose only Mesos configuration is the masters' URL is an agent. */
function assumeAgentIfOnlyUrl(mounts: VirtualPaths, inputs: readonly RecognizedInput[]): VirtualPaths {
  const urlFile = mounts.get(urlVirtualPath);
  if (urlFile === undefined || inputs.some(({ kind }) => kind === "option-directory" || kind === "variables"))
    return mounts;
  return new Map(mounts).set("/etc/mesos-slave/master", urlFile);
}

interface InputContext {
  /** The host's directory. */
  readonly folder: string;
  /** Whether no other input in `folder` has the same virtual path. */
  readonly isUnique: boolean;
}

function chooseVirtualPaths(input: RecognizedInput, context: InputContext, files: UserFiles): VirtualPaths {
  if (input.kind === "zoo-cfg") return chooseServerPaths(input.path, context, files);
  if (input.kind === "option-directory") return chooseOptionPaths(input, files);
  return new Map([[input.virtualPath, input.path]]);
}

function chooseOptionPaths(directory: RecognizedInput, files: UserFiles): VirtualPaths {
  const mounts = new Map<string, string>();
  const addFiles = (folder: string, mountFolder: string): void => {
    for (const [name, kind] of files.store.entries(folder) ?? []) {
      const option = withoutTemplateSuffix(name);
      if (!isOptionFile(name) || option.includes(".")) continue;
      const path = joinPath(folder, name);
      const virtualPath = `${mountFolder}/${option}`;
      if (kind === "file") {
        // An agent has no option `zk`. In a directory such as an Ansible role's, that file is meant for `/etc/mesos`.
        const isUrl = directory.assumedRole !== undefined && virtualPath === "/etc/mesos-slave/zk";
        mounts.set(isUrl ? urlVirtualPath : virtualPath, path);
      } else if (kind === "directory" && folder === directory.path && isOptionSubdirectory(name)) {
        addFiles(path, virtualPath);
      }
    }
  };
  addFiles(directory.path, directory.virtualPath);
  return mounts;
}

/** Places a `zoo.cfg`, and the files near it that belong to the same server. */
function chooseServerPaths(zooCfg: string, context: InputContext, files: UserFiles): VirtualPaths {
  const settings = parseProperties(files.tryRead(zooCfg) ?? "");
  const configFolder = folderOf(zooCfg);
  const mounts = new Map([[zooCfgVirtualPath, zooCfg]]);
  const mountFirstExisting = (virtualPath: string, candidates: readonly string[]): void => {
    const path = candidates.find((candidate) => isFile(candidate, files));
    if (path !== undefined) mounts.set(virtualPath, path);
  };

  for (const name of ["zookeeper-env.sh", "java.env"])
    mountFirstExisting(joinPath(folderOf(zooCfgVirtualPath), name), [joinPath(configFolder, name)]);
  const dynamicFile = findDynamicFile(zooCfg, files);
  if (dynamicFile !== undefined) mountFirstExisting(dynamicFile.virtualPath, [dynamicFile.path]);
  mountFirstExisting(myidVirtualPath, listMyidCandidates(settings.get("dataDir") ?? "", configFolder, context));
  return mounts;
}

/** The file beside a `zoo.cfg` that has the name in its `dynamicConfigFile`. It may not exist. */
function findDynamicFile(zooCfg: string, files: UserFiles): Pick<RecognizedInput, "path" | "virtualPath"> | undefined {
  const written = parseProperties(files.tryRead(zooCfg) ?? "").get("dynamicConfigFile") ?? "";
  const path = joinPath(folderOf(zooCfg), nameOf(written));
  if (written === "" || path === zooCfg) return undefined;
  return {
    path,
    virtualPath: written.startsWith("/") ? written : joinPath(folderOf(zooCfgVirtualPath), nameOf(written)),
  };
}

const pathSeparators = /[/\\]+/;
const emptyOrDots = /^\.*$/;

/**
 * On a host, `myid` is in `dataDir`, but a repository rarely reproduces that whole path. For `dataDir=/var/lib/zk1`,
 * the candidates are `var/lib/zk1/myid`, `lib/zk1/myid` and `zk1/myid` near the `zoo.cfg`, the most specific first.
 */
function listMyidCandidates(
  dataDir: string,
  configFolder: string,
  { folder, isUnique }: InputContext,
): readonly string[] {
  const segments = dataDir.split(pathSeparators).filter((segment) => !emptyOrDots.test(segment));
  const relativePaths = segments.map((_, index) => `${segments.slice(index).join("/")}/myid`);
  // With several servers in the directory, these files could belong to any of them.
  if (isUnique) relativePaths.push("myid", "data/myid");

  const bases = [configFolder, isUnique ? folder : folderOf(configFolder)];
  if (nameOf(configFolder).startsWith("conf")) bases.push(folderOf(configFolder));
  return relativePaths.flatMap((path) => bases.map((base) => joinPath(base, path)));
}

function isFile(path: string, { store }: UserFiles): boolean {
  return tryTo(() => store.entries(folderOf(path))?.get(nameOf(path))) === "file";
}
