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
  /** Globs for the files that it tests. A change of them, or of its tests, selects it. The release check's parts have none. */
  readonly area?: readonly string[];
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
const campaigns = tests("simulation", "rollout mesos-rollout membership restore maintenance sequences");

/** It patches the executor's source text, so only a change of the executor or of the simulation calls for it. */
const revertedFixes = tests("simulation", "reverted-fixes");

/**
 * A unit test is named `*.slow.test.ts` if it spends its time on other programs, on huge inputs, or on repeating one property, such
 * as a round trip, for many inputs. The manual's examples start other programs too, and `npm run docs` runs them on their own.
 */
const slowUnitTests = ["test/unit/**/*.slow.test.ts", "test/unit/project/docs.test.ts"];

/** One life cycle on booted hosts each for `apply`, the playbook, Mesos and SysV. */
const lifeCycles = tests("e2e", "apply playbook mesos sysvinit");

const slowIntegrationTests = tests(
  "integration",
  `compiler/clients/client-products editors/vscode operations/prometheus project/git-install
  runtime/backup/{copies,load-check} simulators/simulator-versions`,
);

export const npmTest: Selection = { include: ["test/unit/**/*.test.ts"], exclude: slowUnitTests };

/** What `.ci/run` runs after `npm test`. */
export const ciRun: Selection = {
  include: [...lifeCycles, "test/{integration,releases,simulation}/**/*.test.ts", ...slowUnitTests],
  exclude: [...slowIntegrationTests, ...revertedFixes],
};

/** What `.ci/full` runs by default. The longest parts come first, so that parallel jobs end at about the same time. */
export const releaseCheck: readonly Part[] = [
  {
    name: "simulation",
    contents: "the simulation, with ten times as many faults as in .ci/run",
    include: campaigns,
    environment: { SIMULATE: "10" },
    isSeeded: true,
  },
  {
    name: "search",
    contents: "every state of six membership changes, after any interruptions and reverts",
    include: tests("simulation", "state-search"),
    environment: { SIMULATE: "all" },
  },
  {
    name: "sweeps",
    contents: "the unit tests, with all generated inputs",
    include: ["test/unit/**/*.test.ts"],
    isSeeded: true,
  },
  {
    name: "mesos-tls",
    contents: "TLS and stalled elections on the real Mesos",
    ...scenarios("mesos-tls"),
    usesRealMesos: true,
  },
  {
    name: "membership",
    contents: "membership changes and removals",
    ...scenarios("membership missed-operations refusals removal shared-facts"),
  },
  {
    name: "matrix",
    contents: "one life cycle each on minimal Debian 11 and 13, with firewalld, and with Docker",
    ...scenarios("matrix"),
  },
  {
    name: "rollouts",
    contents: "rollouts with failing hosts, locks, probes and state files",
    ...scenarios("data evidence interruptions lock probes rejoining resync state"),
  },
  {
    name: "restores",
    contents: "restores, also with late servers, new hosts and bad archives, and refused empty starts",
    ...scenarios("empty-start restore restore-*"),
  },
  {
    name: "mesos-operations",
    contents: "diagnosis, maintenance, import and unreachable masters on the real Mesos",
    ...scenarios("mesos-{diagnosis,import,maintenance,reachability}"),
    usesRealMesos: true,
  },
  {
    name: "mesos",
    contents: "rollouts on the real Mesos with running tasks",
    ...scenarios("mesos"),
    usesRealMesos: true,
  },
  {
    name: "mesos-security",
    contents: "the guides from a first to a secured cluster, on the real Mesos",
    ...scenarios("mesos-security"),
    usesRealMesos: true,
  },
  {
    name: "mesos-firewall",
    contents: "every listening port of the real Mesos, behind the firewall and on loopback",
    ...scenarios("mesos-firewall"),
    usesRealMesos: true,
  },
  {
    name: "mesos-recovery",
    contents: "recovery on the real Mesos",
    ...scenarios("mesos-recovery"),
    usesRealMesos: true,
  },
  {
    name: "mesos-frameworks",
    contents: "rollouts of the real Marathon and Chronos",
    ...scenarios("mesos-frameworks"),
    usesRealMesos: true,
  },
  {
    name: "mesos-contract",
    contents: "the contract tests, on the real Mesos, Marathon and Chronos",
    include: ["test/integration/contract/*.test.ts"],
    isSerial: true,
    usesRealMesos: true,
  },
  {
    name: "teams",
    contents: "hosts that other checkouts or versions deploy",
    ...scenarios("previous-release safe-defaults stale-checkouts teams"),
  },
];

const executor = "src/runtime/executor/mesosc_rollout";
const host = "src/runtime/host";
const treeScripts = "targets/runtime/host";
const backupScript = [`${treeScripts}/{backup,lib}/**`];
const commands = "src/surfaces/cli/commands/**";

/** The parts that `.ci/full --since` selects by their areas. */
const areaParts: readonly Part[] = [
  {
    name: "reverted-fixes",
    contents: "the simulation's regressions, each without its fix",
    area: ["src/runtime/{adapters,executor}/**", "test/simulation/{*.py,regressions.ts}"],
    include: revertedFixes,
  },
  {
    name: "integration",
    contents: "slow tests with real programs, and those with generated inputs",
    area: [
      "src/{compiler/generate,operations/clients,operations/status/monitoring,readers,surfaces/lsp}/**",
      "targets/{clients,systemd,sysv,upstart}/**",
      "src/runtime/adapters/ansible/**",
      `${host}/{copies,rollout}/**`,
      ...backupScript,
      "{editors/vscode,test/integration/simulators}/**",
      "{package.json,scripts/build.ts,scripts/launcher/**}",
    ],
    include: [
      ...slowIntegrationTests,
      ...tests("integration/readers", "differential/quorum-peer-config"),
      ...tests(
        "integration/compiler",
        "services/{every-*,init-definitions,quoting,sysv-headers,upstart-jobs,value-passing} zookeeper/jaas",
      ),
      ...tests("integration/readers", "compose/config"),
      ...tests("integration/runtime", "ansible-replay rollout/{data,failures,restore}"),
    ],
    environment: { SIMULATE: "1" },
    isSeeded: true,
  },
  {
    name: "end-to-end",
    contents: "the other life cycles on booted hosts, and the host contract",
    area: [
      "src/compiler/generate/**",
      "targets/{systemd,sysv,upstart}/**",
      `${host}/{lib,rollout}/**`,
      `${treeScripts}/{guard,lib}/**`,
      "test/simulation/{commands.py,restore_commands.py,contract/**}",
    ],
    include: ["test/e2e/*.test.ts"],
    exclude: lifeCycles,
    isSeeded: true,
  },
  {
    name: "diagnosis",
    contents: "outages, repaired with the advice of status",
    area: [
      "src/operations/{logs,status}/**",
      "targets/zookeeper/messages.yaml",
      `${host}/{relay.sh,lib/logs.sh,lib/log-writes.sh,rollout/diagnose.sh,rollout/logs.sh}`,
    ],
    ...scenarios(
      "causes counters diagnosis disk-full-unprotected diverged init-limit logged-trouble remedies stalled-log verdict writes wrong-checkout",
    ),
  },
  {
    name: "security",
    contents: "authentication, secrets and the firewall",
    area: [
      "src/compiler/{generate/firewall*.ts,model/clients/**,model/commands/**,model/network/**}",
      "src/operations/{clients,plan/clients,plan/strategy}/**",
      "targets/zookeeper/options/**",
      `${treeScripts}/firewall/**`,
      `${host}/rollout/{credentials,firewall}.sh`,
      `${executor}/{decisions/firewall*,work/clients}.py`,
    ],
    ...scenarios("authentication firewall lockout secrets"),
  },
  {
    name: "tls",
    contents: "certificates and lost keys",
    area: [
      "src/{compiler/model/tls,operations/certs}/**",
      "src/operations/status/probe/tls-ports.ts",
      "src/operations/plan/{certificates,clients,strategy}/**",
      `${executor}/work/clients.py`,
    ],
    ...scenarios("lost-controller tls"),
  },
  {
    name: "hosts",
    contents: "preflight and installation",
    area: [
      "src/{compiler/model/software.ts,operations/preflight/**}",
      "targets/{platforms/**,repositories.yaml}",
      `${host}/{preflight/**,lib/packages.sh,rollout/install.sh}`,
      `${executor}/{work/preflight,work/software,steps/software_actions,steps/tarballs}.py`,
    ],
    ...scenarios("packages preflight production upgrade"),
  },
  {
    name: "maintenance",
    contents: "restarts, reboots and stopped nodes",
    area: [
      `${host}/{lib/storage,rollout/boot,rollout/maintenance}.sh`,
      `${executor}/{maintenance/**,work/stopped.py,steps/boot.py}`,
    ],
    ...scenarios("maintenance storage"),
  },
  {
    name: "adoption",
    contents: "imported clusters",
    area: [
      "src/readers/{hosts,import,records}/**",
      `${host}/{collect,rollout/handover,rollout/launchers,rollout/predecessor}.sh`,
    ],
    ...scenarios("imports"),
  },
  {
    name: "backups",
    contents: "backups and their load check, on six versions of ZooKeeper",
    area: [...backupScript, "src/compiler/generate/{backup,load-check}.ts", `${host}/rollout/restore*.sh`],
    ...scenarios("backup"),
  },
  {
    name: "backup-operations",
    contents: "scheduled and failing backups, pruning, and the backups of rollouts",
    area: [
      ...backupScript,
      "src/{compiler/generate/backup.ts,operations/backup/*.ts}",
      `${host}/rollout/backup.sh`,
      `${executor}/{decisions/backups,steps/backup_actions}.py`,
    ],
    ...scenarios("backup-*"),
  },
  {
    name: "disasters",
    contents: "corrupt data and lost majorities",
    area: [
      "src/operations/{backup/restore,restore}/**",
      `${treeScripts}/guard/**`,
      `${host}/{copies/**,rollout/data.sh,rollout/diagnose.sh}`,
      `${executor}/cluster/{data_order,lost_majority}.py`,
    ],
    ...scenarios("corrupt-log lost-majority"),
  },
  {
    name: "lost-writes",
    contents: "ZooKeeper's defects that lose writes, with and without the generated settings",
    area: [
      "targets/zookeeper/{target.yaml,options/storage.yaml}",
      "src/compiler/link/roles/derive.ts",
      `${treeScripts}/exit/**`,
      "docs/damaged-znodes.md",
    ],
    ...scenarios("damaged-acls full-disk lost-writes"),
  },
  {
    name: "clients",
    contents: "Kafka, Solr, ClickHouse and Patroni, in every mode",
    area: [
      "{src/compiler/link,src/compiler/model,src/operations,targets}/clients/**",
      "test/integration/compiler/clients/**",
    ],
    ...scenarios("clients"),
  },
  {
    name: "manual",
    contents: "the commands of the ZooKeeper guides",
    area: [
      commands,
      "docs/{production,upgrades,backup,restore}.md",
      "docs/{firewall,maintenance,monitoring,replace,rollout,rollout-failures,status}.md",
      "docs/{authentication,certificates,clients,secrets,tls}.md",
    ],
    ...scenarios("manual-{operations,production,restore,security}"),
  },
  {
    name: "manual-tools",
    contents: "the commands of the other pages",
    area: [
      commands,
      "README.md",
      "docs/setup.md",
      "docs/{addresses,adopt,ansible,editors,pipelines,production,teams}.md",
      "docs/{mesos/*,internals/new-releases,reference/performance}.md",
    ],
    ...scenarios("manual-{automation,mesos,teams,tools}"),
  },
];

/** The parts of `.ci/full`. */
export const parts: readonly Part[] = [...releaseCheck, ...areaParts];

/** By Vitest's `--mode`. Without a mode, the arguments can select any `*.test.ts`. */
export const selections: Readonly<Record<string, Selection>> = {
  basic: npmTest,
  ci: ciRun,
  simulation: { include: ["test/simulation/**/*.test.ts"] },
  integration: { include: ["test/{integration,e2e,releases}/**/*.test.ts", ...slowUnitTests] },
  scenarios: scenarios("*"),
  ...Object.fromEntries(parts.map((part) => [`full-${part.name}`, part])),
};
