// The diagnostics about running services.
import { declare } from "../../compiler/diagnostics/code.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";

export const agentUnknown = declare<{ readonly agent: string }>({
  code: "agent-unknown",
  severity: "warning",
  title: "agent missing from the cluster file",
  why: `An agent is registered with the leading master, but no node in the cluster file has its address. The agent receives tasks, but mesosc doesn't configure or upgrade it.

Add its node to the cluster file, or drain the agent to move its tasks elsewhere and then stop it.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node a[1..8] at 10.0.1.[1..8]
agents on a*`,
  good: ["a[1..8] at 10.0.1.[1..8]", "a[1..9] at 10.0.1.[1..9]"],
  message: ({ agent }) => `the agent ${agent} is registered, but not in the cluster file`,
});

export const backupFailed = declare<{
  readonly service: string;
  readonly node: string;
  /** `5m ago` */
  readonly ago: string;
  /** The script's message. */
  readonly error: string;
}>({
  code: "backup-failed",
  severity: "error",
  title: "failed backup",
  why: `The last scheduled run of the backup script failed. The usual causes are a full disk, a missing mount, a server that is stopped or has no quorum, and a failing \`after\` command. A run that saves no archive deletes none, so the older backups remain. If only \`after\` failed, the new archive exists, but may not have left the host.

Correct the cause, and run \`/etc/mesosc/zookeeper-backup.sh run\` on the host as root. The error is reported until a run succeeds. If the server was only unavailable, \`mesosc backups --take --node NODE\` ends it too.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-failed a1 gets a new disk"],
  message: ({ service, node, ago, error }) => `the last backup of ${service} on ${node} failed ${ago}: ${error}`,
  label: ({ ago, error }) => `the last backup failed ${ago}: ${error}`,
});

export const backupOverdue = declare<{
  readonly service: string;
  readonly node: string;
  /** `3h 5m ago`. Undefined if the server has no backup. */
  readonly last: string | undefined;
  /** `1h` */
  readonly every: string;
}>({
  code: "backup-overdue",
  severity: "error",
  title: "overdue backup",
  why: `The newest archive of this server is older than the schedule permits, so a restore would lose more writes than you planned for. A backup is overdue when it is late by a whole interval, but by at least 10 minutes and at most 2 hours.

If \`backup-failed\` is reported too, correct that first. Otherwise, the script isn't being started, or a run hangs. Check \`systemctl status zookeeper-backup.timer zookeeper-backup.service\`, or that cron is installed and running. To back up this server now, run \`mesosc backups --take --node NODE\`.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-overdue a1 gets a new disk"],
  message: ({ service, node, last, every }) =>
    `the backup of ${service} on ${node} is overdue: ${details(last, every)}`,
  label: ({ last, every }) => `backup overdue: ${details(last, every)}`,
});

function details(last: string | undefined, every: string): string {
  return `${last === undefined ? "there is none" : `the last was ${last}`}, but one is due every ${every}`;
}

export const backupUnverified = declare<{ readonly service: string; readonly node: string; readonly why: string }>({
  code: "backup-unverified",
  severity: "warning",
  title: "unverified backup",
  why: `The newest archive of this server has correct checksums, but the server couldn't confirm that ZooKeeper loads it. Unverified archives never replace verified ones, so the disk may need room for twice as many as \`keep\`.

The check needs the server's Java and JAR files, and twice as much available memory as the data takes in the server's heap.

If the data differs from the leader's, the archive is complete, but either of the two servers can lack writes. Don't resync a server until you know which: see \`mesosc explain data-diverged\`.

Correct the cause, and run \`mesosc backups --take --node NODE\`. To check an existing archive, run \`/etc/mesosc/zookeeper-backup.sh verify ARCHIVE\` on its host as root.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-unverified a1 has little memory"],
  message: ({ service, node, why }) => `the last backup of ${service} on ${node} is not verified: ${why}`,
  label: ({ why }) => `backup not verified: ${why}`,
});

interface Corruption {
  readonly service: string;
  readonly node: string;
  readonly why: string;
  readonly isOnlyVoter: boolean;
  readonly isDown?: boolean;
}

export const dataCorrupt = declare<Corruption>({
  code: "data-corrupt",
  severity: "error",
  title: "corrupt data on a server",
  why: `A backup, or the log of a failed start, shows that ZooKeeper can't load this server's newest snapshot and the logs that continue it. A running server answers from memory, so it looks healthy, but it may not start again. Its earlier archives are kept.

If a majority of the other servers is healthy, run \`mesosc apply --set resync=NODE:SERVICE\`. The server then copies the data from the leader, without downtime. Check its disk too.

An ensemble's only voter has nothing to copy. Don't restart it until it has written new snapshots, and a backup has succeeded. If it is stopped already, run \`mesosc restore\`.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow data-corrupt a1 gets a new disk"],
  message: (data) => `the data of ${data.service} on ${data.node} is corrupt: ${data.why}; ${repairOf(data)}`,
  label: (data) => `corrupt data: ${data.why}; ${repairOf(data)}`,
});

function repairOf({ node, service, isOnlyVoter, isDown }: Corruption): string {
  if (!isOnlyVoter) return `run \`mesosc apply --set resync=${node}:${service}\``;
  return isDown ? "run `mesosc restore`" : "don't restart it, and see `mesosc explain data-corrupt`";
}

export const backupUnknown = declare<{
  readonly service: string;
  readonly node: string;
  readonly why: string;
}>({
  code: "backup-unknown",
  severity: "warning",
  title: "unknown backup status",
  why: `The collector couldn't list this server's archives, so mesosc can't verify that its backups are current. The message names the cause.

Only root can read the archives, so use \`--sudo\`. If the backup directory is on a file system that isn't mounted or doesn't respond, the scheduled backups are probably failing too.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-unknown this check runs without root"],
  message: ({ service, node, why }) => `the backups of ${service} on ${node} are unknown: ${why}`,
  label: ({ why }) => `backups unknown: ${why}`,
});

export const bundleDiffers = declare<{
  /** The name of the bundle. `status` prints it where other problems have their service. */
  readonly service: string;
  readonly node: string;
  readonly problem: string;
}>({
  code: "bundle-differs",
  severity: "warning",
  title: "node-level files out of sync",
  why: `Some generated files belong to the node instead of a daemon, such as the backup script and its timer. On this host, they are missing, were edited, aren't in effect, or are no longer in the cluster file. A daemon can be healthy in the meantime, so backups may have stopped unnoticed.

\`mesosc apply\` corrects these files without restarting a service.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow bundle-differs a1 pauses its backups during a disk replacement"],
  message: ({ service, node, problem }) => `${service} on ${node}: ${problem}`,
  label: ({ problem }) => problem,
});

export const fileDiffers = declare<{ readonly service: string; readonly node: string; readonly problem: string }>({
  code: "file-differs",
  severity: "warning",
  title: "generated file missing or modified",
  why: `One of the service's generated files is missing from this host, or its contents, mode or owner changed after the last rollout. The service can be healthy until its next start, and then fail, or run without its start guard.

\`mesosc apply\` restores the file, and restarts the service.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow file-differs a1 has a patched start script until the next rollout"],
  message: ({ service, node, problem }) => `${service} on ${node}: ${problem}`,
  label: ({ problem }) => problem,
});

export interface CertificateData {
  readonly service: string;
  readonly node: string;
  /** `certificate at port 2281 expires on 2027-01-05` */
  readonly problem: string;
  readonly remedy: string;
}

export const certificateWording = {
  message: ({ service, node, problem, remedy }: CertificateData): string =>
    `${service} on ${node}: the ${problem}; ${remedy}`,
  label: ({ problem, remedy }: CertificateData): string => `${problem}; ${remedy}`,
};

export const certificateExpiring = declare<CertificateData>({
  code: "certificate-expiring",
  severity: "warning",
  title: "expiring certificate of a running service",
  why: `The service presents a certificate that expires within \`certificates { renew_before }\`, which is 30 days by default. The earliest expiry in the chain counts. This warning doesn't change the exit code of \`mesosc status\`.

With \`tls = true\`, run \`mesosc certs\`, then \`mesosc apply\`. Otherwise, replace the certificate and restart the service.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-expiring a1 is retired next week"],
  ...certificateWording,
});

export const certificateDiffers = declare<CertificateData>({
  code: "certificate-differs",
  severity: "warning",
  title: "certificate out of sync with the cluster file",
  why: `The service presents a different certificate from the one that the cluster file refers to. Either a renewal wasn't rolled out, the service wasn't restarted afterward, or the file on the host was replaced (drift).

If someone else has renewed the certificates, update your copy of them. If your checkout lacks the CA of the deployed certificates, restore those files, or fetch them with \`mesosc certs --recover\`. Otherwise, run \`mesosc apply\`.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-differs a1 restarts on Sunday"],
  ...certificateWording,
});

export const certificateExpired = declare<CertificateData>({
  code: "certificate-expired",
  severity: "error",
  title: "expired certificate of a running service",
  why: `The service presents a certificate that has expired, or whose CA certificate has. Established connections continue, so the service can look healthy, but peers and clients that verify the certificate can't reconnect. An ensemble loses its quorum at the next election.

With \`tls = true\`, run \`mesosc certs\`, then the \`mesosc apply\` command in the message. Servers and masters must restart together, because a restarted one couldn't rejoin the others. Otherwise, replace the certificate and restart the service.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-expired a1 is being retired"],
  ...certificateWording,
});

export const certificateUnknown = declare<CertificateData>({
  code: "certificate-unknown",
  severity: "warning",
  title: "unknown certificate of a running service",
  why: `The TLS handshake ended before the service presented a certificate, so its expiry is unknown. The message names the cause. This warning doesn't change the exit code of \`mesosc status\`.

A firewall usually blocks the ports between servers. \`mesosc status --ssh\` connects from the host itself, which requires \`openssl\` there.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-unknown only peers can reach the port"],
  ...certificateWording,
});

export interface DivergenceData {
  readonly service: string;
  readonly node: string;
  /** The leader's node, or a phrase such as `the other servers`. */
  readonly other: string;
  readonly why: string;
  /** What the digests show. `culprit`: the other servers confirm that this one has the wrong data. `unconfirmed`: they don't. */
  readonly digests?: "culprit" | "unconfirmed";
}

function describeDivergence({ service, node, other, why, digests }: DivergenceData): string {
  const resync = `\`mesosc apply --set resync=${node}:${service}\``;
  const remedies = {
    culprit: `To copy their data, run ${resync}`,
    unconfirmed: "Before you restart a server, see `mesosc explain data-diverged`",
  };
  return `different data than ${other}: ${why}${digests === undefined ? "" : `. ${remedies[digests]}`}`;
}

export const dataDiverged = declare<DivergenceData>({
  code: "data-diverged",
  severity: "error",
  title: "servers with different data",
  why: `All servers of an ensemble must apply the same transactions in the same order. These servers are healthy, but their data differs. Clients get different answers depending on the server, and if the server with the wrong data is elected, it passes that data on. \`mesosc status\` has two kinds of evidence.

The first is the digest counter. Since ZooKeeper 3.6, the leader sends a digest of its data with each transaction, and a server counts a mismatch if its own digest differs. Either of the two can be wrong, so a server is only named if a majority of the voters is against it. Resync that server with the command in the message. Until then, \`apply\`, \`restart\`, \`stop\` and \`start\` require \`--confirm\` for anything that could spread its data.

If no server is named, run \`mesosc status\` again without \`--node\`. With \`localSessionsEnabled\`, a client must be writing at that time. If there is still no majority, read recently changed znodes from each running server to find the wrong values. Don't start a stopped voter before that: it can replace its data with the leader's, and then confirms the leader whether or not that is right. If a follower is wrong, start the stopped voters with \`--confirm\`, and resync that follower. If the leader is wrong, stop it with \`--confirm\`, then start the others by name, and then resync it. The stop records the disagreement, so \`status --ssh\` reports it until that resync.

A counter lasts until its server restarts, so the followers of a repaired leader still get the warning \`digest-mismatched\`.

The second is that, in ten samples with the same leader, the server's last transaction ID (zxid) or its number of znodes can't result from the leader's history. Either it follows the leader of another ensemble, or it joined with another ensemble's data: ZooKeeper compares only zxids when a server joins. Find out which servers have the data that you need, and back it up. On each of the other servers, check the \`server.N\` lines, and replace the data with a copy of the leader's: see \`mesosc explain resync\`.`,
  bad: "ensemble main on m[1..3]",
  good: "ensemble main on m[1..3]  # mesosc: allow data-diverged m3 gets a resync on Monday",
  message: (data) => `${data.service} on ${data.node} has ${describeDivergence(data)}`,
  label: describeDivergence,
});

export const fileOverrides = declare<{
  readonly service: string;
  readonly node: string;
  readonly path: string;
  /** The settings in the file. */
  readonly names: readonly string[];
}>({
  code: "file-overrides",
  severity: "warning",
  title: "unmanaged file overriding the generated configuration",
  why: `The host has a file that mesosc doesn't manage, and the service reads it after the generated files. It may predate mesosc or be left over from an experiment. Its settings take precedence, so changing them in the cluster file has no effect.

\`mesosc apply\` removes such files during the next rollout of the service. Before that, move any settings that you want to keep to the cluster file.`,
  bad: "ensemble main on a* { jvm { heap = 2GB } }",
  good: ["} }", "} }  # mesosc: allow file-overrides a1 tries another garbage collector"],
  message: ({ service, node, ...file }) => `${describeFile(file)} of ${service} on ${node}`,
  label: describeFile,
});

function describeFile({ path, names }: { readonly path: string; readonly names: readonly string[] }): string {
  return `${path} overrides ${names.length === 0 ? "the configuration" : formatList(names)}`;
}

export const leaderMissing = declare<{ readonly role: string; readonly leaders: string }>({
  code: "leader-missing",
  severity: "error",
  title: "no leader, or more than one",
  why: `The services of this role elect a leader, which handles the requests. Without a leader, the role is unavailable. Several leaders mean a split brain: each partition accepts changes that the others never see.

An election takes a few seconds, so run \`mesosc status\` again. If the problem persists, check that a majority of the services is reachable and that the quorum isn't too small. If a majority of the masters has lost its log, see \`mesosc explain restore-masters\`.`,
  bad: "masters on m[1..3]",
  good: "masters on m[1..3]  # mesosc: allow leader-missing the cluster starts on Monday",
  message: ({ role, leaders }) =>
    leaders === "" ? `${role} has no leader` : `${role} has several leaders: ${leaders}`,
});

/** A variable that systemd passes to every service. */
export interface DefaultVariable {
  readonly name: string;
  /** The file whose `DefaultEnvironment` has it. Undefined if none has, as after `systemctl set-environment`. */
  readonly file: string | undefined;
}

export interface DifferenceData {
  readonly service: string;
  readonly node: string;
  /** `gc_delay`, or `release`. */
  readonly name: string;
  /** The running value; undefined if it isn't set. Of a list, only the items that `written` lacks, which may be none (`""`). */
  readonly running: string | undefined;
  /** The value in the cluster file, in the same form. */
  readonly written: string | undefined;
  /** The origin of `written` if the cluster file doesn't set it: `mesosc's default`. */
  readonly source?: string | undefined;
  /** Set if the files on the host have changed since the service started. */
  readonly when?: "until-restart" | "after-restart" | undefined;
  /** Set if the running value comes from systemd's own environment. */
  readonly inheritedFrom?: DefaultVariable | undefined;
}

export const masterUnreachable = declare<{ readonly service: string; readonly node: string; readonly why: string }>({
  code: "master-unreachable",
  severity: "error",
  title: "master cut off from other masters",
  why: `This master passes the health check on its own host, but connections between it and another healthy master fail. Two masters only replicate their log if each can connect to the other, so this master doesn't count toward the quorum. If it is the leader and reaches no quorum, it exits at its next write to the registry.

\`mesosc status --ssh\` opens a connection from each master's host to the address that each other master advertises. Check the routes and the firewalls between these hosts, for example with \`nft list ruleset\`, and the master's \`advertise_ip\` and \`advertise_port\`.

You can still restart or stop this master. Another master can only be restarted if a quorum remains without both. Otherwise, stopping that master requires your consent to downtime.`,
  bad: "masters on m[1..3]",
  good: "masters on m[1..3]  # mesosc: allow master-unreachable the switch of m3 is being replaced",
  message: ({ service, node, why }) => `${service} on ${node} doesn't count toward the quorum: ${why}`,
  label: ({ why }) => `${why}; see \`mesosc explain master-unreachable\``,
});

export const serviceAtRisk = declare<{ readonly service: string; readonly node: string; readonly why: string }>({
  code: "service-at-risk",
  severity: "error",
  title: "service that would fail at its next restart or election",
  why: `The service is running, but its host no longer meets one of its requirements. For example, Java was removed, a keystore is unreadable, or root owns the data directory. The failure of another server causes an election, which this service may not survive, so it adds no fault tolerance.

\`mesosc status --ssh\` runs the tests of \`mesosc preflight\` that a start depends on, and the checks of the start guard. They change nothing on the host. Correct the host before you restart or stop any member.`,
  bad: "ensemble main on zk*",
  good: "ensemble main on zk*  # mesosc: allow service-at-risk Java is being replaced on zk3",
  message: ({ service, node, why }) => `${service} on ${node} would fail at its next restart or election: ${why}`,
  label: ({ why }) => `it would fail at its next restart or election: ${why}`,
});

export const serviceDiffers = declare<DifferenceData>({
  code: "service-differs",
  severity: "warning",
  title: "service out of sync with the cluster file",
  why: `The service runs a different version, or has a different setting, from the one in the cluster file. Either a change wasn't rolled out, the service wasn't restarted afterward, or the files on the host were edited (drift).

\`mesosc plan\` shows how to roll out the cluster file. If the running configuration is the correct one, update the cluster file instead.

A variable in systemd's own environment reaches every service, so neither a restart nor a rollout removes it. Declare it in the role's \`environment\`, or as the option that it stands for, and run \`mesosc apply\`. To remove it instead, delete it from \`DefaultEnvironment\` and run \`systemctl daemon-reload\`, or run \`systemctl unset-environment NAME\`. Then run \`mesosc restart\`.`,
  bad: "agents on a* { gc_delay = 2days }",
  good: ["}", "}  # mesosc: allow service-differs a1 keeps its sandboxes until the audit"],
  message: ({ service, node, when, ...values }) =>
    `${when === undefined ? "" : `${times[when]}, `}${service} on ${node} runs with ${describeDifference(values)}`,
  label: ({ when, ...values }) => `${when === undefined ? "" : `${times[when]}: `}${describeDifference(values)}`,
  help: describeInheritance,
});

const times = { "until-restart": "until it restarts", "after-restart": "after a restart" } as const;

/** `gc_delay 1weeks, not 2days` */
function describeDifference(difference: Omit<DifferenceData, "service" | "node">): string {
  const { running, written, source } = difference;
  const name = difference.name === "release" ? "version" : difference.name;
  // The values can't be shown: both are masked secrets, or both are unknown, as for a file that changed after the start.
  if (running === written) return `a different ${name}`;
  const expected = source === undefined ? (written ?? "") : `${written ?? ""} (${source})`;
  if (running === undefined)
    return source === undefined ? `no ${name}; the cluster file has ${expected}` : `no ${name}, instead of ${expected}`;
  // The running list only lacks items: `attributes without zone:b`.
  if (running === "") return `${name} without ${expected}`;
  if (written === undefined || written === "") return `${name} ${running}, which isn't in the cluster file`;
  return `${name} ${running}, not ${expected}`;
}

function describeInheritance({ inheritedFrom, written, source }: DifferenceData): string | undefined {
  if (inheritedFrom === undefined) return undefined;
  const { name, file } = inheritedFrom;
  const origin =
    file === undefined ? "its own environment, as after `systemctl set-environment`" : `DefaultEnvironment in ${file}`;
  const isDeclared = written !== undefined && source === undefined;
  const remedy = isDeclared ? "Run `mesosc apply`" : "Declare it in the cluster file, and run `mesosc apply`";
  return `systemd passes ${name} to every service from ${origin}, so a restart doesn't remove it. ${remedy}`;
}

export const serviceDisabled = declare<{ readonly service: string; readonly node: string }>({
  code: "service-disabled",
  severity: "error",
  title: "service disabled at boot",
  why: `According to the host's files, nothing starts this service at boot. It may be running now, but it won't come back after a reboot. It was disabled or masked, or it was never installed.

Run \`mesosc apply\`, which enables the service. If its files are in sync, that needs no restart.`,
  bad: "agents on a*",
  good: ["a*", "a*  # mesosc: allow service-disabled a2 gets a new disk"],
  message: ({ service, node }) => `${service} on ${node} doesn't start at boot`,
  label: () => "doesn't start at boot",
});

export const serviceDown = declare<{
  readonly service: string;
  readonly node: string;
  /** Undefined if the service responded, or wasn't probed. */
  readonly at: string | undefined;
  readonly why: string;
}>({
  code: "service-down",
  severity: "error",
  title: "stopped or unhealthy service",
  why: `\`mesosc status\` probes each service at the address and port in the cluster file. The host refuses the connection, a different application responds on its port, or the service reports that it is unhealthy because it is still starting or can't reach its peers.

With \`--from\`, this error means that the service's process is missing, or that no files were collected from its host.

A service that can't be reached is reported as \`status-unknown\` instead. A comment that allows \`service-down\` also allows that.

\`mesosc status --ssh\` shows how and when the service has ended, the first error in its log, and the remedy. It advises a resync or a restore only if data is missing or unreadable. If the hosts of a majority are lost for good, see docs/restore.md.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
agents on a*`,
  good: ["a[1..2] at 10.0.1.[1..2]", "a[1..2] at 10.0.1.[1..2]  # mesosc: allow service-down a2 gets a new disk"],
  message: ({ service, node, at, why }) =>
    `${service} on ${node}${at === undefined ? "" : ` is unavailable at ${at}`}: ${why}`,
  label: ({ at, why }) => (at === undefined ? why : `${why} at port ${at.replace(/^.*:/, "")}`),
});

export const serviceUnknown = declare<{ readonly service: string; readonly node: string }>({
  code: "service-unknown",
  severity: "warning",
  title: "service missing from the cluster file",
  why: `A host has a service that the cluster file doesn't declare for it. mesosc doesn't configure or upgrade the service, and it can take memory and ports that other services need.

Add the service to the cluster file, or stop it and remove it from the host.`,
  bad: "agents on a*",
  good: ["a*", "a*  # mesosc: allow service-unknown a1 still has the old Chronos"],
  message: ({ service, node }) => `${service} on ${node} isn't in the cluster file`,
  label: () => "isn't in the cluster file",
});

export interface UnmanagedData {
  readonly service: string;
  readonly node: string;
  readonly predecessor: string;
  readonly pid: string | undefined;
  /** Whether the host is known to have the generated service from a finished rollout. */
  readonly isDeployed: boolean;
  readonly remedy?: string | undefined;
}

export const serviceUnmanaged = declare<UnmanagedData>({
  code: "service-unmanaged",
  severity: "warning",
  title: "daemon outside its service",
  why: `The daemon was started manually, by a service with a different name, by a supervisor, or in a container of its own. The generated service doesn't control it, and can't start while the daemon has its ports.

After an import, this is expected: the first rollout hands the daemon over, as \`mesosc plan\` shows. If the host has been rolled out before, stop that daemon, and run \`mesosc start SERVICE NODE\`, on one host at a time. \`mesosc status --ssh\` prints both commands if it runs as root, and if the other members have a quorum without that daemon.`,
  bad: "ensemble main on zk*",
  good: ["zk*", "zk*  # mesosc: allow service-unmanaged the first rollout is on Monday"],
  message: (data) => `${data.service} on ${data.node} ${describeUnmanaged(data)}, outside the generated service`,
  label: describeUnmanaged,
  help: ({ remedy }) => remedy,
});

function describeUnmanaged({ predecessor, pid }: UnmanagedData): string {
  return `runs as ${predecessor}${pid === undefined ? "" : ` (PID ${pid})`}`;
}

export const serviceUnregistered = declare<{
  readonly service: string;
  readonly node: string;
  readonly master: string;
  readonly remedy?: string | undefined;
}>({
  code: "service-unregistered",
  severity: "error",
  title: "unregistered agent or framework",
  why: `The leading master doesn't list this agent or framework. An unregistered framework receives no resource offers, and the tasks of an unregistered agent are considered lost after a few minutes.

The service's log has the cause: it can't find or reach the masters, or the masters reject its credentials or its version.`,
  bad: "agents on a*",
  good: ["a*", "a*  # mesosc: allow service-unregistered a2 joins next week"],
  message: ({ service, node, master, remedy }) =>
    withRemedy(`${service} on ${node} isn't registered with the leading master ${master}`, remedy),
  label: ({ master, remedy }) => withRemedy(`not registered with the leading master ${master}`, remedy),
});

export const statusUnknown = declare<{
  readonly service: string;
  readonly node: string;
  readonly why: string;
  /** The address that didn't respond. */
  readonly at?: string | undefined;
  readonly remedy?: string | undefined;
}>({
  code: "status-unknown",
  severity: "warning",
  title: "unknown service status",
  why: `A request from \`mesosc status\` failed, so mesosc can't verify that the service is healthy and in sync. The message names the cause. With \`--from\` or \`--ssh\`, node-level files such as the backup timer are unknown if they weren't collected; run the current collector as root.

A timeout, a filtered port, a name that doesn't resolve and a failed TLS handshake prove nothing about the service, which may be healthy for its clients. With \`tls = true\`, mesosc authenticates with \`mesosc.pem\` from \`mesosc certs\`. Otherwise, it has a client certificate only if the cluster file contains the service's key in PEM format, rather than its path on the host.

With \`firewall = nftables\`, requests from an undeclared address time out. Declare it, as in \`client operators at 10.9.0.0/24 { uses = [main] }\`, or use \`--ssh\`.

If the service rejects a request, usually the credentials in the cluster file differ from the deployed ones, the \`acls\` don't allow them to read the endpoint, or \`firewall_rules\` disable the endpoint for all clients. mesosc authenticates to masters and agents with the first entry in \`credentials\` and \`http_credentials\`.`,
  bad: "masters on m[1..3]",
  good: "masters on m[1..3]  # mesosc: allow status-unknown the flags endpoint is disabled",
  message: ({ service, node, why, at, remedy }) =>
    withRemedy(`the status of ${service} on ${node} is unknown: ${why}${at === undefined ? "" : ` at ${at}`}`, remedy),
  label: ({ why, at, remedy }) =>
    withRemedy(`unknown: ${why}${at === undefined ? "" : ` at port ${at.replace(/^.*:/, "")}`}`, remedy),
});

export const writesStalled = declare<{ readonly service: string; readonly node: string; readonly seconds: number }>({
  code: "writes-stalled",
  severity: "error",
  title: "write that doesn't commit",
  why: `This ZooKeeper server reports that it is serving, but a request that requires a commit didn't finish in time. Its clients can't write or open a session. The request opens and closes a session, and changes no znode.

If no server commits the request, the ensemble accepts no writes. A commit requires a quorum of voters to sync their transaction logs, so check the disk of \`dataLogDir\` or \`dataDir\` on each voter, and the network between the voters. Start any voter that is stopped. Don't stop one whose disk works.

If other servers commit the request, check this server's load and its connection to the leader. \`mesosc status --ssh --sudo\` shows what the servers have logged.`,
  bad: "ensemble main on m[1..3]",
  good: "ensemble main on m[1..3]  # mesosc: allow writes-stalled the storage is being replaced",
  message: ({ service, node, seconds }) => `a write through ${service} on ${node} didn't commit within ${seconds} s`,
  label: ({ seconds }) => `a write didn't commit within ${seconds} s; see \`mesosc explain writes-stalled\``,
});

export function withRemedy(text: string, remedy: string | undefined): string {
  return remedy === undefined ? text : `${text}; ${remedy}`;
}
