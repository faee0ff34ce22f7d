// Changes several files of the certificate directory together, so that a killed run can't separate a key from its certificate.
//
// The new contents and a journal are written to .mesosc-staged. Renaming that directory to .mesosc-committed is the commit point.
// After it, this run or the next one moves the files into place.
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { moveOwn, ownFile, ownPath, readOwn, refusal, removeOwn } from "../../compiler/emit/own-files.ts";
import { pathExists } from "../../compiler/emit/system.ts";
import { isObject, parseJson } from "../../support/json.ts";
import { isPrivate } from "./layout.ts";

const [STAGED, COMMITTED, JOURNAL] = [".mesosc-staged", ".mesosc-committed", "journal.json"];

/** The content of the entry at index N is in the file N, next to the journal. */
interface JournalEntry {
  readonly file: string;
  readonly isRemoved: boolean;
}

export function isCommitted(root: string): boolean {
  return pathExists(join(root, COMMITTED));
}

export function discardStaged(root: string): void {
  removeOwn(root, STAGED);
}

/** `changes` has the new content of each file, or undefined to remove it. */
export function commitChanges(root: string, changes: ReadonlyMap<string, Buffer | undefined>): void {
  const staged = join(root, STAGED);
  mkdirSync(staged, { mode: 0o700 });
  const journal = [...changes].map(([file, content], index): JournalEntry => {
    if (content !== undefined) writeFileSync(join(staged, String(index)), content, { mode: modeOf(file), flush: true });
    return { file, isRemoved: content === undefined };
  });
  writeFileSync(join(staged, JOURNAL), Buffer.from(JSON.stringify(journal)), { flush: true });
  renameSync(staged, join(root, COMMITTED));
}

/** Moves committed files into place, below `rootOf` each one. Idempotent, so that it can be interrupted at any point. */
export function completeCommit(root: string, rootOf: (file: string) => string): void {
  for (const [index, { file, isRemoved }] of readJournal(root, rootOf).entries()) {
    const content = `${COMMITTED}/${index}`;
    if (isRemoved) removeOwn(rootOf(file), file);
    else if (pathExists(join(root, content))) moveOwn([root, content], [rootOf(file), file], modeOf(file));
  }
  removeOwn(root, COMMITTED);
}

/** A commit can supply the journal, so all of it is validated before any file moves. */
function readJournal(root: string, rootOf: (file: string) => string): readonly JournalEntry[] {
  const journal = parseJson(readOwn(root, `${COMMITTED}/${JOURNAL}`)?.toString() ?? "[]");
  if (!Array.isArray(journal) || !journal.every(isEntry)) {
    const help = `move ${COMMITTED} away, and run \`mesosc certs\` again`;
    throw refusal(join(root, COMMITTED, JOURNAL), "isn't the journal of an interrupted `mesosc certs`", help);
  }
  for (const [index, { file }] of journal.entries()) {
    ownPath(rootOf(file), file);
    ownFile(root, `${COMMITTED}/${index}`);
  }
  return journal;
}

/** The extensions matter with `directory = "."`, where a journal could otherwise name any file of the project. */
function isEntry(value: unknown): value is JournalEntry {
  if (!isObject(value) || typeof value["file"] !== "string" || typeof value["isRemoved"] !== "boolean") return false;
  return /\.(?:pem|crt|csr|key|p12|password)$/.test(value["file"]);
}

function modeOf(file: string): number {
  return isPrivate(file) ? 0o600 : 0o644;
}
