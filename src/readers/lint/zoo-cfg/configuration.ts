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
  /** Undefined if no likely version fails. */
  readonly judge: (fails: (release: Release) => boolean) => Failure | undefined;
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
  // The options of a container describe it from its host, with different ports and directories.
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
    // A placeholder for the servers can stand for other lines too.
    lacks: (option) => server.isListKnown && !unknown.has(option) && writtenValue(option) === undefined,
    judge: (fails) => judgeVersions(daemon, assumptions, (has, version) => fails(toRelease(has, version))),
    judgeTags: (fails) => judgeTags(daemon, assumptions, fails),
  };
}
