// A program whose files are being read, and what they have said so far.
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillPath } from "./layouts.ts";
import type { Candidate } from "./match-layout.ts";
import { withDefaults, type NodeFiles } from "./node-files.ts";
import type { GivenOption, Unused } from "./program-arguments.ts";

export interface Variable {
  readonly name: string;
  readonly value: string;
  /** Where it is set. */
  readonly file: string;
}

export interface ProgramDraft {
  readonly found: Candidate;
  readonly service: ServiceDefinition;
  /** Where the service is defined, or else its name. */
  readonly file: string;
  /** The node's own files. */
  readonly own: NodeFiles;
  /** These, and those that the package brings. */
  readonly files: NodeFiles;

  /** These become the fields of `ProgramArguments`. */
  readonly options: Map<string, GivenOption>;
  readonly environment: Map<string, string>;
  readonly behaviour: Map<string, string>;
  readonly secrets: Set<string>;
  readonly unused: Unused[];

  /** What the start script has in its variables. */
  readonly variables: Map<string, string>;
  /** Arguments of the JVM by the variable that they are in. */
  readonly jvmVariables: Map<string, readonly string[]>;
  /** The variable that has set an option last. */
  readonly optionVariables: Map<string, Variable>;
  /** Where the log goes, such as `ROLLINGFILE`, and the file that says so. */
  readonly logPlaces: Map<string, string>;
  /** Files with more options, by the option that names them. */
  readonly included: Map<string, string>;
  /** Names of all settings and variables that were found, also of those without an effect. */
  readonly names: Set<string>;
}

export function createDraft(found: Candidate, service: ServiceDefinition, own: NodeFiles): ProgramDraft {
  const behaviour = new Map(service.behaviour);
  const openFiles = found.command?.openFiles;
  if (openFiles !== undefined && !behaviour.has("open_files")) behaviour.set("open_files", openFiles);
  return {
    found,
    service,
    file: service.file ?? service.name,
    own,
    files: found.layout.packaged === undefined ? own : withDefaults(own, found.layout.packaged),
    options: new Map(),
    environment: new Map(),
    behaviour,
    secrets: new Set(),
    unused: [],
    variables: new Map(found.environment),
    jvmVariables: new Map(),
    optionVariables: new Map(),
    logPlaces: new Map(),
    included: new Map(),
    names: new Set(),
  };
}

/** What only a command on the node can say. */
export function addUnknown({ names, unused }: ProgramDraft, name: string, file: string): void {
  names.add(name);
  unused.push({ names: [name], file, reason: `${name} depends on a command`, because: "unknown" });
}

/** What comes from a file that only its owner can read is a secret. */
export function noteSecret({ files, secrets }: ProgramDraft, name: string, file: string): void {
  if (files.isPrivate(file)) secrets.add(name);
}

/** Where a path of the layout is on this node. */
export function placeOfOwn({ found }: ProgramDraft, path: string): string {
  return found.moved.get(path) ?? fillPath(path, found);
}
