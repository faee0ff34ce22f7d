// The effective configuration of a daemon at startup, independent of the files that it comes from.
import type { Version } from "../../compiler/catalog/version.ts";
import type { Launch } from "../../compiler/model/launch.ts";
import type { LayoutFacts, DaemonTarget } from "../../compiler/targets/target.ts";
import type { TracedSetting, Traced } from "./syntax/traced.ts";

/** How and where a daemon is installed. */
export interface InstalledDaemon {
  readonly target: DaemonTarget;
  readonly packaging: string;
  readonly layout: LayoutFacts;
  /** The instance name, for an additional instance of the daemon on the host. */
  readonly instance: string | undefined;
  /** Where a tarball is unpacked. */
  readonly prefix: string | undefined;
}

export interface DaemonArguments extends InstalledDaemon {
  /** Whether the files match only one packaging. */
  readonly isPackagingKnown: boolean;
  /** False if the packaging is only the closest one, and the generated service may not start. */
  readonly fitsExactly: boolean;
  /** The installation, if the packaging is the generic one. */
  readonly launch: Launch | undefined;
  /** The name of the service that runs it. */
  readonly service: string;
  /** The init system that starts the service, or `other`. Undefined if unknown. */
  readonly init: string | undefined;
  /** The file that defines the service, or that starts the daemon without a service. */
  readonly definedIn: string | undefined;
  /** The file with the command line, if the daemon is running and its environment was also collected. */
  readonly process: string | undefined;
  /** The file with the command line of its process or container, even if nothing else about it was collected. */
  readonly commandLineFile?: string | undefined;
  /** `running` if a process confirms the settings. Undefined if they come from files, and the daemon may or may not run. */
  readonly state?: "running" | "stopped" | undefined;
  /** The parent of `bin`, if the start file has the executable's path: `/opt/confluent-7.2.1`. */
  readonly home: string | undefined;
  readonly user: string | undefined;
  /** Keyed by the names that the configuration uses. */
  readonly options: ReadonlyMap<string, ConfiguredOption>;
  /** Variables that are not options. */
  readonly environment: ReadonlyMap<string, string>;
  /** The variables that the generated service would set, and that the daemon runs without. */
  readonly absentVariables: readonly string[];
  readonly jvm: readonly string[];
  /** Names of options and variables, and `jvm`, that come from a file which only its owner can read. */
  readonly secrets: ReadonlySet<string>;
  /** The server id in `myid`. */
  readonly id: number | undefined;
  /** Named as in a cluster file, such as `open_files` and `restart`. */
  readonly serviceSettings: ReadonlyMap<string, string>;
  readonly importIssues: readonly ImportIssue[];
  /** Set if the daemon runs in a container. Its paths have been mapped to the host. */
  readonly container?: {
    readonly image: string;
    readonly version: Version | undefined;
    /** The closest packaging. Undefined for the default. */
    readonly packaging: string | undefined;
    /** The container's extra lines for `/etc/hosts`. */
    readonly hosts: readonly string[];
    /** Whether mesosc has data on the image's own settings. */
    readonly isKnown: boolean;
  };
  /** Required configuration files that are missing or have no settings. */
  readonly missing: readonly string[];
  readonly traced: TracedSettings;
}

/** Where the settings other than the effective options are written. */
export interface TracedSettings {
  /** The variables, the directives of a unit, and the keys of a Compose service. */
  readonly names: ReadonlyMap<string, TracedSetting>;
  /** All lines of the properties files by key, including those that a later line overrides. */
  readonly properties: ReadonlyMap<string, readonly TracedSetting[]>;
  /** The main properties file, and then the one that it includes. */
  readonly propertyFiles: readonly PropertyFile[];
  /** The effective JVM options, including the system properties that are options of the daemon. */
  readonly jvm: readonly Traced[];
  /** The content of `myid`, even if it isn't a number. */
  readonly id: TracedSetting | undefined;
}

export interface PropertyFile {
  readonly content: Traced;
  readonly settings: readonly TracedSetting[];
}

/** Configuration that a cluster file can't express. */
export interface ImportIssue {
  /** Names without values, which can be secret. If the list is empty, nothing is reported. */
  readonly names: readonly string[];
  readonly file: string;
  readonly reason: string;
  /** Builds `reason` again if the names or the name of the file change. Set if `reason` contains either. */
  readonly explain?: (names: readonly string[], file: string) => string;
  /** The entry applies only to this version and later ones. */
  readonly since?: Version | undefined;
  /**
   * `unknown`: only the running process shows the effective value. It depends on a command, as in `LIBPROCESS_IP=$(hostname -i)`,
   * or not every start script passes it on. `outdated`: the file changed after the daemon read it.
   * `omitted`: the collector left the private key of this setting on the host.
   */
  readonly cause?: "unknown" | "outdated" | "omitted" | undefined;
  /** Set if the file has these names more than once. */
  readonly isRepeated?: true;
  /** Set if the entry is a mistake in the file, which `mesosc check` reports too. */
  readonly mistake?: { readonly help: string; readonly isFatal: boolean };
  /** Makes the entry a question: `ask` is followed by the nodes and a question mark, and `reason` consists of sentences. */
  readonly question?: { readonly ask: string; readonly help: string } | undefined;
}

export interface ConfiguredOption {
  /**
   * If the path on the host is unknown, the mount's source with the unknown part marked, such as `projectDirectoryMarker` and
   * `/data`.
   */
  readonly mountedFrom?: string | undefined;
  /** What a cluster file gets instead of an unknown directory. Null leaves it to the default. */
  readonly assumed?: string | null;
  /** The daemon isn't configured with this value, but runs with it. */
  readonly isImplied?: true;
  /** Undefined for a flag without a value. */
  readonly text: string | undefined;
  /** The contents of the referenced file, if the option refers to its contents and the file exists. */
  readonly content: string | undefined;
  /** The original value, such as `file:///etc/mesos/acls.json`, if `text` or `content` was read from that file. */
  readonly reference?: string | undefined;
  /** The system property that sets it with the generic packaging, and its position among the other JVM options. */
  readonly property?: { readonly word: string; readonly index: number };
  /** The file that sets the option. */
  readonly file: string;
  /** The form in which the daemon gets the option, and where its value is written. Undefined if the value is derived. */
  readonly traced?: TracedSetting | undefined;
}
