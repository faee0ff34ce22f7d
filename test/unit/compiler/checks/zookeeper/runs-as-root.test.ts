// An ensemble runs as root only where the cluster file says so.
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { stated } from "../../../../helpers/statements.ts";

test.each([
  ["debian12", "packaging = tarball  version = 3.9.7", undefined],
  ["debian12", "packaging = tarball  version = 3.9.7  user = root", "z1, z2 and z3"],
  ["rhel9", "version = 3.9.7", undefined],
  ["rhel9", "version = 3.9.7  user = root  on z[1..2] { user = zookeeper }", "z3"],
  ["rhel9", "version = 3.9.7  user = root", "z1, z2 and z3"],
  ["debian12", "", undefined],
  ["debian12", "packaging = container", undefined],
])("on %s with %j, the note names %s, and --strict passes", async (os, settings, nodes) => {
  const input = `cluster c { os = ${os} }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${settings} }`;
  const { exitCode, results } = await mesosc(["check", "--strict", "-"], { input: stated(input) });
  expect([exitCode, /runs as root on (.*) \(/.exec(results)?.[1]]).toEqual([0, nodes]);
});
