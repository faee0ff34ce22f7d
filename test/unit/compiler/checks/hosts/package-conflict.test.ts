// Several services of a node that share a package.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

function found(agents: string, on = "m[1..3]"): string[] {
  const text = `cluster c { os = centos7  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
node s1 at 10.0.1.1
ensemble main on m[1..3]
masters on m[1..3]
agents on ${on} { ${agents} }
`;
  return messages("package-conflict", text);
}

test("two versions of one package conflict", () => {
  expect(found("version = 1.10.0")).toEqual([
    "masters and agents on m1, m2 and m3 share a package, but require mesosphere 1.11.0 and mesosphere 1.10.0",
  ]);
});

test("tarballs never conflict, nor do packages on different nodes", () => {
  expect(found("version = 1.10.0  packaging = tarball")).toEqual([]);
  expect(found("packaging = apache", "s1")).toEqual([]);
  expect(found("")).toEqual([]);
});

testMarks("package-conflict", {
  "containers with two versions don't conflict": `cluster c { os = debian12  packaging = container }
node m1 at 10.0.0.1
ensemble main on m1 { version = 3.8.3 }
ensemble second on m1 { version = 3.9.2  clientPort = 2182  peerPort = 2889  electionPort = 3889 }`,
});
