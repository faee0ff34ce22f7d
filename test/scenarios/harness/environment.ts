// The booted hosts and the controller of one scenario.
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openLab, type Lab } from "../../e2e/boot/lab.ts";
import { makeNodes, type Node } from "../../e2e/boot/node.ts";
import { serveSsh } from "../../e2e/boot/ssh.ts";
import { withSysvinit } from "../../e2e/boot/sysvinit.ts";
import { blankTrees, type Trees } from "../../e2e/boot/trees.ts";
import { openCheckout, type Checkout, type Controller } from "./checkout.ts";
import { addresses, controllerAddress, labTarball, type HostName } from "./cluster-files.ts";
import { unpackTarball } from "./tarballs.ts";
import { workerFolder } from "./worker-folder.ts";

export interface Environment extends Controller {
  /** All hosts, including those that are off. */
  readonly hosts: Readonly<Record<HostName, Node>>;
  readonly checkout: Checkout;
  /** Boots hosts, and starts their SSH servers. */
  boot(...hosts: readonly Node[]): Promise<void>;
  /** A second checkout, with the cluster file and the state file of the first one. */
  clone(name: string): Checkout;
  /** Copies the checkout and the disks of all hosts, and returns the directory for `openEnvironment`. */
  snapshot(): string;
  /** Replaces the disk of a host that is off with its copy in a snapshot. */
  replaceDisk(host: Node, snapshot: string): void;
}

const hostNames = Object.entries(addresses)
  .map(([name, address]) => `${address} ${name}.lab.test\n`)
  .join("");

export interface Disks extends Pick<Trees, "root" | "hasDocker"> {
  /** The directory that `snapshot` returned. It replaces the disks of all hosts, and the checkout. */
  readonly snapshot?: string | undefined;
  /** Adds files to the blank hosts, in a directory with a tree for each of them. */
  readonly install?: (folder: string, names: readonly string[]) => Promise<void>;
  /** The result of `sysvinitPackages`, for hosts without systemd. */
  readonly sysvinit?: readonly string[] | undefined;
}

/** Opens a lab and boots the first `hostCount` hosts. */
export async function openEnvironment(
  hostCount: number,
  log: string,
  { snapshot, install, sysvinit, ...system }: Disks = {},
): Promise<Environment> {
  const lab = await openLab(controllerAddress);
  const blank = { ...blankTrees(lab, Object.keys(addresses)), ...system };
  const trees = sysvinit === undefined ? blank : withSysvinit(blank, Object.keys(addresses), sysvinit);
  if (snapshot === undefined)
    for (const name of Object.keys(addresses))
      unpackTarball(join(trees.folder, name, labTarball.prefix), labTarball.version);
  await install?.(trees.folder, Object.keys(addresses).slice(0, hostCount));
  const hosts = await makeNodes(lab, trees, addresses);
  // Every scenario uses the same path, so that a restored checkout hasn't moved.
  const checkouts = join(workerFolder(), "checkouts");
  const folder = join(checkouts, "operator");
  const diskOf = (name: string): string => join(lab.layers, name, "upper");
  const disks = Object.keys(hosts).map((name) => [name, diskOf(name)] as const);
  rmSync(checkouts, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [, disk] of disks) appendFileSync(join(disk, "etc/hosts"), hostNames);
  await resolveHostNames(lab);
  const parts = [...disks, ["checkout", folder] as const];
  if (snapshot !== undefined) for (const [name, path] of parts) extract(join(snapshot, name), path);

  async function boot(...booted: readonly Node[]): Promise<Readonly<Record<string, string>>> {
    await Promise.all(booted.map((host) => host.boot()));
    return serveSsh(workerFolder(), booted);
  }

  const sshVariables = await boot(...Object.values(hosts).slice(0, hostCount));
  const controller: Controller = { lab, sshVariables, log, rollouts: [] };
  return {
    ...controller,
    hosts,
    checkout: openCheckout(folder, controller),
    boot: async (...booted) => void (await boot(...booted)),
    clone(name) {
      const clone = openCheckout(join(checkouts, name), controller);
      execFileSync("cp", ["-a", "prod.mesos", "out.deployed", clone.folder], { cwd: folder });
      return clone;
    },
    snapshot() {
      const archives = mkdtempSync(join(workerFolder(), "snapshot-"));
      for (const [name, path] of parts) archive(path, join(archives, name));
      return archives;
    },
    replaceDisk: ({ name }, archives) => extract(join(archives, name), diskOf(name)),
  };
}

/** Lets the controller resolve the hosts' names. The mount exists only in the lab. */
async function resolveHostNames(lab: Lab): Promise<void> {
  const file = join(workerFolder(), "hosts");
  writeFileSync(file, `127.0.0.1 localhost\n${hostNames}`);
  const { status, stderr } = await lab.run("mount", "--bind", file, "/etc/hosts");
  if (status !== 0) throw new Error(stderr);
}

// The overlay file system keeps its metadata in extended attributes.
const tarOptions = ["--xattrs", "--xattrs-include=*", "--numeric-owner", "--sparse", "--format=posix"];

function archive(folder: string, file: string): void {
  execFileSync("tar", [...tarOptions, "--exclude=./var/log/journal/*", "-cf", file, "-C", folder, "."]);
}

/** Replaces the contents of a directory: files that the snapshot lacks were deleted on purpose. */
function extract(file: string, folder: string): void {
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
  execFileSync("tar", [...tarOptions, "-xpf", file, "-C", folder]);
}
