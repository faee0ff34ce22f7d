// The mutable state that accumulates while a daemon's files are read.
//
// For a unit that runs `/opt/zk/bin/zkServer.sh start-foreground` with `JVMFLAGS=-Xmx2g`, `createDraft` returns a draft whose
// `variables` has `JVMFLAGS`, and whose `options` are still empty. Throughout, `written` means "with its position in a file".
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillPath, isGeneratedFile } from "./layouts/layouts.ts";
import type { Candidate } from "./layouts/match-layout.ts";
import { withDefaults, type NodeFiles } from "./files/node-files.ts";
import type { GivenOption, PropertyFile, Unused } from "./daemon-arguments.ts";
import { unknownDirectory, unknownValue } from "./unknown-values.ts";
import { indexByName, type Setting, type Traced } from "./syntax/traced.ts";
import { parseAssignments, traceVariables } from "./syntax/written.ts";

export interface Variable {
  readonly name: string;
  readonly value: string;
  /** Where it is set. */
  readonly file: string;
  readonly written: Setting;
}

export interface DaemonDraft {
  /** The layout that matches the service's command, such as ZooKeeper's tarball in /opt/zk, and that command. */
  readonly found: Candidate;
  readonly service: ServiceDefinition;
  /** Where the service is defined, or else its name. */
  readonly file: string;
  readonly hostFiles: NodeFiles;
  /** The host's files, plus the package's defaults. */
  readonly files: NodeFiles;

  /** These become the fields of `DaemonArguments`. */
  readonly options: Map<string, GivenOption>;
  readonly environment: Map<string, string>;
  /** `open_files`, `restart` and so on, named as in a cluster file's `service` section. */
  readonly behavior: Map<string, string>;
  readonly secrets: Set<string>;
  readonly unused: Unused[];

  /** The start script's variables. */
  readonly variables: Map<string, Setting>;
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
  readonly written: {
    readonly names: Map<string, Setting>;
    readonly properties: Map<string, readonly Setting[]>;
    readonly propertyFiles: PropertyFile[];
  };
}

export function createDraft(found: Candidate, service: ServiceDefinition, hostFiles: NodeFiles): DaemonDraft {
  const behavior = new Map(service.behavior);
  const openFiles = found.command?.openFiles;
  if (openFiles !== undefined) behavior.set("open_files", openFiles);
  // A command has the assignments of the service and of the scripts that lead to it. Without one, only the service's exist.
  const { words = [], variables: assignments = service.written?.variables ?? [] } = found.command?.written ?? {};
  const variables = traceVariables(found.environment, [...assignments, ...parseAssignments(words)]);
  return {
    found,
    service,
    file: ownScriptOf(found) ?? service.file ?? service.name,
    hostFiles,
    files: found.layout.packaged === undefined ? hostFiles : withDefaults(hostFiles, found.layout.packaged),
    options: new Map(),
    environment: new Map(),
    behavior,
    secrets: new Set(),
    unused: [],
    variables,
    jvmVariables: new Map(),
    optionVariables: new Map(),
    logDestinations: new Map(),
    included: new Map(),
    names: new Set(),
    written: {
      names: new Map([
        ...variables,
        // The variables that a container's image ignores, and the directives of a unit or the keys of a Compose service.
        ...indexByName([...(service.written?.ignored ?? []), ...(service.written?.keys ?? [])]),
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
export function ownScriptOf(found: Candidate): string | undefined {
  const script = found.command?.file ?? "";
  return found.launch !== undefined && isGeneratedFile(script, found) ? script : undefined;
}

/** Reports a value that only a command on the host can compute. */
export function addUnknown(
  { found: { target }, names, options, unused }: DaemonDraft,
  name: string,
  file: string,
  written?: Setting,
): void {
  names.add(name);
  if (target.stateDirectories.includes(name))
    options.set(name, { text: unknownDirectory, content: undefined, file, written });
  unused.push(
    unknownValue(target, name, file, "depends on the output of a command, or on a variable that no file sets"),
  );
}

/** Marks a value as secret if it comes from a file that only its owner can read. */
export function noteSecret({ files, secrets }: DaemonDraft, name: string, file: string): void {
  if (files.isPrivate(file)) secrets.add(name);
}

/** Maps one of the layout's paths to its location on this host. */
export function resolveLayoutPath({ found }: DaemonDraft, path: string): string {
  return found.moved.get(path) ?? fillPath(path, found);
}
