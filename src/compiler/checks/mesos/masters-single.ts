// masters-single: a cluster with a single master.
import { declareCheck } from "../check.ts";
import { addNodes, offer } from "../resize.ts";
import { selectorSpan } from "../../model/spans.ts";

export default declareCheck({
  code: "masters-single",
  severity: "warning",
  isExact: true,
  existingFiles: {
    about: "members",
    needs: ["all masters"],
    severity: "information",
    help: "use three masters with a quorum of 2 to tolerate one failure",
    example: {
      "compose.yaml":
        "services:\n  zk:\n    image: zookeeper:3.9\n  master:\n    image: mesosphere/mesos-master:1.7.1\n    command: --zk=zk://zk:2181/mesos --quorum=1 --work_dir=/data",
    },
  },
  title: "single master",
  why: `While the only master is down or restarting, running tasks continue, but no new ones start: frameworks get no offers, and tasks of failed agents are not restarted elsewhere. The list of agents is on a single disk. This is fine for testing. If you need to maintain the cluster while it runs, use three masters.`,
  bad: `
masters on m1
           ^^ 1 master tolerates no failures`,
  good: ["m1", "m[1..3]"],
  *run(cluster) {
    const [only, second] = cluster.masters?.members ?? [];
    if (only === undefined || second !== undefined) return;
    yield {
      span: selectorSpan(only.role),
      message: `${only.node.name} is the only master: while it is down, no tasks are scheduled`,
      label: "1 master tolerates no failures",
      help: "use three masters to tolerate one failure; mesosc sets the quorum",
      ...offer(addNodes(only.role, 2, cluster)),
    };
  },
});
