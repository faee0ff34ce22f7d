// The error about IDs by position, if the numbers in the names suggest that a server was removed.
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { analysisOf, diagnosticsOf, type Given } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

function clusterOf(names: string, rest = ""): string {
  const nodes = names.split(", ").map((name, index) => `node ${name} at 10.0.0.${index + 1}\n`);
  return `cluster c { os = debian12 }\n${nodes.join("")}ensemble main on ${names} ${rest}\n`;
}

const fixesOf = (source: string, given?: Given): readonly (string | undefined)[] =>
  diagnosticsOf(source, given).flatMap(({ code, fix }) => (code.code === "myid-positional" ? [fix?.title] : []));

test.each([
  ["zk2, zk3, zk4", "{ zk2: 1, zk3: 2, zk4: 3 }"],
  ["zk1, zk3, zk4", "{ zk1: 1, zk3: 2, zk4: 3 }"],
  ["zk0, zk2, zk3", "{ zk0: 1, zk2: 2, zk3: 3 }"],
  ["n102, n103, n104", "{ n102: 1, n103: 2, n104: 3 }"],
  ["zk1-dc1, zk3-dc1, zk4-dc1", "{ zk1-dc1: 1, zk3-dc1: 2, zk4-dc1: 3 }"],
  ["zk1-a, zk3-c, zk4-d", "{ zk1-a: 1, zk3-c: 2, zk4-d: 3 }"],
  ["zk1.dc1, zk3.dc3, zk4.dc2", "{ zk1.dc1: 1, zk3.dc3: 2, zk4.dc2: 3 }"],
  ["zk1-a, zk3-a, zk1-b, zk2-b, zk3-b", "{ zk1-a: 1, zk3-a: 2, zk1-b: 3, zk2-b: 4, zk3-b: 5 }"],
  ["zk01, zk02, zk04", "{ zk01: 1, zk02: 2, zk04: 3 }"],
])("the fix for %s pins the current IDs", (names, ids) => {
  expect(fixesOf(clusterOf(names))).toEqual([`Add \`ids = ${ids}\``]);
});

test.each([
  ["zk1, zk2, zk3", ""],
  ["alpha, beta, gamma", ""],
  ["east1, west1, north1", ""],
  ["zk2", ""],
  ["zk1, zk3, zk2", ""],
  ["zk0, zk1, zk2", ""],
  ["node101, node102, node103", ""],
  ["zk10, zk20, zk30", ""],
  ["zk11, zk12, zk21", ""],
  ["zk1-a, zk2-b, zk3-c, zk4-a, zk5-b", ""],
  ["zk1-a, zk2-a, zk1-b, zk2-b, zk1-c", ""],
  ["zk1, zk2, zk4", "{ ids = { zk4: 3 } }"],
])("%s %s suggests no removal", (names, block) => {
  expect(fixesOf(clusterOf(names, block))).toEqual([]);
});

test.each([
  "ensemble main on z[1..3]\nensemble other on z[4..6]",
  "ensemble main on z[1,3,5]\nensemble other on z[2,4,6]",
  "ensemble main on z[1,2,4] { observers = z3 }",
])("%j has no gap", (roles) => {
  expect(fixesOf(`cluster c\nnode z[1..6] at 10.0.0.[1..6]\n${roles}\n`)).toEqual([]);
});

test("a removed observer is a gap", () => {
  const source =
    "cluster c\nnode z[1..3] at 10.0.0.[1..3]\nnode o[2..3] at 10.0.1.[2..3]\nensemble main on z* { observers = o* }";
  expect(fixesOf(source)).toHaveLength(1);
});

test("the error is the same with an earlier state, shows both choices, and has no safe fix", () => {
  const source = clusterOf("zk1, zk3, zk4");
  for (const given of [{}, { previous: source }]) {
    const { diagnostics, checked } = analysisOf(source, given);
    expect(checked).toBeUndefined();
    expect(diagnostics.map(({ fix }) => fix?.safe)).toEqual([undefined]);
    expect(diagnostics.map(describe)).toMatchObject([
      {
        message: "zk3 would get server ID 2 from its position, but its name suggests that zk2 was removed",
        help: expect.stringMatching(
          /position: `ids = { zk1: 1, zk3: 2, zk4: 3 }`\nby name: `ids = { zk1: 1, zk3: 3, zk4: 4 }`/,
        ) as unknown,
      },
    ]);
  }
});

test.each([["apply", "--dry-run"], ["preflight"], ["export"], ["graph"]])(
  "after a server is removed, `%s` gives the advice of `check`",
  async (...words) => {
    const servers = (range: string): string =>
      `cluster c { os = debian12 }\nnode z[${range}] at 127.9.9.[${range}]\nensemble main on z*\n`;
    const folder = temporaryFolder({ "cluster.mesos": servers("1..5") });
    expect(await mesosc(["compile"], { folder })).toMatchObject({ exitCode: 0 });
    writeCluster(join(folder, "cluster.mesos"), servers("1,3,5"));
    const { messages } = await mesosc(words, { folder });
    expect(messages).toContain("to keep the IDs, set `ids = { z1: 1, z3: 3, z5: 5 }`");
    expect(messages).not.toContain("myid-positional");
  },
);
