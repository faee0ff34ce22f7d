// Features: boolean settings of a role, such as `metrics`, that expand to options. See `features` in a manifest.
import type { Conditional } from "../../catalog/condition.ts";
import type { NonEmpty, NonEmptyString, OptionName, SingleLine, Sources } from "../../catalog/data-types.ts";

export interface FeatureFacts {
  /** The options that the feature sets, unless the cluster file does. The first matching entry for an option applies. */
  readonly sets?: NonEmpty<FeatureOption>;
  /** The environment variables that the feature sets, unless the cluster file does. */
  readonly variables?: NonEmpty<FeatureVariable>;
  /** The name of a target whose `variables` for this feature also apply. */
  readonly variablesOf?: NonEmptyString;
  /** For `tls`: a Java keystore that is built on the host before each start. Only for daemons without state directories. */
  readonly keystore?: KeystoreFacts;
  /** For `tls`: the options and variables that hold a name or address of the service, for its certificate. */
  readonly hosts?: NonEmpty<NonEmptyString>;
  /** The installations that lack the feature. The first matching entry is reported. */
  readonly unavailable?: readonly FeatureLimit[];
}

/** The conditions are evaluated before any feature is applied. */
export interface FeatureValue extends Conditional {
  /** A literal, as in `derived`. */
  readonly value?: string | number | boolean;
  /** Instead of `value`: the node's key and certificate, or the trusted CAs, as issued by `mesosc certs`. */
  readonly certificate?: "node" | "ca";
  /** The reason that `mesosc why` prints. */
  readonly why?: SingleLine;
}

/** An option that a feature sets. Options that a version lacks get no value. */
export interface FeatureOption extends FeatureValue {
  readonly option: OptionName;
  /** Instead of `value`: the value of this option, if it is set. */
  readonly sameAs?: OptionName;
  /** The entry doesn't apply if the service is known to run on an older Java version. */
  readonly oldestJava?: number;
  /** The entry applies only to these packagings. */
  readonly packaging?: NonEmpty<NonEmptyString>;
}

/** Versions are those of the library that reads the variable, such as libmesos. */
export interface FeatureVariable extends FeatureValue {
  readonly name: NonEmptyString;
  /** If the cluster file sets this older name, the variable isn't set. */
  readonly formerName?: NonEmptyString;
}

export interface KeystoreFacts {
  /** The keystore is built if this option has the path that the feature sets. */
  readonly option: OptionName;
  readonly password: OptionName;
  /** The variables with the paths of the PEM files. */
  readonly key: NonEmptyString;
  readonly certificate: NonEmptyString;
  readonly authorities: NonEmptyString;
  /** A shell script. It receives `store`, `user`, `key`, `certificate`, `authorities`, `javaHome` and `password`. */
  readonly template: NonEmptyString;
  /** Shell code without values, which the script sources from `/etc/mesosc/lib/TARGET-keystore.sh`. The script receives that path as `library`. */
  readonly library?: NonEmptyString;
}

export interface FeatureLimit extends Conditional {
  /** Completes "the feature is not available: …". */
  readonly why: SingleLine;
  /** What to use instead. */
  readonly help: SingleLine;
  readonly sources?: Sources;
}
