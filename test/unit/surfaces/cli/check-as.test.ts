// `mesosc check --as` reports what an upgrade would break.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { stated } from "../../../helpers/statements.ts";

const cluster = `cluster c { versions { mesos = 0.28.3  marathon = 1.1.7 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3] { slave_ping_timeout = 20s }
framework marathon on m[1..2] { max_tasks_per_offer = 5  mesos_user = root }
`;

const check = (...words: string[]) => mesosc(["check", "-", ...words], { input: stated(cluster) });

test("the file is valid for its own versions", async () => {
  expect((await check()).exitCode).toBe(0);
});

test("settings that the other versions reject are reported", async () => {
  const { exitCode, results } = await check("--as", "mesos=1.11.0,marathon=1.11.24");
  expect(exitCode).toBe(1);
  expect(results).toContain(
    "error[option-removed]: `max_tasks_per_offer` is no longer available in Marathon 1.11.24: it was removed in 1.5.0",
  );
  expect(results).toContain(
    "warning[option-deprecated]: `slave_ping_timeout` was renamed and is deprecated in Mesos master 1.11.0",
  );
});

test("--as is repeatable and works with JSON", async () => {
  const { results } = await check("--as", "mesos=1.0.0", "--as", "marathon=1.4.13", "--format", "json");
  const { diagnostics } = JSON.parse(results) as { diagnostics: { code: string }[] };
  expect(diagnostics.map(({ code }) => code)).toContain("option-deprecated");
});

test("a packaging that the other version lacks is reported", async () => {
  const input = `cluster c { versions { mesos = 1.5.0 } }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { packaging = apache }
`;
  const { results } = await mesosc(["check", "-", "--as", "mesos=1.4.0"], { input });
  expect(results).toContain("error[packaging-unsupported]");
});

test.each([
  ["mesos", "--as mesos: missing version\n  use DAEMON=VERSION, such as mesos=1.11.0"],
  ["messo=1.0.0", "--as messo: unknown daemon\n  did you mean `mesos`?"],
  ["mesos-master=1.0.0", "--as mesos-master: unknown daemon\n  did you mean `mesos`?"],
  ["mesos=1.4", "--as mesos=1.4: unknown version\n  closest versions: 1.4.3, 1.4.2, 1.4.1"],
  ["chronos=3.0.2", "--as chronos: the cluster doesn't run chronos\n  it runs zookeeper, mesos and marathon"],
])("--as %s is a usage error", async (value, message) => {
  expect(await check("--as", value)).toEqual({ exitCode: 2, results: "", messages: `mesosc: ${message}\n` });
});
