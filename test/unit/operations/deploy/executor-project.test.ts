// The hosts and plays of a generated Ansible project.
import { expect, test } from "vitest";
import { contentOf } from "../../../../src/compiler/emit/output.ts";
import { ansibleFiles } from "../../../../src/operations/runtime-files.ts";
import { executorProject } from "../../../../src/operations/deploy/executor-project.ts";
import type { ExecutorPlan } from "../../../../src/operations/deploy/plan-file.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { Secret } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

function checkedCluster(text: string) {
  const { checked, diagnostics } = analysisOf({ "c.mesos": text });
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
  return checked;
}

/** The playbook's files by path. */
function playbookOf(text: string): Readonly<Record<string, string>> {
  const { playbook } = executorProject(checkedCluster(text), ansibleFiles());
  return Object.fromEntries(playbook.map(({ path, content }) => [path, String(content)]));
}

/** The project for a change. */
function projectFor(before: string, after: string) {
  const record = recordOf(checkedCluster(before));
  const analysis = analysisOf(after);
  const cluster = analysis.valid as CheckedCluster;
  return executorProject(cluster, ansibleFiles(), { record, plan: planChange(record, cluster, analysis) });
}

const cluster = `cluster c { versions { mesos = 1.8.0 } }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1
ensemble main on m*
masters on m* { port = 5055 }
agents on a1
framework marathon as my_batch on m1
framework marathon on m1 { http_port = 8081 }
`;

test("the inventory has each node's address, and both public and internal groups", () => {
  const { "inventory.yml": inventory = "" } = playbookOf(cluster);
  const [, own] = /mesosc_inventory: (c_\w{8})\n/.exec(inventory) ?? [];
  expect(inventory).toContain(`    "m2":
      ansible_host: "10.0.0.2"
      mesosc_inventory: ${own}
`);
  expect(inventory).toContain(`    mesos_slave:
      children:
        ${own}_mesos_slave:
`);
  expect(inventory).toContain(`    ${own}_mesos_slave:
      hosts:
        "a1":
`);
});

test("a secret is only in files that only their owner can read", () => {
  const text = cluster.replace("port = 5055", 'port = 5055  credentials = [{ principal: ops, secret: "opensesame" }]');
  const { playbook, scripts } = executorProject(checkedCluster(text), ansibleFiles());
  expect(playbook.filter(({ content }) => String(content).includes("opensesame"))).toEqual([]);
  expect(scripts("m1", () => "").get("mesos-master")?.text).toBeInstanceOf(Secret);
  expect(typeof scripts("m1", () => "").get("zookeeper")?.text).toBe("string");
});

test("the password of a keystore is a secret in the preflight script, and not in its messages", () => {
  const keystore =
    'sslQuorum = true  ssl.quorum.keyStore.location = "/k.jks"  ssl.quorum.keyStore.password = "opensesame"';
  const text = cluster.replace("main on m*", `main on m* { ${keystore}  ssl.quorum.trustStore.location = "/t.jks" }`);
  const { preflight } = executorProject(checkedCluster(text), ansibleFiles());
  const { content, secret } = contentOf({ content: preflight("m1") });
  const [messages, ...script] = content.split("\n");
  expect(secret).toBe(true);
  expect(messages).not.toContain("opensesame");
  expect(script.join("\n")).toContain("opensesame");
});

test("servers restart three times before they use only TLS between each other", async () => {
  const text = (more: string) => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ssl.quorum.keyStore.location = "/k"  ssl.quorum.trustStore.location = "/t"  ${more} }
`;
  const { phases: rounds } = projectFor(text(""), text("sslQuorum = true"));
  const settings = rounds("z2").map(({ tree }) => {
    const lines = tree.files.flatMap(({ path, content }) =>
      path.endsWith("/zoo.cfg") ? String(content).split("\n") : [],
    );
    return lines.filter((line) => /^(sslQuorum|portUnification)=/.test(line)).sort();
  });
  expect(settings).toEqual([
    ["portUnification=true", "sslQuorum=false"],
    ["portUnification=true", "sslQuorum=true"],
  ]);
});

test("three servers become five before they become seven", () => {
  const text = (count: number) =>
    `cluster c { os = debian12 }\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z*\n`;
  const { phases: rounds } = projectFor(text(3), text(7));
  const [round] = rounds("z1");
  const config = round?.tree.files.find(({ path }) => path.endsWith("/zoo.cfg"))?.content;
  expect(String(config).match(/^server\.\d/gm)).toEqual(["server.1", "server.2", "server.3", "server.4", "server.5"]);
  expect(["z1", "z5", "z6"].map((name) => rounds(name)[0]?.services)).toEqual([["zookeeper"], ["zookeeper"], []]);
});

test("the playbook has the steps of the plan, with the same texts", () => {
  const text = (count: number) =>
    `cluster c { os = debian12 }\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z*\n`;
  const record = recordOf(checkedCluster(text(3)));
  const analysis = analysisOf(text(5));
  const plan = planChange(record, analysis.valid as CheckedCluster, analysis);
  const { playbook } = executorProject(analysis.valid as CheckedCluster, ansibleFiles(), { record, plan });
  const planned = String(playbook.find(({ path }) => path === "plan.json")?.content);
  const names = (JSON.parse(planned) as { steps: { text: string }[] }).steps.map(({ text: name }) => name);
  const steps = printPlan(plan, "text").match(/(?<=^ +\d {2}).*$/gm);
  expect(names).toHaveLength(3);
  expect(names).toEqual(steps);
});

test("services are rolled out before the services that depend on them", () => {
  const { "plan.json": plan = "" } = playbookOf(cluster);
  const { groups } = JSON.parse(plan) as { readonly groups: readonly { readonly name: string }[] };
  expect(groups.map(({ name }) => name)).toEqual([
    "main zookeeper",
    "masters mesos-master",
    "agents mesos-slave",
    "marathon marathon",
    "my_batch marathon-my_batch",
  ]);
});

test.each([
  ["3.8.1", "z1.example"],
  ["3.8.2", "''"],
])("ZooKeeper %s, listening on all addresses, requires this name not to resolve to loopback: %s", (version, name) => {
  const text = `cluster c { os = debian12  versions { zookeeper = ${version} } }
node z[1..3] at z[1..3].example
ensemble main on z* { packaging = tarball }
`;
  const { scripts } = executorProject(checkedCluster(text), ansibleFiles());
  expect(scripts("z1", () => "").get("zookeeper")?.text).toContain(`\npeer_host=${name}\n`);
});

test("a restart of a group names the same services as a planned one", () => {
  const { playbook } = projectFor(cluster, cluster.replace("on m*\n", "on m* { maxClientCnxns = 9 }\n"));
  const file = String(playbook.find(({ path }) => path === "plan.json")?.content);
  const { steps, groups } = JSON.parse(file) as ExecutorPlan;
  expect(groups[0]?.interrupts).toMatch(/marathon \(it exits/);
  expect(steps[0]?.text).toContain(`; this interrupts ${groups[0]?.interrupts}`);
});
