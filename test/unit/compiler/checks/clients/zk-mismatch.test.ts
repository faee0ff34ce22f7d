// ZooKeeper URLs that differ.
import { describe, expect, test } from "vitest";
import { help, messages, testFixes, testMarks, testMessages } from "../../../../helpers/findings.ts";

const code = "zk-mismatch";
const zk = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";

test("ensembles on the same nodes are distinguished by their ports", () => {
  const text = `
ensemble main on m[1..3]
ensemble other on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }
masters on m[1..3] { zk = main/mesos }
framework marathon on m1 { zk = other/marathon }`;
  expect(messages(code, text)).toEqual([]);
  expect(messages(code, text.replace("other/marathon", "zk://10.0.0.1:2182/marathon"))).toEqual([
    "the ZooKeeper URL of framework marathon doesn't match ensemble other: 10.0.0.2:2182 is missing, 10.0.0.3:2182 is missing",
  ]);
});

test.each([
  [4, "10.0.0.5:2181 is missing"],
  [5, "10.0.0.5:2181 is missing, and 1 more"],
  [6, "10.0.0.5:2181 is missing, and 2 more"],
])("a message lists four of %i differences, and counts the rest", (count, end) => {
  const text = `
cluster c
node m[1..7] at 10.0.0.[1..7]
ensemble main on m[1..${count + 1}]
masters on m[1..3]
framework marathon on m1 { zk = zk://10.0.0.1:2181/marathon }`;
  const start = "10.0.0.2:2181 is missing, 10.0.0.3:2181 is missing, 10.0.0.4:2181 is missing";
  expect(messages(code, text)).toEqual([
    `the ZooKeeper URL of framework marathon doesn't match ensemble main: ${start}, ${end}`,
  ]);
});

describe("comparing agents with masters", () => {
  testMarks(code, {
    "the order of servers does not matter": `
agents on a[1..2] { master = zk://10.0.0.3:2181,10.0.0.1:2181,10.0.0.2:2181/mesos }`,
    "a reference to the ensemble matches": "agents on a1 { master = main/mesos }",
    "a trailing slash makes no difference": `agents on a1 { master = zk://${zk}/mesos/ }`,
    "a different path in an ensemble reference": `
agents on a1 { master = main/meso }
                            ^^^^^ should be /mesos`,
    "only the server that the masters do not use is underlined": `
agents on a1 { master = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.9:2181/mesos }
                                                         ^^^^^^^^^^^^^ not in the masters' URL`,
    "the address of a single master stops working after an election": `
agents on a1 { master = "10.0.0.1:5050" }
                         ^^^^^^^^^^^^^ only one of 3 masters`,
    "with a single master, its address is enough": 'masters on m1\nagents on a1 { master = "10.0.0.1:5050" }',
    "a difference in an `on` block is reported there": `
agents on a[1..2] {
  on a2 { master = main/other }
                       ^^^^^^ should be /mesos
}`,
    "derived URLs follow the masters": `
masters on m[1..3] { zk = main/prod }
agents on a1
framework marathon on m1`,
  });

  testMessages(code, {
    "the message lists several kinds of differences": [
      "agents on a1 { master = zk://10.0.0.1:2182,10.0.0.9:2181/meso }",
      "the agents can't find the masters, because their ZooKeeper URLs differ: the port of 10.0.0.1:2182 should be 2181, 10.0.0.9:2181 is not one of its servers, 10.0.0.2:2181 is missing, 10.0.0.3:2181 is missing, and 1 more",
    ],
    "a correct URL is not reported if only the masters' URL is wrong": [
      `masters on m[1..3] { zk = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.9:2181/mesos }
agents on a1 { master = zk://${zk}/mesos }`,
      "the ZooKeeper URL of the masters doesn't match ensemble main: 10.0.0.9:2181 is not one of its servers, 10.0.0.3:2181 is missing",
    ],
  });
});

describe("comparing a role's own URL with its ensemble", () => {
  testMarks(code, {
    "a missing server": `
masters on m[1..3] { zk = zk://10.0.0.1:2181,10.0.0.2:2181/mesos }
                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 10.0.0.3:2181 is missing`,
    "a node's name and its address are the same host": `
masters on m[1..3] { zk = zk://m1:2181,m2:2181,m3:2181/mesos }`,
  });

  testMessages(code, {
    "external ensembles are compared too": [
      `ensemble shared { servers = ["a:2181", "b:2181", "c:2181"] }
masters on m[1..3] { zk = zk://a:2181,b:2181,d:2181/mesos }`,
      "the ZooKeeper URL of the masters doesn't match ensemble shared: d:2181 is not one of its servers, c:2181 is missing",
    ],
    "the URL is compared with the ensemble that has most of its hosts": [
      `cluster c
node m[1..3] at 10.0.0.[1..3]
node s[1..3] at 10.0.1.[1..3]
ensemble main on m[1..3]
ensemble other on s[1..3]
masters on m[1..3] { zk = main/mesos }
framework marathon on m1 { zk = zk://10.0.1.1:2181,10.0.1.2:2181,10.0.0.3:2181/marathon }`,
      "the ZooKeeper URL of framework marathon doesn't match ensemble other: 10.0.0.3:2181 is not one of its servers, 10.0.1.3:2181 is missing",
    ],
    "the server list of Chronos, which has no path": [
      'framework chronos on m1 { zk_hosts = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.4:2181" }',
      "the ZooKeeper URL of framework chronos doesn't match ensemble main: 10.0.0.4:2181 is not one of its servers, 10.0.0.3:2181 is missing",
    ],
  });

  test("the ensemble's client port is compared", () => {
    const text = `ensemble main on m[1..3] { clientPort = 2191 }\nmasters on m[1..3] { zk = zk://${zk}/mesos }`;
    expect(messages(code, text).join()).toContain("the port of 10.0.0.1:2181 should be 2191");
  });

  test.each(["", ",10.0.0.4:2181"])("observers are optional in client URLs: %s", (observer) => {
    const text = `cluster c\nnode m[1..4] at 10.0.0.[1..4]\nensemble main on m[1..3] { observers = m4 }
masters on m[1..3] { zk = zk://${zk}${observer}/mesos }`;
    expect(messages(code, text)).toEqual([]);
  });

  test("credentials are not shown", () => {
    const text = "masters on m[1..3] { zk = zk://u:hunter2@10.0.0.1:2181,10.0.0.2:2181/mesos }";
    expect(messages(code, text).join()).toMatch(/^(?!.*hunter2)./);
  });

  test("the help shows how to declare an external ensemble", () => {
    expect(help(code, "masters on m[1..3] { zk = zk://far:2181/mesos }")).toContain("servers = [...]");
  });

  testFixes(code, {
    "the fix refers to the ensemble": [
      "masters on m[1..3] { zk = zk://10.0.0.1:2181/prod }",
      "masters on m[1..3] { zk = main/prod }",
    ],
  });
});

testMarks(code, {
  "a master with a different path": `
masters on m[1..3] { on m3 { zk = main/meso } }
                                      ^^^^^ should be /mesos`,
  "separate Marathons can have different paths": `
framework marathon on m[1..2]
framework marathon as batch on m3 { zk = main/batch }`,
  "a `let` variable that is correct for both roles": `
let zk = "zk://${zk}/mesos"
masters on m[1..3] { zk = $zk }
agents on a1 { master = $zk }`,
  "the use of a `let` variable is underlined, because other uses may be correct": `
let other = main/other
agents on a1 { master = $other }
                        ^^^^^^ should be /mesos`,
  "IPv6 addresses match with and without brackets": `cluster c
node m[1..3] at 2001:db8::[1..3]
ensemble main on m[1..3]
masters on m[1..3] { zk = "zk://2001:db8::1:2181,2001:db8::2:2181,2001:db8::3:2181/mesos" }`,
});

testMessages(code, {
  "instances of one Marathon with different paths": [
    "framework marathon on m[1..3] { on m2 { zk = main/other } }",
    "the ZooKeeper URL of Marathon on m2 doesn't match the URL on the other nodes: the path is /other, not /marathon",
  ],
  "frameworks that list only one of several masters": [
    `framework marathon on m[1..2] { master = "10.0.0.1:5050" }
framework chronos on m1 { master = "http://10.0.0.1:5050" }`,
    2,
  ],
});

test.each([
  ["127.0.0.1", "localhost"],
  ["localhost", "127.0.0.1"],
])("%s and %s are the same host", (address, written) => {
  const text = `cluster c
node one at ${address}
ensemble main on one
masters on one
framework marathon on one { zk = zk://${written}:2181/marathon  master = zk://${written}:2181/mesos }`;
  expect(messages(code, text)).toEqual([]);
  expect(messages(code, text.replace("2181/marathon", "2182/marathon"))).toHaveLength(1);
});
