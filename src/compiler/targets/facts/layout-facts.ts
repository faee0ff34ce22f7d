// The files and the service of a daemon in one packaging: `packagings` in a manifest.
import type { Conditional } from "../../catalog/condition.ts";
import type { Distinct, SingleLine, NonEmpty, OptionName } from "../../catalog/data-types.ts";
import type { VersionRange, Version } from "../../catalog/version.ts";
import type {
  DirectoryOrOption,
  FilePath,
  LineWithPlaceholders,
  PathGlob,
  PlainPath,
  VariableValue,
  ViewPath,
} from "./manifest-strings.ts";
import type { Platform } from "./platform-facts.ts";
import type { DependencyFacts, InstalledFacts } from "./software-facts.ts";

/** The format of a file, which determines how values are quoted in it (src/compiler/generate/quote.ts). */
export type Reader = "plain" | "systemd" | "shell" | "envfile" | "upstart" | "properties" | "json" | "xml";

/**
 * A generated file. Exactly one of `template`, `setting`, `layout` and `link` defines its content. Paths can contain
 * placeholders such as `{prefix}` or `{setting:NAME}` (`placeholders` in available-values.ts).
 */
export interface FileFacts extends VersionRange {
  /** For a logging configuration: the option that makes the daemon read a different file. */
  readonly replacedBy?: OptionName;
  readonly path: FilePath;
  /** Other common locations of the file on hosts that mesosc didn't configure. */
  readonly elsewhere?: Distinct<SingleLine>;
  /** A file in the same directory that the start script sources after this one. mesosc doesn't write it. */
  readonly thenReads?: SingleLine;
  /**
   * A template next to the manifest. It can only use the values in `view`.
   * @pattern ^[^/]+\.hbs$
   * @expects the name of a template next to the manifest, such as "zoo.cfg.hbs"
   */
  readonly template?: string;
  /**
   * The template's values by name, and their sources: `setting:port`, `servers`, … (`viewShapes` in
   * available-values.ts).
   * @propertyNames {"pattern":"^[A-Za-z][A-Za-z0-9]*$","expects":"a name of letters and digits"}
   */
  readonly view?: Readonly<Record<string, ViewPath>>;
  /** The file contains the value of this setting and a newline. */
  readonly setting?: OptionName;
  /**
   * Options that the package's start script reads from the same file, so they must have the same ZooKeeper servers as
   * `setting`.
   */
  readonly alsoRead?: Distinct<OptionName>;
  /** The versions whose start script passes `setting` and `alsoRead` from this file, even if another file sets them too. */
  readonly alwaysPassed?: VersionRange;
  /**
   * `path` is a directory with one file per setting. `attributes` and `resources` are subdirectories with one file per
   * entry.
   */
  readonly layout?: "file-per-option";
  /**
   * A regular expression for the file names in that directory that are ignored. Defaults to hidden files.
   * @minLength 1
   * @expects a regular expression for file names
   */
  readonly ignores?: string;
  /** A symbolic link to this path. */
  readonly link?: FilePath;
  readonly reader?: Reader;
  /** The start script sources this file, and passes even unexported variables to the daemon. */
  readonly exportsAll?: boolean;
  /** Settings to omit from `settings` and from the directory, because they are written elsewhere. */
  readonly except?: Distinct<OptionName>;
  /**
   * The octal mode, `0644` by default. Files with secrets are accessible only to their owner.
   * @pattern ^0[0-7]{3}$
   * @expects an octal mode such as "0644"
   */
  readonly mode?: string;
  /** Defaults to `root`. */
  readonly owner?: LineWithPlaceholders;
  /** The owner if the file contains a secret, since only the owner can read it then. Usually `{user}`. */
  readonly readBy?: LineWithPlaceholders;
  /** Defaults to the owner. */
  readonly group?: LineWithPlaceholders;
  /** Write the file only if this value is not empty. */
  readonly when?: ViewPath;
  /** Several services on a node can write this file if the content is identical. */
  readonly shared?: boolean;
}

/**
 * Files from operators or packages that the start script or the init system also reads. They override the files that
 * mesosc writes, so they must be removed.
 */
export interface OverrideFacts extends VersionRange {
  /** Shell globs, with the same placeholders as other paths. */
  readonly paths: NonEmpty<PathGlob>;
  /** An extended regular expression. A file without a matching line overrides nothing, and can stay. */
  readonly line?: SingleLine;
}

/**
 * @asType integer
 * @minimum 0
 * @maximum 255
 * @expects an exit status between 0 and 255
 */
type ExitStatus = number;

/**
 * @pattern ^[A-Za-z0-9][A-Za-z0-9_.-]*$
 * @expects a service name such as "mesos-master"
 */
type ServiceName = string;

/** How the daemon runs as a service. Strings can contain the same placeholders as paths. */
export interface ServiceFacts {
  readonly name: ServiceName;
  readonly description: LineWithPlaceholders;
  /**
   * The executable and its arguments.
   * @expects a list: the executable and its arguments
   */
  readonly command: NonEmpty<LineWithPlaceholders>;
  /** Other commands that start the daemon in packaged or handwritten services. */
  readonly otherCommands?: readonly NonEmpty<string>[];
  readonly arguments?: ArgumentFacts;
  /** An existing file with `KEY="value"` lines for the service's environment. */
  readonly environmentFile?: PlainPath;
  /** @propertyNames {"pattern":"^[A-Za-z_][A-Za-z0-9_]*$","expects":"a variable name"} */
  readonly environment?: Readonly<Record<string, VariableValue>>;
  /** The variables in `environment` that select where the daemon logs. `import` unsets those that the daemon runs without. */
  readonly logVariable?: SingleLine | readonly SingleLine[];
  /**
   * The variable in `environment` that keeps the start script from enabling JMX. It is omitted if the cluster file asks for JMX,
   * with a Java property or with a variable in `unless`.
   */
  readonly disablesJmx?: { readonly variable: SingleLine; readonly unless: NonEmpty<SingleLine> };
  /**
   * @pattern ^[a-z_][a-z0-9_-]*\$?$
   * @expects a user name such as "marathon"
   */
  readonly user?: string;
  /** No package creates `user`, so the start guard does. That requires `stateDirectories`. */
  readonly createsUser?: true;
  readonly workingDirectory?: PlainPath;
  /** Directories to create before the service starts, owned by its user: paths, or options that contain one. */
  readonly directories?: Distinct<DirectoryOrOption>;
  /** Services of the host that must start before this one and stop after it, such as `docker`. */
  readonly needs?: Distinct<ServiceName>;
  /** With `process`, child processes keep running when the service stops. */
  readonly kill?: "process" | "group";
  /** Exit statuses that indicate success, in addition to 0. */
  readonly successStatus?: readonly ExitStatus[];
}

/** The options that are passed on the command line, after `command`, instead of being written to files. */
export interface ArgumentFacts {
  /**
   * A list of options, which are passed if they are set, or `all`. `public` keeps secrets and long values in the
   * daemon's files.
   * @expects "\"all\", \"public\" or a list of options"
   */
  readonly options: "all" | "public" | Distinct<OptionName>;
  /** Defaults to `--name value`. */
  readonly form?: "--name value" | "--name=value";
  /** How the daemon alters the values. */
  readonly alters?: Distinct<Alteration>;
  /**
   * Values of options that are not set. They can contain placeholders.
   * @keysReferTo option
   */
  readonly defaults?: Readonly<Record<string, LineWithPlaceholders>>;
}

/**
 * A variable that `environment { … }` cannot set, because the daemon's start script sets or interprets it. `-DNAME` is
 * a system property that has no effect, because mesosc writes the file that would use it.
 */
export interface ReservedVariable extends Conditional {
  /**
   * @pattern ^(?:-D[A-Za-z0-9_.]+|[A-Za-z_][A-Za-z0-9_]*)$
   * @expects a variable name, or -D and a system property
   */
  readonly name: string;
  /** The replacement: the name of a setting, or code such as `service { open_files = … }`. */
  readonly instead?: SingleLine;
}

/**
 * How a value is altered before the daemon receives it. `words`: it is split at whitespace, and `*`, `?` and `[` expand
 * to file names. `equals`: each `=` becomes a space. `dash-at-start`: it is mistaken for the next option.
 * `script-options`: the start script interprets part of it as its own option. `file-url`: the daemon reads the file
 * instead.
 */
export type Alteration =
  | "newlines-at-end"
  | "white-space-at-end"
  | "white-space-around"
  | "words"
  | "equals"
  | "dash-at-start"
  | "script-options"
  | "file-url";

/** How option values are passed to the daemon, starting with a version. */
export interface Transport {
  readonly since?: Version;
  /** A command line is visible to every user on the host. */
  readonly by: "command-line" | "environment" | "file";
  readonly alters?: Distinct<Alteration>;
}

/** JVM options that a start script passes to Java along with those of the cluster file. */
export interface ScriptJvmOptions extends Conditional {
  /** `${NAME}` and `${NAME:-default}` are variables of the service. */
  readonly options?: NonEmpty<SingleLine>;
  /** A variable whose words the script passes instead of `options`, if it is set. */
  readonly variable?: SingleLine;
  /** The options follow those of the cluster file, and therefore override them. */
  readonly last?: true;
}

/** A setting of the `service` section that doesn't reach the daemon, because of the launcher that starts it. */
export interface ServiceCaveat {
  readonly setting: "open_files" | "user";
  /** Applies only to smaller numbers. */
  readonly below?: number;
  /** Applies only if the service runs as root. */
  readonly asRoot?: true;
  readonly why: SingleLine;
}

export interface Prefix {
  readonly since?: Version;
  /**
   * @pattern ^/
   * @expects an absolute path such as "/opt/zookeeper-{release}"
   * @refersTo placeholders
   */
  readonly path: string;
}

/** The files and the service of one instance of a daemon. */
export interface InstanceLayout {
  readonly files: readonly FileFacts[];
  readonly service: ServiceFacts;
  /** Files named in `thenReads` don't need an entry. */
  readonly overrides?: readonly OverrideFacts[];
  /** Other services that the package installs. They are disabled on nodes that shouldn't run them. */
  readonly switchedOff?: Distinct<SingleLine>;
  /** Where to write the content that a cluster file gives for an option that takes a path. Contains `{option}`. */
  readonly contentPath?: FilePath;
  /** The user who reads these files, if it isn't the service's user. Files with secrets are owned by this user. */
  readonly contentReadBy?: SingleLine;
  /** Oldest first. By default, values are read from a file unaltered. Does not apply to `service.arguments`. */
  readonly transport?: NonEmpty<Transport>;
  /** Like `transport`, for options that are set as Java system properties. */
  readonly propertyTransport?: NonEmpty<Transport>;
  /** Variables that the start script uses internally, so they cannot be set in `environment { … }`. */
  readonly scriptVariables?: Distinct<SingleLine>;
  /**
   * JVM arguments that the start script adds, and that therefore appear in the running process. `$NAME` is a variable.
   */
  readonly startWords?: Distinct<string>;
  /** The start script's JVM options that can conflict with those of the cluster file, in command-line order. */
  readonly scriptJvmOptions?: readonly ScriptJvmOptions[];
  readonly serviceCaveats?: readonly ServiceCaveat[];
  /** The JVM arguments that the start script uses if the service has none of its own. */
  readonly fallbackJvmWords?: Distinct<string>;
  /** JVM arguments that the templates add. `import` and `status` don't treat them as settings. */
  readonly ownJvmWords?: Distinct<string>;
  /** The prefix of the variables through which the start script passes options. */
  readonly startPrefix?: SingleLine;
  /** Variables in the package's own files that only its init scripts use. */
  readonly packagedVariables?: Distinct<SingleLine>;
  readonly reservedVariables?: readonly ReservedVariable[];
  /** Where a tarball is unpacked unless the cluster file sets `prefix`, oldest first. */
  readonly prefix?: NonEmpty<Prefix>;
}

/**
 * Makes a packaging generic: the cluster file describes the installation, and `import` uses the packaging if no other
 * one fits. A Java daemon has `mainClasses`, and any other daemon has `executables`.
 */
export interface LaunchFacts {
  /** The classes that start the daemon and take the same arguments. The first is the default. */
  readonly mainClasses?: NonEmpty<SingleLine>;
  /** The main classes that never join an ensemble. */
  readonly standaloneClasses?: Distinct<SingleLine>;
  /** Classes that run the daemon with different arguments, each with the reason why mesosc can't manage it. */
  readonly unsupportedClasses?: Readonly<Record<string, SingleLine>>;
  /** The file names of the daemon's executables. */
  readonly executables?: NonEmpty<SingleLine>;
  /** The default of `config_file`, which is the daemon's only argument. */
  readonly configFile?: PlainPath;
  /** The options that the daemon accepts as arguments instead of that file, in order. */
  readonly positional?: readonly { readonly option: OptionName; readonly default?: string }[];
}

/** One packaging, for a version range. */
export interface LayoutFacts extends VersionRange, InstanceLayout {
  /**
   * The platform families that have this package. Defaults to all.
   * @minItems 1
   * @expects a list of "debian" and "redhat"
   */
  readonly families?: Distinct<Platform["family"]>;
  /** The operating system provides the package, so its version is the one in the platform's `packages`. */
  readonly ofPlatform?: boolean;
  /** The package is unmaintained, and may be unavailable, so preflight advises a build from the sources. */
  readonly unpublished?: true;
  /** The packages that `install = true` installs, if the operating system's repositories have them. */
  readonly packages?: readonly string[];
  /** Where `install = true` downloads a tarball: `MIRROR/DIRECTORY/NAME.tar.gz`, with the name of the default `prefix`. */
  readonly download?: {
    readonly mirror: string;
    readonly directory: string;
    /** A site with only the current versions, which is tried first. */
    readonly current?: string;
    /** By version: what follows `DIRECTORY` and `NAME`, such as `-beta`. */
    readonly suffixes?: Readonly<Record<string, string>>;
  };
  readonly installed?: InstalledFacts;
  /** In addition to the daemon's own dependencies. */
  readonly dependencies?: readonly DependencyFacts[];
  /** The layout of an additional instance on a node, if the package's files and scripts support only one. */
  readonly further?: InstanceLayout;
  /**
   * The content of the package's default configuration files. It is used if the files collected from a host are
   * incomplete.
   */
  readonly packaged?: Readonly<Record<string, string>>;
  /**
   * Options that the start script reads from a file if they are otherwise unset. `{hosts}` in `as` is the server list
   * of the file's ZooKeeper URL.
   */
  readonly implied?: readonly { readonly option: OptionName; readonly path: SingleLine; readonly as?: SingleLine }[];
  readonly launch?: LaunchFacts;
  /**
   * The class path entries that the packaging's service uses, besides the directory of its configuration. One `*` matches
   * any characters. `import` doesn't choose the packaging for a command with other entries.
   */
  readonly classpath?: NonEmpty<LineWithPlaceholders>;
  /** Features that are enabled by default, but that the package can't load unless the file `in` mentions the library `without`. */
  readonly disabled?: readonly (VersionRange & {
    readonly option: OptionName;
    readonly without: SingleLine;
    readonly in: SingleLine;
  })[];
  /** The daemon runs from a container image, so a node can have any number of its versions. */
  readonly isImage?: boolean;
  /** The versions whose start script runs the `java` on the `PATH`, regardless of `JAVA_HOME`. */
  readonly ignoresJavaHome?: VersionRange;
  /** The first version whose start script limits the heap. */
  readonly heapSince?: Version;
  /**
   * The path of libmesos, if it isn't on the loader's search path.
   * @pattern ^(/|\{prefix\})
   * @expects an absolute path such as "{prefix}/lib/libmesos.so"
   * @refersTo placeholders
   */
  readonly libmesos?: string;
  /**
   * If the daemon is bundled with another product: that product's versions, oldest first, each with the daemon version
   * that it contains. Alternatively, the name of an image with the same versions.
   */
  readonly partOf?: NonEmpty<BundledVersion> | string;
  readonly sources?: readonly SingleLine[];
}

/** Starting with version `since`, another product contains version `release` of the daemon. */
export interface BundledVersion {
  readonly since: Version;
  readonly release: Version;
}
