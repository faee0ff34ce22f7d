// Manages cgroups. Each host gets its own, because every systemd instance expects to own the cgroup that it runs in.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmdirSync, statSync } from "node:fs";
import { join } from "node:path";

/**
 * The directories of this process's cgroups: in systemd's v1 hierarchy, in the v2 hierarchy, or in both. The other
 * hierarchies only set limits, and a nested systemd does not need them.
 */
function parents(): string[] {
  if (!existsSync("/proc/self/cgroup")) return [];
  const own = readFileSync("/proc/self/cgroup", "utf8").split("\n");
  const mounts = readFileSync("/proc/self/mounts", "utf8").split("\n");
  return mounts.flatMap((line) => {
    const [, folder = "", type, options = ""] = line.split(" ");
    const named = type === "cgroup" && options.split(",").includes("name=systemd");
    if (type !== "cgroup2" && !named) return [];
    const entry = own.find((line) => (named ? line.includes(":name=systemd:") : line.startsWith("0::")));
    // A container may see the host's name of its cgroup, but not that directory.
    return entry === undefined ? [] : [join(folder, entry.slice(entry.lastIndexOf(":") + 1))].filter(existsSync);
  });
}

/** Creates a cgroup in each hierarchy. A process joins it by writing 0 to `cgroup.procs` in each directory. */
export function makeGroup(...path: readonly string[]): string[] {
  return parents().map((parent) => {
    const group = join(parent, ...path);
    mkdirSync(group, { recursive: true });
    return group;
  });
}

/** The directory of this process's memory cgroup, if that controller has a v1 hierarchy, which a host can't use. */
export function ownMemoryGroup(): string | undefined {
  const [, path] = /^\d+:memory:(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8")) ?? [];
  return path === undefined ? undefined : join("/sys/fs/cgroup/memory", path);
}

/** Whether this process may create groups; `name` must not be in use. */
export function canMakeGroup(name: string): boolean {
  try {
    const made = makeGroup(name);
    for (const group of made) rmdirSync(group);
    return made.length > 0;
  } catch {
    return false;
  }
}

/** The names of this user's cgroups with this prefix below this process's cgroups, in any hierarchy. */
export function groupNames(prefix: string): string[] {
  const isOwn = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.uid === process.getuid?.();
  const names = parents().flatMap((parent) =>
    readdirSync(parent).filter((name) => name.startsWith(prefix) && isOwn(join(parent, name))),
  );
  return [...new Set(names)];
}

/**
 * Kills every process in a cgroup and its descendants, then removes it, retrying for ten seconds. It is synchronous so
 * that it also works in an exit handler.
 */
export function removeGroup(name: string): void {
  for (const group of parents().map((parent) => join(parent, name))) {
    for (let tries = 0; existsSync(group); tries++) {
      try {
        removeBelow(group);
      } catch (problem) {
        if (tries === 200) throw problem;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
      }
    }
  }
}

function removeBelow(group: string): void {
  for (const entry of readdirSync(group, { withFileTypes: true })) {
    if (entry.isDirectory()) removeBelow(join(group, entry.name));
  }
  for (const id of readFileSync(join(group, "cgroup.procs"), "utf8").split("\n")) {
    // 0 stands for a process outside this PID namespace.
    if (Number(id) > 0) process.kill(Number(id), "SIGKILL");
  }
  rmdirSync(group);
}
