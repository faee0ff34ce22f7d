// The overlay that turns the test host's root directory into a node: the compiled tree and the node's identity.
import { execFileSync } from "node:child_process";
import { chownSync, chmodSync, copyFileSync, existsSync, lchownSync, lstatSync, mkdirSync } from "node:fs";
import { readFileSync, readdirSync, readlinkSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { quickJava } from "../../helpers/java.ts";
import type { Owned } from "./trees.ts";

export interface LayerOptions {
  /** The compiled tree, with the names of its owners. */
  readonly tree: string;
  readonly files: readonly Owned[];
  readonly node: string;
  /** 32 hexadecimal digits. */
  readonly machineId: string;
  /** The contents of `/etc/hosts`. */
  readonly hosts: string;
}

/** Fills an empty directory, which becomes the upper layer of a node's root. */
export function fillLayer(layer: string, { tree, files, node, machineId, hosts }: LayerOptions): void {
  copyTree(tree, layer, "/");
  const users = ids("/etc/passwd");
  const groups = ids("/etc/group");
  for (const { path, owner, group } of files) {
    const [user, itsGroup] = [users.get(owner), groups.get(group)];
    if (user === undefined || itsGroup === undefined)
      throw new Error(`${path}: no user ${owner} or no group ${group} here`);
    lchownSync(join(layer, path), user, itsGroup);
  }
  const write = (path: string, text: string, mode = 0o644): void => {
    makeFolders(layer, path);
    writeFileSync(join(layer, path), text, { mode });
  };
  write("/etc/hostname", `${node}\n`);
  write("/etc/machine-id", `${machineId}\n`);
  write("/etc/hosts", hosts);
  write("/etc/resolv.conf", "");
  write("/etc/fstab", "");
  // openssl reads all CA certificates at each start, which takes longer than its request.
  write("/etc/ssl/certs/ca-certificates.crt", "");
  // This directory makes the journal persistent.
  write("/var/log/journal/.keep", "");
  write("/etc/systemd/system.conf.d/java.conf", `[Manager]\nDefaultEnvironment="JAVA_TOOL_OPTIONS=${quickJava}"\n`);
}

/** The tests start sshd themselves. Without its own root directory, a node would also start the test host's services. */
export function maskServices(layer: string, hasOwnRoot: boolean): void {
  const units = hasOwnRoot ? ["ssh.service"] : testHostUnits();
  const masks = [
    ...Array.from(units, (unit) => join("/etc/systemd/system", unit)),
    ...unusedGenerators().map((name) => join("/etc/systemd/system-generators", name)),
  ];
  for (const mask of masks) {
    makeFolders(layer, mask);
    if (!exists(join(layer, mask))) symlinkSync("/dev/null", join(layer, mask));
  }
}

/** The nodes are Debian 12 hosts, so they must not find a newer Java of the test host before Debian's. */
export function hideLocalJava(layer: string): void {
  const paths = ["/usr/local/bin/java", "/usr/local/bin/keytool"];
  for (const path of paths.filter((each) => exists(each) && !exists(join(layer, each)))) {
    makeFolders(layer, path);
    // An overlay treats this device as a deleted file.
    execFileSync("mknod", [join(layer, path), "c", "0", "0"]);
  }
}

/** Each `daemon-reload` runs all generators. Only those for init scripts and mounts affect a node's services. */
function unusedGenerators(): string[] {
  return listed("/lib/systemd/system-generators").filter((name) => !/^systemd-(sysv|rc-local|fstab)-/.test(name));
}

/** The test host's services, which the node must not start: nodes share only its executables. */
function testHostUnits(): Set<string> {
  const wanted = Object.entries(wantingFolders).flatMap(([folder, wanting]) =>
    listed(folder)
      .filter((name) => wanting.test(name))
      .flatMap((name) => listed(join(folder, name))),
  );
  const scripts = ["2", "3", "4", "5", "S"].flatMap((level) =>
    listed(`/etc/rc${level}.d`)
      .filter((name) => name.startsWith("S"))
      .map((name) => `${name.slice(3)}.service`),
  );
  return new Set([...wanted, ...scripts].filter((unit) => !unit.endsWith(".target") && !neededByNodes.has(unit)));
}

const wantingFolders = {
  "/etc/systemd/system": /\.(wants|requires)$/,
  "/lib/systemd/system": /^(multi-user|graphical|getty|timers|sockets|paths|machines)\.target\.wants$/,
};

// Services that systemd needs.
const neededByNodes = new Set([
  "dbus.service",
  "dbus.socket",
  "systemd-initctl.socket",
  "systemd-journald-dev-log.socket",
  "systemd-journald.socket",
  "systemd-journald-audit.socket",
  "systemd-user-sessions.service",
]);

function listed(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder) : [];
}

/** Copies directories, files and links with their modes to `path` in the node. */
function copyTree(from: string, layer: string, path: string): void {
  for (const entry of readdirSync(join(from, path), { withFileTypes: true })) {
    const at = join(path, entry.name);
    const [source, target] = [join(from, at), join(layer, at)];
    if (entry.isDirectory()) {
      makeFolders(layer, join(at, "-"));
      copyTree(from, layer, at);
    } else if (entry.isSymbolicLink()) {
      symlinkSync(readlinkSync(source), target);
    } else {
      copyFileSync(source, target);
      chmodSync(target, lstatSync(source).mode);
    }
  }
}

/** Creates the parent directories of a path with the test host's modes and owners, which the upper layer hides. */
function makeFolders(layer: string, path: string): void {
  const names = path.split("/").slice(1, -1);
  names.forEach((_, index) => {
    const at = `/${names.slice(0, index + 1).join("/")}`;
    const folder = join(layer, at);
    if (existsSync(folder)) return;
    mkdirSync(folder);
    if (!existsSync(at)) return;
    const { mode, uid, gid } = statSync(at);
    chmodSync(folder, mode);
    chownSync(folder, uid, gid);
  });
}

function exists(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

/** IDs by name, from `/etc/passwd` or `/etc/group`. */
function ids(file: string): Map<string, number> {
  return new Map(
    readFileSync(file, "utf8")
      .split("\n")
      .map((line) => line.split(":"))
      .map(([name = "", , id]) => [name, Number(id)]),
  );
}
