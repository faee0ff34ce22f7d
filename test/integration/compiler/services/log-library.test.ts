// The library that limits the size of a service's log.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { logLibrary } from "../../../helpers/init.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

test.skipIf(lacks("dash")).each(["dash", "bash"])(
  "in %s, the background loop closes the caller's pipes",
  async (shell) => {
    const folder = temporaryFolder({ "log.sh": logLibrary });
    const service = spawn("sleep", ["600"], { stdio: "ignore" });
    onTestFinished(() => void service.kill());
    // `cat` exits only when no process has the pipe open.
    const script = `${shell} "$1" "$2" ${String(service.pid)} 2>&1 | timeout 20 cat`;
    const { status, stdout } = await runAsync("sh", [
      "-c",
      script,
      "sh",
      join(folder, "log.sh"),
      join(folder, "a.log"),
    ]);
    expect([status, stdout]).toEqual([0, ""]);
  },
);
