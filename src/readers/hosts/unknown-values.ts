// Handles the values that start files don't determine. Each becomes a question, and none is replaced by a default.
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import type { DaemonArguments, ImportIssue } from "./daemon-arguments.ts";
import { unknownMarker } from "./syntax/shell-words.ts";

/** The value of a data directory that is unknown. It isn't a valid path, so the cluster file doesn't compile. */
export const unknownDirectory = "<unknown>";

/** `why` completes a sentence about the value. */
export function unknownValue(
  { title, stateDirectories }: DaemonTarget,
  name: string,
  file: string,
  why: string,
): ImportIssue {
  const help = stateDirectories.includes(name)
    ? `Replace "${unknownDirectory}" with the directory on the host; the cluster file doesn't compile until then.`
    : "The cluster file lacks it; add it if it is needed.";
  const explain: ImportIssue["explain"] = (_, shown) => `In ${shown}, it ${why}.`;
  return {
    names: [name],
    file,
    reason: explain([name], file),
    explain,
    cause: "unknown",
    question: { ask: `Which ${name} does ${title} use`, help },
  };
}

/** Replaces or removes the paths in a container's mounts whose location on the host is unknown. */
export function withoutUnknownPaths(daemon: DaemonArguments): DaemonArguments {
  const { target, definedIn = daemon.service } = daemon;
  const why = "is in a volume or mount whose location only `docker inspect` shows";
  const known = (file: string): string => (file.includes(unknownMarker) ? definedIn : file);
  const options = new Map(daemon.options);
  const importIssues = daemon.importIssues.map((each) => ({ ...each, file: known(each.file) }));
  for (const [name, given] of daemon.options) {
    const isUnknown = given.content === undefined && given.text?.includes(unknownMarker) === true;
    const path = isUnknown ? { text: unknownDirectory, mountedFrom: given.text } : {};
    options.set(name, { ...given, ...path, file: known(given.file) });
    if (!isUnknown) continue;
    if (!target.stateDirectories.includes(name)) options.delete(name);
    importIssues.push(unknownValue(target, name, definedIn, why));
  }
  return { ...daemon, options, importIssues };
}
