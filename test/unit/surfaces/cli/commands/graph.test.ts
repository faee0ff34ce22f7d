// `mesosc graph` chooses the format from the name of the output file.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";

const cluster =
  "cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0 } }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3]\n";

test.each([
  ["c.svg", /^<svg [^]*<\/svg>\n$/],
  ["c.HTML", /^<!doctype html>[^]*http:\/\/10\.0\.0\.2:5050\/[^]*10\.0\.0\.1:2181,10\.0\.0\.2:2181[^]*<\/html>\n$/],
])("%s", async (name, content) => {
  const folder = temporaryFolder({ "c.mesos": cluster });
  expect(await mesosc(["graph", "c.mesos", "-o", name], { folder })).toEqual({
    exitCode: 0,
    results: "",
    messages: "",
  });
  expect(readFileSync(join(folder, name), "utf8")).toMatch(content);
});

test("a terminal gets the diagram only with `-o -`", async () => {
  const options = { input: cluster, terminal: "terminal" } as const;
  expect(await mesosc(["graph", "-"], options)).toEqual({
    exitCode: 2,
    results: "",
    messages: expect.stringContaining("add `-o cluster.svg`"),
  });
  expect((await mesosc(["graph", "-", "-o", "-"], options)).results).toMatch(/^<svg /);
  expect((await mesosc(["graph", "-", "-o", "c.svg"], options)).exitCode).toBe(0);
});

test("without a file name, the diagram goes to standard output", async () => {
  const { exitCode, results } = await mesosc(["graph", "-"], { input: cluster });
  expect([exitCode, results]).toEqual([0, expect.stringMatching(/^<svg /)]);
});

test("unrelated files are not overwritten", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster });
  expect(await mesosc(["graph", "c.mesos", "-o", "c.mesos"], { folder })).toMatchObject({
    exitCode: 2,
    messages: "mesosc: -o c.mesos: unsupported file type\n  use a file name that ends in .svg or .html\n",
  });
  expect(readFileSync(join(folder, "c.mesos"), "utf8")).toBe(cluster);
});

test("errors are printed, and also shown in the diagram", async () => {
  const input = cluster.replace("masters on m[1..3]", "masters on m[1..3] { quorum = 1 }");
  const { exitCode, results, messages } = await mesosc(["graph", "-"], { input });
  expect(exitCode).toBe(1);
  for (const text of [results, messages]) expect(text).toContain("a quorum of 1 is not a majority of 3 masters");
  expect(await mesosc(["graph", "-"], { input: "" })).toMatchObject({ exitCode: 1, results: "" });
});
