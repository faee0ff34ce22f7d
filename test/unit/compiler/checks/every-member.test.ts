// A mistake in an override is found on whichever node it is.
import { expect, test } from "vitest";
import { diagnosticsOf } from "../../../helpers/analyze.ts";

const nodes = `cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0  marathon = 1.9.109 } }
node m[1..3] at 10.0.0.[1..3]
node a[1..3] at 10.0.1.[1..3]
`;
const mesos = "ensemble main on m*\nmasters on m* { zk = main/mesos }\n";

/** `#` is the number of the node with the override. */
const cases: readonly (readonly [code: string, roles: string])[] = [
  [
    "limits-disagree",
    `${mesos}agents on a* { executor_reregistration_retry_interval = 2s  on a# { executor_reregistration_timeout = 1s } }`,
  ],
  [
    "limits-disagree",
    `ensemble main on m* { jute.maxbuffer = 2MB  on m# { jute.maxbuffer = 16MB } }\nmasters on m*\nframework marathon on m*`,
  ],
  ["zk-session-timeouts", "ensemble main on m* { minSessionTimeout = 8s  on m# { maxSessionTimeout = 5s } }"],
  ["zk-session-timeouts", "ensemble main on m* { maxSessionTimeout = 10s  on m# { tickTime = 6s } }"],
  ["zk-timing", "ensemble main on m* { on m# { maxSessionTimeout = 5s } }\nmasters on m*"],
  ["zk-timing", "ensemble main on m* { maxSessionTimeout = 5s }\nmasters on m* { on m# { zk_session_timeout = 4s } }"],
  ["number-unsupported", "ensemble main on m* { initLimit = 500000  on m# { tickTime = 6s } }"],
  ["group-wrong", 'ensemble main on m* { group.1 = "1:2:3"  on m# { group.1 = "1:2" } }'],
  ["ensemble-groups", 'ensemble main on m* { group.1 = "1:2:3"  on m# { weight.1 = 2 } }'],
  ["members-differ", 'ensemble main on m* { group.1 = "1:2:3"  on m# { weight.1 = 2 } }'],
  ["members-differ", 'ensemble main on m* { on m# { group.1 = "1:2:3" } }'],
  [
    "zk-ipv6",
    `${mesos}node z1 at 2001:db8::1\nensemble six on z1\nframework marathon on m* { on m# { zk = six/marathon } }`,
  ],
  [
    "module-missing",
    `${mesos}agents on a* { hooks = [org_example_Hook]  on a* except a# { modules_dir = "/etc/modules" } }`,
  ],
];

test.each(cases)("%s: %s", (code, roles) => {
  for (const number of ["1", "2", "3"]) {
    const codes = diagnosticsOf(nodes + roles.replace("#", number)).map((diagnostic) => diagnostic.code.code);
    expect(codes, `on node ${number}`).toContain(code);
  }
});
