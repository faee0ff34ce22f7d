// Sets up and cleans up a test run. A killed run can't clean up, so each run first removes earlier leftovers.
import { seed } from "./fuzz.ts";
import { sweep } from "./leftovers.ts";
import { beginRun, endRun, missingIn } from "./test-run.ts";

export default function setup(): void {
  // This variable triples Node's startup time, because Node parses all root certificates. Only `npm install` needs it.
  process.env["REGISTRY_CA_CERTS"] = process.env["NODE_EXTRA_CA_CERTS"] ?? "";
  delete process.env["NODE_EXTRA_CA_CERTS"];
  sweep();
  const run = beginRun();
  // Also runs if Vitest crashes or is interrupted. It is prepended because Vitest's listener skips later ones.
  process.prependOnceListener("exit", (status) => {
    const missing = missingIn(run);
    endRun(run);
    if (status !== 0) console.warn(`\nGenerated inputs came from seed ${seed}: FUZZ=${seed} tries all of them.`);
    if (missing.length > 0) console.warn(`\n SKIPPED tests that need:\n   ${missing.join("\n   ")}\n`);
  });
}
