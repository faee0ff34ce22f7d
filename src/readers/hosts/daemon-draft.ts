// The mutable state that accumulates while a daemon's files are read.
//
// For a unit that runs `/opt/zk/bin/zkServer.sh start-foreground` with `JVMFLAGS=-Xmx2g`, `createDraft` returns a draft whose
// `variables` has `JVMFLAGS`, and whose `options` are still empty.
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillPath, isGeneratedFile } from "./layouts/layouts.ts";
import type { LayoutMatch } from "./layouts/match-layout.ts";
import { withDefaults, type NodeFiles } from "./files/node-files.ts";
import type { ConfiguredOption, PropertyFile, ImportIssue } from "./daemon-arguments.ts";
import { unknownDirectory, unknownValue } from "./unknown-values.ts";
import { indexByName, type TracedSetting, type Traced } from "./syntax/traced.ts";
import { parseAssignments, traceVariables } from "./syntax/traced-commands.ts";

export interface Variable {
  readonly name: string;
  readonly value: string;
  /** Where it is set. */
  readonly file: string;
  readonly traced: TracedSetting;
}

export interface DaemonDraft {
  readonly layoutMatch: LayoutMatch;
  readonly service: ServiceDefinition;
  /** Where the service is defined, or else its name. */
  readonly file: string;
  readonly hostFiles: NodeFiles;
  /** The host's files, plus the package's defaults. */
  readonly files: NodeFiles;

  /** These become the fields of `DaemonArguments`. */
  readonly options: Map<string, ConfiguredOption>;
  readonly environment: Map<string, string>;
  readonly serviceSettings: Map<string, string>;
  readonly secrets: Set<string>;
  readonly importIssues: ImportIssue[];

  /** The start script's variables. */
  readonly variables: Map<string, TracedSetting>;
  /** JVM arguments, keyed by the variable that holds them. */
  readonly jvmVariables: Map<string, readonly Traced[]>;
  /** The variable that last set each option. */
  readonly optionVariables: Map<string, Variable>;
  /** Maps log destinations, such as `ROLLINGFILE`, to the files that set them. */
  readonly logDestinations: Map<string, string>;
  /** Files with more options, by the option that names them. */
  readonly included: Map<string, string>;
  /** The names of all settings and variables that were found, including those without an effect. */
  readonly names: Set<string>;
  /** The positions that findings point to: of variables and directives by name, and of the lines of properties files. */
  readonly traced: {
    readonly names: Map<string, TracedSetting>;
    readonly properties: Map<string, readonly TracedSetting[]>;
    readonly propertyFiles: PropertyFile[];
  };
}

export function createDraft(layoutMatch: LayoutMatch, service: ServiceDefinition, hostFiles: NodeFiles): DaemonDraft {
  const serviceSettings = new Map(service.serviceSettings);
  const openFiles = layoutMatch.command?.openFiles;
  if (openFiles !== undefined) serviceSettings.set("open_files", openFiles);
  // A command has the assignments of the service and of the scripts that lead to it. Without one, only the service's exist.
  const { words = [], variables: assignments = service.traced?.variables ?? [] } = layoutMatch.command?.traced ?? {};
  const variables = traceVariables(layoutMatch.environment, [...assignments, ...parseAssignments(words)]);
  return {
    layoutMatch,
    service,
    file: ownScriptOf(layoutMatch) ?? service.file ?? service.name,
    hostFiles,
    files: layoutMatch.layout.packaged === undefined ? hostFiles : withDefaults(hostFiles, layoutMatch.layout.packaged),
    options: new Map(),
    environment: new Map(),
    serviceSettings,
    secrets: new Set(),
    importIssues: [],
    variables,
    jvmVariables: new Map(),
    optionVariables: new Map(),
    logDestinations: new Map(),
    included: new Map(),
    names: new Set(),
    traced: {
      names: new Map([
        ...variables,
        // The variables that a container's image ignores, and the directives of a unit or the keys of a Compose service.
        ...indexByName([...(service.traced?.ignored ?? []), ...(service.traced?.keys ?? [])]),
      ]),
      properties: new Map(),
      propertyFiles: [],
    },
  };
}

/**
 * The start script that mesosc generates for the generic packaging (`custom`), if the service runs it. The script has all
 * settings, and is private if one is secret. Only that packaging has a `launch`: the class path or executable of its command.
 */
export function ownScriptOf(layoutMatch: LayoutMatch): string | undefined {
  const script = layoutMatch.command?.file ?? "";
  return layoutMatch.launch !== undefined && isGeneratedFile(script, layoutMatch) ? script : undefined;
}

/** Reports a value that only a command on the host can compute. */
export function addUnknown(
  { layoutMatch: { target }, names, options, importIssues }: DaemonDraft,
  name: string,
  file: string,
  traced?: TracedSetting,
  reason = "depends on the output of a command, or on a variable that no file sets",
): void {
  names.add(name);
  if (target.stateDirectories.includes(name))
    options.set(name, { text: unknownDirectory, content: undefined, file, traced });
  importIssues.push(unknownValue(target, name, file, reason));
}

/** Marks a value as secret if it comes from a file that only its owner can read. */
export function noteSecret({ files, secrets }: DaemonDraft, name: string, file: string): void {
  if (files.isPrivate(file)) secrets.add(name);
}

/** Maps one of the layout's paths to its location on this host. */
export function resolveLayoutPath({ layoutMatch }: DaemonDraft, path: string): string {
  return layoutMatch.actualPaths.get(path) ?? fillPath(path, layoutMatch);
}
