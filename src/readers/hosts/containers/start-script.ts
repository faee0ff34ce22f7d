// Collects the text of a container's start script, and lists what it mentions. Nothing is evaluated.
import { isServerKey, serverKey } from "../../../compiler/record/server-line.ts";
import { unknownMarker } from "../syntax/shell-words.ts";

export interface StartScript {
  /** The command, the script files that it runs, and the values of the variables that they read. Without comments. */
  readonly text: string;
  /** The variables that it reads. */
  readonly reads: ReadonlySet<string>;
  /** False if it runs a file that can't be read, or text that it computes. */
  readonly isComplete: boolean;
}

/** The scripts with which the known images write their configuration. */
export const imageScript =
  /(?<![\w./-])(?:\/?(?:docker-)?entrypoint\.sh|\/run\.sh|\/opt\/bitnami\/scripts\/[\w/.-]+|\/etc\/confluent\/docker\/\S+)/;

export const serverScript = /zkServer\.sh|zookeeper-server-start/;

/** `eval "$(…)"`, `source $FILE` and `export $(cat file)` set variables whose names aren't in the text. */
const computesNames = /\beval\b|(?:\b(?:export|env|source)|(?:^|[;&]) *\.) +["']?[$`\uFDD0]/m;

/** Each container reads its scripts again, so a longer text counts as unavailable. */
const maxLength = 50_000;
const maxValueLength = 2000;

/** `readFile` takes a path in the container. For `sh /scripts/setup.sh`, the text includes that file. */
export function readStartScript(
  words: readonly string[],
  variables: ReadonlyMap<string, string>,
  readFile: (path: string) => string | undefined,
): StartScript {
  const parts = [words.map(withoutComments).join(" ")];
  const seen = new Set<string>();
  let length = 0;
  let isComplete = true;
  // The loop also visits the parts that it adds.
  for (const part of parts) {
    length += part.length;
    if (length > maxLength) return { text: "", reads: new Set(), isComplete: false };
    for (const program of listPrograms(part)) {
      if (seen.has(program) || !isScriptFile(program)) continue;
      seen.add(program);
      const content = readFile(program);
      if (content !== undefined && content !== unknownMarker && content.length <= maxLength)
        parts.push(withoutComments(content));
      else if (!imageScript.test(program) && !serverScript.test(program)) isComplete = false;
    }
  }
  const text = parts.join("\n");
  const reads = new Set(text.match(/(?<=\$\{?|\$\(\( ?)\w+/g));
  const values = [...reads].flatMap((name) => variables.get(name)?.slice(0, maxValueLength) ?? []);
  return { text: [text, ...values].join("\n"), reads, isComplete: isComplete && !computesNames.test(text) };
}

export function withoutComments(script: string): string {
  return script.replaceAll(/.+/g, (line) => line.slice(0, findCommentStart(line))).replaceAll("\\\n", " ");
}

const quotedOrComment = /\\.|'[^']*'|"(?:[^"\\]|\\.)*"|(?<![^\s;&])#/g;

/** The length of the line if it has no comment. Only the last `#` of `echo "a # b" ${NAME##*-} # c` starts one. */
export function findCommentStart(line: string): number {
  for (const { 0: token, index } of line.matchAll(quotedOrComment)) if (token === "#") return index;
  return line.length;
}

/** A word that can precede the program of a command: an assignment, a flag, a keyword, a shell or a wrapper. */
const prefix =
  /^(?:\w+=.*|-.*|[!{.]|if|then|else|do|while|until|exec|env|source|tini|dumb-init|(?:\S*\/)?(?:ba|a)?sh|)$/;

/** `hostname` and `/setup.sh` for `ID=$(hostname) && exec bash /setup.sh`. */
function listPrograms(script: string): readonly string[] {
  const commands = script.replaceAll(/["']|\b(?:gosu|su-exec) \S+/g, "").split(/[\n;&|(`]/);
  return commands.flatMap((command) => command.split(/[\s)]/).find((word) => !prefix.test(word)) ?? []);
}

/** A program without a path, or in a directory of the system, is one of the image's tools. */
function isScriptFile(program: string): boolean {
  if (program === unknownMarker || program.endsWith(".sh")) return true;
  return /^(?:\.{0,2}|\$\{?\w+\}?)\/\w/.test(program) && !/^(?:\/usr)?\/s?bin\//.test(program);
}

/**
 * The words that can name a setting. A variable that is only read doesn't count, so the result for
 * `echo $ID > $ZOO_DATA_DIR/myid; export JVMFLAGS=-Dzookeeper.forceSync=no` has `myid`, `JVMFLAGS` and `forceSync`.
 */
export function listMentions({ text }: Pick<StartScript, "text">): ReadonlySet<string> {
  const words = text.replaceAll(/\$\w+|\$\{\w+\b(?!:?=)|-D(?:zookeeper\.)?/g, " ").match(/\w[\w.]*/g) ?? [];
  // `server.1` and `server.$i` count, but `server.jks` doesn't.
  return new Set(words.map((word) => (isServerKey(word) && !/[a-z]$/i.test(word) ? serverKey("N") : word)));
}

export const configurationFile =
  /\.cfg\b|(?:zookeeper|zk|zoo)[\w-]{0,40}\.properties|\$\{?\w*(?:CFG|CONF|CONFIG)(?:_?FILE)?\b/;
const copiesToDirectory = /\b(?:cp|mv|ln|tar|rsync) .*(?:\/conf(?:ig)?\b|\/etc\/kafka|CONF_DIR|ZOOCFGDIR)/;
const selectsDirectory = /\b(?:ZOO_CONF_DIR|ZOOCFGDIR|ZOOCFG)=|zkServer\.sh --config/;

/** The most that the script does to the configuration file. `appends` means lines that are in the script's own text. */
export function findConfigurationChange({ text }: StartScript): "none" | "appends" | "edits" | "replaces" {
  const changes = new Set(text.split(/\n|&&|; /).map(classifyCommand));
  return (["replaces", "edits", "appends"] as const).find((change) => changes.has(change)) ?? "none";
}

function classifyCommand(command: string): ReturnType<typeof findConfigurationChange> {
  if (selectsDirectory.test(command) || copiesToDirectory.test(command.slice(0, 1000))) return "replaces";
  if (!configurationFile.test(command)) return "none";
  if (/\bsed +-\w*i/.test(command)) return "edits";
  if (command.includes(">>") && /\b(?:echo|printf)\b|<</.test(command)) return "appends";
  const onlyReads = /\b(?:cat|grep|echo|ls)\b|\[ /.test(command) && !/>|\btee\b/.test(command);
  return onlyReads ? "none" : "replaces";
}
