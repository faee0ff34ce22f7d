// Gives the readers access to the files of the language server or the library, which are in memory in a browser.
import type { UserFiles } from "./user-files.ts";
import type { Disk } from "../../../support/disk.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";

/** `Disk` follows symbolic links, so the store has none. */
export function userFilesOn(disk: Disk): UserFiles {
  const entries = memoizeText((folder) => {
    if (disk.kind(folder) !== "folder") return undefined;
    return new Map(disk.entries(folder).map(({ name, kind }) => [name, kind === "file" ? kind : "directory"] as const));
  });
  const tryRead = memoizeText((path) => tryTo(() => disk.text(path)));
  return {
    store: {
      entries,
      read: (path) => tryRead(path) ?? "",
      readLink: (path) => path,
      bytes: (path) => disk.bytes?.(path),
    },
    tryRead,
    displayPath: (path) => path,
  };
}
