// Runs test/simulation/tarballs_test.py.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { lacks } from "../../helpers/needs.ts";

function unittest(name: string): string {
  const env = { ...process.env, PYTHONPATH: "src/runtime/executor:test" };
  return spawnSync("python3", ["-B", "-m", "unittest", `simulation.tarballs_test.${name}`], { env, encoding: "utf8" })
    .stderr;
}

test.skipIf(lacks("python3"))("a tarball is verified, and downloaded once", () => {
  expect(unittest("Tarballs")).toMatch(/^OK$/m);
});

test.skipIf(lacks("python3", "openssl"))("a download with TLS requires a trusted certificate for every request", () => {
  expect(unittest("TarballsWithTls")).toMatch(/^OK$/m);
});
