// Limits of session timeouts.
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { expect, test } from "vitest";
import { messages, testMarks, testMessages } from "../../../../helpers/findings.ts";

const ensemble = (settings: string, release = "3.8.0") =>
  `cluster c { os = centos7  versions { zookeeper = ${release} } }\nnode zk[1..3] at 10.0.0.[1..3]\nensemble main on zk[1..3] { ${settings} }\n`;

testMarks("zk-session-timeouts", {
  "valid limits": ensemble("minSessionTimeout = 4s  maxSessionTimeout = 40s"),
  "a minimum above the maximum": `cluster c
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk[1..3] {
  minSessionTimeout = 40s  maxSessionTimeout = 10s
                      ^^^ greater than maxSessionTimeout (10 s)
}`,
  "later versions accept a single limit": ensemble("minSessionTimeout = 4s", "3.5.10"),
});

testMessages("zk-session-timeouts", {
  "the default maximum is 20 ticks": [
    ensemble("tickTime = 500  minSessionTimeout = 15s"),
    "minSessionTimeout (15 s) must not be greater than maxSessionTimeout (10 s)",
  ],
  "ZooKeeper 3.4 needs both or neither": [
    ensemble("minSessionTimeout = 4s", "3.4.14"),
    "ZooKeeper 3.4.14 does not start if minSessionTimeout is set without maxSessionTimeout",
  ],
});

test.each(["minSessionTimeout = 4s  maxSessionTimeout = 40s", "maxSessionTimeout = 40s"])(
  "3.4 accepts %s",
  (settings) => {
    expect(messages("zk-session-timeouts", ensemble(settings, "3.4.14"))).toEqual([]);
  },
);

test.each([
  ["3.8.4", "error"],
  ["3.4.14", "warning"],
])("a maximum below the default minimum in ZooKeeper %s is reported as %s", (version, severity) => {
  const found = specificDiagnosticsOf(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  version = ${version}  maxSessionTimeout = 60ms }
`);
  expect(found.map(({ code }) => [code.code, code.severity])).toEqual([["zk-session-timeouts", severity]]);
});
