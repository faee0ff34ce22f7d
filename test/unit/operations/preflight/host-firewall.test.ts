// How preflight reads the rules of firewalld and ufw. test/scenarios/matrix.scenario.ts has the real firewalld.
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../../helpers/installed.ts";

const script = join(import.meta.dirname, "../../../../src/runtime/host/preflight/firewalls.sh");
const zone = "public (default, active)\n  target: default\n  interfaces: eth0\n  services: ssh\n  forward: yes\n";
const ufw =
  "Status: active\nDefault: deny (incoming), allow (outgoing), disabled (routed)\n22/tcp  ALLOW IN  Anywhere\n";
const rich = (rule: string): string =>
  `${zone}  rich rules:\n\trule family="ipv4" source address="10.0.0.0/24" ${rule}`;

test.each([
  [zone, false],
  [`${zone}  ports: 2181/tcp 12888/tcp 288/tcp`, false],
  [`${zone}  ports: 2181/tcp 2888/tcp`, true],
  [`${zone}  ports: 2000-3000/tcp`, true],
  [`${zone}  ports: 3000-20000/tcp`, false],
  [`${zone}  protocols: tcp`, true],
  [`${zone}<port protocol="tcp" port="2888"/>`, true],
  [zone.replace("target: default", "target: ACCEPT"), true],
  [rich("accept"), true],
  [rich('port port="2888" protocol="tcp" accept'), true],
  [rich('port port="2181" protocol="tcp" accept'), false],
  [rich('port port="2888" protocol="tcp" reject'), false],
  [ufw, false],
  [`${ufw}2181,2888/tcp (ZooKeeper)  ALLOW IN  Anywhere`, true],
  [`${ufw}2000:3000/tcp  ALLOW IN  10.0.0.0/24`, true],
  [`${ufw}2888  DENY IN  Anywhere`, false],
  [`${ufw}Anywhere  ALLOW IN  10.0.0.0/24`, true],
  [`${ufw}10.0.0.1  ALLOW IN  10.0.0.0/24`, true],
  [ufw.replace("deny (incoming)", "allow (incoming)"), true],
  ["Status: inactive", true],
])("%j admits port 2888: %s", (rules, isAdmitted) => {
  expect(run("bash", ["-c", '. "$0"; admits 2888', script], `${rules}\n`)).toMatchObject({
    status: isAdmitted ? 0 : 1,
    stderr: "",
  });
});
