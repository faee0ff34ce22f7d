// Reads a shell script that starts a service.
import type { NodeFiles } from "../files/node-files.ts";
import { environmentOf, readShell } from "../syntax/shell.ts";
import { serviceSettingsOf } from "./service-definition.ts";

/** `folder` is the script's working directory, if known. */
export function readStartScript(files: NodeFiles, path: string, folder?: string) {
  const script = readShell(files.trace(path) ?? "", files, { folder });
  const { commands, traced } = script;
  return {
    file: path,
    commands,
    traced,
    environment: environmentOf(script),
    serviceSettings: serviceSettingsOf({ open_files: openFilesIn(commands) }),
  };
}

/** The limit after the last `ulimit -n 65536` or `chpst -o 65536`, for a script that `user` starts with the limit `given`. */
export function openFilesIn(
  commands: readonly (readonly string[])[],
  given?: string,
  user = "root",
): string | undefined {
  const limit = /^ulimit (?:-[SH] )*-[SH]*n[SH]* ?(\S+)|^(?:\S*\/)?chpst\b.*? -o ?(\d+)/;
  const [line = "", ofShell, ofChpst] = commands.map((words) => limit.exec(words.join(" "))).findLast(Boolean) ?? [];
  if (given === undefined) return ofShell ?? ofChpst;
  // The hard limit counts, because a JVM raises its soft limit. Only root can raise the hard one.
  const [before, after] = [Number(given.replace(/.*:/, "")), Number(ofShell)];
  const hasEffect = after > 0 && !/^[^H]*S[^H]*$/.test(line) && (user === "root" || !(after > before));
  return hasEffect ? ofShell : given;
}
