// The cluster that `mesosc init` creates starts on hosts with current control groups.
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { closeLabs, openLab } from "./boot/lab.ts";
import { leadingMaster, untilRegistered } from "./boot/mesos.ts";
import { makeNodes } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { compiledTrees } from "./boot/trees.ts";
import { installZooKeeperTarball } from "./boot/zookeeper-tarball.ts";
import { bundleSimulators, installSimulators } from "../integration/simulators/install.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";

afterAll(closeLabs);

it.skipIf(lacks(...bootedHosts, "java", "zookeeper", "nft"))(
  "the cluster of `mesosc init` starts where only cgroup v2 is mounted",
  async () => {
    const lab = await openLab("10.77.0.254");
    const { results } = await mesosc(["init", "--nodes", "10.77.0.[1..2]", "--clients", "10.77.0.254"]);
    const trees = await compiledTrees(lab, results);
    const addresses = { master1: "10.77.0.1", agent1: "10.77.0.2" };
    const version = /^ +version += (\S+)/m.exec(results)?.[1] ?? "";
    installZooKeeperTarball(join(trees.folder, "master1"), `/opt/apache-zookeeper-${version}-bin`);
    const bundles = await bundleSimulators();
    for (const name of Object.keys(addresses)) {
      installSimulators(bundles, {
        tree: join(trees.folder, name),
        root: "",
        versions: { mesos: "1.11.0", marathon: "1.11.24", chronos: "2.4.0" },
        packaging: { mesos: "aventer", marathon: "tarball", chronos: "mesosphere" },
      });
    }
    const nodes = await makeNodes(lab, trees, addresses);
    await Promise.all(Object.values(nodes).map((node) => node.boot()));
    expect(await outputOf(nodes.agent1, "stat", "--file-system", "--format=%T", "/sys/fs/cgroup")).toBe("cgroup2fs");
    const leader = await leadingMaster(lab, [nodes.master1]);
    await untilRegistered(lab, leader, { agents: [addresses.agent1], frameworks: [] });
  },
);
