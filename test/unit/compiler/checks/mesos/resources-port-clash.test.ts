// Ports that agents offer although a service uses them.
import { expect, test } from "vitest";
import { help, testMarks, testMessages } from "../../../../helpers/findings.ts";

testMarks("resources-port-clash", {
  "the default range of Mesos does not conflict with the default ports": "agents on m[1..3]",
  "a range with two used ports is reported once": `
agents on m[1..3] {
  resources { cpus = 4  ports = [2000..3000, 31000..32000] }
                                 ^^^^^^^^^^ includes 2181 and 2888
}`,
  "a service with a port in the default range": `
agents on a1 { port = 31500 }
                      ^^^^^ offered to tasks`,
  "services on nodes without an agent": "framework marathon on m1 { http_port = 31500 }\nagents on a[1..2]",
});

testMessages("resources-port-clash", {
  "resources can also be a string": ['agents on a1 { resources = "cpus:4;ports:[5000-6000]" }', 1],
  "ports reserved for a role": ['agents on a1 { resources = "ports(web):[5000-6000]" }', 1],
  "resources without ports use the default range": [
    "agents on a1 { port = 31500  resources { cpus = 4 } }",
    "a1 offers tasks a port already in use: 31500 by agents (agent), within the default range 31000 to 32000",
  ],
});

test("the help shows the remaining ranges", () => {
  expect(help("resources-port-clash", "agents on m1 { resources { ports = [2000..3888] } }")).toBe(
    "exclude the ports in use: 2000..2180, 2182..2887, 2889..3887",
  );
});
