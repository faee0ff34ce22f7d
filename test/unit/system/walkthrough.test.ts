// The walkthrough's cluster compiles to the golden files.
import { createHash } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { dump } from "js-yaml";
import { expect, test } from "vitest";
import { check, compile, snapshot } from "../../../src/surfaces/library/api.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";
import { expectGolden } from "../../helpers/golden.ts";
import { shellIn } from "../../helpers/manual.ts";

const folder = fileURLToPath(new URL("../../../fixtures/walkthrough", import.meta.url));
const text = readFileSync(`${folder}/cluster.mesos`, "utf8");

/** The files of a compiled cluster file. */
async function compiled(clusterFile: string, expected = 0): Promise<Record<string, string>> {
  const out = temporaryFolder();
  const result = await compile({ source: { text: clusterFile } });
  expect(result.diagnostics.filter(({ severity }) => severity === "error")).toHaveLength(expected);
  await result.write(out);
  return contentsOf(out);
}

interface ListedFile {
  readonly path: string;
  readonly mode?: string;
  readonly sha256?: string;
  readonly target?: string;
  readonly owner: string;
  readonly group: string;
  readonly services: readonly string[];
  readonly origin: readonly string[];
}

type ListedNodes = Readonly<Record<string, { readonly files: readonly ListedFile[] }>>;

/** Compiles the walkthrough into `out`, and removes the manifest, whose digests can't be reviewed. */
async function compileInto(out: string): Promise<ListedNodes> {
  const result = await compile({ source: { file: "cluster.mesos" }, folder });
  await result.write(out);
  const { nodes } = JSON.parse(readFileSync(`${out}/mesosc.json`, "utf8")) as { nodes: ListedNodes };
  rmSync(`${out}/mesosc.json`);
  return nodes;
}

test("the files match the snapshot", async () => {
  expectGolden("walkthrough/cluster.snap", await snapshot({ source: { file: "cluster.mesos" }, folder }));
});

test("the manifest has each file with its mode and digest, and each link with its target", async () => {
  const out = temporaryFolder();
  const listed: Record<string, string> = {};
  for (const [node, { files }] of Object.entries(await compileInto(out))) {
    for (const { path, mode = "", sha256 = "", target } of files)
      listed[node + path] = target === undefined ? `${mode} ${sha256}` : `-> ${target}`;
  }
  const digest = (text: string): string => createHash("sha256").update(text).digest("hex");
  const written = Object.entries(contentsOf(out)).map(([path, content]) => [
    path,
    content.replace(/(?<=^0\d+ ).*/s, digest),
  ]);
  expect(listed).toEqual(Object.fromEntries(written));
});

test.each(["master1", "slave1"])("the manifest describes the services and files of %s", async (node) => {
  const { files = [], ...facts } = (await compileInto(temporaryFolder()))[node] ?? {};
  const rows = files.map(({ path, owner, group, services, origin }) => [
    path,
    `${owner}:${group} for ${services.join(", ")}, from [${origin.join("; ")}]`,
  ]);
  const yaml = dump({ ...facts, files: Object.fromEntries(rows) as unknown }, { flowLevel: 3, lineWidth: -1 });
  // The digests change with every template.
  expectGolden(`walkthrough/manifest/${node}.txt`, yaml.replaceAll(/(?<=files: )[\da-f]{32}\w*/g, "DIGEST"));
});

test("a master has the configuration and services of its daemons", async () => {
  const out = await compiled(text);
  const at = (path: string): string | undefined => out[`master1/${path}`]?.replace(/^0644 /, "");
  expect(at("etc/zookeeper/conf/zoo.cfg")?.match(/^server\..*$/gm)).toEqual([
    "server.1=192.0.2.51:2888:3888",
    "server.2=192.0.2.52:2888:3888",
    "server.3=192.0.2.53:2888:3888",
  ]);
  expect(at("etc/zookeeper/conf/myid")).toBe("1\n");
  expect(out["master1/var/lib/zookeeper/myid"]).toBe("-> /etc/zookeeper/conf/myid");
  expect(at("etc/mesos/zk")).toBe("zk://192.0.2.51:2181,192.0.2.52:2181,192.0.2.53:2181/mesos\n");
  expect(at("etc/mesos-master/quorum")).toBe("2\n");
  expect(at("etc/mesos-master/ip")).toBe("192.0.2.51\n");
  expect(at("etc/mesos-master/hostname")).toBe("192.0.2.51\n");
  expect(at("etc/marathon/conf/zk")).toMatch(/:2181\/marathon\n$/);
  expect(at("etc/chronos/conf/http_port")).toBe("4400\n");
  for (const job of ["zookeeper", "mesos-master", "marathon", "chronos"]) {
    expect(at(`etc/init/${job}.conf`)).toContain("start on stopped rc RUNLEVEL=[2345]");
  }
});

test("the only master file on an agent is the job that disables the packaged master", async () => {
  const out = await compiled(text);
  const paths = Object.keys(out).filter((path) => path.startsWith("slave1/"));
  expect(paths.filter((path) => /master|marathon|chronos|zookeeper/.test(path))).toEqual([
    "slave1/etc/init/mesos-master.conf",
  ]);
  expect(out["slave1/etc/init/mesos-master.conf"]).not.toMatch(/^start on/m);
  expect(out["slave1/etc/mesos-slave/hostname"]).toBe("0644 slave1\n");
});

test("services follow the operating system and the init system", async () => {
  const debian = Object.keys(await compiled(text.replace("os = centos6", "os = debian12")));
  expect(debian).toContain("master1/etc/systemd/system/mesos-master.service");
  expect(debian.filter((path) => path.includes("/etc/init"))).toEqual([]);
  const sysv = await compiled(text.replace("os = centos6", "os = centos6  init = sysv"));
  expect(sysv["slave1/etc/rc.d/init.d/mesos-slave"]).toMatch(/^0755 #!\/bin\/sh\n/);
  expect(sysv["slave1/etc/rc.d/rc3.d/S80mesos-slave"]).toBe("-> ../init.d/mesos-slave");
});

test("the cluster's diagnostics are only information", async () => {
  const { diagnostics } = await check({ source: { text }, folder: temporaryFolder() });
  expect(diagnostics.filter(({ severity }) => severity !== "information")).toEqual([]);
});

test("the walkthrough prints the notices and the derived values, and its suggestions work", async () => {
  const out = `${temporaryFolder()}/out`;
  const shell = shellIn({ folder: `${folder}/../..` });
  const { exit, output } = await shell(`node scripts/walkthrough.ts ${out}`);
  expect(exit).toBe(0);
  expectGolden("walkthrough/output.txt", output.replaceAll(out, "out"));
  const [, file = "", command = ""] = /^Open: (.*)\nTry: (.*)/m.exec(output) ?? [];
  expect(readFileSync(file, "utf8")).toContain("server.3=");
  expect(await shell(command)).toMatchObject({ exit: 0, output: expect.stringContaining("the address of master3") });
});
