// Which command runs which tests. test/unit/project/levels.test.ts checks that no test is left out.

export interface Selection {
  /** Globs, relative to the repository's root. */
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  /** Scenarios measure outages, so they must not compete for the CPU. */
  readonly isSerial?: boolean;
  /** Selects only these tests of its files. Each has to exist. */
  readonly samples?: readonly Sample[];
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
  /** One of its shortest tests, which the part `samples` runs. */
  readonly sample?: Sample;
}

export interface Sample {
  /** The path below test/, without `.ts`. */
  readonly file: string;
  /** The end of the test's full name, with " > " after a suite. */
  readonly title: string;
  /** Whether it can't run on the simulators. */
  readonly needsRealMesos?: true;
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

const benchmarks = tests("integration", "project/benchmarks");

export const npmTest: Selection = { include: ["test/unit/**/*.test.ts"], exclude: slowUnitTests };

/** What `.ci/run` runs after `npm test`. */
export const ciRun: Selection = {
  include: [...lifeCycles, "test/{integration,releases,simulation}/**/*.test.ts", ...slowUnitTests],
  exclude: [...slowIntegrationTests, ...revertedFixes, ...benchmarks],
};

/** What `.ci/full` runs by default. The longest parts come first, so that parallel jobs end at about the same time. */
export const releaseCheck: readonly Part[] = [
  {
    name: "simulation",
    contents: "the simulation, with ten times as many faults as in .ci/run",
    sample: { file: "simulation/rollout.test", title: "resumes the reviewed plan after a stop for clients" },
    include: campaigns,
    environment: { SIMULATE: "10" },
    isSeeded: true,
  },
  {
    name: "search",
    contents: "every state of six membership changes, after any interruptions and reverts",
    sample: {
      file: "simulation/state-search.test",
      title: "reaches the same states as real interruptions: masters: 3 stay, 0 join, 2 leave",
    },
    include: tests("simulation", "state-search"),
    environment: { SIMULATE: "all" },
  },
  {
    name: "sweeps",
    contents: "the unit tests, with all generated inputs",
    sample: {
      file: "unit/readers/import/round-trip.slow.test",
      title: "generated clusters, with values that are hard to quote",
    },
    include: ["test/unit/**/*.test.ts"],
    isSeeded: true,
  },
  {
    name: "mesos-tls",
    contents: "TLS and stalled elections on the real Mesos",
    sample: {
      file: "scenarios/mesos-tls.scenario",
      title: "the elected master loses its first request",
      needsRealMesos: true,
    },
    ...scenarios("mesos-tls"),
    usesRealMesos: true,
  },
  {
    name: "membership",
    contents: "membership changes and removals",
    sample: { file: "scenarios/refusals.scenario", title: "lists everything that the run needs" },
    ...scenarios("membership missed-operations refusals removal shared-facts"),
  },
  {
    name: "matrix",
    contents: "one life cycle each on minimal Debian 11 and 13, with firewalld, and with Docker",
    sample: { file: "scenarios/matrix.scenario", title: "Debian 13 with Docker" },
    ...scenarios("matrix"),
  },
  {
    name: "rollouts",
    contents: "rollouts with failing hosts, locks, probes and state files",
    sample: {
      file: "scenarios/state.scenario",
      title: "a hand-written drop-in has a password, and the run shows the differences",
    },
    ...scenarios("data evidence interruptions lock probes rejoining resync state"),
  },
  {
    name: "restores",
    contents: "restores, also with late servers, new hosts and bad archives, and refused empty starts",
    sample: {
      file: "scenarios/empty-start.scenario",
      title: "start_empty starts reinstalled servers beside their backups",
    },
    ...scenarios("empty-start restore restore-*"),
  },
  {
    name: "mesos-operations",
    contents: "diagnosis, maintenance, import and unreachable masters on the real Mesos",
    sample: { file: "scenarios/mesos-maintenance.scenario", title: "a rolling reboot stops while replacements crash" },
    ...scenarios("mesos-{diagnosis,import,maintenance,reachability}"),
    usesRealMesos: true,
  },
  {
    name: "mesos",
    contents: "rollouts on the real Mesos with running tasks",
    sample: { file: "scenarios/mesos.scenario", title: "status and plan are clean after a rollout" },
    ...scenarios("mesos"),
    usesRealMesos: true,
  },
  {
    name: "mesos-security",
    contents: "the guides from a first to a secured cluster, on the real Mesos",
    sample: {
      file: "scenarios/mesos-security.scenario",
      title: "a new cluster with Chronos is secured from its first rollout",
      needsRealMesos: true,
    },
    ...scenarios("mesos-security"),
    usesRealMesos: true,
  },
  {
    name: "mesos-firewall",
    contents: "every listening port of the real Mesos, behind the firewall and on loopback",
    sample: {
      file: "scenarios/mesos-firewall.scenario",
      title: "a cluster at a loopback address listens only there",
      needsRealMesos: true,
    },
    ...scenarios("mesos-firewall"),
    usesRealMesos: true,
  },
  {
    name: "mesos-recovery",
    contents: "recovery on the real Mesos",
    sample: {
      file: "scenarios/mesos-recovery.scenario",
      title: "an agent loses power just before the masters restart",
      needsRealMesos: true,
    },
    ...scenarios("mesos-recovery"),
    usesRealMesos: true,
  },
  {
    name: "mesos-frameworks",
    contents: "rollouts of the real Marathon and Chronos",
    sample: { file: "scenarios/mesos-frameworks.scenario", title: "Marathon's password changes" },
    ...scenarios("mesos-frameworks"),
    usesRealMesos: true,
  },
  {
    name: "mesos-contract",
    contents: "the contract tests, on the real Mesos, Marathon and Chronos",
    sample: { file: "integration/contract/registry.test", title: "is written to a quorum again by each new leader" },
    include: ["test/integration/contract/*.test.ts"],
    isSerial: true,
    usesRealMesos: true,
  },
  {
    name: "teams",
    contents: "hosts that other checkouts or versions deploy",
    sample: { file: "scenarios/teams.scenario", title: "a stale compile and a stale checkout change nothing" },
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
    sample: { file: "simulation/reverted-fixes.test", title: "belongs to a regression" },
    area: ["src/runtime/{adapters,executor}/**", "test/simulation/{*.py,regressions.ts}"],
    include: revertedFixes,
  },
  {
    name: "integration",
    contents: "slow tests with real programs, and those with generated inputs",
    sample: {
      file: "integration/operations/prometheus.test",
      title: "the rules' metrics exist, and stopped servers fire alerts",
    },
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
    sample: { file: "e2e/boot-data.test", title: "starts for the first time, with a stamp in both directories" },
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
    sample: { file: "scenarios/wrong-checkout.scenario", title: "a port in the checkout isn't deployed" },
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
    sample: { file: "scenarios/secrets.scenario", title: "a password stays text in a unit's shell commands" },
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
    sample: { file: "scenarios/lost-controller.scenario", title: "a lost controller, with the state file" },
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
    sample: { file: "scenarios/packages.scenario", title: "the playbook installs tar with dnf, and a local tarball" },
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
    sample: { file: "scenarios/maintenance.scenario", title: "a rolling reboot, with a pending edit and drift" },
    area: [
      `${host}/{lib/storage,rollout/boot,rollout/maintenance}.sh`,
      `${executor}/{maintenance/**,work/stopped.py,steps/boot.py}`,
    ],
    ...scenarios("maintenance storage"),
  },
  {
    name: "adoption",
    contents: "imported clusters",
    sample: {
      file: "scenarios/imports.scenario",
      title: "an imported server is down when the first rollout takes its backup",
    },
    area: [
      "src/readers/{hosts,import,records}/**",
      `${host}/{collect,rollout/handover,rollout/launchers,rollout/predecessor}.sh`,
    ],
    ...scenarios("imports"),
  },
  {
    name: "backups",
    contents: "backups and their load check, on six versions of ZooKeeper",
    sample: {
      file: "scenarios/backup.scenario",
      title: "ZooKeeper 3.8.0 > an observer is saved, and a server without a quorum only on request",
    },
    area: [...backupScript, "src/compiler/generate/{backup,load-check}.ts", `${host}/rollout/restore*.sh`],
    ...scenarios("backup"),
  },
  {
    name: "backup-operations",
    contents: "scheduled and failing backups, pruning, and the backups of rollouts",
    sample: {
      file: "scenarios/backup-history.scenario",
      title: "names the restore, and never prunes the earlier archives",
    },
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
    sample: { file: "scenarios/corrupt-log.scenario", title: "doesn't evict the good backups" },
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
    sample: {
      file: "scenarios/lost-writes.scenario",
      title: "ZOOKEEPER-4925 on 3.9.3 > loses no write with the remedy",
    },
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
    sample: { file: "scenarios/clients.scenario", title: "patroni, ZooKeeper 3.8, plain: open" },
    area: [
      "{src/compiler/link,src/compiler/model,src/operations,targets}/clients/**",
      "test/integration/compiler/clients/**",
    ],
    ...scenarios("clients"),
  },
  {
    name: "manual",
    contents: "the commands of the ZooKeeper guides",
    sample: { file: "scenarios/manual-operations.scenario", title: "the manual: rollouts and the firewall" },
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
    sample: {
      file: "scenarios/manual-tools.scenario",
      title: "Terraform's outputs become nodes, without the sensitive ones",
    },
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

/** Matches the full names that Vitest filters, and those in its reports, which have no " > ". */
export function patternOf(samples: readonly Sample[]): RegExp {
  const names = samples.map(({ title }) => title.split(" > ").map(RegExp.escape).join("(?: > | )"));
  return new RegExp(`(?:${names.join("|")})$`);
}

const hasRealMesos = (process.env["MESOSC_DAEMONS"] ?? "") !== "";
const allSamples = [...releaseCheck, ...areaParts].flatMap(({ sample }) => sample ?? []);
const samples = [
  ...allSamples.filter(({ needsRealMesos }) => hasRealMesos || needsRealMesos !== true),
  { file: "integration/project/benchmarks.test", title: "benchmark runs at its smallest size" },
];
const skippedParts = releaseCheck.filter(({ sample }) => sample?.needsRealMesos === true).map(({ name }) => name);

/** Shows early whether a change has broken the tests and benchmarks that `.ci/run` leaves out. */
export const samplesPart: Part = {
  name: "samples",
  contents: `one test of each other part, and each benchmark at its smallest size${hasRealMesos ? "" : `; without the real Mesos, it skips ${skippedParts.join(", ")}`}`,
  include: samples.map(({ file }) => `test/${file}.ts`),
  samples,
  usesRealMesos: hasRealMesos,
};

/** The parts of `.ci/full`. */
export const parts: readonly Part[] = [...releaseCheck, ...areaParts, samplesPart];

/** By Vitest's `--mode`. Without a mode, the arguments can select any `*.test.ts`. */
export const selections: Readonly<Record<string, Selection>> = {
  basic: npmTest,
  ci: ciRun,
  simulation: { include: ["test/simulation/**/*.test.ts"] },
  integration: { include: ["test/{integration,e2e,releases}/**/*.test.ts", ...slowUnitTests] },
  scenarios: scenarios("*"),
  ...Object.fromEntries(parts.map((part) => [`full-${part.name}`, part])),
};
