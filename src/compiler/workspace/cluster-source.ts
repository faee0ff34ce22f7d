// Distinguishes a cluster file from a daemon's own configuration, without loading the code that reads the latter.
import { serverKeyPattern } from "../record/server-line.ts";
import { declarationWords, modifierWords } from "../syntax/syntax.ts";

/** Excludes a key such as `cluster = a` or `node: b`. */
const declarationStart = new RegExp(
  String.raw`^(?:${[...declarationWords, ...modifierWords].join("|")})(?:[ \t]+[^\s=:]|[ \t]*["{])`,
);
/** Lines that other formats and prose don't have, which identify a cluster file whose first statement is damaged. */
const typicalLines = [
  /^[ \t]*(?:cluster[ \t]+[\w".-]+|versions)[ \t]*\{/m,
  /^[ \t]*node \S+[ \t]+at \d/m,
  /^[ \t]*(?:masters|agents|(?:ensemble|framework) \S+)[ \t]+on \S+[ \t]*(?:[{,#]|$)/m,
  // A misspelled keyword before a range of nodes.
  /^[a-z]+(?: \S+)? on [\w-]+\[\d+\.\./m,
];
/** The strings of a manifest or a script can have any lines, even those of a cluster file. */
const manifestOrScript = /^#!|\bapiVersion["']?[ \t]*:/;
/** A line of a zoo.cfg, of `/etc/mesos/zk` or of a file with variables. */
const daemonLine = new RegExp(
  String.raw`^[ \t]*(?:(?:dataDir|clientPort|tickTime|initLimit|syncLimit|${serverKeyPattern})[=: \t]|zk://|(?:export +)?MESOS_\w+=)`,
  "m",
);
/** A key of a Compose file in any style of YAML, or a command that starts a container. */
const containerWords =
  /(?:^|[{,])[ \t]*["']?(?:services|include|image)["']?:|\b(?:docker|podman) +(?:container +)?run\b/m;
const firstStatement = /^[ \t]*((?!\/\/)[^\s#].*)/m;

function firstStatementOf(text: string): string {
  let rest = text;
  for (;;) {
    const found = firstStatement.exec(rest);
    const statement = found?.[1] ?? "";
    const end = statement.startsWith("/*") ? rest.indexOf("*/", found?.index) : -1;
    if (end < 0) return statement;
    rest = rest.slice(end + "*/".length);
  }
}

/** Whether the text is a zoo.cfg, a Compose file or a similar file, which only `check` and `import` accept. */
export function isDaemonSource(text: string): boolean {
  return !isClusterSource(text, true);
}

/** `isExpected` decides for a text that is neither, such as an empty one. It is set for standard input and for `*.mesos`. */
export function isClusterSource(content: string, isExpected: boolean): boolean {
  const text = content.replace(/^\uFEFF/, "");
  if (declarationStart.test(firstStatementOf(text))) return true;
  if (text.includes("\0")) return isExpected;
  if (manifestOrScript.test(text)) return false;
  if (typicalLines.some((line) => line.test(text))) return true;
  if (containerWords.test(text)) return false;
  // The block of an ensemble can have the same lines as a zoo.cfg.
  return isExpected && (!daemonLine.test(text) || /^\}/m.test(text));
}
