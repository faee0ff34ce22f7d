// Restores the ZooKeeper URLs that the checks would otherwise miss, because import abbreviates them or leaves them out.
import { splitZkUrl } from "../../compiler/catalog/zk-url.ts";
import type { NewValue } from "../../compiler/syntax/literal-value.ts";
import { groupBy } from "../../support/group-by.ts";
import { withoutPort } from "../import/nodes/host-names.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import type { NamedCluster } from "../import/nodes/running-names.ts";
import type { DaemonSettings } from "../import/settings/place-settings.ts";
import { toWordOrString } from "../../formatter/write-value.ts";

/**
 * Import leaves out a master's URL if mesosc would derive it, and the checks take a derived URL to be the correct one. If the
 * masters disagree, it may be the one that is wrong, so it is written out.
 */
export function withEveryMastersUrl(settings: DaemonSettings, { replacedHosts }: NamedCluster): DaemonSettings {
  const masters = [...settings].filter(([{ target }]) => target.role === "masters");
  if (!masters.some(([, daemonSettings]) => daemonSettings.has("zk"))) return settings;
  const complete = new Map(settings);
  for (const [daemon, daemonSettings] of masters) {
    const url = daemonSettings.has("zk") ? undefined : splitZkUrl(daemon.options.get("zk")?.text);
    if (url !== undefined) complete.set(daemon, new Map(daemonSettings).set("zk", writeUrl(url, replacedHosts)));
  }
  return complete;
}

/** Import replaces a URL with the ensemble that has its hosts, even if the ports differ. */
export function withWrongPorts(settings: DaemonSettings, { replacedHosts }: NamedCluster): DaemonSettings {
  const daemons = [...settings.keys()];
  const ports = serverPorts(daemons) ?? mastersPorts(daemons);
  if (ports.size === 0) return settings;
  const restored = (daemon: ImportedDaemon, key: string, value: NewValue): NewValue => {
    const url = value.kind === "word" ? splitZkUrl(daemon.options.get(key)?.text) : undefined;
    if (url === undefined || url.servers.every((server) => ports.has(portOf(server)))) return value;
    return writeUrl(url, replacedHosts);
  };
  return new Map(
    Array.from(settings, ([daemon, daemonSettings]) => [
      daemon,
      new Map(Array.from(daemonSettings, ([key, value]) => [key, restored(daemon, key, value)])),
    ]),
  );
}

function writeUrl(
  url: { readonly servers: readonly string[]; readonly path: string },
  replacedHosts: NamedCluster["replacedHosts"],
): NewValue {
  const servers = url.servers.map((server) => {
    const host = withoutPort(server);
    return `${replacedHosts.get(host) ?? host}:${portOf(server)}`;
  });
  return toWordOrString(`zk://${servers.join(",")}${url.path}`);
}

function portOf(server: string): string {
  return /:(\d+)$/.exec(server)?.[1] ?? "2181";
}

/** Undefined unless all are known. A container can publish its port under another number. */
function serverPorts(daemons: readonly ImportedDaemon[]): ReadonlySet<string> | undefined {
  const servers = daemons.filter(({ target }) => target.role === "ensemble");
  const ports = servers.map(({ options, container }) => (container ? "" : (options.get("clientPort")?.text ?? "")));
  return ports.length > 0 && ports.every((port) => /^\d+$/.test(port)) ? new Set(ports) : undefined;
}

/** The ports in the URL that most masters have or, without masters, that most other daemons use to find them. */
function mastersPorts(daemons: readonly ImportedDaemon[]): ReadonlySet<string> {
  const masters = daemons.filter(({ target }) => target.role === "masters");
  const [users, key] = masters.length > 0 ? [masters, "zk"] : [daemons, "master"];
  const urls = users.flatMap(({ options }) => options.get(key)?.text ?? []);
  const [[common] = []] = [...groupBy(urls, (url) => url).values()].sort((left, right) => right.length - left.length);
  return new Set(splitZkUrl(common)?.servers.map(portOf));
}
