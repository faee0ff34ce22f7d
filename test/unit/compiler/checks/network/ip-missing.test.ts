// Mesos on nodes with IPv6 addresses.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const core = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nnode s[1..2] at 2001:db8::[1..2]\nensemble main on m[1..3]\n";

testMarks("ip-missing", {
  masters: `${core}
masters on m[1..2], s1
                    ^^ Mesos requires an IPv4 address`,
});

test.each(["ip = 10.0.0.9", 'environment { LIBPROCESS_IP = "10.0.0.9" }', 'ip_discovery_command = "hostname -I"'])(
  "an agent with %s",
  (setting) => {
    expect(messages("ip-missing", `${core}masters on m[1..3]\nagents on s1 { ${setting} }\n`)).toEqual([]);
  },
);

test.each([
  ["debian12", 1],
  ["centos7", 0],
])("masters with host names as addresses on %s", (os, count) => {
  const text = `cluster c { os = ${os} }\nnode m[1..3] at "m[1..3].example.com"\nensemble main on m[1..3]\nmasters on m[1..3]\n`;
  expect(messages("ip-missing", text)).toHaveLength(count);
});

test.each([
  ["marathon", "", 1],
  ["chronos", "", 1],
  ["marathon", 'environment { LIBPROCESS_IP = "10.0.0.9" }', 0],
  ["mesos-dns", "", 0],
])("%s with host names as addresses { %s }", (name, setting, count) => {
  const text = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
node f1 at f1.example.com
ensemble main on m*
masters on m*
framework ${name} on f1 { ${setting} }
`;
  expect(messages("ip-missing", text)).toHaveLength(count);
});
