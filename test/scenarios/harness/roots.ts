// Root directories of other Debian releases, for hosts that don't inherit the test host's packages.
import { join } from "node:path";
import { assert } from "vitest";
import { installed } from "../../integration/compiler/clients/products.ts";

export interface System {
  readonly root: string;
  /** An apt repository with the packages that `install = true` needs. */
  readonly repository: string;
}

const inRoot = `unshare --mount sh -c 'mount -t proc proc "$0/proc" && exec chroot "$0" "$@"' "$1/root"`;
const aptGet = `DEBIAN_FRONTEND=noninteractive ${inRoot} apt-get -qy --no-install-recommends`;
const mirror = `"$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | head -n 1)"`;

const bootstrap = (suite: string): string => `mkdir -p "$1/packages" &&
  debootstrap --variant=minbase --include=systemd-sysv,openssh-server,sudo ${suite} "$1/root" ${mirror} &&
  ${aptGet} clean && ${aptGet} update && ${aptGet} --download-only install default-jre-headless nftables openssl iproute2 &&
  mv "$1"/root/var/cache/apt/archives/*.deb "$1/packages" && (cd "$1/packages" && dpkg-scanpackages . >Packages)`;

/** Has only systemd, sshd, sudo and these packages. */
export function minimalDebian(suite: string, packages = ""): System {
  const base = installed(`debian-${suite}`, bootstrap(suite));
  assert(base !== undefined, `Debian ${suite} can't be installed`);
  const extend = `mkdir "$1" && cp -a "${base}/root" "$1" && ${aptGet} install ${packages} && ${aptGet} clean`;
  const home = packages === "" ? base : installed(`debian-${suite}-extended`, extend);
  assert(home !== undefined, `${packages} can't be installed`);
  return { root: join(home, "root"), repository: join(base, "packages") };
}
