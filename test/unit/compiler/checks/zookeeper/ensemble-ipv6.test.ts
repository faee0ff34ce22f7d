// IPv6 members with ZooKeeper versions that don't support them.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

function found(release: string, address = "2001:db8::[1..3]"): number {
  const text = `cluster c { os = centos7  versions { zookeeper = ${release} } }
node z[1..3] at ${address}
node m[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]
masters on m[1..3]
`;
  return messages("ensemble-ipv6", text).length;
}

test.each([
  ["3.4.8", 1],
  ["3.4.9", 0],
  ["3.5.1", 1],
  ["3.5.2", 0],
])("%s: %i", (release, count) => {
  expect(found(release)).toBe(count);
});

test("all versions support IPv4 addresses and host names", () => {
  expect(found("3.4.6", "10.0.1.[1..3]") + found("3.4.6", '"z[1..3].example.com"')).toBe(0);
});
