// Container images that contain a daemon: `images` in a manifest.
import type { Distinct, SingleLine, NonEmpty } from "../../catalog/data-types.ts";
import type { VersionRange, Version } from "../../catalog/version.ts";
import type { BundledVersion } from "./layout-facts.ts";

/** How an image reads a variable with several values. */
export interface ImageList {
  /** Each of these characters separates values. */
  readonly separators: SingleLine;
  /** The format of each line, such as `server.{number}={value}`. Defaults to the value alone. */
  readonly line?: SingleLine;
  /** The separator between a value and its number. Values without one are numbered from 1. */
  readonly numberAfter?: SingleLine;
  /** The image reads only the first line of the variable. */
  readonly firstLineOnly?: boolean;
  /** The image writes no line for a list with a single value. */
  readonly ignoresSingleValue?: boolean;
  /** A separator that follows another one, or ends the list, yields an empty value. */
  readonly keepsEmptyValues?: boolean;
  /** The container exits if a value, without its number, has a different form. */
  readonly values?: ValueForm;
  /** The form of the numbers, if not all of them are accepted. */
  readonly numbers?: ValueForm;
}

export interface ValueForm {
  /** A regular expression for the whole value, which ignores case. */
  readonly pattern: SingleLine;
  /** The pattern in words. Completes "expected …". */
  readonly means: SingleLine;
}

/** A condition that the image's scripts check before they start the daemon. A switch counts as set only if it is on. */
export interface StartRule {
  /** The rule applies only if this variable is set. */
  readonly if?: SingleLine;
  readonly variables: NonEmpty<SingleLine>;
  /** `same-length` compares lists, which have the separators of the list of servers. `off` rejects a switch that is on. */
  readonly must: "any-set" | "all-set" | "off" | "differ" | "same-length" | ValueForm;
  /** A value for the first variable, which the help suggests. */
  readonly example?: SingleLine;
}

/** The facts that can differ between the tags of an image. */
export interface TagFacts {
  readonly environment?: Readonly<Record<string, string>>;
  /** Variables with several values. In `writes`, each value becomes a line. */
  readonly lists?: Readonly<Record<string, ImageList>>;
  /** The container exits unless one of these variables is `yes`, `true` or `1`. */
  readonly requiresOneOf?: Distinct<SingleLine>;
  /** The other conditions without which the container exits. */
  readonly rules?: NonEmpty<StartRule>;
  /** Variables that the image doesn't read, although other tags or its documentation suggest it. Their defaults apply. A trailing `*` matches any suffix. */
  readonly ignores?: Distinct<SingleLine>;
  /** The directories that the Dockerfile declares with `VOLUME`. Each gets an anonymous volume unless it is mounted itself. */
  readonly volumes?: Distinct<SingleLine>;
  readonly user?: ImageUser;
  readonly sources?: readonly SingleLine[];
}

/** What differs in some tags of an image. `environment` and `lists` are merged by name, and `ignores` and `rules` are appended. */
export interface ImageChange extends TagFacts {
  /** If the image has `partOf`, these are versions of that product. A tag that was built several times stands for its last build. */
  readonly tags: NonEmpty<VersionRange>;
}

/** Docker Hub no longer has the image's tags under its first name. */
export interface ImageMove {
  readonly to: SingleLine;
  /** The last version that was published there, under either name. */
  readonly last: Version;
}

/** The user that runs the daemon in an image. */
export interface ImageUser {
  /** @minimum 0 */
  readonly id: number;
  /** The container starts as root, and makes this user the owner of its volumes. */
  readonly ownsVolumes?: boolean;
}

/** A container image with the daemon, for `mesosc import`: what its entrypoint does before the daemon starts. */
export interface ImageFacts extends VersionRange, TagFacts {
  /**
   * Image names without registry and tag: `mesosphere/marathon`.
   * @minItems 1
   */
  readonly names: Distinct<SingleLine>;
  /** Images with these names behave the same, regardless of their publisher. */
  readonly ofAnybody?: boolean;
  /** If the tags are versions of another product: the daemon version that each contains. */
  readonly partOf?: NonEmpty<BundledVersion>;
  /** The version of an untagged image, if no newer one will be published. */
  readonly latest?: Version;
  /** The tag `latest` follows the daemon's releases, up to the end of `partOf` or to the last one in `moved`. */
  readonly followsReleases?: true;
  /**
   * With `followsReleases`: the newest series in which the image is known to be published. Defaults to the daemon's newest.
   * @pattern ^\d+\.\d+$
   * @expects a series such as "3.9"
   */
  readonly latestSeries?: string;
  /**
   * The command that the image runs. It can contain shell variables and `$release`. Arguments after the image name are
   * appended.
   */
  readonly command: NonEmpty<SingleLine>;
  /** The image's entry point with its default arguments, for advice on writing a pod's `command`, which replaces both. */
  readonly startCommand?: SingleLine;
  /** The default arguments, used if none follow the image name. */
  readonly arguments?: NonEmpty<SingleLine>;
  /** Boolean variables. `true`, `yes` and `1` become `true` in `writes`; any other value is treated as unset. */
  readonly switches?: Distinct<SingleLine>;
  /** The prefix of variables that name an option, with `_` for `.`. They follow the other lines of the first file in `writes`. */
  readonly optionPrefix?: SingleLine;
  /** `default` replaces an empty variable with its default. `written` writes an empty setting for a line such as `name=$NAME`. */
  readonly emptyVariables?: "default" | "written";
  /** With this suffix, such as `_FILE`, a variable names a file that has the value. */
  readonly fileSuffix?: SingleLine;
  /** The variable with additional JVM options. */
  readonly jvmVariable?: SingleLine;
  /**
   * The variable with the heap size in megabytes, whose flags follow those of `jvmVariable`. It is unset in `writes` if
   * `jvmVariable` has two heap flags, or if the first file in `writes` is mounted.
   */
  readonly heapVariable?: SingleLine;
  /** The template of the first file in `writes`. An image with a template rewrites its files at every start. */
  readonly template?: SingleLine;
  /** Later entries take precedence. */
  readonly changes?: NonEmpty<ImageChange>;
  readonly moved?: ImageMove;
  /** The default heap limit, such as `512m`, if it differs from that of the daemon's own start script. */
  readonly heap?: SingleLine;
  /** Prefixes of variables that only the image's scripts read. */
  readonly ownVariables?: Distinct<SingleLine>;
  /**
   * The lines of each file that the image writes if it is missing, with variables as in `command`. Empty settings are
   * omitted.
   */
  readonly writes?: Readonly<Record<string, NonEmpty<SingleLine>>>;
  /** The most similar packaging. Defaults to the default packaging. */
  readonly packaging?: SingleLine;
  /** The packaging whose libraries are on the class path, if they are more than those of `packaging`. */
  readonly libraries?: SingleLine;
}
