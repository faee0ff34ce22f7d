// `mesosc restore` without an archive. The fake `ssh` answers with a file for each host and command.
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { backupArchive } from "../../../../helpers/backup-archive.ts";
import { mesosc, type RunOptions } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

const ssh = `#!/bin/sh
for word; do case $word in 127.9.9.*) host=\${word##*.} ;; esac; done
[ -e "list$host" ] || { echo "ssh: connect to host: No route to host" >&2; exit 255; }
sed -E "
  s/^list_copies$/cat list$host; [ ! -e next$host ] || mv next$host list$host/
  s/^check_(directories|archive) .*/echo verdict=yes; [ ! -e fingerprints ] || cat fingerprints/
  s/^pack_directories (.*)/echo \\1 >packed; cat a.tar/" | bash -s
`;

const now = Date.parse("2026-12-27T02:19:00Z") / 1000;
const head = (state: string, owner = "prod 1"): string => `state=${state}\nnow=${now}\nowner=${owner}\n\n`;
const data = (kind: string, suffix: string, zxid: string, id = "a"): string =>
  `kind=${kind}\npath=/var/lib/zookeeper/version-2${suffix}\nlogs=/log\ndata_id=${id}\nzxid=${zxid}\nseconds=${now - 240}\n\n`;
const backup = `kind=backup
path=/backup/zookeeper/prod-main-zk1-20261227T020700Z.tar\nnode=zk1\nzxid=0x100000005\ntime=2026-12-27T02:07:00Z\n\n`;
const survivor = head("waiting") + data("server", "", "0x100000063");
const blank = head("stopped", "");

/** A state file with servers at these addresses. */
function state(...hosts: readonly number[]): string {
  const service = { name: "zookeeper", program: "zookeeper", role: "main", files: "f" };
  const line = (host: number) => ({
    format: 2,
    cluster: "prod",
    node: `zk${host}`,
    address: `127.9.9.${host}`,
    service,
  });
  return hosts.map((host) => `${JSON.stringify(line(host))}\n`).join("");
}

function project(hosts: Readonly<Record<string, string>>) {
  const folder = temporaryFolder({
    "c.mesos": "cluster prod { os = debian12 }\nnode zk[1..3] at 127.9.9.[1..3]\nensemble main on zk*\n",
    "a.tar": backupArchive({ properties: { cluster: "prod", zxid: "0x100000063" } }),
    "bin/ansible-playbook": "#!/bin/sh\n: >ran; [ ! -e after1 ] || mv after1 list1\n",
    "bin/ssh": ssh,
    ...hosts,
  });
  for (const name of ["ansible-playbook", "ssh"]) chmodSync(join(folder, "bin", name), 0o755);
  const environment = { PATH: `${folder}/bin:${process.env["PATH"]}`, ANSIBLE_REMOTE_USER: "root" };
  return {
    restore: (words: readonly string[], ask?: RunOptions["ask"]) =>
      mesosc(["restore", ...words], { folder, environment, ask }),
    packed: () => readFileSync(join(folder, "packed"), "utf8").trim(),
    hasRun: () => existsSync(join(folder, "ran")),
  };
}

const answering =
  (...answers: string[]) =>
  () =>
    Promise.resolve(answers.shift() ?? "");

test("prints the list that the guide shows, and restores the recommended copy", async () => {
  const { restore, packed, hasRun } = project({ list1: survivor + backup, list2: blank, list3: blank });
  const { results, exitCode } = await restore([], answering("", "main"));
  const guide = readFileSync(join(import.meta.dirname, "../../../../../docs/restore.md"), "utf8");
  const [, shown = "none"] = /\$ mesosc restore --sudo\n(.*?) +Restore which/s.exec(guide) ?? [];
  expect(results).toContain(shown.replaceAll(/^ {3}/gm, ""));
  expect([exitCode, packed(), hasRun()]).toEqual([0, "/var/lib/zookeeper/version-2 /log", true]);
});

test("a healthy ensemble is restored only from a copy that the operator chooses", async () => {
  const serving = head("serving") + data("server", "", "0x100000070") + data("aside", ".1", "0x100000063");
  const { restore, packed, hasRun } = project({ list1: serving });
  expect([(await restore(["--confirm", "main"])).exitCode, (await restore([], answering(""))).exitCode]).toEqual([
    1, 1,
  ]);
  expect(hasRun()).toBe(false);
  const { results } = await restore([], answering("7", "2", "main"));
  expect(results).toContain("version-2 is newer: it has 13 more transactions");
  expect(results).toContain("The ensemble is serving clients.");
  expect([packed(), hasRun()]).toEqual(["/var/lib/zookeeper/version-2.1 /log", true]);
});

test.each([
  ["an unreachable host", { list2: blank }, "zk3 couldn't be read, and may have newer writes"],
  ["a missing disk", { list2: blank, list3: `${blank}unreadable=/srv is not mounted` }, "zk3 couldn't be read"],
  [
    "a second survivor",
    { list2: survivor, list3: blank, "out.deployed": state(1, 2, 3) },
    "Unless a server has diverged, it has every acknowledged write",
  ],
  [
    "a second survivor with the same fingerprint",
    { list2: survivor, list3: blank, "out.deployed": state(1, 2, 3), fingerprints: "fingerprint=0x100000063:7a\n" },
    "It has every acknowledged write",
  ],
  [
    "that the voters may have been others",
    { list2: survivor, list3: blank },
    "Any later write that only zk3 had is lost.",
  ],
  [
    "a former server that only the state file has",
    { list4: survivor.replace("63", "70"), "out.deployed": state(1, 4, 5) },
    "Recommended: 127.9.9.4:/var/lib/zookeeper/version-2,",
  ],
  [
    "that copies without fingerprints may differ",
    { list2: survivor, list3: blank },
    "couldn't be compared with the data of zk2",
  ],
  ["a stale checkout if no host has a copy", { list1: blank, list2: blank, list3: blank }, "update your checkout"],
  ["two IDs that are equally likely", { list2: survivor.replace("id=a", "id=b"), list3: blank }, "If you know which"],
  ["a server that doesn't answer", { list2: survivor.replace("waiting", "unknown") }, "may be serving"],
  [
    "a server that its package has started",
    { list2: head("standalone", "") + data("server", "", "0x3", ""), list3: blank },
    "Recommended: zk1:",
  ],
  [
    "a deployed server that has become standalone, without a state file",
    { list2: head("standalone") + data("server", "", "0x900000003", ""), list3: blank },
    "Recommended: zk1:",
  ],
])("considers %s", async (_, others, text) => {
  expect((await project({ list1: survivor, ...others }).restore(["--dry-run"])).results).toContain(text);
});

test.each([[[]], [["zk1:/var/lib/zookeeper/version-2/"]]])(
  "resumes from the data that was moved aside (%j)",
  async (words) => {
    const progress = "restore=d 900 swapped\nnode=zk1\nzxid=0x100000063\nreason=copy\nsnapshot=0x10\n\n";
    const swapped = data("server", "", "0x100000063", "restore-900") + data("aside", ".before", "0x100000063");
    const { restore, packed } = project({ list1: head("stopped") + progress + swapped, list2: blank, list3: blank });
    await restore([...words, "--confirm", "main"]);
    expect(packed()).toBe(`/var/lib/zookeeper/version-2.before /log 16 ${0x100000063}`);
  },
);

test.each([
  "loadable=disagrees\nload_problem=it differs",
  "loadable=no\nload_problem=a digest shows that transactions are missing after 0x4",
  "loadable=unknown\nload_problem=the data loads, but differs from the leader's digest at transaction 0x4",
])("the operator must choose if a server's last backup has %j", async (verdict) => {
  const list1 = `${survivor}${backup.trimEnd()}\n${verdict}\n\n`;
  const { restore, hasRun } = project({ list1, list2: blank, list3: blank });
  const { exitCode, results } = await restore(["--confirm", "main", "--format", "json"]);
  const copies = [{ damage: null }, { damage: null, mismatch: expect.any(String) }];
  expect(JSON.parse(results)).toMatchObject({ disagreement: true, recommended: null, copies });
  expect([exitCode, (await restore([], answering(""))).exitCode, hasRun()]).toEqual([1, 1, false]);
  expect(results).not.toContain("full_restart");
});

test("stops if the survivor has accepted writes since the list", async () => {
  const next1 = head("serving") + data("server", "", "0x200000004");
  const { restore, hasRun } = project({ list1: survivor, next1 });
  const { exitCode, messages } = await restore(["--confirm", "main"]);
  expect(messages).toContain("Nothing was changed: the old servers have accepted writes");
  expect([exitCode, hasRun()]).toEqual([1, false]);
});

test("names the writes that the survivor has accepted just before it was stopped", async () => {
  const after1 =
    head("serving") + data("server", "", "0x38500000001", "restore-900") + data("aside", ".x", "0x200000004");
  const { messages } = await project({ list1: survivor, after1 }).restore(["--confirm", "main"]);
  expect(messages).toContain("zk1:/var/lib/zookeeper/version-2.x has them, up to 0x200000004");
});

test("doesn't mistake the unreadable transactions of a stopped server for later writes", async () => {
  const list1 = `${head("stopped")}damage=its logs are misplaced\n${data("server", "", "0x100000005")}`;
  const after1 = head("serving") + data("aside", ".x", "0x100000064");
  const { exitCode, messages } = await project({ list1, after1, list2: survivor }).restore(["--confirm", "main"]);
  expect([exitCode, messages]).toEqual([0, expect.not.stringContaining("accepted writes")]);
});
