#!/usr/bin/env node
// The `mesosc` executable. It runs the bundle with V8's code cache, which halves the time of a short command.
"use strict";
const { existsSync, readFileSync, statSync } = require("node:fs");
const { compileWithCache } = require("./code-cache.cjs");

// Most commands end before optimized code has paid for its compilation, so V8 is set to optimize later, and without inlining.
// Node 22 optimizes in smaller steps. The other two flags save garbage collections at startup, and memory in large compiles.
// The flags must be set before the bundle is compiled, because V8 rejects a cache that was written with different ones.
if (process.version.startsWith("v20.")) {
  // Changed flags also invalidate the cached code of Node's own modules, so those that every command needs are loaded first.
  require("node:module");
  require("node:os");
  require("node:v8").setFlagsFromString(
    "--interrupt-budget=200000 --no-turbo-inlining --semi-space-growth-factor=16 --no-allocation-site-pretenuring",
  );
}

/**
 * A cache contains the functions that a run has called, and loading unused ones takes time, so each command has its own.
 * The choice only affects speed: any cache works for any command.
 * @param {readonly string[]} words
 * @returns {string}
 */
function chooseCache([command = "", ...operands]) {
  if (!/^[a-z][a-z-]*$/.test(command) || operands.includes("--help") || operands.includes("-h")) return "help";
  // A daemon's own file, such as a zoo.cfg, also needs the readers.
  const isDaemonFile = (word) => !word.endsWith(".mesos") && existsSync(word) && !statSync(word).isDirectory();
  return command === "check" && operands.some(isDaemonFile) ? "check-daemon-files" : command;
}

const filename = `${__dirname}/program.cjs`;
// The bundle is ASCII, and Latin-1 is faster to decode than UTF-8.
const source = readFileSync(filename, "latin1");
// The build defines BUNDLE_HASH.
const script = compileWithCache(source, filename, `${chooseCache(process.argv.slice(2))}-${BUNDLE_HASH}`);
script.runInThisContext()(exports, require, module, filename, __dirname);
