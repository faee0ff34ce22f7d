// framework-single: a framework without a standby instance.
import { declareCheck } from "../check.ts";
import { addNodes, offer, whereToAdd } from "../resize.ts";
import { selectorSpan } from "../../model/spans.ts";
import { zkUses } from "../../model/clients/zk-uses.ts";

export default declareCheck({
  code: "framework-single",
  severity: "information",
  isExact: true,
  // The files of one instance don't show that there is no other.
  existingFiles: false,
  title: "framework without a standby",
  why: `A second instance with the same ZooKeeper path waits as a standby. It forwards requests to the leader and takes over if the leader fails, without affecting tasks. With a single instance, running tasks also survive a failure, as long as \`failover_timeout\` (usually a week) has not passed. But until the instance is back, nothing is started, scaled or restarted, and the API is unavailable.

mesosc does not report this for a cluster with a single master, which is most likely a test cluster.`,
  bad: `
cluster c { os = centos7 }
framework chronos on m1 { http_port = 4400  zk_path = "/chronos" }
                     ^^ no standby`,
  good: ["m1", "m[1..2]"],
  *run(cluster) {
    const { frameworks, masters } = cluster;
    if ((masters?.members.length ?? 0) < 2) return;
    for (const framework of frameworks) {
      const [only, second] = framework.members;
      if (only === undefined || second !== undefined) continue;
      // Frameworks without state in ZooKeeper don't elect a leader, so a second instance would not be a standby.
      if (!zkUses(framework).some(({ purpose }) => purpose === "state")) continue;
      yield {
        span: selectorSpan(framework),
        message: `framework ${framework.name} runs only on ${only.node.name}: if that node is down, no other instance takes over`,
        label: "no standby",
        help: `add a second node ${whereToAdd(framework)} as a standby`,
        ...offer(addNodes(framework, 1, cluster)),
      };
    }
  },
});
