// Timeouts and sizes that contradict each other.
import { testMarks, testMessages } from "../../../../helpers/findings.ts";

const versions = "cluster c { versions { marathon = 1.8.218 } }\n";
const marathon = "framework marathon on m[1..2]";

testMarks("limits-disagree", {
  "Marathon kills tasks whose images agents still pull": `${versions}
agents on a[1..2] { executor_registration_timeout = 10min }
                                                    ^^^^^ greater than task_launch_timeout (5 min)
framework marathon on m[1..2] { task_launch_timeout = 5min  task_launch_confirm_timeout = 10min }`,
  "the defaults match": `${versions}agents on a[1..2]\n${marathon}`,
  "values that match": `${versions}
ensemble main on m[1..3] { jute.maxbuffer = 4MB }
masters on m[1..3] { offer_timeout = 5min }
agents on a[1..2] { executor_registration_timeout = 10min }
framework marathon on m[1..2] { task_launch_timeout = 15min  task_launch_confirm_timeout = 15min }`,
});

const largeNodes = `${versions}ensemble main on m[1..3] { jute.maxbuffer = 16MB }\n`;

testMarks("limits-disagree", {
  "the buffer in the options of the JVM": `${largeNodes}${marathon} { jvm { options = ["-Djute.maxbuffer=0x1000000"] } }`,
  "the buffer in a variable": `${largeNodes}${marathon} { environment { JAVA_OPTS = "-Xmx1g -Djute.maxbuffer=16777216" } }`,
});

testMessages("limits-disagree", {
  "Chronos without the buffer of its ensemble": [
    `${largeNodes}framework chronos on m[1..2]`,
    "framework chronos can't read znodes as large as jute.maxbuffer of ensemble main allows (16777216 bytes)",
  ],
  "Marathon with a buffer size that isn't a number": [
    `${largeNodes}${marathon} { jvm { options = ["-Djute.maxbuffer=16M"] } }`,
    "framework marathon can't read znodes as large as jute.maxbuffer of ensemble main allows (16777216 bytes)",
  ],
  "a default of agents that is too high for Marathon": [
    `${versions}agents on a[1..2]\n${marathon} { task_launch_timeout = 30s }`,
    "executor_registration_timeout of agents (1 min) must not be greater than task_launch_timeout of framework marathon (30 s)",
  ],
  "a default of Marathon that is too high for the ensemble": [
    `${versions.replace("1.8.218", "1.3.14")}ensemble main on m[1..3] { jute.maxbuffer = 512KB }\n${marathon}`,
    "zk_max_node_size of framework marathon (1024000 bytes) must not be greater than jute.maxbuffer of ensemble main (524288 bytes)",
  ],
  "a default of Marathon that is too high for the masters": [
    `${versions}masters on m[1..3] { offer_timeout = 500ms }\n${marathon}`,
    "offer_matching_timeout of framework marathon (3 s) must not be greater than offer_timeout of masters (500 ms)",
  ],
  "two options of Marathon": [
    `${versions}${marathon} { failover_timeout = 5s }`,
    "failover_timeout of framework marathon (5 s) must be greater than zk_session_timeout (10 s)",
  ],
});
