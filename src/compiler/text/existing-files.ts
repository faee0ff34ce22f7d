// What the checks can ask about a daemon's own files, such as a zoo.cfg, when they run on a cluster file imported from them.

/** A key, or a section and a key in it. */
export type Key = string | readonly [section: string, key: string];

/** Something that a cluster file always states, but that existing files may leave open. */
export type Fact =
  | "version"
  | "all versions"
  | "operating system"
  | "packaging"
  | "all masters"
  | "JVM options"
  | "separate networks";

/** The files of one daemon. Keys and values are passed in the syntax of cluster files. */
export interface ExistingFiles {
  /** The name of the host, or of the Compose service. */
  readonly host: string;
  /** As much of the version as the files or the user state, such as `3.9`. */
  readonly version: string | undefined;
  /** The versions that the daemons can have, oldest first. */
  possibleVersions(): readonly string[];
  /** Undefined outside of a container. */
  readonly image: Image | undefined;
  shows(fact: Fact): boolean;
  /** Whether the container engine manages the directory, so that the host doesn't clean it. */
  isInVolume?(path: string): boolean;
  /** Whether a line of the files has the setting. */
  sets(key: Key): boolean;
  /** Whether every daemon gets the option, from any source. */
  allHave(option: string): boolean;
  /** The name that the files use, such as `ZOO_TICK_TIME`. Undefined if only a cluster file has this setting. */
  name(key: Key): string | undefined;
  /** A noun, such as `` `tickTime=2000` ``. Undefined if only a cluster file has this setting. */
  setting(key: Key, value: string): string | undefined;
  /** An imperative, such as ``write 2 into `quorum` ``. */
  instruction(option: string, value: string): string;
  /** The value alone, such as `2000` for `2s`. */
  value(option: string, value: string): string;
  /** Whether a JVM flag can set the option too. */
  isSystemProperty(option: string): boolean;
  /** Whether the daemon starts although the value of this option is invalid. */
  toleratesInvalid(option: string): boolean;
  /** Whether the daemon starts although its version lacks this option. */
  toleratesUnknown(option: string): boolean;
}

export interface Image {
  /** The limit of the container as it is written, such as `512m`. */
  readonly memoryLimit: string | undefined;
  /** How that limit spells a mebibyte. */
  readonly megabyteSuffix: string;
  /** The packaging whose libraries the image has, if it has more than the daemon's own. */
  readonly libraries?: string | undefined;
  /** If the image is that of a product that bundles the daemon: its newest tag, and the daemon's version in it. */
  readonly newestBundle: { readonly image: string; readonly version: string } | undefined;
}
