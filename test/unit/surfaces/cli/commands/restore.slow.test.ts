// `mesosc restore`, with scripts in place of `ansible-playbook` and `ssh`.
import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test, vi } from "vitest";
import { archiveForms, keptAs } from "../../../../helpers/archive-forms.ts";
import { backupArchive, log, snapshot, type ArchiveSpec } from "../../../../helpers/backup-archive.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";

/** The fake `ssh` runs the script locally, and connects to nothing. */
function project(archive: Uint8Array, settings = "") {
  const folder = temporaryFolder({
    "c.mesos": `cluster c { os = debian12 }
node m[1..3] at 127.9.9.[1..3]
ensemble main on m* { packaging = tarball  ${settings} }
`,
    "a.tar": archive,
    "bin/ansible-playbook":
      '#!/bin/sh\nprintf "%s\\n" "$@" >arguments\ncp tmp/*/uncompressed seen.tar 2>/dev/null\nexit "${CODE:-0}"\n',
    "bin/ssh": "#!/bin/sh\necho Welcome; exec sh -s\n",
    "tmp/.keep": "",
  });
  for (const name of ["ansible-playbook", "ssh"]) chmodSync(join(folder, "bin", name), 0o755);
  const environment = { PATH: `${folder}/bin:${process.env["PATH"]}`, TMPDIR: "tmp", ANSIBLE_REMOTE_USER: "root" };
  return {
    folder,
    restore: (words: readonly string[], more = {}) =>
      mesosc(["restore", ...words], { folder, environment: { ...environment, ...more } }),
    hasRun: () => existsSync(join(folder, "arguments")) || existsSync(join(folder, "out")),
    copies: () => readdirSync(join(folder, "tmp")).filter((name) => name !== ".keep"),
  };
}

const seal = "11".repeat(8) + "000000012f";

/** A snapshot whose tree is followed by sections of these sizes. */
function withSections(...sizes: readonly number[]): ArchiveSpec {
  const hex = `000000012f${seal}${sizes.map((size) => "22".repeat(size) + seal).join("")}`;
  return { data: { [snapshot]: Buffer.from(hex, "hex") } };
}

const onlyLog: ArchiveSpec = { properties: { version: "3.4.14" }, data: { [log]: "x" } };

test.each<[string, ArchiveSpec, string, string]>([
  ["archive-damaged", { modified: { [snapshot]: "tref" } }, "", "doesn't match its checksum"],
  ["archive-damaged", { modified: { "log/version-2/log.2": "" } }, "", "has no checksum"],
  ["archive-damaged", { properties: { time: "noon" } }, "", "`time=noon` is invalid"],
  ["archive-damaged", { data: {} }, "", "neither a snapshot nor"],
  ["archive-foreign", { properties: { format: "2" } }, "", "has format 2"],
  ["archive-unexpected-member", { data: { [log]: "", "data/myid": "1" } }, "", "data/myid"],
  ["archive-other-daemon", { properties: { daemon: "mesos-master" } }, "", "mesos-master on m1"],
  ["archive-other-ensemble", { properties: { cluster: "prod" } }, "", "add --clone"],
  ["archive-other-ensemble", { properties: { ensemble: "kafka" } }, "", "add --clone"],
  ["archive-incompatible", {}, "version = 3.4.14", "newer types"],
  ["archive-incompatible", { data: { [`${snapshot}.gz`]: "" } }, "version = 3.5.10", "compressed"],
  ["archive-incompatible", onlyLog, 'version = 3.4.11  dataLogDir = "/txlog"', "swaps"],
  ["archive-incompatible", onlyLog, "version = 3.8.4", "snapshot.trust.empty"],
  ["archive-incompatible", withSections(8), "version = 3.9.3", "without a digest"],
  ["archive-incompatible", withSections(20, 8), "version = 3.9.3  digest.enabled = false", "has a digest"],
  ["archive-incompatible", { properties: { version: "4.0.0" } }, "", "no information"],
])("refuses with %s (%#)", async (code, spec, settings, text) => {
  const { restore, hasRun } = project(backupArchive(spec), settings);
  const { exitCode, messages } = await restore(["a.tar", "--confirm", "main"]);
  expect(messages).toContain(`error[${code}]`);
  expect(messages).toContain(text);
  expect([exitCode, hasRun()]).toEqual([2, false]);
  expect((await mesosc(["explain", code])).results).toContain(`error[${code}]`);
});

test.each<[ArchiveSpec, string]>([
  [onlyLog, "version = 3.4.11"],
  [onlyLog, "version = 3.8.4  snapshot.trust.empty = true"],
  [withSections(20, 8), "version = 3.8.4"],
  [withSections(20), "version = 3.9.3"],
  [withSections(), "version = 3.9.3"],
  [{}, "version = 3.5.10"],
])("accepts a backup that the servers can read (%#)", async (spec, settings) => {
  const { restore, hasRun } = project(backupArchive(spec), settings);
  const { exitCode, messages } = await restore(["a.tar", "--dry-run"]);
  expect([exitCode, hasRun()], messages).toEqual([0, false]);
});

test("refuses an archive that is cut anywhere before the end of its checksums", async () => {
  const archive = backupArchive();
  const cut = [0, 100, 600, 1024, 2048, 3000, 6656, 7200].map((size) => archive.subarray(0, size));
  for (const bytes of [...cut, gzipSync(archive).subarray(0, -20)]) {
    const { messages } = await project(bytes).restore(["a.tar", "--dry-run"]);
    expect(messages, `${bytes.length} bytes`).toContain("error[archive-damaged]");
  }
});

test("refuses a file that isn't a tar archive", async () => {
  const { messages } = await project(Buffer.from("text ".repeat(999))).restore(["a.tar", "--dry-run"]);
  expect(messages).toContain("error[archive-foreign]");
});

test.for(archiveForms)("reads a backup of mesosc 0.5.0: %s", async ([, commands, refusal = ""]) => {
  const { restore, copies } = project(Buffer.alloc(0));
  const { exitCode, messages } = await restore([keptAs(commands), "--dry-run"]);
  expect(messages).toContain(refusal);
  expect([exitCode, copies()], messages).toEqual([refusal === "" ? 0 : 2, []]);
});

test("shows the plan, but changes nothing without the ensemble's name", async () => {
  const { restore, hasRun } = project(backupArchive());
  const unasked = await restore(["a.tar"]);
  expect(unasked.results).toMatch(/loses every write since 2020-01-02T03:04:05Z \(\d+d \d+h ago\)/);
  expect(unasked.messages).toContain("add --confirm main");
  const wrong = await restore(["a.tar", "--confirm", "yes"]);
  expect(wrong.messages).toContain(`the ensemble's name is main, not "yes"`);
  expect([unasked.exitCode, wrong.exitCode, hasRun()]).toEqual([2, 1, false]);
});

test("prints the plan that the guide shows", async () => {
  const read = (path: string): string => readFileSync(join(import.meta.dirname, "../../../../../docs", path), "utf8");
  const name = "prod-main-zk1-20261227T020700Z.tar";
  const properties = { cluster: "prod", node: "zk1", version: "3.9.7", time: "2026-12-27T02:07:00Z" };
  const folder = temporaryFolder({ "c.mesos": read("examples/backup.mesos"), [name]: backupArchive({ properties }) });
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.parse("2026-12-27T02:19:00Z"));
  onTestFinished(() => clock.mockRestore());
  const { results } = await mesosc(["restore", name, "--dry-run"], { folder });
  expect(/^```text\n(Restore .*?)^```/ms.exec(read("restore.md"))?.[1]).toBe(results);
});

test("reports an empty operand, as from an unset variable", async () => {
  expect((await project(backupArchive()).restore([""])).messages).toContain("the archive's name is empty");
});

test("reports operands in the wrong order", async () => {
  const { messages } = await project(backupArchive()).restore(["c.mesos", "a.tar"]);
  expect(messages).toContain("c.mesos is a cluster file, not an archive");
});

test.each([
  ["-e", "after `--`"],
  ["--become", "use --sudo"],
])("explains how to pass %s to the playbook", async (flag, help) => {
  const { exitCode, messages } = await project(backupArchive()).restore(["a.tar", flag]);
  expect(messages).toContain(help);
  expect(exitCode).toBe(2);
});

test("clones another cluster's backup on request", async () => {
  const { restore } = project(backupArchive({ properties: { cluster: "prod", ensemble: "kafka" } }));
  const { results } = await restore(["a.tar", "--clone", "--dry-run", "--format", "json"]);
  expect(JSON.parse(results)).toMatchObject({ ensemble: "main", clone: true, backup: { cluster: "prod" } });
});

test("compiles the playbook, and passes on the SSH flags and the arguments after --", async () => {
  const { restore, folder } = project(backupArchive());
  const flags = ["--confirm", "main", "-o", "o", "--sudo", "--ssh-user", "admin"];
  const { exitCode } = await restore(["a.tar", ...flags, "--", "-e", "a=b c"]);
  expect(exitCode).toBe(0);
  expect(readFileSync(join(folder, "arguments"), "utf8").trimEnd().split("\n")).toEqual([
    "--ssh-common-args=-o 'User=admin'",
    "--become",
    ...["-e", '{"ansible_user":"admin"}'],
    ...["-i", "o/inventory.yml", "o/restore.yml"],
    ...["-e", expect.stringMatching(/^mesosc_confirm_restore=\w+$/), "-e", "a=b c"],
  ]);
});

test("the flags override the inventory's connection variables", async () => {
  const { restore, folder } = project(backupArchive());
  writeCluster(
    join(folder, "b.mesos"),
    readFileSync(join(folder, "c.mesos"), "utf8").replace("{", "{ ssh { sudo = true  jump = a } "),
  );
  await restore(["a.tar", "b.mesos", "--confirm", "main", "--no-sudo", "--ssh-option", "ProxyJump=b", "--", "-v"]);
  expect(readFileSync(join(folder, "arguments"), "utf8")).toContain(
    `{"ansible_become":false,"ansible_ssh_common_args":"-o 'ProxyJump=b'`,
  );
});

test("fetches and decompresses an archive, and deletes the copies even if the playbook fails", async () => {
  const archive = backupArchive();
  const { restore, folder, copies } = project(gzipSync(archive));
  const { exitCode, messages } = await restore([`m2:${folder}/a.tar`, "--confirm", "main"], { CODE: "2" });
  expect(readFileSync(join(folder, "seen.tar"))).toEqual(archive);
  expect(messages).toContain("run the command again");
  expect([exitCode, copies()]).toEqual([1, []]);
});

test("warns about a backup of a server without a quorum", async () => {
  const { restore } = project(backupArchive({ properties: { stale: "true" } }));
  expect((await restore(["a.tar", "--dry-run"])).results).toContain("m1 was stopped or had no quorum");
});

test.each(["stale", "stopped"])("doesn't warn if a removal has stopped a healthy server (%s)", async (mark) => {
  const { restore } = project(backupArchive({ properties: { [mark]: "true", id: "last.1798525829" } }));
  const { exitCode, results } = await restore(["a.tar", "--dry-run"]);
  expect([exitCode, results]).toEqual([0, expect.not.stringContaining("was stopped")]);
});

test("warns about a backup of a stopped server", async () => {
  const { restore } = project(backupArchive({ properties: { stopped: "true" } }));
  expect((await restore(["a.tar", "--dry-run"])).results).toContain("m1 was stopped during the backup");
});

test("reports an archive that the host doesn't have", async () => {
  const { restore, folder, copies } = project(backupArchive());
  const { messages } = await restore([`m2:${folder}/none.tar`]);
  expect(messages).toMatch(/cannot fetch the archive from m2: .*No such file/);
  expect(copies()).toEqual([]);
});

test("reports a missing Ansible before it changes anything", async () => {
  const { restore, hasRun } = project(backupArchive());
  const { messages } = await restore(["a.tar", "--confirm", "main", "--", "-v"], { PATH: "/nonexistent" });
  expect(messages).toContain("cannot find `ansible-playbook`");
  expect(hasRun()).toBe(false);
});

test("answers --yes with the flag that confirms a restore", async () => {
  expect((await project(backupArchive()).restore(["a.tar", "--yes"])).messages).toContain("use --confirm");
});
