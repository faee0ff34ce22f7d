// The processes of a node, as the collector (targets/texts/collect.sh) stores them in /mesosc.
import { memoize, memoizeByText } from "../../support/memoize.ts";
import { serviceWith, type ServiceDefinition } from "./init/service-definition.ts";
import { nameOf, type NodeFiles } from "./node-files.ts";
import { withFolder } from "./working-directory.ts";

/** The processes with their command lines and environments, whatever started them. */
export const runningProcesses = memoize((files: NodeFiles): readonly ServiceDefinition[] =>
  processesIn(files).map((process) => readProcess(process, files)),
);

/** The services of systemd that run one of these programs. */
export function runningServices(files: NodeFiles): readonly string[] {
  return processesIn(files).flatMap((process) => noteOn(process, "services", files) ?? []);
}

/** A process is known by the file with its command line: `/mesosc/processes/812`. */
function processesIn(files: NodeFiles): readonly string[] {
  return files.list("/mesosc/processes").map((id) => `/mesosc/processes/${id}`);
}

function readProcess(process: string, files: NodeFiles): ServiceDefinition {
  const folder = noteOn(process, "folders", files);
  const command = withFolder(wordsIn(process, files), folder, files);
  const environment = new Map<string, string>();
  for (const variable of wordsIn(`/mesosc/environments/${nameOf(process)}`, files)) {
    const at = variable.indexOf("=");
    if (at > 0) environment.set(variable.slice(0, at), variable.slice(at + 1));
  }
  return serviceWith({
    name: "",
    file: process,
    commands: [command],
    environment,
    isRunning: environment.size > 0,
    user: noteOn(process, "users", files),
  });
}

/** Of a copy of a file in /proc, where each ends with a null character. */
export function wordsIn(path: string, files: NodeFiles): readonly string[] {
  const text = files.read(path) ?? "";
  return text === "" ? [] : text.replace(/\0$/, "").split("\0");
}

/**
 * Files with lines such as `812 zookeeper`: the working directory of a process, its account, its service of systemd, and its
 * configuration file if that has changed since it started.
 */
type Notes = "folders" | "users" | "services" | "changed";

export function noteOn(process: string, notes: Notes, files: NodeFiles): string | undefined {
  return notesById(files, notes).get(nameOf(process));
}

const notesById = memoizeByText((files: NodeFiles, notes): ReadonlyMap<string, string> => {
  const lines = (files.read(`/mesosc/${notes}`) ?? "").matchAll(/^(\S+) (.+)$/gm);
  return new Map([...lines].map(([, id = "", text = ""]) => [id, text]));
});
