// Downloads and unpacks packages of other Debian releases without installing them.
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { run } from "./installed.ts";
import { downloadFailed } from "./needs.ts";

export interface DebianPackage {
  /** The code name of the Debian release, such as `trixie`. */
  readonly suite: string;
  readonly name: string;
  readonly version: string;
  readonly sha256: string;
}

/** ZooKeeper of Debian 13. It runs with the libraries of Debian 12. */
export const nextZooKeeper: DebianPackage = {
  suite: "trixie",
  name: "libzookeeper-java",
  version: "3.9.3-1+deb13u1",
  sha256: "66abddcc0caa2c656fc1ad9c073f5c4b22f68c1ef80848922857ddb9a827d348",
};

const cache = join(import.meta.dirname, "../../node_modules/.cache/debian");

// With its own root directory, apt-get neither reads nor changes the system's package lists.
const download = `set -eu
[ ! -e "$6" ] || exit 0
cd "$1"
rm -rf ./*.deb unpacked
mkdir -p etc/apt/preferences.d var/lib/apt/lists/partial var/cache/apt/archives/partial
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | head -n 1)
[ -n "$mirror" ] || { echo "apt-get update has not run, or the machine isn't Debian" >&2; exit 1; }
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $2 main" >etc/apt/sources.list
own() { program=$1; shift; "$program" -qq -o "Dir=$PWD/" -o Acquire::Retries=3 -o Acquire::Languages=none -o APT::Sandbox::User=root "$@"; }
own apt-get update
own apt-get download "$3=$4" || { own apt-cache show "$3" | grep -E '^(Version|SHA256)' >&2; exit 1; }
echo "$5  $(ls *.deb)" | sha256sum --check --quiet
dpkg-deb --extract *.deb unpacked
mv -T unpacked "$6"`;

/** The directory with the package's files. If the download fails, reports that and returns undefined. */
export function unpackedDebianPackage(wanted: DebianPackage): string | undefined {
  try {
    return unpackDebianPackage(wanted, cache);
  } catch (error) {
    downloadFailed((error as Error).message);
    return undefined;
  }
}

/** The directory with the package's files, inside `cache`. Throws if the download fails. */
export function unpackDebianPackage({ suite, name, version, sha256 }: DebianPackage, cache: string): string {
  const folder = join(cache, `${name}_${version}`);
  if (existsSync(folder)) return folder;
  // The packages of a suite share its package lists. The lock keeps parallel test files from downloading the same files.
  const workspace = resolve(cache, `apt-${suite}`);
  mkdirSync(workspace, { recursive: true });
  const command = ["sh", "-c", download, "sh", workspace, suite, name, version, sha256, resolve(folder)];
  const { status, stderr } = run("flock", [workspace, ...command]);
  if (status !== 0) throw new Error(`${name} ${version} of Debian ${suite} (${stderr.trim().replaceAll("\n", ", ")})`);
  return folder;
}
