// Finds daemon configuration files that import didn't use, so that nothing is dropped silently.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { hasServerId } from "../../../compiler/record/server-line.ts";
import { render } from "../../../compiler/targets/render.ts";
import { withoutHeader } from "../../../compiler/text/generated-header.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { memoizeFiles } from "../../hosts/files/memoize-files.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";

/** Configuration on a host that isn't in the cluster file. */
export interface UnimportedFile {
  readonly path: string;
  readonly lines?: readonly number[];
  readonly reason: string;
}

/**
 * Must run after the daemons were read: `files.seen` has every file that was read so far, which counts as used. Reads through
 * `files.untracked()` aren't recorded there.
 *
 * If /etc/zookeeper/conf has zoo.cfg, zoo2.cfg and zoo_sample.cfg, the result is zoo2.cfg with the reason "no service reads it".
 */
export function unreadFiles(
  files: NodeFiles,
  targets: Targets,
  daemons: readonly DaemonArguments[],
): readonly UnimportedFile[] {
  const generatedNames = new Set(daemons.flatMap(({ layout }) => layout.files.map(({ path }) => nameOf(path))));
  const untracked = files.untracked();
  // Somebody may have sourced these files before starting a daemon manually.
  const unreadDirectory = daemons.some(({ state, init }) => state === "running" && init === undefined)
    ? "no service reads it; the settings come from the running process"
    : "no service that starts at boot reads it";
  const unread: UnimportedFile[] = [];

  // 1. The files that a start script would read. `definedIn` is the file that defines the service, if there is one.
  for (const daemon of daemons) {
    for (const path of filesOfScripts(daemon, generatedNames, files)) {
      const file = files.resolve(path);
      if (file === undefined || files.seen.has(file)) continue;
      if (generatedNames.has(nameOf(path))) unread.push({ path, reason: "mesosc generates its own copy of this file" });
      else if (daemon.definedIn === undefined) unread.push({ path, reason: withoutStartScript(path, untracked) });
      else unread.push({ path, reason: "no service reads it" });
    }
  }

  // 2. The daemons' directories in /etc. If no file in a directory was used, the directory is reported as a whole.
  for (const [directory, all] of daemonFiles(targets)(files)) {
    const unreadPaths = all.filter((path) => !files.seen.has(path) && !isNamed(path, daemons));
    if (unreadPaths.length === 0) continue;
    const withUserSettings = unreadPaths.filter((path) => !hasNoUserSettings(path, untracked, targets));
    if (unreadPaths.length === all.length && !all.some((path) => isNamedByLayout(path, daemons))) {
      if (withUserSettings.length > 0) unread.push({ path: directory, reason: unreadDirectory });
      continue;
    }
    for (const path of withUserSettings) {
      if (!generatedNames.has(nameOf(path))) unread.push({ path, reason: "no service reads it" });
      else if (!isGenerated(path, untracked.read(path), daemons))
        unread.push({ path, reason: "mesosc generates its own copy of this file" });
    }
  }
  // Links can lead to one file by several paths.
  return firstOfEach(unread, ({ path }) => untracked.resolve(path) ?? path);
}

/** Files that the start scripts of other versions read. */
function filesOfScripts(
  daemon: DaemonArguments,
  generatedNames: ReadonlySet<string>,
  files: NodeFiles,
): readonly string[] {
  const paths = [`/etc/default/${daemon.service}`, `/etc/sysconfig/${daemon.service}`];
  // For example, `java.env` next to a relocated `zoo.cfg`.
  for (const folder of foldersOutsideEtc(daemon)) {
    for (const name of files.list(folder)) if (generatedNames.has(name)) paths.push(folder + name);
  }
  return paths;
}

/** Other directories with the daemon's configuration, including its tarball's defaults. Each ends with a slash. */
function foldersOutsideEtc({ options, layout, prefix }: DaemonArguments): readonly string[] {
  // Filter out /etc first: nearly all paths are there, and this runs for every node.
  const paths = [...options.values()].map(({ file }) => file).filter((file) => !file.startsWith("/etc/"));
  if (prefix !== undefined) {
    for (const path of layout.files.flatMap(({ elsewhere = [] }) => elsewhere)) {
      if (path.startsWith("{prefix}")) paths.push(path.replace("{prefix}", prefix));
    }
  }
  const folders = new Set(paths.map((path) => path.replace(/[^/]*$/, "")));
  // /mesosc isn't a directory of the host: the collector stores the command lines of processes there.
  return [...folders].filter((folder) => folder !== "" && !/^\/etc\/|^\/mesosc\//.test(folder));
}

/** Without the start script, import can't determine whether the file's settings reach the daemon. */
function withoutStartScript(path: string, files: NodeFiles): string {
  const names = settingsIn(path, files);
  const lost = names.length === 0 ? "" : `, so the cluster file lacks ${formatList(names)}`;
  return `the start script that would read it is missing${lost}; use \`mesosc import --collector\` to include the script`;
}

/** Whether a daemon's argument references the file, which then stays in use: `-Dcom.sun.management.jmxremote.password.file=…`. */
function isNamed(path: string, daemons: readonly DaemonArguments[]): boolean {
  return daemons.some(({ jvm, environment }) => [...jvm, ...environment.values()].some((text) => text.includes(path)));
}

/** Whether a variable of the generated service references the file, as `KAFKA_LOG4J_OPTS` does. */
function isNamedByLayout(path: string, daemons: readonly DaemonArguments[]): boolean {
  return daemons.some(({ layout, service }) =>
    Object.values(layout.service.environment ?? {}).some((text) => text.replace("{service}", service).endsWith(path)),
  );
}

/**
 * Whether the file has the text that mesosc generates, with or without the header, such as its log4j.properties.
 *
 * `view` maps a template's variables to their sources: `{ level: "setting:logging_level" }`. Each is rendered as true or false,
 * depending on whether the daemon has that option, so this only recognizes templates that print no values.
 */
function isGenerated(path: string, text: string | undefined, daemons: readonly DaemonArguments[]): boolean {
  return daemons.some(({ target, layout, options }) =>
    layout.files.some(({ path: layoutPath, template = "", view = {} }) => {
      const templateSource = nameOf(layoutPath) === nameOf(path) ? target.templates.get(template) : undefined;
      const isSet = (source: string): boolean => options.has(source.replace("setting:", ""));
      const values = Object.fromEntries(Object.entries(view).map(([name, source]) => [name, isSet(source)]));
      return (
        templateSource !== undefined && withoutHeader(render(templateSource, values)) === withoutHeader(text ?? "")
      );
    }),
  );
}

/** Reports stray characters from editors, wikis and chats, which import removes. */
export function reportStrayCharacters({ strayCharacters }: NodeFiles): readonly UnimportedFile[] {
  const unread: UnimportedFile[] = [];
  for (const [path, what] of strayCharacters) {
    // Java and JSON ignore them.
    const isHarmless = what === "Windows line endings" && /\.(?:cfg|properties|json)$/.test(path);
    const effect = what === "UTF-16" ? "can't read" : "read literally";
    if (!isHarmless) unread.push({ path, reason: `${what}, which services on the host ${effect}` });
  }
  return unread;
}

/** Matches a daemon's directory, such as `/etc/mesos-master`, at the start of a path. Excludes system directories and mesosc's own. */
const daemonDirectory = /^\/etc\/(?!default|sysconfig|systemd|init|mesosc)[\w-]+(?=\/|$)/;

/** The configuration directories of all daemons, sorted. */
const directoriesOf = memoize(({ daemons }: Targets): readonly string[] => {
  const layouts = [...daemons.values()].flatMap(({ packagings }) => Object.values(packagings).flat());
  const paths = layouts.flatMap(({ files, service }) =>
    files.map(({ path }) => path.replace("{service}", service.name).replace("{instance}", "")),
  );
  return [...new Set(paths.flatMap((path) => daemonDirectory.exec(path)?.[0] ?? []))].sort();
});

/** The files in each configuration directory. */
const daemonFiles = memoize((targets: Targets) =>
  memoizeFiles((files) => new Map(directoriesOf(targets).map((directory) => [directory, filesIn(directory, files)]))),
);

function filesIn(path: string, files: NodeFiles): readonly string[] {
  const real = files.resolve(path);
  // The path is missing, or is a symbolic link, which can point anywhere on the host.
  if (real !== path) return [];
  return files.isDirectory(path) ? files.list(path).flatMap((name) => filesIn(`${path}/${name}`, files)) : [path];
}

/** Returns names such as `-Xmx512m`, `-Djute.maxbuffer` and `LimitNOFILE`. Values are omitted because they can be secret. */
export function settingsIn(path: string, files: NodeFiles): readonly string[] {
  // A symbolic link can point to any file on the host.
  if (files.resolve(path)?.endsWith(path) !== true) return [];
  const names = new Set<string>();
  for (const line of (files.read(path) ?? "").split("\n")) {
    if (/^\s*[#;]/.test(line)) continue;
    const jvmArguments = line.match(/-(?:X[\w:+-]+|D[\w.-]+)/g);
    const variable = /^\s*(?:export\s+|env\s+|Environment=["']?)?([A-Za-z_][\w.-]*)\s*=/.exec(line)?.[1];
    if (jvmArguments !== null) for (const name of jvmArguments) names.add(name);
    else if (variable !== undefined) names.add(variable);
  }
  return [...names];
}

/** `zoo_sample.cfg`, `acls.json.template`, `conf_example/`, `conf.dist/` */
const sample = /[/._-](?:samples?|examples?|templates?|dist|orig)(?:[/.]|$)/i;

/** Copies that editors, package managers and configuration management leave behind. */
const backup = /(?:~|\.(?:bak|old|save|swp|rpm(?:new|save|orig)|(?:dpkg|ucf)-\w+))$/i;

const documentation = /\/(?:README|LICENSE|NOTICE)[^/]*$|\.(?:md|xsl|dtd|xsd)$/i;

/**
 * Whether an unread file isn't worth reporting, because it has none of the operator's settings for the daemon: a sample, a
 * backup, documentation, a package's unchanged file, a file with only comments, or the configuration of other software.
 */
function hasNoUserSettings(path: string, files: NodeFiles, targets: Targets): boolean {
  if (sample.test(path) || backup.test(path) || documentation.test(path)) return true;
  const text = files.read(path);
  if (text === undefined) return false;
  const { names, packaged } = knownFiles(targets);
  if (packaged.has(`${path}\0${text}`)) return true;
  // An empty file can be a flag of Mesos.
  if (text.trim() !== "" && !/^\s*[^\s#]/m.test(text)) return true;
  return /\.(?:cfg|properties)$/.test(path) && !names.has(nameOf(path)) && isForOtherSoftware(text, targets);
}

/** For example, the broker's files next to ZooKeeper's in `/etc/kafka`. */
function isForOtherSoftware(text: string, { daemons }: Targets): boolean {
  const servers = [...daemons.values()].filter(({ role }) => role === "ensemble");
  const isOption = (key: string): boolean => hasServerId(key) || servers.some(({ options }) => options.has(key));
  const keys = [...parseProperties(text).keys()];
  // Other software can have a few options with the same names.
  return keys.filter(isOption).length * 2 <= keys.length;
}

/** The names of all layouts' files, and the paths and contents of the files that packages install. */
const knownFiles = memoize(({ daemons }: Targets) => {
  const layouts = [...daemons.values()].flatMap(({ packagings }) => Object.values(packagings).flat());
  return {
    names: new Set(layouts.flatMap(({ files }) => files.map(({ path }) => nameOf(path).replace("{instance}", "")))),
    packaged: new Set(layouts.flatMap(({ packaged = {} }) => Object.entries(packaged).map((file) => file.join("\0")))),
  };
});
