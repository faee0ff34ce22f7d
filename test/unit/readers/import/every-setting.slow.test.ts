// Tests that import detects every setting of a start file, by adding one at a time to a service that imports cleanly.
import { describe, expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { printImport } from "../../../../src/surfaces/cli/commands/import/import-summary.ts";
import { plain } from "../../../../src/compiler/diagnostics/palette.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { targets } from "../../../helpers/init.ts";

type Files = Readonly<Record<string, string>>;

const zkServer = "/opt/zookeeper-3.8.4/bin/zkServer.sh start-foreground /etc/zookeeper/zoo.cfg";
const agent = "/usr/sbin/mesos-slave --master=zk://z1:2181/mesos --work_dir=/var/lib/mesos";

/** Returns the cluster file and import's report. */
async function importOf(own: Files): Promise<string> {
  const all = {
    "/etc/os-release": "ID=debian\nVERSION_ID=12\n",
    "/etc/zookeeper/zoo.cfg": "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\n",
    ...own,
  };
  const files = storeOf(Object.entries(all).map(([path, content]) => ({ kind: "file", path, content })));
  const imported = await importCluster([{ name: "z1", files }], { name: "c", targets });
  return imported.text + printImport(imported, undefined, plain);
}

const unit = (line: string, command = zkServer, name = "zookeeper"): Files => ({
  [`/etc/systemd/system/multi-user.target.wants/${name}.service`]: "",
  [`/etc/systemd/system/${name}.service`]: `[Service]\nExecStart=${command}\n${line}\n`,
});
const job = (line: string): Files => ({
  "/etc/os-release": "ID=ubuntu\nVERSION_ID=14.04\n",
  "/etc/init/zookeeper.conf": `start on runlevel [2345]\nexec ${zkServer}\n${line}\n`,
});
const script = (line: string): Files => ({
  ...unit("", "/opt/start.sh"),
  "/opt/start.sh": `#!/bin/bash\nset -e\n${line}\nexec ${zkServer}\n`,
});
const launcher = (words: string): Files => ({
  "/etc/rc2.d/S20zookeeper": "",
  "/etc/init.d/zookeeper": `#!/bin/sh\nstart-stop-daemon --start --chuid zk ${words} --exec ${zkServer.replace(" ", " -- ")}\n`,
});
const supervised = (line: string): Files => ({
  "/etc/supervisord.conf": `[program:zookeeper]\ncommand=${zkServer}\n${line}\n`,
});

/** For each format: settings that change the daemon's configuration or behavior, and settings that don't. */
const formats = [
  {
    format: "a unit",
    files: unit,
    noticed: `
      Nice=5 | UMask=0027 | OOMScoreAdjust=-500 | CPUAffinity=0-3 | LimitNPROC=4096 | PrivateTmp=yes | SettingOfNextYear=1
      StandardOutput=append:/var/log/zk.out | StandardError=file:/var/log/zk.err | SyslogIdentifier=zk | KillSignal=SIGUSR1
      SendSIGKILL=no | ExecStop=/usr/local/bin/deregister | ExecStopPost=/bin/rm -rf /srv/cache | ExecStartPost=/opt/announce
      After=srv.mount | Wants=consul.service | Requires=consul.service | BindsTo=srv.mount | ConditionPathExists=/srv
      Type=forking`,
    passing: `
      Description=ZooKeeper | Type=simple | StandardOutput=journal | KillSignal=SIGTERM | KillMode=mixed | MemoryMax=infinity
      ExecStop=/opt/zookeeper-3.8.4/bin/zkServer.sh stop | ExecStop=/bin/kill -s TERM $MAINPID | Wants=network-online.target
      After=network.target consul.service`,
  },
  {
    format: "an upstart job",
    files: job,
    noticed: `
      nice 5 | umask 027 | oom score -500 | limit memlock unlimited unlimited | limit nofile 4321 4321 | setgid disk | chroot /jail
      chdir /srv | kill signal USR1 | kill timeout 77 | cgroup cpu | apparmor load /etc/zk | stanza-of-nobody 1
      post-stop exec /usr/local/bin/deregister | pre-stop exec umount /srv | env ANSWER=42`,
    passing: `description "ZooKeeper" | respawn limit 10 5 | console log | kill signal TERM | post-stop exec sleep 5`,
  },
  {
    format: "a start script",
    files: script,
    noticed: `
      ulimit -l unlimited | ulimit -c 0 | ulimit -Hn 4321 | ulimit -S -n 4321 | umask 027 | sysctl -w vm.swappiness=1
      echo 1 > /proc/sys/vm/swappiness | echo 3 > /srv/zookeeper/myid | sed -i s/a/b/ /etc/zookeeper/zoo.cfg | hostname other
      exec >> /var/log/zk.out 2>&1 | tee /srv/zookeeper/myid | export ADDRESS=$(hostname -i) | /opt/prepare`,
    passing: `
      echo $$ > /var/run/zk.pid | echo starts > /dev/null | umask 022 | for name in a b; do echo $name; done
      names=(/opt/a /opt/b) | cat <<END⏎Usage: start⏎END`,
  },
  {
    format: "start-stop-daemon",
    files: launcher,
    noticed: "--nicelevel 5 | --umask 027 | --group disk | --iosched idle | --chdir /srv | --chuid zk:disk",
    passing: "--quiet --background | --make-pidfile --pidfile /run/zk.pid | --chuid zk:zk",
  },
  {
    format: "a supervisor program",
    files: supervised,
    noticed: `
      umask=027 | stopsignal=USR1 | stdout_logfile=/var/log/zk.out | autorestart=false | numprocs=2 | directory=/srv
      stopwaitsecs=77`,
    passing: "priority=1 | startsecs=5 | stopsignal=TERM | stdout_logfile=AUTO | redirect_stderr=true",
  },
];

const linesIn = (table: string): readonly string[] =>
  table
    .trim()
    .split(/ \| |\n\s*/)
    .map((line) => line.replaceAll("⏎", "\n"));

describe.each(formats)("$format", ({ files, noticed, passing }) => {
  test.each(linesIn(noticed))("%s is detected", async (line) => {
    expect(await importOf(files(line))).not.toBe(await importOf(files("")));
  });

  test.each(linesIn(passing))("%s makes no difference", async (line) => {
    expect(await importOf(files(line))).toBe(await importOf(files("")));
  });
});

const bigtop: Files = {
  "/etc/os-release": "ID=centos\nVERSION_ID=7\n",
  "/etc/zookeeper/conf/zoo.cfg": "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\n",
  "/usr/lib/zookeeper/zookeeper-3.4.6.jar": "",
  "/usr/bin/zookeeper-server":
    '#!/bin/bash\nexport JVMFLAGS=${JVMFLAGS:--Xmx3g}\n/usr/lib/zookeeper/bin/zkServer.sh "$@"\n',
};
const java = (words: string): Files =>
  unit("", `/usr/bin/java -Xmx1g ${words} -cp /opt/zookeeper-3.8.4/bin/../lib/* ${mainClass} /etc/zookeeper/zoo.cfg`);
const mainClass = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
const oldAgent = { ...unit("", agent, "mesos-slave"), "/mesosc/packages": "mesos 0.22.0-1.0\n" };
const marathon = "/opt/marathon-1.8.222/bin/marathon --master zk://z1:2181/mesos";

test.each<readonly [what: string, files: Files, output: string | RegExp]>([
  ["the line of a setting", unit("# PAMName=a\nPAMName=b"), "zookeeper.service:4: mesosc doesn't import PAMName"],
  [
    "the line of an unknown option",
    { ...unit(""), "/etc/zookeeper/zoo.cfg": "dataDir=/srv\nclientPort=2181\nmaxClients=1\n" },
    "zoo.cfg:3: ZooKeeper 3.8.4 has no option maxClients",
  ],
  ["the line of a command", script("mount /srv"), "/opt/start.sh:3: mesosc starts ZooKeeper without `mount /srv`"],
  ["no password in a command", unit("ExecStartPost=/opt/announce -p hunter2"), "ExecStartPost=/opt/announce -p …;"],
  ["no password that is attached to a flag", unit("ExecStartPost=/opt/announce -pHunter2"), "/opt/announce -p…;"],
  ["no password of mysql", unit("ExecStartPost=/usr/bin/mysql -uroot -phunter"), "/usr/bin/mysql -uroot -p…;"],
  ["a KillMode that stops an agent's tasks", unit("KillMode=mixed", agent, "mesos-slave"), "KillMode=mixed"],
  [
    "a drop-in of a service that is renamed",
    { ...unit("", zkServer, "zk"), "/etc/systemd/system/zk.service.d/a.conf": "[Service]\nMemoryMax=1G\n" },
    "a.conf:2: mesosc doesn't import MemoryMax; move this to a drop-in for zookeeper.service",
  ],
  [
    "a script that a script starts",
    {
      ...bigtop,
      "/etc/rc3.d/S80zookeeper-server": "",
      "/etc/init.d/zookeeper-server": 'su -s /bin/bash zookeeper -c "/usr/bin/zookeeper-server start"\n',
    },
    /zookeeper = 3\.4\.6[^]*packaging = bigtop[^]*heap = 3GB/,
  ],
  ["the package whose executable is installed", bigtop, "packaging = bigtop"],
  [
    "an unknown installation directory",
    {
      "/etc/os-release": "ID=centos\nVERSION_ID=7\n",
      "/etc/zookeeper/conf/zoo.cfg": "dataDir=/srv\nclientPort=2181\n",
    },
    "How is ZooKeeper installed on z1?",
  ],
  [
    "a heap size that was edited into Kafka's script",
    {
      ...unit("", "/opt/kafka/bin/zookeeper-server-start.sh /etc/zookeeper/zoo.cfg"),
      "/opt/kafka/bin/zookeeper-server-start.sh":
        '#!/bin/bash\nexport KAFKA_HEAP_OPTS="-Xmx3G"\nexec kafka-run-class.sh\n',
    },
    "heap = 3GB",
  ],
  [
    "only the daemon that a shared wrapper starts",
    {
      ...unit("", "/usr/bin/mesos-init-wrapper master", "mesos-master"),
      "/usr/bin/mesos-init-wrapper":
        "#!/bin/bash\nslave() { /usr/sbin/mesos-slave; }\nmaster() { /usr/sbin/mesos-master; }\n",
    },
    "read 1 node: Mesos master on 1\n",
  ],
  [
    "options in an array",
    {
      ...unit("", "/opt/a.sh"),
      "/opt/a.sh": `#!/bin/bash\na=(--port=5055)\na+=(--gc_delay=2days)\n${agent} "\${a[@]}"\n`,
    },
    /port += 5055[^]*gc_delay/,
  ],
  ["a property of the log library", java("-Dlog4j2.formatMsgNoLookups=true"), "formatMsgNoLookups"],
  ["a custom library path", java("-Djava.library.path=/opt/native"), "/opt/native"],
  ["remote JMX", java("-Dcom.sun.management.jmxremote.local.only=false"), "JMXLOCALONLY = unset"],
  [
    "a log configuration as a short URL",
    { ...java("-Dlog4j.configuration=file:/etc/own.properties"), "/etc/own.properties": "log4j.rootLogger=WARN\n" },
    /log4j.configuration = file\(/,
  ],
  [
    "a log configuration in the tarball",
    { ...unit(""), "/opt/zookeeper-3.8.4/conf/logback.xml": "<configuration/>\n" },
    "/opt/zookeeper-3.8.4/conf/logback.xml: mesosc generates its own copy of this file",
  ],
  [
    "a custom libmesos",
    unit("Environment=MESOS_NATIVE_JAVA_LIBRARY=/build/libmesos.so", marathon, "marathon"),
    'MESOS_NATIVE_JAVA_LIBRARY = "/build/libmesos.so"',
  ],
  [
    "the prefix from the class path in a generated start script",
    {
      ...unit("", "/etc/chronos/start", "chronos"),
      "/etc/chronos/start": `#!/bin/sh\nexec java -cp /srv/own/chronos.jar org.apache.mesos.chronos.scheduler.Main --master zk://z1:2181/mesos\n`,
    },
    /prefix += "\/srv\/own"/,
  ],
  [
    "the heap of a unit, which Kafka's script doesn't replace",
    {
      ...unit("Environment=KAFKA_HEAP_OPTS=-Xmx4g", "/opt/kafka/bin/zookeeper-server-start.sh /etc/zookeeper/zoo.cfg"),
      "/opt/kafka/bin/zookeeper-server-start.sh": `#!/bin/bash\nexport KAFKA_HEAP_OPTS=-Xmx512M\nexec kafka-run-class.sh ${mainClass} "$@"\n`,
    },
    "heap = 4GB",
  ],
  [
    "a value for which a script has a default",
    {
      ...script('if [ "x$JVMFLAGS" = "x" ]; then\n  export JVMFLAGS=-Xmx1g\nfi'),
      ...unit("Environment=JVMFLAGS=-Xmx4g", "/opt/start.sh"),
    },
    "heap = 4GB",
  ],
  [
    "a file beside a script",
    { ...script(". $(dirname $0)/own"), "/opt/own": "export JVMFLAGS=-Xmx4g\n" },
    "heap = 4GB",
  ],
  [
    "an environment file that the service doesn't reference",
    { ...unit("", agent, "mesos-slave"), "/etc/default/mesos-slave": "MESOS_PORT=5055\n" },
    "/etc/default/mesos-slave: no service reads it",
  ],
  [
    "a variable that the command overrides",
    unit("Environment=MESOS_WORK_DIR=/srv", agent, "mesos-slave"),
    "MESOS_WORK_DIR has no effect, because --work_dir on the command line overrides it",
  ],
  [
    "an unknown image beside a known one",
    {
      "/compose.yaml": "services:\n  zk: { image: own/zookeeper }\n  m: { image: 'mesosphere/mesos-master:0.28.2' }\n",
    },
    "import doesn't recognize how the image own/zookeeper starts ZooKeeper",
  ],
  ["all lines of a setting", unit("ConditionPathExists=/a\nConditionPathExists=/b"), "zookeeper.service:3,4: "],
  ["the user of a framework's tasks", unit("User=web", marathon, "marathon"), /mesos_user += web/],
  ["that an old agent looks up its own name", oldAgent, "hostname = unset"],
  [
    "the name that a server is listed under",
    {
      ...unit(""),
      "/etc/zookeeper/zoo.cfg": "dataDir=/srv\nclientPort=2181\nserver.1=first:2888:3888\n",
      "/srv/myid": "1\n",
      "/etc/hosts": "10.0.0.1 first\n",
    },
    'at "first"',
  ],
])("import reports %s", async (_, files, output) => {
  // The alignment depends on the other settings.
  expect((await importOf(files)).replaceAll(/ +=/g, " =")).toMatch(output);
});

test("local-only JMX stays enabled", async () => {
  const output = await importOf(java("-Dcom.sun.management.jmxremote.local.only=true"));
  expect(output).toContain("JMXDISABLE = unset");
  expect(output).not.toMatch(/JMXLOCALONLY|jmxremote/);
  expect(output).toMatch(/zookeeper +identical/);
});

test("a URL with a password has the servers of the ensemble", async () => {
  const output = await importOf({
    ...unit(""),
    ...unit("", "/usr/sbin/mesos-master --zk=zk://a:b@first:2181/mesos --quorum=1 --work_dir=/srv/m", "mesos-master"),
    "/etc/zookeeper/zoo.cfg": "dataDir=/srv\nclientPort=2181\nserver.1=first:2888:3888\n",
    "/srv/myid": "1\n",
    "/etc/hosts": "10.0.0.1 first\n",
  });
  expect(output).toMatch(/zk += "a:\$\{zk_password\}@main\/mesos"/);
  expect(output).not.toMatch(/zk-mismatch|a secret →/);
});

test("a variable that is used only to build another one isn't imported", async () => {
  const output = await importOf({
    ...unit("", "/opt/zookeeper-3.8.4/bin/zkServer.sh start-foreground"),
    "/opt/zookeeper-3.8.4/conf/zoo.cfg": "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\n",
    "/opt/zookeeper-3.8.4/conf/zookeeper-env.sh": 'HEAP=700m\nSERVER_JVMFLAGS="-Xmx$HEAP"\n',
  });
  expect(output).toContain("heap = 700MB");
  expect(output).not.toContain("HEAP");
});
