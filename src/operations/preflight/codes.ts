// The diagnostics about hosts that fail preflight.
import { declare, fromWords, type Words } from "../../compiler/diagnostics/code.ts";

export const addressMissing = declare<Words>({
  code: "address-missing",
  severity: "error",
  title: "node's address is on no interface",
  why: `A service can listen only on an address of its own host, and otherwise exits with "Cannot assign requested address". The usual causes are a mistake in the cluster file, and a public address that a cloud provider translates.

The finding is an error if a service binds the address, and otherwise a warning.`,
  bad: `
node m[1..3] at 203.0.113.[1..3]`,
  good: ["203.0.113", "10.0.0"],
  ...fromWords,
});

export const clockSkewed = declare<Words>({
  code: "clock-skewed",
  severity: "warning",
  title: "host's clock differs from the others",
  why: `The host's clock differs from the median of all checked hosts by more than the latency of SSH can explain. Certificates and Kerberos tickets can be rejected, frameworks run jobs at the wrong time, and logs are hard to compare.

The clock of the computer that runs mesosc doesn't matter. A single host has nothing to be compared with.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]`,
  good: [
    "node m[1..3] at 10.0.0.[1..3]",
    "node m[1..3] at 10.0.0.[1..3]  # mesosc: allow clock-skewed m3 tests the year 2038",
  ],
  ...fromWords,
});

export const diskFull = declare<Words>({
  code: "disk-full",
  severity: "error",
  title: "no space under a data directory",
  why: `ZooKeeper and Mesos exit when they can't write their state. A file system without free blocks or inodes is an error. Less than 5% and less than 5 GB of free space is a warning, and so is a full file system under the \`to\` of \`backup\`.`,
  bad: `
ensemble main on m[1..3] { dataDir = "/small/zookeeper" }`,
  good: ["small", "large"],
  ...fromWords,
});

export const hostUnreachable = declare<Words>({
  code: "host-unreachable",
  severity: "error",
  allowable: false,
  title: "host that preflight couldn't reach",
  why: `mesosc couldn't run the preflight script on the host, so nothing is known about it. mesosc connects to the node's address with your \`ssh\`, which must work without a prompt. Use the cluster's \`ssh\` section, \`--ssh-user\`, \`--ssh-config\` or \`--ssh-option\` to configure it.

To check only the other hosts, select them with \`--node\`.`,
  bad: `
node m[1..3] at 10.0.9.[1..3]`,
  good: ["10.0.9", "10.0.0"],
  ...fromWords,
});

export const initLimitShort = declare<Words>({
  code: "init-limit-short",
  severity: "error",
  title: "ZooKeeper's data is too large for `initLimit`",
  why: `With \`forceSnapshotSync\`, a leader sends its whole data to every follower after an election, and with \`snapshotSizeFactor = -1\`, to every follower that has fallen behind. A new leader gives up unless a quorum has the data within \`initLimit\` ticks. The next election then fails in the same way, so the ensemble stays down.

Preflight reads the size of the data from \`mntr\`, or else from the server's files. It allows 20 s for a million znodes, plus 10 s for each gigabyte and each server of the ensemble, which assumes a gigabit network. The value that it names is twice that time. If your hosts are much faster, allow this code. If they are slower, choose a higher value.

One rollout can raise \`initLimit\` together with any other change. If the ensemble is already down, or a restarted server can't rejoin under the present leader's limit, add \`--set full_restart=zookeeper\`.

The finding is only a warning for a restore, and for a server that isn't healthy and starts with the files that it has.`,
  bad: `
ensemble main on m[1..3] { initLimit = 20s }`,
  good: ["20s", "120s"],
  ...fromWords,
});

export const javaMismatch = declare<Words>({
  code: "java-mismatch",
  severity: "error",
  title: "unsupported Java on a host",
  why: `The Java that the service would start is outside the range that its daemon supports. An older Java exits with "UnsupportedClassVersionError", and a newer one lacks classes that the daemon needs. If the cluster file adds classes or modules, the finding is a warning.

\`mesosc check\` infers the version from the operating system, and reports \`java-unsupported\`. Preflight reads it from the installation in \`jvm { home }\`, or else from the \`java\` that the start script finds.`,
  bad: `
framework chronos on m[1..2] {
  zk_path      = "/chronos"
  chronos.user = nobody
  jvm { home = "/usr/lib/jvm/default-java" }
}`,
  good: ["default-java", "temurin-8-jre-amd64"],
  ...fromWords,
});

export const jvmOptionRejected = declare<Words>({
  code: "jvm-option-rejected",
  severity: "error",
  title: "JVM option rejected by a host's Java",
  why: `Java exits on an option that it doesn't recognize, and the service enters a restart loop. Preflight starts the host's Java with the options in \`jvm { options }\` and \`-version\`.

Options that would write a file, open a port, load an agent or allocate the heap are omitted or turned off for this test, so a mistake in their values isn't found.`,
  bad: `
ensemble main on m[1..3] { jvm { options = ["-XX:+UseG2GC"] } }`,
  good: ["G2", "G1"],
  ...fromWords,
});

export const keystoreUnusable = declare<Words>({
  code: "keystore-unusable",
  severity: "error",
  title: "unusable keystore on a host",
  why: `A PEM, JKS or PKCS#12 file on the host has no certificate, has a different password, has a certificate that peers reject, or isn't in the format that the daemon expects. A truststore from \`openssl pkcs12 -export -nokeys\` is unusable too, because Java ignores certificates that aren't marked as trusted. For files that mesosc copies to the hosts, \`mesosc check\` reports these problems instead.

A certificate that expires within 30 days, or that doesn't contain the node's address, is a warning. An expired certificate is an error if the servers of an ensemble use it between each other, unless it is self-signed: Java ignores the dates of a certificate that is itself in the truststore.`,
  bad: `
framework marathon on m[1..2] {
  ssl_keystore_path     = "/etc/marathon/last-year.jks"
  ssl_keystore_password = secret("env:PASSWORD")
}`,
  good: ["last-year", "current"],
  context: { environment: { PASSWORD: "s3cr3t" } },
  ...fromWords,
});

export const memoryInsufficient = declare<Words>({
  code: "memory-insufficient",
  severity: "warning",
  title: "heaps exceed a host's memory",
  why: `The maximum heaps of the node's services add up to more than the host's memory. Java starts anyway, because it allocates the heap on demand. Later, the host swaps or the kernel kills a process, and ZooKeeper sessions expire.`,
  bad: `
ensemble main on m[1..3] { jvm { heap = 64GB } }`,
  good: ["64GB", "4GB"],
  ...fromWords,
});

export const mountMissing = declare<Words>({
  code: "mount-missing",
  severity: "error",
  title: "unmounted file system under a data directory",
  why: `/etc/fstab or a systemd mount unit puts a file system at or above a data directory, but it isn't mounted. The service would start without its data and write to the wrong disk, so its start guard refuses to start it.

Entries with \`noauto\` or \`nofail\` count too. If the disk is gone for good, remove its entry.

A missing file system under the \`to\` of \`backup\` is a warning: the service runs, but its backups fail.`,
  bad: `
ensemble main on m[1..3] { dataLogDir = "/old-disk/txlog" }`,
  good: ["old-disk", "new-disk"],
  ...fromWords,
});

export const nameUnresolved = declare<Words>({
  code: "name-unresolved",
  severity: "error",
  title: "host name doesn't resolve, or resolves to loopback",
  why: `Each host must resolve its own name and the names of its peers to addresses that the other hosts can reach. Debian and Ubuntu map the host's own name to 127.0.1.1 in /etc/hosts, and a service that listens there is unreachable.

The finding is an error if a ZooKeeper server listens for its peers at that name, and otherwise a warning.`,
  bad: `
node m[1..3] at m[1..3].example.com`,
  good: ["m[1..3].example.com", "10.0.0.[1..3]"],
  ...fromWords,
});

export const pathInaccessible = declare<Words>({
  code: "path-inaccessible",
  severity: "error",
  title: "inaccessible file or directory on a host",
  why: `The service's user can't read a file that an option names, or can't write to one of the service's directories. Preflight tests this as that user, so it includes groups, ACLs and the directories above the path.

Files and directories that mesosc creates don't have to exist. The finding is an error if the daemon doesn't work without the path, and otherwise a warning.`,
  bad: `
framework marathon on m[1..2] {
  mesos_user = nobody
  plugin_dir = "/root/plugins"  plugin_conf = "/root/plugins/plugins.json"
}`,
  good: ['"/root/plugins"  plugin_conf = "/root', '"/opt/plugins"  plugin_conf = "/opt'],
  ...fromWords,
});

export const dataMisplaced = declare<Words>({
  code: "data-misplaced",
  severity: "error",
  title: "data in the wrong directory on a host",
  why: `If \`dataDir\` and \`dataLogDir\` differ, ZooKeeper refuses to start with transaction logs in the former, or with snapshots in the latter. This usually happens if a host has run a server with other settings, such as those of the package.

If you change the directories of a deployed or imported server, the rollout moves the files.`,
  bad: `
ensemble main on m[1..3] { dataDir = "/var/lib/zookeeper"  dataLogDir = "/txlog" }`,
  good: ['  dataLogDir = "/txlog"', ""],
  ...fromWords,
});

export const platformMismatch = declare<Words>({
  code: "platform-mismatch",
  severity: "error",
  title: "operating system, init system or cgroups version differs from the cluster file",
  why: `mesosc chooses init files, packages and defaults for the \`os\`, \`init\` and \`cgroups\` of a node, and checks the cluster file against them. On a different system, the files may not work and the checks may miss problems.

The finding is an error if the daemon doesn't start with the host's cgroups version, or if a rollout would install or move a service under an init system that the host doesn't run. Otherwise, it is a warning.`,
  bad: `
cluster c { os = debian8 }`,
  good: ["debian8", "ubuntu16.04"],
  ...fromWords,
});

export const portFiltered = declare<Words>({
  code: "port-filtered",
  severity: "warning",
  title: "blocked port",
  why: `A connection from this host to another service timed out, or was rejected as unreachable. A firewall is blocking the port, or the other host is down.

A refused connection is no finding, because a service that isn't running yet refuses connections too. Preflight therefore can't detect a firewall that rejects connections in that way.

If firewalld or ufw is active on a host, preflight also reads its rules, and prints the command that opens the missing ports. That finding is an error for a new ZooKeeper server whose peers couldn't connect. mesosc never changes these firewalls, and a connection must pass them as well as mesosc's own.

With \`firewall = nftables\`, preflight ignores timeouts on the ports that the rollout may have to open first. It also reports a host whose route to a peer has a source address that the cluster file lacks.`,
  bad: `
ensemble main on m[1..3]`,
  good: [
    "ensemble main on m[1..3]",
    "ensemble main on m[1..3]  # mesosc: allow port-filtered the firewall opens on Monday",
  ],
  ...fromWords,
});

export const portTaken = declare<Words>({
  code: "port-taken",
  severity: "error",
  title: "port held by another process",
  why: `Another process listens on a port of the service, which would exit with "Address already in use".

The port may be held by the service itself, by another service that the rollout changes or stops, or by the process that a planned handover replaces. The finding is a warning if the daemon may start without the port, or if the other process listens only on a different address.`,
  bad: `
ensemble main on m[1..3] { clientPort = 2181 }`,
  good: ["2181", "2182"],
  ...fromWords,
});

export const requirementUnknown = declare<Words>({
  code: "requirement-unknown",
  severity: "warning",
  title: "requirement that couldn't be checked",
  why: `Preflight couldn't run a test: it requires root, a tool is missing on the host, or it didn't finish in time. The host is then unknown, not ready.

Most of these tests need root, so add \`--sudo\`. If you have verified the requirement in another way, allow this code on the line of the finding.`,
  bad: `
ensemble main on m[1..3]`,
  good: [
    "ensemble main on m[1..3]",
    "ensemble main on m[1..3]  # mesosc: allow requirement-unknown the hosts have no openssl",
  ],
  ...fromWords,
});

export const softwareMissing = declare<Words>({
  code: "software-missing",
  severity: "error",
  title: "missing or broken software on a host",
  why: `The service needs software that the host lacks, or that doesn't run there: the daemon's start script, executable or JAR, Java, libmesos, or Docker. The service would enter a restart loop. A rollout itself needs tar, flock, and for health checks over TLS, openssl. Software that only backups need, such as cron, is a warning.

With \`install = true\` in the cluster block, a rollout installs missing software. Otherwise, install it yourself, or run \`mesosc apply --set install.SERVICE=COMMAND\` (in the playbook: \`mesosc_install\`), which checks again after that command. If the software is installed elsewhere, set \`packaging\`, \`prefix\` or \`jvm { home = … }\` to match.`,
  bad: `
ensemble main on m[1..3] { packaging = tarball  prefix = "/opt/zookeper" }`,
  good: ["zookeper", "zookeeper"],
  ...fromWords,
});

export const storageVolatile = declare<Words>({
  code: "storage-volatile",
  severity: "error",
  title: "data on storage that a reboot erases",
  why: `A data directory, or the \`to\` of \`backup\`, is in memory (tmpfs, ramfs, zram or a RAM disk), or systemd-tmpfiles empties it at boot. Preflight follows symbolic links, bind mounts, overlays, loop devices, LVM and RAID.

The finding is an error if a rollout would move existing data there from other storage. Otherwise it is a warning, also for storage that preflight can't identify. Even if you allow it, \`mesosc restart --reboot\` requires \`--confirm\` before it erases the data of a server or a master.`,
  bad: `
ensemble main on m[1..3] { dataDir = "/mnt/ramdisk/zookeeper" }`,
  good: ["ramdisk", "ssd"],
  ...fromWords,
});

export const taskUserMissing = declare<Words>({
  code: "task-user-missing",
  severity: "error",
  title: "missing task user on an agent",
  why: `An agent runs each task as the user that its framework specifies, unless \`switch_user = false\` is set. If that user doesn't exist on the host, the tasks fail with "No such user" or "Failed to get user information".

This is only a warning if the state file shows that the agent and the framework already run this way, because each task can choose a different user.`,
  bad: `
agents on a[1..2]
framework marathon on m[1..2] { mesos_user = web }`,
  good: ["= web", "= nobody"],
  ...fromWords,
});

export const userMissing = declare<Words>({
  code: "user-missing",
  severity: "error",
  title: "missing service user",
  why: `The init system can't start a service whose user doesn't exist; systemd reports status 217/USER. Packages create their own user. Without a package, ZooKeeper's service creates the user \`zookeeper\` when it starts. Any other user must exist, unless the cluster has \`install = true\`, with which a rollout creates it.`,
  bad: `
ensemble main on m[1..3] { user = zookeper }`,
  good: ["zookeper", "zookeeper"],
  ...fromWords,
});

export const userShared = declare<Words>({
  code: "user-shared",
  severity: "warning",
  title: "container user that can log in on the host",
  why: `With \`packaging = container\`, ZooKeeper runs as the image's user 1000, so its data, passwords and private keys belong to that ID. Most systems give the same ID to their first login user, who can then read and change these files without sudo.`,
  bad: `
ensemble main on m[1..3] { packaging = container  version = 3.9.7 }`,
  good: ["container", "tarball"],
  ...fromWords,
});

export const versionMismatch = declare<Words>({
  code: "version-mismatch",
  severity: "error",
  title: "installed version differs from the cluster file",
  why: `mesosc generates options and files for the version in the cluster file, but the host has a different one, which may reject or ignore them. Preflight reads the version from the daemon's \`--version\` output or from the name of its JAR.

This is an error if the rollout changes the version, because the service would still run the previous one. Otherwise, it is a warning.`,
  bad: `
cluster c { versions { mesos = 1.9.0 } }`,
  good: ["1.9.0", "1.11.0"],
  ...fromWords,
});
