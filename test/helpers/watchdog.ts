// Kills a worker that hangs in a loop or in a synchronous child process, where Vitest's timeouts can't fire.
import { Worker } from "node:worker_threads";

// JavaScript, because the thread evaluates it as a string.
const source = `
const { readFileSync, writeSync } = require("node:fs");
function descendantsOf(id) {
  try {
    const children = readFileSync("/proc/" + id + "/task/" + id + "/children", "utf8").match(/\\d+/g) ?? [];
    return children.flatMap((child) => [...descendantsOf(child), Number(child)]);
  } catch {
    return [];
  }
}
function abort({ name, timeout }) {
  writeSync(2, "\\n HUNG " + name + ": blocked for " + timeout / 1000 + " s\\n");
  for (const id of [...descendantsOf(process.pid), process.pid]) {
    try {
      process.kill(id, "SIGKILL");
    } catch {}
  }
}
let timer;
require("node:worker_threads").parentPort.on("message", (watched) => {
  clearTimeout(timer);
  timer = setTimeout(abort, watched.timeout, watched);
});`;

const thread = new Worker(source, { eval: true, execArgv: [] });
thread.unref();

// A test may replace the global ones with fake timers.
const { setInterval, clearInterval } = globalThis;
let heartbeat: NodeJS.Timeout | undefined;

/** From now on, kills this process and its descendants if the event loop is blocked for `timeout` milliseconds. */
export function watch(name: string, timeout: number): void {
  const beat = (): void => thread.postMessage({ name, timeout });
  beat();
  clearInterval(heartbeat);
  heartbeat = setInterval(beat, timeout / 100).unref();
}
