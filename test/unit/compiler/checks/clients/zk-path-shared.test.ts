// Daemons with the same ZooKeeper path.
import { testFixes, testMarks } from "../../../../helpers/findings.ts";

testMarks("zk-path-shared", {
  "by default, each daemon has its own path": `
framework marathon on m1
framework marathon as batch on m2
framework chronos on m3`,
  "two Marathons with the same path": `
framework marathon on m1
framework marathon as batch on m2 { zk = main/marathon }
                                         ^^^^^^^^^^^^^ already used by framework marathon`,
  "the written path is underlined, even if it comes first": `
framework marathon on m1 { zk = main/batch }
                                ^^^^^^^^^^ already used by framework batch
framework marathon as batch on m2`,
  "a written path that equals a derived one": `
framework marathon on m1 { zk = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos }
                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ already used by masters`,
  "the path of Chronos, which is a separate option": `
framework marathon on m1
framework chronos on m2 { zk_path = "/marathon" }
                                    ^^^^^^^^^^^ already used by framework marathon`,
  "a framework whose name equals the masters' path": `
framework marathon as mesos on m1
^^^^^^^^^^^^^^^^^^^^^^^^^^^ already used by masters`,
  "the same path in two ensembles": `
ensemble a on m[1..3]
ensemble b on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }
masters on m[1..3] { zk = a/x }
framework marathon on m1 { zk = b/x }`,
  "a nested path": "framework marathon on m1 { zk = main/mesos/marathon }",
  "the instances of a framework share their path": "framework marathon on m[1..3] { zk = main/prod }",
  "the instances of a framework can set the same path separately": `
framework marathon on m[1..3] { zk = main/prod  on m2 { zk = main/prod } }`,
});

testFixes("zk-path-shared", {
  "the fix removes the path": [
    "framework marathon on m1 { zk = main/mesos  http_port = 8090 }",
    "framework marathon on m1 { http_port = 8090 }",
  ],
});
