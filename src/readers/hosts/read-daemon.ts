// Reads a daemon's arguments from the files of its layout, as its start script does.
//
// `found` is the layout (a packaging's files and start command) that matches the service. For ZooKeeper's tarball in /opt/zk,
// this reads /opt/zk/conf/zoo.cfg and `myid`, and returns `{ packaging: "tarball", prefix: "/opt/zk", id: 1, options, … }`. Its
// `absentVariables` are ZOOCFGDIR and ZOO_LOG_DIR, which only the generated service would set. `written` has the positions of the
// values. `launch` is set only for an installation that fits no specific packaging, and has its class path and main class.
// `home` is the parent of the executable's `bin`, here /opt/zk. `behavior` has the service's limits and restart policy, such as
// `open_files` for `LimitNOFILE=4096`. `instance` is "batch" for a second Marathon, `marathon-batch`, that has its own files.
import { isWildcard } from "../../compiler/model/network/loopback.ts";
import { listServers } from "../../compiler/record/server-line.ts";
import type { FileFacts } from "../../compiler/targets/target.ts";
import { addFlags, addOption } from "./add-option.ts";
import { describeCleanedId } from "./cleaned-text.ts";
import { addVariable } from "./add-variable.ts";
import { isJava, readWords } from "./syntax/command-words.ts";
import { findUnused, namesSetIn } from "./find-unused.ts";
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillNames } from "./layouts/layouts.ts";
import { locateFile, type Candidate } from "./layouts/match-layout.ts";
import { nameOf, type NodeFiles } from "./files/node-files.ts";
import type { DaemonArguments } from "./daemon-arguments.ts";
import { createDraft, ownScriptOf, type DaemonDraft } from "./daemon-draft.ts";
import { parseProperties } from "./syntax/properties.ts";
import { describeUnresolvedLogs, readJava } from "./read-java.ts";
import { launchToKeep, resolveRelativePaths } from "./read-launch.ts";
import { hasVariables, readSettingsFile } from "./read-settings.ts";
import { siblingPath } from "./overrides.ts";
import { unknownText } from "./syntax/shell-words.ts";
import { expanded, setting, trim, type Setting } from "./syntax/traced.ts";

/** Later sources take precedence: the environment, then the files, then the command. */
export function readDaemon(
  found: Candidate,
  service: ServiceDefinition,
  hostFiles: NodeFiles,
): Omit<DaemonArguments, "isPackagingKnown" | "fitsExactly"> {
  const daemon = createDraft(found, service, hostFiles);
  const { environmentFiles = [], isRunning = false } = service;
  readEnvironment(daemon);
  const located = filesToRead(daemon);
  for (const { facts, path } of located) readSettingsFile(facts, path, daemon);
  const command = readWords(found.words);
  addFlags(daemon, command.options, found.command?.written.words ?? [], daemon.file);
  resolveRelativePaths(daemon);
  if (!isRunning) addImplied(daemon);
  const { id, written: writtenId } = readId(daemon);
  addClientPort(daemon, id);
  const { jvm, written: writtenJvm } = readJava(daemon, command.jvm);

  // `findUnused` searches for `NAME=value` lines that no reader has consumed, so it gets the files in that syntax: shell scripts,
  // environment files and properties. The start script that mesosc generates for the generic packaging has such lines too.
  const withNames = located.filter(({ facts }) => hasVariables(facts) || facts.reader === "properties");
  const paths = [...environmentFiles, ...withNames.map(({ path }) => path)].concat(ownScriptOf(found) ?? []);
  const unused = findUnused(daemon, command.others, paths);
  const { target, layout, packaging, instance, prefix } = found;
  const user = userOf(daemon);
  const { options, environment, behavior, secrets } = daemon;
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
    home: /^(\/.+)\/s?bin\/[^/]*$/.exec(found.started ?? "")?.[1],
    user,
    options,
    environment,
    absentVariables: Object.keys(layout.service.environment ?? {}).filter((name) => !daemon.names.has(name)),
    jvm,
    secrets,
    id,
    behavior,
    unused: [...daemon.unused, ...describeUnresolvedLogs(daemon), ...unused],
    missing: missingFiles(daemon, located),
    written: { ...daemon.written, jvm: writtenJvm, id: writtenId },
  };
}

function userOf({ found, service }: DaemonDraft): string {
  // If the service's definition is available and names no user, the service runs as root.
  // A bare process has a command too, but neither a name nor an init system.
  const isDefined = service.commands.length > 0 && (service.name !== "" || service.init !== undefined);
  const usual = isDefined ? undefined : found.layout.service.user;
  return found.command?.user ?? service.user ?? usual ?? "root";
}

function missingFiles({ files, included }: DaemonDraft, located: readonly LocatedFile[]): readonly string[] {
  const needed = located.filter(({ facts }) => facts.reader === "properties").map(({ path }) => path);
  return [...needed, ...included.values()].filter((path) => parseProperties(files.read(path) ?? "").size === 0);
}

interface LocatedFile {
  readonly facts: FileFacts;
  readonly path: string;
}

function filesToRead({ found, service, files }: DaemonDraft): readonly LocatedFile[] {
  // Without a start script, only the files that the daemon reads itself apply.
  // `before` has the words that precede the main class, such as `java -Xmx2g`.
  const isDirect = service.isRunning === true || found.before.some(isJava);
  const located: LocatedFile[] = [];
  for (const facts of found.layout.files) {
    if (isDirect && facts.reader !== "properties" && facts.reader !== "json") continue;
    const path = locateFile(facts, found, files);
    // The generic packaging takes this path from the command. It stays a placeholder if the command names no file, as when
    // ZooKeeper gets its port and data directory as arguments.
    if (path === "{config_file}") continue;
    // The generated service's environment file applies only if the host's service references it too. In that case, the service's
    // reader has read it, so it is in `seen`. With `exportsAll`, the start script sources the file for every service.
    const isOfService = facts.path === found.layout.service.environmentFile && service.commands.length > 0;
    if (isOfService && facts.exportsAll !== true && !files.seen.has(files.resolve(path) ?? "")) continue;
    located.push({ facts, path });
    // ZooKeeper's script sources `java.env` after zookeeper-env.sh, from the same directory. If a host only has `java.env`, then
    // `path` is already that file.
    if (facts.thenReads === undefined) continue;
    const next = siblingPath(path, facts.thenReads);
    if (next !== path) located.push({ facts, path: next });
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
  for (const [name, written] of daemon.variables) {
    if (commandVariables?.has(name) === true) continue;
    const file = variableFiles.findLast(({ names }) => names.includes(name))?.path ?? daemon.file;
    addVariable(daemon, { name, value: written.text, file, written });
  }
}

/**
 * Adds the options that the start script takes from other daemons' files. If /etc/mesos/zk has `zk://z1:2181/mesos`, Marathon's
 * `master` is that URL. Its `zk` has the template `as: "zk://{hosts}/marathon"`, and becomes `zk://z1:2181/marathon`.
 */
function addImplied(daemon: DaemonDraft): void {
  const { found, files, options } = daemon;
  for (const { option, path, as = "" } of found.layout.implied ?? []) {
    const url = trim((options.has(option) ? undefined : files.trace(path)) ?? { text: "" });
    if (url.text === "") continue;
    const hosts = /^zk:\/\/([^/]+)/.exec(url.text)?.[1] ?? url.text;
    const value = as === "" ? url : expanded(url, as.replace("{hosts}", hosts));
    addOption(daemon, option, value.text, path, setting("file", nameOf(path), value));
  }
}

/** A server's own line can include the client port: `server.1=zk1:2888:3888;2181`. */
function addClientPort(daemon: DaemonDraft, id: number | undefined): void {
  const { options } = daemon;
  const servers = listServers(options);
  const own = servers.findLast((server) => server.id === id);
  // If the server's own line isn't known, a port that all lines have is still certain.
  const lines = own === undefined ? servers : [own];
  const clients = lines.map(({ client }) => client);
  const common = (part: "host" | "port"): string | undefined =>
    clients.every((client) => client?.[part] === clients[0]?.[part]) ? clients[0]?.[part] : undefined;
  const [host, port, file] = [common("host") ?? "", common("port"), options.get(lines[0]?.key ?? "")?.file ?? ""];
  if (port !== undefined && !options.has("clientPort")) addOption(daemon, "clientPort", port, file);
  // ZooKeeper listens at the address in the line, even if `clientPort` is set.
  if (host !== "" && !isWildcard(host) && !options.has("clientPortAddress"))
    addOption(daemon, "clientPortAddress", host, file);
}

/** ZooKeeper reads `myid` in its data directory. */
function readId({ found, options, files, unused }: DaemonDraft): {
  readonly id?: number;
  readonly written?: Setting | undefined;
} {
  const layoutFiles = found.layout.files;
  // This is the file whose template receives the server's ID.
  const idFile = layoutFiles.find(({ view = {} }) => Object.values(view).includes("member.id"));
  if (idFile === undefined) return {};
  const links = layoutFiles.filter(({ link }) => link === idFile.path).map(({ path }) => path);
  let invalid: Setting | undefined;
  for (const path of [...links, idFile.path]) {
    const real = fillNames(path, found).replace(
      /\{setting:([\w.]+)\}/,
      (_, name: string) => options.get(name)?.text ?? "",
    );
    const content = files.trace(real);
    if (content === undefined) continue;
    const written = setting("file", nameOf(real), trim(content));
    // ZooKeeper reads only the first line. Debian's package ships a placeholder sentence in this file.
    // Quotes and whitespace around the number are tolerated, as in `"1"`, but letters and a minus sign aren't.
    const digits = /^\W*?(?<!-)(\d+)[^\w\r\n]*$/my.exec(content.text)?.[1];
    if (digits !== undefined && !content.text.includes(unknownText)) {
      unused.push(...describeCleanedId(content, real));
      return { id: Number(digits), written };
    }
    // Text without an origin is the package's default, which the user didn't write.
    if (content.origin !== undefined) invalid ??= written;
  }
  return { written: invalid };
}
