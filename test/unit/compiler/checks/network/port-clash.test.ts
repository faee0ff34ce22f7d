// Port conflicts on a node, with written and default ports.
import { expect, test } from "vitest";
import { help, testFixes, testMarks } from "../../../../helpers/findings.ts";

testMarks("port-clash", {
  "all daemons on three nodes do not conflict by default": `
agents on m[1..3]
framework marathon on m[1..3]
framework chronos on m[1..3]`,
  "a written port is underlined, not a default one": `
framework marathon on m[1..2]
framework chronos on m[1..2] { http_port = 8080 }
                                           ^^^^ already used by framework marathon`,
  "a service whose name ends in s is singular": `
framework chronos on m[1..2]
framework marathon on m[1..2] { http_port = 4400 }
                                            ^^^^ already used by framework chronos`,
  "ZooKeeper has no admin server before 3.5": `
cluster c { os = centos7  versions { zookeeper = 3.4.14 } }
framework marathon on m[1..2]`,
  "a disabled port": `
framework marathon on m1
framework chronos on m1 { http_port = 8080  disable_http = true }`,
  "services on different nodes": "agents on a[1..2] { port = 5050 }",
  "a conflict in an `on` block is reported for its nodes": `
agents on m[1..3] { on m2 { port = 5050 } }
                                   ^^^^ already used by masters`,
  "the ports between ensemble members": `
framework marathon on m1 { http_port = 3888 }
                                       ^^^^ already used by ensemble main`,
  "the ports of one member must differ": `
ensemble main on m[1..3] { peerPort = 3888 }
                                      ^^^^ already used for elections`,
});

test("the help suggests a port that is free on all nodes", () => {
  const text = `
framework marathon on m1
framework chronos on m[1..2] { http_port = 8080 }
agents on m2 { port = 8081 }`;
  expect(help("port-clash", text)).toBe("use a free port, for example `http_port = 8082` in framework chronos");
});

const admin = "ensemble main on m[1..3] { admin.enableServer = true }\nframework marathon on m1";
testFixes("port-clash", {
  "the fix uses that port": [
    "framework marathon on m1\nframework chronos on m1 { http_port = 8080 }",
    "framework marathon on m1\nframework chronos on m1 { http_port = 8081 }",
  ],
  "if both ports are defaults, the fix sets that of the later service": [admin, `${admin} { http_port = 8081 }`],
});
