// IPv6 addresses of ZooKeeper servers, which frameworks do not support.
import { testMarks, testMessages } from "../../../../helpers/findings.ts";

const nodes = (address: string): string =>
  `cluster c\nnode z[1..3] at ${address}\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on z[1..3]\nmasters on m[1..3]\n`;

testMessages("zk-ipv6", {
  "the server list of Chronos": [
    `${nodes("2001:db8::[5..7]")}framework chronos on m[1..2]`,
    "Chronos does not support IPv6 addresses for ZooKeeper servers: 2001:db8::5",
  ],
  "a single IPv6 address is enough": [
    `cluster c
node z1 at 2001:db8::1
node z2 at 10.0.1.2
node z3 at z3.example.com
node m1 at 10.0.0.1
ensemble main on z1, z2, z3
masters on m1
framework marathon on m1`,
    "Marathon does not support IPv6 addresses for ZooKeeper servers: 2001:db8::1",
  ],
});

testMarks("zk-ipv6", {
  "masters and agents are not frameworks": nodes("2001:db8::[5..7]"),
});
