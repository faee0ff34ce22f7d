// Nodes that have the same address, from their declaration or from a setting.
import { describe } from "vitest";
import { testMarks, testMessages } from "../../../../helpers/findings.ts";

const code = "address-duplicate";
const cluster = (nodes: string): string => `cluster c\n${nodes}\nensemble main on m1\nmasters on m1`;

testMarks(code, {
  "a copied line": cluster(`node m1 at 10.0.0.1
node m2 at 10.0.0.1
           ^^^^^^^^ already used by m1`),
  "nodes without an address": cluster("node m1\nnode m2"),
});

testMessages(code, {
  "an address from a pattern": [
    cluster("node m[1..3] at 10.0.0.[1..3]\nnode s at 10.0.0.3"),
    "m3 and s have the same address, 10.0.0.3",
  ],
  "a copied pattern is reported once": [
    cluster("node m[1..9] at 10.0.0.[1..9]\nnode s[1..9] at 10.0.0.[1..9]"),
    "m1 and s1 have the same address, 10.0.0.1, and 8 more pairs from these declarations share an address",
  ],
  "two overlapping patterns": [
    cluster("node m[1..2] at 10.0.1.[1..2]\nnode b[1..2] at 10.0.1.[2,1]"),
    "m2 and b1 have the same address, 10.0.1.2, and 1 more pairs from these declarations share an address",
  ],
  "three nodes with the same address": [cluster("node m1 at 10.0.0.1\nnode m2 at 10.0.0.1\nnode m3 at 10.0.0.1"), 2],
  "two spellings of an IPv6 address": [cluster("node m1 at 2001:db8::1\nnode m2 at 2001:DB8:0:0::1"), 1],
  "two spellings of a host name": [cluster('node m1 at "a.example.com"\nnode m2 at "A.Example.com"'), 1],
});

describe("a setting", () => {
  testMarks(code, {
    "that gives all masters the same address": `
masters on m[1..3] { ip = 10.0.0.1 }
                          ^^^^^^^^ same address on 3 nodes`,
    "can be different for each node": `
ensemble main on m[1..3] { clientPortAddress = "\${node.address}" }
masters on m[1..3] { ip = 0.0.0.0 }`,
    "can announce the same address with different ports": `
agents on a[1..2] {
  advertise_ip = 203.0.113.9
  on a1 { advertise_port = 5061 }
  on a2 { advertise_port = 5062 }
}`,
  });

  testMessages(code, {
    "cannot announce the same address with the same port": [
      "agents on a[1..2] { advertise_ip = 203.0.113.9 }",
      "advertise_ip is 203.0.113.9 on a1 and a2",
    ],
    "that equals the address of another node": [
      "masters on m[1..3] { on m3 { ip = 10.0.0.1 } }",
      "ip is 10.0.0.1 on m1 and m3",
    ],
    "of an ensemble": ["ensemble main on m[1..3] { clientPortAddress = 10.0.0.1 }", 1],
  });
});
