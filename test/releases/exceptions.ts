// Every known difference from a release, with its reason. A test fails if an entry no longer matches anything.

export type Rule =
  | "artifacts"
  | "cluster files"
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
  readonly versions: readonly string[];
  /** Each must occur for each of the versions. */
  readonly findings: readonly (string | RegExp)[];
  readonly reason: string;
  /** A quotation from CHANGELOG.md or docs/migration.md. */
  readonly announcement?: string;
}

const before05 = ["0.1.0", "0.2.0", "0.3.0", "0.4.0"];
const since06 = ["0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0"];
const since05 = ["0.5.0", ...since06];

export const exceptions: readonly Exception[] = [
  {
    rule: "artifacts",
    versions: ["0.1.0"],
    findings: ["variables.json", "secrets-ansible"],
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
    rule: "cluster files",
    versions: ["0.1.0", "0.2.0"],
    findings: [/^option-required: `(csi_plugin_config_dir|image_providers = docker)` requires/],
    reason: "These clusters never worked, because the agent exits.",
  },
  {
    rule: "artifacts",
    versions: [...before05, "0.5.0"],
    findings: ["snapshots.json.gz"],
    reason: "Snapshots came with 0.6.0.",
  },
  {
    rule: "artifacts",
    versions: ["0.1.0"],
    findings: ["strict.json.gz"],
    reason: "The recorder can't run 0.1.0, which has no dist/mesosc.js. clusters.jsonl.gz has its cluster files.",
  },
  {
    rule: "strict",
    versions: ["0.2.0", "0.3.0", "0.4.0"],
    findings: [/^java-unsupported::/, /^ip-missing::/, /^setting-risky::/],
    reason: "These clusters have real problems, which later versions detect.",
    announcement: "Fix or allow the new warnings",
  },
  {
    rule: "strict",
    versions: ["0.4.0"],
    findings: [/^secret-exposed::Mesos-DNS/, /^setting-ineffective::iamConfigFile/],
    reason: "These clusters have real problems, which later versions detect.",
    announcement: "Fix or allow the new warnings",
  },
  {
    rule: "pipelines",
    versions: before05,
    findings: [/^(plan|compile) .*: exits with 1$/],
    reason: "0.5.0 added the start guard to each service.",
    announcement: "`plan --check` and `compile --check` exit with 1 until then",
  },
  {
    rule: "pipelines",
    versions: since05,
    findings: [/^(plan|compile) .*: exits with 1$/],
    reason: "0.12.0 changed the defaults, and the files of every service.",
    announcement: "`plan --check` and `compile --check` exit with 1 until then",
  },
  {
    rule: "strict",
    versions: ["0.2.0", "0.3.0", "0.4.0", ...since05],
    findings: [/^os-assumed::/, /^version-unpinned::/, /^myid-positional::/, /^user-required::/, /^default-unsafe::/],
    reason: "These clusters rely on a default that 0.12.0 removed, because it was a guess or unsafe.",
    announcement: "add the settings that have no default",
  },
  {
    rule: "strict",
    versions: ["0.2.0", "0.3.0", "0.4.0", ...since05],
    findings: [/^firewall-missing::/],
    reason: "These clusters don't say who may connect.",
    announcement: "`firewall = none` keeps the hosts as they are",
  },
  {
    rule: "strict",
    versions: ["0.2.0", "0.3.0", "0.4.0", ...since05],
    findings: [/^authentication-incomplete::/],
    reason: "Any host could join these ensembles, and bypass their authentication.",
    announcement: "`peer_users` or the firewall, if clients authenticate",
  },
  {
    rule: "strict",
    versions: since06,
    findings: [/^secret-exposed::ZooKeeper \S+ gets a secret in `jvm \{ options \}` on its command line/],
    reason: "Every user of the host can read a JVM's arguments.",
    announcement: "one in a JVM option is a warning",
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
    rule: "command lines",
    versions: since06,
    findings: ["export good.mesos: lacks services[].options.log_dir"],
    reason: "Mesos has no default `log_dir`.",
    announcement: "none, so delete the old files",
  },
  {
    rule: "command lines",
    versions: ["0.9.0", "0.10.0", "0.11.0"],
    findings: [/^check --format json --as mesos=1.11.0 warn.mesos: lacks diagnostics\[\]\.fix\./],
    reason: "The only fix for that file was for the default `log_dir`.",
  },
  {
    rule: "command lines",
    versions: ["0.1.0"],
    findings: ["check: exits with 1, not 2", "compile good.mesos: exits with 0, not 2"],
    reason: "These were usage errors. The cluster file and the output directory now have defaults.",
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
  {
    rule: "schemas",
    versions: before05,
    findings: [/ is new$/],
    reason: "These schemas forbid unknown keys, so they reject every addition. Later ones allow them.",
    announcement: "refresh them. Old copies reject the keys and the plan actions that were added later.",
  },
  {
    rule: "schemas",
    versions: ["0.2.0", "0.3.0", "0.4.0"],
    findings: [/^plan\.json \.steps\[\]\.action can be "(pause|backup|open|close)"$/],
    reason: "A plan without these steps would be unsafe to follow.",
    announcement: "refresh them. Old copies reject the keys and the plan actions that were added later.",
  },
  {
    rule: "schemas",
    versions: ["0.2.0", "0.3.0", "0.4.0", "0.5.0"],
    findings: ["install", "extend", "yield"].map((action) => `plan.json .steps[].action can be "${action}"`),
    reason: "0.6.0 added these steps, and a plan without them would be unsafe to follow.",
    announcement: "the actions `install`, `extend` and `yield`",
  },
  {
    rule: "types",
    versions: ["0.1.0"],
    findings: [
      /^\(it: Written\d+\): api\.(CheckResult|CompileResult|NodePlan|PlannedFile|Service) /,
      /(it\.content|each\(it\.command\)|each\(it\.environment\)\.value|each\(it\.optionFolders\)) satisfies string;$/,
    ],
    reason: "0.2.0 wraps secrets in objects, and has more required properties. No declaration can satisfy both.",
    announcement: "Where 0.1.0 and 0.2.0 behave differently, mesosc follows 0.2.0",
  },
  {
    rule: "types",
    versions: ["0.2.0"],
    findings: [/^\(it: Written\d+\): api\.CompileResult /],
    reason: "In every other release, the files of this type have `secret`. No declaration can satisfy both.",
  },
  {
    rule: "types",
    versions: ["0.9.0", "0.10.0", "0.11.0"],
    findings: [/^\(it: Written\d+\): (api\.(CompileResult|NodePlan|NodeTree|Service)|browser\.Compiled) => it;$/],
    reason:
      "`unitLines` leads to the internal type `ExistingFiles`, which has new methods. The manual doesn't show it, and only mesosc creates one.",
  },
  {
    rule: "types",
    versions: ["0.7.0", "0.8.0"],
    findings: [/^\(it: Written\d+\): (api\.(CompileResult|NodePlan|NodeTree)|browser\.Compiled) => it; \(inexact\)$/],
    reason:
      "These releases reject these lines too: a tree can omit `record` and `bundles`, but they can't be undefined.",
  },
  {
    rule: "types",
    versions: ["0.9.0"],
    findings: [/each\(it\.unitLines!\)\.origin satisfies /],
    reason: "0.9.0 rejects this line too: its record omits the parameter of a function in that type.",
  },
];
