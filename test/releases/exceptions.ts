// Every known difference from a release, with its reason. A test fails if an entry no longer matches anything.

export type Rule =
  | "artifacts"
  | "command lines"
  | "flags"
  | "pipelines"
  | "restarts"
  | "schemas"
  | "strict"
  | "types"
  | "variables";

export interface Exception {
  readonly rule: Rule;
  /** For stored data. An exception without versions is about the interfaces of the previous release. */
  readonly versions?: readonly string[];
  /** Each must occur for each of the versions. */
  readonly findings: readonly (string | RegExp)[];
  readonly reason: string;
  /** A quotation from CHANGELOG.md. */
  readonly announcement?: string;
}

const before05 = ["0.1.0", "0.2.0", "0.3.0", "0.4.0"];
const since05 = ["0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0"];

export const exceptions: readonly Exception[] = [
  {
    rule: "artifacts",
    versions: ["0.1.0"],
    findings: ["secrets-ansible"],
    reason: "The playbook came with 0.2.0.",
  },
  {
    rule: "artifacts",
    versions: ["0.1.0", "0.2.0"],
    findings: ["secrets-ansible.deployed", "imported"],
    reason: "State files came with 0.3.0.",
  },
  {
    rule: "artifacts",
    versions: before05,
    findings: ["clients-ansible", "clients-ansible.deployed", "certificates.tar.gz"],
    reason: "Clients, users, backups, firewalls and `certs` came with 0.5.0.",
  },
  {
    rule: "artifacts",
    versions: [...before05, "0.5.0"],
    findings: ["snapshots.json.gz"],
    reason: "Snapshots came with 0.6.0.",
  },
  {
    rule: "strict",
    findings: [/^sync-undecided::/],
    reason: "These ZooKeeper versions can lose data with either value of `forceSnapshotSync`.",
    announcement: "`sync-undecided`",
  },
  {
    rule: "strict",
    findings: [/^default-unsafe::.* has to set `(mesos_user|chronos\.user|FRAMEWORK_USER)`/],
    reason: "Without these options, tasks run as root.",
    announcement: "`default-unsafe`",
  },
  {
    rule: "restarts",
    versions: [...before05, ...since05],
    findings: [/^zookeeper: (snapshotSizeFactor|forceSnapshotSync)$/, /^mesos-(master|slave): log_dir$/],
    reason: "The old defaults lose acknowledged writes, and fill the disk.",
    announcement: "Write the settings whose old values you depend on",
  },
  {
    rule: "restarts",
    versions: [...before05, ...since05],
    findings: ["zookeeper: environment JMXDISABLE"],
    reason: "Without it, the JVM listens on a random port of every address.",
    announcement: "off, unless you set a JMX port",
  },
  {
    rule: "restarts",
    versions: since05,
    findings: [/^(zookeeper|mesos-master|mesos-slave|marathon): restart$/, "marathon: restart_delay"],
    reason: "0.12.0 changed the defaults, and the files of every service.",
    announcement: "Every service restarts once",
  },
  {
    rule: "restarts",
    versions: ["0.12.0"],
    findings: [/^(zookeeper|mesos-master|mesos-slave|marathon): (files changed|restart)$/],
    reason:
      "Root followed the user's links at each start, and a server kept running after a failed write to its transaction log.",
    announcement: "Every ZooKeeper server, master and agent restarts once",
  },
  {
    rule: "pipelines",
    findings: [/^(plan|compile) (cluster|secrets|clients)\.mesos .*: exits with 1$/],
    reason: "Each of these clusters has an ensemble, whose start script now adds the Java agent.",
    announcement: "Every ZooKeeper server, master and agent restarts once",
  },
  {
    rule: "restarts",
    versions: before05,
    findings: [/^(zookeeper|mesos-master|mesos-slave): (restart|files changed|files unknown)$/],
    reason: "0.5.0 added the start guard, which keeps a service from starting without its data.",
    announcement: "Each ZooKeeper server, master and agent restarts once to add the start guard",
  },
  {
    rule: "restarts",
    versions: before05,
    findings: ["marathon: restart", "marathon: restart_delay", "marathon: environment JDK_JAVA_OPTIONS"],
    reason: "0.5.0 changed these settings.",
    announcement: "Marathon also restarts once, to set `restart_delay`",
  },
  {
    rule: "restarts",
    versions: ["0.1.0", "0.2.0"],
    findings: ["zookeeper: environment JMXLOCALONLY"],
    reason: "Without it, other hosts could connect to JMX without a password.",
    announcement: "sets `JMXLOCALONLY=true`",
  },
  {
    rule: "restarts",
    versions: ["0.1.0"],
    findings: ["mesos-slave: systemd_enable_support"],
    reason: "Without it, an agent exits on a host with cgroups v2.",
    announcement: "`systemd_enable_support = false`",
  },
];
