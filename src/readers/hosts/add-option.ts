// Records an option of a daemon, along with the contents of the file that it references.
//
// `addOption(daemon, "work_dir", "/data", "/etc/default/mesos")` stores `{ text: "/data", file: "/etc/default/mesos" }` in
// `daemon.options`. collect.sh replaces private keys with a marker, so such a value is reported instead of imported.
import { isPrintable } from "../../compiler/catalog/types/text.ts";
import { nameOf } from "./files/node-files.ts";
import { addOmittedFile, addOmittedValue, hasOmittedKey } from "./files/omitted-keys.ts";
import type { ConfiguredOption } from "./daemon-arguments.ts";
import { addUnknown, noteSecret, resolveLayoutPath, type DaemonDraft } from "./daemon-draft.ts";
import { unknownMarker } from "./syntax/shell-words.ts";
import { indexByName, setting, type TracedSetting, type Traced } from "./syntax/traced.ts";
import { traceFlags, type CommandWords } from "./syntax/command-words.ts";

/** `raw` is undefined for a flag without a value. `file` sets the option, and `traced` is the position there. */
export function addOption(
  daemon: DaemonDraft,
  name: string,
  raw: string | undefined,
  file: string,
  traced?: TracedSetting,
): void {
  if (raw?.includes(unknownMarker) === true) return addUnknown(daemon, name, file, traced);
  if (hasOmittedKey(raw)) return addOmittedValue(daemon, name, file);
  // mesosc needs the servers of a ZooKeeper URL, so it can't pass on a reference to a file that it lacks.
  const isUrl = ["zk", "master"].includes(daemon.layoutMatch.target.options.get(name)?.type ?? "");
  if (
    isUrl &&
    raw?.startsWith("file:///") === true &&
    daemon.files.resolve(raw.trim().slice("file://".length)) === undefined
  )
    return addUnknown(daemon, name, file, traced, `refers to ${raw.trim()}, which is not among the files`);
  daemon.names.add(name);
  const text = trimmed(daemon, name, raw);
  // A default path to one of the daemon's own files isn't a cluster setting.
  const defaultPath = daemon.layoutMatch.layout.service.arguments?.defaults?.[name];
  if (defaultPath !== undefined && resolveLayoutPath(daemon, defaultPath) === text) return;
  const path = /^(?:file:(?:\/\/)?)?(\/.*)$/.exec(text ?? "")?.[1];
  const given = { text, content: undefined, file, traced };
  daemon.options.set(name, path === undefined ? given : withContent(daemon, name, given, path));
  // An option is secret if only the owner can read the file that sets it, or the file whose contents it uses.
  noteSecret(daemon, name, file);
  if (path !== undefined) noteSecret(daemon, name, path);
}

/** `words` are those of the command, as they are written. */
export function addFlags(
  daemon: DaemonDraft,
  flags: CommandWords["options"],
  words: readonly Traced[],
  file: string,
): void {
  if (flags.length === 0) return;
  const traced = indexByName(traceFlags(words));
  for (const { name, value } of flags)
    addOption(daemon, name, value, file, traced.get(name) ?? setting("flag", name, value ?? "", "--"));
}

/** Whitespace around a number or a path is never intended. Some start scripts also strip it from the end of strings. */
function trimmed(
  { layoutMatch: { target, layout } }: DaemonDraft,
  name: string,
  text: string | undefined,
): string | undefined {
  const { type = "string" } = target.options.get(name) ?? {};
  if (type !== "string") return text?.trim();
  return layout.transport?.[0]?.alters?.includes("white-space-at-end") === true ? text?.trimEnd() : text;
}

/** Reads the file at `path` if the option refers to its contents, or if the file holds the option's value. */
function withContent(daemon: DaemonDraft, name: string, given: ConfiguredOption, path: string): ConfiguredOption {
  const { layoutMatch, files } = daemon;
  const { type, file: isFile = false } = layoutMatch.target.options.get(name) ?? {};
  const usesContent = isFile || type === "credentials" || type === "whitelist";
  // Given a path, Mesos reads JSON from the file even without `file://`.
  const isValueInFile = type === "json" || (!usesContent && given.text?.startsWith("file://") === true);
  const content = usesContent || isValueInFile ? files.read(path) : undefined;
  if (hasOmittedKey(content)) {
    // mesosc names the files that it deploys after their option, and can't deploy this one again without the key. Any other key
    // file is the user's own, so its path is all that the cluster file needs.
    if (nameOf(path).includes(name)) addOmittedFile(daemon, name, path);
    return given;
  }
  // A binary file, such as a Java keystore, stays on the host.
  if (content === undefined || !isPrintable(content) || content.includes("\uFFFD")) return given;
  const reference = given.text;
  return isValueInFile ? { ...given, text: content.trimEnd(), reference } : { ...given, content, reference };
}
