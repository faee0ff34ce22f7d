// Which command runs which tests. test/unit/project/levels.test.ts checks that no test is left out.

export interface Selection {
  /** Globs, relative to the repository's root. */
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  /** Scenarios measure outages, so they must not compete for the CPU. */
  readonly isSerial?: boolean;
}

export interface Part extends Selection {
  readonly name: string;
  readonly contents: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** Whether it tries all generated inputs, from the seed of the run. */
  readonly isSeeded?: boolean;
  /** Whether it needs the real Mesos, Marathon and Chronos in `MESOSC_DAEMONS`. Other parts use the simulators. */
  readonly usesRealMesos?: boolean;
}

const filesIn = (directory: string, suffix: string, names: string): readonly string[] =>
  names
    .trim()
    .split(/\s+/)
    .map((name) => `test/${directory}/${name}.${suffix}.ts`);

const tests = (directory: string, names: string): readonly string[] => filesIn(directory, "test", names);

const scenarios = (names: string): Selection => ({ include: filesIn("scenarios", "scenario", names), isSerial: true });

/** The campaigns of the simulation, whose size `SIMULATE` sets. */
const rolloutCampaigns = tests("simulation", "rollout mesos-rollout");
const otherCampaigns = tests("simulation", "membership restore maintenance sequences");

const slowSimulations = tests(
  "simulation",
  "masters-with-tls mesos-goal mutations relocation reverted-fixes rollout-answers ssh-adapter state-readers unknown-health",
);

/** They kill processes, build huge inputs, or generate many keys. */
const slowUnitTests = tests(
  "unit",
  "compiler/emit/interruption operations/certs/own-ca operations/plan/{certificates,growth} system/{faults,growth,limits}",
);

/** `npm test` runs only samples of these, and they guard the compiler's output, its fixes, secrets and editors. */
const repeatedUnitTests = tests(
  "unit",
  "compiler/diagnostics/safe-fixes surfaces/lsp/same-as-check system/{corpus,secret-search,secrets}",
);

/** One life cycle on booted hosts each for `apply`, the playbook, Mesos and SysV. */
const lifeCycles = tests("e2e", "apply playbook mesos sysvinit");

const slowIntegrationTests = tests(
  "integration",
  `compiler/clients/client-products editors/vscode operations/prometheus project/git-install
  runtime/backup/{copies,load-check} simulators/simulator-versions`,
);

export const npmTest: Selection = {
  include: ["test/{unit,simulation}/**/*.test.ts"],
  exclude: [...rolloutCampaigns, ...otherCampaigns, ...slowSimulations, ...slowUnitTests],
};

/** What `.ci/run` runs after `npm test`. That stage has no Python, so all of the simulation runs here. */
export const ciRun: Selection = {
  include: [
    ...lifeCycles,
    "test/{integration,releases,simulation}/**/*.test.ts",
    ...slowUnitTests,
    ...repeatedUnitTests,
  ],
  exclude: slowIntegrationTests,
};

/** The parts of `.ci/full`. Each must take less than 40 minutes on two cores. */
export const parts: readonly Part[] = [
  {
    name: "sweeps",
    contents: "the unit tests of each module, with all generated inputs",
    include: ["test/unit/**/*.test.ts"],
    exclude: ["test/unit/system/*.test.ts"],
    isSeeded: true,
  },
  {
    name: "system-sweeps",
    contents: "the same for the tests of the whole compiler",
    include: ["test/unit/system/*.test.ts"],
    isSeeded: true,
  },
  {
    name: "simulation",
    contents: "typical rollouts, with ten times as many simulated faults as in .ci/run",
    include: rolloutCampaigns,
    environment: { SIMULATE: "10" },
    isSeeded: true,
  },
  {
    name: "simulation-other",
    contents: "the same for membership changes, restores, maintenance and sequences of them",
    include: otherCampaigns,
    environment: { SIMULATE: "10" },
    isSeeded: true,
  },
  {
    name: "integration",
    contents: "slow tests with real programs, and those with generated inputs",
    include: [
      ...slowIntegrationTests,
      ...tests(
        "integration/compiler",
        "services/{every-*,init-definitions,quoting,sysv-headers,upstart-jobs,value-passing} zookeeper/jaas",
      ),
      ...tests("integration/runtime", "ansible-replay rollout/{data,failures,restore}"),
    ],
    environment: { SIMULATE: "1" },
    isSeeded: true,
  },
  {
    name: "end-to-end",
    contents: "the other life cycles on booted hosts, and the host contract",
    include: ["test/e2e/*.test.ts"],
    exclude: lifeCycles,
    isSeeded: true,
  },
  {
    name: "rollouts",
    contents: "rollouts with failing hosts, locks, probes and state files",
    ...scenarios("data evidence interruptions lock probes rejoining resync state"),
  },
  {
    name: "membership",
    contents: "membership changes and removals",
    ...scenarios("membership missed-operations removal shared-facts"),
  },
  { name: "diagnosis", contents: "outages, repaired with the advice of status", ...scenarios("diagnosis") },
  {
    name: "security",
    contents: "authentication and the firewall",
    ...scenarios("authentication firewall lockout"),
  },
  { name: "tls", contents: "certificates and lost keys", ...scenarios("lost-controller tls") },
  {
    name: "hosts",
    contents: "preflight and installation",
    ...scenarios("packages preflight production"),
  },
  { name: "maintenance", contents: "restarts, reboots and stopped nodes", ...scenarios("maintenance storage") },
  {
    name: "matrix",
    contents: "one life cycle each on minimal Debian 11 and 13, with firewalld, and with Docker",
    ...scenarios("matrix"),
  },
  { name: "adoption", contents: "imported clusters", ...scenarios("imports") },
  { name: "teams", contents: "hosts that other checkouts or versions deploy", ...scenarios("previous-release teams") },
  {
    name: "backups",
    contents: "backups, on five versions of ZooKeeper",
    ...scenarios("backup"),
  },
  {
    name: "backup-operations",
    contents: "scheduled and failing backups, pruning, and the backups of rollouts",
    ...scenarios("backup-*"),
  },
  { name: "load-check", contents: "the load check of backups, on the same versions", ...scenarios("load-check") },
  { name: "restores", contents: "restores", ...scenarios("restore") },
  {
    name: "restore-faults",
    contents: "restores with late servers, new hosts and bad archives",
    ...scenarios("restore-*"),
  },
  { name: "disasters", contents: "corrupt data and lost majorities", ...scenarios("corrupt-log lost-majority") },
  {
    name: "clients",
    contents: "Kafka, Solr, ClickHouse and Patroni, in every mode",
    ...scenarios("clients"),
  },
  {
    name: "manual",
    contents: "the commands of the ZooKeeper guides",
    ...scenarios("manual-{operations,production,restore,security}"),
  },
  {
    name: "manual-tools",
    contents: "the commands of the other pages",
    ...scenarios("manual-{automation,mesos,teams,tools}"),
  },
  {
    name: "playbook",
    contents: "scenarios of other parts, with Ansible instead of apply",
    ...scenarios("interruptions lock resync state"),
    environment: { DRIVER: "playbook" },
  },
  {
    name: "mesos-contract",
    contents: "the contract tests, on the real Mesos, Marathon and Chronos",
    include: ["test/integration/contract/*.test.ts"],
    isSerial: true,
    usesRealMesos: true,
  },
  {
    name: "mesos",
    contents: "rollouts on the real Mesos with running tasks",
    ...scenarios("mesos"),
    usesRealMesos: true,
  },
  {
    name: "mesos-frameworks",
    contents: "the same for Marathon and Chronos",
    ...scenarios("mesos-frameworks"),
    usesRealMesos: true,
  },
  {
    name: "mesos-operations",
    contents: "diagnosis, maintenance and import on the real Mesos",
    ...scenarios("mesos-{diagnosis,import,maintenance}"),
    usesRealMesos: true,
  },
  {
    name: "mesos-recovery",
    contents: "recovery on the real Mesos",
    ...scenarios("mesos-recovery"),
    usesRealMesos: true,
  },
  { name: "mesos-tls", contents: "TLS on the real Mesos", ...scenarios("mesos-tls"), usesRealMesos: true },
  {
    name: "mesos-tls-guides",
    contents: "the same with the commands of the manual",
    ...scenarios("mesos-tls-guides"),
    usesRealMesos: true,
  },
  {
    name: "mesos-tls-faults",
    contents: "stalled elections and expired certificates on the real Mesos",
    ...scenarios("mesos-tls-faults"),
    usesRealMesos: true,
  },
];

/** By Vitest's `--mode`. Without a mode, the arguments can select any `*.test.ts`. */
export const selections: Readonly<Record<string, Selection>> = {
  basic: npmTest,
  ci: ciRun,
  simulation: { include: ["test/simulation/**/*.test.ts"] },
  integration: { include: ["test/{integration,e2e,releases}/**/*.test.ts"] },
  scenarios: scenarios("*"),
  ...Object.fromEntries(parts.map((part) => [`full-${part.name}`, part])),
};
