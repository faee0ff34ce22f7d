// The nftables table of a node, and the files that load it at boot. Their sources are in targets/runtime/host/firewall.
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import { memoize, memoizeByText } from "../../support/memoize.ts";
import { mergeAddresses, subtractAddresses } from "../catalog/address-ranges.ts";
import type { Member, Origin } from "../model/cluster.ts";
import type { ConnectionSource } from "../model/network/connection-sources.ts";
import { ownPortsOn, type OwnPort } from "../model/network/connections.ts";
import { formatPorts } from "../model/network/destinations.ts";
import { firewallLoaderOf } from "../model/network/firewall-loader.ts";
import { firewallName, firewallScriptPath, firewallSuffix, printRule } from "../record/firewall-rules.ts";
import { render, type View } from "../targets/render.ts";
import type { Template } from "../targets/target.ts";
import type { BundleDraft, BundleFile } from "./bundle-draft.ts";
import type { InstalledService } from "./installation.ts";
import type { Quoter } from "./quoter.ts";
import type { Reload } from "./tree.ts";

/** All of them contain the cluster's name, so that two clusters can share a host. */
type Names = Readonly<
  Record<"name" | "table" | "rulesPath" | "temporaryPath" | "scriptPath" | "digestPath" | "dropInPath", string>
>;

/**
 * The file with the rules that apply only during a rollout, in addition to the node's own. src/runtime/host/rollout/firewall.sh
 * writes it.
 */
export function temporaryRulesPath(bundle: string): string {
  return `/etc/mesosc/${bundle}.rollout.nft`;
}

function namesFor(cluster: string): Names {
  const name = firewallName(cluster);
  return {
    name,
    table: `mesosc-${name.slice(0, -firewallSuffix.length)}`,
    rulesPath: `/etc/mesosc/${name}.nft`,
    temporaryPath: temporaryRulesPath(name),
    scriptPath: firewallScriptPath(cluster),
    digestPath: `/run/mesosc-${name}.sha256`,
    dropInPath: `/etc/systemd/system/nftables.service.d/${name}.conf`,
  };
}

/**
 * A bundle is a set of files that changes without restarting a service. With `firewall = nftables`, a node of cluster `c` has
 * one: `c-firewall`, with the rules /etc/mesosc/c-firewall.nft, the script that loads them, and the files that run it at boot.
 * Its `settings` summarize the rules for plans, as in `"main clients": "2181/tcp from 198.51.100.0/24"`.
 */
export function firewallBundles(installed: readonly InstalledService[]): BundleDraft[] {
  const [first] = installed;
  const setting = first?.member.node.firewall;
  if (first === undefined || setting === undefined) return [];
  const { cluster, member } = first;
  const { table, script, initScript } = member.init.firewall;
  const names = namesFor(cluster.name);
  const ports = ownPortsOn(cluster, member.node);
  const services = installed.map(({ service }) => service.name);
  const members = installed.map((each) => each.member);
  const enable = [...new Set(members.flatMap((each) => enableCommand(each)?.replace("{service}", names.name) ?? []))];
  const file = (path: string, template: Template, mode = 0o644): BundleFile => ({
    path,
    mode,
    // These two are mesosc's own code, with no values other than names, so a snapshot of the generated files omits their content.
    ...((template === script || template === initScript) && { isLibrary: true }),
    write(quoter) {
      quoter.addOrigin({ kind: "written", span: setting.span });
      const rules = template === table ? ports.map((port) => ruleView(port, quoter)) : [];
      return render(template, { ...names, services, enable, rules });
    },
  });
  const boot = firstOfEach(
    members.flatMap((each) => bootFiles(each, names, file)),
    ({ path }) => path,
  );
  const files = [file(names.rulesPath, table), file(names.scriptPath, script, 0o755), ...boot];
  return [{ name: names.name, member, settings: settingsOf(ports), files, onChange: commandsFor(names) }];
}

/** nftables can't match a name, and `check` reports each one. */
const addressesOf = memoize(({ addresses }: ConnectionSource): readonly string[] =>
  mergeAddresses(addresses.filter(({ kind }) => kind !== "name").map(({ text }) => text)),
);

const setsOf = memoize((source: ConnectionSource) =>
  Array.from(
    groupBy(addressesOf(source), (text) => (text.includes(":") ? "ip6" : "ip")),
    ([family, all]) => ({
      family,
      text: all.length === 1 ? all[0] : `{ ${all.join(", ")} }`,
    }),
  ),
);

/**
 * Omits a role if the networks of clients contain all its addresses, and those don't merge into a single range. Each agent admits
 * all agents, so otherwise the size of a cluster's tables grows with the square of their number. A single range is short, and
 * stays.
 */
const listedSources = memoize(({ sources }: OwnPort): readonly ConnectionSource[] => {
  const networks = sources.filter(({ client }) => client !== undefined).flatMap(addressesOf);
  const isCovered = (own: readonly string[]): boolean =>
    own.length > 1 && subtractAddresses(own, networks).length === 0;
  return sources.filter((source) => source.client !== undefined || !isCovered(addressesOf(source)));
});

function ruleView(port: OwnPort, quoter: Quoter): View {
  const { role, title, protocol, ports, purpose, key } = port;
  const match = `${protocol} dport ${formatPorts(ports)}`;
  const origin: Origin = { kind: "derived", how: `\`${key}\` of ${title}`, from: [role.span] };
  const portOrigins = (): readonly Origin[] =>
    port.endpoints
      .flatMap(({ member }) => member?.settings.get(key)?.origin ?? [])
      .filter(({ kind }) => kind === "written");
  return {
    ports: quoter.quote({ text: match, origin, moreOrigins: portOrigins }),
    title: comment(`${title}: ${purpose}`),
    sources: listedSources(port).flatMap((source) => {
      const from = [(source.client ?? source.role ?? role).span];
      const declared: Origin = { kind: "derived", how: `the addresses of ${source.title}`, from };
      return setsOf(source).map(({ family, text }) => ({
        ports: match,
        family,
        addresses: quoter.quote({
          text,
          origin: declared,
          moreOrigins: () => [...portOrigins(), ...addressOrigins(source)],
        }),
        title: comment(source.title),
      }));
    }),
  };
}

function addressOrigins({ addresses }: ConnectionSource): readonly Origin[] {
  // A JSON file has a span for each address, so it is cited once.
  const distinct = firstOfEach(addresses, ({ span }) => (span.source.readBy === undefined ? span : span.source));
  return distinct.map(({ span }) => ({ kind: "written", span }));
}

/** nft has no escapes, and limits the length of a comment. */
function comment(text: string): string {
  return text.replaceAll(/[^ -~]|["\\]/g, "_").slice(0, 120);
}

function settingsOf(ports: readonly OwnPort[]): Record<string, string> {
  const groups = groupBy(ports, ({ role, purpose }) => `${role.name} ${purpose}`);
  return Object.fromEntries(Array.from(groups, ([name, own]) => [name, ruleOf(own[0], own.map(portText).join(" "))]));
}

function portText({ ports, protocol }: OwnPort): string {
  return `${formatPorts(ports)}/${protocol}`;
}

/** The ports with one purpose have the same sources. Thousands of agents can share a rule. */
const ruleOf = memoizeByText(({ sources }: OwnPort, ports): string =>
  printRule({ ports: ports.split(" "), sources: sources.flatMap(addressesOf) }),
);

/** As for services, a host whose platform has systemd gets a unit, whichever init system the cluster file selects. */
function bootFiles(
  member: Member,
  { name, dropInPath }: Names,
  file: (path: string, template: Template, mode?: number) => BundleFile,
): readonly BundleFile[] {
  const { init, node } = member;
  const { unit, dropIn, job, initScript } = init.firewall;
  const files: BundleFile[] = [];
  if (Object.hasOwn(node.platform.inits, "systemd")) {
    const wanted = link(`/etc/systemd/system/sysinit.target.wants/${name}.service`, `../${name}.service`);
    files.push(file(`/etc/systemd/system/${name}.service`, unit), wanted, file(dropInPath, dropIn));
  }
  // upstart has a job. With SysV, a command such as Debian's `update-rc.d` enables the script, or else mesosc links it.
  const loader = firewallLoaderOf(member);
  if (loader?.kind === "job") files.push(file(`/etc/init/${name}.conf`, job));
  if (loader?.kind === "enabled-script") files.push(file(`/etc/init.d/${name}`, initScript, 0o755));
  if (loader?.kind === "linked-script") {
    const links = [2, 3, 4, 5].map((level) => link(`${loader.root}/rc${level}.d/S09${name}`, `../init.d/${name}`));
    files.push(file(`${loader.root}/init.d/${name}`, initScript, 0o755), ...links);
  }
  return files;
}

function link(path: string, target: string): BundleFile {
  return { path, kind: "link", write: () => target };
}

/**
 * A command such as `update-rc.d {service} defaults`. It chooses the names of the links in /etc/rc?.d, so they aren't among the
 * files.
 */
function enableCommand(member: Member): string | undefined {
  const loader = firewallLoaderOf(member);
  return loader?.kind === "enabled-script" ? loader.enable : undefined;
}

function commandsFor({ name, table, scriptPath, temporaryPath, digestPath, dropInPath }: Names): Reload {
  // The script may be gone. The code is the same for all init systems, or a change of `init` would remove the table first.
  const remove = [
    "PATH=$PATH:/usr/sbin:/sbin",
    `rm -f ${temporaryPath} ${digestPath} ${dropInPath} /etc/rc?.d/S??${name}`,
    `! command -v nft >/dev/null || nft "add table inet ${table}; delete table inet ${table}"`,
    "[ -d /run/systemd/system ] || exit 0",
    `! systemctl is-active --quiet ${name} || systemctl stop ${name}`,
    "systemctl daemon-reload",
  ];
  return {
    kind: "reload",
    activate: [["sh", scriptPath, "enable"]],
    deactivate: [["sh", "-ec", remove.join("; ")]],
    verify: [["sh", scriptPath, "verify"]],
  };
}
