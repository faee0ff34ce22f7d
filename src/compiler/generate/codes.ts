// The diagnostics about generated files.
import { declareError, fromWords, type Words } from "../diagnostics/code.ts";

export const fileClash = declareError<Words>({
  code: "file-clash",
  title: "conflicting files on a node",
  why: `Some files are read by more than one daemon. For example, the Chronos package reads both the masters' ZooKeeper URL and its own ZooKeeper servers from /etc/mesos/zk, as the Mesos package does. If the two differ, one of the daemons would silently join the wrong ensemble. Also passing the servers as options does not help, because versions before 2016 then refuse to start.

A setting can also cause two paths to conflict. For example, \`dataDir = "/etc/mesos-master/quorum"\` needs a directory where the Mesos package expects a file.`,
  bad: `
cluster c { os = centos7 }
node m[1..3] at 10.0.0.[1..3]
node z[1..3] at 10.0.1.[1..3]
ensemble main  on m[1..3]
ensemble other on z[1..3]
masters on m[1..3] { zk = main/mesos }
framework chronos on m[1..2] { zk = other/chronos }
                                    ^^^^^^^^^^^^^ differs from /etc/mesos/zk`,
  good: "cluster c { os = centos7 }\nframework chronos on m[1..2] { zk = main/chronos }",
  ...fromWords,
});
