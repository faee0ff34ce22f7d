// Reads the `[program:NAME]` sections of supervisor's INI files.
import { expandGlob, type NodeFiles } from "../files/node-files.ts";
import { parseUnit, splitTracedWords } from "../syntax/unit.ts";
import { withAbsolutePaths } from "../syntax/command-words.ts";
import {
  serviceSettingsOf,
  serviceWith,
  type ServiceDefinition,
  type ProcessManagerReader,
} from "./service-definition.ts";
import {
  matchAll,
  replaceAll,
  setting,
  toText,
  toTexts,
  trim,
  type TracedSetting,
  type Traced,
} from "../syntax/traced.ts";

export const supervisor: ProcessManagerReader = {
  services: supervisorPrograms,
  startedBy: ({ commands }, files) => commands.flatMap((words) => startedBySupervisor(words, files)),
};

const folders = ["/etc/supervisor", "/etc/supervisor/conf.d", "/etc/supervisord.d", "/etc/supervisor.d"];

function supervisorPrograms(files: NodeFiles): readonly ServiceDefinition[] {
  const folderFiles = folders.flatMap((folder) => files.list(folder).map((name) => `${folder}/${name}`));
  const paths = [...folderFiles, "/etc/supervisord.conf"].filter(
    (path) => /\.(?:conf|ini)$/.test(path) && files.resolve(path) !== undefined,
  );
  return programsOf(paths, files);
}

/** Finds the services that `supervisord -c FILE` starts. */
function startedBySupervisor(words: readonly string[], files: NodeFiles): readonly ServiceDefinition[] {
  const file = configurationIn(words);
  return file === undefined ? [] : programsOf([file, ...includedBy(file, files)], files);
}

/** Undefined if the command doesn't start supervisor, or names no file. */
function configurationIn(words: readonly string[]): string | undefined {
  const at = words.findIndex((word) => /(?:^|\/)supervisord$/.test(word));
  if (at < 0) return undefined;
  for (let index = at + 1; index < words.length; index++) {
    const word = words[index] ?? "";
    if (word === "-c" || word === "--configuration") return words[index + 1];
    const attached = /^(?:-c|--configuration=)(.+)/.exec(word)?.[1];
    if (attached !== undefined) return attached;
  }
  return undefined;
}

/** Patterns are relative to the file's directory, which `%(here)s` also refers to. */
function includedBy(file: string, files: NodeFiles): readonly string[] {
  const here = file.replace(/\/[^/]*$/, "");
  const lists = parseUnit(files.read(file) ?? "").filter(({ key }) => key === "include.files");
  const patterns = lists.flatMap(({ value }) => value.replaceAll("%(here)s", here).split(/\s+/));
  return patterns.flatMap((pattern) => expandGlob(pattern.startsWith("/") ? pattern : `${here}/${pattern}`, files));
}

/** One of the files configures supervisor itself, and all services inherit its open file limit. */
function programsOf(paths: readonly string[], files: NodeFiles): readonly ServiceDefinition[] {
  const texts = paths.map((path) => ({ path, text: files.trace(path) ?? { text: "" } }));
  const openFiles = texts.flatMap(({ text }) => parseUnit(text)).find(({ key }) => key === "supervisord.minfds")?.value;
  return texts.flatMap(({ path, text }) => programsIn(text, path, openFiles, files));
}

/** Settings that are imported, or that only affect how supervisor monitors the process. All others are reported. */
const understood =
  /^(?:command|autostart|autorestart|stopwaitsecs|user|environment|process_name|priority|start\w+|exitcodes|(?:stop|kill)asgroup|redirect_stderr|std(?:out|err)_(?:logfile_|capture_|events_|syslog)\w*)$/;

/** With these values, the generated service behaves the same. */
const equivalent = /^(?:numprocs=1|stopsignal=TERM|std(?:out|err)_logfile=(?:AUTO|NONE|syslog|\/dev\/.*))$/i;

const restarts: Readonly<Record<string, string>> = { true: "always", unexpected: "on-failure", false: "no" };

function programsIn(
  text: Traced,
  file: string,
  openFiles: string | undefined,
  files: NodeFiles,
): readonly ServiceDefinition[] {
  const services: ServiceDefinition[] = [];
  for (const [name, section] of programSections(text)) {
    const settings = new Map(Array.from(section, ([key, value]) => [key, value.text]));
    if (/^(?:false|no|off|0)$/i.test(settings.get("autostart") ?? "")) continue;
    const words = splitTracedWords(section.get("command") ?? { text: "" });
    const variables = variablesIn(section.get("environment") ?? { text: "" });
    const command = withAbsolutePaths(words.map(toText), settings.get("directory"), files);
    const serviceSettings = serviceSettingsOf({
      stop_timeout: settings.get("stopwaitsecs"),
      open_files: openFiles,
      restart: restarts[settings.get("autorestart")?.toLowerCase() ?? ""],
    });
    const unhandled = [...settings].filter(
      ([key, value]) => !understood.test(key) && !equivalent.test(`${key}=${value}`),
    );
    services.push(
      serviceWith({
        name,
        init: "other",
        file,
        commands: [command],
        environment: toTexts(variables),
        traced: { commands: [words], variables },
        user: settings.get("user"),
        serviceSettings,
        unhandled: unhandled.map(([key]) => key),
      }),
    );
  }
  return services;
}

/** The settings of each `[program:NAME]` section, keyed by name. */
function programSections(text: Traced): ReadonlyMap<string, ReadonlyMap<string, Traced>> {
  // An indented line continues the previous one.
  const joined = replaceAll(text, /\r?\n[ \t]+(?=\S)/g, () => " ");
  const sections = new Map<string, Map<string, Traced>>();
  for (const { key, traced } of parseUnit(joined)) {
    const [, name, option = ""] = /^program:(.+)\.(\w+)$/.exec(key) ?? [];
    if (name === undefined) continue;
    const withoutComment = replaceAll(traced.origin.value, /(?:^|(?<!\s)\s+);.*/g, () => "");
    const settings = sections.get(name) ?? new Map<string, Traced>();
    settings.set(
      option,
      replaceAll(withoutComment, /%\(program_name\)s/g, () => name),
    );
    sections.set(name, settings);
  }
  return sections;
}

/** `A=1,B="two words"` */
function variablesIn(list: Traced): readonly TracedSetting[] {
  return Array.from(matchAll(list, /\b(\w+)\s*=\s*("[^"]*"|'[^']*'|[^,]*)/dg), ([pair, name = pair, value = pair]) =>
    setting(
      "variable",
      name,
      replaceAll(trim(value), /^["']|["']$/g, () => ""),
    ),
  );
}
