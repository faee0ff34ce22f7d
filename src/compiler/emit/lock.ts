// A lock that allows one compile at a time. It names the owning process, and is taken over once that process has exited.
// Otherwise, a second command would treat a running compile as interrupted, and remove its staged files.
import { readFileSync, readlinkSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { attempt } from "./system.ts";
import { tryTo } from "../../support/try-to.ts";

/**
 * Acquires a lock. Returns the PID of the owner if the lock is held, or "gone" if the lock's directory was removed.
 * The lock is a dangling symbolic link, because a link and its content are created atomically.
 */
export function takeLock(lock: string): undefined | number | "gone" {
  for (;;) {
    const failure = attempt(() => symlinkSync(`${process.pid}:${startOf(process.pid)}`, lock), "EEXIST", "ENOENT");
    if (failure === undefined) return undefined;
    if (failure.errno === "ENOENT") return "gone";
    const holder = holderOf(lock);
    if (holder === undefined) continue;
    if (isAlive(holder)) return pidOf(holder);
    // The owner may have released the lock just before it exited, and another process may hold it now.
    if (holderOf(lock) === holder) removeStale(lock, holder);
  }
}

/** Another process may have replaced the stale lock in the meantime. In that case, its lock is put back. */
function removeStale(lock: string, stale: string): void {
  const aside = `${lock}.${process.pid}`;
  if (attempt(() => renameSync(lock, aside), "ENOENT") !== undefined) return;
  if (holderOf(aside) === stale) rmSync(aside, { recursive: true });
  else renameSync(aside, lock);
}

/** `pid:start`; "" if the lock isn't a link, and undefined if there is no lock. */
function holderOf(lock: string): string | undefined {
  const holder = attempt(() => readlinkSync(lock), "ENOENT", "EINVAL");
  if (typeof holder === "string") return holder;
  return holder.errno === "ENOENT" ? undefined : "";
}

function pidOf(holder: string): number {
  return Number(/^\d{1,9}(?!\d)/.exec(holder)?.[0] ?? 0);
}

function isAlive(holder: string): boolean {
  const pid = pidOf(holder);
  const signalled = pid > 0 && attempt(() => process.kill(pid, 0), "ESRCH", "EPERM");
  if (signalled === false || (signalled !== true && signalled.errno === "ESRCH")) return false;
  // The PID may have been reused, which is common in containers.
  const [start, now] = [holder.split(":")[1], startOf(pid)];
  return start === undefined || start === "" || now === "" || start === now;
}

/** The start time of a process, in clock ticks since boot; "" if it isn't available. */
function startOf(pid: number): string {
  const text = tryTo(() => readFileSync(`/proc/${pid}/stat`, "utf8")) ?? "";
  return text.slice(text.lastIndexOf(")") + 2).split(" ")[19] ?? "";
}
