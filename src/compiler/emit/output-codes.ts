// The errors about the output directory and the state file. Unlike diagnostics, they have no location in a cluster file.
import type { OutputCode } from "./problem.ts";
import { systemReason } from "./system-reason.ts";

export const busy: OutputCode<{ directory: string; pid: number; lock: string }> = {
  code: "output-busy",
  title: "output directory in use",
  why: `Two compiles that write to the same directory at the same time would delete each other's files. mesosc stops the second one before it changes anything.

The lock file contains the ID of the process that holds it. mesosc automatically takes over a lock whose process no longer exists.`,
  message: ({ directory, pid }) => `process ${pid} is already writing to ${directory}`,
  help: ({ pid, lock }) => `wait for it to finish and try again; if process ${pid} is not mesosc, remove ${lock}`,
};

export const containsCertificates: OutputCode<{ path: string; output: string }> = {
  code: "certs-in-output",
  title: "certificate directory inside the output directory",
  why: `The output directory is copied to other hosts, and can be deleted and generated again. The CA's key must not be copied, and can't be generated again. --force doesn't override this error.`,
  message: ({ path, output }) => `the certificate directory ${path} is inside the output directory ${output}`,
  help: () => "compile to a different directory with -o, or change `directory` in the `certificates` section",
};

export const damaged: OutputCode<{ path: string; line?: number; what: string }> = {
  code: "output-damaged",
  title: "unreadable manifest",
  why: `The manifest, mesosc.json, lists the files that mesosc wrote to the output directory, with a digest of each. Without it, mesosc cannot distinguish generated files from yours, so it cannot safely overwrite or delete anything.

If the directory is in a Git repository, the usual cause is a merge conflict that left conflict markers in mesosc.json.`,
  message: ({ path, line, what }) =>
    line === undefined ? `${path} is damaged: ${what}` : `${path}:${line}: the manifest is damaged: ${what}`,
  help: ({ path }) =>
    `restore ${path}, or compile with --force to overwrite conflicting files, including those that mesosc did not create`,
};

export const edited: OutputCode<{ path: string; fate: "overwritten" | "deleted" }> = {
  code: "output-edited",
  title: "generated file was edited",
  why: `A file in the output directory differs from what mesosc wrote there, so someone edited it. Compiling again would discard the edit. Make the change in the .mesos file instead, where it applies to all affected nodes and survives the next compile.

mesosc recognizes its files by the digests in mesosc.json. Digests of files with secrets depend on the key in .mesosc.key, in the same directory. If you copy the directory without that file or secrets/, these files count as edited.`,
  message: ({ path, fate }) => `${path} was edited after mesosc wrote it, and would be ${fate}`,
  help: () =>
    "run `mesosc compile --check` to see the changes; move them to the .mesos file, or use --force to discard them",
};

export const escapes: OutputCode<{ node: string; path: string }> = {
  code: "output-escapes",
  title: "path outside the node's directory",
  why: `mesosc writes all files of a node to the directory with the node's name. A name or path that is empty, has an extra slash or contains \`..\` could point somewhere else, and one that contains \`.git\` could configure Git, so mesosc writes nothing at all.`,
  message: ({ node, path }) => `path ${JSON.stringify(path)} is outside the directory of node ${JSON.stringify(node)}`,
  help: () => "change the name of the node, or the setting that contains the path",
};

export const foreign: OutputCode<{ path: string; is: string; replaceable: boolean }> = {
  code: "output-foreign",
  title: "conflicting file in the output directory",
  why: `mesosc needs to write a file, but the path already exists and is not in the manifest. It may be the only copy of someone's work, so mesosc does not touch it. Files that mesosc did not create are kept as long as they don't conflict.

This also applies to symbolic links. mesosc never follows them, because they can point outside the output directory.`,
  message: ({ path, is }) => `${path} already exists: it is ${is} that mesosc did not create`,
  help: ({ replaceable }) => (replaceable ? "move it, or use --force to replace it" : "move it"),
};

export const interrupted: OutputCode<{ directory: string }> = {
  code: "output-interrupted",
  title: "unfinished compile",
  why: `A compile keeps a journal while it replaces files. As long as the journal exists, the output directory can have a mix of old and new files. Either the compile is still running, or it was killed.

The next \`mesosc compile\` restores the old files before it writes new ones. Commands that only read never change the directory, because a journal can also come with somebody else's commit.`,
  message: ({ directory }) => `${directory} has an unfinished compile, so \`mesosc compile\` has to run first`,
  help: ({ directory }) =>
    `if another compile is still running, wait for it; otherwise, repair the directory by compiling with -o ${directory}`,
};

export const newer: OutputCode<{ path: string }> = {
  code: "output-newer",
  title: "output from a newer version of mesosc",
  why: `The manifest, mesosc.json, lists the files that mesosc wrote to the output directory, and the configuration of each service. Newer versions of mesosc can read older manifests, but not the reverse. This error occurs when the members of a team, or a pipeline, use different versions of mesosc.

\`mesosc --version\` prints your version. The second line of the manifest contains the version that wrote it.`,
  message: ({ path }) => `${path} was written by a newer mesosc`,
  help: () => "update mesosc, or use --force to regenerate all files",
};

export const notDirectory: OutputCode<{ directory: string; is: string }> = {
  code: "output-not-directory",
  title: "output path is not a directory",
  why: `mesosc writes the files of all nodes to one directory. The given path is something else, such as a file or a broken link, and mesosc does not replace it.`,
  message: ({ directory, is }) => `${directory} is ${is}, not a directory`,
  help: () => "choose a different directory with -o",
};

export const notOurs: OutputCode<{ directory: string; some: readonly string[]; count: number }> = {
  code: "output-not-ours",
  title: "output directory not created by mesosc",
  why: `mesosc recognizes its output directories by their manifest, mesosc.json. A directory with other files and no manifest is usually a mistyped -o. It would be hard to remove hundreds of generated files from your home directory or /etc afterwards.`,
  message: ({ directory, some, count }) =>
    `${directory} is not empty and has no mesosc.json; it contains ${some.join(", ")}` +
    (count > some.length ? ` and ${count - some.length} more` : ""),
  help: () => "choose a new or empty directory with -o, or use --force; files that do not conflict are kept",
};

export const otherCluster: OutputCode<{ directory: string; found: string; cluster: string }> = {
  code: "output-other-cluster",
  title: "output directory of another cluster",
  why: `The manifest, mesosc.json, contains the name of the cluster that was compiled to the directory. Compiling another cluster to the same directory would delete all files of the first one. This is usually a mistyped -o, or a copied command.

A cluster with the same name and no host in common is also refused, if it conflicts with the directory's state, for example in its server IDs. With --force, mesosc treats both as one cluster, and reports the conflicts.`,
  message: ({ directory, found, cluster }) =>
    found === cluster
      ? `${directory} belongs to a cluster that has none of the hosts of this cluster ${cluster}`
      : `${directory} contains cluster ${found}, not ${cluster}`,
  help: ({ found, cluster }) =>
    found === cluster
      ? "choose a different directory with -o, or overwrite it with --force; if you changed all addresses, compile that change alone first"
      : "choose a different directory with -o; if you renamed the cluster, use --force",
};

export const pathConflict: OutputCode<{ node: string; path: string; inside: string }> = {
  code: "output-path-conflict",
  title: "conflicting paths on a node",
  why: `Two settings need the same path for different files, or one needs a file where the other needs a directory. For example, \`dataDir = "/etc/zookeeper/conf/zoo.cfg"\` turns ZooKeeper's configuration file into a directory.`,
  message: ({ node, path, inside }) =>
    path === inside
      ? `two different files on ${node} need the path ${path}`
      : `${path} on ${node} can't be a file and contain ${inside}`,
  help: () => "change the setting that contains the path",
};

export const settings: OutputCode<{ path: string }> = {
  code: "output-settings",
  title: "manifest would overwrite settings",
  why: `mesosc writes its manifest to mesosc.json in the output directory. A mesosc.json next to cluster files has the same name but contains settings for diagnostics. If the output directory contains such a file, the manifest would overwrite it, so mesosc stops, even with --force.`,
  message: ({ path }) => `the manifest would overwrite the settings in ${path}`,
  help: () => "use a separate output directory: -o out/",
};

export const stateDamaged: OutputCode<{ path: string; line: number; reason: string }> = {
  code: "state-damaged",
  title: "damaged state file",
  why: `The state file, such as out.deployed, records which services are deployed on each host, with one line of JSON for each service. A plan made from part of the file would treat running servers as new, or miss servers that have to be stopped. mesosc therefore rejects the whole file, even with --force.

The usual cause is a merge conflict. Keep the side of the more recent rollout; a mixture of both sides describes a cluster that never existed.

If there is no intact version, delete the file, and run \`mesosc apply\`, which writes the file again from the hosts. Hosts that are no longer in the cluster file may be missing from the new file.`,
  message: ({ path, line, reason }) => `${path}:${line}: the state file is damaged: ${reason}`,
  help: ({ path }) =>
    `restore the version of ${path} that the last rollout wrote; \`mesosc explain state-damaged\` describes how to rebuild it`,
};

export const stateNewer: OutputCode<{ path: string; line: number }> = {
  code: "state-newer",
  title: "state file from a newer version of mesosc",
  why: `A line of the state file, such as out.deployed, has a format that this version of mesosc can't read. Without that line, a plan would treat a running service as new. This happens when the members of a team, or a pipeline, use different versions of mesosc.`,
  message: ({ path, line }) => `${path}:${line}: the line was written by a newer mesosc`,
  help: () => "update mesosc",
};

export const stateOtherCluster: OutputCode<{ path: string; line: number; found: string; cluster: string }> = {
  code: "state-other-cluster",
  title: "state file of another cluster",
  why: `Each line of the state file, such as out.deployed, names the cluster that the service belongs to. A plan made from the state of a different cluster would stop that cluster's services. Ignoring the file is not safe either: if the cluster was renamed, its running servers would be treated as new.

Give each cluster its own output directory; the state file is named after that directory. After renaming a cluster, run \`mesosc apply --set adopt=all\`. With Ansible, compile with --force, which uses the state file despite the name, and run the playbook with -e mesosc_adopt=all, which updates the name.`,
  message: ({ path, line, found, cluster }) => `${path}:${line}: the state belongs to cluster ${found}, not ${cluster}`,
  help: () =>
    "use a separate output directory for each cluster; if you renamed the cluster, run `mesosc apply --set adopt=all`, or compile with --force and roll out with -e mesosc_adopt=all",
};

export const stateUnreadable: OutputCode<{ path: string; reason: string; help?: string | undefined }> = {
  code: "state-unreadable",
  title: "unreadable state file",
  why: `The state file, such as out.deployed, exists but can't be read. Without it, a plan would treat running servers as new, so mesosc stops. A common cause is a rollout by a different user.`,
  message: ({ path, reason }) => `cannot read the state file ${path}: ${reason}`,
  help: ({ path, help }) => help ?? `make ${path} a file that you can read`,
};

export const stray: OutputCode<{ path: string }> = {
  code: "output-stray",
  title: "unexpected file in options directory",
  why: `The packages' wrappers turn every file in a directory such as /etc/mesos-master into an option. An editor backup named \`quorum.bak\` becomes \`--quorum.bak\`, which is not a valid option, so the master does not start. A file that happens to have the name of an option changes the cluster without appearing in the .mesos file. Other files that mesosc did not create can stay in the output directory, but one in such a directory would be deployed with the rest. mesosc therefore writes nothing until it is gone. Hidden files, whose names start with a dot, can stay, except with the packages of ClusterD, which read them too.`,
  message: ({ path }) => `${path} would be read as an option, but mesosc did not create it`,
  help: () => "move it, or use --force to delete it; set options in the .mesos file instead",
};

export const unsafePath: OutputCode<{ path: string; what: string; help: string | undefined }> = {
  code: "path-unsafe",
  title: "path that could lead outside the project",
  why: `A commit can contain symbolic links, and files that look like mesosc's own. If mesosc followed them, a pull request could overwrite or delete any file that you can write.

The directories out, secrets and certs can be links. Below them, mesosc writes through no link, and uses only regular files. A key or a certificate can be a link to a regular file, as mounted secrets are. --force doesn't override this error.`,
  message: ({ path, what }) => `refusing to use ${path}, which ${what}`,
  help: ({ path, help }) =>
    help ??
    `replace ${path} with the real file or directory; to keep the files elsewhere, link out, secrets or certs itself`,
};

export const unwritable: OutputCode<{ path: string; directory: string; errno: string }> = {
  code: "output-unwritable",
  title: "cannot write output",
  why: `The disk may be full, the file system read-only, a permission missing or a name too long. mesosc creates the new files next to the old ones and replaces the old ones only when everything is complete. The previous output is therefore unchanged, and the partial new files have been removed.

This needs disk space only for the files that change.`,
  message: ({ path, errno }) => `cannot write ${path}: ${systemReason(errno)}`,
  help: ({ directory }) => `${directory} is unchanged; fix the problem and try again`,
};
