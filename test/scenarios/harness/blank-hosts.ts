// Hosts without Java or ZooKeeper, their package repository, and a mirror of tarballs. Both servers run inside the lab.
import { basename, dirname, join } from "node:path";
import { assert } from "vitest";
import type { Node } from "../../e2e/boot/node.ts";
import { installed } from "../../integration/compiler/clients/products.ts";
import { assertSucceeded } from "./assertions.ts";
import { controllerAddress, labTarball } from "./cluster-files.ts";
import type { Environment } from "./environment.ts";
import { shell, waitFor } from "./hosts.ts";
import { startInLab } from "./scripts.ts";
import { unpackTarball } from "./tarballs.ts";

export const mirror = "http://127.0.0.1:8080";

const removed =
  "zookeeper libzookeeper-java libnetty-tcnative-java junit4 default-jre default-jre-headless openjdk-17-jre openjdk-17-jre-headless nftables";

const download = `mkdir "$1" && cd "$1" && apt-get download ${removed} openssl zookeeperd cron cron-daemon-common findutils util-linux \
$(apt-get -s --no-install-recommends install dnf rpm createrepo-c | awk '/^Inst/ { print $2 }') && dpkg-scanpackages . >Packages`;

/** The lab's hosts inherit the test host's packages. The others that depend on Java are only unregistered, which is faster. */
const uninstall = `dependents=$(apt-get -s purge ${removed} | awk '/^Purg/ { print $2 }' | xargs)
dpkg --purge --force-depends --no-triggers ${removed} openssl
awk -v RS= -v ORS='\\n\\n' -v names=" $dependents " '!index(names, " " $2 " ")' /var/lib/dpkg/status >/status
# apt would refuse to work while ca-certificates lacks a dependency.
sed -E '/Depends:/s/ openssl( [(][^)]*[)])?(,|$)/ bash\\2/g' /status >/var/lib/dpkg/status
apt-get check
update-alternatives --remove-all java || true
userdel --force zookeeper || true
rm -rf ${labTarball.prefix} /etc/{,default/,init.d/}zookeeper /var/{lib,log}/zookeeper /{etc,lib}/systemd/system/zookeeper.service
rm -f /usr/sbin/policy-rc.d /var/lib/man-db/auto-update
[ ! -d /run/systemd/system ] || systemctl daemon-reload`;

const prepare = `rm -rf /etc/apt/{sources.list.d,apt.conf.d}/* /var/lib/apt/lists/*
echo "deb [trusted=yes] http://${controllerAddress}:8080/$1 ./" >/etc/apt/sources.list
useradd --create-home --password '*' deploy
echo 'deploy ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deploy`;

/** Adds the sudo user `deploy`, and replaces the hosts' repositories. */
export async function serveRepository(
  environment: Environment,
  hosts: readonly Node[],
  repository = installed("debian-packages", download),
): Promise<void> {
  assert(repository !== undefined, "the packages can't be downloaded");
  await serve(environment, controllerAddress, dirname(repository));
  await Promise.all(hosts.map((host) => shell(host, prepare, basename(repository))));
}

export async function removeSoftware(host: Node): Promise<void> {
  await shell(host, uninstall);
  assert.isEmpty(await shell(host, "type -P java nft openssl || id zookeeper || true"));
}

export async function serveTarballs(environment: Environment, versions: readonly string[]): Promise<void> {
  const { checkout } = environment;
  for (const version of versions) {
    const home = `apache-zookeeper-${version}-bin`;
    const file = `mirror/zookeeper-${version}/${home}.tar.gz`;
    unpackTarball(join(checkout.folder, home), version);
    const script = `mkdir -p ${dirname(file)} && tar -czhf ${file} ${home} && sha512sum ${file} >${file}.sha512`;
    assertSucceeded(await checkout.run(script), "tar");
  }
  await serve(environment, "127.0.0.1", `${checkout.folder}/mirror`);
}

async function serve({ lab }: Environment, address: string, directory: string): Promise<void> {
  startInLab(lab, ["python3", "-m", "http.server", "--bind", address, "--directory", directory, "8080"], {
    stdio: "ignore",
  });
  await waitFor("the server", async () => (await lab.run("bash", "-c", `: </dev/tcp/${address}/8080`)).status === 0);
}
