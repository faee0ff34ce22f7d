// The executor masks the same passwords as the compiler.
import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { digestWith, secretDigests } from "../../src/compiler/emit/digest.ts";
import { lacks } from "../helpers/needs.ts";
import { certainPasswords, harmlessTexts, suspectedPasswords, unmarked } from "../helpers/password-cases.ts";

/** Evaluates a Python expression, in which `given` is the input. */
function evaluate(expression: string, given: unknown): unknown {
  const code = `import json, sys
from mesosc_rollout.base.passwords import mask_passwords
from mesosc_rollout.inputs.records import Record, differences
from mesosc_rollout.inputs.stored_passwords import without_passwords
from mesosc_rollout.steps.differences import _difference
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

describe.skipIf(lacks("python3"))("a record of mesosc 0.11 with passwords in plain text", () => {
  const secret = (text: string): object => ({ secret: secretDigests(digestWith("key"))(text) });
  const serviceWith = (password: string, store: (text: string) => unknown, command = password): object => ({
    environment: { DB_PASSWORD: store(password), LOGIN: store(`app ${password}`), TZ: "UTC" },
    jvm: ["-Xmx1g", store(`-Ddb.password=${password}`)],
    limits: { ExecStartPost: `/bin/login --password ${command}` },
  });
  const [old, planned] = [serviceWith("hunter2", String), serviceWith("hunter2", secret, "(secret)")];
  const records = 'Record({}, given[0]), Record({}, given[1], key=b"key")';

  test("differs from its digests only if the passwords differ", () => {
    expect(evaluate(`differences(${records})`, [old, planned])).toEqual([]);
    const changed = serviceWith("hunter3", secret, "(secret)");
    expect(evaluate(`differences(${records})`, [old, changed])).toEqual(["DB_PASSWORD", "LOGIN", "jvm"]);
  });

  test("has digests in the state file", () => {
    expect(evaluate(`without_passwords(${records}, b"key").service`, [old, planned])).toEqual(planned);
  });
});
