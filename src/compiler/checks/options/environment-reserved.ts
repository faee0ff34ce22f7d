// environment-reserved: an environment variable that is reserved by the daemon or its start script.
import { removeUnderlined } from "../../diagnostics/advice.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { EnvironmentVariable, Member } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { optionOf } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { isKnown, matches } from "../../../support/secret.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { declareRoleCheck, type Problem } from "../check.ts";

/** Read-only variables, which make the start script exit, and variables that bash overwrites. */
const bashVariables = new Set(
  (
    "BASHOPTS BASH_VERSINFO EUID PPID SHELLOPTS UID " +
    "BASH BASHPID BASH_ALIASES BASH_ARGC BASH_ARGV BASH_CMDS BASH_COMMAND BASH_LINENO BASH_SOURCE BASH_SUBSHELL " +
    "BASH_VERSION DIRSTACK EPOCHREALTIME EPOCHSECONDS FUNCNAME GROUPS HISTCMD IFS LINENO OLDPWD OPTARG OPTERR OPTIND " +
    "PIPESTATUS POSIXLY_CORRECT PWD RANDOM SECONDS SHLVL SRANDOM _"
  ).split(" "),
);

export default declareRoleCheck({
  code: "environment-reserved",
  severity: "error",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "reserved environment variable",
  why: `Daemons also read their options from environment variables: MESOS_QUORUM is --quorum, and MARATHON_ZK is --zk. An option set this way bypasses all of mesosc's checks: its type, its version range, and the quorum and ZooKeeper URL that all nodes must share. It is also set twice, because mesosc writes the option as well. Mesos before 0.25 and Marathon then refuse to start, and later versions silently pick one of the two values. A variable that matches no option prevents Marathon and Chronos from starting.

The packages' wrappers also turn some plain variables into options (ULIMIT, ZK, MASTER, IP, PORT, CLUSTER, LOGS, ISOLATION). A few variables are always overwritten at startup: Mesos sets LIBPROCESS_PORT itself.

Most start scripts are written in bash. They exit if the environment contains one of its read-only variables, such as UID ("UID: readonly variable"), and they overwrite or misread variables that they use themselves, such as \`args\` or \`name\`.`,
  bad: `
masters on m[1..3] { environment { MESOS_QUORUM = 2 } }
                                   ^^^^^^^^^^^^ write \`quorum = …\``,
  good: ["environment { MESOS_QUORUM = 2 }", "quorum = 2"],
  *checkRole({ members }) {
    for (const member of members) {
      for (const variable of member.environment) {
        const found = problemWith(variable, member);
        if (found !== undefined) yield { span: variable.keySpan, ...found };
      }
    }
  },
});

const useBlock = "set options in the role's block, not in `environment`";

function problemWith({ name, text }: EnvironmentVariable, member: Member): Problem | undefined {
  const { target } = member.role;
  const daemon = daemonTitle(member);
  if (bashVariables.has(name)) {
    const message = `\`${name}\` is reserved by bash, which runs the start script of ${daemon}`;
    return { message, label: "reserved" };
  }
  if (name === "JAVA_HOME" && member.jvm.has("home"))
    return {
      message: "`JAVA_HOME` is already set by `jvm { home = … }`",
      label: "set twice",
      help: removeUnderlined("setting"),
    };
  const layout = layoutOf(member);
  const own = layout?.reservedVariables?.find((reserved) => reserved.name === name);
  const isOwn = own !== undefined && applies(own, member);
  if (isOwn || layout?.scriptVariables?.includes(name) === true) {
    const message = `\`${name}\` is reserved by the start script of ${daemon}`;
    return {
      message,
      label: isOwn && own.instead !== undefined ? writeInstead(own.instead, text, member) : "reserved",
    };
  }
  const prefix = target.environmentPrefix;
  // Start scripts find these variables with `env | grep ^PREFIX_`.
  if (prefix !== undefined && isKnown(text) && matches(text, new RegExp(`\\n${prefix}`))) {
    const message = `a line of \`${name}\` starts with \`${prefix}\`, so ${daemon} would read it as an option`;
    return { message, label: `a line starts with \`${prefix}\`` };
  }
  if (prefix === undefined || !name.startsWith(prefix) || isFree(name, target)) return undefined;
  // The name after the prefix is not case-sensitive.
  const option = name.slice(prefix.length).toLowerCase();
  const known = optionsIn(target, member.version);
  const instead = known.find((each) => each.toLowerCase().replaceAll(/[^a-z0-9_]/g, "_") === option);
  const message = `${daemon} reads \`${name}\` as option \`${instead ?? option}\``;
  if (instead !== undefined) return { message, label: writeInstead(instead, text, member), help: useBlock };
  const near = nearest(option, known);
  return {
    message: `${message}, which does not exist`,
    label: near === undefined ? "unknown option" : `did you mean \`${near} = …\`?`,
    help: near && useBlock,
  };
}

/** Repeats the user's value only if it is one of the option's choices, because any other text can be a password. */
function writeInstead(instead: string, text: EnvironmentVariable["text"], member: Member): string {
  if (!/^[\w.]+$/.test(instead)) return `write \`${instead}\``;
  const words = typeof text === "string" ? text.toLowerCase().split(/[\s,]+/) : [];
  const [choice = "…", other] =
    optionOf(member, instead)?.values?.filter((each) => words.includes(each.toLowerCase())) ?? [];
  return `write \`${instead} = ${other === undefined ? choice : "…"}\``;
}

function isFree(name: string, { freeVariables }: DaemonTarget): boolean {
  return freeVariables.some((free) => (free.endsWith("*") ? name.startsWith(free.slice(0, -1)) : name === free));
}

/** The names and aliases of the options in this version. */
function optionsIn({ options }: DaemonTarget, version: string): string[] {
  return [...options.values()]
    .flatMap((facts) => [facts, ...(facts.aliases ?? [])])
    .flatMap((named) => (inVersionRange(named, version) ? [named.name] : []));
}
