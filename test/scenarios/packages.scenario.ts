// `install = true` with the real apt and dnf, and packages that start their daemon.
import { afterEach, expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { reboot, sysvinitPackages } from "../e2e/boot/sysvinit.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { removeSoftware, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import { network } from "./harness/cluster-files.ts";
import { playbook } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, waitFor, writeOnHost } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";

const test = it.skipIf(lacks(...rollouts));
const limits = { timeout: scaledSeconds(1200) * 1000, deadline: 900 };

const cluster = (
  settings: string,
): string => `cluster c { os = debian12  firewall = none  install = true  ssh { user = deploy  sudo = true } }
node z1 at ${network}.1
ensemble main on z1 { jvm { heap = 96MB }  ${settings} }
`;

const holdAptLock = `systemd-run --unit=other-apt /usr/bin/python3 -c "import fcntl, time
lock = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(lock, fcntl.LOCK_EX); time.sleep(3600)"`;

/** Hangs once, after the package has enabled its service. */
const hang = 'DPkg::Post-Invoke { "if [ -e /etc/init.d/zookeeper ] && mkdir /hung; then sleep 3600; fi"; };';

afterEach(closeLabs);

test("apt waits for its lock, and a power cut starts no daemon", limits, async ({ task }) => {
  const environment = await openEnvironment(1, createLog(task.name));
  const [checkout, host] = [environment.checkout, environment.hosts.z1];
  const succeeds = async (script: string): Promise<boolean> => (await host.run("sh", "-c", script)).status === 0;
  await serveRepository(environment, [host]);
  await removeSoftware(host);
  await shell(host, `ln -s /bin/true /usr/sbin/policy-rc.d; ${holdAptLock}`);
  await writeOnHost(host, "/etc/apt/apt.conf.d/hang", hang);

  const file = cluster("software { packages = [zookeeperd] }");
  const interrupted = checkout.rollOut(file, "", limits);
  await waitFor("apt to find the lock", () => succeeds("grep 'Could not get lock' /var/lib/mesosc/install.log"));
  await shell(host, "systemctl stop other-apt");
  await waitFor("the package", () => succeeds("test -e /hung"));
  await host.cut();
  expect((await interrupted).exit).not.toBe(0);
  await environment.boot(host);
  expect(await host.journal("zookeeper")).not.toContain("Started");
  await shell(host, "/usr/sbin/policy-rc.d other start");

  assertSucceeded(await checkout.rollOut(file, "", limits));
  expect(await shell(host, "readlink /usr/sbin/policy-rc.d; find /etc/systemd -name 'mesosc-installing*'")).toBe(
    "/bin/true",
  );
  expect((await checkout.rollOut(file)).output).toContain("No changes");

  const misspelled = await checkout.rollOut(cluster("maxClientCnxns = 9  software { packages = [zookeperd] }"));
  expect(misspelled.output).toContain("Unable to locate package zookeperd");
  expect((await host.journal("zookeeper")).match(/Started zookeeper/g)).toHaveLength(1);

  // Now that the host has a service, only a restart may finish an installation.
  await shell(host, "rmdir /hung");
  const gated = checkout.rollOut(cluster("maxClientCnxns = 9  software { packages = [nftables] }"), "", limits);
  await waitFor("the package", () => succeeds("test -e /hung"));
  await host.cut();
  await gated;
  await environment.boot(host);
  expect((await checkout.rollOut(file)).output).toContain("--set restart=zookeeper");
  expect(await succeeds("test -e /var/lib/mesosc/installing")).toBe(true);
  assertSucceeded(await checkout.rollOut(file, "--set restart=zookeeper", limits));
  expect(await succeeds("test -e /var/lib/mesosc/installing")).toBe(false);
});

/** The host can't boot without the other files of these packages, so they are only unregistered. */
const removeTools = `dpkg --purge --force-depends cron
awk -v RS= -v ORS='\\n\\n' '$2 != "util-linux" && $2 != "findutils"' /var/lib/dpkg/status >/status
sed -E '/Depends:/s/ (util-linux|findutils|cron)( [(][^)]*[)])?(,|$)/ bash\\3/g' /status >/var/lib/dpkg/status
rm /usr/bin/flock /usr/bin/find`;

test("a SysV host gets flock, find and cron, and a power cut starts no daemon", limits, async ({ task }) => {
  const environment = await openEnvironment(1, createLog(task.name), { sysvinit: sysvinitPackages() ?? [] });
  const [checkout, host] = [environment.checkout, environment.hosts.z1];
  const runs = async (name: string): Promise<boolean> => (await host.run("pgrep", "-x", name)).status === 0;
  await serveRepository(environment, [host]);
  await removeSoftware(host);
  await shell(host, removeTools);
  await writeOnHost(host, "/etc/apt/apt.conf.d/hang", hang);

  const file = cluster('software { packages = [zookeeperd] }  backup { to = "/backup" }').replace(
    "os =",
    "init = sysv  os =",
  );
  const interrupted = checkout.rollOut(file, "", limits);
  await waitFor("the package", async () => (await host.run("test", "-e", "/hung")).status === 0);
  expect([await runs("cron"), await runs("java")]).toEqual([true, false]);
  await host.cut();
  expect((await interrupted).exit).not.toBe(0);
  await environment.boot(host);
  expect(await shell(host, "ls /etc/rc2.d")).toMatch(/K\d\dzookeeper/);
  expect([await runs("cron"), await runs("java")]).toEqual([true, false]);

  assertSucceeded(await checkout.rollOut(file, "", limits));
  expect((await checkout.rollOut(file)).output).toContain("No changes");
  await reboot(host);
  await waitFor("the server", () => runs("java"));
});

/** Turns the host into one with dnf and without tar. The package `eager` enables and starts a service. */
const switchToDnf = `apt-get update; apt-get -y --no-install-recommends install dnf rpm createrepo-c
mkdir -p /repository /etc/yum.repos.d /etc/dnf/vars; cd /repository
build() {
  printf '%s\\n' "Name: $1" "Version: 1" "Release: 1" "Summary: test" "License: none" "AutoReqProv: no" "Provides: /bin/sh" \\
    %description %install "install -D $2 %{buildroot}$3" %post "$4" %files "$3" >$1.spec
  rpmbuild -bb --define '_rpmdir /repository' --define '__os_install_post %{nil}' $1.spec
}
printf '%s\\n' [Service] 'ExecStart=touch /started' [Install] WantedBy=multi-user.target >unit
build tar /usr/bin/tar /usr/bin/tar true
build eager $PWD/unit /usr/lib/systemd/system/zookeeper.service 'systemctl enable --now zookeeper && touch /enabled'
createrepo_c .
printf '%s\\n' [test] name=test baseurl=file:///repository gpgcheck=0 >/etc/yum.repos.d/test.repo
echo 9 >/etc/dnf/vars/releasever
rm -f /etc/debian_version /usr/bin/tar /etc/init.d/zookeeper /{etc,lib}/systemd/system/zookeeper.service
systemctl daemon-reload`;

test("the playbook installs tar with dnf, and a local tarball", limits, async ({ task }) => {
  const environment = await openEnvironment(1, createLog(task.name));
  const [checkout, host] = [environment.checkout, environment.hosts.z1];
  await serveRepository(environment, [host]);
  await serveTarballs(environment, ["3.9.7"]);
  await shell(host, switchToDnf);

  const software = 'software { packages = ["eager-1"]  tarball = "mirror/zookeeper-3.9.7" }';
  const file = cluster(`packaging = tarball  version = 3.9.7  user = keeper  ${software}`);
  assertSucceeded(await checkout.rollOut(file, "--diff -e ansible_remote_tmp=/tmp", { ...limits, driver: playbook }));
  expect(await shell(host, "ls /enabled /started || true")).toBe("/enabled");
  expect((await checkout.rollOut(file)).output).toContain("No changes");
});
