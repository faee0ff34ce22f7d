// Advice can be wrong, so it moves data aside instead of deleting it. This searches every message and the manual for deletions.
import { expect, test } from "vitest";
import { adviceTexts } from "../../helpers/advice-texts.ts";

/** What precedes an imperative: the start of a clause, or a word such as "then". */
const lead = String.raw`(?<=^|[.,:;|] |- |\b(?:and|or|then|first|just|must|should|you can|have to|need to) )`;
const data = String.raw`\b(?:data|dataDir|dataLogDir|version-2|\w*epoch|replicated.log|znodes?|snapshots?|logs?|work_dir|meta|state|director(?:y|ies)|volumes?|archives?|backups?|var/lib)\b`;
const words = String.raw`(?:[^.,;:]|\.\S)`;
const deletion = new RegExp(
  [
    // These verbs count with any object, because it may be a pronoun.
    String.raw`${lead}(?:delete|wipe|erase|discard|destroy|purge) ${words}+`,
    String.raw`${lead}(?:remove|clear|empty (?:the|its|their)|drop|reset|truncate) ${words}{0,30}?${data}${words}*`,
    String.raw`(?<![\w-])(?:rm|rmr|deleteall|shred|-delete) ${words}+`,
  ].join("|"),
  "gi",
);

/** ZooKeeper can't rename a znode, so a backup takes the place of moving it aside. */
const znodeAfterBackup = /[Bb]ack up ZooKeeper .* delete (?:`state\/|the ID)/;

function deletionsIn(text: string): readonly string[] {
  const found = text.match(deletion) ?? [];
  return znodeAfterBackup.test(text) ? found.filter((each) => !/^delete (?:`state\/|the ID)/.test(each)) : found;
}

/** By reason, and then by the end of the file's path: the beginnings of the instructions. */
const exceptions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  "the data was moved aside or archived, and the operator decides when it is no longer needed": {
    "docs/backup.md": ["delete any other archives"],
    "docs/restore.md": ["Delete those when you no longer"],
    "reference/safety.md": ["Delete these directories when you no longer"],
  },
  "the owner of an application chooses which of its znodes or apps to give up": {
    "counter-codes.ts": ["delete the znodes that are no longer needed"],
    "counter-problems.ts": ["delete some of its children"],
    "zookeeper/messages.yaml": ["Delete unused data", "deleteall PATH"],
    "marathon/options/mesos.yaml": ["delete these apps"],
    "marathon/options/scheduling.yaml": ["delete the apps"],
    "docs/mesos/security.md": ["delete the apps of the first Marathon"],
  },
  "it frees space, and spares the data": {
    "preflight/backups.ts": ["delete other files"],
    "preflight/paths.ts": ["delete files other than"],
    "counter-codes.ts": ["delete other files"],
    "counter-problems.ts": ["delete other files"],
    "load-rules.ts": ["delete other files"],
  },
  "the znode is ephemeral, and only names a process": {
    "marathon/messages.yaml": ["delete its znode below `leader`"],
  },
  "the keys and certificates have been replaced, or can be issued again": {
    "docs/certificates.md": ["delete `previous/`", "Delete its `.csr`"],
    "certs/inventory.ts": ["delete the .crt file"],
    "print-certs.ts": ["delete the files that are no longer needed"],
  },
  "it edits a configuration, and the data stays": {
    "docs/adopt.md": ["delete the comment"],
    "docs/replace.md": ["Delete nodes in pairs", "Delete the `ensemble`", "delete everything except the `cluster`"],
    "docs/mesos/operate.md": ["delete it from the cluster file"],
    "manual-deployment.md": ["Delete the files of removed options"],
    "status/codes.ts": ["delete it from `DefaultEnvironment`"],
    "lint/spelling.ts": ["delete `…` from its volume"],
    "report/questions.ts": ["Remove the servers"],
    "mesos-agent/messages.yaml": ["delete the file of that name", "remove the volume"],
    "mesos-master/messages.yaml": ["delete the file of that name"],
    "zookeeper/messages.yaml": ["remove `datadir.autocreate`"],
    "decisions/firewall_hosts.py": ["delete it"],
  },
  "the file is a generated script, which the next rollout restores": {
    "docs/firewall.md": [
      "rm /etc/mesosc/*.firewall-guard.sh",
      "rm /etc/mesosc/zookeeper.firewall-guard.sh",
      "delete its guard",
    ],
    "firewall/guard.hbs": ["rm {{guardPath}}"],
  },
  "the files are in the checkout or in a cache, not on a host": {
    "docs/ansible.md": ["delete `out/.mesosc.sources`"],
    "docs/secrets.md": ["rm --cached"],
    "certs/codes.ts": ["rm --cached"],
    "manual-deployment.md": ["delete the [state file]"],
    "reference/performance.md": ["delete at any time"],
    "reference/secrets.md": ["delete the output directory"],
    "reference/state.md": ["delete it"],
    "reference/trust.md": ["remove that directory"],
    "snapshot-pairs.ts": ["delete it", "delete …", "delete the snapshot"],
    "output-codes.ts": ["delete the file"],
    "commands/compile.ts": ["delete conflicting files", "delete it"],
    "import/import.ts": ["delete the file first"],
    "init/init.ts": ["delete the file first"],
  },
  "it is a temporary copy that the same guide has made": {
    "docs/damaged-znodes.md": ["rm -r /var/tmp/zk-copy"],
  },
  "the file is a marker or a record of mesosc, or has a process ID": {
    "rollout/install.sh": ["delete $PWD/installing-daemons"],
    "inputs/history_entry.py": ["delete its line"],
    "mesos/evictions.py": ["delete it on all masters"],
    "backup/take.sh": ["delete $last_mount"],
    "guard/guard.sh": ["rm %s && %s", "rm $(quoted"],
    "zookeeper/messages.yaml": ["delete `zookeeper_server.pid`"],
  },
  "it is code that cleans up after mesosc, not advice": {
    "generate/firewall.ts": ["rm -f", "delete table"],
    "temporary-directory.ts": ['rm -rf "$1"'],
    "ssh/sessions.ts": ["rm -f"],
    "ssh/__main__.py": ["rm -f"],
    "mesosc_ansible/connection.py": ["rm -f"],
    "lib/requests.sh": ['rm -r "$scratch"'],
  },
  "it describes what can happen, and is no instruction": {
    "docs/adopt.md": ["delete the data"],
    "docs/damaged-znodes.md": ["delete a znode that the leader can't read"],
    "docs/mesos/security.md": ["delete apps and jobs", "delete services"],
    "output-codes.ts": ["delete anything", "delete any file that you can write"],
    "path-clash.ts": ["rm -r` of"],
    "path-system.ts": ["rm -rf` of"],
    "mesos-agent/messages.yaml": ["remove the directory of a persistent volume"],
    "mesos-agent/options/logging.yaml": ["delete the agent's log files"],
    "zookeeper/sync-unsafe.ts": ["discard the writes that it lacks"],
    "zookeeper/messages.yaml": ["discard transactions"],
    "guard/guard.sh": ["erase committed writes"],
  },
};

test.each([
  "Back it up, then delete `acceptedEpoch`",
  "On z4, stop zookeeper, and delete its data and /var/lib/mesosc",
  "Stop all instances, delete `state/instance`, and start them",
  "To start it as a new agent, remove `meta/slaves/latest`",
  "Remove the master's `replicated_log`",
  "If the log is corrupt, wipe it",
  "Empty the data directory",
  "run `sudo rm -rf /var/lib/zookeeper/version-2`",
])("recognizes a deletion: %s", (text) => {
  expect(deletionsIn(text)).not.toEqual([]);
});

test("no advice deletes data, and every exception is in use", () => {
  const texts = adviceTexts(
    /delete|wipe|erase|discard|destroy|purge|remove|clear|empty|drop|reset|truncate|rmr? |shred/i,
  );
  const found = texts.flatMap(({ file, text }) => deletionsIn(text).map((instruction) => [file, instruction] as const));
  const allowed = Object.values(exceptions)
    .flatMap((files) => Object.entries(files))
    .flatMap(([file, starts]) => starts.map((start) => [file, start] as const));
  const covers = ([file, start]: readonly [string, string], [path, instruction]: readonly [string, string]): boolean =>
    path.endsWith(file) && instruction.startsWith(start);
  expect(
    found.filter((each) => !allowed.some((exception) => covers(exception, each))).map((each) => each.join(": ")),
  ).toEqual([]);
  expect(allowed.filter((exception) => !found.some((each) => covers(exception, each)))).toEqual([]);
});
