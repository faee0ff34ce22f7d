// Sets up and cleans up a test run. A killed run can't clean up, so each run first removes earlier leftovers.
import type { TestProject } from "vitest/node";
import { build, usesBuild } from "./build.ts";
import { seed } from "./fuzz.ts";
import { sweep } from "./leftovers.ts";
import { linkPrograms } from "./suites.ts";
import { beginRun, endRun, missingIn } from "./test-run.ts";

export default function setup({ vite: { config }, vitest }: TestProject): void {
  // This variable triples Node's startup time, because Node parses all root certificates. Only `npm install` needs it.
  process.env["REGISTRY_CA_CERTS"] = process.env["NODE_EXTRA_CA_CERTS"] ?? "";
  delete process.env["NODE_EXTRA_CA_CERTS"];
  // Tests compare file modes, and some run programs as other users.
  process.umask(0o022);
  // The commands for the other modes always build first.
  if (config.mode === "basic" && usesBuild(vitest.state.getPaths())) build();
  sweep();
  const run = beginRun({ withGroups: config.mode !== "basic" });
  linkPrograms(run);
  // Keeps mesosc's code cache out of the home directory. The other modes install programs, which need their own caches there.
  if (config.mode === "basic") process.env["XDG_CACHE_HOME"] = run.folders[0];
  // Also runs if Vitest crashes or is interrupted. It is prepended because Vitest's listener skips later ones.
  process.prependOnceListener("exit", (status) => {
    const missing = missingIn(run);
    endRun(run);
    if (status !== 0) console.warn(`\nGenerated inputs came from seed ${seed}: FUZZ=${seed} tries all of them.`);
    if (missing.length === 0) return;
    console.warn(`\n SKIPPED tests that need:\n   ${missing.join("\n   ")}\n`);
    if (config.mode !== "basic") console.warn(" As root on Debian 12, `npm run test:install` installs all programs.\n");
  });
}
