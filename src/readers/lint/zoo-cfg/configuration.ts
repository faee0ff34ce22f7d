// Presents the settings of one ZooKeeper server, and how each version interprets them, to the checks in this directory.
import type { Version } from "../../../compiler/catalog/version.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import type { ImageFacts, Traits } from "../../../compiler/targets/target.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import type { Setting } from "../../hosts/syntax/traced.ts";
import { serverOf, type Server } from "../../import/plain/server-lines.ts";
import type { Assumptions } from "../assumptions.ts";
import { judgeTags, judgeVersions, type Failure } from "../failing-versions.ts";
import type { Subject } from "../locate.ts";
import { unknownNames } from "../unread-options.ts";

export interface Configuration extends Subject, Server {
  /** The value that a line of the configuration gives the option. Undefined if there is none, or if it is unknown. */
  readonly readOption: (option: string) => string | undefined;
  /** Whether the files show that no line sets the option. */
  readonly lacks: (option: string) => boolean;
  /**
   * Applies `fails` to the versions that the server may have, and returns who fails:
   * `{ severity: "information", who: "ZooKeeper 3.5.0 or later" }`. The severity is "error" if all do. Undefined if no likely version
   * fails. Likely versions are those that the user states or that the files suggest, or else all that fit the options
   * (`assumptions`).
   */
  readonly judge: (fails: (release: Release) => boolean) => Failure | undefined;
  /**
   * For a mistake that depends on the tag of a container's image. The result is `{ severity: "error", affected: "" }`, unless the
   * tag has no version, and only some tags fail. It is then a notice, and `affected` is a clause that names them.
   */
  readonly judgeTags: (fails: (image: ImageFacts) => boolean) => ReturnType<typeof judgeTags>;
}

export interface Release {
  readonly version: Version;
  readonly has: (trait: keyof Traits) => boolean;
  /** A version ignores the options that it doesn't have. */
  readonly reads: (option: string) => boolean;
  /** Whether the server is known to run in an ensemble, rather than standalone. */
  readonly isDistributed: boolean;
}

export function configurationOf(subject: Subject, assumptions: Assumptions): Configuration {
  const { host, daemon } = subject;
  const server = serverOf(host, daemon);
  const unknown = new Set(unknownNames(daemon));
  // The line in zoo.cfg comes first, because a container's `options` have been mapped to its host: with `-v /srv/zk:/data`,
  // `dataDir` is /srv/zk there. `options` adds the settings that have no line, such as system properties.
  const writtenValue = (option: string): Setting | undefined =>
    daemon.written.properties.get(option)?.at(-1) ?? daemon.options.get(option)?.written;
  const readOption = (option: string): string | undefined => {
    const text = writtenValue(option)?.text;
    return text?.includes(unknownText) === true ? undefined : text;
  };
  const voters = server.lines.filter(({ observes }) => !observes).length;
  const forbidsStandalone = readOption("standaloneEnabled")?.toLowerCase() === "false";
  const toRelease = (has: Release["has"], version: Version): Release => {
    const reads = (option: string): boolean => findOption(daemon.target, version, option) !== undefined;
    return { version, has, reads, isDistributed: voters > 1 || (forbidsStandalone && reads("standaloneEnabled")) };
  };
  return {
    ...subject,
    ...server,
    readOption,
    // The list is unknown if a file is missing, or if a placeholder such as `$SERVERS` stands for lines. Either can set any
    // option.
    lacks: (option) => server.isListKnown && !unknown.has(option) && writtenValue(option) === undefined,
    judge: (fails) => judgeVersions(daemon, assumptions, (has, version) => fails(toRelease(has, version))),
    judgeTags: (fails) => judgeTags(daemon, assumptions, fails),
  };
}
