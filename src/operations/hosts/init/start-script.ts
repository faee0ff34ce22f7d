// Reads a shell script that starts a service.
import type { NodeFiles } from "../files/node-files.ts";
import { environmentOf, readShell } from "../syntax/shell.ts";
import { behaviorOf } from "./service-definition.ts";

/** `folder` is the script's working directory, if known. */
export function readStartScript(files: NodeFiles, path: string, folder?: string) {
  const script = readShell(files.read(path) ?? "", files, { folder });
  const { commands } = script;
  return {
    file: path,
    commands,
    environment: environmentOf(script),
    behavior: behaviorOf({ open_files: openFilesIn(commands) }),
  };
}

/** The limit in `ulimit -n 65536` or `chpst -o 65536`. The last one wins. */
export function openFilesIn(commands: readonly (readonly string[])[]): string | undefined {
  const limit = /^ulimit (?:-[SH] )*-[SH]*n[SH]* ?(\S+)|^(?:\S*\/)?chpst\b.*? -o ?(\d+)/;
  const [, ofShell, ofChpst] = commands.map((words) => limit.exec(words.join(" "))).findLast(Boolean) ?? [];
  return ofShell ?? ofChpst;
}
