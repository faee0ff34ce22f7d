// Ensembles that were set up manually and then imported.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertFinishes, assertNoOutage, assertSucceeded } from "./harness/assertions.ts";
import { assertUntouched, untilServing } from "./harness/assertions.ts";
import { mesoscBuild, type Result } from "./harness/checkout.ts";
import { network, nodeRange } from "./harness/cluster-files.ts";
import { collectFiles } from "./harness/collector.ts";
import { apply } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { firstToStop, isListening, pids, shell, waitFor, writeOnHost } from "./harness/hosts.ts";
import {
  initScript,
  loop,
  nohup,
  rcLocal,
  runit,
  sharedUnit,
  startUnit,
  supervisord,
  unit,
  type Launcher,
} from "./harness/launchers.ts";
import { scenario, type Scenario, type Setup } from "./harness/scenario.ts";

const zkServer = "/usr/share/zookeeper/bin/zkServer.sh";
const configFile = "/etc/zookeeper/conf/zoo.cfg";

interface Server {
  readonly config?: string;
  readonly dataDir?: string;
  readonly clientPort?: number;
  readonly peerPorts?: string;
  /** The epoch before the first election. */
  readonly epoch?: number;
}

async function configure(host: Node, server: Server = {}): Promise<void> {
  const { config = configFile, dataDir = "/srv/zookeeper", clientPort = 2181, peerPorts = "2888:3888" } = server;
  const members = [1, 2, 3].map((id) => `server.${id}=${network}.${id}:${peerPorts}\n`).join("");
  const timing = "tickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\n";
  await writeOnHost(host, config, `${timing}dataDir=${dataDir}\nclientPort=${clientPort}\n${members}`);
  await writeOnHost(host, `${dataDir}/myid`, `${host.name.slice(1)}\n`);
  if (server.epoch !== undefined)
    for (const file of ["currentEpoch", "acceptedEpoch"])
      await writeOnHost(host, `${dataDir}/version-2/${file}`, String(server.epoch));
  await shell(host, 'chown -R zookeeper: "$1"', dataDir);
}

function collect({ checkout, hosts: { z1, z2, z3 } }: Environment): Promise<void> {
  return collectFiles(checkout, [z1, z2, z3]);
}

function importCluster({ checkout }: Environment): Promise<Result> {
  return checkout.run("mesosc import nodes -o prod.mesos");
}

const serverCommand = `${zkServer} start-foreground ${configFile}`;

/** Starts z1, z2 and z3 in these ways. */
function startedBy(launchers: readonly [Launcher, Launcher, Launcher], hosts = 3): Setup {
  return {
    baseline: false,
    acls: "shared",
    hosts,
    async prepare({ hosts: { z1, z2, z3 } }) {
      for (const [index, host] of [z1, z2, z3].entries()) {
        await configure(host);
        await launchers[index]?.(host, serverCommand, "zookeeper");
      }
    },
  };
}

/** Returns a function that adds settings to the ensemble in the imported cluster file. */
async function importWith(run: Environment): Promise<(settings?: string) => string> {
  await collect(run);
  // The import can exit with 1 because it has questions, but it writes the cluster file.
  await importCluster(run);
  await run.checkout.run("cat prod.mesos out.deployed; mesosc plan prod.mesos");
  const source = run.checkout.read("prod.mesos");
  return (settings = "") => source.replace(/^ensemble .* \{/m, `$&\n  ${settings}\n`);
}

const listener = "ss -Hltnp sport = :2181 | grep -oP 'pid=\\K\\d+'";

function listeners(hosts: readonly Node[]): Promise<string[]> {
  return Promise.all(hosts.map((host) => shell(host, listener)));
}

/** Everything that a rollback has to restore. The variables that systemd and bash set differ at each start. */
function describeServer(host: Node): Promise<string> {
  const process = `cd /proc/$(${listener}); tr '\\0' ' ' <cmdline; readlink cwd; grep -E '^(Uid|Gid|Umask)' status; grep 'open files' limits
    tr '\\0' '\\n' <environ | grep -vE '^(_|SHLVL|OLDPWD|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID)=' | sort
    grep -o '[^/]*\\.service' cgroup | grep -v rc-local || true`;
  const files = `find /etc/systemd/system /etc/rc2.d /etc/sv/*/down /etc/supervisor ! -type d 2>/dev/null | sort | xargs md5sum 2>&1
    stat -c '%U %n' /srv/zookeeper /srv/zookeeper/version-2 /srv/zookeeper/version-2/currentEpoch`;
  return shell(host, `${process}\nset +e; ${files}`);
}

async function assertHandedOver(run: Scenario, hosts = run.servers): Promise<void> {
  await untilServing(run, hosts);
  for (const host of hosts) {
    assert.match(
      await shell(host, `cat /proc/$(${listener})/cgroup`),
      /\/zookeeper\.service$/,
      "the service doesn't have the port",
    );
    assert.equal(await shell(host, "pgrep -cf '[Q]uorumPeerMain'"), "1", `${host.name} runs two servers`);
  }
  assert.notInclude(run.checkout.read("out.deployed"), "predecessor");
  assertSucceeded(await run.checkout.run("mesosc plan prod.mesos --check"), "the plan");
}

async function reboot(run: Scenario, host: Node): Promise<void> {
  await host.stop();
  await run.boot(host);
  await untilServing(run, run.servers);
}

const movedData = (source: string): string => source.replace('"/srv/zookeeper"', '"/srv/moved"');
const unusableSetting = 'serverCnxnFactory = "org.example.Missing"';

for (const [name, launchers] of [
  ["nohup, a unit with another name, and rc.local", [nohup, unit("quorum"), rcLocal]],
  ["runit, supervisord, and an init script", [runit, supervisord, initScript]],
] as const) {
  scenario(`a handover from ${name} is rolled back, and then moves the data`, startedBy(launchers), async (run) => {
    const { z2, z3 } = run.hosts;
    const isUnit = launchers[0] === nohup;
    if (isUnit) await startUnit(z2, "broker", "[Unit]\nRequires=quorum.service\n[Service]\nExecStart=perl -e sleep");
    const bystander = await shell(z2, "pgrep perl");
    const source = await importWith(run);
    const before = await listeners(run.servers);
    assertSucceeded(await run.checkout.rollOut(source(), "--dry-run"));
    assert.deepEqual(await listeners(run.servers), before, "the dry run has stopped a server");
    for (const host of run.servers) {
      const described = await describeServer(host);
      const result = await run.checkout.rollOut(movedData(source(unusableSetting)), `--node ${host.name}`);
      assertFailed(result);
      assert.include(result.output, "Rolled back; the service is healthy.");
      assert.equal(await describeServer(host), described, `${host.name} runs differently after the rollback`);
    }
    if (isUnit) await shell(z3, "sed -i /zkServer/d /etc/rc.local");
    await assertFinishes(run, movedData(source()));
    await assertHandedOver(run);
    assert.equal(await shell(z2, "pgrep perl"), bystander, "another program was stopped");
    assertNoOutage(run);
    for (const host of run.servers) await reboot(run, host);
    await assertHandedOver(run);
    await shell(z2, "pgrep perl");
  });
}

scenario(
  "a handover meets a loop, a shared unit, and a foreign process",
  startedBy([loop, sharedUnit, nohup]),
  async (run) => {
    const { z1, z2, z3 } = run.hosts;
    const source = (await importWith(run))();
    const bystander = await shell(z2, "pgrep perl");
    const replace = async (host: Node, command?: string): Promise<void> => {
      await shell(host, `kill $(${listener})`);
      await waitFor(`${host.name} to stop`, () => !isListening(host));
      await nohup(host, command ?? serverCommand, "zookeeper");
      await untilServing(run, run.servers);
    };
    const assertRefusesWith = async (message: RegExp): Promise<void> => {
      const before = await listeners(run.servers);
      const result = await run.checkout.rollOut(source);
      assertFailed(result);
      assert.match(result.output, message);
      assert.deepEqual(await listeners(run.servers), before, "a server was stopped");
    };
    await assertRefusesWith(/z2: .* the service stack also runs PID \d+ \(perl\)/);
    await shell(z2, `kill $(${listener})`);
    await waitFor("z2 to stop", () => !isListening(z2));
    await assertFinishes(run, source, "--node z2");
    await shell(z3, 'cp "$1" /srv/copy.cfg', configFile);
    await replace(z3, `${zkServer} start-foreground /srv/copy.cfg`);
    await assertRefusesWith(/z3: .* is not the imported daemon/);
    await replace(z3);
    const respawned = await run.checkout.rollOut(source);
    assertFailed(respawned);
    assert.match(respawned.output, /something has started it again as PID \d+, a child of PID \d+ \(sh\)/);
    await untilServing(run, run.servers);
    await shell(z1, "touch /srv/no-loop");
    await assertFinishes(run, source);
    await assertHandedOver(run);
    assert.equal(await shell(z2, "systemctl is-enabled stack; pgrep perl"), `enabled\n${bystander}`);
    assertNoOutage(run);
  },
);

scenario(
  "a handover is killed, and then loses power",
  startedBy([unit("quorum"), unit("quorum"), unit("quorum")]),
  async (run) => {
    const source = movedData((await importWith(run))());
    const killed = run.checkout.rollOut(source);
    const { others } = await firstToStop(run.servers);
    killed.kill();
    await killed;
    await untilServing(run, run.servers);
    const interrupted = run.checkout.rollOut(source);
    const { first } = await firstToStop(others);
    await first.cut();
    assertFailed(await interrupted);
    await run.boot(first);
    await untilServing(run, run.servers);
    await assertFinishes(run, source);
    for (const host of run.servers) assert.isEmpty(await shell(host, "find /etc -name 'mesosc-handover-*'"));
    await assertHandedOver(run);
    assertNoOutage(run);
  },
);

function withSuccessor(source: string): string {
  const nodes = `${nodeRange("1..2")}\nnode z4 at ${network}.4`;
  return source
    .replace(nodeRange("1..3"), nodes)
    .replace(/^  on z3 \{\n[^]*?^  \}\n/m, "")
    .replace(/^ensemble .* \{/m, "$&\n  ids = { z4: 3 }\n");
}

scenario("the first rollout replaces an imported server", startedBy([nohup, nohup, unit("quorum")], 4), async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const source = withSuccessor((await importWith(run))());
  run.verified.splice(2, 1, z4);
  await assertFinishes(run, source, "", [z1, z2, z4]);
  await assertHandedOver(run, [z1, z2, z4]);
  await z3.stop();
  await run.boot(z3);
  assert.equal(await shell(z3, "systemctl start quorum; systemctl is-active quorum || true"), "inactive");
});

const asUnits = [unit("quorum"), unit("quorum"), unit("quorum")] as const;

scenario(
  "a colleague reverts a first rollout that has paused after a replacement",
  startedBy(asUnits, 4),
  async (run) => {
    const { z1, z2, z3, z4 } = run.hosts;
    const source = (await importWith(run))();
    const colleague = run.clone("bob");
    run.checkout.write("prod.mesos", withSuccessor(source));
    const paused = await run.checkout.run(`
    "${process.execPath}" "${mesoscBuild}" apply prod.mesos --yes --allow downtime --ssh-config "$SSH_CONFIG" &
    ssh -F "$SSH_CONFIG" ${z4.address} 'until [ -e /var/lib/mesosc/zookeeper.owner ]; do sleep 0.05; done'
    kill -INT $! && wait`);
    assert.match(paused.output, /Still to do on z1 and z2/);
    assertSucceeded(await colleague.rollOut(source, "--allow revert", { driver: apply }));
    assert.isFalse(isListening(z4), "two servers have one ID");
    await untilServing(run, [z1, z2, z3]);
  },
);

scenario("an imported server is down when the first rollout takes its backup", startedBy(asUnits), async (run) => {
  const source = movedData((await importWith(run))('backup { to = "/srv/backup" }'));
  await shell(run.hosts.z1, "systemctl stop quorum");
  await untilServing(run, [run.hosts.z2, run.hosts.z3]);
  await assertFinishes(run, source);
  assert.include(await shell(run.hosts.z2, "ls /srv/backup"), "data-move");
});

const handWrittenUnit = `[Service]
User=zookeeper
ExecStart=${zkServer} start-foreground ${configFile}
[Install]
WantedBy=multi-user.target
`;

/** z1 and z2 are one ensemble. z3 follows a second one, whose leader also runs on z2 and starts from this epoch. */
function strayServer(epoch: number): Setup {
  return {
    baseline: false,
    acls: "shared",
    servers: 2,
    async prepare(environment) {
      const { z1, z2, z3 } = environment.hosts;
      const other = { peerPorts: "2889:3889" };
      for (const host of [z1, z2, z3]) {
        await configure(host, host === z3 ? other : { epoch: 1 });
        await shell(host, "rm -f /etc/systemd/system/zookeeper.service");
        await writeOnHost(host, "/etc/systemd/system/zookeeper.service", handWrittenUnit);
        await shell(host, "systemctl daemon-reload; systemctl start zookeeper");
        await shell(host, "ln -s ../zookeeper.service /etc/systemd/system/multi-user.target.wants/");
      }
      await untilServing(environment, [z1, z2]);
      // The second ensemble's own member is not part of the import.
      await collect(environment);
      await configure(z2, { ...other, epoch, config: "/srv/other.cfg", dataDir: "/srv/other", clientPort: 2182 });
      await shell(z2, `systemd-run --quiet --uid=zookeeper ${zkServer} start-foreground /srv/other.cfg`);
      await untilServing(environment, [z3]);
    },
  };
}

for (const [name, epoch] of [
  ["an imported server has newer data of another ensemble", 7],
  ["an imported server has data of another ensemble from the same epoch", 1],
] as const) {
  scenario(name, strayServer(epoch), async (run) => {
    const before = await pids(run.servers);
    // A refusal by the import, the compiler or the rollout is correct. An import that writes a file hasn't refused.
    let result = await importCluster(run);
    if (existsSync(join(run.checkout.folder, "prod.mesos")))
      result = await run.checkout.rollOut(run.checkout.read("prod.mesos"));
    else run.rollouts.push(result);
    if (result.exit === 0) run.verified.push(run.hosts.z3);
    await assertUntouched(run.servers, before);
    assertFailed(result);
    assertNoOutage(run);
  });
}
