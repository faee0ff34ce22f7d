import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";

function installation() {
  const folder = temporaryFolder();
  const filter = (path: string): boolean => !path.endsWith("__pycache__");
  cpSync(join(import.meta.dirname, "../../src/runtime"), folder, { recursive: true, filter });
  const executor = join(folder, "executor/mesosc_rollout");

  /** Starts the adapter with a module that prints `version`, and always has the same file time. */
  function start(version: string): string {
    writeFileSync(join(executor, "__init__.py"), `print("${version}", end="", flush=True)\n`);
    utimesSync(join(executor, "__init__.py"), 1, 1);
    const { stdout, stderr } = spawnSync("python3", ["-I", "-B", join(folder, "adapters/ssh")], { encoding: "utf8" });
    return stdout + stderr;
  }
  return { cache: join(executor, "__pycache__"), start };
}

describe.skipIf(lacks("python3"))("the executor's bytecode", () => {
  test("is replaced after upgrades that keep a file's size and time", () => {
    const { cache, start } = installation();
    const versions = ["version 1", "version 2", "version 3"];
    expect(versions.map(start)).toEqual(versions);
    expect(readdirSync(cache).some((name) => readFileSync(join(cache, name)).includes("version 3"))).toBe(true);
  });

  test("is optional", () => {
    const { cache, start } = installation();
    writeFileSync(cache, "");
    expect(start("version 1")).toBe("version 1");
  });
});
