// Finds the files of a Compose project, and each file's definition of a service, including overrides, `extends` and `include`.
import { normalize, type NodeFiles } from "../../files/node-files.ts";
import type { ImportIssue } from "../../daemon-arguments.ts";
import type { ComposeCommand } from "./command.ts";
import { unknownShellValue, interpolate, parseVariables, type Variables } from "./variables.ts";
import { validateAliases } from "./yaml-aliases.ts";
import { fieldsOf, listOf, parseYaml, Replacement, textOf, textsOf, type Fields } from "./yaml.ts";
import { join, toText } from "../../syntax/traced.ts";

/** Compose uses the first one that exists, together with its override file. */
export const composeFiles = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
const overrideFiles = ["compose", "docker-compose"].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

export interface Project {
  readonly variables: Variables;
  /** The files that `--file` would have to name for this project, without a default override. */
  readonly mainFiles: readonly string[];
  /** The project's Compose files in order, including those from `include`. */
  readonly files: string[];
  /** Later layers override earlier ones. */
  readonly services: Map<string, readonly ServiceLayer[]>;
  readonly volumes: Map<string, Fields>;
  readonly networks: Map<string, Fields>;
  /** The documents of each file that was read, including the files from `extends`. */
  readonly documents: Map<string, readonly Fields[]>;
  /** Files or parts of files that can't be read, and that could define any service. */
  readonly problems: ImportIssue[];
  /** Project-level settings that aren't imported. They are reported with every service. */
  readonly importIssues: ImportIssue[];
}

/** One file's definition of a service. */
export interface ServiceLayer extends Place {
  readonly fields: Fields;
  /** The service as it was parsed, for the positions of its keys. */
  readonly parsed: unknown;
}

interface Place {
  readonly file: string;
  /** The base directory for relative paths. */
  readonly folder: string;
  readonly variables: Variables;
}

/** `networks`, `secrets`, `configs` and `models` affect only the services that reference them, and are reported there. */
const understood = /^(?:version|name|include|services|volumes|networks|secrets|configs|models|x-.*)$/;

/** Returns undefined if the command names no file, and its directory has none. */
export function readProject(command: ComposeCommand, files: NodeFiles): Project | undefined {
  const variableFiles = pathsIn("--env-file", command);
  const [ownFolder] = pathsIn("--project-directory", command).slice(-1);
  const named = pathsIn("--file", command);
  // Without `--file`, the `.env` of the working directory is read first, because its `COMPOSE_FILE` can name the Compose files.
  const environment =
    named.length > 0
      ? command.environment
      : variablesOf(variableFiles, ownFolder ?? command.folder, command.environment, files);
  const listed = named.length > 0 ? named : listComposeFiles(environment, command.folder);
  const paths = listed ?? findDefaultFiles(ownFolder ?? command.folder, files);
  const [first] = paths;
  if (first === undefined) return undefined;
  const folder = ownFolder ?? folderOf(first);
  // The `.env` beside the first Compose file adds the variables that aren't set yet, unless it is the one that was just read.
  const isEnvFileRead = named.length === 0 && folder === (ownFolder ?? command.folder);
  const variables = isEnvFileRead ? environment : variablesOf(variableFiles, folder, environment, files);
  const project: Project = {
    variables,
    mainFiles: listed ?? [first],
    files: [],
    services: new Map(),
    volumes: new Map(),
    networks: new Map(),
    documents: new Map(),
    problems: [],
    importIssues: variableFiles.filter((path) => files.resolve(path) === undefined).map(missingFile),
  };
  for (const file of paths) addFile({ file, folder, variables }, project, files);
  return project;
}

function listComposeFiles(variables: Variables, folder: string): readonly string[] | undefined {
  const listed = toText(variables.get("COMPOSE_FILE") ?? "");
  const separator = toText(variables.get("COMPOSE_PATH_SEPARATOR") ?? "") || ":";
  return listed === "" ? undefined : listed.split(separator).map((path) => resolvePath(path, folder));
}

function findDefaultFiles(folder: string, files: NodeFiles): readonly string[] {
  const present = files.list(folder);
  const main = composeFiles.find((name) => present.includes(name));
  if (main === undefined) return [];
  const override = overrideFiles.find((name) => present.includes(name));
  return (override === undefined ? [main] : [main, override]).map((name) => resolvePath(name, folder));
}

function pathsIn(option: string, { options, folder }: ComposeCommand): readonly string[] {
  return (options.get(option) ?? []).map((path) => resolvePath(path, folder));
}

/** Named files replace `.env`, and the environment overrides them all. */
function variablesOf(named: readonly string[], folder: string, environment: Variables, files: NodeFiles): Variables {
  const paths = named.length > 0 ? named : [resolvePath(".env", folder)];
  const text = join(
    paths.map((path) => files.trace(path) ?? ""),
    "\n",
  );
  // A value that depends on an unset variable, as in `DATA=$PWD/data`, is as uncertain as that variable.
  const { variables, uncertain } = parseVariables(text, environment);
  const result = new Map(environment);
  for (const [name, { origin }] of variables) {
    // `unknownShellValue` is only a placeholder for a value that the user's shell might set, so a file overrides it.
    const isSetAlready = (environment.get(name) ?? unknownShellValue) !== unknownShellValue;
    if (!uncertain.has(name) && !isSetAlready) result.set(name, origin.value);
  }
  return result;
}

/** Each document of a file overrides the earlier ones. */
function addFile(place: Place, project: Project, files: NodeFiles): void {
  project.files.push(place.file);
  for (const document of readDocuments(place.file, project, files)) addDocument(document, place, project, files);
}

function addDocument(document: Fields, place: Place, project: Project, files: NodeFiles): void {
  const { file } = place;
  // A file can override the services that it includes.
  for (const included of listOf(document["include"])) addIncluded(included, place, project, files);
  for (const [name, service] of Object.entries(servicesOf(document))) {
    // A `Replacement` is `zk: !override …`, which discards the earlier layers, or `zk: !reset`, which removes the service.
    const earlier = service instanceof Replacement ? [] : (project.services.get(name) ?? []);
    if (service instanceof Replacement && service.value === undefined) project.services.delete(name);
    else project.services.set(name, [...earlier, ...layersOf(name, document, place, project, files)]);
  }
  if (isFirstVersion(document)) return;
  for (const kind of ["volumes", "networks"] as const)
    for (const [name, fields] of Object.entries(fieldsOf(document[kind])))
      project[kind].set(name, { ...project[kind].get(name), ...fieldsOf(fields) });
  const names = Object.keys(document).filter((key) => !understood.test(key));
  project.importIssues.push({ names, file, reason: `mesosc has no setting for ${names.join(", ")}` });
}

/** An included file has its own directory and variables. */
function addIncluded(included: unknown, parent: Place, project: Project, files: NodeFiles): void {
  const { path = included, project_directory: ownFolder, env_file: variableFiles } = fieldsOf(included);
  const resolveAll = (value: unknown): readonly string[] =>
    textsOf(value).map((text) => resolvePath(interpolate(text, parent.variables).text, parent.folder));
  const paths = resolveAll(path);
  const folder = resolveAll(ownFolder)[0] ?? folderOf(paths[0] ?? parent.file);
  const variables = variablesOf(resolveAll(variableFiles), folder, parent.variables, files);
  for (const file of paths) if (!project.files.includes(file)) addFile({ file, folder, variables }, project, files);
}

/** Returns the layers of a service, with the services that it extends first. */
function layersOf(
  name: string,
  document: Fields,
  place: Place,
  project: Project,
  files: NodeFiles,
): readonly ServiceLayer[] {
  const layers: ServiceLayer[] = [];
  const visited = new Set<string>();
  let current = { name, document, place };
  for (;;) {
    const parsed = servicesOf(current.document)[current.name];
    const { extends: base, ...fields } = fieldsOf(parsed);
    layers.unshift({ ...current.place, fields, parsed });
    visited.add(`${current.place.file} ${current.name}`);
    if (base === undefined) return layers;
    const { file, folder, variables } = current.place;
    const baseName = interpolate(textOf(base) ?? textOf(fieldsOf(base)["service"]) ?? "", variables).text;
    const sourceText = textOf(fieldsOf(base)["file"]);
    if (sourceText !== undefined) {
      const path = resolvePath(interpolate(sourceText, variables).text, folder);
      const basePlace = { file: path, folder: folderOf(path), variables };
      const defining = readDocuments(path, project, files).findLast((each) => baseName in servicesOf(each));
      current = { name: baseName, document: defining ?? {}, place: basePlace };
    } else current = { ...current, name: baseName };
    const isCycle = visited.has(`${current.place.file} ${baseName}`);
    if (isCycle || !Object.hasOwn(servicesOf(current.document), baseName)) {
      const why = isCycle ? "which creates a cycle" : `which isn't defined in ${current.place.file}`;
      project.problems.push({ names: ["extends"], file, reason: `the service ${name} extends ${baseName}, ${why}` });
      return layers;
    }
  }
}

function readDocuments(file: string, project: Project, files: NodeFiles): readonly Fields[] {
  const documents = project.documents.get(file) ?? parseFile(file, project, files);
  project.documents.set(file, documents);
  return documents;
}

function parseFile(file: string, { problems }: Project, files: NodeFiles): readonly Fields[] {
  const text = files.trace(file);
  if (text === undefined) {
    problems.push(missingFile(file));
    return [];
  }
  const parsed = parseYaml(text);
  if ("documents" in parsed) {
    validateAliases(parsed.documents, text);
    return parsed.documents;
  }
  const { problem, cause, line } = parsed;
  problems.push({ names: [file], file, reason: `${problem}${line === undefined ? "" : ` on line ${line}`}: ${cause}` });
  return [];
}

function missingFile(file: string): ImportIssue {
  return { names: [file], file, reason: "Compose reads this file, but it is missing from the host's files" };
}

/** Version 1 of the file format has only services at the top level. */
export function isFirstVersion(document: Fields): boolean {
  return !Object.keys(document).some((key) => /^(?:services|version|include|name|volumes|networks)$/.test(key));
}

function servicesOf(document: Fields): Fields {
  return isFirstVersion(document) ? document : fieldsOf(document["services"]);
}

/**
 * A Compose file that is checked on its own is placed at the root of a virtual tree. This name stands for `..` above that root:
 * `resolvePath("../x", "/")` is `/^/x`. src/readers/import/loose-files/virtual-store.ts maps it to the real parent directory.
 */
export const parentDirectoryMarker = "^";

export function resolvePath(path: string, folder: string): string {
  if (path.startsWith("/")) return normalize(path);
  const parts: string[] = [];
  for (const part of `${folder}/${path}`.split("/")) {
    if (part === ".." && (parts.at(-1) ?? parentDirectoryMarker) !== parentDirectoryMarker) parts.pop();
    else if (part !== "" && part !== ".") parts.push(part === ".." ? parentDirectoryMarker : part);
  }
  return `/${parts.join("/")}`;
}

function folderOf(file: string): string {
  return file.slice(0, file.lastIndexOf("/")) || "/";
}
