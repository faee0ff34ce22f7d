// `status --from` and `plan --from` detect drift in the files of hosts.
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import schema from "../../../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";
import { problemLines } from "../../../../helpers/status-output.ts";

const cluster = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
node a[1..4] at 10.0.1.[1..4]
ensemble main on m*
masters on m*
agents on a* { gc_delay = 2days  attributes { rack = a  zone = b } }
`;

interface Deployed {
  readonly folder: string;
  /** Changes or creates a file on a host. */
  write(place: string, text: string): void;
  run(...words: readonly string[]): Promise<Outcome>;
}

/** A directory with a cluster file and, in `nodes/`, the hosts' files as a rollout leaves them. */
async function deployed(text = cluster, switches: readonly string[] = []): Promise<Deployed> {
  const folder = temporaryFolder({ "c.mesos": text });
  await mesosc(["compile", "c.mesos", "-o", "out", ...switches], { folder });
  const nodes = join(folder, "nodes");
  for (const name of readdirSync(join(folder, "out")).filter((each) => !each.includes("."))) {
    cpSync(join(folder, "out", name), join(nodes, name), { recursive: true, verbatimSymlinks: true });
    // Every host also has an unrelated service.
    symlinkSync("/lib/systemd/system/ssh.service", join(nodes, name, wants, "ssh.service"));
  }
  return {
    folder,
    write(place, content) {
      mkdirSync(dirname(join(nodes, place)), { recursive: true });
      writeFileSync(join(nodes, place), content);
    },
    run: (...words) => mesosc(words, { folder }),
  };
}

const wants = "etc/systemd/system/multi-user.target.wants";

/** The lines that describe problems. */
function details({ results }: Outcome): readonly string[] {
  return problemLines(results);
}

test("hosts are in sync after a rollout", async () => {
  const { run } = await deployed();
  expect(await run("status", "c.mesos", "--from", "nodes")).toEqual({
    exitCode: 0,
    messages: "",
    results: `unknown: \`--from\` doesn't check whether cluster c is serving

m[1..3]  zookeeper     -  in sync (health not checked)
m[1..3]  mesos-master  -  in sync (health not checked)
a[1..4]  mesos-slave   -  in sync (health not checked)

all 10 services are in sync (health not checked)
`,
  });
  expect((await run("plan", "c.mesos", "--from", "nodes")).results).toContain("no changes");
});

test("reports a foreign ZooKeeper server in a server list", async () => {
  const { folder, write, run } = await deployed();
  write("a1/etc/mesos/zk", "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.4:2181/mesos");
  const path = join(folder, "nodes/m2/etc/zookeeper/conf/zoo.cfg");
  writeFileSync(path, readFileSync(path, "utf8").replace("server.3=10.0.0.3", "server.3=10.0.0.7"));
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "m2 zookeeper server.3 10.0.0.7:2888:3888, not 10.0.0.3:2888:3888 c.mesos:4",
    "a1 mesos-slave master 10.0.0.4:2181, not 10.0.0.3:2181 (derived by mesosc) c.mesos:6",
  ]);
});

test("a wrong `myid` doesn't affect the server lists", async () => {
  const { write, run } = await deployed();
  write("m1/etc/zookeeper/conf/myid", "2\n");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "m1 zookeeper id 2, not 1 (derived by mesosc) c.mesos:4",
  ]);
});

test("reports drift", async () => {
  const { folder, write, run } = await deployed();
  appendFileSync(join(folder, "nodes/m1/etc/zookeeper/conf/zoo.cfg"), "tickTime=9999\n");
  write("m2/etc/systemd/system/zookeeper.service.d/night.conf", "[Service]\nLimitNOFILE=1024\n");
  write("a1/etc/mesos-slave/gc_delay", "1weeks");
  rmSync(join(folder, "nodes/a1/etc/mesos-slave/attributes/zone"));
  rmSync(join(folder, "nodes/a2", wants, "mesos-slave.service"));
  rmSync(join(folder, "nodes/a3"), { recursive: true });
  cpSync(join(folder, "nodes/a4"), join(folder, "nodes/x9"), { recursive: true, verbatimSymlinks: true });
  write("x9/etc/mesos-slave/ip", "10.0.1.99");
  const status = await run("status", "c.mesos", "--from", "nodes");
  expect(details(status)).toEqual([
    "a3 mesos-slave no files from this host c.mesos:3",
    "m1 zookeeper tickTime 9999, not 2000 (mesosc's default) c.mesos:4",
    "m2 zookeeper open_files 1024, not 16384 (mesosc's default) c.mesos:4",
    "m2 zookeeper /etc/systemd/system/zookeeper.service.d/night.conf overrides LimitNOFILE c.mesos:4",
    "a1 mesos-slave attributes without zone:b c.mesos:6",
    "a1 mesos-slave gc_delay 1weeks, not 2days c.mesos:6",
    "a2 mesos-slave doesn't start at boot c.mesos:6",
    "x9 mesos-slave isn't in the cluster file c.mesos:1",
  ]);
  expect(status.results).toMatch(/^4 of 10 services out of sync, 1 unknown, 1 service not in the cluster file$/m);
  expect(status.exitCode).toBe(1);
  const { results, messages } = await run("plan", "c.mesos", "--from", "nodes");
  expect(messages).toContain("nodes has no files for a3, so the plan adds their services\n");
  expect(messages).toContain("compared with the files collected from the hosts (nodes)\n");
  expect(results).toMatch(/^m1 +zookeeper +tickTime 9999 → 2000 /m);
  expect(results).toMatch(/^x9 +mesos-slave +removed /m);
});

test("reports services that are stopped, or that started before their files changed", async () => {
  const { write, run } = await deployed();
  const started = (node: string, delay: string): void => {
    const address = `10.0.1.${node.slice(1)}`;
    const zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos";
    const options = { master: zk, attributes: "rack:a;zone:b", gc_delay: delay, hostname: address, ip: address };
    const others = { systemd_enable_support: "false", work_dir: "/var/lib/mesos" };
    const words = Object.entries({ ...options, ...others }).map(([name, value]) => `--${name}=${value}\0`);
    write(`${node}/mesosc/programs`, "zookeeper mesos-agent\n");
    write(`${node}/mesosc/processes/7`, ["/usr/sbin/mesos-slave\0", ...words].join(""));
    write(`${node}/mesosc/environments/7`, "PATH=/usr/bin\0ULIMIT=-n 16384\0");
    write(`${node}/mesosc/services`, "7 mesos-slave\n");
  };
  for (const [node, delay] of Object.entries({ a1: "2days", a2: "1weeks", a3: "2days" })) started(node, delay);
  write("a3/etc/mesos-slave/gc_delay", "3days");
  write("a4/mesosc/programs", "zookeeper mesos-agent\n");
  const status = await run("status", "c.mesos", "--from", "nodes");
  expect(details(status)).toEqual([
    "a4 mesos-slave it isn't running c.mesos:6",
    "a2 mesos-slave until it restarts: gc_delay 1weeks, not 2days c.mesos:6",
    "a3 mesos-slave after a restart: gc_delay 3days, not 2days c.mesos:6",
  ]);
  const { results } = await run("plan", "c.mesos", "--from", "nodes");
  expect(results).toMatch(/^a2 +mesos-slave +gc_delay 1weeks → 2days /m);
  expect(results).toMatch(/^a3 +mesos-slave +gc_delay 3days → 2days /m);
});

test("reports the PID of a daemon that was started by hand, but no `kill` without the cluster's health", async () => {
  const { write, run } = await deployed();
  write("a1/mesosc/processes/7", "/usr/sbin/mesos-slave\0--work_dir=/var/lib/mesos\0");
  write("a1/mesosc/environments/7", "PATH=/usr/bin\0");
  write("a1/mesosc/services", "7 ssh\n");
  write("a1/mesosc/deployed/mesos-slave.files", "");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toContain(
    "a1 mesos-slave runs as the unmanaged process (PID 7); `mesosc status --ssh` shows how to replace it safely c.mesos:6",
  );
});

test("names the source of a variable that a restart wouldn't remove", async () => {
  const { write, run } = await deployed(cluster.replace("gc_delay = 2days", "environment { TEAM = ads }"));
  const master = "--master=zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos";
  const options = "--attributes=rack:a;zone:b --hostname=10.0.1.1 --ip=10.0.1.1 --systemd_enable_support=false";
  const words = ["/usr/sbin/mesos-slave", master, ...options.split(" "), "--work_dir=/var/lib/mesos"];
  write("a1/mesosc/processes/7", words.map((word) => `${word}\0`).join(""));
  write("a1/mesosc/environments/7", "ULIMIT=-n 16384\0GLOG_v=1\0GLOG_logbufsecs=0\0MESOS_GC_DELAY=3days\0TEAM=old\0");
  write("a1/mesosc/services", "7 mesos-slave\n");
  write("a1/mesosc/default-environment", "GLOG_v /etc/systemd/system.conf\nMESOS_GC_DELAY \nTEAM \nPATH \n");
  const lines = details(await run("status", "c.mesos", "--from", "nodes"));
  expect(lines).toHaveLength(4);
  expect(lines).toEqual(
    expect.arrayContaining([
      expect.stringMatching(
        /slave environment GLOG_v 1, .*DefaultEnvironment in \/etc\/systemd\/system.conf.*Declare it/,
      ),
      expect.stringMatching(/slave gc_delay 3days, .*MESOS_GC_DELAY .*`systemctl set-environment`.*Declare it/),
      expect.stringContaining("until it restarts: environment GLOG_logbufsecs 0"),
      // The service's own files override systemd's value.
      expect.stringContaining("until it restarts: environment TEAM old, not ads"),
    ]),
  );
});

test.each([
  ["chronos", "2.4.0", "org.apache.mesos.chronos.scheduler.Main", 'zk_path = "/chronos"', "-Xmx512m"],
  [
    "chronos",
    "3.0.2",
    "org.apache.mesos.chronos.scheduler.Main",
    'zk_path = "/chronos"  jvm { heap = 512MB }',
    "-Xmx512m",
  ],
  ["marathon", "1.1.7", "mesosphere.marathon.Main", "", "-Xmx512m"],
  ["marathon", "1.4.13", "mesosphere.marathon.Main", "jvm { heap = 1GB }", "-Xmx1024m"],
])(
  "the JVM arguments that the wrapper of %s %s adds aren't reported as drift",
  async (name, version, main, settings, heap) => {
    const user = name === "chronos" ? "chronos.user" : "mesos_user";
    const text = `${cluster.replace("os =", `versions { ${name} = ${version} }  $&`)}framework ${name} on m1 { ${user} = root  ${settings} }\n`;
    const { folder, write, run } = await deployed(text);
    const conf = join(folder, `nodes/m1/etc/${name}/conf`);
    const options = readdirSync(conf).flatMap((file) => [`--${file}`, readFileSync(join(conf, file), "utf8").trim()]);
    const servers = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";
    const implied = name === "chronos" ? ["--zk_hosts", servers, "--master", `zk://${servers}/mesos`] : [];
    const added = ["-Djava.library.path=/usr/lib", "-Djava.util.logging.SimpleFormatter.format=%2$s%5$s%6$s%n"];
    const statusWith = (size: string): Promise<Outcome> => {
      const words = ["java", ...added, size, "-cp", `/usr/bin/${name}`, main, ...options, ...implied];
      write("m1/mesosc/processes/7", words.map((word) => `${word}\0`).join(""));
      return run("status", "c.mesos", "--from", "nodes");
    };
    write("m1/mesosc/environments/7", "PATH=/usr/bin\0LC_ALL=en_US.UTF-8\0LIBPROCESS_IP=10.0.0.1\0");
    write("m1/mesosc/services", `7 ${name}\n`);
    expect((await statusWith(heap)).results).toContain("all 11 services are in sync");
    expect((await statusWith("-Xmx64m")).results).toContain("until it restarts: jvm -Xmx64m");
  },
);

test("reports a ZooKeeper server that started before its zoo.cfg was changed", async () => {
  const { write, run } = await deployed();
  const path = "/etc/zookeeper/conf/zoo.cfg";
  const words = [
    "java",
    "-cp",
    "/usr/share/java/zookeeper.jar",
    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    path,
  ];
  write("m1/mesosc/processes/7", words.map((word) => `${word}\0`).join(""));
  write("m1/mesosc/environments/7", "PATH=/usr/bin\0");
  write("m1/mesosc/services", "7 zookeeper\n");
  write("m1/mesosc/changed", `7 ${path}\n`);
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toContain(
    `m1 zookeeper until it restarts: a different ${path} c.mesos:4`,
  );
});

test("a comment accepts a difference, and the JSON output includes its reason", async () => {
  const text = `# mesosc: allow service-disabled a2 gets a new disk\n${cluster.slice(cluster.indexOf("agents"))}`;
  const { folder, run } = await deployed(cluster.slice(0, cluster.indexOf("agents")) + text);
  rmSync(join(folder, "nodes/a2", wants, "mesos-slave.service"));
  const { results, exitCode } = await run("status", "c.mesos", "--from", "nodes", "--format", "json");
  const status = JSON.parse(results) as { services: { node: string; state: string; problems: unknown[] }[] };
  expect(new Ajv().validate(schema, status)).toBe(true);
  expect(status.services.find(({ node }) => node === "a2")).toMatchObject({
    state: "unknown",
    problems: [{ code: "service-disabled", accepted: "a2 gets a new disk" }],
  });
  expect(exitCode).toBe(0);
});

test("a host is identified by its address, its host name or the name of its archive", async () => {
  const { folder, write, run } = await deployed();
  const rename = (from: string, to: string): void => renameSync(join(folder, "nodes", from), join(folder, "nodes", to));
  rename("a1", "host-17");
  write("host-17/mesosc/addresses", "eth0 10.0.1.1\n");
  rename("a2", "backup");
  write("backup/etc/hostname", "a2.example.com\n");
  rename("a3", "a3.example.com");
  // The settings were copied from another agent.
  write("a4/etc/mesos-slave/ip", "10.0.1.3");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "a4 mesos-slave ip 10.0.1.3, not 10.0.1.4 (derived by mesosc) c.mesos:6",
  ]);
  write("a4/etc/hostname", "a1\n");
  const { exitCode, messages } = await run("status", "c.mesos", "--from", "nodes");
  expect({ exitCode, messages }).toEqual({
    exitCode: 2,
    messages: `mesosc: --from nodes: cannot match the files to nodes
  a4 matches a4 and a1 by its names and addresses
  name each archive after its node, such as a1.tar
`,
  });
});

test("a difference points at the line that sets the value", async () => {
  const text = (first: string, second: string, number: number): string => `${cluster}framework chronos on m1 {
  user = ${first}
  chronos.user = ${second}
  environment { TEAM = ${first} }
  service { open_files = ${String(number * 10_000)} }
  jvm { heap = ${String(number)}GB }
  zk_path = "/chronos"
}
`;
  const machines = await deployed(text("ann", "bob", 1));
  writeCluster(join(machines.folder, "c.mesos"), text("cleo", "dan", 2));
  expect(details(await machines.run("status", "c.mesos", "--from", "nodes")).toSorted()).toEqual([
    "m1 chronos chronos.user bob, not dan c.mesos:9",
    "m1 chronos environment TEAM ann, not cleo c.mesos:10",
    "m1 chronos jvm -Xmx1024m, not -Xmx2048m c.mesos:12",
    "m1 chronos open_files 10000, not 20000 c.mesos:11",
    "m1 chronos user ann, not cleo c.mesos:8",
  ]);
});

test("a difference names the source of a value that the cluster file doesn't set", async () => {
  const { folder, write, run } = await deployed();
  const path = join(folder, "nodes/m1/etc/zookeeper/conf/zoo.cfg");
  writeFileSync(path, readFileSync(path, "utf8").replaceAll(/^(?:server\.3|autopurge\.purgeInterval)=.*\n/gm, ""));
  write("m2/etc/mesos-master/quorum", "1");
  write("a1/etc/mesos-slave/recovery_timeout", "1hrs");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "m1 zookeeper autopurge.purgeInterval 0, not 24 (mesosc's default) c.mesos:4",
    "m1 zookeeper no server.3; the cluster file has 10.0.0.3:2888:3888 c.mesos:4",
    "m2 mesos-master quorum 1, not 2 (derived by mesosc) c.mesos:5",
    "a1 mesos-slave recovery_timeout 1hrs, not 15mins (Mesos agent's default) c.mesos:6",
  ]);
});

test("a path in the cluster file is compared with the path on the host, not with the file's contents", async () => {
  const text = cluster.replace(
    "masters on m*",
    `masters on m* {
      acls = "/etc/own/acls.json"
      credentials = "/etc/own/credentials"
      modules = "file:///etc/own/modules.json"
      whitelist = "/etc/own/whitelist"
    }`,
  );
  const machines = await deployed(text);
  for (const node of ["m1", "m2", "m3"]) {
    machines.write(`${node}/etc/own/acls.json`, '{ "permissive": true }\n');
    machines.write(`${node}/etc/own/credentials`, '{ "credentials": [{ "principal": "a", "secret": "b" }] }\n');
    machines.write(`${node}/etc/own/modules.json`, '{ "libraries": [] }\n');
    machines.write(`${node}/etc/own/whitelist`, "10.0.1.1\n");
  }
  expect((await machines.run("plan", "c.mesos", "--from", "nodes")).results).toContain("no changes");
  expect((await machines.run("status", "c.mesos", "--from", "nodes")).results).not.toContain("out of sync");
  writeCluster(join(machines.folder, "c.mesos"), text.replace("own/whitelist", "own/agents"));
  expect((await machines.run("plan", "c.mesos", "--from", "nodes")).results).toContain("whitelist");
});

test("an ordinary value in a private file is hidden, but is not called a secret", async () => {
  const text = `${cluster}framework marathon on m1 { http_credentials = "ops:moon-42"  framework_name = old  mesos_user = root }\n`;
  const { folder, run } = await deployed(text);
  writeCluster(join(folder, "c.mesos"), text.replace("= old", "= new").replace('http_credentials = "ops:moon-42"', ""));
  expect(details(await run("status", "c.mesos", "--from", "nodes")).toSorted()).toEqual([
    "m1 marathon framework_name a hidden value, not new c.mesos:7",
    "m1 marathon http_credentials a secret, which isn't in the cluster file c.mesos:7",
  ]);
});

test("a service from a custom target is read like any other", async () => {
  const targets = ["--targets", join(import.meta.dirname, "../../../../../fixtures/targets/singularity")];
  const text = `${cluster}framework singularity on m[1..2] { port = 7100  version = 1.5.0 }\n`;
  const machines = await deployed(text, targets);
  const status = () => machines.run("status", "c.mesos", "--from", "nodes", ...targets);
  expect((await status()).exitCode).toBe(0);
  expect((await machines.run("import", "nodes", ...targets)).results).toMatch(
    /framework singularity [^}]*port += 7100/,
  );
  writeCluster(join(machines.folder, "c.mesos"), text.replace("7100", "7200"));
  expect(details(await status())).toEqual(["m[1..2] singularity port 7100, not 7200 c.mesos:7"]);
});

test("control characters in the names of options don't reach the terminal", async () => {
  const machines = await deployed();
  machines.write("m1/etc/mesos-master/red\u001b[31m", "1\n");
  for (const command of [["plan", "c.mesos", "--from"], ["status", "c.mesos", "--from"], ["import"]]) {
    const { results, messages } = await machines.run(...command, "nodes");
    expect(results + messages).toContain("red␛[31m");
    expect(results + messages).not.toContain("\u001b");
  }
});

const searched = "zookeeper mesos-master mesos-agent marathon chronos\n";

test("an agent that runs with a different limit has drifted, and one without a process is down unless the collector had no access", async () => {
  const hosts = await deployed(cluster.replace("gc_delay = 2days", "packaging = tarball"));
  for (const node of ["a1", "a2", "a3"]) hosts.write(`${node}/mesosc/programs`, searched);
  hosts.write("a1/mesosc/processes/7", "/usr/local/sbin/mesos-agent\0");
  hosts.write("a1/mesosc/environments/7", "PATH=/bin\0");
  hosts.write("a1/mesosc/limits/7", "Max open files  4096  4096  files\n");
  hosts.write("a3/mesosc/gaps", "processes it didn't run as root\n");
  const { results } = await hosts.run("status", "c.mesos", "--from", "nodes");
  expect(results).toMatch(/^ *a1 .*open_files.*4096/m);
  expect(results).toMatch(/^ *a2 .*isn't running/m);
  expect(results).not.toMatch(/a(?:3|\[2\.\.3\]) .*isn't running/);
});

test("a blank host gets the advice to apply", async () => {
  const { write, run } = await deployed("cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1\n");
  for (const folder of [".", "../blank"]) write(`${folder}/z1/mesosc/programs`, searched);
  write("../blank/z1/etc/hostname", "z1\n");
  expect((await run("status", "c.mesos", "--from", "blank")).results).toContain("If they are new, run `mesosc apply`");
  expect((await run("status", "c.mesos", "--from", "nodes")).results).not.toContain("If they are new");
});

test("a generated container service is matched with its running container", async () => {
  const hosts = await deployed(
    "cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1 { packaging = container }\n",
  );
  hosts.write("z1/mesosc/programs", searched);
  expect((await hosts.run("status", "c.mesos", "--from", "nodes")).results).toContain("isn't running");
  const container = { Id: "1", State: { Pid: 7 }, Config: { Image: "zookeeper:3.8.4" } };
  hosts.write("z1/mesosc/containers/docker-1", JSON.stringify([container, {}]));
  expect(await hosts.run("status", "c.mesos", "--from", "nodes")).toMatchObject({ exitCode: 0 });
});

test("a server that an unfinished restore has stopped is reported with the remedy", async () => {
  const { write, run } = await deployed();
  write("m1/var/lib/mesosc/zookeeper.paused", "restore\n");
  write("m2/var/lib/mesosc/zookeeper.paused", "");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "m1 zookeeper an unfinished restore has stopped it; run the same `mesosc restore` again c.mesos:4",
  ]);
});

test("a divergence that a stop has recorded is reported, without the advice to start the server", async () => {
  const { write, run } = await deployed();
  write("m1/var/lib/mesosc/zookeeper.stopped", "2026-03-04T05:06:07Z ops@build1\ndiverged leader\n");
  const output = details(await run("status", "c.mesos", "--from", "nodes")).join(" ");
  expect(output).toContain("different data than a follower: it was the leader when it was stopped");
  expect(output).not.toContain("mesosc start");
});

test("a service that is out of service is reported with who stopped it, even if its marker is damaged", async () => {
  const { write, run } = await deployed();
  write("m1/var/lib/mesosc/zookeeper.stopped", "2026-03-04T05:06:07Z ops@build1 new disk\n");
  write("m2/var/lib/mesosc/zookeeper.stopped", "");
  expect(details(await run("status", "c.mesos", "--from", "nodes"))).toEqual([
    "m1 zookeeper stopped by ops@build1 on 2026-03-04 05:06 UTC (new disk), until `mesosc start` c.mesos:4",
    "m2 zookeeper stopped by an unknown user, until `mesosc start` c.mesos:4",
  ]);
  const { results } = await run("status", "c.mesos", "--from", "nodes", "--format", "json");
  const stopped = { by: "ops@build1", time: "2026-03-04T05:06:07Z", reason: "new disk" };
  expect(JSON.parse(results)).toHaveProperty("services.0.stopped", stopped);
});
