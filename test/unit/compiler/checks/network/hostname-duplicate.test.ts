// Nodes that announce the same host name.
import { testFixes, testMarks, testMessages } from "../../../../helpers/findings.ts";

testMarks("hostname-duplicate", {
  "a name that one node copied from another": `
agents on a[1..2] {
  hostname = "\${node.name}"
  on a2 { hostname = "a1" }
                     ^^^^ same host name on a1 and a2
}`,
  "a name that is the address of another node": `
masters on m[1..3] { on m2 { hostname = "10.0.0.1" } }
                                        ^^^^^^^^^^ same host name on m1 and m2`,
  "two agents on a node": `
agents on a[1..2] { hostname = "\${node.name}" }
agents b on a[1..2] { hostname = "\${node.name}"  port = 5052 }`,
  "two frameworks": 'framework marathon on m1 { hostname = "x" }\nframework chronos on m1 { hostname = "x" }',
  "names that differ by node": 'agents on a[1..2] { hostname = "${node.name}.example.com" }',
  "names derived from duplicate addresses": `cluster c
node m1 at 10.0.0.1
node m2 at 10.0.0.1
ensemble main on m1
masters on m[1..2]`,
});

testMessages("hostname-duplicate", {
  "all agents are the same kind of service": [
    'agents on a1 { hostname = "x" }\nagents gpu on a2 { hostname = "x" }',
    "a1 and a2 advertise their agent with the same host name, x",
  ],
  "a long list of nodes is shortened": [
    'cluster c\nnode m[1..7] at 10.0.0.[1..7]\nensemble main on m1\nmasters on m[1..7] { hostname = "x" }',
    "m1, m2, m3 and 4 more advertise their master with the same host name, x",
  ],
});

testFixes("hostname-duplicate", {
  "the fix removes the name": ['agents on a[1..2] {\n  hostname = "x"\n}', "agents on a[1..2] {\n}"],
});
