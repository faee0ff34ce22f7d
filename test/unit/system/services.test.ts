// A daemon runs as the same service under every init system. `fixtures/golden/services` has whole files.
import { describe, expect, test } from "vitest";
import { generate } from "../../../src/compiler/generate/generate.ts";
import type { NodeTree, Service } from "../../../src/compiler/generate/tree.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { aService, definition } from "../../helpers/init.ts";
import { treeText } from "../../helpers/golden-case.ts";

interface Daemon {
  readonly name: string;
  readonly versions: string;
  readonly roles: readonly string[];
  /** The node to inspect. */
  readonly node: "m1" | "x";
  /** In start order. */
  readonly services: readonly Service[];
  /** Services that a package installs, and that must not run on this node. */
  readonly disabled: readonly string[];
  /** The daemon's own files, which are the same under every init system. */
  readonly files: readonly string[];
}

const zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";

const defaults = aService({ restart: "always", restartDelaySeconds: 20, stopTimeoutSeconds: 30, openFiles: 16384 });

const zookeeper: Service = {
  ...defaults,
  name: "zookeeper",
  description: "ZooKeeper",
  role: "ensemble main",
  command: ["/opt/zookeeper-3.4.6/bin/zkServer.sh", "start-foreground", "/etc/zookeeper/conf/zoo.cfg"],
  environment: [
    { name: "ZOOCFGDIR", value: "/etc/zookeeper/conf" },
    { name: "ZOO_LOG_DIR", value: "/var/log/zookeeper" },
    { name: "JMXDISABLE", value: "true" },
    { name: "JMXLOCALONLY", value: "true" },
  ],
  user: "zookeeper",
  createsUser: true,
  directories: ["/var/lib/zookeeper", "/var/log/zookeeper"],
  logDirectories: ["/var/log/zookeeper"],
  stateDirectories: ["/var/lib/zookeeper/version-2"],
  successStatus: [143],
  switchedOff: [],
};

const zookeeperFiles = [
  "0644 root /etc/zookeeper/conf/log4j.properties",
  "0644 root /etc/zookeeper/conf/myid",
  "0644 root /etc/zookeeper/conf/zoo.cfg",
  "0644 root /etc/zookeeper/conf/zookeeper-env.sh",
  "link /var/lib/zookeeper/myid -> /etc/zookeeper/conf/myid",
];

const master: Service = {
  ...defaults,
  name: "mesos-master",
  description: "Mesos master",
  role: "masters",
  command: ["/usr/bin/mesos-init-wrapper", "master"],
  directories: ["/var/lib/mesos"],
  logDirectories: ["/var/log/mesos"],
  stateDirectories: ["/var/lib/mesos/replicated_log"],
  after: ["zookeeper"],
};

/** Executors outlive their agent, so only its own process is killed. */
const agent: Service = {
  ...defaults,
  name: "mesos-slave",
  description: "Mesos agent",
  role: "agents",
  command: ["/usr/bin/mesos-init-wrapper", "agent"],
  directories: ["/var/lib/mesos"],
  logDirectories: ["/var/log/mesos"],
  stateDirectories: ["/var/lib/mesos"],
  kill: "process",
};

const marathon: Service = {
  ...defaults,
  name: "marathon",
  description: "Marathon",
  role: "framework marathon",
  command: ["/usr/bin/marathon"],
  environment: [{ name: "LIBPROCESS_IP", value: "10.0.0.9" }],
  environmentFile: "/etc/default/marathon",
  restartDelaySeconds: 5,
  successStatus: [143],
  switchedOff: [],
};

const chronos: Service = {
  ...marathon,
  name: "chronos",
  description: "Chronos",
  role: "framework chronos",
  command: ["/usr/bin/chronos"],
  environmentFile: "/etc/default/chronos",
};

/** One file for each option, as the Mesos packages read them. */
const optionFiles = (name: string, ...options: readonly string[]): readonly string[] => [
  "0644 root /etc/default/mesos",
  `0644 root /etc/default/${name}`,
  ...options.map((option) => `0644 root /etc/${name}/${option}`),
  "0644 root /etc/mesos/zk",
];

const ensemble = "ensemble main on m[1..3] { packaging = tarball }";
const masters = "masters on m[1..3]";

const daemons: readonly Daemon[] = [
  {
    name: "ZooKeeper 3.4.6 (tarball)",
    versions: "zookeeper = 3.4.6",
    roles: ["ensemble main on m[1..3] { packaging = tarball }"],
    node: "m1",
    services: [zookeeper],
    disabled: [],
    files: zookeeperFiles,
  },
  {
    name: "ZooKeeper (debian)",
    versions: "",
    roles: ["ensemble main on m[1..3] { packaging = debian }"],
    node: "m1",
    services: [
      {
        ...zookeeper,
        command: ["/usr/share/zookeeper/bin/zkServer.sh", "start-foreground", "/etc/zookeeper/conf/zoo.cfg"],
        environment: [
          { name: "JMXDISABLE", value: "true" },
          { name: "JMXLOCALONLY", value: "true" },
        ],
        createsUser: undefined,
        user: "zookeeper",
      },
    ],
    disabled: [],
    files: zookeeperFiles.map((file) => file.replace("zookeeper-env.sh", "environment")),
  },
  {
    name: "Mesos master 1.4.1 (mesosphere)",
    versions: "zookeeper = 3.4.6  mesos = 1.4.1",
    roles: [ensemble, "masters on m[1..3] { packaging = mesosphere }"],
    node: "m1",
    services: [zookeeper, master],
    disabled: ["mesos-slave"],
    files: [...zookeeperFiles, ...optionFiles("mesos-master", "hostname", "ip", "quorum", "work_dir")],
  },
  {
    name: "Mesos master 1.11.0 (apache)",
    versions: "zookeeper = 3.4.6  mesos = 1.11.0",
    roles: [ensemble, "masters on m[1..3] { packaging = apache }"],
    node: "m1",
    services: [zookeeper, master],
    disabled: ["mesos-slave"],
    files: [...zookeeperFiles, ...optionFiles("mesos-master", "hostname", "ip", "quorum", "work_dir")],
  },
  {
    name: "Mesos master 1.11.0 (tarball)",
    versions: "zookeeper = 3.4.6  mesos = 1.11.0",
    roles: [ensemble, "masters on m[1..3] { packaging = tarball }"],
    node: "m1",
    services: [
      zookeeper,
      {
        ...master,
        command: [
          "/opt/mesos-1.11.0/sbin/mesos-master",
          "--hostname=10.0.0.1",
          "--ip=10.0.0.1",
          "--quorum=2",
          "--work_dir=/var/lib/mesos",
          `--zk=${zk}/mesos`,
          "--webui_dir=/opt/mesos-1.11.0/share/mesos/webui",
        ],
        environmentFile: "/etc/default/mesos-master",
      },
    ],
    disabled: [],
    files: [...zookeeperFiles, "0644 root /etc/default/mesos-master"],
  },
  {
    name: "Mesos agent 0.28.2 (mesosphere)",
    versions: "mesos = 0.28.2",
    roles: [ensemble, masters, "agents on x { packaging = mesosphere }"],
    node: "x",
    services: [{ ...agent, command: ["/usr/bin/mesos-init-wrapper", "slave"] }],
    disabled: ["mesos-master"],
    files: optionFiles("mesos-slave", "hostname", "ip", "work_dir"),
  },
  {
    name: "Mesos agent 1.11.0 (apache)",
    versions: "mesos = 1.11.0",
    roles: [ensemble, masters, "agents on x { packaging = apache }"],
    node: "x",
    services: [agent],
    disabled: ["mesos-master"],
    files: optionFiles("mesos-agent", "hostname", "ip", "work_dir"),
  },
  {
    name: "Mesos agent 1.11.0 (tarball)",
    versions: "mesos = 1.11.0",
    roles: [ensemble, masters, "agents on x { packaging = tarball }"],
    node: "x",
    services: [
      {
        ...agent,
        name: "mesos-agent",
        command: [
          "/opt/mesos-1.11.0/sbin/mesos-agent",
          "--hostname=10.0.0.9",
          "--ip=10.0.0.9",
          `--master=${zk}/mesos`,
          "--work_dir=/var/lib/mesos",
          "--launcher_dir=/opt/mesos-1.11.0/libexec/mesos",
        ],
        environmentFile: "/etc/default/mesos-agent",
      },
    ],
    disabled: [],
    files: ["0644 root /etc/default/mesos-agent"],
  },
  {
    name: "Marathon 1.4.13 (mesosphere)",
    versions: "marathon = 1.4.13",
    roles: [ensemble, masters, "framework marathon on x { packaging = mesosphere }"],
    node: "x",
    services: [marathon],
    disabled: ["mesos-master", "mesos-slave"],
    files: [
      "0644 root /etc/default/marathon",
      "0644 root /etc/marathon/conf/hostname",
      "0644 root /etc/marathon/conf/master",
      "0644 root /etc/marathon/conf/mesos_user",
      "0644 root /etc/marathon/conf/zk",
    ],
  },
  {
    name: "Marathon 1.4.13 (tarball)",
    versions: "marathon = 1.4.13",
    roles: [ensemble, masters, "framework marathon on x { packaging = tarball }"],
    node: "x",
    services: [
      {
        ...marathon,
        command: [
          "/opt/marathon-1.4.13/bin/start",
          ...["--hostname", "10.0.0.9", "--master", `${zk}/mesos`, "--mesos_user", "root", "--zk", `${zk}/marathon`],
        ],
        workingDirectory: "/opt/marathon-1.4.13",
      },
    ],
    disabled: [],
    files: ["0644 root /etc/default/marathon"],
  },
  {
    name: "Marathon 1.5.15 (mesosphere)",
    versions: "marathon = 1.5.15",
    roles: [ensemble, masters, "framework marathon on x { packaging = mesosphere }"],
    node: "x",
    services: [
      {
        ...marathon,
        command: ["/usr/share/marathon/bin/marathon"],
        user: "marathon",
        workingDirectory: "/usr/share/marathon",
      },
    ],
    disabled: ["mesos-master", "mesos-slave"],
    files: ["0644 root /etc/default/marathon"],
  },
  {
    name: "Marathon 1.11.24 (tarball)",
    versions: "marathon = 1.11.24",
    roles: [ensemble, masters, "framework marathon on x { packaging = tarball }"],
    node: "x",
    services: [
      { ...marathon, command: ["/opt/marathon-1.11.24/bin/marathon"], workingDirectory: "/opt/marathon-1.11.24" },
    ],
    disabled: [],
    files: ["0644 root /etc/default/marathon"],
  },
  {
    name: "Chronos 2.4.0 (mesosphere)",
    versions: "chronos = 2.4.0",
    roles: [ensemble, masters, 'framework chronos on x { packaging = mesosphere  zk_path = "/chronos" }'],
    node: "x",
    services: [chronos],
    disabled: ["mesos-master", "mesos-slave"],
    files: [
      "0644 root /etc/chronos/conf/hostname",
      "0644 root /etc/chronos/conf/http_port",
      "0644 root /etc/chronos/conf/user",
      "0644 root /etc/chronos/conf/zk_path",
      "0644 root /etc/default/chronos",
      "0644 root /etc/mesos/zk",
    ],
  },
  {
    name: "Chronos 3.0.2 (tarball)",
    versions: "chronos = 3.0.2",
    roles: [ensemble, masters, 'framework chronos on x { packaging = tarball  zk_path = "/chronos" }'],
    node: "x",
    services: [{ ...chronos, command: ["/etc/chronos/start"], environmentFile: undefined }],
    disabled: [],
    files: ["0755 root /etc/chronos/start"],
  },
];

/** Links that start services in order in run levels 2 to 5 and stop them in reverse order in the others. */
const runLevels = (folder: string, name: string, position: number): readonly string[] => [
  ...[2, 3, 4, 5].map((level) => `link ${folder}/rc${level}.d/S8${position}${name} -> ../init.d/${name}`),
  ...[0, 1, 6].map((level) => `link ${folder}/rc${level}.d/K1${9 - position}${name} -> ../init.d/${name}`),
];

const systemd = {
  init: "systemd",
  enabled: (name: string) => [
    `0644 root /etc/systemd/system/${name}.service`,
    `link /etc/systemd/system/multi-user.target.wants/${name}.service -> ../${name}.service`,
  ],
  disabled: (name: string) => [`link /etc/systemd/system/${name}.service -> /dev/null`],
};

/** The files that each init system has for a service, by operating system. */
const inits: Readonly<
  Record<
    string,
    {
      readonly init: string;
      readonly enabled: (name: string, position: number) => readonly string[];
      readonly disabled: (name: string) => readonly string[];
    }
  >
> = {
  debian12: systemd,
  centos7: systemd,
  "ubuntu14.04": {
    init: "upstart",
    enabled: (name) => [`0644 root /etc/init/${name}.conf`],
    disabled: (name) => [`0644 root /etc/init/${name}.override`],
  },
  rhel6: {
    init: "upstart",
    enabled: (name) => [`0644 root /etc/init/${name}.conf`],
    disabled: (name) => [`0644 root /etc/init/${name}.conf`],
  },
  debian7: {
    init: "sysv",
    enabled: (name, position) => [`0755 root /etc/init.d/${name}`, ...runLevels("/etc", name, position)],
    disabled: (name) => [`0755 root /etc/init.d/${name}`],
  },
  // Upstart also runs on this platform, and must not start these services.
  centos6: {
    init: "sysv",
    enabled: (name, position) => [
      `0755 root /etc/rc.d/init.d/${name}`,
      `0644 root /etc/init/${name}.conf`,
      ...runLevels("/etc/rc.d", name, position),
    ],
    disabled: (name) => [`0755 root /etc/rc.d/init.d/${name}`, `0644 root /etc/init/${name}.conf`],
  },
};

describe.each(Object.entries(inits))("on %s", (os, { init, enabled, disabled }) => {
  const hasDebianPackages = /^debian|^ubuntu/.test(os);
  const available = daemons.filter(({ name }) => hasDebianPackages || !name.endsWith("(debian)"));

  test.each(available)("$name", (daemon) => {
    const tree = treeOf(daemon, os, init);
    const alone = (service: Service): Service => ({ ...service, switchedOff: [] });
    expect(tree.services.map(alone)).toEqual(daemon.services.map(alone));
    const running = new Set(daemon.services.map(({ name }) => name));
    const switchedOff = tree.services.flatMap((service) => service.switchedOff.filter((name) => !running.has(name)));
    expect(new Set(switchedOff)).toEqual(new Set(daemon.disabled));

    const isGuarded = ({ stateDirectories, directories = [] }: (typeof daemon.services)[number]): boolean =>
      stateDirectories !== undefined || directories.length > 0;
    const files = [
      ...daemon.files,
      ...daemon.services.flatMap(({ name }, position) => enabled(name, position)),
      ...daemon.services.filter(isGuarded).map(({ name }) => `0644 root /etc/mesosc/${name}-guard.sh`),
      ...(daemon.services.some(isGuarded) ? ["0644 root /etc/mesosc/lib/start-guard.sh"] : []),
      ...(daemon.services.some(({ name }) => name === "zookeeper")
        ? ["0644 root /etc/mesosc/lib/zookeeper-java-agent.sh"]
        : []),
      ...(init === "systemd" ? [] : ["0644 root /etc/mesosc/lib/log.sh"]),
      ...daemon.services.flatMap(({ name, createsUser }) =>
        createsUser && init === "systemd" ? [`0644 root /etc/systemd/system/mesosc-${name}-user.service`] : [],
      ),
      ...(init === "sysv" ? ["0644 root /etc/mesosc/lib/sysv.sh"] : []),
      ...daemon.disabled.flatMap(disabled),
    ];
    expect(treeText(tree).trimEnd().split("\n").sort()).toEqual(files.sort());

    const contents = tree.files.map(({ content }) => reveal(content));
    daemon.services.forEach((service, position) => {
      expect(contents).toContain(definition(init, os, service, position));
    });
  });
});

function treeOf({ versions, roles, node }: Daemon, os: string, init: string): NodeTree {
  const text = `cluster c { os = ${os}  cgroups = v1  init = ${init}  versions { ${versions} } }
node m[1..3] at 10.0.0.[1..3]
node x at 10.0.0.9
${roles.join("\n")}
`;
  const { checked } = analysisOf(text);
  const tree = checked && [...generate(checked).nodes()].find((each) => each.node === node);
  if (tree === undefined) throw new Error(`does not compile:\n${text}`);
  return tree;
}
