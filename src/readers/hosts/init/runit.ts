// Reads the services of runit and daemontools: directories with a `run` script.
import { normalize, type NodeFiles } from "../files/node-files.ts";
import { serviceWith, type ServiceDefinition, type ProcessManagerReader } from "./service-definition.ts";
import { readStartScript } from "./start-script.ts";
import { setting, slice, toTexts, type TracedSetting } from "../syntax/traced.ts";

export const runit: ProcessManagerReader = { services: runitServices };

/** Enabled services are linked from one of these directories. Backups of `/etc` may lack the links. */
const started = ["/etc/service", "/var/service", "/service"];

function runitServices(files: NodeFiles): readonly ServiceDefinition[] {
  const services: ServiceDefinition[] = [];
  for (const [folder, name] of serviceFolders(files)) {
    const isEnabled = files.resolve(`${folder}/run`) !== undefined && files.resolve(`${folder}/down`) === undefined;
    if (!isEnabled) continue;
    const script = readStartScript(files, `${folder}/run`, folder);
    const fromFiles = variablesFromFiles(script.commands, folder, files);
    const environment = new Map([...script.environment, ...toTexts(fromFiles)]);
    const traced = { ...script.traced, variables: [...script.traced.variables, ...fromFiles] };
    services.push(serviceWith({ name, init: "other", ...script, environment, traced }));
  }
  return services;
}

/** Maps directories to service names, because several links can point to the same directory. */
function serviceFolders(files: NodeFiles): ReadonlyMap<string, string> {
  const present = started.filter((parent) => files.resolve(parent) !== undefined);
  const names = new Map<string, string>();
  for (const parent of present.length > 0 ? present : ["/etc/sv"]) {
    for (const name of files.list(parent)) {
      const folder = files.resolve(`${parent}/${name}`);
      if (folder !== undefined) names.set(folder, name);
    }
  }
  return names;
}

/** `chpst -e env` and `envdir env`: each file in that directory is a variable. The script runs in `folder`. */
function variablesFromFiles(
  commands: ServiceDefinition["commands"],
  folder: string,
  files: NodeFiles,
): readonly TracedSetting[] {
  const variables: TracedSetting[] = [];
  for (const word of commands.flatMap(variableFolders)) {
    const directory = word.startsWith("/") ? word : normalize(`${folder}/${word}`);
    for (const name of files.list(directory)) {
      const content = files.trace(`${directory}/${name}`) ?? { text: "" };
      variables.push(setting("variable", name, slice(content, 0, content.text.search(/\n|$/))));
    }
  }
  return variables;
}

function variableFolders(words: readonly string[]): readonly string[] {
  const hasChpst = words.some((word) => /(?:^|\/)chpst$/.test(word));
  const namesFolder = (word = ""): boolean => /(?:^|\/)envdir$/.test(word) || (hasChpst && word === "-e");
  return words.filter((_, index) => namesFolder(words[index - 1]));
}
