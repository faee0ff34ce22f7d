// Service definitions for every init system and platform.
import { structuredPatch } from "diff";
import { describe, expect, it } from "vitest";
import type { Service } from "../../../../src/compiler/generate/tree.ts";
import { orderDigits } from "../../../../src/compiler/generate/service-view.ts";
import { expectGolden } from "../../../helpers/golden.ts";
import { aService, definition, initNamed, platformNamed, rendered, targets } from "../../../helpers/init.ts";

/** Runs as root, and its child processes survive a restart. */
const agent: Service = aService({
  name: "mesos-slave",
  description: "Mesos agent",
  command: ["/usr/bin/mesos-init-wrapper", "slave"],
  directories: ["/var/lib/mesos"],
  after: ["zookeeper"],
  kill: "process",
});

/** Uses every feature of a service, with values that need quoting. */
const fullService: Service = aService({
  name: "zookeeper",
  description: "ZooKeeper",
  command: ["/opt/zookeeper-3.4.6/bin/zkServer.sh", "start-foreground", "50% of $HOME", "it's\nend script"],
  environment: [{ name: "JVMFLAGS", value: '-Da="b c" %h $x' }],
  environmentFile: "/etc/default/zookeeper",
  user: "zookeeper",
  workingDirectory: "/var/lib/zookeeper/run",
  directories: ["/var/lib/zookeeper", "/var/lib/zookeeper/run"],
  restart: "on-failure",
  successStatus: [143],
  switchedOff: [],
});

describe.each([
  ["systemd", "debian12", "service"],
  ["upstart", "centos6", "conf"],
])("%s on %s", (init, platform, extension) => {
  it("runs an agent", () => {
    expectGolden(`init/${init}-${platform}/agent.${extension}`, definition(init, platform, agent, 1));
  });

  it("runs a service that uses every feature", () => {
    expectGolden(`init/${init}-${platform}/demanding.${extension}`, definition(init, platform, fullService));
  });
});

/** The removed (`-`) and added (`+`) lines, without indentation. */
function difference(before: string, after: string): readonly string[] {
  const { hunks } = structuredPatch("", "", before, after, "", "", { context: 0 });
  return hunks.flatMap(({ lines }) => lines.map((line) => line.charAt(0) + line.slice(1).trim()));
}

describe("an older systemd", () => {
  const service = aService({ user: "probe", directories: ["/data"], kill: "process" });
  const before230 = [
    "-StartLimitIntervalSec=0",
    "+StartLimitInterval=0",
    "-ExecStartPre=+/bin/sh /etc/mesosc/probe-guard.sh",
    "+PermissionsStartOnly=true",
    "+ExecStartPre=/bin/sh /etc/mesosc/probe-guard.sh",
  ];

  it.each([
    ["debian9", []],
    ["ubuntu16.04", before230],
    ["centos7", [...before230, "-TasksMax=infinity"]],
    ["debian8", [...before230, "-Delegate=yes", "-TasksMax=infinity"]],
  ])("gets only the directives that it supports on %s", (platform, lines) => {
    const newest = definition("systemd", "debian12", service);
    expect(difference(newest, definition("systemd", platform, service))).toEqual(lines);
  });

  it("has the start limit in [Service], and needs no extra permissions for root", () => {
    expect(definition("systemd", "debian8", agent)).toContain(
      "[Service]\nType=simple\nStartLimitInterval=0\nExecStartPre=/bin/sh /etc/mesosc/mesos-slave-guard.sh\nExecStart=",
    );
  });
});

it.each([agent, fullService])("a newer upstart starts $name by runlevel, and writes its log", (service) => {
  expect(difference(definition("upstart", "centos6", service), definition("upstart", "ubuntu14.04", service))).toEqual([
    "-# rc's own scripts start and stop the network.",
    "-start on stopped rc RUNLEVEL=[2345]",
    "-stop on starting rc RUNLEVEL=[!2345]",
    "+start on runlevel [2345]",
    "+stop on runlevel [!2345]",
    "+console log",
    `-/bin/sh /etc/mesosc/lib/log.sh /var/log/${service.name}.log`,
    `-exec >>/var/log/${service.name}.log 2>&1`,
    `-/bin/sh /etc/mesosc/lib/log.sh /var/log/${service.name}.log $$`,
    `-exec >>/var/log/${service.name}.log 2>&1`,
    `+/bin/sh /etc/mesosc/lib/log.sh /var/log/upstart/${service.name}.log $$`,
  ]);
});

// test/integration/compiler/services/sysv.test.ts runs the code that all scripts share.
describe("a SysV script", () => {
  const plain = definition("sysv", "debian7");

  it("has the names and limits of its service", () => {
    const lines = plain.split("\n").map((line) => line.trim());
    expect(lines.filter((line) => /probe|16384|\b[23]0\b/i.test(line))).toEqual([
      "# Provides:          probe",
      "# Short-Description: Probe of the tests",
      "# Description:       Probe of the tests",
      "name=probe",
      "executable=/usr/bin/probe",
      "restart_delay=20",
      "stop_timeout=30",
      "[ ! -e /etc/mesosc/probe.firewall-guard.sh ] || /bin/sh /etc/mesosc/probe.firewall-guard.sh",
      "ulimit -n 16384",
      "exec setsid /usr/bin/probe --port=80",
      `echo "mesosc: can't control probe: /etc/mesosc/lib/sysv.sh is missing or damaged." >&2`,
    ]);
  });

  const asUser = [
    "-exec setsid /usr/bin/probe --port=80",
    "+# Unlike su and runuser, chroot neither forks nor asks PAM, whose limits would take the place of ours.",
    `+exec setsid chroot --userspec=zk: --groups="$(id -G zk | tr ' ' ',')" / \\`,
  ];

  it.each<[Partial<Service>, readonly string[]]>([
    [
      { after: ["zookeeper"] },
      [
        "-# Required-Start:    $network $remote_fs $syslog",
        "-# Required-Stop:     $network $remote_fs $syslog",
        "+# Required-Start:    $network $remote_fs $syslog zookeeper",
        "+# Required-Stop:     $network $remote_fs $syslog zookeeper",
      ],
    ],
    [
      { command: ["/usr/bin/probe", "50% of $HOME", "it's\nend"] },
      ["-exec setsid /usr/bin/probe --port=80", "+exec setsid /usr/bin/probe '50% of $HOME' 'it'\\''s", "+end'"],
    ],
    [{ environment: [{ name: "A", value: '-Da="b c" %h $x' }] }, [`+export A='-Da="b c" %h $x'`]],
    [
      { environmentFile: "/etc/a" },
      [
        "-environment_file=",
        "+environment_file=/etc/a",
        "+set -a",
        "+# shellcheck source=/dev/null",
        "+. /etc/a",
        "+set +a",
      ],
    ],
    [
      { directories: ["/a", "/b"], workingDirectory: "/b" },
      ["+/bin/sh /etc/mesosc/probe-guard.sh || return", "+cd -- /b"],
    ],
    [{ user: "zk" }, [...asUser, "+/usr/bin/probe --port=80"]],
    [
      { user: "zk", directories: ["/a", "/b"], workingDirectory: "/b" },
      [
        "+/bin/sh /etc/mesosc/probe-guard.sh || return",
        ...asUser,
        '+/bin/sh -c "cd -- \\"\\$0\\" && exec \\"\\$@\\"" /b \\',
        "+/usr/bin/probe --port=80",
      ],
    ],
    [
      { restart: "on-failure", successStatus: [3] },
      ["-restart=always", "+restart=on-failure", '-success_status="0"', '+success_status="0 3"'],
    ],
    [{ kill: "process" }, ["-kill_mode=group", "+kill_mode=process"]],
  ])("reflects %j", (settings, lines) => {
    expect(difference(plain, definition("sysv", "debian7", aService(settings)))).toEqual(lines);
  });

  it("has a header for chkconfig on Red Hat", () => {
    expect(difference(plain, definition("sysv", "centos6", aService(), 1))).toEqual([
      "+#",
      "+# chkconfig: 2345 81 18",
      "+# description: Probe of the tests",
      "+# pidfile: /var/run/probe.pid",
      "-family=debian",
      "+family=redhat",
    ]);
  });
});

describe("a service that is not restarted", () => {
  const once = aService({ restart: "no" });

  it("has Restart=no in its systemd unit", () => {
    const unit = definition("systemd", "debian12", once);
    expect(unit).toContain("\nRestart=no\n");
    expect(unit).not.toContain("RestartSec");
  });

  it("has neither respawn nor a restart delay in its upstart job", () => {
    const job = definition("upstart", "centos6", once);
    expect(job).not.toContain("respawn");
    expect(job).not.toContain("post-stop");
  });

  it("has restart=no in its SysV script", () => {
    expect(definition("sysv", "debian7", once)).toContain("\nrestart=no\n");
  });
});

describe("an existing working directory", () => {
  it("is set as WorkingDirectory= in the systemd unit", () => {
    const unit = definition("systemd", "debian12", aService({ workingDirectory: "/opt/50% x" }));
    expect(unit).toContain("\nWorkingDirectory=/opt/50%% x\n");
    expect(unit).toContain("\nExecStart=/usr/bin/probe --port=80\n");
  });
});

describe("files of a flavor", () => {
  it.each([
    ["systemd", "unit", "/etc/systemd/system/mesos-slave.service", "/dev/null"],
    ["upstart", "0.6.5", "/etc/init/mesos-slave.conf", "upstart-0.6.5.conf"],
    ["upstart", "1", "/etc/init/mesos-slave.override", "upstart-1.override"],
    ["sysv", "debian", "/etc/init.d/mesos-slave", "sysv.sh"],
    ["sysv", "redhat", "/etc/rc.d/init.d/mesos-slave", "sysv.sh"],
  ])("disable a service: %s %s", (init, flavour, path, content) => {
    const [facts, ...others] = initNamed(init).flavours[flavour]?.switchedOff ?? [];
    expect(others.filter(({ when }) => when === undefined)).toEqual([]);
    expect(facts?.path.replace("{service}", "mesos-slave")).toBe(path);
    if (facts?.link !== undefined) expect(facts.link).toBe(content);
    else if (facts !== undefined) expectGolden(`init/switched-off/${content}`, rendered(init, "debian7", facts, agent));
  });

  it("start SysV services in order, and stop them in reverse order", () => {
    const { order, stopOrder } = orderDigits(1);
    const fill = (text: string): string =>
      text.replace("{service}", "a").replace("{order}", order).replace("{stopOrder}", stopOrder);
    const links = initNamed("sysv").flavours["redhat"]?.files.filter(({ link }) => link !== undefined) ?? [];
    expect(links.map(({ path, link }) => `${fill(path)} ${fill(link ?? "")}`)).toEqual([
      ...[2, 3, 4, 5].map((level) => `/etc/rc.d/rc${level}.d/S81a ../init.d/a`),
      ...[0, 1, 6].map((level) => `/etc/rc.d/rc${level}.d/K18a ../init.d/a`),
    ]);
  });
});

describe("platforms", () => {
  it.each([...targets.platforms.keys()])("%s refers to existing flavors, and has a default", (name) => {
    const { inits, defaultInit } = platformNamed(name);
    expect(Object.keys(inits)).toContain(defaultInit);
    for (const [init, flavour] of Object.entries(inits)) {
      expect(initNamed(init).flavours[flavour]).toBeDefined();
      expect(definition(init, name)).toContain("/usr/bin/probe");
    }
  });

  it.each([...targets.platforms.values()].filter(({ inits }) => "systemd" in inits).map(({ name }) => name))(
    "%s has the features of its systemd version",
    (name) => {
      const { systemd: release, ...known } = platformNamed(name).facts;
      // From systemd's NEWS: Delegate= 218, TasksMax= 227, StartLimitIntervalSec= in [Unit] 230, ExecStartPre=+ 231.
      const since = { delegate: 218, tasksMax: 227, startLimitInUnit: 230, rootPrefix: 231 };
      for (const [fact, first] of Object.entries(since))
        expect([fact, known[fact]]).toEqual([fact, Number(release) >= first]);
    },
  );
});
