// The builds of mesosc that the compiler's benchmarks run, and the temporary directory that they work in.
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { median, time } from "./measure.ts";
import { previousRelease } from "./release.ts";
import type { Inventory } from "./inventory.ts";

export const project = join(import.meta.dirname, "..");

export const release = previousRelease();

// This variable slows down every start of Node, which would flatter the ratio to `node -e 0`.
delete process.env["NODE_EXTRA_CA_CERTS"];

// Use a memory file system if there is one. Otherwise, the results would mostly measure the disk.
export const memory = statSync("/dev/shm", { throwIfNoEntry: false })?.isDirectory() ? "/dev/shm" : tmpdir();
export const scratch = mkdtempSync(join(memory, "mesosc-bench-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));
process.env["XDG_CACHE_HOME"] = join(scratch, "cache");

/** A build of mesosc, with its own working directory and output directory. */
export type Build = Readonly<Record<"program" | "directory" | "out", string>>;

export function buildAt(program: string, name: string): Build {
  const directory = join(scratch, name);
  mkdirSync(directory);
  return { program, directory, out: join(directory, "out") };
}

export const current = buildAt(join(project, "dist/mesosc.js"), "current");
export const previous = buildAt(release.program, "previous");

export function mesosc({ program }: Build, ...words: readonly string[]): number {
  return time([process.execPath, program, ...words]);
}

export function firstCompile(build: Build, input: string): number {
  return mesosc(build, "compile", input, "-o", removed(build.out));
}

export function removed(path: string): string {
  rmSync(path, { recursive: true, force: true });
  return path;
}

export function writeInput(name: string, source: string | Buffer): string {
  writeFileSync(join(scratch, name), source);
  return join(scratch, name);
}

export function inMilliseconds(times: readonly number[]): string {
  return `${Math.round(median(times)).toLocaleString("en")} ms`;
}

/** Returns the path of the cluster file. */
export function writeInventory(name: string, files: Inventory): string {
  mkdirSync(join(scratch, name), { recursive: true });
  writeInput(join(name, "hosts.json"), files["hosts.json"]);
  return writeInput(join(name, "cluster.mesos"), files["cluster.mesos"]);
}
