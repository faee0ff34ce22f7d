// The executor masks the same passwords as the compiler.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { lacks } from "../helpers/needs.ts";
import { certainPasswords, harmlessTexts, suspectedPasswords, unmarked } from "../helpers/password-cases.ts";

/** Evaluates a Python expression, in which `given` is the input. */
function evaluate(expression: string, given: unknown): unknown {
  const code = `import json, sys
from mesosc_rollout.base.passwords import mask_passwords
from mesosc_rollout.steps.prepare import _difference
given = json.load(sys.stdin)
print(json.dumps(${expression}))`;
  const env = { ...process.env, PYTHONPATH: "src/runtime/executor" };
  const options = { env, input: JSON.stringify(given), encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync("python3", ["-B", "-W", "error", "-c", code], options);
  expect(stderr).toBe("");
  return JSON.parse(stdout);
}

test.skipIf(lacks("python3"))("the executor masks the compiler's test cases", () => {
  const cases = [...certainPasswords, ...suspectedPasswords, ...harmlessTexts].map(unmarked);
  expect(evaluate("[[text, mask_passwords(text)] for text, _ in given]", cases)).toEqual(cases);
});

test.skipIf(lacks("python3"))("the playbook's --diff shows that a password has changed, without its values", () => {
  const lines = ["old /a: A_TOKEN=x1", "old /b/password: x2", "new /a: A_TOKEN=x1", "new /b/password: x3"];
  expect(evaluate('_difference("", given)', lines)).toMatchObject({
    before: "/a: A_TOKEN=(secret)\n/b/password: (secret)\n",
    after: "/a: A_TOKEN=(secret)\n/b/password: (new secret)\n",
  });
});
