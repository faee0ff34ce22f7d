// Reads a directory that is a copy of a host's file system, or of its `/etc`.
import { createNodeFiles, nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import { isDisabled } from "../../hosts/init/services.ts";
import { createVirtualStore, type VirtualTree } from "./virtual-store.ts";
import { folderOf } from "./paths.ts";
import { readHost, type HostReader, type InferredHost } from "./read-host.ts";
import { type RecognizedInput } from "./recognize.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";

interface HostTree {
  readonly host: InferredHost;
  /** The inputs that none of the host's services read, but that may still configure a daemon. */
  readonly remainingInputs: readonly RecognizedInput[];
}

const yamlFile = /\.ya?ml$/;
const runlevelDirectory = /^rc\d?\.d$/;

/** Undefined if the directory has no `etc`, or has templates such as `zoo.cfg.j2`, which a real host wouldn't have. */
export function readHostTree(
  folder: string,
  inputs: readonly RecognizedInput[],
  reader: HostReader,
): HostTree | undefined {
  const { store } = reader.files;
  if (inputs.some(({ path }) => path !== withoutTemplateSuffix(path))) return undefined;
  const isEtc = nameOf(folder) === "etc";
  if (!isEtc && store.entries(folder)?.get("etc") !== "directory") return undefined;

  const mounts: VirtualTree = { tree: [isEtc ? "/etc" : "/", folder], files: new Map() };
  const host = removeComposeDaemons(readHost(folder, createVirtualStore(store, mounts, reader.inputs), reader));
  const files = createNodeFiles(createVirtualStore(store, mounts, reader.inputs));
  return { host, remainingInputs: findRemainingInputs(inputs, host, files) };
}

/** Each service of a Compose file was already read as a host of its own. */
function removeComposeDaemons(host: InferredHost): InferredHost {
  const daemons = host.node.daemons.filter(({ definedIn = "" }) => !yamlFile.test(definedIn));
  return { ...host, node: { ...host.node, daemons } };
}

function findRemainingInputs(
  inputs: readonly RecognizedInput[],
  host: InferredHost,
  files: NodeFiles,
): readonly RecognizedInput[] {
  const options = host.node.daemons.flatMap((daemon) => [...daemon.options.values()]);
  const usedPaths = new Set([...host.paths, ...options.map(({ file }) => folderOf(file))]);
  const zooCfgs = inputs.filter(({ kind, path }) => kind === "zoo-cfg" && !usedPaths.has(path));
  const mesosInputs = inputs.filter(({ kind }) => kind !== "zoo-cfg" && kind !== "myid");
  const areServicesKnown = listsEnabledServices(files);
  if (host.node.daemons.length === 0 && !areServicesKnown) return [...zooCfgs, ...mesosInputs];

  // Packages also install the files of services that don't run, such as `/etc/mesos-master` on an agent.
  const belongsToDisabledService = ({ virtualPath }: RecognizedInput): boolean => {
    const isInstalled = files.resolve(virtualPath) !== undefined;
    const service = virtualPath.split("/")[2] ?? "";
    return isInstalled && (areServicesKnown || isDisabled(files, service));
  };
  const optionDirectories = mesosInputs
    .filter((input) => !belongsToDisabledService(input))
    .filter(({ kind, path }) => kind === "option-directory" && !usedPaths.has(path));
  if (optionDirectories.length === 0) return zooCfgs;
  // All daemons share `/etc/mesos/zk`, so the remaining ones need it even if a service has read it.
  return [...zooCfgs, ...optionDirectories, ...mesosInputs.filter(({ kind }) => kind === "zk-url")];
}

/** Whether the copy includes the directories whose links enable services at boot. */
function listsEnabledServices(files: NodeFiles): boolean {
  return (
    files.list("/etc").some((name) => runlevelDirectory.test(name)) ||
    files.list("/etc/systemd/system").some((name) => name.endsWith(".wants"))
  );
}
