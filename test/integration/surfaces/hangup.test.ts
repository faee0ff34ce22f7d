// A terminal that hangs up while mesosc is running.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lacks } from "../../helpers/needs.ts";

/** The input exceeds the pipe's buffer, so mesosc has started when the write returns. */
const hangUp = `import os, subprocess, sys
master, terminal = os.openpty()
child = subprocess.Popen(sys.argv[1:], stdin=subprocess.PIPE, stdout=terminal, stderr=terminal)
child.stdin.write(b"cluster c {}" + b" " * 200000)
os.close(master)
child.stdin.close()
print(child.wait())`;

test.skipIf(lacks("python3"))("the exit code survives a hangup", () => {
  const command = [process.execPath, join(import.meta.dirname, "../../../dist/mesosc.js"), "fmt", "-"];
  expect(execFileSync("python3", ["-c", hangUp, ...command], { encoding: "utf8" })).toBe("0\n");
});
