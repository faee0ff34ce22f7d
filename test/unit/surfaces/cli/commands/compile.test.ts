import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { currentCluster, invalidCluster, validCluster, clusterWithWarning } from "../cluster-files.ts";

const compile = ["compile", "c.mesos", "-o", "out"];

test("nodes with the same number of files share a line, followed by a total", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  const { exitCode, results } = await mesosc(compile, { folder });
  expect(exitCode).toBe(0);
  expect(results).toMatch(
    /^m\[1\.\.3\] +(\d+) files each +\(\1 written\)\n3 nodes +\d+ files +\(\d+ written\) in .*out\n$/,
  );
  expect(readFileSync(join(folder, "out/m1/etc/mesos-master/quorum"), "utf8")).toBe("2\n");
});

test("a second compile changes nothing", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  await mesosc(compile, { folder });
  expect((await mesosc(compile, { folder })).results).toMatch(/^m\[1\.\.3\] +(\d+) files each +\(\1 unchanged\)$/m);
});

test("nothing is written if there is an error", async () => {
  const folder = temporaryFolder({ "c.mesos": invalidCluster });
  const { exitCode, results, messages } = await mesosc(compile, { folder });
  expect({ exitCode, results }).toEqual({ exitCode: 1, results: "" });
  expect(messages).toMatch(/^error\[quorum-wrong\][^]*\n1 error\nnothing was written\n$/);
  expect(existsSync(join(folder, "out"))).toBe(false);
});

test("a warning does not prevent writing", async () => {
  const folder = temporaryFolder({ "c.mesos": clusterWithWarning });
  const { exitCode, messages } = await mesosc(compile, { folder });
  expect(exitCode).toBe(0);
  expect(messages).toMatch(/^warning\[unused-declaration\]/);
});

test("--check writes nothing and exits with 1 if anything would change", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  expect(await mesosc([...compile, "--check"], { folder })).toMatchObject({ exitCode: 1 });
  expect(existsSync(join(folder, "out"))).toBe(false);
  await mesosc(compile, { folder });
  expect(await mesosc([...compile, "--check"], { folder })).toMatchObject({ exitCode: 0, results: "" });
  writeCluster(
    join(folder, "c.mesos"),
    validCluster.replace("masters on m[1..3]", "masters on m[1..3] { offer_timeout = 2min }"),
  );
  const { exitCode, results } = await mesosc([...compile, "--check"], { folder });
  expect(exitCode).toBe(1);
  expect(results).toMatch(/^\+2mins$/m);
});

test("--node writes only the selected nodes", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  await mesosc([...compile, "--node", "m[1..2]"], { folder });
  expect(["m1", "m2", "m3"].map((node) => existsSync(join(folder, "out", node)))).toEqual([true, true, false]);
});

test("--format tar writes one archive per node", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  expect((await mesosc([...compile, "--format", "tar"], { folder })).exitCode).toBe(0);
  expect(existsSync(join(folder, "out/m1.tar"))).toBe(true);
});

test("a directory with unrelated files is rejected without --force", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster, "out/diary.txt": "" });
  const { exitCode, messages } = await mesosc(compile, { folder });
  expect(exitCode).toBe(2);
  expect(messages).toMatch(/^error\[output-not-ours\]: [^]*--force/m);
  expect((await mesosc([...compile, "--force"], { folder })).exitCode).toBe(0);
});

test("a changed member ID is detected from the manifest in the output directory", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  await mesosc(compile, { folder });
  writeCluster(
    join(folder, "c.mesos"),
    validCluster.replace("ensemble main on m[1..3]", "ensemble main on m3, m2, m1"),
  );
  const { exitCode, messages } = await mesosc(compile, { folder });
  expect(exitCode).toBe(1);
  expect(messages).toContain("error[myid-changed]");
});

test("a change that running services would reject is written only once a comment allows it", async () => {
  const agents = "node a1 at 10.0.1.1\nagents on a1";
  const folder = temporaryFolder({ "c.mesos": `${validCluster}${agents}\n` });
  await mesosc(compile, { folder });
  writeCluster(join(folder, "c.mesos"), `${validCluster}${agents} { port = 5052 }\n`);
  for (const check of [["--check"], []]) {
    const { exitCode, messages } = await mesosc([...compile, ...check], { folder });
    expect(exitCode).toBe(1);
    expect(messages).toContain("error[identity-changed]");
  }
  expect((await mesosc([...compile, "--check"], { folder })).results).toContain("5052");
  const allowed = `${validCluster}${agents} { port = 5052 } # mesosc: allow identity-changed drained\n`;
  writeCluster(join(folder, "c.mesos"), allowed);
  expect(await mesosc(compile, { folder })).toMatchObject({ exitCode: 0 });
});

test("an empty directory name does not mean the current directory", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  expect(await mesosc(["compile", "c.mesos", "-o", ""], { folder })).toMatchObject({
    exitCode: 2,
    messages: "mesosc: -o: missing directory\n  use -o out/\n",
  });
});

test("without -o, the output is next to the cluster file, where plan reads it", async () => {
  const folder = temporaryFolder({ "prod/c.mesos": validCluster });
  expect((await mesosc(["compile", "prod/c.mesos"], { folder })).exitCode).toBe(0);
  expect(existsSync(join(folder, "prod/out/m1"))).toBe(true);
});

test("only an explicit format removes the playbook", async () => {
  const folder = temporaryFolder({ "c.mesos": currentCluster });
  await mesosc([...compile, "--format", "ansible"], { folder });
  expect((await mesosc(compile, { folder })).messages).toBe("");
  expect((await mesosc([...compile, "--format", "tree"], { folder })).messages).toBe(
    "removed the playbook; to write it again, compile with --format ansible\n",
  );
  expect((await mesosc(compile, { folder })).messages).toBe("");
});

test("a cluster without roles compiles, with a note about what to declare", async () => {
  const folder = temporaryFolder({ "c.mesos": "cluster zk { os = ubuntu24.04 }" });
  const { exitCode, messages } = await mesosc(compile, { folder });
  expect(exitCode).toBe(0);
  expect(messages).toContain("declare nodes and a role");
});
