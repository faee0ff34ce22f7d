// Mistakes that get one diagnostic with their cause, instead of a symptom.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { applyToOwnText, diagnosticsOf } from "../../../helpers/analyze.ts";

/** The only error or warning, and the file after its fix. */
function problemIn(rest: string, addresses = "10.0.0.[1..3]") {
  const text = `cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0 } }
node a[1..3] at ${addresses}
ensemble main on a*
masters on a*
${rest}`;
  const [problem, ...others] = diagnosticsOf({ "cluster.mesos": text }).filter(
    ({ code }) => code.severity !== "information",
  );
  expect(others.map((each) => describe(each).message)).toEqual([]);
  const [fixed] = problem?.fix === undefined ? [] : applyToOwnText(problem.fix).values();
  return { ...(problem && describe(problem)), fixed };
}

test.each([
  ["10.0.1.0/24", "as in `10.0.1.[1..3]`"],
  ['"10.0.1.64/26"', "as in `10.0.1.[65..67]`"],
  ["10.0.1.0/30", "of each node: mesosc"],
  ["fd00::/64", "of each node: mesosc"],
])("the CIDR block %s has no fix, because only the user has the addresses", (addresses, help) => {
  const problem = problemIn("", addresses);
  expect(problem.message).toContain("found the CIDR block");
  expect(problem.help).toContain(help);
  expect(problem.fixed).toBeUndefined();
});

test("the prefix length of hosts' addresses is removed", () => {
  expect(problemIn("", "10.0.1.[1..3]/24").fixed).toContain("at 10.0.1.[1..3]\n");
});

test.each(["on a3", "a3"])("`%s { … }` at the top level moves into the only role with its settings", (head) => {
  const { message, fixed } = problemIn(`${head} { maxClientCnxns = 10 }`);
  expect(message).toBe("the override `on a3 { … }` is outside any role");
  expect(fixed).toMatch(/ensemble main on a\* \{\s+on a3 \{ maxClientCnxns = 10 \}\s+\}\nmasters on a\*\s*$/);
});

test("an override that fits several roles has no fix", () => {
  const { help, fixed } = problemIn("on a3 { service { open_files = 9000 } }");
  expect(help).toBe("write `on a3 { … }` in the block of ensemble main or masters");
  expect(fixed).toBeUndefined();
});

test.each([
  ["docker = true", "setting-ineffective", "remove it, and set `containerizers = [mesos, docker]`"],
  ["docker = false", "setting-ineffective", "remove it, or write the path of the executable"],
  [
    "docker = yes  containerizers = [docker]  executor_registration_timeout = 5min",
    "value-doubtful",
    "remove it, or write the path of the executable",
  ],
])("a boolean isn't a program: %s", (settings, code, help) => {
  expect(problemIn(`agents on a* { ${settings} }`)).toMatchObject({
    code,
    severity: "warning",
    help,
  });
});
