// A daemon's flag or configuration key: `OptionFacts` covers all versions, and `Option` is resolved for one version.
import { memoizeByText } from "../../support/memoize.ts";
import type { Conditional, OptionCondition, StringOrList } from "./condition.ts";
import type { Distinct, NonEmpty, OptionName, Sources, NonEmptyString, RoleKind } from "./data-types.ts";
import { entryForVersion, inVersionRange, type VersionRange, type Version } from "./version.ts";
import type { Shapes, WordFacts } from "./shape.ts";

/** Determines how a value is parsed and validated; see `types.ts`. */
export type TypeName =
  | "string"
  | "boolean"
  | "integer"
  | "number"
  | "duration"
  | "size"
  | "path"
  | "port"
  | "ip"
  | "ipv4"
  | "ipv6"
  | "host"
  | "url"
  | "list"
  | "zk"
  | "zk-hosts"
  | "zk-path"
  | "master"
  | "json"
  | "resources"
  | "attributes"
  | "credentials"
  | "users"
  | "percentage"
  | "rate"
  | "ranges"
  | "whitelist"
  | "weights";

/**
 * The unit of a duration or size in the daemon's configuration. `mesos` means that values include their unit in stout's
 * notation (`30secs`, `512MB`). A time without a unit is an `integer`, not a `duration`.
 */
export type Unit = "mesos" | "ns" | "us" | "ms" | "s" | "min" | "h" | "d" | "ticks" | "B" | "KB" | "MB";

/**
 * A number is in `unit`; a string includes its unit: `10mins`.
 * @minLength 1
 * @expects a number, or a string such as "10mins"
 */
export type Limit = number | string;

/** The integer type in which a daemon stores a number. */
export type IntegerType = "int32" | "int64" | "uint16" | "uint32";

/** How a daemon stores a number. `numbers` in the daemon's manifest provides the defaults for its options. */
export interface NumberFacts {
  /**
   * Limits the range of integers, and of durations and sizes in the option's `unit`. If set, mesosc also warns about
   * 0 and negative values, unless `zero` or `minusOne` defines their meaning.
   */
  readonly storedAs?: IntegerType;
  /** `tolerated` if the daemon may start despite an overflow, which makes the overflow a warning. Defaults to `fatal`. */
  readonly overflow?: "fatal" | "tolerated";
}

/** A type and its parameters. */
export interface TypeFacts extends NumberFacts {
  readonly type: TypeName;
  readonly unit?: Unit;
  /** The allowed values, if the option is an enumeration. */
  readonly values?: Distinct<string>;
  readonly minimum?: Limit;
  readonly maximum?: Limit;
  /** Exclusive minimum. */
  readonly above?: Limit;
  /** The largest value that works as intended, in `unit`. Larger values cause a warning. */
  readonly softMaximum?: number;
  /** The meaning of 0, as the rest of a sentence: `disables purging`. */
  readonly zero?: NonEmptyString;
  /** The meaning of -1, as the rest of a sentence: `means no limit`. */
  readonly minusOne?: NonEmptyString;
  /**
   * For `zk`: the default port for servers that don't specify one. If omitted, the port is required.
   * @asType integer
   */
  readonly defaultPort?: number;
  /** For `zk`: whether the password can contain `/`. */
  readonly slashInPassword?: boolean;
  /**
   * A regular expression that the value, or each item of a list, must match.
   * @minLength 1
   * @expects a regular expression
   */
  readonly pattern?: string;
  /** Describes `pattern` in messages. */
  readonly expects?: NonEmptyString;
  /** Separates the items of a `list`; `,` by default. */
  readonly separator?: NonEmptyString;
  /** Whether the items of a `list` are passed separately, so that they can contain the separator. */
  readonly separateItems?: boolean;
  /** Whether a `list` must not contain duplicates. */
  readonly unique?: boolean;
  /**
   * The name of the shape in targets/shapes that describes the fields of a `json` option.
   * @minLength 1
   * @expects a string
   * @refersTo shape
   */
  readonly shape?: string;
  /** Whether modules can provide names that are not in `values`. */
  readonly modules?: boolean;
}

/** A dependency or conflict between two options of the same daemon. */
export interface Relation extends Conditional {
  readonly option: OptionName;
  /** The other option equals one of these values, or contains one if it is a list. Defaults to any value. */
  readonly has?: StringOrList;
}

/**
 * A constraint between the values of two options, including defaults.
 * @if { "properties": { "of": false } }
 * @then { "properties": { "option": { "refersTo": "option" } } }
 */
export interface Comparison extends VersionRange {
  readonly option: NonEmptyString;
  /** The kind of role that the other option belongs to. Defaults to the same daemon. */
  readonly of?: RoleKind;
  /** The consequence of violating the constraint. By default, the daemon does not start. */
  readonly otherwise?: NonEmptyString;
  /** Reports a violated limit that has `otherwise` as a notice instead of a warning. */
  readonly severity?: "information";
  /** `be-among`: every item must be in the other list or in `or`. */
  readonly must: "equal" | "not-exceed" | "exceed" | "be-among";
  /** A factor for `exceed`: the value must be more than this many times the other. */
  readonly times?: number;
  readonly or?: readonly string[];
  /** Treats an unset option as an empty list. By default, the rule applies only if both options have a value. */
  readonly unset?: "empty";
}

/** An action that users or systems outside the cluster must take after the option changes. */
export interface ExternalAction extends Conditional {
  /** `give clients the same value: …` */
  readonly text: NonEmptyString;
  readonly sources?: Sources;
}

/** A change of the option that conflicts with state stored under the previous value. The conditions apply after the change. */
export interface Invalidation extends Conditional {
  /** `removal`: an item is removed from the list. `decrease`: the limit is added or lowered. Defaults to any change. */
  readonly change?: "removal" | "decrease";
  /** The items whose removal invalidates the state. Defaults to all items. */
  readonly items?: NonEmpty<NonEmptyString>;
  /** Applies only if the option had a value before the change. */
  readonly ifWasSet?: true;
  /** Completes "restart, after which …". */
  readonly effect: NonEmptyString;
  /** The reason for the effect. */
  readonly why: NonEmptyString;
  /** The action that the operator must take. `{removed}` is replaced with the removed items. */
  readonly action: NonEmptyString;
  readonly sources?: Sources;
}

/** A case in which a setting does not have its intended effect. */
export interface Caveat extends Conditional {
  readonly sources?: Sources;
  /** For `risky` and `fatal`, the effect of the setting: `keeps the masters from …`. For `insecure`, a sentence that can contain `{role}` and `{release}`. */
  readonly why: NonEmptyString;
  /** Replaces `why` for a daemon's own files, such as a zoo.cfg, if `why` names something that only cluster files have. */
  readonly whyInExistingFiles?: NonEmptyString;
}

/** A case in which a setting is ineffective or risky. */
export interface Caution extends Caveat {
  /** Reports the case as a notice instead of a warning, because a correct cluster file can have it. */
  readonly severity?: "information";
}

/** A case in which a value makes the daemon exit or stop functioning. */
export interface Failure extends Caveat {
  /** How to fix the problem. */
  readonly help: NonEmptyString;
}

/** A case in which no value is safe for every cluster, so the cluster file has to set the option. */
export interface UnsafeDefault extends Conditional {
  /** What can go wrong without the option, as a sentence. */
  readonly why: NonEmptyString;
  /** The values to choose from. */
  readonly help: NonEmptyString;
  /** Replaces `help` if the cluster has an earlier state, and in `mesosc explain`. */
  readonly helpIfDeployed?: NonEmptyString;
  /** The value that leaves a deployed cluster unchanged, in the syntax of a cluster file. The quick fix writes it. */
  readonly keep: NonEmptyString;
  readonly sources?: Sources;
}

/** A case in which a security setting provides no protection. */
export interface SecurityGap extends Caveat {
  /** A short label that is shown next to the value. `help` describes the fix. */
  readonly label: NonEmptyString;
  readonly help?: NonEmptyString;
}

/**
 * Describes a change that requires more than a rolling restart, because services with the old and new values are
 * incompatible. The version range refers to the version after the change.
 */
export interface TransitionRule extends VersionRange {
  /** The name of the change, such as `TLS between servers`. */
  readonly title: NonEmptyString;
  /** The subject of the change. Defaults to the option's value. */
  readonly changes?: "release" | "packaging";
  /** The value (explicit or default) before the change, or "" for no value. `to` is the value after it. Both default to any value. */
  readonly from?: string;
  readonly to?: string;
  /** Applies if an existing value is replaced with a different one. */
  readonly replaces?: true;
  /** Applies if the credentials in a ZooKeeper URL are changed or removed. */
  readonly login?: true;
  /** Applies unless old and new servers are known to accept each other's credentials. */
  readonly peerCredentials?: true;
  /** Applies unless the masters' new `credentials` are known to include the service's previous credential. */
  readonly formerCredential?: true;
  /** `manual`: applies unless the new settings have `tls = true`. `issued`: applies if the certificate directory has the deployed files. */
  readonly certificates?: "manual" | "issued";
  /** A regular expression. Only the matching part of the value is compared. */
  readonly part?: NonEmptyString;
  /** Applies if this option also changes. Qualify an option of another daemon: `mesos-master.credentials`. */
  readonly with?: NonEmptyString;
  /** An alternative name of the option. The rule doesn't apply if that name also changes, which is only a rename. */
  readonly unless?: NonEmptyString;
  /** Applies if this option was true before the change. */
  readonly if?: OptionName;
  /** Applies if the version before the change is in this range. */
  readonly before?: VersionRange;
  /** Applies to a downgrade from one of these versions, or a newer one, to a version below it. */
  readonly below?: NonEmpty<Version>;
  readonly rounds?: NonEmpty<PhaseFacts>;
  /** Why the change has no safe strategy. `first` describes what to do beforehand. `{before}` and `{after}` are replaced with the versions. */
  readonly problem?: NonEmptyString;
  readonly first?: NonEmptyString;
  /** Services with the old and new values can't discover each other. */
  readonly apart?: true;
  /** All old services stop before the first new one starts. */
  readonly stops?: true;
  /** Tasks don't survive the change, so the service is drained and replaced. */
  readonly drains?: true;
  readonly sources: Sources;
}

/** One phase of a transition: all services of the role restart with these settings, which last until the next phase. */
export interface PhaseFacts {
  /** Values by option name, or by `environment NAME` for an environment variable. */
  readonly settings: Readonly<Record<string, string>>;
  /** Options that keep their previous values. A trailing `*` matches any suffix. */
  readonly keeps?: NonEmpty<NonEmptyString>;
  /** What the operator must do if `keeps` names a secret that is no longer in the cluster file. */
  readonly beforeRemoval?: NonEmptyString;
  /** The state after this phase, such as `servers accept connections with and without TLS`. */
  readonly result: NonEmptyString;
  /** The prerequisite for the next restart: all other services have their new settings, or the clients are updated. */
  readonly until?: "others" | "clients";
}

/** The requirements of a daemon and its peers for a certificate file. */
export interface CertificateFacts {
  /** The required format, such as `JKS`, if the daemon can't read PEM. */
  readonly format?: NonEmptyString;
  /** The option that selects the format. */
  readonly type?: OptionName;
  /** The file must also contain a PKCS #8 private key of one of these types. */
  readonly keys?: NonEmpty<NonEmptyString>;
  /** The file is a Java truststore. */
  readonly trusted?: true;
  /** Options that can hold the password of the key or the store. The last one takes precedence. */
  readonly passwords?: NonEmpty<OptionName>;
  /** The option that holds the CAs that the other members of the role trust. */
  readonly authorities?: OptionName;
  /** Peers verify the node's address if all of these conditions match. A condition can be limited to some versions. */
  readonly verified?: readonly (OptionCondition & VersionRange)[];
  /** Peers also verify the IP address that a connection comes from, even if the node has a DNS name. */
  readonly verifiedByIp?: Conditional;
  /** The options that make peers check for revocation: with CRLs (`lists`), or also with OCSP (`responders`). */
  readonly revocation?: { readonly lists: OptionName; readonly responders: OptionName };
}

/** The requirements of a daemon for a JAAS configuration file. */
export interface JaasFacts {
  /** The options that name the sections that the daemon reads. */
  readonly sections: readonly (Conditional & { readonly option: OptionName })[];
  readonly modules: readonly LoginModuleFacts[];
  /** If the option named by `if` is true, servers authenticate to each other, using the sections that the other two options name. */
  readonly peers?: { readonly if: OptionName; readonly learner: OptionName; readonly server: OptionName };
}

/** A login module that the daemon accepts. */
export interface LoginModuleFacts extends Conditional {
  readonly name: NonEmptyString;
  /** The options that name the sections in which the module works. Defaults to all. */
  readonly sections?: NonEmpty<OptionName>;
  /** For a module of another product: the packagings that have its library. Others need it in `CLASSPATH`. */
  readonly bundledWith?: NonEmpty<NonEmptyString>;
}

/** The Java classes that an option can name. Classes outside the daemon's own package are custom, and always allowed. */
export interface ClassFacts {
  /** The Java package that contains all of the daemon's own classes, such as `org.apache.zookeeper`. */
  readonly package: NonEmptyString;
  /** The daemon's classes that the option accepts, relative to `package`. */
  readonly builtIn?: NonEmpty<WordFacts>;
  /** The consequence of naming a class that doesn't exist. */
  readonly otherwise: NonEmptyString;
  /** Set if that consequence is that the daemon doesn't start. */
  readonly isFatal?: true;
}

export interface SuggestionFacts extends WordFacts {
  /** A short description. */
  readonly summary: NonEmptyString;
}

export interface Note extends VersionRange {
  readonly text: NonEmptyString;
  readonly sources?: Sources;
}

export interface TypeChange extends Partial<TypeFacts> {
  readonly since: Version;
}

export interface Alias extends VersionRange {
  readonly name: NonEmptyString;
  readonly deprecated?: boolean;
}

export interface BooleanForm {
  readonly since?: Version;
  readonly form: "value" | "flag" | "toggle";
  readonly off?: NonEmptyString;
}

export interface TextFormat {
  readonly since?: Version;
  readonly format: NonEmptyString;
}

/** An option as declared in targets/<target>/options/*.json, with its data for all versions. */
export interface OptionFacts extends VersionRange, TypeFacts {
  /** A name that ends in `.N` matches keys with any suffix in that position, such as `authProvider.1`. */
  readonly name: NonEmptyString;
  /** A one-line description. */
  readonly summary?: NonEmptyString;
  /** Advice for operators. */
  readonly notes?: NonEmpty<Note>;
  /** Replaces `values` if the allowed values depend on the version. */
  readonly words?: NonEmpty<WordFacts>;
  /** Values, or items of a list, that editors suggest. Unlike `words`, they don't restrict the option. */
  readonly suggestions?: NonEmpty<SuggestionFacts>;
  /** A short description of each allowed value, or item of a list, that editors show. */
  readonly valueSummaries?: Readonly<Record<string, NonEmptyString>>;
  /** The duration option whose periods this option or its default counts, such as `tickTime`. Editors show the product. */
  readonly period?: OptionName;
  readonly classes?: ClassFacts;
  /** A common value in `unit`, to detect numbers that were meant in a different unit. Defaults to the default value. */
  readonly typical?: number;
  /**
   * The value that describes how versions without this option behave. Defaults to the option's default in the nearest
   * version that has it.
   */
  readonly implied?: string | number | boolean;
  readonly detours?: NonEmpty<TransitionRule>;
  /**
   * The default values by version, oldest first.
   * @expects a list of defaults, oldest first
   */
  readonly default?: NonEmpty<DefaultFacts>;
  /** Changes to the type by version, oldest first. */
  readonly types?: NonEmpty<TypeChange>;
  /**
   * The versions that do not start without this option, or true for all versions.
   * @expects true, or an object with "since" or "until"
   */
  readonly required?: boolean | VersionRange;
  /** Cases in which the daemon doesn't work if the cluster file sets this option to `unset`. */
  readonly requiredIf?: NonEmpty<Conditional>;
  /** Makes the option required, although the daemon starts without it. A condition without an option tests the derived value. */
  readonly unsafeDefault?: UnsafeDefault;
  /** Options that cannot be combined with this one; declared on one of the two. */
  readonly conflicts?: NonEmpty<Relation>;
  /** Options that must be set along with this one. */
  readonly requires?: NonEmpty<Relation>;
  readonly compared?: NonEmpty<Comparison>;
  /** Cases in which the daemon ignores the option. */
  readonly ineffective?: NonEmpty<Caution>;
  /** Cases in which the daemon accepts the option, but a failure occurs later. */
  readonly risky?: NonEmpty<Caution>;
  /** Cases in which the daemon exits or can't function at all. */
  readonly fatal?: NonEmpty<Failure>;
  /** The value is the name of a Mesos role, or JSON with such names in `role` and `roles`. */
  readonly namesRoles?: boolean;
  readonly insecure?: NonEmpty<SecurityGap>;
  /** Actions required outside the cluster after a change, such as updating clients. */
  readonly outside?: NonEmpty<ExternalAction>;
  readonly invalidates?: NonEmpty<Invalidation>;
  /** The daemon deletes everything in this directory when it starts. */
  readonly emptied?: VersionRange;
  /** The daemon adds log files to this directory, and doesn't delete them: always, or under these conditions. */
  readonly unpruned?: true | Conditional;
  /** The versions in which the option is deprecated. `use` names the replacement. */
  readonly deprecated?: VersionRange & { readonly use?: OptionName; readonly note?: NonEmptyString };
  /** Set for options that operators must not set, because mesosc does or because the service would not run. */
  readonly managed?: VersionRange & ManagedFacts;
  readonly aliases?: NonEmpty<Alias>;
  /** Names of the same option in other versions. */
  readonly renamedFrom?: OptionName;
  readonly renamedTo?: OptionName;
  /** A name that is common in the upstream documentation or among users, but that no version accepts. */
  readonly documentedAs?: NonEmptyString;
  /** The environment variable that sets the option. */
  readonly environment?: string;
  /** The Java system property that sets the option, if it can only be set that way. */
  readonly systemProperty?: NonEmptyString;
  /**
   * For a system property: the invalid values with which the daemon fails. It replaces the others with the default.
   * `malformed-in-ensemble`: a standalone server doesn't read the property.
   */
  readonly exitsIf?: "malformed" | "malformed-in-ensemble" | "below-minimum";
  /** A value for which mesosc omits the option from the generated configuration. */
  readonly omittedIf?: NonEmptyString;
  /** How a boolean is passed: `value`: `--x=false`; `flag`: `--x`, cannot be disabled; `toggle`: `--x` or `--<off>`. */
  readonly form?: NonEmpty<BooleanForm>;
  /**
   * The syntax of structured strings by version, oldest first. Credentials: `text` or `json`. Attributes:
   * `one-colon`, `colons` or `finite`.
   */
  readonly formats?: NonEmpty<TextFormat>;
  /** Whether the value is or contains a secret. */
  readonly sensitive?: boolean;
  /** For paths: the option names a file, whose content can be given with `file(…)` or `secret(…)`. */
  readonly file?: boolean;
  /** For strings: the value is an executable or a command that the daemon runs. */
  readonly executable?: true;
  /** For other paths: the daemon reads this file or directory, so it has to exist on the host. */
  readonly input?: true;
  /**
   * The file name extension from which the daemon detects the format of the contents.
   * @pattern ^\.
   * @expects a file name extension, such as ".pem"
   */
  readonly extension?: string;
  readonly certificates?: CertificateFacts;
  readonly logins?: JaasFacts;
  /** For a list of TLS protocols or cipher suites: the TLS versions that its default allows. */
  readonly defaultTlsVersions?: readonly TlsVersions[];
  /** For paths: the file contains more options, in the same format as the file that refers to it. */
  readonly includes?: boolean;
  /** Whether the daemon replaces `file:///…` with the file's contents, as Mesos does. Not part of the data files. */
  readonly takesFileUrl?: boolean;
  /** For looking up `shape`; not part of the data files. */
  readonly shapes?: Shapes;
}

export interface ManagedFacts {
  /** The source that mesosc derives the value from, or the effect of setting it: `the nodes of the ensemble`. */
  readonly why: NonEmptyString;
  /** The setting to use instead. */
  readonly instead?: NonEmptyString;
  /** The fix, if it takes more than using a different setting. */
  readonly help?: NonEmptyString;
  /** mesosc derives the value for each node, but users may also set it. For `voting`, it is `participant` or `observer`. */
  readonly follows?: "voting";
}

/** `value` is null if there is no default. `words` or `variable` describe a default that is not a fixed value. */
export interface DefaultFacts {
  readonly since?: Version;
  readonly value: string | number | boolean | null;
  readonly words?: NonEmptyString;
  /** The default is this multiple of the option's `period`. */
  readonly periods?: number;
  /** The default is the user that the service runs as. */
  readonly account?: true;
  /** The environment variable that provides the default. */
  readonly variable?: NonEmptyString;
  /** The default applies only if one of these options is set. */
  readonly with?: NonEmpty<OptionName>;
}

/** The name of the option that covers a numbered or named key: `authProvider.N` for `authProvider.1`. */
export function familyOf(key: string): string {
  return key.includes(".") ? key.replace(/\.[^.]+$/, ".N") : key;
}

/** The description of one value of an option, or of one item of its list. */
export function summaryOfValue({ valueSummaries = {}, suggestions }: OptionFacts, value: string): string | undefined {
  if (Object.hasOwn(valueSummaries, value)) return valueSummaries[value];
  return suggestions?.find(({ name }) => name === value)?.summary;
}

/** An option resolved for one version. */
export interface Option extends TypeFacts {
  readonly name: string;
  readonly facts: OptionFacts;
  readonly version: Version;
  readonly default: string | number | boolean | undefined;
  readonly form: "value" | "flag" | "toggle";
  readonly off: string | undefined;
  readonly format: string | undefined;
  readonly environment: string | undefined;
  readonly required: boolean;
}

/** Resolves an option for a version, and caches the result. Undefined if the version does not support the option. */
export const optionIn = memoizeByText((facts: OptionFacts, version: Version): Option | undefined => {
  if (!inVersionRange(facts, version)) return undefined;
  const form = entryForVersion(facts.form ?? [], version);
  const type: Partial<TypeFacts> = entryForVersion(facts.types ?? [], version) ?? {};
  const fallback = entryForVersion(facts.default ?? [], version)?.value;
  const words = facts.words?.filter((word) => inVersionRange(word, version)).map(({ name }) => name);
  return {
    ...facts,
    ...(words === undefined ? {} : { values: words }),
    ...type,
    facts,
    version,
    default: fallback ?? undefined,
    form: form?.form ?? "value",
    off: form?.off,
    format: entryForVersion(facts.formats ?? [], version)?.format,
    environment: facts.environment,
    required:
      facts.required === true || (typeof facts.required === "object" && inVersionRange(facts.required, version)),
  };
});

export interface TlsVersions extends VersionRange {
  /** Java's names, such as `TLSv1.3`. */
  readonly allows: readonly string[];
}
