// Reports running daemons that mesosc can't manage, such as Mesos tasks and the ZooKeeper server that HBase starts.
import type { Targets } from "../../../compiler/targets/target.ts";
import { parseJavaCommand } from "../../hosts/syntax/java-command.ts";
import { genericLayoutsOf, isJarOf } from "../../hosts/layouts/layouts.ts";
import { candidateFor } from "../../hosts/layouts/match-layout.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import { runningProcesses } from "../../hosts/processes/processes.ts";
import { commandsOf } from "../../hosts/init/start-commands.ts";
import type { Unread } from "./unread-files.ts";

export function* unsupportedProcesses(files: NodeFiles, { daemons }: Targets): Iterable<Unread> {
  for (const id of files.read("/mesosc/tasks")?.match(/\d+/g) ?? [])
    yield { path: `process ${id}`, reason: "it is a Mesos task, which its framework manages" };
  for (const running of runningProcesses(files)) {
    const commands = commandsOf(running, files);
    const java = parseJavaCommand(commands[0]?.words ?? []);
    if (java === undefined) continue;
    const {
      mainClass,
      classpath: [jar = ""],
    } = java;
    for (const target of daemons.values()) {
      const [generic] = genericLayoutsOf(target);
      if (generic === undefined || candidateFor(generic, running, commands) !== undefined) continue;
      const classes = new Map(Object.entries(generic.layout.launch?.unsupportedClasses ?? {}));
      const ofJar = isJarOf(jar, target) ? `${nameOf(jar)} has arguments other than a configuration file` : undefined;
      const why = mainClass === undefined ? ofJar : classes.get(mainClass);
      if (why === undefined) continue;
      yield { path: running.file ?? "", reason: `mesosc can't manage this ${target.title}: ${why}` };
    }
  }
}
