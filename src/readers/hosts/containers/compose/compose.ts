// Finds the containers that Compose starts on a host, either through a service's command or manually.
//
// Each Compose service becomes the equivalent `docker run` command. Suppose that /srv/zk/compose.yaml has the service `zk` with
// `image: zookeeper:${TAG}`, `ZOO_MY_ID: 1` and the volume `./data:/data`, and that compose.override.yaml sets `ZOO_MY_ID: 2`:
//
//     command.ts     parses `docker compose up`           no `--file`, so the default files apply
//     project.ts     reads the files, and `.env`          two layers for `zk`
//     merge.ts       merges the layers                    `ZOO_MY_ID: 2` replaces `ZOO_MY_ID: 1`
//     variables.ts   expands variables                    `zookeeper:3.9`, if `.env` has `TAG=3.9`
//     keys.ts        translates each key to options       `--volume=/srv/zk/data:/data`
//     service.ts     assembles the command                docker run --volume=/srv/zk/data:/data --env=ZOO_MY_ID=2 zookeeper:3.9
import type { NodeFiles } from "../../files/node-files.ts";
import { commandsOf } from "../../init/start-commands.ts";
import { composeCommandIn, type ComposeCommand } from "./command.ts";
import { variableFileIn } from "./keys.ts";
import { listValues } from "./merge.ts";
import { composeFiles, readProject, resolvePath, type ServiceLayer, type Project } from "./project.ts";
import { readService } from "./service.ts";
import { unknownMarker } from "../../syntax/shell-words.ts";
import { unknownShellValue, interpolate, listRequired, type Variables } from "./variables.ts";
import { listOf, withoutTag } from "./yaml.ts";
import { serviceWith, type ServiceDefinition, type ProcessManagerReader } from "../../init/service-definition.ts";
import { toText } from "../../syntax/traced.ts";
import { traceVariables } from "../../syntax/traced-commands.ts";

export const compose: ProcessManagerReader = { services: composeServices, startedBy: startedByCompose };

/** Reads the Compose files in common locations, as if `docker compose up` had been run there. */
function composeServices(files: NodeFiles): readonly ServiceDefinition[] {
  const projects: Project[] = [];
  for (const folder of commonDirectories(files)) {
    if (!composeFiles.some((name) => files.list(folder).includes(name))) continue;
    const up: ComposeCommand = { folder, environment: new Map(), options: new Map(), services: [], others: [] };
    const project = readProject(up, files);
    if (project !== undefined) projects.push(project);
  }
  // A file that a larger project includes isn't a separate project.
  const isIncluded = ({ files: projectFiles }: Project): boolean =>
    projects.some((other) => other.files.length > projectFiles.length && other.files.includes(projectFiles[0] ?? ""));
  return projects
    .filter((project) => !isIncluded(project))
    .flatMap((project) => servicesOf(project, project.services, files));
}

/**
 * The project in the root directory, from the named files or else from the default ones. A variable that no file sets, and that
 * has no default, has an unknown value.
 */
export function resolveProject(named: readonly string[], files: NodeFiles): Project | undefined {
  const read = (unset: readonly string[]): Project | undefined => {
    const environment: Variables = new Map([
      ...unset.map((name) => [name, unknownShellValue] as const),
      // The root stands for the project's directory, whose real path is unknown, so `$PWD/data` is read as `./data`.
      ["PWD", { text: "." }],
    ]);
    return readProject(
      { folder: "/", environment, options: new Map([["--file", named]]), services: [], others: [] },
      files,
    );
  };
  // The first pass finds the files, and thereby the variables that they require.
  const known = read([]);
  if (known === undefined) return undefined;
  const variableFiles = [...known.services.values()]
    .flat()
    .flatMap(({ fields, folder, variables }) =>
      listOf(withoutTag(fields["env_file"])).map((item) =>
        resolvePath(interpolate(variableFileIn(item), variables).text, folder),
      ),
    );
  const texts = [...new Set([...known.documents.keys(), ...variableFiles])].map((path) => files.read(path) ?? "");
  const unset = texts.flatMap(listRequired).filter((name) => !known.variables.has(name));
  // The second pass makes those variables unknown instead of empty. It finds a project whenever the first one has.
  return unset.length === 0 ? known : (read(unset) ?? known);
}

/** The services of all profiles. One that is built from a missing Dockerfile is listed too, with an unknown image. */
export function listServices(project: Project, files: NodeFiles): readonly ServiceDefinition[] {
  return servicesOf(project, project.services, files, unknownMarker);
}

/** Searches two levels of all directories except the system's own, plus one more level in `/home`, `/root`, `/opt` and `/srv`. */
function commonDirectories(files: NodeFiles): readonly string[] {
  const within = (folder: string): readonly string[] => files.list(folder).map((name) => `${folder}/${name}`);
  const top = files.list("/").filter((name) => !/^(?:proc|sys|dev|usr|var|s?bin|lib\w*)$/.test(name));
  const parents = [...top.map((name) => `/${name}`), "/var/lib", "/var/tmp", "/usr/local"];
  const folders = parents.flatMap((parent) => [parent, ...within(parent)]);
  const deeper = folders.filter((folder) => /^\/(?:home|root|opt|srv)\/./.test(folder)).flatMap(within);
  return ["/", ...folders, ...deeper];
}

/** Finds the containers that a service starts with `docker compose up`, directly or in a script. */
export function startedByCompose(service: ServiceDefinition, files: NodeFiles): readonly ServiceDefinition[] {
  const mentionsCompose = (word: string): boolean =>
    word.includes("compose") || (word.startsWith("/") && files.read(word)?.includes("compose") === true);
  if (!service.commands.flat().some(mentionsCompose)) return [];
  const started: ServiceDefinition[] = [];
  const folder = service.workingDirectory ?? "/";
  for (const { words, environment, file, traced } of commandsOf(service, files)) {
    // A container service that mesosc generated is recognized by its layout.
    if (words.includes(`/etc/${service.name}/compose.yaml`)) continue;
    const variables = traceVariables(new Map([...service.environment, ...environment]), traced.variables);
    const command = composeCommandIn(words, folder, variables);
    const project = command === undefined ? undefined : readProject(command, files);
    if (command === undefined || project === undefined) continue;
    // Without any of its files, only the names indicate whether a project concerns the cluster.
    const isMissing = project.files.every((path) => files.resolve(path) === undefined);
    if (isMissing && !/zookeeper|\bzk|mesos|marathon|chronos/i.test([service.name, ...project.files].join())) continue;
    // `others` are the unrecognized options. An entry without names is never reported.
    const names = command.others;
    project.importIssues.push({ names, file, reason: `import ignores ${names.join(", ")} in \`docker compose\`` });
    started.push(...servicesOf(project, selectedBy(command, project), files));
  }
  return started;
}

/** The services that the command names or whose profile is active, and those that they depend on. */
export function selectedBy(
  command: Pick<ComposeCommand, "options" | "services">,
  project: Project,
): ReadonlyMap<string, readonly ServiceLayer[]> {
  const active = command.options.get("--profile") ?? listDefaultProfiles(project);
  const isActive = (name: string): boolean => {
    const profiles = listValues(project.services.get(name) ?? [], "profiles");
    return profiles.length === 0 || active.some((profile) => profile === "*" || profiles.includes(profile));
  };
  const names = new Set(command.services.length > 0 ? command.services : [...project.services.keys()].filter(isActive));
  const selected = new Map<string, readonly ServiceLayer[]>();
  // The loop also visits the names that it adds.
  for (const name of names) {
    const layers = project.services.get(name) ?? [];
    for (const needed of listValues(layers, "depends_on")) names.add(needed);
    // `profiles` has now been applied. If the key remained, it would be reported as one that isn't imported.
    selected.set(
      name,
      layers.map(({ fields: { profiles: _, ...fields }, ...layer }) => ({ ...layer, fields })),
    );
  }
  return selected;
}

export function listDefaultProfiles({ variables }: Project): readonly string[] {
  return toText(variables.get("COMPOSE_PROFILES") ?? "").match(/[^\s,]+/g) ?? [];
}

/**
 * An unreadable file becomes a service without commands, so that it is reported. `unbuiltImage` stands in for the image of a
 * service that has `build`, but neither `image` nor a readable Dockerfile. By default, such a service is omitted.
 */
function servicesOf(
  project: Project,
  selected: ReadonlyMap<string, readonly ServiceLayer[]>,
  files: NodeFiles,
  unbuiltImage?: string,
): readonly ServiceDefinition[] {
  const services = [...selected].flatMap(
    ([name, layers]) => readService(name, layers, project, files, unbuiltImage) ?? [],
  );
  if (project.problems.length === 0) return services;
  const [file = ""] = project.files;
  return [...services, serviceWith({ name: file, init: "other", file, importIssues: project.problems })];
}
