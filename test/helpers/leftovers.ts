// Finds and removes the leftovers of killed test runs.
import { createHash } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  rmSync,
  statSync,
  statfsSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { groupNames, removeGroup } from "./cgroups.ts";

const prefix = "mesosc-run-";

/** Where runs create their directories. Memory is preferred, because deleting many small files from a disk is slow. */
export const bases = { disk: tmpdir(), memory: isUsable("/dev/shm") ? "/dev/shm" : tmpdir() };

/** In a container, /dev/shm is usually small, and its files can't be executed. */
function isUsable(mountPoint: string): boolean {
  try {
    accessSync(mountPoint, constants.W_OK);
    const mounts = readFileSync("/proc/self/mounts", "utf8").split("\n");
    const mount = mounts.findLast((line) => line.includes(` ${mountPoint} `));
    const { bavail, bsize } = statfsSync(mountPoint);
    return mount?.includes("noexec") === false && bavail * bsize > 2 ** 30;
  } catch {
    return false;
  }
}

/** In milliseconds; longer than any run. */
const day = 86_400_000;

/** Containers can share a directory, but each has its own process IDs. */
const here = placeOfProcessIds();

/** A name that identifies its owner: `mesosc-run-<PID>-<start time of the process>-<PID namespace>`. */
export function ownedName(id = process.pid): string {
  return `${prefix}${id}-${startOf(id) ?? ""}-${here}`;
}

/** Kills the processes and removes the directories of this user's finished runs. Active runs are left alone. */
export function sweep(): void {
  for (const name of groupNames(prefix).filter(isOrphaned)) removeGroup(name);
  for (const base of Object.values(bases)) {
    for (const name of readdirSync(base).filter((name) => name.startsWith(prefix))) {
      const folder = join(base, name);
      const stat = statSync(folder, { throwIfNoEntry: false });
      if (stat === undefined || stat.uid !== process.getuid?.()) continue;
      if (isOrphaned(name) || Date.now() - stat.mtimeMs > day) rmSync(folder, { recursive: true, force: true });
    }
  }
}

/** Whether the owner has certainly exited. Processes in other containers aren't visible. */
function isOrphaned(name: string): boolean {
  const [id, start, place] = name.slice(prefix.length).split("-");
  return place === here && here !== "unknown" && startOf(Number(id)) !== start;
}

/** Identifies this kernel boot and PID namespace. */
function placeOfProcessIds(): string {
  if (!existsSync("/proc/self/ns/pid")) return "unknown";
  const place = readFileSync("/proc/sys/kernel/random/boot_id", "utf8") + readlinkSync("/proc/self/ns/pid");
  return createHash("sha256").update(place).digest("hex").slice(0, 8);
}

/** When a process started, in ticks since boot; undefined if it doesn't exist. */
function startOf(id: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${id}/stat`, "utf8");
    // The second field is the program's name in parentheses and may contain anything; `starttime` is the 22nd.
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19];
  } catch {
    return undefined;
  }
}
