// Adds the options that a daemon wasn't configured with, but that describe how it runs.
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { listServers } from "../../../compiler/record/server-line.ts";
import { replacementsOf } from "../../../compiler/targets/defaults.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments, ConfiguredOption } from "../../hosts/daemon-arguments.ts";
import { fillPath } from "../../hosts/layouts/layouts.ts";
import { stateOf } from "../nodes/node-facts.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";

type VersionedDaemon = DaemonArguments & { readonly version: Version | undefined };

type ImpliedOption = readonly [option: string, text: string];

/** An option that the daemon is configured with keeps its value. */
export function withImpliedOptions<Daemon extends VersionedDaemon>(daemon: Daemon, files: NodeFiles): Daemon {
  const file = daemon.definedIn ?? daemon.service;
  const implied = [...runningName(daemon, files), ...taskUser(daemon), ...disabled(daemon, files), ...listener(daemon)];
  const given = implied.map(([name, text]): readonly [string, ConfiguredOption] => [
    name,
    { text, content: undefined, file, isImplied: true },
  ]);
  const added = [...given, ...customLogging(daemon, files)].filter(([name]) => !daemon.options.has(name));
  return added.length === 0 ? daemon : { ...daemon, options: new Map([...daemon.options, ...added]) };
}

/** The host name that an agent looked up itself. Under a different name, it fails to start or loses its tasks. */
function* runningName(daemon: VersionedDaemon, files: NodeFiles): Iterable<ImpliedOption> {
  const { target, options } = daemon;
  if (!target.identity.some(({ option }) => option === "hostname")) return;
  // If the cluster file sets `hostname_lookup`, mesosc doesn't derive a host name.
  if (replacementsOf(target, "hostname").some((name) => options.has(name))) return;
  const { hostname } = stateOf(daemon, files);
  if (typeof hostname === "string") yield ["hostname", hostname];
}

/**
 * Tasks run as their framework's user unless an option names a different one. Since Marathon 1.5.0, and for root in every version,
 * the cluster file has to set that option, so a Marathon that runs as the user `marathon` gets `mesos_user = marathon`.
 */
function* taskUser({ target, user = "root", version }: VersionedDaemon): Iterable<ImpliedOption> {
  const option = target.contracts.registration?.user ?? "";
  const derivation = target.derived[option];
  // A derived constant is an object: `{ value: root, since: 1.5.0 }`. For Chronos, mesosc derives no user.
  if (typeof derivation !== "object") return;
  if (user === "root" || version === undefined || inVersionRange(derivation, version)) yield [option, user];
}

/**
 * Turns off the features that the package's own files can't start, but that the generated files could.
 *
 * A feature doesn't work `without` a library, which the file `in` has to mention. For example, Debian's ZooKeeper 3.8 gets
 * `admin.enableServer = false` unless /etc/zookeeper/conf/environment has "servlet-api".
 */
function* disabled(daemon: VersionedDaemon, files: NodeFiles): Iterable<ImpliedOption> {
  const { layout, version } = daemon;
  for (const feature of layout.disabled ?? []) {
    if (version === undefined || !inVersionRange(feature, version)) continue;
    const text = files.untracked().read(fillPath(feature.in, daemon)) ?? "";
    if (!text.includes(feature.without)) yield [feature.option, "false"];
  }
}

/** A server that lists itself as `0.0.0.0` listens on all addresses. The generated list has its address instead. */
function* listener({ target, options, version = target.defaultRelease }: VersionedDaemon): Iterable<ImpliedOption> {
  const option = target.rollout.health?.peers?.anyAddress;
  if (option === undefined || findOption(target, version, option) === undefined) return;
  const servers = listServers(options);
  if (servers.length > 1 && servers.some(({ host }) => isWildcard(host))) yield [option, "true"];
}

/**
 * Finds a daemon's own logging configuration, which the generated one would otherwise replace.
 * Returns the option that makes the daemon read the same configuration, if it does more than log to standard output.
 */
function customLogging(
  daemon: DaemonArguments & { readonly version: Version | undefined },
  files: NodeFiles,
): readonly (readonly [option: string, value: ConfiguredOption])[] {
  const { target, layout, options, version = target.defaultRelease } = daemon;
  // These options already reproduce the file's level and destination.
  if (options.has("log_dir") || options.has("logging_level")) return [];
  // The logging configuration is next to zoo.cfg, which is the file that sets the required option `dataDir`.
  const folder = options.get("dataDir")?.file.replace(/[^/]*$/, "");
  for (const facts of layout.files) {
    if (facts.replacedBy === undefined || folder === undefined || !inVersionRange(facts, version)) continue;
    const file = folder + nameOf(facts.path);
    const content = files.untracked().read(file);
    if (content === undefined || !isCustom(file, content)) continue;
    // Unlike the untracked read, this marks the file as used, so that it isn't reported as "not imported".
    files.read(file);
    return [[facts.replacedBy, { text: `file://${file}`, content, file }]];
  }
  return [];
}

/** Stock files leave the choice of level and destination to the start script, or log at `INFO` to the console. */
function isCustom(file: string, content: string): boolean {
  if (file.endsWith(".xml")) {
    const active = content.replaceAll(/<!--[^]*?-->/g, "");
    const [, level = "INFO", appenders = ""] = /<root\s+level="([^"]*)"\s*>([^]*?)<\/root>/.exec(active) ?? [];
    return !/^(?:INFO$|\$\{)/i.test(level) || /ref="(?!CONSOLE")/.test(appenders);
  }
  const root = parseProperties(content).get("log4j.rootLogger") ?? "";
  return !/^(?:|INFO\s*,\s*CONSOLE|.*\$\{.*)$/i.test(root.trim());
}
