// The running processes decide an import's settings, limits and members. What they can't confirm is reported as such.
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster, type ImportResult } from "../../../../src/readers/import/import-cluster.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { targets } from "../../../helpers/init.ts";

type Files = Readonly<Record<string, string>>;

const system = { "/etc/os-release": 'ID=debian\nVERSION_ID="12"\n' };

interface Result extends ImportResult {
  /** The questions and the "not imported" list. */
  readonly report: string;
}

async function imported(hosts: Readonly<Record<string, Files>>): Promise<Result> {
  const sources = Object.entries(hosts).map(([name, files]) => ({
    name,
    files: storeOf(Object.entries({ ...system, ...files }).map(([path, content]) => ({ kind: "file", path, content }))),
  }));
  const result = await importCluster(sources, { name: "c", targets });
  const report = [...result.questions, ...result.skipped.map(({ path, reason }) => `${path}: ${reason}`)].join("\n");
  return { ...result, text: result.text.replaceAll(/ +/g, " "), report };
}

function unit(name: string, ...lines: readonly string[]): Files {
  return {
    [`/etc/systemd/system/multi-user.target.wants/${name}.service`]: "",
    [`/etc/systemd/system/${name}.service`]: ["[Service]", ...lines, ""].join("\n"),
  };
}

/** The collector searched for all daemons. */
const searched = { "/mesosc/programs": `${[...targets.daemons.keys()].join(" ")}\n`, "/mesosc/contained": "" };

function running(words: readonly string[], service = "", variables: readonly string[] = []): Files {
  return {
    ...searched,
    "/mesosc/processes/7": `${words.join("\0")}\0`,
    "/mesosc/environments/7": `${["PATH=/bin", ...variables].join("\0")}\0`,
    "/mesosc/services": service === "" ? "" : `7 ${service}\n`,
  };
}

const limits = (soft: number, hard = soft): Files => ({
  "/mesosc/limits/7": `Max open files            ${soft}                 ${hard}                files\n`,
});

const home = "/opt/zookeeper-3.8.4";
const classPath = `${home}/bin/../lib/zookeeper-3.8.4.jar:${home}/bin/../conf:`;
const zooCfg = `${home}/conf/zoo.cfg`;
const zkServer = `${home}/bin/zkServer.sh start-foreground ${zooCfg}`;
const zooKeeper = (path = classPath, ...options: readonly string[]): readonly string[] => [
  ...["java", "-cp", path, "-Xmx1000m", ...options],
  ...["org.apache.zookeeper.server.quorum.QuorumPeerMain", zooCfg],
];
const standalone = { [zooCfg]: "tickTime=2000\ndataDir=/srv/zk\nclientPort=2181\n" };
const servers = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888\n`).join("");
const server = (id: number): Files => ({
  [zooCfg]: `${standalone[zooCfg] ?? ""}initLimit=10\nsyncLimit=5\n${servers}`,
  "/srv/zk/myid": `${id}\n`,
  ...unit("zookeeper", `ExecStart=${zkServer}`),
});

describe("membership", () => {
  const url = "zk://z1:2181/mesos";
  const packages = {
    "/etc/mesos/zk": `${url}\n`,
    "/mesosc/packages": "mesos 1.11.0\n",
    ...unit("mesos-master", "ExecStart=/usr/bin/mesos-init-wrapper master"),
    ...unit("mesos-slave", "ExecStart=/usr/bin/mesos-init-wrapper slave"),
  };
  const options = ["--log_dir=/var/log/mesos", "--work_dir=/var/lib/mesos"];
  const master = {
    ...packages,
    ...running(["/usr/sbin/mesos-master", `--zk=${url}`, "--quorum=1", ...options], "mesos-master"),
  };
  const agent = { ...packages, ...running(["/usr/sbin/mesos-slave", `--master=${url}`, ...options], "mesos-slave") };
  const membersOf = ({ cluster }: ImportResult, kind: string): readonly string[] =>
    cluster.roles.filter((role) => role.kind === kind).flatMap(({ members }) => members.map(({ node }) => node.name));

  test("an enabled service that doesn't run isn't a member", async () => {
    const result = await imported({ m1: master, a1: agent, a2: agent });
    expect([membersOf(result, "masters"), membersOf(result, "agents")]).toEqual([["m1"], ["a1", "a2"]]);
    expect(result.report).toContain("Should Mesos master run on a[1..2]? The service mesos-master is enabled");
    expect(result.report).toContain("Should Mesos agent run on m1?");
    expect(result.unconfirmed).toBeUndefined();
  });

  test.each<[string, Files]>([
    ["the collector couldn't list the processes", { "/mesosc/gaps": "processes it didn't run as root\n" }],
    ["an earlier collector didn't search for the daemon", { "/mesosc/programs": "zookeeper mesos-agent\n" }],
    ["systemd reports the service as running", { "/mesosc/units/mesos-master": "SubState=running\n" }],
    ["a process isn't recognized", { "/mesosc/processes/8": "/opt/mesos-custom\0" }],
  ])("a service without a process stays if %s", async (_, files) => {
    const result = await imported({ m1: master, a1: { ...agent, ...files } });
    expect(membersOf(result, "masters")).toEqual(["a1", "m1"]);
    expect(result.unconfirmed).toContain("settings of a1 ");
    expect(result.report.includes("What runs on a1?")).toBe("/mesosc/gaps" in files);
  });

  test("a ZooKeeper server that its running peers list is a member that is down", async () => {
    const up = running(zooKeeper(), "zookeeper");
    const stray = { ...standalone, ...unit("zookeeper", `ExecStart=${zkServer}`), ...searched };
    const result = await imported({
      z1: { ...server(1), ...up },
      z2: { ...server(2), ...up },
      z3: { ...server(3), ...searched },
      z4: stray,
    });
    expect(membersOf(result, "ensemble")).toEqual(["z1", "z2", "z3"]);
    expect(result.report).toContain("Why is ZooKeeper down on z3?");
    expect(result.report).toContain("Should ZooKeeper run on z4?");
  });

  test("a cluster that is shut down is imported like a backup", async () => {
    const result = await imported({
      z1: { ...standalone, ...unit("zookeeper", `ExecStart=${zkServer}`), ...searched },
    });
    expect(membersOf(result, "ensemble")).toEqual(["z1"]);
    expect(result.text).toMatch(/^# Unconfirmed: the settings of z1 /);
  });

  test("a process in another unit doesn't take the settings of the packaged service", async () => {
    const packaged = unit("zookeeper", `ExecStart=${zkServer}`, "RestartSec=99");
    const own = unit("coordinator", "ExecStart=/usr/local/bin/run-zk", "RestartSec=7");
    const { text } = await imported({
      z1: { ...standalone, ...packaged, ...own, ...running(zooKeeper(), "coordinator") },
    });
    expect(text).toContain("restart_delay = 7s");
    expect(text.match(/^ensemble/gm)).toHaveLength(1);
  });
});

describe("what ZooKeeper reports", () => {
  const conf = (...lines: readonly string[]): Files => ({
    "/mesosc/answers/7": [
      ...[
        "clientPort=2181",
        "secureClientPort=-1",
        "dataDir=/srv/zk/version-2",
        "dataLogDir=/srv/zk/version-2",
        "tickTime=2000",
      ],
      ...[
        "maxClientCnxns=60",
        "minSessionTimeout=4000",
        "maxSessionTimeout=40000",
        "serverId=1",
        "initLimit=10",
        "syncLimit=5",
      ],
      ...[1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888:participant`),
      ...lines,
    ].join("\n"),
  });
  const host = { ...server(1), ...running(zooKeeper(), "zookeeper") };

  test("raises no question if it matches the file", async () => {
    const [withAnswer, without] = await Promise.all([imported({ z1: { ...host, ...conf() } }), imported({ z1: host })]);
    expect(withAnswer.text).toBe(without.text);
  });

  test.each([
    ["initLimit=30", "initLimit = 30", "has 10, but the running process has 30"],
    ["maxSessionTimeout=90000", "maxSessionTimeout = 90000", "has no value, but the running process has 90000"],
    ["dataLogDir=/txlog/version-2", 'dataLogDir = "/txlog"', "Which dataLogDir"],
    ["server.4=z4:2888:3888:participant", "node z[1..4]", "Which server.4"],
  ])("%s wins over the file", async (line, setting, question) => {
    const { text, report } = await imported({ z1: { ...host, ...conf(line) } });
    expect(text).toContain(setting);
    expect(report).toContain(question);
  });

  test("can come from the admin server", async () => {
    const answer = JSON.stringify({
      client_port: 2181,
      data_dir: "/old/version-2",
      data_log_dir: "/old/version-2",
      tick_time: 2000,
    });
    expect((await imported({ z1: { ...host, "/mesosc/answers/7": answer } })).text).toContain('dataDir = "/old"');
  });
});

describe("a start file that changed after the start", () => {
  const withFlags = (flags: string, ...options: readonly string[]): Promise<Result> => {
    const service = unit("zookeeper", `ExecStart=${zkServer}`, `Environment="JVMFLAGS=${flags}"`);
    return imported({ z1: { ...standalone, ...service, ...running(zooKeeper(classPath, ...options), "zookeeper") } });
  };

  test("a removed JVM option is imported, with a question that omits its value", async () => {
    const { text, questions } = await withFlags("-Da=1", "-Da=1", "-Db=hunter2");
    expect(text).toContain("-Db=hunter2");
    expect(questions).toEqual([expect.stringMatching(/run with -Db on z1\? The running process has this, but/)]);
  });

  test("a changed JVM option is one question", async () => {
    expect((await withFlags("-Xmx2g", "-Xmx3g")).questions).toHaveLength(1);
    expect((await withFlags("-Xmx3g", "-Xmx3g")).questions).toEqual([]);
  });

  test("the default heap of a start script isn't a removed option", async () => {
    const file = "/opt/kafka/config/zookeeper.properties";
    const words = [
      ...zooKeeper("/opt/kafka/bin/../libs/*").slice(0, 3),
      "-Xmx512M",
      "-Xms512M",
      ...zooKeeper().slice(-2, -1),
      file,
    ];
    const service = unit("zookeeper", `ExecStart=/opt/kafka/bin/zookeeper-server-start.sh ${file}`);
    const { text, report } = await imported({
      z1: { [file]: standalone[zooCfg] ?? "", ...service, ...running(words, "zookeeper") },
    });
    expect(text).toContain("packaging = kafka");
    expect(report).not.toContain("-Xm");
  });

  test("a removed variable is imported, with a question", async () => {
    const command = "/usr/sbin/mesos-slave --master=zk://z:2181/mesos --work_dir=/srv";
    const process = running(command.split(" "), "mesos-slave", ["LIBPROCESS_NUM_WORKER_THREADS=9"]);
    const { text, report } = await imported({ a1: { ...unit("mesos-slave", `ExecStart=${command}`), ...process } });
    expect(text).toContain("LIBPROCESS_NUM_WORKER_THREADS = 9");
    expect(report).toContain("Which LIBPROCESS_NUM_WORKER_THREADS should Mesos agent use on a1?");
  });
});

describe("limits", () => {
  test("those of the process win, and a different one in the unit is a question", async () => {
    const files = { ...standalone, ...unit("zookeeper", `ExecStart=${zkServer}`, "LimitNOFILE=9000") };
    const { text, report } = await imported({
      z1: { ...files, ...running(zooKeeper(), "zookeeper"), ...limits(5000) },
    });
    expect(text).toContain("open_files = 5000");
    expect(report).toContain("has 9000, but the running process has 5000");
  });

  test("a soft limit that the JVM has raised isn't a disagreement", async () => {
    const script = { "/etc/rc.local": `#!/bin/sh\nulimit -Sn 4096\n${zkServer}\n` };
    const { text, report } = await imported({
      z1: { ...standalone, ...script, ...running(zooKeeper()), ...limits(524_288) },
    });
    expect(text).toContain("open_files = 524288");
    expect(report).not.toContain("open_files");
  });
});

test("more evidence never yields a less faithful result, or fewer warnings", async () => {
  const deployment = fc.record({
    name: fc.constantFrom("zookeeper", "coordinator"),
    command: fc.constantFrom(zkServer, "/usr/local/bin/run-zk"),
    openFiles: fc.integer({ min: 20_000, max: 500_000 }),
    delay: fc.integer({ min: 2, max: 19 }),
    unsupported: fc.constantFrom("PAMName=zk", "KillSignal=SIGUSR1", "ExecStartPost=/opt/announce"),
    path: fc.constantFrom("/opt/tools:/bin", "/bin:/srv/bin"),
    order: fc.shuffledSubarray(["script", "process", "limits", "unit", "answer"] as const, { minLength: 5 }),
  });
  const property = fc.property(deployment, async ({ name, command, openFiles, delay, unsupported, path, order }) => {
    const lines = [
      `LimitNOFILE=${openFiles}`,
      `RestartSec=${delay}`,
      `Environment=TEAM=search PATH=${path}`,
      unsupported,
    ];
    const evidence = {
      script: { "/usr/local/bin/run-zk": `#!/bin/sh\nmount /srv\nexec ${zkServer}\n` },
      process: running(zooKeeper(), name, ["TEAM=search", `PATH=${path}`, "INVOCATION_ID=1"]),
      limits: limits(openFiles),
      unit: {
        [`/mesosc/units/${name}`]: `SubState=running\nRestart=no\nRestartUSec=${delay}s\nTimeoutStopUSec=1min 30s\n`,
      },
      answer: { "/mesosc/answers/7": "tickTime=2000\ndataDir=/srv/zk/version-2\ndataLogDir=/srv/zk/version-2\n" },
    };
    const settings = [
      `open_files = ${openFiles}`,
      `restart_delay = ${delay}s`,
      "TEAM = search",
      `PATH = "${path}"`,
      '"/srv/zk"',
    ];
    const warnings = [unsupported.replace(/=.*/, ""), "mount"];
    let files: Files = { ...standalone, ...unit(name, `ExecStart=${command}`, ...lines) };
    let known: readonly string[] = [];
    for (const added of [{}, ...order.map((kind) => evidence[kind])]) {
      files = { ...files, ...added };
      const { text, report } = await imported({ z1: files });
      const found = [
        ...settings.filter((each) => text.includes(each)),
        ...warnings.filter((each) => report.includes(each)),
      ];
      expect(found, text + report).toEqual(expect.arrayContaining([...known]));
      if (text.includes("ensemble")) {
        expect(found, text + report).toEqual(expect.arrayContaining(settings));
        // A script that wasn't read can do anything.
        if (command !== zkServer && !(command in files)) expect(report).toContain(command);
      }
      known = found;
    }
  });
  await fc.assert(property, runs(80));
});

describe("what launchers add", () => {
  test.each([
    ["sudo", ["SUDO_USER=me", "SUDO_COMMAND=/bin/sh", "USERNAME=root", "MAIL=/var/mail/root"]],
    ["systemd", ["INVOCATION_ID=1", "JOURNAL_STREAM=8:1", "RUNTIME_DIRECTORY=/run/zk", "WATCHDOG_USEC=1"]],
    ["a shell", ["PWD=/", "SHLVL=1", "_=/usr/bin/java", "BASH_FUNC_module%%=() { :; }"]],
    ["zkServer.sh", [`CLASSPATH=${classPath}`]],
  ])("isn't a setting: %s", async (_, variables) => {
    const files = { ...standalone, ...unit("zookeeper", `ExecStart=${zkServer}`) };
    const { text, report } = await imported({ z1: { ...files, ...running(zooKeeper(), "zookeeper", variables) } });
    expect(text).not.toContain("environment");
    expect(report).toBe("");
  });

  test("the owner's part of the class path is kept", async () => {
    const path = `${classPath}/srv/auth.jar`;
    const files = {
      ...standalone,
      ...unit("zookeeper", `ExecStart=${zkServer}`, "Environment=CLASSPATH=/srv/auth.jar"),
    };
    const { text } = await imported({
      z1: { ...files, ...running(zooKeeper(path), "zookeeper", [`CLASSPATH=${path}`]) },
    });
    expect(text).toContain('"/srv/auth.jar"');
    expect(text).not.toContain('CLASSPATH = "/opt');
  });

  test.each([
    ["a service", unit("zookeeper", `ExecStart=${zkServer}`), "zookeeper"],
    ["a shell", {}, ""],
  ])("a class path that the start script only exports counts like an argument, under %s", async (_, files, service) => {
    const withWords = (words: readonly string[]): Promise<Result> =>
      imported({ z1: { ...standalone, ...files, ...running(words, service, [`CLASSPATH=${classPath}`]) } });
    const [passed, exported] = [await withWords(zooKeeper()), await withWords(zooKeeper().toSpliced(1, 2))];
    expect([exported.text, exported.report]).toEqual([passed.text, passed.report]);
  });

  const logFormat = "-Djava.util.logging.SimpleFormatter.format=%2$s %5$s%6$s%n";
  const chronos = (jar: string): readonly string[] => [
    ...["java", "-Djava.library.path=/usr/local/lib:/usr/lib64:/usr/lib", logFormat, "-Xmx512m", "-cp", jar],
    ...[
      "org.apache.mesos.chronos.scheduler.Main",
      "--http_port",
      "4400",
      "--zk_hosts",
      "z:2181",
      "--master",
      "zk://z:2181/mesos",
    ],
  ];
  const frameworks = { "/etc/os-release": 'ID=ubuntu\nVERSION_ID="16.04"\n', "/etc/mesos/zk": "zk://z:2181/mesos\n" };

  const url = "zk://z:2181/mesos";
  const mesosDefaults = { "/etc/default/mesos": 'LOGS=/var/log/mesos\nULIMIT="-n 8192"\n' };
  const mesosVariables = ["LC_ALL=en_US.UTF-8", "LOGS=/var/log/mesos", "ULIMIT=-n 8192"];
  const mesosOptions = ["--log_dir=/var/log/mesos", "--work_dir=/var/lib/mesos"];
  const marathonOptions = ["mesosphere.marathon.Main", "--master", url, "--zk", "zk://z:2181/marathon"];

  /** A package as it is installed, and the process that its start script leaves. */
  interface Package {
    readonly daemon: string;
    readonly version: string;
    readonly service?: string;
    readonly start: readonly string[];
    readonly files?: Files;
    readonly words: readonly string[];
    readonly variables?: readonly string[];
  }

  const packages: readonly Package[] = [
    {
      daemon: "zookeeper",
      version: "zookeeper 3.8.0",
      start: ["ExecStart=/usr/share/zookeeper/bin/zkServer.sh start-foreground", "User=zookeeper"],
      files: {
        ...system,
        "/etc/zookeeper/conf/zoo.cfg": "tickTime=2000\ndataDir=/var/lib/zookeeper\nclientPort=2181\n",
        "/etc/zookeeper/conf/environment":
          'ZOOCFGDIR=/etc/zookeeper/conf\nZOO_LOG_DIR=/var/log/zookeeper\nZOO_LOG4J_PROP=INFO,ROLLINGFILE\nJMXLOCALONLY=true\nJAVA_OPTS=""\n',
      },
      words: [
        ...["/usr/bin/java", "-Dzookeeper.log.dir=/var/log/zookeeper", "-Dzookeeper.log.file=zookeeper-z1.log"],
        ...["-XX:+HeapDumpOnOutOfMemoryError", "-XX:OnOutOfMemoryError=kill -9 %p"],
        ...["-cp", "/etc/zookeeper/conf:/usr/share/java/zookeeper.jar", "-Dcom.sun.management.jmxremote"],
        "-Dcom.sun.management.jmxremote.local.only=true",
        ...["org.apache.zookeeper.server.quorum.QuorumPeerMain", "/etc/zookeeper/conf/zoo.cfg"],
      ],
    },
    {
      daemon: "mesos-master",
      version: "mesos 1.11.0",
      start: ["ExecStart=/usr/bin/mesos-init-wrapper master"],
      files: {
        ...mesosDefaults,
        "/etc/default/mesos-master": "PORT=5050\nZK=`cat /etc/mesos/zk`\n",
        "/etc/mesos-master/quorum": "1\n",
        "/etc/mesos-master/work_dir": "/var/lib/mesos\n",
      },
      words: ["/usr/sbin/mesos-master", `--zk=${url}`, "--port=5050", "--quorum=1", ...mesosOptions],
      variables: [...mesosVariables, "PORT=5050", `ZK=${url}`],
    },
    {
      daemon: "mesos-agent",
      version: "mesos 1.11.0",
      service: "mesos-slave",
      start: ["ExecStart=/usr/bin/mesos-init-wrapper slave"],
      files: {
        ...mesosDefaults,
        "/etc/default/mesos-slave": "MASTER=`cat /etc/mesos/zk`\n",
        "/etc/mesos-slave/work_dir": "/var/lib/mesos\n",
      },
      words: ["/usr/sbin/mesos-slave", `--master=${url}`, ...mesosOptions],
      variables: [...mesosVariables, `MASTER=${url}`],
    },
    {
      daemon: "marathon",
      version: "marathon 1.4.13",
      start: ["ExecStart=/usr/bin/marathon"],
      words: [...chronos("/usr/bin/marathon").slice(0, 6), ...marathonOptions],
      variables: ["LC_ALL=en_US.UTF-8"],
    },
    {
      daemon: "marathon",
      version: "marathon 1.9.109",
      start: ["ExecStart=/usr/share/marathon/bin/marathon", "EnvironmentFile=/etc/default/marathon", "User=marathon"],
      files: { "/etc/default/marathon": `MARATHON_MASTER=${url}\nMARATHON_ZK=zk://z:2181/marathon\n` },
      words: [
        "java",
        "-cp",
        "/usr/share/marathon/lib/mesosphere.marathon.marathon-1.9.109.jar",
        "mesosphere.marathon.Main",
      ],
      variables: [`MARATHON_MASTER=${url}`, "MARATHON_ZK=zk://z:2181/marathon"],
    },
    ...["2.5.0", "3.0.2"].map((version) => ({
      daemon: "chronos",
      version: `chronos ${version}`,
      start: ["ExecStart=/usr/bin/chronos"],
      files: { "/etc/chronos/conf/http_port": "4400\n" },
      words: chronos("/usr/bin/chronos"),
      variables: ["LC_ALL=en_US.UTF-8"],
    })),
    {
      daemon: "mesos-dns",
      version: `mesos-dns ${targets.daemons.get("mesos-dns")?.defaultRelease ?? ""}`,
      start: ["ExecStart=/usr/bin/mesos-dns -config=/etc/mesos-dns/config.json"],
      files: { "/etc/mesos-dns/config.json": JSON.stringify({ zk: url }) },
      words: ["/usr/bin/mesos-dns", "-config=/etc/mesos-dns/config.json"],
    },
  ];

  test("every daemon that has a package is tested", () => {
    const packaged = [...targets.daemons.values()].filter(({ packagings }) => !("binary" in packagings));
    expect(new Set(packages.map(({ daemon }) => daemon))).toEqual(new Set(packaged.map(({ name }) => name)));
  });

  test.each(packages)("the untouched package $version ($daemon) has no settings of its script", async (each) => {
    const { daemon, version, service = daemon, start, files, words, variables = [] } = each;
    const host = { ...frameworks, ...files, ...unit(service, ...start), "/mesosc/packages": `${version}\n` };
    const process = running(words, service, ["INVOCATION_ID=1", "SHLVL=0", ...variables]);
    const { text, questions, comparison } = await imported({ m1: { ...host, ...process } });
    // ZooKeeper's package runs with local JMX, which mesosc would disable.
    const kept = daemon === "zookeeper" ? ["environment { JMXDISABLE = unset }"] : [];
    expect(text.match(/(?:jvm|environment|packaging|allow).*/g) ?? []).toEqual(kept);
    expect({ questions, differences: comparison?.flatMap(({ differences }) => differences) }).toEqual({
      questions: [],
      differences: [],
    });
  });

  test("an addition that the chosen packaging doesn't repeat is kept", async () => {
    const { text } = await imported({
      m1: { ...frameworks, ...running(chronos("/opt/chronos/chronos.jar"), "chronos") },
    });
    expect(text).toContain("SimpleFormatter.format");
    expect(text).not.toContain("allow");
  });

  test.each([
    ["marathon", "MARATHON_ZK=zk://z:2181/other", "zk = main/other"],
    ["chronos", "CHRONOS_ZK_PATH=/other", "/other"],
  ])("the script of %s reads its defaults file even if the unit doesn't", async (name, line, setting) => {
    const files = { ...frameworks, ...unit(name, `ExecStart=/usr/bin/${name}`), [`/etc/default/${name}`]: `${line}\n` };
    expect((await imported({ m1: files })).text).toContain(setting);
  });
});

describe("a container", () => {
  const id = "c".repeat(64);
  const image = {
    Config: {
      Env: ["PATH=/bin", "ZOO_TICK_TIME=2000"],
      Cmd: ["zkServer.sh", "start-foreground"],
      Entrypoint: ["/run.sh"],
    },
  };
  const volume = (name: string, Destination: string): object => ({
    Type: "volume",
    Name: name,
    Source: `/big/volumes/${name}/_data`,
    Destination,
    Driver: "local",
  });
  /** The fields of `docker inspect` that matter, as Docker 20.10 reports them. */
  const inspected = (HostConfig: object = {}, Image = "zookeeper:3.8.4"): Files => {
    const Config = { ...image.Config, Image, User: "", Labels: { "com.docker.compose.service": "zk" } };
    const defaults = {
      NetworkMode: "host",
      IpcMode: "private",
      Memory: 0,
      RestartPolicy: { Name: "always", MaximumRetryCount: 0 },
    };
    const Mounts = [volume("zk_data", "/data"), volume("f".repeat(64), "/datalog")];
    const container = {
      Id: id,
      Name: "/zk-zk-1",
      State: { Pid: 7 },
      Config,
      HostConfig: { ...defaults, ...HostConfig },
      Mounts,
    };
    return { [`/mesosc/containers/docker-${id}`]: JSON.stringify([container, image]) };
  };
  const process = {
    ...running(["/opt/java/openjdk/bin/java", ...zooKeeper().slice(1, -1), "/conf/zoo.cfg"], "", [
      "JAVA_HOME=/opt/java/openjdk",
    ]),
    "/mesosc/contained": `7 ${id}\n`,
    "/mesosc/roots/7/conf/zoo.cfg": "dataDir=/data\ndataLogDir=/datalog\ntickTime=1500\nclientPort=2181\n",
  };
  const compose = (mount: string, path = "/srv/zk/compose.yaml"): Files => ({
    [path]: `services:\n  zk:\n    image: zookeeper:3.8.4\n    volumes: ["${mount}"]\n`,
  });

  test("has the directories that the engine reports, and the configuration of its process", async () => {
    const { text, report, unconfirmed } = await imported({
      z1: { ...compose("data:/data"), ...inspected(), ...process },
    });
    expect(text).toMatch(/dataDir = "\/big\/volumes\/zk_data\/_data"\n dataLogDir = "\/big\/volumes\/f+\/_data"/);
    expect(text).toContain("tickTime = 1500");
    expect(text).not.toMatch(/unknown|jvm|JAVA_HOME/);
    expect(report).toContain("Which tickTime should ZooKeeper use on z1?");
    expect(report).not.toMatch(/dataDir|dataLogDir/);
    expect(unconfirmed).toBeUndefined();
  });

  test("of an unknown image is imported from its process", async () => {
    expect((await imported({ z1: { ...inspected({}, "example/coordinator:1"), ...process } })).text).toContain(
      "tickTime = 1500",
    );
  });

  test.each<[object, string]>([
    [{ Ulimits: [{ Name: "nofile", Soft: 4096, Hard: 9000 }] }, "open_files = 9000"],
    [{ Ulimits: [{ Name: "RLIMIT_NOFILE", Soft: 4096, Hard: 9000 }] }, "open_files = 9000"],
    [{ RestartPolicy: { Name: "on-failure", MaximumRetryCount: 0 } }, "restart = on-failure"],
    [{ NanoCpus: 1.5e9, Privileged: true }, "without --cpus=1.5, --privileged"],
    [{ AutoRemove: true }, "Where should ZooKeeper keep the data of dataLogDir on z1?"],
  ])("keeps or reports %j", async (fields, expected) => {
    const { text, report } = await imported({ z1: { ...inspected(fields), ...searched } });
    expect(text + report).toContain(expected);
  });

  const script = (line: string): Files => ({ "/etc/rc.local": `#!/bin/sh\n${line}\n` });

  test.each<[string, Files]>([
    ["a named volume", compose("data:/data")],
    ["$PWD in Compose", compose("$PWD/data:/data")],
    ["the project's name", compose("/srv/${COMPOSE_PROJECT_NAME}:/data")],
    ["a variable's default", compose("${DATA:-./data}:/data")],
    ["a variable that depends on $PWD", { ...compose("${DATA}:/data"), "/srv/zk/.env": "DATA=$PWD/data\n" }],
    ["a home directory", compose("~/data:/data")],
    ["a Compose file without its directory", compose("./data:/data", "/compose.yaml")],
    ["a named volume of docker run", script("docker run -v data:/data zookeeper:3.8.4")],
    ["$PWD in a script", script('docker run -v "$PWD"/data:/data zookeeper:3.8.4')],
    ["a command's output", script("docker run -v $(pwd)/data:/data zookeeper:3.8.4")],
    ["a variable of a unit", unit("zk", "ExecStart=/usr/bin/docker run -v ${BASE}/data:/data zookeeper:3.8.4")],
    ["an engine that doesn't respond", { ...process, "/mesosc/gaps": "containers docker didn't respond\n" }],
    ["an argument outside a container", script("/usr/sbin/mesos-slave --master=zk://z:2181/m --work_dir=$HOME/work")],
  ])("with a data directory in %s must be answered first", async (_, files) => {
    const { text, report } = await imported({ z1: files });
    expect(text).toMatch(/^ (?:dataDir|work_dir) = "<unknown>"$/m);
    expect(report).toMatch(/^Which (?:dataDir|work_dir) does /m);
  });

  test("without a volume has one question about each directory", async () => {
    const { text, questions } = await imported({ z1: script("docker run zookeeper:3.4") });
    expect(text).not.toContain("log_dir");
    expect(questions.filter((question) => /^[^?]*dataDir/.test(question))).toHaveLength(1);
  });

  test("an unknown directory doesn't compile, and its answer isn't a change", async () => {
    const files = Object.entries({ ...system, ...compose("data:/data") }).map(
      ([path, text]) => [`z1${path}`, text] as const,
    );
    const folder = temporaryFolder(Object.fromEntries(files));
    await mesosc(["import", "z1", "-o", "c.mesos"], { folder });
    expect(await mesosc(["compile", "c.mesos"], { folder })).toMatchObject({ exitCode: 1 });
    const file = join(folder, "c.mesos");
    writeFileSync(file, readFileSync(file, "utf8").replace('= "<unknown>"', '= "/big/zk"'));
    const { results, exitCode } = await mesosc(["plan", "c.mesos"], { folder });
    expect(exitCode).toBe(0);
    expect(results).not.toMatch(/\/big\/zk|Not compared/);
  });
});

test("the host's Java is declared if it isn't the system's default", async () => {
  const host = { ...standalone, ...running(zooKeeper(), "zookeeper") };
  expect((await imported({ z1: { ...host, "/mesosc/java-version": "1.8.0_392\n" } })).text).toContain(
    "jvm { version = 8 }",
  );
  expect((await imported({ z1: { ...host, "/mesosc/java-version": "17.0.15\n" } })).text).not.toContain("jvm");
});

test("a start script that can't be followed raises no question about what it doesn't show", async () => {
  const script = `#!/bin/sh\nBASE=$(dirname $0)/..\nexec java -cp $BASE/lib/* ${zooKeeper().at(-2) ?? ""} $BASE/quorum.conf\n`;
  const { text, report } = await imported({
    z1: {
      ...unit("zookeeper", "ExecStart=/opt/acme/bin/run", "WorkingDirectory=/opt/acme", "Nice=5", "PAMName=zk"),
      ...running([...zooKeeper("/opt/acme/lib/*").slice(0, -1), "/opt/acme/quorum.conf"], "zookeeper"),
      "/mesosc/folders": "7 /opt/acme\n",
      "/mesosc/installations/7": "version 3.8.4\n",
      "/opt/acme/bin/run": script,
      "/opt/acme/quorum.conf": standalone[zooCfg] ?? "",
    },
  });
  expect(text).toContain('working_directory = "/opt/acme"');
  expect(text).toContain("Nice");
  expect(report).toBe(
    "/etc/systemd/system/zookeeper.service: mesosc doesn't import PAMName; use a drop-in for PAMName",
  );
});

test("a manually started daemon raises no question, and its passwords become secrets", async () => {
  const options = [
    "-Djavax.net.ssl.keyStorePassword=hunter2",
    "-Dcom.sun.management.jmxremote.password.file=/etc/jmx",
    "-Djava.security.auth.login.config=/srv/jaas.conf",
  ];
  const jaas = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="hunter3"; };\n';
  const { text, report, questions, files, deployed } = await imported({
    z1: { ...standalone, ...running(zooKeeper(classPath, ...options)), "/srv/jaas.conf": jaas },
  });
  expect(questions).toEqual([]);
  expect(text).toContain("password.file=/etc/jmx");
  expect(text + report + JSON.stringify(deployed)).not.toContain("hunter");
  expect(files.map(({ path }) => dirname(path))).toEqual(["secrets", "secrets"]);
});

test.each([
  ["is outside its service on a host with systemd", "", "process"],
  ["has no unit to be outside of on a host without systemd", "units systemd isn't running\n", undefined],
])("the process of a SysV script %s", async (_, gaps, kind) => {
  const { deployed } = await imported({
    z1: {
      ...standalone,
      ...running(zooKeeper()),
      "/etc/init.d/zookeeper": `#!/bin/sh\ncase $1 in\nstart) ${zkServer} & ;;\nesac\n`,
      "/etc/rc2.d/S01zookeeper": "",
      "/mesosc/gaps": gaps,
    },
  });
  expect(deployed?.nodes[0]?.services.map(({ predecessor }) => predecessor?.kind)).toEqual([kind]);
});
