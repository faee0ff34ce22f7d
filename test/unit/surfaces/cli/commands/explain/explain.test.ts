import { expect, test } from "vitest";
import { codes } from "../../../../../../src/surfaces/explain/codes.generated.ts";
import { mesosc } from "../../../../../helpers/cli.ts";

test("a page has a title, an explanation, a bad and a good example", async () => {
  const { exitCode, results } = await mesosc(["explain", "quorum-wrong"]);
  expect(exitCode).toBe(0);
  const [title, ...rest] = results.split("\n\n");
  expect(title).toMatch(/^error\[quorum-wrong\]: \S/);
  expect(rest.join("\n\n")).toMatch(/\nIncorrect:\n\n(?: {4}.*\n)+\nCorrect:\n\n(?: {4}.*\n)+\nTo allow it, add/);
  expect(results).toMatch(/^ {4} *\^+ must be 2$/m);
});

test("examples show the relevant lines, or whole cluster files with --full", async () => {
  expect((await mesosc(["explain", "quorum-wrong"])).results).not.toMatch(/cluster c\b/);
  const whole =
    "cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0 } }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }\nmasters on m[1..3]\n";
  const { results } = await mesosc(["explain", "quorum-wrong", "--full"]);
  expect(results).toContain(`\nCorrect:\n\n${whole.replaceAll(/^(?=.)/gm, "    ")}`);
  const json = (await mesosc(["explain", "quorum-wrong", "--format", "json"])).results;
  expect(JSON.parse(json)).toMatchObject({ good: { "cluster.mesos": whole } });
});

test("the page of a warning shows how to suppress it", async () => {
  expect((await mesosc(["explain", "masters-single"])).results).toContain("\n    # mesosc: allow masters-single\n");
});

test.each([
  ["address-loopback", 3],
  ["offers-withheld", 4],
])("each list item of %s starts a line and has a hanging indent", async (code, count) => {
  const { results } = await mesosc(["explain", code]);
  const list = results.split("\n\n").find((block) => block.startsWith("- "));
  expect(`${list}\n`).toMatch(new RegExp(`^(?:- \\S.*\\n(?: {2}\\S.*\\n)+){${count}}$`));
});

test("paragraphs are wrapped at 80 columns", async () => {
  for (const code of codes.keys()) {
    const { results } = await mesosc(["explain", code]);
    const prose = results
      .split("\n")
      .slice(1)
      .filter((line) => !line.startsWith("    "));
    expect(prose.filter((line) => line.length > 80 && line.includes(" "))).toEqual([]);
  }
});

test("without an argument, every code is listed with its severity", async () => {
  const { results } = await mesosc(["explain"]);
  for (const code of codes.keys()) expect(results).toMatch(new RegExp(`^  [EWN] ${code} +\\S`, "m"));
});

test("a code can be pasted as `check` prints it", async () => {
  expect((await mesosc(["explain", "error[quorum-wrong]:"])).results).toBe(
    (await mesosc(["explain", "quorum-wrong"])).results,
  );
});

test("an unknown code gets a suggestion", async () => {
  expect(await mesosc(["explain", "quorum_wrog"])).toEqual({
    exitCode: 2,
    results: "",
    messages: "mesosc: unknown code, daemon or option quorum_wrog\n  did you mean `quorum-wrong`?\n",
  });
});

test("output errors have pages too", async () => {
  const { exitCode, results } = await mesosc(["explain", "output-foreign"]);
  expect(exitCode).toBe(0);
  expect(results).toMatch(/^error\[output-foreign\]: \S/);
});

test.each([
  ["mesos-slave", "Mesos agent, all versions"],
  ["masters", "masters: declaration"],
  ["packaging", "packaging: mesosc setting"],
  ["os", "os: mesosc setting"],
  ["service", "restart_delay  "],
  ["kafka", "mesosc client-config cluster.mesos --for kafka"],
  ["versions", "versions: mesosc section"],
  ["is not authenticated", "requirement-unmet"],
  ["Role 'batch' is not present in the master's --roles", "value-refused"],
  ["Mesos JAR version 1.0.0 is not backwards compatible with Mesos native library version 0.25.0", "libmesos"],
  ["Failed to initialize systemd: Failed to locate systemd cgroups hierarchy", "cgroups v2"],
])("explains %s", async (name, text) => {
  expect((await mesosc(["explain", name])).results).toContain(text);
});

test("the formats and conditions of an option are described in words", async () => {
  expect((await mesosc(["explain", "mesos-agent", "attributes"])).results).toContain(
    "values without colons (up to 0.23.1)",
  );
  const { results } = await mesosc(["explain", "mesos-agent", "isolation"]);
  expect(results).not.toContain("isolation is");
});

test("a log line can start like a flag", async () => {
  const { results } = await mesosc([
    "explain",
    "--work_dir needed for replicated log based registry",
    "--format",
    "json",
  ]);
  expect(results).toContain("the master has no `work_dir`");
});

test("`metrics` also leads to Marathon's option", async () => {
  expect((await mesosc(["explain", "metrics"])).results).toContain("mesosc explain marathon metrics");
  const { results } = await mesosc(["explain", "metrics", "--format", "json"]);
  expect(JSON.parse(results)).toMatchObject({ options: [{ program: "marathon", name: "metrics" }] });
});

test("`metrics` with a version of Marathon describes its option", async () => {
  const version = ["metrics", "--version", "1.4.13", "--format", "json"];
  expect(await mesosc(["explain", ...version])).toEqual(await mesosc(["explain", "marathon", ...version]));
});

test.each([
  ["nftables", "firewall"],
  ["monitoring", "prometheus"],
])("%s leads to the page of %s", async (topic, word) => {
  expect((await mesosc(["explain", topic])).results).toMatch(new RegExp(`^${word}: `));
});
