// The content of a generated Ansible project, and how the next compile treats it.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ansibleOutput, type AnsibleParts } from "../../../../src/operations/deploy/ansible.ts";
import { compareOutput } from "../../../../src/compiler/emit/compare.ts";
import { readArchive } from "../../../../src/readers/hosts/stores/read-archive.ts";
import { treeOutput } from "../../../../src/compiler/emit/tree.ts";
import { writeOutput } from "../../../../src/compiler/emit/write.ts";
import type { NodeTree, Service } from "../../../../src/compiler/generate/tree.ts";
import { Secret } from "../../../../src/support/secret.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { nodeTree, treesOf } from "../../compiler/emit/trees.ts";

const version = "1.2.3";
const service = (name: string, switchedOff: readonly string[]): Service => ({ name, switchedOff }) as Service;

const node = (secret = "x"): NodeTree =>
  nodeTree(
    "m1",
    {
      "/etc/zk": { content: "zk\n", services: ["zookeeper"] },
      "/etc/both": { content: "both\n", services: ["zookeeper", "mesos-master"] },
      "/etc/off": { content: "off\n", services: ["mesos-slave"] },
      "/etc/secret": { content: new Secret(secret), mode: 0o600, services: ["mesos-master"] },
    },
    { services: [service("zookeeper", []), service("mesos-master", ["mesos-slave", "zookeeper"])] },
  );

const parts = (content: string): AnsibleParts => ({
  playbook: [{ kind: "file", path: "rollout.yml", mode: 0o644, content, secret: false }],
  scripts: () => new Map([["zookeeper", { text: "echo\n", words: "'' /etc/java.env 12", record: "{}" }]]),
  phases: () => [],
  preflight: () => new Secret("password"),
  previous: () => [],
});

/** The archive at the end of a service's script. */
function archiveOf(out: string, service: string): Buffer {
  const program = readFileSync(join(out, `m1/.services/${service}.sh`));
  const mark = "\nexit\n# The archive\n";
  return program.subarray(program.indexOf(mark.slice(1)) + mark.length - 1);
}

async function entriesOf(out: string, service: string) {
  const path = join(temporaryFolder(), "a.tar");
  writeFileSync(path, archiveOf(out, service));
  return await readArchive(path);
}

async function write(out: string, tree: NodeTree, text = "plays\n") {
  const { problems, result } = await writeOutput(ansibleOutput(treesOf(tree), parts(text)), out, { version });
  expect(problems).toEqual([]);
  return result;
}

test("only the owner can read requirements that contain a secret", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  expect(statSync(join(out, "m1/.services/preflight")).mode & 0o777).toBe(0o600);
});

test("has an archive for each service, with its files and those that disable other services", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  const filesOf = async (name: string) => [...((await entriesOf(out, name))?.entries("/etc") ?? new Map()).keys()];
  expect(await filesOf("zookeeper")).toEqual(["both", "zk"]);
  expect(await filesOf("mesos-master")).toEqual(["both", "off", "secret"]);
  expect(readFileSync(join(out, "m1/etc/zk"), "utf8")).toBe("zk\n");
});

test("has the values to compare with the host for each service", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  const digest = (service: string) => createHash("sha256").update(archiveOf(out, service)).digest("hex");
  expect(readFileSync(join(out, "m1/.services/gather"), "utf8")).toBe(
    `zookeeper ${digest("zookeeper")} '' /etc/java.env 12 mesos-master ${digest("mesos-master")}  mesos-slave off '' '' '' `,
  );
});

test("has a second digest for a service with a library, but not for a bundle", async () => {
  const out = join(temporaryFolder(), "out");
  const files = {
    "/etc/mesosc/lib/guard.sh": { content: "guard\n", services: ["zookeeper"] },
    "/etc/mesosc/lib/backup.sh": { content: "backup\n", services: [], bundle: "backup" },
  };
  const bundles = [{ name: "backup", settings: {}, onChange: { kind: "nothing" } }] as const;
  await write(out, nodeTree("m1", files, { services: [service("zookeeper", [])], bundles }));
  const digest = (unit: string) => createHash("sha256").update(archiveOf(out, unit)).digest("hex");
  const words = readFileSync(join(out, "m1/.services/gather"), "utf8");
  expect(words).toMatch(new RegExp(`^zookeeper ${digest("zookeeper")},\\d+:\\w{64} `));
  expect(words).toContain(` bundle@backup ${digest("bundle@backup")} `);
});

test("has the lines of all files for --diff, without secrets", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  const lines = (await entriesOf(out, "mesos-master"))?.read("/var/lib/mesosc/mesos-master.lines");
  expect(String(lines)).toBe("/etc/both: both\n/etc/off: off\n/etc/secret: (not shown)\n");
});

test("has a different archive for a different version, so that the service restarts", async () => {
  const out = join(temporaryFolder(), "out");
  const archive = () => archiveOf(out, "zookeeper");
  await write(out, { ...node(), releases: { zookeeper: "3.8.0" } });
  const before = archive();
  await write(out, { ...node(), releases: { zookeeper: "3.8.4" } });
  expect(archive().equals(before)).toBe(false);
  expect(archive().includes("release: 3.8.4\n")).toBe(true);
});

test("has the same archives in every output directory, also with secrets", async () => {
  const [one, other] = [join(temporaryFolder(), "out"), join(temporaryFolder(), "out")];
  await write(one, node());
  await write(other, node());
  const archive = (out: string) => archiveOf(out, "mesos-master");
  expect(archive(one).equals(archive(other))).toBe(true);
});

test("is unchanged by a second compile, and replaced by a changed one", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  expect(await write(out, node())).toMatchObject({ changed: false, written: 0 });
  await write(out, node(), "other plays\n");
  expect(readFileSync(join(out, "rollout.yml"), "utf8")).toBe("other plays\n");
});

test("keeps the playbook if only some nodes are written, and removes it for a different format", async () => {
  const out = join(temporaryFolder(), "out");
  await write(out, node());
  await writeOutput(treeOutput(treesOf(node("y"))), out, { version, nodes: new Set(["m2"]) });
  expect(existsSync(join(out, "rollout.yml"))).toBe(true);
  const differences: string[] = [];
  for await (const each of compareOutput(treeOutput(treesOf(node())), out, { version }))
    differences.push("path" in each ? `${each.change} ${each.path}` : each.message);
  expect(differences).toEqual([
    "remove m1/.services/zookeeper.sh",
    "remove m1/.services/mesos-master.sh",
    "remove m1/.services/records",
    "remove m1/.services/preflight",
    "remove m1/.services/gather",
    "remove rollout.yml",
  ]);
  await writeOutput(treeOutput(treesOf(node())), out, { version });
  expect(existsSync(join(out, "rollout.yml"))).toBe(false);
});

test("does not overwrite someone else's playbook", async () => {
  const out = join(temporaryFolder(), "out");
  await writeOutput(treeOutput(treesOf(node())), out, { version });
  writeFileSync(join(out, "rollout.yml"), "mine\n");
  const { problems } = await writeOutput(ansibleOutput(treesOf(node()), parts("plays\n")), out, { version });
  expect(problems.map(({ code }) => code)).toEqual(["output-foreign"]);
});
