// Assembles the shell libraries of generated trees from their parts in targets/runtime/host.
import { generatedHeader } from "../text/generated-header.ts";

export function partsIn(directory: string, names: string): readonly string[] {
  return names.split(" ").map((name) => `${directory}/${name}.sh`);
}

export const loadCheck = partsIn("lib", "load-class.generated load");

const backup = {
  before: [...partsIn("lib", "mounts requests"), "backup/archive.sh"],
  daemons: {
    zookeeper: [...loadCheck, ...partsIn("backup", "zookeeper-files zookeeper-members zookeeper zookeeper-load")],
    "mesos-master": ["backup/mesos-master.sh"],
  },
  after: partsIn("backup", "take forms catalog history commands"),
};

/** The parts of the scripts in generated trees. After a change, even of a comment, the next rollout updates every host. */
export const libraryParts = {
  log: ["log/log.sh"],
  exitOnLogError: partsIn("exit", "jar.generated unpack"),
  guard: [...partsIn("lib", "mounts user links"), ...partsIn("guard", "owners guard")],
  zookeeperBackup: [...backup.before, ...backup.daemons.zookeeper, ...backup.after],
  masterBackup: [...backup.before, ...backup.daemons["mesos-master"], ...backup.after],
};

type Read = (part: string) => string;

export function assembleGuardLibrary(read: Read): string {
  return `#!/bin/sh
# ${generatedHeader}
# The code of all start guards.
# shellcheck disable=SC2154,SC2317,SC2329 # the guard sets the variables, and functions are called by name

${joinParts(libraryParts.guard, read)}`;
}

/** A library that is run as a script. */
export function assembleScript(name: "log" | "exitOnLogError", read: Read): string {
  return `#!/bin/sh
# ${generatedHeader}
${joinParts(libraryParts[name], read)}`;
}

/** The backup scripts of all daemons in one file, which a rollout can replace atomically. */
export function assembleBackupLibrary(read: Read): string {
  const branches = Object.entries(backup.daemons).map(([name, parts]) => `${name})\n${joinParts(parts, read)};;\n`);
  return `#!/bin/bash
# ${generatedHeader}
# The code of all backup scripts.
# shellcheck disable=SC2016,SC2034,SC2154,SC2317,SC2329 # the script sets the variables, and not every daemon uses every part
# shellcheck disable=SC2001,SC2015,SC2030,SC2031 # \`A && B || fail\` is meant to fail for either

${joinParts(backup.before, read)}
case $daemon in
${branches.join("")}esac

${joinParts(backup.after, read)}`;
}

/** Omits the parts' declarations of variables (docs/internals/host-scripts.md). If a part opens with `#!`, its first comment opens the script. */
export function joinParts(names: readonly string[], read: Read): string {
  const parts = names.map((part) => read(part).replaceAll(/^#: .*\n/gm, ""));
  const opening = /^#!.*\n(?:#.*\n)*/;
  const openings = parts.flatMap((text) => opening.exec(text)?.[0] ?? []);
  return [...openings, ...parts.map((text) => text.replace(opening, ""))].join("\n");
}
