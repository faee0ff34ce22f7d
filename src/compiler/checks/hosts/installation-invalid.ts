// installation-invalid: a custom installation whose settings don't add up to a working command.
import { advise, removal } from "../../diagnostics/advice.ts";
import type { Member } from "../../model/cluster.ts";
import { isStandalone, launchOf, launchSetting, type LaunchName } from "../../model/launch.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import { declareRoleCheck, type Finding } from "../check.ts";

export default declareRoleCheck({
  code: "installation-invalid",
  severity: "error",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "incomplete or contradictory custom installation",
  why: `With \`packaging = custom\`, mesosc assumes nothing about where the daemon is installed. A Java daemon requires either \`jvm { classpath }\` or \`jvm { jar }\`, and Mesos requires \`service { executable }\`. The executable must have its usual file name, by which \`import\` and \`status --from\` recognize the daemon.

With \`jar\`, Java takes the class path and the main class from the file's manifest, and ignores any others.

\`ZooKeeperServerMain\` always starts a standalone server. In an ensemble, each server would accept writes to its own copy of the data.`,
  bad: `
ensemble main on m[1..3] {
  user      = zookeeper
  packaging = custom
              ^^^^^^ no class path
}`,
  good: ["custom", 'custom\n  jvm { classpath = ["/opt/zk/lib/*"] }'],
  *checkRole({ members }) {
    for (const member of members) yield* problemsOf(member);
  },
});

function* problemsOf(member: Member): Iterable<Finding> {
  const launch = launchOf(member);
  const facts = layoutOf(member)?.launch;
  if (launch === undefined || facts === undefined) return;
  const { role, packaging, packagingOrigin } = member;
  const daemon = daemonTitle(member);
  const span = packagingOrigin.kind === "written" ? packagingOrigin.span : role.span;
  if (launch.executable === "") {
    const help = "add `service { executable = … }` with its path";
    yield {
      span,
      message: `packaging ${packaging} requires the executable of ${daemon}`,
      label: "no executable",
      help,
    };
  }
  const executable = launchSetting(member, "executable");
  if (executable !== undefined && facts.executables?.some((name) => executable.text.endsWith(`/${name}`)) === false) {
    const help = `use a file named ${facts.executables.join(", ")}; it can be a link`;
    const message = `mesosc doesn't recognize ${executable.text} as the executable of ${daemon}`;
    yield { span: settingSpan(executable, role), message, label: "unexpected file name", help };
  }
  if (launch.classpath === "" && launch.jar === "") {
    const help = "add `jvm { classpath = […] }` or `jvm { jar = … }` with its paths";
    yield {
      span,
      message: `packaging ${packaging} requires the class path of ${daemon}`,
      label: "no class path",
      help,
    };
  }
  for (const name of launch.jar ? (["classpath", "main_class"] satisfies LaunchName[]) : []) {
    const setting = launchSetting(member, name);
    if (setting === undefined) continue;
    const message = `Java ignores \`${name}\` when it runs a \`jar\``;
    const help = advise`${removal(role, ["jvm", "jar"], "`jar`")}, and list that file in \`classpath\``;
    yield { span: settingSpan(setting, role), message, label: "conflicts with `jar`", help };
  }
  const mainClass = launchSetting(member, "main_class");
  if (mainClass !== undefined && role.kind === "ensemble" && role.servers.length > 1 && isStandalone(facts, launch)) {
    const message = `this main class starts a standalone server, but ensemble ${role.name} has ${role.servers.length} servers`;
    yield {
      span: settingSpan(mainClass, role),
      message,
      label: "never joins the ensemble",
      help: removal(role, ["jvm", "main_class"], "it"),
    };
  }
}
