// Describes each running daemon of a host as a service with one command, whether it runs on the host or in a container.
import { memoize } from "../../../support/memoize.ts";
import { isJava, withAbsolutePaths } from "../syntax/command-words.ts";
import { serviceSettingsOf, serviceWith, type ServiceDefinition } from "../init/service-definition.ts";
import {
  inspectedContainers,
  uninspectedContainer,
  type InspectedContainer,
} from "../containers/inspected-containers.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { environmentOfProcess, openFilesOf, processesIn, processFact, wordsIn } from "./process-facts.ts";
import { installationOf } from "./process-installation.ts";

/** The processes with their command lines, environments and limits, however they were started. */
export const runningProcesses = memoize((files: NodeFiles): readonly ServiceDefinition[] => {
  const containers = inspectedContainers(files);
  const withoutProcess = new Set(containers.values());
  const processes = processesIn(files).map((process) => {
    const id = processFact(process, "contained", files);
    if (id === undefined) return readProcess(process, files);
    const inspected = containers.get(id) ?? uninspectedContainer;
    withoutProcess.delete(inspected);
    return inContainer(readProcess(process, files), inspected);
  });
  const others = [...withoutProcess].map((inspected) =>
    inContainer(serviceWith({ name: "", file: `/mesosc/processes/${inspected.pid}` }), inspected),
  );
  return [...processes, ...others];
});

function readProcess(process: string, files: NodeFiles): ServiceDefinition {
  const folder = processFact(process, "folders", files);
  const environment = environmentOfProcess(process, files);
  return serviceWith({
    name: "",
    file: process,
    commands: [withAbsolutePaths(withExecutable(process, files), folder, files)],
    environment,
    workingDirectory: folder,
    isRunning: environment.size > 0,
    user: processFact(process, "users", files),
    // Generated services have one value for both limits. The JVM and Go raise the soft one to the hard one anyway.
    serviceSettings: serviceSettingsOf({ open_files: openFilesOf(process, files)?.hard }),
  });
}

/** The command line, with the executable's real path if the process was started by name. Java's path is a setting instead. */
function withExecutable(process: string, files: NodeFiles): readonly string[] {
  const words = wordsIn(process, files);
  const [name = "/", ...rest] = words;
  if (name.startsWith("/") || isJava(name)) return words;
  return [installationOf(process, files)?.executable ?? name, ...rest];
}

function inContainer(process: ServiceDefinition, inspected: InspectedContainer): ServiceDefinition {
  const { image, serviceSettings } = inspected.container;
  const importIssues = inspected.composeFiles.map((file) => ({
    names: [image],
    file,
    reason: "Compose created the container from this file; remove its service",
  }));
  // The engine starts such a container at boot.
  return {
    ...process,
    inspected,
    importIssues,
    init: serviceSettings.get("restart") === "always" ? "other" : undefined,
  };
}
