// The inputs of `mesosc import`. It rejects unreadable ones without writing anything.
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, truncateSync } from "node:fs";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { expect, test } from "vitest";
import { contentsOf, temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";

const unit = "[Service]\nExecStart=/usr/sbin/mesos-master --quorum=1 --ip=10.0.0.1 --zk=zk://10.0.0.9:2181/mesos\n";
const master: Readonly<Record<string, string>> = {
  "etc/os-release": "ID=debian\nVERSION_ID=12\n",
  "etc/systemd/system/mesos-master.service": unit,
  "etc/systemd/system/multi-user.target.wants/mesos-master.service": unit,
};

const below = (folder: string, files: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

async function archiveOf(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const archive = pack();
  for (const [name, text] of Object.entries(files)) archive.entry({ name }, text);
  archive.finalize();
  return buffer(archive);
}

const importing = (folder: string, ...paths: readonly string[]) =>
  mesosc(["import", ...paths, "-o", "new/c.mesos"], { folder });

test("a node's own tree, a directory of nodes, and archives give the same cluster", async () => {
  const archive = await archiveOf(below("./m1", master));
  const folder = temporaryFolder({
    ...below("tree/m1", master),
    ...below("wrapped/m1/rootfs", master),
    "tar/m1.tar": archive,
    "tgz/m1.tgz": gzipSync(archive),
    "gz/m1.tar.gz": gzipSync(archive),
  });
  // A directory of nodes that is a mount point contains this empty directory.
  mkdirSync(join(folder, "tree/lost+found"));
  const { results } = await mesosc(["import", "tree/m1"], { folder });
  expect(results).toContain("masters on m1");
  for (const path of ["tree", "wrapped", "tar", "tgz", "gz", "tar/m1.tar"])
    expect((await mesosc(["import", path], { folder })).results, path).toBe(results);
});

test("a file that tar packed twice is read", async () => {
  const archive = pack();
  for (const [name, text] of Object.entries(master)) archive.entry({ name }, text);
  for (const name of Object.keys(master)) archive.entry({ name, type: "link", linkname: name });
  archive.finalize();
  const folder = temporaryFolder({ "m1.tar": await buffer(archive) });
  expect((await importing(folder, "m1.tar")).messages).toContain("Mesos master on 1");
});

test("paths in an archive can't escape from it", async () => {
  const folder = temporaryFolder({ "m1.tar": await archiveOf(below("../../..", master)) });
  expect((await importing(folder, "m1.tar")).messages).toContain("Mesos master on 1");
  expect(Object.keys(contentsOf(folder))).toEqual(["m1.tar", "new/c.mesos", "new/out.deployed"]);
});

test.each([
  ["missing", "missing does not exist"],
  ["empty", "empty contains no nodes"],
  ["notes.txt", "notes.txt is not a tar archive, or a configuration of ZooKeeper or Mesos"],
  ["garbage", "garbage/m1.tar is not a tar archive, or it is incomplete"],
  ["cut", "cut/m1.tgz is not a tar archive, or it is incomplete"],
  ["packed", "packed/m1.tar.xz is not a tar archive"],
  ["failed", "failed/m2.tar is empty"],
  ["half", "found no supported daemon on 1 node"],
  ["tree again", "node m1 appears twice: tree/m1 and again/m1.tar"],
])("%s", async (paths, message) => {
  const archive = await archiveOf(master);
  const folder = temporaryFolder({
    ...below("tree/m1", master),
    "again/m1.tar": archive,
    "notes.txt": "m1",
    "garbage/m1.tar": "x".repeat(3000),
    "cut/m1.tgz": gzipSync(archive).subarray(0, 100),
    "packed/m1.tar.xz": "",
    "failed/m2.tar": "",
    ...below("failed/m1", master),
    "half/m1/etc/hosts": "",
  });
  mkdirSync(join(folder, "empty"));
  const { exitCode, messages } = await importing(folder, ...paths.split(" "));
  expect(messages).toContain(`mesosc: ${message}\n`);
  expect(exitCode).toBe(2);
  expect(existsSync(join(folder, "new"))).toBe(false);
});

test("a second import replaces the state file for the same hosts, but not for different ones", async () => {
  const folder = temporaryFolder({ ...below("one/m1", master), ...below("other/n1", master) });
  const importTo = (path: string, file: string) => mesosc(["import", path, "-o", `new/${file}.mesos`], { folder });
  expect((await importTo("one", "a")).messages).toContain("wrote new/out.deployed");
  expect((await importTo("one", "b")).messages).toContain("wrote new/out.deployed");
  const before = contentsOf(folder)["new/out.deployed"];
  expect((await importTo("other", "c")).messages).toMatch(/^wrote new\/c\.deployed: .* `mesosc plan --from new\/c`$/m);
  expect(contentsOf(folder)["new/out.deployed"]).toBe(before);
  const { messages, results } = await mesosc(["plan", "new/c.mesos", "--from", "new/c"], { folder });
  expect(`${messages}${results}`).toMatch(/^n1 +mesos-master/m);
});

test("passwords become secrets, even in a world-readable unit", async () => {
  const path = "m1/etc/systemd/system/mesos-master.service";
  const folder = temporaryFolder({ ...below("m1", master), [path]: `${unit}Environment=DB_PASSWORD=hidden\n` });
  const { messages } = await importing(folder, "m1");
  const { "new/c.mesos": text, "new/out.deployed": saved } = contentsOf(folder);
  expect(text).toContain('DB_PASSWORD = secret("file:secrets/');
  expect(`${String(text)}${String(saved)}${messages}`).not.toContain("hidden");
});

test("binary files are not options", async () => {
  const folder = temporaryFolder({
    "m1/etc/mesos/zk": "zk://10.0.0.9:2181/mesos",
    "m1/etc/mesos-master/hostname": Buffer.from([0, 255, 64]),
  });
  const { exitCode, results, messages } = await mesosc(["import", "m1"], { folder });
  expect(messages).toContain("m1  /etc/mesos-master/hostname: the value isn't valid text");
  expect(results).not.toContain("hostname");
  expect(exitCode).toBe(1);
});

test("files that mesosc replaces are listed", async () => {
  const folder = temporaryFolder({
    "m1/etc/systemd/system/multi-user.target.wants/zookeeper.service": "",
    "m1/etc/zookeeper/conf/zoo.cfg": "dataDir=/var/lib/zookeeper\nclientPort=2181\n",
    "m1/etc/zookeeper/conf/log4j.properties": "log4j.rootLogger=INFO, CONSOLE\n",
  });
  const { messages } = await mesosc(["import", "m1"], { folder });
  expect(messages).toContain("m1  /etc/zookeeper/conf/log4j.properties: mesosc generates its own copy of this file");
});

test("settings that have no effect in zoo.cfg stay ineffective", async () => {
  const folder = temporaryFolder({
    "m1/etc/systemd/system/multi-user.target.wants/zookeeper.service": "",
    "m1/etc/zookeeper/conf/zoo.cfg": "dataDir=/var/lib/zookeeper\nclientPort=2181\njute.maxbuffer=4194304\n",
  });
  const { results, messages } = await mesosc(["import", "m1"], { folder });
  expect(results).not.toContain("jute.maxbuffer");
  expect(messages).toContain("m1  /etc/zookeeper/conf/zoo.cfg:3: ZooKeeper doesn't receive jute.maxbuffer");
});

test("a zoo.cfg without settings raises a question, and disables nothing", async () => {
  const folder = temporaryFolder({
    "m1/etc/systemd/system/multi-user.target.wants/zookeeper.service": "",
    "m1/etc/zookeeper/conf/zoo.cfg": "# empty\n",
  });
  const { results } = await mesosc(["import", "m1"], { folder });
  expect(results).toContain("# TODO: What does /etc/zookeeper/conf/zoo.cfg contain?");
  expect(results).not.toContain("clientPort");
});

test.each([
  ["has no nodes", { "nodes/z1/notes.txt": "ZooKeeper runs here.\n" }],
  ["has no daemon", { "nodes/z1/etc/hostname": "z1\n" }],
])("a directory that %s gets a pointer to the collector", async (_, files) => {
  const { exitCode, messages } = await mesosc(["import", "nodes"], { folder: temporaryFolder(files) });
  expect(messages).toContain("`mesosc import --collector` prints the script");
  expect(exitCode).toBe(2);
});

test.each([
  ["prod.mesos", "prod"],
  ["staging/cluster.mesos", "staging"],
  ["cluster.mesos", "imported"],
])("a cluster that is written to %s is named %s", async (file, name) => {
  const folder = temporaryFolder(below("m1", master));
  await mesosc(["import", "m1", "-o", file], { folder });
  expect(readFileSync(join(folder, file), "utf8")).toContain(`cluster ${name} {`);
});

test("masters without ZooKeeper raise a question", async () => {
  const alone = unit.replace(/ --zk=\S+/, "");
  const folder = temporaryFolder(below("m1", { ...master, "etc/systemd/system/mesos-master.service": alone }));
  const { exitCode, results } = await mesosc(["import", "m1"], { folder });
  expect(results).toContain("# TODO: Which ZooKeeper servers do the masters use?");
  expect(exitCode).toBe(1);
});

test("links are never followed out of a tree", async () => {
  const folder = temporaryFolder({ ...below("m1", master), outside: "outside" });
  const link = join(folder, "m1/etc/mesos-master/hostname");
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(folder, "outside"), link);
  symlinkSync("../../../outside", join(folder, "m1/etc/mesos-master/cluster"));
  const { results, messages } = await mesosc(["import", "m1"], { folder });
  expect(results + messages).not.toContain("outside\n");
});

test("existing files are kept", async () => {
  const folder = temporaryFolder({ ...below("m1", master), "c.mesos": "mine" });
  const { exitCode, messages } = await mesosc(["import", "m1", "-o", "c.mesos"], { folder });
  expect([exitCode, messages]).toEqual([2, expect.stringContaining("c.mesos already exists")]);
  expect(contentsOf(folder)["c.mesos"]).toMatch(/mine$/);
});

const withPassword = below("m1", {
  ...master,
  "etc/systemd/system/mesos-master.service": `${unit}Environment=DB_PASSWORD=hidden\n`,
});
const passwordFile = "new/secrets/masters-DB_PASSWORD";

test.each([
  ["while it wrote a secret", ["new/c.mesos"], [passwordFile]],
  ["before the cluster file", ["new/c.mesos"], []],
  ["while it wrote the cluster file", [], ["new/c.mesos"]],
  ["while it wrote the state file", ["new/c.mesos", passwordFile], ["new/out.deployed"]],
])("an import that was killed %s can be repeated", async (_, missing, empty) => {
  const folder = temporaryFolder(withPassword);
  const { exitCode } = await importing(folder, "m1");
  const complete = contentsOf(folder);
  for (const path of missing) rmSync(join(folder, path));
  for (const path of empty) truncateSync(join(folder, path));
  expect((await importing(folder, "m1")).exitCode).toBe(exitCode);
  expect(contentsOf(folder)).toEqual(complete);
});

test("a secret with a different value is kept", async () => {
  const folder = temporaryFolder({ ...withPassword, [passwordFile]: "mine" });
  const { exitCode, messages } = await importing(folder, "m1");
  expect([exitCode, messages]).toEqual([2, expect.stringContaining(passwordFile)]);
  expect(contentsOf(folder)[passwordFile]).toMatch(/mine$/);
  expect(existsSync(join(folder, "new/c.mesos"))).toBe(false);
});

test("variables and JVM arguments from private files become secrets", async () => {
  const folder = temporaryFolder({
    "c.mesos": `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1 { jvm { options = [secret("env:WORD")] }  environment { TOKEN = secret("env:TOKEN") } }`,
  });
  const environment = { WORD: "-Dpassword=hunter2", TOKEN: "opensesame" };
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment });
  const { results, messages } = await importing(folder, "out");
  const { "new/c.mesos": text, "new/secrets/main-TOKEN": token } = contentsOf(folder);
  expect(text).toContain('environment { TOKEN = secret("file:secrets/main-TOKEN") }');
  expect(token).toBe("0600 opensesame");
  expect(text + results + messages).not.toMatch(/hunter2|opensesame/);
});
