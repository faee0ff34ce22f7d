// Assembles the scripts that run on hosts from their parts in targets/runtime/host.

function partsIn(directory: string, names: string): readonly string[] {
  return names.split(" ").map((name) => `${directory}/${name}.sh`);
}

function backupParts(daemonParts: string): readonly string[] {
  return [...partsIn("lib", "mounts requests"), ...partsIn("backup", `archive ${daemonParts} take catalog commands`)];
}

/** Only defines functions, so that a node's requirements can follow. */
const preflight = [
  ...partsIn("preflight", "run files software ports network system keystores"),
  ...partsIn("lib", "mounts processes sockets addresses services"),
];

/** The parts of each script, in order. A part that runs a command comes last. */
export const hostScriptParts = {
  rollout: [
    ...partsIn("lib", "mounts processes sockets addresses services requests tools"),
    ...partsIn(
      "rollout",
      "init boot predecessor launchers handover logs credentials health masters lock history probe gather",
    ),
    ...partsIn("rollout", "files data move compare await retire backup change rollback bundles firewall"),
    ...partsIn("rollout", "restore-epoch restore-stage restore commands"),
  ],
  preflight,
  standalonePreflight: [...preflight, "preflight/by-hand.sh"],
  collector: [...partsIn("lib", "processes sockets tools"), "collect.sh"],
  relay: [...partsIn("lib", "addresses requests tools"), "relay.sh"],
  // These scripts are installed on hosts, so changing one of their parts, even a comment, changes every deployed cluster.
  guard: ["lib/mounts.sh", "guard/guard.sh"],
  zookeeperBackup: backupParts("zookeeper-files zookeeper"),
  masterBackup: backupParts("mesos-master"),
};

export type HostScriptName = keyof typeof hostScriptParts;

/** Omits the parts' declarations of variables (docs/playbook.md). If a part opens with `#!`, its first comment opens the script. */
export function assembleHostScript(name: HostScriptName, read: (part: string) => string): string {
  const parts = hostScriptParts[name].map((part) => read(part).replaceAll(/^#: .*\n/gm, ""));
  const opening = /^#!.*\n(?:#.*\n)*/;
  const openings = parts.flatMap((text) => opening.exec(text)?.[0] ?? []);
  return [...openings, ...parts.map((text) => text.replace(opening, ""))].join("\n");
}
