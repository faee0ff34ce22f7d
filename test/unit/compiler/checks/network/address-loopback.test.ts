// Loopback addresses in clusters with several nodes.
import { expect, test } from "vitest";
import { messages, testMarks, testMessages } from "../../../../helpers/findings.ts";

const code = "address-loopback";

test.each([
  ...["127.0.0.1", "127.0.1.1", "::1", "localhost", '"m1.localhost"'].map((address) => [address, 1] as const),
  ...["10.127.0.1", "128.0.0.1", "2001:db8::1", "localhost1"].map((address) => [address, 0] as const),
])("a node at %s: %i", (address, count) => {
  const text = `cluster c\nnode m1 at ${address}\nnode m2 at 10.0.0.2\nensemble main on m[1..2]`;
  expect(messages(code, text)).toHaveLength(count);
});

testMarks(code, {
  "a cluster with a single node can use loopback": "cluster c\nnode m at 127.0.0.1\nensemble main on m\nmasters on m",
  "settings that are announced": `
masters on m[1..3] {
  hostname = localhost
             ^^^^^^^^^ unreachable from other nodes
  on m2 { advertise_ip = 127.0.0.1 }
                         ^^^^^^^^^ unreachable from other nodes
}`,
  "the libprocess variable": `
masters on m[1..3] { environment { LIBPROCESS_IP = "127.0.1.1" } }
                                   ^^^^^^^^^^^^^ unreachable from other nodes`,
  "an admin server can listen on loopback": "ensemble main on m[1..3] { admin.serverAddress = 127.0.0.1 }",
  "0.0.0.0 is an address to listen on, not one to announce": `
masters on m[1..3] {
  ip           = 0.0.0.0
  advertise_ip = 0.0.0.0
                 ^^^^^^^ unreachable from other nodes
}`,
});

testMessages(code, {
  "settings derived from the node's address are not reported": [
    "cluster c\nnode m[1..3] at 127.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3]",
    1,
  ],
  "the message names the role": [
    "masters on m[1..3] { ip = 127.0.0.1 }",
    "ip of masters is 127.0.0.1, a loopback address that the other nodes cannot reach",
  ],
  "a server of an external ensemble": [
    'ensemble e { servers = ["localhost:2181"] }',
    "ensemble e has a server at localhost, a loopback address that the other nodes cannot reach",
  ],
});
