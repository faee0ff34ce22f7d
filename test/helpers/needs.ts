// Everything that a test can need besides Node. A test declares its needs with `skipIf(lacks("root", "java"))`.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { canMakeGroup } from "./cgroups.ts";
import { findProgram, run } from "./installed.ts";
import { pythonTools } from "./suites.ts";
import { recordMissing } from "./test-run.ts";

/** Either the Debian packages that meet a need, or what to do instead. */
type Remedy = { readonly debian: string } | { readonly advice: string };

/** Without `isMet`, the name of a need is a program. */
type Definition = Remedy & { readonly isMet?: () => boolean };

const vscodeFolder = join(import.meta.dirname, "../../node_modules/.cache/vscode");

const succeeds = (program: string, ...words: readonly string[]): boolean => run(program, words).status === 0;
const hasPrograms = (...names: readonly string[]): boolean => names.every((name) => findProgram(name) !== undefined);

/** A version on the PATH doesn't count, because it isn't the one in `.ci/requirements.txt`. */
const pythonTool = (name: string) => ({
  advice: "npm run test:install",
  isMet: () => existsSync(join(pythonTools, "path", name)),
});

const privileged = "run the tests as root on Linux, outside a container or in a privileged one";
const mountOverlay = `mount -t tmpfs none /mnt && mkdir /mnt/upper /mnt/work /mnt/root &&
  mount -t overlay none -o lowerdir=/,upperdir=/mnt/upper,workdir=/mnt/work /mnt/root`;
const zooKeeperFiles = [
  "/usr/share/zookeeper/bin/zkServer.sh",
  ...["zookeeper", "slf4j-simple", "slf4j-nop", "netty-codec"].map((name) => `/usr/share/java/${name}.jar`),
];

export const needs = {
  root: { advice: "run the tests as root", isMet: () => process.getuid?.() === 0 },
  namespaces: {
    advice: privileged,
    isMet: () => succeeds("unshare", "--mount-proc", "--net", "--pid", "--fork", "sh", "-c", mountOverlay),
  },
  cgroups: { advice: privileged, isMet: () => canMakeGroup(`try-${process.pid}`) },
  linux: { advice: "run the tests on Linux", isMet: () => process.platform === "linux" },
  // Only the download itself can detect this: see `downloadFailed`.
  downloads: {
    advice: "allow access to the registries of Debian, npm, PyPI, Maven and conda-forge",
    isMet: () => true,
  },

  ansible: pythonTool("ansible-playbook"),
  "ansible-lint": pythonTool("ansible-lint"),
  bash: { debian: "bash" },
  chromium: {
    debian: "chromium-headless-shell",
    isMet: () => hasPrograms("chromium-headless-shell") || hasPrograms("chromium"),
  },
  compressors: { debian: "xz-utils bzip2 zstd", isMet: () => hasPrograms("xz", "bzip2", "zstd") },
  curl: { debian: "curl" },
  dash: { debian: "dash" },
  // These two are too old for the executor. Booted hosts and some clients also use this Python.
  "debian-ansible": { debian: "ansible-core", isMet: () => existsSync("/usr/bin/ansible-playbook") },
  "debian-python": { debian: "python3 python3-venv", isMet: () => existsSync("/usr/bin/python3") },
  debootstrap: { debian: "debootstrap dpkg-dev", isMet: () => hasPrograms("debootstrap", "dpkg-scanpackages") },
  docker: { debian: "docker.io" },
  emacs: { debian: "emacs-nox" },
  faketime: { debian: "faketime" },
  fish: { debian: "fish" },
  git: { debian: "git" },
  insserv: { debian: "insserv" },
  iproute2: { debian: "iproute2", isMet: () => hasPrograms("ip", "ss") },
  java: { debian: "default-jdk-headless", isMet: () => hasPrograms("java", "javac", "keytool") },
  mvn: { debian: "maven" },
  mypy: pythonTool("mypy"),
  jq: { debian: "jq" },
  nft: { debian: "nftables" },
  nvim: { debian: "neovim" },
  openssh: { debian: "openssh-server", isMet: () => hasPrograms("ssh", "sshd") },
  openssl: { debian: "openssl" },
  perl: { debian: "perl-base" },
  procps: { debian: "procps", isMet: () => hasPrograms("ps", "pgrep") },
  prometheus: {
    debian: "prometheus prometheus-node-exporter",
    isMet: () => hasPrograms("prometheus", "promtool", "prometheus-node-exporter"),
  },
  python3: {
    advice: "install Python 3.15 or later, and put it on the PATH as python3",
    isMet: () => succeeds("python3", "-c", "import json, sys; sys.exit(sys.version_info < (3, 15))"),
  },
  rsync: { debian: "rsync" },
  ruff: pythonTool("ruff"),
  setfacl: { debian: "acl" },
  shellcheck: { debian: "shellcheck" },
  "start-stop-daemon": { debian: "dpkg sysvinit-utils" },
  strace: { debian: "strace" },
  sudo: { debian: "sudo" },
  systemd: { debian: "systemd", isMet: () => hasPrograms("systemd-analyze", "journalctl") },
  "systemd-nspawn": {
    debian: "systemd-container systemd-sysv dbus",
    isMet: () => hasPrograms("systemd-nspawn", "dbus-daemon") && existsSync("/sbin/init"),
  },
  "util-linux": { debian: "util-linux bsdutils", isMet: () => hasPrograms("flock", "script", "setpriv", "setsid") },
  vim: { debian: "vim" },
  vscode: { advice: "npm run vscode", isMet: () => existsSync(join(vscodeFolder, "node_modules/code-server")) },
  zookeeper: { debian: "zookeeper", isMet: () => zooKeeperFiles.every((path) => existsSync(path)) },
  zsh: { debian: "zsh" },
} as const satisfies Record<string, Definition>;

export type Need = keyof typeof needs;

/** The needs of a test that boots hosts. */
export const bootedHosts = ["namespaces", "cgroups", "iproute2", "procps", "systemd", "systemd-nspawn"] as const;

/** The needs of a test that runs the playbook on booted hosts. */
export const rollouts = [...bootedHosts, "java", "zookeeper", "ansible", "openssh"] as const;

const detected = new Map<Need, boolean>();

function isMet(name: Need): boolean {
  const definition: Definition = needs[name];
  const result = detected.get(name) ?? definition.isMet?.() ?? hasPrograms(name);
  detected.set(name, result);
  return result;
}

/** Whether a need is unmet. The end of the run lists the unmet needs; with `NO_SKIP=1`, they are errors. */
export function lacks(...names: readonly Need[]): boolean {
  const missing = names.filter((name) => !isMet(name));
  for (const name of missing) reportMissing(name);
  return missing.length > 0;
}

/** Reports that the need `downloads` is unmet. The caller skips its tests. */
export function downloadFailed(reason: string): void {
  console.warn(`A download failed: ${reason}`);
  reportMissing("downloads");
}

function reportMissing(name: Need): void {
  const remedy: Remedy = needs[name];
  const line = `${name}: ${"debian" in remedy ? `apt-get install ${remedy.debian}` : remedy.advice}`;
  if (process.env["NO_SKIP"] === "1") throw new Error(`NO_SKIP is set, and a test needs ${line}`);
  recordMissing(line);
}
