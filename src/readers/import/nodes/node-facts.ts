// Reads facts about a host from its files: its operating system, its addresses, and its daemons' reported state. The files under
// /mesosc come from src/runtime/host/collect.sh.
import { listServers } from "../../../compiler/record/server-line.ts";
import type { Platform, Targets } from "../../../compiler/targets/target.ts";
import { isObject, parseJson } from "../../../support/json.ts";
import { memoize } from "../../../support/memoize.ts";
import { memoizeFiles } from "../../hosts/files/memoize-files.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { portOf } from "../../hosts/processes/running.ts";
import { parseEnvironmentFile } from "../../hosts/syntax/environment-file.ts";
import { platformNamed } from "../../../compiler/targets/newer-platform.ts";
import { toTexts } from "../../hosts/syntax/traced.ts";

/** The supported platform, such as `centos7`. Undefined if the files don't name the operating system, or if it is unsupported. */
export function platformIn(files: NodeFiles, { platforms }: Targets): Platform | undefined {
  const known = platformsBySystem(platforms);
  for (const [id, version] of systemsIn(files)) {
    const name = id.toLowerCase();
    const [full, major] = [`${name}${version}`, `${name}${version.split(".")[0] ?? ""}`];
    const found =
      known.get(full) ?? known.get(major) ?? platformNamed(platforms, full) ?? platformNamed(platforms, major);
    if (found !== undefined) return found;
  }
  return undefined;
}

const platformsBySystem = memoize((platforms: Targets["platforms"]): ReadonlyMap<string, Platform> => {
  // `systems` lists a platform's other names, such as `ol7` for `centos7`. Later entries win, so a platform's own name takes
  // precedence, and then the first platform that lists the name.
  const others = [...platforms.values()].reverse();
  return new Map([
    ...others.flatMap((each) => (each.systems ?? []).map((name) => [name, each] as const)),
    ...platforms,
  ]);
});

type System = readonly [id: string, version: string];

/** The names and versions in the operating system's release files, most reliable first: `[["CentOS", "7"]]`. */
export const systemsIn = memoizeFiles((files): readonly System[] => {
  const readVariables = (text: string): ReadonlyMap<string, string> => toTexts(parseEnvironmentFile({ text }));
  const release = readVariables(files.read("/etc/os-release") ?? files.read("/usr/lib/os-release") ?? "");
  const lsb = readVariables(files.read("/etc/lsb-release") ?? "");
  const redHat = /^([A-Za-z_]+)(?![A-Za-z_])\D*(\d+)/.exec(files.read("/etc/redhat-release") ?? "");
  const debian = /^\d+/.exec(files.read("/etc/debian_version") ?? "")?.[0];
  const systems: System[] = [];
  const add = (id: string | undefined, version: string | undefined): void => {
    if (id !== undefined && version !== undefined) systems.push([id, version]);
  };
  add(release.get("ID"), release.get("VERSION_ID"));
  add(lsb.get("DISTRIB_ID"), lsb.get("DISTRIB_RELEASE"));
  add(redHat?.[1], redHat?.[2]);
  add("debian", debian);
  return systems;
});

/** The daemon's HTTP response, as stored by the collector. */
export function stateOf(daemon: DaemonArguments, files: NodeFiles): Readonly<Record<string, unknown>> {
  const response = files.read(`/mesosc/daemons/${portOf(daemon) ?? ""}/state`);
  const state = response === undefined ? undefined : parseJson(response);
  return isObject(state) ? state : {};
}

/** 8 for `1.8.0_392`, and 17 for `17.0.15`. */
export function javaVersionIn(files: NodeFiles): number | undefined {
  const major = /^(?:1\.)?(\d+)/.exec(files.read("/mesosc/java-version") ?? "")?.[1];
  return major === undefined ? undefined : Number(major);
}

/** The host's addresses, from the collector's lines such as `eth0 192.0.2.1`. */
export function addressesIn(files: NodeFiles): readonly string[] {
  return [...(files.read("/mesosc/addresses") ?? "").matchAll(/^\S+ (\S+)/gm)].map(([, text = ""]) => text);
}

/** The address at which other nodes reach this one, preferably from its daemons' configuration. Undefined if unknown. */
export function knownAddress(files: NodeFiles, daemons: readonly DaemonArguments[]): string | undefined {
  const collected = addressesIn(files);
  const configured = daemons.flatMap(({ options, environment, id }) => [
    options.get("ip")?.text,
    environment.get("LIBPROCESS_IP"),
    listServers(options).findLast((server) => server.id === id)?.host,
  ]);
  const advertised = daemons.map(({ options }) => options.get("hostname")?.text);
  // A service can advertise a public address that isn't assigned to the host.
  const assigned = advertised.filter((text) => collected.length === 0 || collected.includes(text ?? ""));
  return [...configured, ...assigned, ...collected].find(isOwnAddress) ?? configured.find(isFullName);
}

function isOwnAddress(text = ""): boolean {
  return /^(?!0\.0\.0\.0|127\.)\d+\.\d+\.\d+\.\d+$/.test(text);
}

/** `m1.example.com` */
function isFullName(text = ""): boolean {
  return /^[\w-]+(?:\.[\w-]+)+$/.test(text) && !/^[\d.]+$/.test(text);
}
