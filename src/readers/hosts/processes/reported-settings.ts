// Applies the settings that a running ZooKeeper server reported to the collector. Its file may have changed since it started.
import { isIPv6 } from "../../../compiler/catalog/ip-address.ts";
import { hasServerId, parseServerValue, withoutDefaultRole } from "../../../compiler/record/server-line.ts";
import { isObject, parseJson } from "../../../support/json.ts";
import type { DaemonArguments, ConfiguredOption, ImportIssue } from "../daemon-arguments.ts";
import { disagreement, property } from "./disagreements.ts";
import { nameOf, normalize, type NodeFiles } from "../files/node-files.ts";
import { parseProperties } from "../syntax/properties.ts";

type ConfiguredDaemon = Pick<DaemonArguments, "target" | "process" | "options" | "id" | "missing" | "importIssues">;
type Settings = ReadonlyMap<string, string>;

/** `files` are the host's files. */
export function withReportedSettings<Daemon extends ConfiguredDaemon>(daemon: Daemon, files: NodeFiles): Daemon {
  const { process } = daemon;
  if (process === undefined) return daemon;
  const reported = parseAnswer(files.read(`/mesosc/answers/${nameOf(process)}`) ?? "");
  if (!reported.has("tickTime")) return daemon;

  const options = new Map(daemon.options);
  const importIssues: ImportIssue[] = [];
  const file = options.get("dataDir")?.file ?? daemon.missing[0] ?? process;
  for (const [name, text] of [...differingSettings(daemon, reported), ...differingServers(daemon, reported)]) {
    const configured = options.get(name);
    const running: ConfiguredOption | undefined =
      text === undefined ? undefined : { text, content: undefined, file: process };
    if (running === undefined) options.delete(name);
    else options.set(name, running);
    // A relative path agrees with the absolute one that the server derived from it.
    const isRelative = name.endsWith("Dir") && configured?.text?.startsWith("/") === false;
    if (!isRelative) importIssues.push(disagreement(daemon, name, configured?.file ?? file, configured?.text, text));
  }
  // A standalone server reports the ID 0.
  const id = Number(reported.get("serverId") ?? 0) || daemon.id;
  if (daemon.id !== undefined && id !== daemon.id)
    importIssues.push(disagreement(daemon, property("server ID", "server ID"), "myid", String(daemon.id), String(id)));
  return { ...daemon, options, id, importIssues: [...daemon.importIssues, ...importIssues] };
}

/** Reads the response to `conf`, or the admin server's JSON, which has `tick_time` for `tickTime`. */
function parseAnswer(text: string): Settings {
  const json = parseJson(text);
  if (!isObject(json)) return parseProperties(text);
  const camelCase = (name: string): string => name.replaceAll(/_(\w)/g, (_, letter: string) => letter.toUpperCase());
  return new Map(Object.entries(json).map(([name, value]) => [camelCase(name), String(value)]));
}

type Difference = readonly [name: string, running: string | undefined];

/** Compares with the configured values, or else with those that the server derives if a setting is missing or -1. */
function* differingSettings({ options }: ConfiguredDaemon, reported: Settings): Iterable<Difference> {
  const tickTime = Number(reported.get("tickTime"));
  const defaults = {
    clientPort: -1,
    tickTime: 3000,
    initLimit: 0,
    syncLimit: 0,
    maxClientCnxns: 60,
    minSessionTimeout: 2 * tickTime,
    maxSessionTimeout: 20 * tickTime,
  };
  for (const [name, fallback] of Object.entries(defaults)) {
    const running = reported.get(name) ?? "";
    const configured = Number(options.get(name)?.text ?? -1);
    if (/^\d+$/.test(running) && Number(running) !== (configured === -1 ? fallback : configured)) yield [name, running];
  }

  const directoryIn = (text = ""): string => normalize(text).replace(/\/version-2$/, "");
  const data = directoryIn(reported.get("dataDir"));
  const log = directoryIn(reported.get("dataLogDir"));
  if (!data.startsWith("/") || !log.startsWith("/")) return;
  const configured = (name: string): string | undefined => options.get(name)?.text?.replace(/^\/.*/s, normalize);
  const writtenData = configured("dataDir");
  const writtenLog = configured("dataLogDir") ?? writtenData;
  // Some versions report the two directories under each other's names.
  if (data === writtenLog && log === writtenData) return;
  if (data !== writtenData) yield ["dataDir", data];
  if (log !== (configured("dataLogDir") ?? data)) yield ["dataLogDir", log === data ? undefined : log];
}

/** The members are reported from version 3.5 on, and only in response to `conf`. */
function* differingServers({ options }: ConfiguredDaemon, reported: Settings): Iterable<Difference> {
  if (!reported.keys().some(hasServerId)) return;
  for (const name of new Set([...reported.keys(), ...options.keys()].filter(hasServerId))) {
    const running = reported.get(name);
    const configured = options.get(name)?.text;
    // The server has its own notation for IPv6 addresses, and its own order for several addresses.
    if (running !== undefined && hasOwnNotation(configured)) continue;
    if (peerPart(running) !== peerPart(configured)) yield [name, running && withoutDefaultRole(running)];
  }
}

function hasOwnNotation(line = ""): boolean {
  const { host, addresses } = parseServerValue(line);
  return addresses.length > 1 || isIPv6(host);
}

/** The addresses and the role, without the client address. */
function peerPart(line = ""): string {
  const { addresses, role } = parseServerValue(line);
  return [...addresses.map(({ text }) => text.toLowerCase()), role].join(" ");
}
