// Runs a command, and prints the peak memory of its process tree in megabytes. It adds up proportional set sizes, so
// that the libraries of a hundred `ssh` processes count once.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";

function kilobytes(pid: number | string | undefined): number {
  try {
    const own = /^Pss:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1] ?? 0;
    const children: readonly string[] = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
    return children.reduce((sum, each) => sum + kilobytes(each), Number(own));
  } catch {
    // The process has just exited.
    return 0;
  }
}

const [program = "", ...words] = process.argv.slice(2);
const child = spawn(program, words, { stdio: ["ignore", process.stderr, process.stderr] });
let peak = 0;
setInterval(() => (peak = Math.max(peak, kilobytes(child.pid))), 100).unref();
child.on("exit", (status) => {
  console.log(peak / 1024);
  process.exitCode = status ?? 1;
});
