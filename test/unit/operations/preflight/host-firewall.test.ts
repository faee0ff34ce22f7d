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
  [`${zone}  ports: 2181/tcp 2888/udp`, false],
  [`${zone}  source-ports: 2888/tcp`, false],
  [`${zone}  sources: 2001:db8:1:2888::/64`, false],
  [`${zone}  protocols: udp`, false],
  [`${zone}<port port="2888" protocol="udp"/>`, false],
  [`${zone}<rule ipv="ipv4" chain="INPUT">-p tcp -m multiport --dports 22,2800:2900 -j ACCEPT</rule>`, true],
  [`${zone}<rule ipv="ipv4" chain="INPUT">-p tcp --dport 2888 -j DROP</rule>`, false],
  [rich('port port="2888" protocol="udp" accept'), false],
  [rich('port port="2888" protocol="tcp" log prefix="zk"'), false],
  [rich('protocol value="icmp" accept'), false],
  [rich('protocol value="tcp" accept'), true],
  [`${ufw}10.0.0.11 22/tcp  ALLOW IN  Anywhere`, false],
  [`${ufw}10.0.0.11 2888/tcp  ALLOW IN  Anywhere`, true],
  [`${ufw}2001:470::1 22/tcp  ALLOW IN  Anywhere (v6)`, false],
  [`${ufw}22/tcp  ALLOW IN  2001:2888::/32`, false],
  [`${ufw}22/tcp  ALLOW IN  10.0.0.1 2888/tcp`, false],
  [`${ufw}22/tcp  ALLOW IN  Anywhere  # not 2888`, false],
  [`${ufw}2888  ALLOW IN  Anywhere  # see wiki/zookeeper`, true],
  [`${ufw}2888/udp  ALLOW IN  Anywhere`, false],
  [`${ufw}Anywhere/udp  ALLOW IN  Anywhere/udp`, false],
  [`${ufw}2888/tcp  LIMIT IN  Anywhere`, true],
  [`${ufw}2888/tcp  ALLOW OUT  Anywhere`, false],
  [`${ufw}Anywhere  ALLOW FWD  10.0.0.0/24`, false],
  [`${ufw}2888  ALLOW IN  10.0.0.0/24\n2888  DENY IN  Anywhere`, true],
  [`${ufw}2888  DENY IN  10.9.0.0/24\n2888  ALLOW IN  Anywhere`, true],
  [rich('accept limit value="10/m"'), true],
  [rich('log prefix="zk/peers" level="info" limit value="1/s" accept'), true],
  [rich('port port="2888" protocol="tcp" accept limit value="100/s"'), true],
  [rich('port port="2181" protocol="tcp" accept limit value="2888/s"'), false],
  [rich('port port="2888" protocol="udp" accept limit value="10/m"'), false],
  [rich('log prefix="would accept" limit value="1/m" drop'), false],
  [`${zone}<rule ipv="ipv4" chain="INPUT">-s 10.0.0.0/24 -m limit --limit 10/min -j ACCEPT</rule>`, true],
])("%j admits port 2888: %s", (rules, isAdmitted) => {
  expect(statusOf(rules, "2888/tcp!") === 0).toBe(isAdmitted);
});

test.each([
  [`${zone}  ports: 53/tcp`, "53/udp", 1],
  [`${zone}  ports: 53/udp`, "53/udp", 0],
  [`${zone}  ports: 31000/tcp`, "31000-32000/tcp", 1],
  [`${zone}  ports: 31000-31499/tcp 31500-32000/tcp`, "31000-32000/tcp", 0],
  [`${ufw}2888  DENY IN  Anywhere\n2888/tcp  ALLOW IN  10.0.0.0/24`, "2888/tcp", 2],
  [`${ufw.replace("deny (incoming)", "allow (incoming)")}2000:3000/tcp  REJECT IN  Anywhere`, "2888/tcp", 2],
])("%j gives %s the status %i", (rules, port, status) => {
  expect(statusOf(rules, port)).toBe(status);
});

const [admitted, closed, denied, undecided] = [0, 1, 2, 3];
const allowed = "2888  ALLOW IN  Anywhere";

test.each([
  ["Anywhere on tailscale0  ALLOW IN  Anywhere", "eth0", closed],
  ["Anywhere (v6) on tailscale0 ALLOW IN  Anywhere (v6)", "eth0", closed],
  ["2888/tcp on eth0.10  ALLOW IN  10.0.0.0/24", "eth0", closed],
  ["Anywhere on tailscale0  ALLOW IN  Anywhere", "tailscale0", admitted],
  ["2888/tcp on eth+  LIMIT IN  Anywhere", "eth0", admitted],
  ["22/tcp on eth0  ALLOW IN  Anywhere", "eth0", closed],
  [`2888 on eth0  DENY IN  Anywhere\n${allowed}`, "eth0", denied],
  [`2888 on eth1  DENY IN  Anywhere\n${allowed}`, "eth0", admitted],
  ["Anywhere on eth0  ALLOW IN  Anywhere", "", undecided],
  ["Anywhere on eth0  ALLOW IN  Anywhere", "lo", undecided],
  [`2888 on eth0  DENY IN  Anywhere\n${allowed}`, "", undecided],
  [`Anywhere on eth0  ALLOW IN  Anywhere\n${allowed}`, "", admitted],
  ["22/tcp on eth0  ALLOW IN  Anywhere", "", closed],
])("%j gives an address on the interface %j the status %i", (rules, device, status) => {
  expect(statusOf(ufw + rules, "2888/tcp", device)).toBe(status);
});

function statusOf(rules: string, port: string, device = "eth0"): number | null {
  const { status, stderr } = run("bash", ["-c", '. "$0"; admits "$@"', script, port, device], `${rules}\n`);
  expect(stderr).toBe("");
  return status;
}
