// A service as defined by a host's files, independent of the init system.
import type { NodeFiles } from "../files/node-files.ts";
import type { ImportIssue } from "../daemon-arguments.ts";
import type { ContainerSpec } from "../containers/container-spec.ts";
import type { InspectedContainer } from "../containers/inspected-containers.ts";
import type { TracedCommands } from "../syntax/traced-commands.ts";
import type { Uncertainty } from "../containers/uncertainty.ts";

export interface ServiceDefinition {
  /** Empty for a process that no service on the host starts. */
  readonly name: string;
  /** `other` for supervisors that mesosc generates no services for. Undefined if it is unknown whether the service starts at boot. */
  readonly init: "systemd" | "upstart" | "sysv" | "other" | undefined;
  /** The defining file. Undefined if the files show only that the service is enabled, as for a package's own service. */
  readonly file: string | undefined;
  /** Every command that could start the daemon. */
  readonly commands: readonly (readonly string[])[];
  readonly environment: ReadonlyMap<string, string>;
  /** Undefined if no file defines the commands and the variables. */
  readonly traced?: TracedCommands;
  /** Whether the command and environment come from a running process, and so already reflect the start files. */
  readonly isRunning?: boolean;
  /** The container of a running process. There is no command if the collector recognized no daemon inside. */
  readonly inspected?: InspectedContainer;
  /** The files with these variables, if only the init system reads them. */
  readonly environmentFiles?: readonly string[];
  /** Variables that are expanded in the command, and have no other meaning for the daemon. */
  readonly commandVariables?: ReadonlySet<string>;
  /** The working directory, if the init system sets one. */
  readonly workingDirectory?: string | undefined;
  /** The project files and keys of a Compose service, whose command is the equivalent `docker run`. */
  readonly compose?: ComposeService;
  /** Why a container can have settings that the files don't show. */
  readonly uncertainties?: readonly Uncertainty[];
  /** Unreadable parts of a Compose project. A service without commands is only a placeholder for such a file. */
  readonly importIssues?: readonly ImportIssue[];
  /** Mistakes in the way that the service starts its command. */
  readonly problems?: readonly ImportIssue[];
  /** Undefined if only the commands determine the user. */
  readonly user: string | undefined;
  /** Named as in a cluster file, such as `open_files` and `restart`. */
  readonly serviceSettings: ReadonlyMap<string, string>;
  /** Settings in `file` that the reader didn't handle and that the generated service therefore lacks, such as `KillSignal`. */
  readonly unhandled: readonly string[];
  /** The same for drop-ins, which remain when `file` is replaced and apply as long as the service keeps its name. */
  readonly dropIns?: readonly { readonly file: string; readonly unhandled: readonly string[] }[];
}

export interface ComposeService {
  readonly name: string;
  /** The names and addresses at which the other services reach it. */
  readonly hosts: readonly string[];
  readonly files: readonly string[];
  readonly keys: readonly ComposeKey[];
  /** Whether its variables are written as `A=1`, in a list or an `env_file`, rather than as `A: 1`. */
  readonly listsVariables: boolean;
  /** The variables that it passes on or expands, but that no file sets. */
  readonly unsetVariables: ReadonlySet<string>;
  readonly network: ComposeNetwork;
  readonly spec: ContainerSpec;
}

/** The names that the containers of a project can resolve. */
export interface ComposeNetwork {
  /** The services, their aliases, their links and their extra hosts, in lowercase. */
  readonly names: ReadonlySet<string>;
  /** Whether an external network or a DNS server can provide any other name. */
  readonly resolvesExternalNames: boolean;
}

export interface ComposeKey {
  /** As spelled in the file: `mem_limit`, `deploy.resources`. */
  readonly name: string;
  readonly file: string;
  /** The equivalent option, such as `--memory`. Undefined if the key is unrecognized. */
  readonly option: string | undefined;
}

export interface InitReader {
  /** Names of the services that the administrator defined in `/etc`. */
  defined(files: NodeFiles): readonly string[];
  /** Names of services that start at boot. */
  enabled(files: NodeFiles): readonly string[];
  /** Undefined if another init system defines the service. */
  read(files: NodeFiles, name: string): ServiceDefinition | undefined;
}

/** Reads a tool other than the init system that starts daemons, such as cron, supervisor or Compose. */
export interface ProcessManagerReader {
  /** The services in the tool's default locations. */
  services(files: NodeFiles): readonly ServiceDefinition[];
  /** The services in the files that `service` passes to the tool. */
  startedBy?(service: ServiceDefinition, files: NodeFiles): readonly ServiceDefinition[];
}

const emptyService = {
  init: undefined,
  file: undefined,
  commands: [],
  environment: new Map<string, string>(),
  user: undefined,
  serviceSettings: new Map<string, string>(),
  unhandled: [],
} as const;

/** Omits undefined values. */
export function serviceSettingsOf(
  given: Readonly<Record<string, string | undefined>>,
): ServiceDefinition["serviceSettings"] {
  const serviceSettings = new Map<string, string>();
  for (const [name, text] of Object.entries(given)) if (text !== undefined) serviceSettings.set(name, text);
  return serviceSettings;
}

export function serviceWith(known: Partial<ServiceDefinition> & Pick<ServiceDefinition, "name">): ServiceDefinition {
  return { ...emptyService, ...known };
}
