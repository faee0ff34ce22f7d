// Reads upstart jobs and their overrides.
import type { NodeFiles } from "../files/node-files.ts";
import { environmentOf, readShell } from "../syntax/shell.ts";
import { serviceSettingsOf, type InitReader, type ServiceDefinition } from "./service-definition.ts";
import { openFilesIn } from "./start-script.ts";
import { indexByName, join, matchAll, replaceAll, setting, toTexts, trim, type Traced } from "../syntax/traced.ts";

/** Stanzas that are imported, or that only affect how upstart monitors the process. All others are reported. */
const understood =
  /^(?:description|author|version|usage|emits|start on|stop on|and|or|\(|manual|respawn|normal exit|expect|task|env|export|exec|setuid|limit nofile|kill timeout|kill signal (?:SIG)?TERM|console)(?:\b|(?<=\())/;

/** The script that starts the daemon. */
const mainScript = /^[ \t]*script[ \t]*\n([^]*?)^[ \t]*end script[ \t]*$/dgm;

/** The hooks that run before and after the daemon. */
const hooks =
  /^[ \t]*(?:pre|post)-(?:start|stop)[ \t]+(?:script[ \t]*\n([^]*?)^[ \t]*end script[ \t]*$|exec[ \t]+(.*))/dgm;

function jobsIn(files: NodeFiles): readonly string[] {
  return files.list("/etc/init").flatMap((file) => /^(.+)\.conf$/.exec(file)?.[1] ?? []);
}

export function jobText(files: NodeFiles, name: string): string {
  return traceJob(files, name).text;
}

function traceJob(files: NodeFiles, name: string): Traced {
  return join([
    "\n",
    files.trace(`/etc/init/${name}.conf`) ?? "",
    "\n",
    files.trace(`/etc/init/${name}.override`) ?? "",
  ]);
}

export const upstart: InitReader = {
  defined: (files) => jobsIn(files).filter((name) => !jobText(files, name).includes("\nmanual")),
  enabled: (files) =>
    jobsIn(files).filter((name) => {
      const job = jobText(files, name);
      return job.lastIndexOf("\nstart on") > job.lastIndexOf("\nmanual");
    }),
  read: readJob,
};

function readJob(files: NodeFiles, name: string): ServiceDefinition {
  const path = `/etc/init/${name}.conf`;
  const job = traceJob(files, name);
  const withoutHooks = replaceAll(job, hooks, () => "");
  const [[, script] = []] = matchAll(withoutHooks, mainScript);
  const stanzas = replaceAll(withoutHooks, mainScript, () => "");
  // The last stanza wins, so an override file takes precedence.
  const readStanza = (stanza: string): Traced | undefined => {
    const value = [...matchAll(stanzas, new RegExp(`^[ \\t]*${stanza}[ \\t]+((?:\\\\\\n|.)*)`, "dgm"))].at(-1)?.[1];
    return value && trim(value);
  };
  const readFirstWord = (stanza: string): string | undefined => readStanza(stanza)?.text.split(/\s/)[0];

  const given = Array.from(
    matchAll(stanzas, /^[ \t]*env[ \t]+(\w+)=["']?(.*?)["']?$/dgm),
    ([, variable = "", value = ""]) => setting("variable", variable, value),
  );
  const start = { given: indexByName(given), folder: readFirstWord("chdir") };
  const main = readShell(script ?? readStanza("exec") ?? "", files, start);
  const others = [...matchAll(job, hooks)].flatMap(
    ([, hook, command]) => readShell(hook ?? command ?? "", files, start).commands,
  );
  const user = readFirstWord("setuid");
  return {
    name,
    init: "upstart",
    file: files.resolve(path) === undefined ? undefined : path,
    commands: [...main.commands, ...others],
    environment: new Map([...toTexts(given), ...environmentOf(main)]),
    traced: { commands: main.traced.commands, variables: [...given, ...main.traced.variables] },
    commandVariables: new Set(withoutHooks.text.match(/(?<=\$\{?)\w+/g)),
    user,
    serviceSettings: serviceSettingsOf({
      open_files: openFilesIn(main.commands, readStanza("limit nofile")?.text.split(/\s+/).at(-1), user),
      stop_timeout: readFirstWord("kill timeout"),
    }),
    unhandled: unhandledStanzas(files.read(path) ?? "", user),
  };
}

/** The names of the unhandled stanzas, such as `nice` and `limit memlock`. */
function unhandledStanzas(job: string, user: string | undefined): readonly string[] {
  const stanzas = job.replaceAll(hooks, "").replaceAll(mainScript, "").replaceAll("\\\n", " ");
  return stanzas
    .split("\n")
    .map((line) => line.replace(/#.*/, "").trim().replaceAll(/\s+/g, " "))
    .filter((line) => line !== "" && !understood.test(line) && line !== `setgid ${user ?? ""}`)
    .map((line) => /^(?:(?:limit|oom|kill|reload|apparmor) )?\S+/.exec(line)?.[0] ?? line);
}
