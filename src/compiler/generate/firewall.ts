// The nftables table of a node, and the files that load it at boot, before each start of a service and after a flush. Their sources are in
// targets/runtime/host/firewall.
import { firstOfEach } from "../../support/group-by.ts";
import type { Member } from "../model/cluster.ts";
import { ownPortsOn } from "../model/network/connections.ts";
import { firewallLoaderOf } from "../model/network/firewall-loader.ts";
import {
  firewallGuardCommand,
  firewallGuardPath,
  firewallName,
  firewallScriptPath,
  firewallSuffix,
} from "../record/firewall-rules.ts";
import { render, type View } from "../targets/render.ts";
import type { Template } from "../targets/target.ts";
import type { BundleDraft, BundleFile } from "./bundle-draft.ts";
import { settingsOf, tableView } from "./firewall-table.ts";
import { startCommandOf } from "./guard.ts";
import type { Installation } from "./installation.ts";
import { quote } from "./quote.ts";
import type { Reload } from "./tree.ts";

/** All of them contain the cluster's name, so that two clusters can share a host. */
type Names = Readonly<
  Record<
    "name" | "table" | "rulesPath" | "temporaryPath" | "scriptPath" | "digestPath" | "lockPath" | "watchPath",
    string
  >
>;

/** `values` are those that the template needs in addition to the names. */
type CreateFile = (
  path: string,
  template: Template,
  mode?: number,
  values?: Readonly<Record<string, View>>,
) => BundleFile;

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
    // The guards of 0.12.0 hold NAME.lock while they call the script.
    lockPath: `/run/mesosc-${name}.loading`,
    watchPath: `/run/mesosc-${name}.watch`,
  };
}

function dropInPath(service: string, { name }: Names): string {
  return `/etc/systemd/system/${service}.service.d/${name}.conf`;
}

/**
 * A bundle is a set of files that changes without restarting a service. With `firewall = nftables`, a node of cluster `c` has
 * one: `c-firewall`, with the rules /etc/mesosc/c-firewall.nft, the script that loads them, the files that run it at boot, and a
 * guard for each service. Its `settings` summarize the rules for plans, as in `"main clients": "2181/tcp from 198.51.100.0/24"`.
 */
export function firewallBundles(installed: readonly Installation[]): BundleDraft[] {
  const [first] = installed;
  const setting = first?.member.node.firewall;
  if (first === undefined || setting === undefined) return [];
  const { cluster, member } = first;
  const { table, script, initScript, guard } = member.init.firewall;
  const names = namesFor(cluster.name);
  const ports = ownPortsOn(cluster, member.node);
  const services = installed.map(({ layout }) => layout.service.name);
  const members = installed.map((each) => each.member);
  const enable = [...new Set(members.flatMap((each) => enableCommand(each)?.replace("{service}", names.name) ?? []))];
  const file: CreateFile = (path, template, mode = 0o644, values = {}) => ({
    path,
    mode,
    // These are mesosc's own code, with no values other than names, so a snapshot of the generated files omits their content.
    ...([script, initScript, guard].includes(template) && { isLibrary: true }),
    write(quoter) {
      quoter.addOrigin({ kind: "written", span: setting.span });
      const rules = template === table ? tableView(ports, quoter) : false;
      return render(template, { ...names, guardPaths: firewallGuardPath("*"), services, enable, rules, ...values });
    },
  });
  const boot = firstOfEach(
    members.flatMap((each) => bootFiles(each, names, file)),
    ({ path }) => path,
  );
  const guards = installed.flatMap((each) => guardFiles(each, names, file));
  const files = [file(names.rulesPath, table), file(names.scriptPath, script, 0o755), ...boot, ...guards];
  return [{ name: names.name, member, settings: settingsOf(ports), files, onChange: commandsFor(names) }];
}

/** As for services, a host whose platform has systemd gets a unit, whichever init system the cluster file selects. */
function bootFiles(member: Member, names: Names, file: CreateFile): readonly BundleFile[] {
  const { name } = names;
  const { init, node } = member;
  const { unit, dropIn, job, initScript } = init.firewall;
  const files: BundleFile[] = [];
  if (Object.hasOwn(node.platform.inits, "systemd")) {
    const wanted = link(`/etc/systemd/system/sysinit.target.wants/${name}.service`, `../${name}.service`);
    files.push(file(`/etc/systemd/system/${name}.service`, unit), wanted, file(dropInPath("nftables", names), dropIn));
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

/**
 * The script that prevents a service from starting without the table. Upstart jobs and SysV scripts run it if it exists, and a
 * unit gets a drop-in for that.
 */
function guardFiles(
  { member, layout: { service } }: Installation,
  names: Names,
  file: CreateFile,
): readonly BundleFile[] {
  const { init, node } = member;
  const values = {
    service: service.name,
    guardPath: firewallGuardPath(service.name),
    firewallGuard: firewallGuardCommand(service.name),
    startCommand: quote("shell", startCommandOf(init, service.name)),
    rootPrefix: node.platform.facts["rootPrefix"] === true,
  };
  const guard = file(values.guardPath, init.firewall.guard, 0o644, values);
  if (init.name === "sysv" || !Object.hasOwn(node.platform.inits, "systemd")) return [guard];
  return [guard, file(dropInPath(service.name, names), init.firewall.serviceDropIn, 0o644, values)];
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

function commandsFor(names: Names): Reload {
  const { name, table, scriptPath, temporaryPath, digestPath, lockPath, watchPath } = names;
  // The script may be gone, and the host may have had another init system or other services.
  const remove = [
    "PATH=$PATH:/usr/sbin:/sbin",
    // The guards come first, because they would load the table again. Those of another cluster name its own script.
    `rm -f $(grep -lsF ${scriptPath} ${firewallGuardPath("*")})`,
    `[ ! -d /run/systemd/system ] || systemctl stop ${name} 2>/dev/null || true`,
    `rm -f ${temporaryPath} ${digestPath} ${lockPath} ${watchPath} ${dropInPath("*", names)} /etc/rc?.d/S??${name}`,
    // `firewall = none` must also work on a host whose nft is missing, or whose kernel lacks nftables.
    `! nft list tables >/dev/null 2>&1 || nft "add table inet ${table}; delete table inet ${table}"`,
    "[ ! -d /run/systemd/system ] || systemctl daemon-reload",
  ];
  return {
    kind: "reload",
    activate: [["sh", scriptPath, "enable"]],
    deactivate: [["sh", "-ec", remove.join("; ")]],
    verify: [["sh", scriptPath, "verify"]],
  };
}
