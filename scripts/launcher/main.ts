#!/usr/bin/env node
// The `mesosc` executable. It runs the bundle with V8's code cache, which halves the time of a short command.
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename } from "node:path";
import { compileWithCache } from "./code-cache.ts";

/** The build defines it. */
declare const BUNDLE_HASH: string;

// The extension has its copy in `server`, and runs it on the Node.js of VS Code.
const requiredNode = basename(import.meta.dirname) === "server" ? 24 : 26;
if (parseInt(process.versions.node) < requiredNode) {
  console.error(
    `error: mesosc requires Node.js ${requiredNode} or newer, but ${process.execPath} is ${process.version}`,
  );
  process.exit(2);
}

/**
 * A cache contains the functions that a run has called, and loading unused ones takes time, so each command has its own.
 * The choice only affects speed: any cache works for any command.
 */
function chooseCache([command = "", ...operands]: readonly string[]): string {
  if (!/^[a-z][a-z-]*$/.test(command) || operands.includes("--help") || operands.includes("-h")) return "help";
  // A daemon's own file, such as a zoo.cfg, also needs the readers.
  const isDaemonFile = (word: string): boolean =>
    !word.endsWith(".mesos") && existsSync(word) && !statSync(word).isDirectory();
  return command === "check" && operands.some(isDaemonFile) ? "check-daemon-files" : command;
}

const filename = `${import.meta.dirname}/program.cjs`;
// The bundle is ASCII, and Latin-1 is faster to decode than UTF-8.
const source = readFileSync(filename, "latin1");
const script = compileWithCache(source, filename, `${chooseCache(process.argv.slice(2))}-${BUNDLE_HASH}`);
const run = script.runInThisContext() as (require: NodeJS.Require, directory: string) => void;
run(require, import.meta.dirname);
