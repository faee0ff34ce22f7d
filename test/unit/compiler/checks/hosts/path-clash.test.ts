// Overlapping directories of services on a node.
import { testMarks, testMessages } from "../../../../helpers/findings.ts";

testMarks("path-clash", {
  "default directories do not overlap": "agents on m[1..3]",
  "a master and an agent can share the default directory": `
masters on m[1..3] { work_dir = "/var/lib/mesos" }
agents on m[1..3]`,
  "the same directory in another spelling": `
ensemble main on m[1..3] { dataDir = "/data" }
masters on m[1..3] { work_dir = "/data/" }
                                ^^^^^^^^ same as dataDir of ensemble main`,
  "a written directory that equals a default one": `
ensemble main on m[1..3] { dataLogDir = "/var/lib/mesos" }
                                        ^^^^^^^^^^^^^^^^ same as work_dir of masters`,
  "a second agent with the control group of the first": `
agents on a[1..2]
agents b on a[1..2] { port = 5052  cgroups_root = mesos }
                                                  ^^^^^ same as cgroups_root of agents`,
  "services on different nodes": `
ensemble main on m[1..2] { dataDir = "/d" }
masters on m3 { work_dir = "/d" }`,
  "a service can have several directories in one place": `
ensemble main on m[1..3] { dataDir = "/d"  dataLogDir = "/d" }`,
  "a directory inside that of another service": `
ensemble main on m[1..3] { dataDir = "/data/zookeeper" }
masters on m[1..3] { work_dir = "/data" }
                                ^^^^^^^ contains dataDir of ensemble main`,
  "a common name prefix": `
ensemble main on m[1..3] { dataDir = "/data" }
masters on m[1..3] { work_dir = "/data2" }`,
});

testMessages("path-clash", {
  "the message names the nodes with the conflict": [
    'ensemble main on m[1..2] { dataDir = "/d" }\nmasters on m[2..3] { work_dir = "/d" }',
    "ensemble main and masters use the same state directory on m2: /d",
  ],
  "a directory that contains a default one": [
    'ensemble main on m[1..3] { dataDir = "/var/lib/mesos/zk" }',
    "the state directory /var/lib/mesos/zk of ensemble main is inside /var/lib/mesos of masters on m1, m2 and m3",
  ],
});
