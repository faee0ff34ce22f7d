// Tests that all of a daemon's configuration is either in the cluster file or reported with a reason.
import { expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { targets } from "../../../helpers/init.ts";

const system = { "/etc/os-release": 'ID=debian\nVERSION_ID="12"\n' };
const zooKeeper = ["java", "-Xmx300m", "-cp", "/opt/zookeeper/bin/../lib/zookeeper-3.8.4.jar"];
const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
const configuration = "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\n";
const master = ["/usr/sbin/mesos-master", "--zk=zk://z1:2181/mesos", "--quorum=1", "--work_dir=/var/lib/mesos"];
const agent = ["/usr/sbin/mesos-slave", "--master=zk://z1:2181/mesos", "--work_dir=/var/lib/mesos"];
const marathon = [
  "java",
  "-cp",
  "/opt/marathon/lib/mesosphere.marathon.marathon-1.8.222.jar",
  "mesosphere.marathon.Main",
];

type Files = Readonly<Record<string, string>>;

/** A running daemon, as the collector stores it. */
function running(words: readonly string[], variables: readonly string[] = [], service?: string): Files {
  return {
    ...system,
    "/mesosc/processes/7": words.map((word) => `${word}\0`).join(""),
    "/mesosc/environments/7": ["PATH=/bin", ...variables].map((variable) => `${variable}\0`).join(""),
    "/mesosc/services": service === undefined ? "" : `7 ${service}\n`,
    "/etc/zookeeper/zoo.cfg": configuration,
  };
}

const unit = (lines: string): Files => ({
  ...system,
  "/etc/systemd/system/multi-user.target.wants/own.service": "",
  "/etc/systemd/system/own.service": `[Service]\n${lines}`,
  "/etc/zookeeper/zoo.cfg": configuration,
});
const zkServer = "/opt/zookeeper/bin/zkServer.sh start-foreground /etc/zookeeper/zoo.cfg";

/** Each case adds one item to a standard setup. Without an explicit expectation, the output must mention `probe`. */
const cases: readonly (readonly [what: string, files: Files, output?: string | RegExp])[] = [
  ["a JVM option", running([...zooKeeper, "-XX:probe=1", main, "/etc/zookeeper/zoo.cfg"])],
  ["a property", running([...zooKeeper, "-Dprobe=1", main, "/etc/zookeeper/zoo.cfg"])],
  ["a Java agent", running([...zooKeeper, "-javaagent:/opt/probe.jar", main, "/etc/zookeeper/zoo.cfg"])],
  [
    "a property that is an option",
    running([
      ...zooKeeper,
      "-Dzookeeper.DigestAuthenticationProvider.superDigest=probe",
      main,
      "/etc/zookeeper/zoo.cfg",
    ]),
  ],
  [
    "a custom Java installation",
    running(["/opt/probe/bin/java", ...zooKeeper.slice(1), main, "/etc/zookeeper/zoo.cfg"]),
  ],
  ["a word after the configuration", running([...zooKeeper, main, "/etc/zookeeper/zoo.cfg", "probe"])],
  ["a variable of a service", running([...zooKeeper, main, "/etc/zookeeper/zoo.cfg"], ["PROBE=1"], "zookeeper")],
  ["a variable of a shell", running([...zooKeeper, main, "/etc/zookeeper/zoo.cfg"], ["PROBE=1"])],
  [
    "an unknown key",
    { ...running([...zooKeeper, main, "/etc/zookeeper/zoo.cfg"]), "/etc/zookeeper/zoo.cfg": `${configuration}probe=1` },
  ],
  [
    "a key in an included file",
    {
      ...running([...zooKeeper, main, "/etc/zookeeper/zoo.cfg"]),
      "/etc/zookeeper/zoo.cfg": `${configuration}dynamicConfigFile=/etc/zookeeper/dynamic`,
      "/etc/zookeeper/dynamic": "server.1=probe:2888:3888",
    },
  ],
  ["a missing file", { ...running([...zooKeeper, main, "/etc/zookeeper/probe.cfg"]) }],
  ["an option of a master", running([...master, "--cluster=probe"])],
  ["a master in a custom directory", running(["/opt/probe/bin/mesos-master", ...master.slice(1)])],
  ["an unknown option of a master", running([...master, "--probe=1"])],
  ["an option of a master without --", running([...master, "probe"])],
  ["an option in a variable", running(master, ["MESOS_CLUSTER=probe"])],
  ["an unknown option in a variable", running(master, ["MESOS_PROBE=1"])],
  ["a variable of a library", running(master, ["LIBPROCESS_PROBE=1"])],
  ["attributes of an agent", running([...agent, "--attributes=rack:probe"])],
  ["a disabled agent flag", running([...agent, "--no-probe"])],
  ["an option of Marathon", running([...marathon, "--master", "zk://z1:2181/mesos", "--framework_name", "probe"])],
  ["an unknown option of Marathon", running([...marathon, "--master", "zk://z1:2181/mesos", "--probe"])],
  [
    "a file that was changed after startup",
    {
      ...running(master, [], "mesos-master"),
      "/etc/systemd/system/multi-user.target.wants/mesos-master.service": "",
      "/etc/mesos-master/probe": "1",
    },
  ],
  [
    "a file that was deleted after startup",
    {
      ...running([...master, "--cluster=probe"], [], "mesos-master"),
      "/etc/systemd/system/multi-user.target.wants/mesos-master.service": "",
    },
  ],
  ["a variable in a unit", unit(`Environment=PROBE=1\nExecStart=${zkServer}`)],
  ["a limit in a unit", unit(`MemoryMax=1G\nExecStart=${zkServer}`)],
  ["a word in a unit", unit(`ExecStart=${zkServer} probe`)],
  ["a command before the daemon", unit(`ExecStart=/usr/bin/probe ${zkServer}`)],
  ["a guard before the start", unit(`ExecStartPre=/usr/bin/test -d /srv/disk\nExecStart=${zkServer}`), "ExecStartPre"],
  ["an infinite limit", unit(`LimitMEMLOCK=infinity\nExecStart=${zkServer}`), "LimitMEMLOCK"],
  [
    "a required mount other than that of the data",
    unit(`[Unit]\nRequiresMountsFor=/srv /mnt/keys\n[Service]\nExecStart=${zkServer}`),
    "RequiresMountsFor=/srv /mnt/keys",
  ],
  ["another group", unit(`User=zk\nGroup=disk\nExecStart=${zkServer}`), "Group"],
  [
    "a daemon outside the package's location",
    unit(
      "ExecStart=/opt/confluent-7.2.1/bin/zookeeper-server-start /opt/confluent-7.2.1/etc/kafka/zookeeper.properties",
    ),
    "/opt/confluent-7.2.1/bin/zookeeper-server-start",
  ],
  [
    "what a start script exports",
    {
      ...unit("ExecStart=/opt/start.sh"),
      "/opt/start.sh": `#!/bin/sh\nexport JVMFLAGS=-Xmx777m\nulimit -n 4321\nexec ${zkServer}\n`,
    },
    /777MB[^]*4321|4321[^]*777MB/,
  ],
  [
    "a service in a custom supervisord file",
    {
      ...unit("ExecStart=/usr/bin/supervisord -n -c /opt/own.conf"),
      "/opt/own.conf": "[include]\nfiles = parts/*.ini\n",
      "/opt/parts/zk.ini": `[program:zk]\ncommand=${zkServer}\n`,
    },
    "ensemble main on z1",
  ],
  [
    "a service in a custom Compose file",
    {
      ...unit("ExecStart=/usr/bin/docker compose --file /data/own.yml up"),
      "/data/own.yml": "services:\n  zk:\n    image: zookeeper:3.8\n    environment: { ZOO_TICK_TIME: 4321 }\n",
    },
    "4321",
  ],
  [
    "the prefix of a daemon whose configuration is elsewhere",
    {
      ...running(["java", "-cp", "/opt/zk/bin/../lib/zookeeper-3.8.4.jar", main, "/srv/own/conf/zoo.cfg"]),
      "/srv/own/conf/zoo.cfg": configuration,
    },
    /prefix += "\/opt\/zk"/,
  ],
  [
    "files in the working directory",
    {
      ...unit(`WorkingDirectory=/opt/own\nExecStart=/usr/bin/java -cp zookeeper-3.4.12.jar:conf ${main} own.cfg`),
      "/opt/own/own.cfg": `${configuration}maxClientCnxns=4321\n`,
    },
    /zookeeper = 3\.4\.12[^]*maxClientCnxns = 4321[^]*"\/opt\/own\/zookeeper-3\.4\.12\.jar", "\/opt\/own\/conf"/,
  ],
  [
    "the heap of a daemon without a start script",
    unit(`ExecStart=/usr/bin/java -cp /opt/zookeeper/lib/zookeeper-3.8.4.jar ${main} /etc/zookeeper/zoo.cfg`),
    /^(?![^]*heap)[^]*packaging += custom/,
  ],
  [
    "what runit's chpst sets",
    {
      ...system,
      "/etc/service/zk/run": `#!/bin/sh\nexec chpst -uprobe -o 65536 ${zkServer}\n`,
      "/etc/zookeeper/zoo.cfg": configuration,
    },
    /user += probe[^]*open_files = 65536/,
  ],
  [
    "supervisor's global and per-program settings",
    {
      ...system,
      "/etc/supervisord.conf": `[supervisord]\nminfds=65535\n[program:zk]\ncommand=${zkServer}\numask=027\n`,
      "/etc/zookeeper/zoo.cfg": configuration,
    },
    /open_files = 65535[^]*doesn't import umask/,
  ],
  [
    "Confluent's start script in the background",
    {
      ...unit("ExecStart=/usr/bin/zookeeper-server-start -daemon /etc/kafka/zookeeper.properties"),
      "/etc/kafka/zookeeper.properties": configuration,
    },
    "packaging = confluent",
  ],
  [
    "an unrecognized image",
    unit("ExecStart=/usr/bin/docker run -e MESOS_MASTER=zk://z1:2181/mesos probe/mesos-slave:1.1.0"),
    "Which settings does the image probe/mesos-slave:1.1.0 pass to Mesos agent",
  ],
  [
    "an image's own settings",
    unit("ExecStart=/usr/bin/docker run --net=host -e MESOS_ZK=zk://z1:2181/mesos mesosphere/mesos-master:0.28.2"),
    "registry = in_memory",
  ],
  [
    "the name of an agent whose version lacks hostname_lookup",
    running(["/opt/mesos-0.20.0/sbin/mesos-slave", ...agent.slice(1)]),
    "hostname = unset",
  ],
  [
    "a framework whose version must be compatible with the masters",
    {
      ...system,
      "/compose.yaml":
        "services:\n  m: { image: 'mesosphere/mesos-master:0.28.2', network_mode: host, command: '--zk=zk://z1:2181/mesos --quorum=1' }\n  f: { image: mesosphere/marathon, network_mode: host, command: '--master zk://z1:2181/mesos' }\n",
    },
    /marathon = 1\.1\.\d/,
  ],
  [
    "the version in the name of a library",
    {
      ...unit("ExecStart=/opt/kafka/bin/zookeeper-server-start.sh /opt/kafka/config/zookeeper.properties"),
      "/opt/kafka/config/zookeeper.properties": configuration,
      "/opt/kafka/libs/zookeeper-3.5.9.jar": "",
    },
    "zookeeper = 3.5.9",
  ],
  ["a boolean spelling that only Mesos accepts", running([...master, "--authenticate=1"]), /authenticate\w* += true/],
  [
    "a public host name, which isn't used as the address",
    running([...master, "--hostname=m1.public.example.com"]),
    /^node z1$/m,
  ],
  ["an invalid value", running([...master, "--strict=maybe"]), "strict"],
  [
    "the side effects of a start script",
    {
      ...unit("ExecStart=/opt/start.sh"),
      "/opt/start.sh": `#!/bin/sh\nlog() { echo "$@"; }\nlog starts\nrm -rf /srv/old\nexec > >(exec logger -t zk)\nexec ${zkServer}\n`,
    },
    "without `rm -rf /srv/old`, `logger -t …`",
  ],
  ...["rm -rf /data/blocks", "find /srv -delete", "xargs rm"].map((command): [string, Files, string] => [
    `a start script with \`${command}\``,
    { ...unit("ExecStart=/opt/start.sh"), "/opt/start.sh": `#!/bin/sh\n${command}\nexec ${zkServer}\n` },
    `without \`${command.split(" ")[0]}`,
  ]),
  [
    "the pre-start script of an upstart job",
    {
      ...system,
      "/etc/os-release": "ID=ubuntu\nVERSION_ID=14.04\n",
      "/etc/init/own.conf": `start on runlevel [2345]\npre-start script\n  mount /srv/disk\nend script\nexec ${zkServer}\n`,
      "/etc/zookeeper/zoo.cfg": configuration,
    },
    "without `mount /srv/disk`",
  ],
  [
    "a log level in a variable of the unit",
    unit(`Environment=ZOO_LOG4J_PROP=WARN,ROLLINGFILE ZOO_LOG_DIR=/srv/log\nExecStart=${zkServer}`),
    /log_dir += "\/srv\/log"[^]*logging_level = WARN|logging_level = WARN[^]*log_dir += "\/srv\/log"/,
  ],
  [
    "a log level in the command",
    running([
      ...zooKeeper,
      "-Dzookeeper.root.logger=WARN,ROLLINGFILE",
      "-Dzookeeper.log.dir=/srv/log",
      main,
      "/etc/zookeeper/zoo.cfg",
    ]),
    /logging_level = WARN[^]*log_dir += "\/srv\/log"/,
  ],
  ["the user of runuser", unit(`ExecStart=/sbin/runuser -s /bin/bash probe -c "${zkServer}"`), /^ *user += probe$/m],
  ["a timeout with the short name", unit(`TimeoutSec=321\nExecStart=${zkServer}`), "stop_timeout = 321s"],
  ["an unsupported restart policy", unit(`Restart=on-abnormal\nExecStart=${zkServer}`), "Restart=on-abnormal"],
  ["attributes on several lines", running([...agent, "--attributes=rack:r1\ndisk:ssd"]), /rack = r1 +disk = ssd/],
  [
    "a whitelist in a file",
    { ...running([...master, "--whitelist=file:///etc/mesos/white"]), "/etc/mesos/white": "10.0.0.9\n" },
    "whitelist = [10.0.0.9]",
  ],
  [
    "host sockets and files in a container",
    unit(
      "ExecStart=/usr/bin/docker run -v /run/weave.sock:/var/run/docker.sock -v /srv/own:/own -e MESOS_MASTER=zk://z1:2181/mesos mesosphere/mesos-slave:0.28.1 --hooks=x --modules=file:///own/modules.json",
    ),
    /modules += "file:\/\/\/srv\/own\/modules.json"[^]*docker_socket += "\/run\/weave.sock"/,
  ],
  [
    "a port that only containers reach",
    { ...system, "/compose.yaml": "services:\n  zk: { image: 'zookeeper:3.8' }\n" },
    "port 2181 of ZooKeeper is reachable only from other containers",
  ],
  [
    "state that is lost with its container",
    unit("ExecStart=/usr/bin/docker run -e MESOS_MASTER=zk://z1:2181/mesos mesosphere/mesos-slave:0.28.1"),
    "keep the data of work_dir on z1? The directory isn't mounted from the host",
  ],
  [
    "version 1 of the Compose format, with a custom image",
    {
      ...system,
      "/home/probe/mesos/docker-compose.yml":
        "agent:\n  build: .\n  net: host\n  environment: [MESOS_MASTER=zk://z1:2181/mesos]\n",
      "/home/probe/mesos/Dockerfile": "FROM mesosphere/mesos-slave:0.28.1\nENV MESOS_PORT=5055\n",
    },
    /port += 5055[^]*without build=/,
  ],
  [
    "a container's extra hosts",
    {
      ...system,
      "/compose.yaml":
        "services:\n  zk:\n    image: zookeeper:3.8\n    environment: { ZOO_MY_ID: 1, ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181' }\n    extra_hosts: ['zk1:10.1.1.1', 'zk2:10.1.1.2']\n",
    },
    "node zk2 at 10.1.1.2",
  ],
  [
    "a service that starts the daemon with a missing script",
    running([...master, "--cluster=probe"], [], "own-start"),
    "service own-start: replaced by the generated service mesos-master; the first rollout stops and disables it",
  ],
  [
    "a world-readable log configuration",
    {
      ...unit(`Environment=SERVER_JVMFLAGS=-Dlogback.configurationFile=/etc/lb.xml\nExecStart=${zkServer}`),
      "/etc/lb.xml": "<configuration/>\n",
    },
    /configurationFile += file\("files\/main-logback.configurationFile"\)[^]*<configuration\/>/,
  ],
  ["the PATH of a unit", unit(`Environment=PATH=/opt/probe/bin:/bin\nExecStart=${master.join(" ")}`)],
  [
    "credentials in a file:// URL",
    { ...running([...agent, "--credential=file:///etc/cred"]), "/etc/cred": "a probe\n" },
    /credential += secret\("/,
  ],
  ["a disabled flag", running([...agent, "--no-hostname_lookup"]), "hostname_lookup = false"],
  ["several ranges of ports", running([...agent, "--resources=ports:[1-2];ports:[5-6]"]), "ports = [1..2, 5..6]"],
  [
    "a service with a custom name",
    {
      ...system,
      "/etc/systemd/system/multi-user.target.wants/zookeeper-probe.service": "",
      "/etc/systemd/system/zookeeper-probe.service": `[Service]\nExecStart=${zkServer}`,
      "/etc/zookeeper/zoo.cfg": configuration,
    },
    "service zookeeper-probe: replaced by the generated service zookeeper; the first rollout stops and disables it",
  ],
  [
    "a file that the generated container doesn't mount",
    {
      ...system,
      "/compose.yaml":
        "services:\n  zk:\n    image: bitnami/zookeeper:3.9.2\n    environment: { ZOO_TLS_CLIENT_ENABLE: 'true', ZOO_TLS_CLIENT_KEYSTORE_FILE: /keys/probe.jks }\n    volumes: ['/srv/probe.jks:/keys/probe.jks']\n",
    },
    "/srv/probe.jks, which the new ZooKeeper container doesn't mount",
  ],
  [
    "a duplicate key",
    { ...unit(`ExecStart=${zkServer}`), "/etc/zookeeper/zoo.cfg": `${configuration}dataDir=/srv/probe\n` },
    "duplicate dataDir",
  ],
  [
    "a configuration in the working directory",
    {
      ...unit("WorkingDirectory=/srv/zk\nExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground conf/own.cfg"),
      "/srv/zk/conf/own.cfg": `${configuration}maxClientCnxns=4321\n`,
    },
    "maxClientCnxns = 4321",
  ],
  ["a file beside the configuration", { ...unit(`ExecStart=${zkServer}`), "/etc/zookeeper/probe": "x" }],
];

const named = cases.map(([what, files, expected = /probe|MemoryMax/i]) => ({ what, files, expected }));

test.each(named)("$what", async ({ files, expected }) => {
  const store = storeOf(Object.entries(files).map(([path, content]) => ({ kind: "file", path, content })));
  const {
    text,
    questions,
    skipped,
    files: beside,
  } = await importCluster([{ name: "z1", files: store }], {
    name: "c",
    targets,
  });
  const output = [text, ...questions, ...skipped.map(({ path, reason }) => `${path}: ${reason}`)];
  const hidden = beside.map(({ content }) => reveal(content));
  // The alignment depends on the other settings.
  expect([...output, ...hidden].join("\n").replaceAll(/ +=/g, " =")).toMatch(expected);
});

test("the Java of a running Marathon becomes `home`, without the options that mesosc adds", async () => {
  const words = ["/opt/jdk-17/bin/java", ...marathon.slice(1), "--master", "zk://z1:2181/mesos"];
  const files = running(words, ["JDK_JAVA_OPTIONS=--add-opens=java.base/java.lang=ALL-UNNAMED"]);
  const stored = Object.entries(files).map(
    ([path, content]) => ({ kind: "file", path, content, mode: 0o644 }) as const,
  );
  const { text } = await importCluster([{ name: "z1", files: storeOf(stored) }], { name: "c", targets });
  expect(text).toMatch(/home += "\/opt\/jdk-17"/);
  expect(text).not.toContain("environment");
});
