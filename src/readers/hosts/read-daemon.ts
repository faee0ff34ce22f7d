// Reads a daemon's arguments from the files of its layout, as its start script does.
//
// For ZooKeeper's tarball in /opt/zk, this reads /opt/zk/conf/zoo.cfg and `myid`, and returns `{ packaging: "tarball", prefix:
// "/opt/zk", id: 1, options, … }`. Its `absentVariables` are ZOOCFGDIR and ZOO_LOG_DIR, which only the generated service would
// set.
import { isWildcard } from "../../compiler/model/network/loopback.ts";
import { listServers } from "../../compiler/record/server-line.ts";
import type { FileFacts } from "../../compiler/targets/target.ts";
import { addFlags, addOption } from "./add-option.ts";
import { describeCleanedId } from "./cleaned-text.ts";
import { addVariable } from "./add-variable.ts";
import { isJava, readWords } from "./syntax/command-words.ts";
import { findImportIssues, namesSetIn } from "./import-issues.ts";
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillNames } from "./layouts/layouts.ts";
import { locateFile, type LayoutMatch } from "./layouts/match-layout.ts";
import { nameOf, type NodeFiles } from "./files/node-files.ts";
import type { DaemonArguments } from "./daemon-arguments.ts";
import { createDraft, ownScriptOf, type DaemonDraft } from "./daemon-draft.ts";
import { parseProperties } from "./syntax/properties.ts";
import { describeUnresolvedLogs, readJava } from "./read-java.ts";
import { launchToKeep, resolveRelativePaths } from "./read-launch.ts";
import { hasVariables, readSettingsFile } from "./read-settings.ts";
import { siblingPath } from "./overrides.ts";
import { unknownMarker } from "./syntax/shell-words.ts";
import { expanded, setting, trim, type TracedSetting } from "./syntax/traced.ts";

/** Later sources take precedence: the environment, then the files, then the command. */
export function readDaemon(
  layoutMatch: LayoutMatch,
  service: ServiceDefinition,
  hostFiles: NodeFiles,
): Omit<DaemonArguments, "isPackagingKnown" | "fitsExactly"> {
  const daemon = createDraft(layoutMatch, service, hostFiles);
  const { environmentFiles = [], isRunning = false } = service;
  readEnvironment(daemon);
  const located = filesToRead(daemon);
  for (const { fileFacts, path } of located) readSettingsFile(fileFacts, path, daemon);
  const command = readWords(layoutMatch.words);
  addFlags(daemon, command.options, layoutMatch.command?.traced.words ?? [], daemon.file);
  resolveRelativePaths(daemon);
  if (!isRunning) addImplied(daemon);
  const { id, traced: writtenId } = readId(daemon);
  addClientPorts(daemon, id);
  const { jvm, traced: writtenJvm } = readJava(daemon, command.jvm);

  // `findImportIssues` searches for `NAME=value` lines that no reader has consumed, so it gets the files in that syntax: shell
  // scripts, environment files and properties. The start script that mesosc generates for the generic packaging has such lines
  // too.
  const withNames = located.filter(({ fileFacts }) => hasVariables(fileFacts) || fileFacts.reader === "properties");
  const paths = [...environmentFiles, ...withNames.map(({ path }) => path)].concat(ownScriptOf(layoutMatch) ?? []);
  const importIssues = findImportIssues(daemon, command.others, paths);
  const { target, layout, packaging, instance, prefix } = layoutMatch;
  const user = userOf(daemon);
  const { options, environment, serviceSettings, secrets } = daemon;
  return {
    target,
    packaging,
    layout,
    instance,
    service: service.name === "" ? layout.service.name : service.name,
    init: service.init,
    definedIn: service.file,
    process: isRunning ? service.file : undefined,
    prefix,
    launch: launchToKeep(daemon, user),
    home: /^(\/.+)\/s?bin\/[^/]*$/.exec(layoutMatch.executablePath ?? "")?.[1],
    user,
    options,
    environment,
    absentVariables: Object.keys(layout.service.environment ?? {}).filter((name) => !daemon.names.has(name)),
    jvm,
    secrets,
    id,
    serviceSettings,
    importIssues: [...daemon.importIssues, ...describeUnresolvedLogs(daemon), ...importIssues],
    missing: missingFiles(daemon, located),
    traced: { ...daemon.traced, jvm: writtenJvm, id: writtenId },
  };
}

function userOf({ layoutMatch, service }: DaemonDraft): string {
  // If the service's definition is available and names no user, the service runs as root.
  // A bare process has a command too, but neither a name nor an init system.
  const isDefined = service.commands.length > 0 && (service.name !== "" || service.init !== undefined);
  const usual = isDefined ? undefined : layoutMatch.layout.service.user;
  return layoutMatch.command?.user ?? service.user ?? usual ?? "root";
}

function missingFiles({ files, included }: DaemonDraft, located: readonly LocatedFile[]): readonly string[] {
  const needed = located.filter(({ fileFacts }) => fileFacts.reader === "properties").map(({ path }) => path);
  return [...needed, ...included.values()].filter((path) => parseProperties(files.read(path) ?? "").size === 0);
}

interface LocatedFile {
  readonly fileFacts: FileFacts;
  readonly path: string;
}

function filesToRead({ layoutMatch, service, files }: DaemonDraft): readonly LocatedFile[] {
  // Without a start script, only the files that the daemon reads itself apply.
  const isDirect = service.isRunning === true || layoutMatch.wordsBefore.some(isJava);
  const located: LocatedFile[] = [];
  for (const fileFacts of layoutMatch.layout.files) {
    if (isDirect && fileFacts.reader !== "properties" && fileFacts.reader !== "json") continue;
    const path = locateFile(fileFacts, layoutMatch, files);
    // The generic packaging takes this path from the command. It stays a placeholder if the command names no file, as when
    // ZooKeeper gets its port and data directory as arguments.
    if (path === "{config_file}") continue;
    // The generated service's environment file applies only if the host's service references it too. In that case, the service's
    // reader has read it, so it is in `seen`. With `exportsAll`, the start script sources the file for every service.
    const isOfService = fileFacts.path === layoutMatch.layout.service.environmentFile && service.commands.length > 0;
    if (isOfService && fileFacts.exportsAll !== true && !files.seen.has(files.resolve(path) ?? "")) continue;
    located.push({ fileFacts, path });
    // ZooKeeper's script sources `java.env` after zookeeper-env.sh, from the same directory. If a host only has `java.env`, then
    // `path` is already that file.
    if (fileFacts.thenReads === undefined) continue;
    const next = siblingPath(path, fileFacts.thenReads);
    if (next !== path) located.push({ fileFacts, path: next });
  }
  return located;
}

/**
 * Adds the variables that the service sets. `commandVariables` are skipped, because they only serve its command, as `CFG` does in
 * `ExecStart=/opt/zk/bin/zkServer.sh start-foreground $CFG`.
 */
function readEnvironment(daemon: DaemonDraft): void {
  const { environmentFiles = [], commandVariables } = daemon.service;
  const variableFiles = environmentFiles.map((path) => ({
    path,
    names: namesSetIn(daemon.hostFiles.read(path) ?? ""),
  }));
  for (const [name, traced] of daemon.variables) {
    if (commandVariables?.has(name) === true) continue;
    const file = variableFiles.findLast(({ names }) => names.includes(name))?.path ?? daemon.file;
    addVariable(daemon, { name, value: traced.text, file, traced });
  }
}

/**
 * Adds the options that the start script takes from other daemons' files. If /etc/mesos/zk has `zk://z1:2181/mesos`, Marathon's
 * `master` is that URL. Its `zk` has the template `as: "zk://{hosts}/marathon"`, and becomes `zk://z1:2181/marathon`.
 */
function addImplied(daemon: DaemonDraft): void {
  const { layoutMatch, files, options } = daemon;
  for (const { option, path, as = "" } of layoutMatch.layout.implied ?? []) {
    const url = trim((options.has(option) ? undefined : files.trace(path)) ?? { text: "" });
    if (url.text === "") continue;
    const hosts = /^zk:\/\/([^/]+)/.exec(url.text)?.[1] ?? url.text;
    const value = as === "" ? url : expanded(url, as.replace("{hosts}", hosts));
    addOption(daemon, option, value.text, path, setting("file", nameOf(path), value));
  }
}

/** A server's own line can include the client ports: `server.1=zk1:2888:3888;2181`, and then `;2281` for TLS. */
function addClientPorts(daemon: DaemonDraft, id: number | undefined): void {
  const { options } = daemon;
  const servers = listServers(options);
  const ownEntry = servers.findLast((server) => server.id === id);
  // If the server's own line isn't known, a port that all lines have is still certain.
  const lines = ownEntry === undefined ? servers : [ownEntry];
  const file = options.get(lines[0]?.key ?? "")?.file ?? "";
  for (const field of ["client", "secureClient"] as const) {
    const clients = lines.map((line) => line[field]);
    const common = (part: "host" | "port"): string | undefined =>
      clients.every((client) => client?.[part] === clients[0]?.[part]) ? clients[0]?.[part] : undefined;
    const [host, port] = [common("host") ?? "", common("port")];
    if (port !== undefined && !options.has(`${field}Port`)) addOption(daemon, `${field}Port`, port, file);
    // ZooKeeper listens at the address in the line, even if `clientPort` is set.
    if (host !== "" && !isWildcard(host) && !options.has(`${field}PortAddress`))
      addOption(daemon, `${field}PortAddress`, host, file);
  }
}

/** ZooKeeper reads `myid` in its data directory. */
function readId({ layoutMatch, options, files, importIssues }: DaemonDraft): {
  readonly id?: number;
  readonly traced?: TracedSetting | undefined;
} {
  const layoutFiles = layoutMatch.layout.files;
  // This is the file whose template receives the server's ID.
  const idFile = layoutFiles.find(({ view = {} }) => Object.values(view).includes("member.id"));
  if (idFile === undefined) return {};
  const links = layoutFiles.filter(({ link }) => link === idFile.path).map(({ path }) => path);
  let invalid: TracedSetting | undefined;
  for (const path of [...links, idFile.path]) {
    const real = fillNames(path, layoutMatch).replace(
      /\{setting:([\w.]+)\}/,
      (_, name: string) => options.get(name)?.text ?? "",
    );
    const content = files.trace(real);
    if (content === undefined) continue;
    const traced = setting("file", nameOf(real), trim(content));
    // ZooKeeper reads only the first line. Debian's package ships a placeholder sentence in this file.
    // Quotes and whitespace around the number are tolerated, as in `"1"`, but letters and a minus sign aren't.
    const digits = /^\W*?(?<!-)(\d+)[^\w\r\n]*$/my.exec(content.text)?.[1];
    if (digits !== undefined && !content.text.includes(unknownMarker)) {
      importIssues.push(...describeCleanedId(content, real));
      return { id: Number(digits), traced };
    }
    // Text without an origin is the package's default, which the user didn't write.
    if (content.origin !== undefined) invalid ??= traced;
  }
  return { traced: invalid };
}
