// cluster-overlap: a cluster with the name, a host or a ZooKeeper path of the cluster that it amends.
import { declare, fromWords } from "../../diagnostics/code.ts";

export default declare({
  code: "cluster-overlap",
  severity: "error",
  title: "overlap with the base cluster",
  why: `A cluster that amends another one inherits everything that it doesn't change. With the same name, it can take over the other cluster's output directory and state file. With the same hosts, its rollout targets the other cluster's services. With the same path in the same ZooKeeper ensemble, its masters and frameworks join the other cluster's leader elections.`,
  bad: {
    "cluster.mesos": `
include "prod.mesos"
amend cluster staging
      ^^^^^^^^^^^^^^^ inherited from prod.mesos`,
    "prod.mesos": `
cluster prod { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*`,
  },
  good: ["cluster staging", "cluster staging\namend node zk[1..3] at 10.1.0.[1..3]"],
  complete: true,
  ...fromWords,
});
