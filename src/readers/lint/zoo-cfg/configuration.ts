// Presents the settings of one ZooKeeper server, and how each version interprets them, to the checks in this directory.
import type { Version } from "../../../compiler/catalog/version.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import type { ImageFacts, Traits } from "../../../compiler/targets/target.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import type { TracedSetting } from "../../hosts/syntax/traced.ts";
import { serverOf, type Server } from "../../import/loose-files/server-lines.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { findFailingTags, findFailingVersions, type VersionFailure } from "../failing-versions.ts";
import type { CheckedDaemon } from "../locate.ts";
import { unknownNames } from "../unread-options.ts";

export interface Configuration extends CheckedDaemon, Server {
  /** The value that a line of the configuration gives the option. Undefined if there is none, or if it is unknown. */
  readonly readOption: (option: string) => string | undefined;
  /** Whether the files show that no line sets the option. */
  readonly lacks: (option: string) => boolean;
  /**
   * Applies `fails` to the versions that the server may have, and returns, for example, `{ severity: "warning",
   * failingVersions: "ZooKeeper 3.5.0 or later" }`. The severity is "error" if all do. Undefined if no likely version fails.
   * Likely versions are those that the user states or that the files suggest, or else all that fit the options (`versionMatrix`).
   */
  readonly findFailure: (fails: (behavior: VersionBehavior) => boolean) => VersionFailure | undefined;
  /**
   * For a mistake that depends on the tag of a container's image. The result is `{ severity: "error", affected: "" }`, unless the
   * tag has no version, and only some tags fail. Its severity is then capped, and `affected` is a clause that names them.
   */
  readonly findFailingTags: (fails: (image: ImageFacts) => boolean) => ReturnType<typeof findFailingTags>;
}

export interface VersionBehavior {
  readonly version: Version;
  readonly has: (trait: keyof Traits) => boolean;
  /** A version ignores the options that it doesn't have. */
  readonly reads: (option: string) => boolean;
  /** Whether the server is known to run in an ensemble, rather than standalone. */
  readonly isDistributed: boolean;
}

export function configurationOf(checkedDaemon: CheckedDaemon, versionMatrix: VersionMatrix): Configuration {
  const { host, daemon } = checkedDaemon;
  const server = serverOf(host, daemon);
  const unknown = new Set(unknownNames(daemon));
  // The line in zoo.cfg comes first, because a container's `options` have been mapped to its host: with `-v /srv/zk:/data`,
  // `dataDir` is /srv/zk there. `options` adds the settings that have no line, such as system properties.
  const writtenValue = (option: string): TracedSetting | undefined =>
    daemon.traced.properties.get(option)?.at(-1) ?? daemon.options.get(option)?.traced;
  const readOption = (option: string): string | undefined => {
    const text = writtenValue(option)?.text;
    return text?.includes(unknownMarker) === true ? undefined : text;
  };
  const voters = server.serverLines.filter(({ isObserver }) => !isObserver).length;
  const forbidsStandalone = readOption("standaloneEnabled")?.toLowerCase() === "false";
  const behaviorOf = (has: VersionBehavior["has"], version: Version): VersionBehavior => {
    const reads = (option: string): boolean => findOption(daemon.target, version, option) !== undefined;
    return { version, has, reads, isDistributed: voters > 1 || (forbidsStandalone && reads("standaloneEnabled")) };
  };
  return {
    ...checkedDaemon,
    ...server,
    readOption,
    // The list is unknown if a file is missing, or if a placeholder such as `$SERVERS` stands for lines. Either can set any
    // option.
    lacks: (option) => server.isListKnown && !unknown.has(option) && writtenValue(option) === undefined,
    findFailure: (fails) =>
      findFailingVersions(daemon, versionMatrix, (has, version) => fails(behaviorOf(has, version))),
    findFailingTags: (fails) => findFailingTags(daemon, versionMatrix, fails),
  };
}
