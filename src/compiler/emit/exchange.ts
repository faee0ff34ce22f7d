// Replaces files in a directory with staged ones, and keeps a journal so that an interrupted exchange can be rolled back.
// Otherwise, a killed compile would leave files that don't match the manifest, and the next compile would report them as edited.
import { lstatSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from "node:fs";
import { isObject, parseJson } from "../../support/json.ts";
import { sha256 } from "./digest.ts";
import { isSafePath, parentOf } from "./output.ts";
import { directoryLookup, isLink, ownPath, readOwn } from "./own-files.ts";
import { attempt, handleStopSignals, pathExists } from "./system.ts";
import { upgradeJournal } from "../compat/emit/interrupted-compiles.ts";

/** A file or directory. Its new version is in `stage/` of the staging directory; the old one is moved to `old/`. */
export interface Exchange {
  /** Its path inside the directory. */
  readonly name: string;
  /** Whether there is an old version. */
  readonly old: boolean;
  /** Whether there is a new version. */
  readonly new: boolean;
}

/** All renames of an exchange, in order. */
export function* movesOf(
  staging: string,
  folder: string,
  exchanges: readonly Exchange[],
): Iterable<readonly [from: string, to: string]> {
  for (const { name, ...has } of exchanges) {
    if (has.old) yield [`${folder}/${name}`, `${staging}/${oldName(name)}`];
    if (has.new) yield [`${staging}/stage/${name}`, `${folder}/${name}`];
  }
}

/** Exchanges all files. If a rename fails, rolls back and rethrows the error. */
export function exchange(staging: string, folder: string, exchanges: readonly Exchange[]): void {
  mkdirSync(`${staging}/old`, { mode: 0o700, recursive: true });
  writeJournal(staging, exchanges);
  moveAll(staging, folder, exchanges);
  removeEmptied(folder, exchanges);
  rmSync(journalPath(staging));
}

function moveAll(staging: string, folder: string, exchanges: readonly Exchange[]): void {
  // Ctrl-C must not leave a mix of old and new files that someone could deploy.
  using _signals = handleStopSignals(() => {});
  try {
    for (const [from, to] of movesOf(staging, folder, exchanges)) renameSync(from, to);
  } catch (error) {
    recover(staging, folder);
    throw error;
  }
}

/** Writes the journal atomically. */
export function writeJournal(staging: string, exchanges: readonly Exchange[]): void {
  writeFileSync(`${journalPath(staging)}.new`, JSON.stringify(exchanges), { mode: 0o600 });
  renameSync(`${journalPath(staging)}.new`, journalPath(staging));
}

/**
 * Rolls back an incomplete exchange. The rollback itself can be interrupted and repeated. If `onlyName` is given, the journal may
 * exchange nothing else in `folder`. Throws `OutputError` if the journal, or a file that it names, is reached through a link.
 */
export function recover(staging: string, folder: string, onlyName?: string): "done" | "damaged" {
  const journal = readOwn(staging, JOURNAL);
  if (journal === undefined) return "done";
  const exchanges = upgradeJournal(parseJson(journal.toString()));
  if (!Array.isArray(exchanges) || !exchanges.every(isExchange)) return "damaged";
  if (onlyName !== undefined && (exchanges.length !== 1 || exchanges[0]?.name !== onlyName)) return "damaged";
  if (exchanges.every((each) => isDone(staging, each))) removeEmptied(folder, exchanges);
  else for (const each of exchanges.toReversed()) undo(staging, folder, each);
  rmSync(journalPath(staging));
  return "done";
}

const JOURNAL = "journal";

export function journalPath(staging: string): string {
  return `${staging}/${JOURNAL}`;
}

/** Whether an exchange has begun and hasn't ended. False for another user's staging directory, which is private. */
export function hasJournal(staging: string): boolean {
  return attempt(() => !isLink(staging) && pathExists(journalPath(staging)), "EACCES") === true;
}

/** `old/` is flat, because creating subdirectories would take longer than the exchange. */
function oldName(name: string): string {
  return `old/${name.includes("/") ? sha256(name) : name}`;
}

/** Call it for each step of a rollback, because the previous step may have moved a link into the staging directory. */
function progressOf(staging: string, { name, ...has }: Exchange) {
  const [staged, old] = [ownPath(staging, `stage/${name}`), ownPath(staging, oldName(name))];
  return { staged, old, isOldMoved: has.old && pathExists(old), isNewMoved: has.new && !pathExists(staged) };
}

function isDone(staging: string, each: Exchange): boolean {
  const { isOldMoved, isNewMoved } = progressOf(staging, each);
  return isOldMoved === each.old && isNewMoved === each.new;
}

/** Keeps files that were modified after the interruption. The next compile reports them as edited. */
function undo(staging: string, folder: string, each: Exchange): void {
  if (!directoryLookup(folder)(parentOf(each.name))) return;
  const place = `${folder}/${each.name}`;
  const { staged, old, isOldMoved, isNewMoved } = progressOf(staging, each);
  // The old version moves first. Until it has, whatever is in the place isn't the new version.
  const isPlaced = isNewMoved && isOldMoved === each.old && pathExists(place);
  if (isPlaced && !hasNewerFile(place, lstatSync(journalPath(staging)).mtimeMs)) renameSync(place, staged);
  // A directory may contain the user's files. If its path is taken, the rename fails and both are kept.
  if (isOldMoved && (!pathExists(place) || lstatSync(old).isDirectory())) renameSync(old, place);
}

function hasNewerFile(path: string, time: number): boolean {
  const status = lstatSync(path);
  if (!status.isDirectory()) return status.mtimeMs > time;
  return readdirSync(path).some((name) => hasNewerFile(`${path}/${name}`, time));
}

/** Removes the directories that the exchange left empty. */
function removeEmptied(folder: string, exchanges: readonly Exchange[]): void {
  const isDirectory = directoryLookup(folder);
  for (const { name } of exchanges.filter((each) => !each.new)) {
    for (let path = parentOf(name); path !== ""; path = parentOf(path)) {
      // After an interruption, the deepest directories are gone already.
      if (!isDirectory(path)) continue;
      attempt(() => rmdirSync(`${folder}/${path}`), "ENOTEMPTY", "ENOENT", "EACCES", "EPERM", "EBUSY");
    }
  }
}

function isExchange(value: unknown): value is Exchange {
  if (!isObject(value)) return false;
  const { name, old, new: fresh } = value;
  return typeof name === "string" && isSafePath(`/${name}`) && typeof old === "boolean" && typeof fresh === "boolean";
}
