// The playbook doesn't touch the hosts and services of other clusters, whatever inventories it is given.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash, type Session } from "../helpers/console.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { startE2eCluster, prepareE2eSuite } from "./boot/e2e-cluster.ts";
import { openLab } from "./boot/lab.ts";
import type { Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { blankTrees } from "./boot/trees.ts";
import { writeCluster } from "../helpers/folder.ts";

const addresses = { old1: "10.78.0.1", lab1: "10.78.0.2" };

const cluster = (
  name: string,
  ...nodes: readonly (keyof typeof addresses)[]
): string => `cluster ${name} { os = debian12  firewall = none }
${nodes.map((node) => `node ${node} at ${addresses[node]}`).join("\n")}
# mesosc: allow ensemble-${nodes.length === 1 ? "single" : "even"} it is a test
ensemble main on ${nodes.join(", ")} { forceSnapshotSync = true  tickTime = 500  jvm { heap = 128MB } }
`;

/** An inventory of all hosts of a company, with one of them listed twice. */
const company = `[all]
old1 ansible_host=${addresses.old1}
server1 ansible_host=${addresses.old1}
lab1 ansible_host=${addresses.lab1}
[zookeeper]
old1
server1
`;

const withDowntime = "-e mesosc_allow_downtime=true";

describe.skipIf(lacks(...rollouts))("the playbook", () => {
  const folder = prepareE2eSuite();
  let nodes: Readonly<Record<keyof typeof addresses, Node>>;
  let session: Session;

  function rollOut(name: string, text: string, options = ""): Promise<string> {
    writeCluster(join(folder, `${name}.mesos`), text);
    return runInBash(
      `mesosc compile ${name}.mesos -o out-${name}/ --format ansible && ansible-playbook -i out-${name}/inventory.yml ${options} out-${name}/rollout.yml`,
      session,
    );
  }

  /** The main process of a node's server, and its files. */
  function stateOf(node: Node): Promise<string> {
    const files = "find /etc/zookeeper /etc/systemd /var/lib/mesosc /var/lib/zookeeper/myid | sort | xargs md5sum 2>&1";
    return outputOf(node, "sh", "-c", `systemctl show -P MainPID zookeeper; ${files}`);
  }

  beforeAll(async () => {
    const lab = await openLab("10.78.0.254");
    const e2e = await startE2eCluster(folder, lab, blankTrees(lab, Object.keys(addresses)), addresses);
    ({ nodes, session } = e2e);
  });

  it("gives each cluster its own files if a company-wide playbook imports both", async () => {
    const play = (name: string) => `- ansible.builtin.import_playbook: out-${name}/rollout.yml\n`;
    writeFileSync(join(folder, "site.yml"), play("old") + play("lab"));
    writeCluster(join(folder, "old.mesos"), cluster("old", "old1"));
    writeCluster(join(folder, "lab.mesos"), cluster("lab", "lab1").replace("tickTime = 500", "tickTime = 800"));
    const compile = "for name in old lab; do mesosc compile $name.mesos -o out-$name/ --format ansible || exit; done";
    const playbook = "ansible-playbook -i out-old/inventory.yml -i out-lab/inventory.yml site.yml";
    expect(await runInBash(`${compile}; ${playbook} --check && ${playbook}`, session)).not.toMatch(/failed=[1-9]/);
    const tick = (node: Node) => outputOf(node, "grep", "tickTime", "/etc/zookeeper/conf/zoo.cfg");
    expect(await Promise.all([nodes.old1, nodes.lab1].map(tick))).toEqual(["tickTime=500", "tickTime=800"]);
    // The services are now running, and have owners.
    writeCluster(join(folder, "lab.mesos"), cluster("lab", "lab1").replace("tickTime = 500", "tickTime = 700"));
    const before = await stateOf(nodes.old1);
    expect(await runInBash(`${compile}; ${playbook} ${withDowntime}`, session)).not.toMatch(/failed=[1-9]/);
    expect(await tick(nodes.lab1)).toBe("tickTime=700");
    expect(await stateOf(nodes.old1)).toBe(before);
  });

  it("touches only the hosts of its own inventory, even if others are given", async () => {
    writeFileSync(join(folder, "company.ini"), company);
    const before = await stateOf(nodes.old1);
    const output = await rollOut(
      "lab",
      cluster("lab", "lab1"),
      `-i company.ini -i out-old/inventory.yml ${withDowntime}`,
    );
    expect(output).toMatch(/^lab1 .* changed=[1-9].* failed=0/m);
    expect(output).not.toMatch(/^(old1|server1) /m);
    expect(await stateOf(nodes.old1)).toBe(before);
  });

  it("stops before it changes anything if another cluster owns the service", async () => {
    const before = await stateOf(nodes.old1);
    const output = await rollOut("lab", cluster("lab", "lab1", "old1"));
    expect(output).toContain("zookeeper on old1 belongs to cluster old, and cluster lab needs it too");
    expect(output).toContain("-e mesosc_adopt=old1");
    expect(output).not.toMatch(/changed=[1-9]/);
    expect(await stateOf(nodes.old1)).toBe(before);
  });

  it("recognizes its own hosts, wherever its files are", async () => {
    mkdirSync(join(folder, "elsewhere"));
    expect(await rollOut("elsewhere/old", cluster("old", "old1")).catch(String)).toMatch(/changed=0.*failed=0/);
  });

  it("identifies services without an owner by the hosts that their last rollout stored", async () => {
    // The state left by a mesosc version that stores no owners.
    const forget = `cd /var/lib/mesosc && rm -f machines-* *.owner *.facts && echo "$1" >machines`;
    for (const [name, node] of Object.entries(nodes))
      await node.run("sh", "-c", forget, "sh", `${name} ${node.address}`);
    const before = await stateOf(nodes.old1);
    expect(await rollOut("lab", cluster("lab", "lab1", "old1"))).toMatch(/zookeeper on \w+ belongs to another cluster/);
    expect(await stateOf(nodes.old1)).toBe(before);
    const output = await rollOut("lab", cluster("lab", "lab1"));
    expect(output).toMatch(/^lab1 .* failed=0/m);
    expect(await outputOf(nodes.lab1, "cat", "/var/lib/mesosc/zookeeper.owner")).toMatch(/^lab \w{8}$/);
    expect(await outputOf(nodes.lab1, "ls", "/var/lib/mesosc")).not.toMatch(/^machines$/m);
  });
});
