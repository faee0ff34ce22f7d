// Calls single decisions of the playbook's executor.
import { join } from "node:path";
import { expect } from "vitest";
import { runAsync } from "../helpers/installed.ts";

const plugins = join(import.meta.dirname, "../../src/runtime/executor");

/** The value that a Python script assigns to `result`. A `Fake` holds only what the decision reads. */
export async function executorResult(script: string): Promise<unknown> {
  const whole = `import json, sys
sys.path.insert(0, sys.argv[1])
from types import SimpleNamespace as Fake
${script}
print(json.dumps(result))`;
  const { stdout, stderr } = await runAsync("python3", ["-B", "-c", whole, plugins]);
  expect(stderr).toBe("");
  return JSON.parse(stdout);
}
