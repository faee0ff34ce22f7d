// Help that must fit the user's own text, so that following it literally leads to the intended cluster.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { help } from "../../../helpers/findings.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

const cluster = (rest: string, addresses = "1..3"): string =>
  `cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[${addresses}]\n${rest}`;
const mesos = (rest: string): string => cluster(`node a1 at 10.0.1.1\nensemble main on m*\n${rest}`);

test("if the addresses shift among the names, each host keeps its ID", async () => {
  const folder = temporaryFolder({
    "before.mesos": cluster("ensemble main on m*"),
    "after.mesos": cluster("ensemble main on m*", "2..4"),
  });
  const compile = (file: string) => mesosc(["compile", file, "--format", "snapshot", "-o", "c.snap"], { folder });
  await compile("before.mesos");
  expect((await compile("after.mesos")).messages).toContain("`ids = { m1: 2, m2: 3, m3: 4 }`");
  const { results } = await mesosc(["explain", "myid-changed", "after.mesos"], { folder });
  expect(results).not.toContain("doesn't report");
});

test("a large number without a unit may be in milliseconds", () => {
  expect(help("wrong-type", mesos("masters on m* { zk_session_timeout = 10000 }\nagents on a1"))).toContain(
    "`10000ms` or",
  );
});

test("ranges inside a string keep the notation of Mesos", () => {
  const text = mesos('masters on m*\nagents on a1 { resources = "ports:[5050-32000]" }');
  expect(help("resources-port-clash", text)).toContain("5050-5050, 5052-32000");
});

test("a node is left out by removing its name, even after a wildcard", () => {
  expect(help("masters-even", mesos("masters on m*, a1\nagents on a1"))).toContain("write `on m*`");
});
