// Runs the generated guard scripts on real file systems: directly, from SysV scripts and from upstart jobs.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compile } from "../../helpers/library.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { withPrivateMounts } from "../private-mounts.ts";
import { readJob } from "../../helpers/upstart/job.ts";

/** Compiles a cluster with the node z1, and returns the directory with its files. */
async function compiled(roles: string, system = "os = debian12"): Promise<string> {
  const text = `cluster c { ${system} }\nnode z1 at 192.0.2.1\n${roles}`;
  const result = await compile({ source: { text }, environment: { TOKEN: "7hNq2xVb9s" } });
  expect(result.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const out = temporaryFolder();
  await result.write(out);
  return `${out}/z1`;
}

function ensemble(settings: string): string {
  return `ensemble main on z1 { user = nobody  ${settings} }`;
}

const together = ensemble(`dataDir = "/srv/data"`);
const apart = ensemble(`dataDir = "/srv/data"  dataLogDir = "/srv/log"`);

const marker = "/var/lib/mesosc/zookeeper.data";

/**
 * `start` runs the guard and prints "started" or the guard's first line. `write` fills the data directories like
 * ZooKeeper.
 */
const helpers = `
service=zookeeper
rm -rf /etc/zookeeper /var/lib/zookeeper
deploy() { for top in etc var srv; do [ ! -d "$1/$top" ] || cp -R --remove-destination "$1/$top" /; done; }
start() { if $shell /etc/mesosc/$service-guard.sh 2>/run/message; then echo started; else head -n 1 /run/message; fi; }
write() { echo 1 >"$1/version-2/snapshot.1"; echo 1 >"\${2:-$1}/version-2/log.1"; }
configure() { sed -i "/^$1=/d" /etc/zookeeper/conf/zoo.cfg; [ $# = 1 ] || echo "$1 = $2" >>/etc/zookeeper/conf/zoo.cfg; }
`;

/** Runs commands on a host that has the files of `tree`, and returns the lines of their output. */
function onHost(tree: string, commands: string, shell = "dash"): readonly string[] {
  const { status, stdout, stderr } = withPrivateMounts(`shell=${shell}${helpers}deploy ${tree}\n${commands}`);
  expect({ status, stderr }, stdout).toEqual({ status: 0, stderr: "" });
  return stdout.trimEnd().replaceAll("mesosc: not starting ", "").split("\n");
}

const isPossible = !lacks("namespaces", "dash");

// sh is dash on Debian, and bash on Red Hat.
describe.skipIf(!isPossible).each(["dash", "bash"])("under %s", (shell) => {
  const lines = async (roles: string, commands: string): Promise<readonly string[]> =>
    onHost(await compiled(roles), commands, shell);

  test("a first start creates the directories, stamps and marker, and can be repeated", async () => {
    const commands = `start; start; cat ${marker}; stat -c '%U %a %n' /var/lib/mesosc /srv/*/version-2 /srv/*/*/mesosc.id`;
    expect(await lines(apart, commands)).toEqual([
      "started",
      "started",
      "/srv/data/version-2",
      "/srv/log/version-2",
      "root 700 /var/lib/mesosc",
      "nobody 750 /srv/data/version-2",
      "nobody 750 /srv/log/version-2",
      "nobody 644 /srv/data/version-2/mesosc.id",
      "nobody 644 /srv/log/version-2/mesosc.id",
    ]);
  });

  test("a start requires the Java agent, which is unpacked again only if it differs", async () => {
    const jar = "/run/mesosc/exit-on-log-error.jar";
    const commands = `start; stat -c '%U %a' ${jar}; cp ${jar} /run/intact; echo >${jar}; start; cmp ${jar} /run/intact
mount --bind -o ro /run/mesosc /run/mesosc; start; umount /run/mesosc
rm ${jar}; mount --bind -o ro /run/mesosc /run/mesosc; start | cut -d : -f 1-3
true >/etc/mesosc/lib/zookeeper-java-agent.sh; start`;
    expect(await lines(together, commands)).toEqual([
      "started",
      "root 644",
      "started",
      "started",
      `zookeeper: can't write ${jar}`,
      "zookeeper: its Java agent is missing or damaged.",
    ]);
  });

  describe("directories inside the user's own", () => {
    const nested = ensemble(`dataDir = "/srv/data"  dataLogDir = "/srv/data/a/tx"  log_dir = "/srv/data/b/logs"`);
    const canary =
      "mkdir -p -m 755 /srv/canary /srv/canary/logs /srv/canary/tx; canaries() { ls -lnR /srv/canary; ls -lnd /srv/canary; }";

    test("are created, given to the user, and closed if they have logs", async () => {
      expect(await lines(nested, "start; stat -c '%U %a' /srv/data /srv/data/a/tx /srv/data/b/logs")).toEqual([
        "started",
        "nobody 755",
        "nobody 755",
        "nobody 750",
      ]);
    });

    test.each([
      ["b/logs", "started"],
      ["b", "started"],
      ["a/tx", "zookeeper: can't create its data directory /srv/data/a/tx/version-2: Root doesn't follow"],
      ["a", "zookeeper: can't create its data directory /srv/data/a/tx/version-2: Root doesn't follow"],
    ])("root changes nothing behind the user's link at %s", async (path, outcome) => {
      const commands = `${canary}; mkdir -p /srv/data/a /srv/data/b; rm -rf /srv/data/${path}; ln -s /srv/canary /srv/data/${path}; chown -hR nobody /srv/data
        canaries >/run/before; start; canaries | diff /run/before -; grep -c 'symbolic link /srv/data/${path},' /run/message`;
      expect(await lines(nested, commands)).toEqual([expect.stringContaining(outcome), "1"]);
    });

    test("root doesn't follow its own link to a link of the user", async () => {
      const commands = `${canary}; start; ln -s /srv/canary /srv/data/c; chown -h nobody /srv/data/c
        rm -r /srv/data/b/logs; ln -s ../c /srv/data/b/logs; canaries >/run/before; start; canaries | diff /run/before -`;
      expect(await lines(nested, commands)).toEqual(["started", "started"]);
    });

    test("root doesn't follow a link that appears during the start", async () => {
      const commands = `${canary}; start; rm -r /srv/data/b/logs; mkdir /run/bin; mount --bind /run/bin /usr/local/sbin
        printf '#!/bin/sh\\n[ "$1" != ./logs ] || exec ln -s /srv/canary logs\\nexec /bin/mkdir "$@"\\n' >/run/bin/mkdir; chmod +x /run/bin/mkdir
        canaries >/run/before; start; canaries | diff /run/before -`;
      expect((await lines(nested, commands))[1]).toContain("Root doesn't follow the symbolic link /srv/data/b/logs");
    });

    test("behind the user's link to its own directory, the service starts with closed logs", async () => {
      const commands = `mkdir -p /srv/data /srv/disk; ln -s /srv/disk /srv/data/a; ln -s /srv/disk /srv/data/b; chown -hR nobody /srv/d*
        start; cat /run/message; start; stat -c '%U %a' /srv/disk/tx/version-2 /srv/disk/logs`;
      expect(await lines(nested, commands)).toEqual(["started", "started", "nobody 750", "nobody 750"]);
    });
  });

  test("only a new data directory becomes private", async () => {
    const commands =
      "mkdir -p -m 755 /srv/data/version-2; start; stat -c %a /srv/data/version-2 /srv/log /srv/log/version-2";
    expect(await lines(apart, commands)).toEqual(["started", "755", "755", "750"]);
  });

  test("a service that a rollout has paused doesn't start until the printed command is run", async () => {
    const commands = `start; touch /var/lib/mesosc/zookeeper.paused; start; $(grep -o 'rm [^ ]*' /run/message); start`;
    expect(await lines(together, commands)).toEqual([
      "started",
      "zookeeper: a rollout has stopped it until it gets its new files.",
      "started",
    ]);
  });

  describe("a tarball that has run as root", () => {
    const tarball = `ensemble main on z1 {
      packaging = tarball  version = 3.9.7  dataDir = "/srv/zk/data"  log_dir = "/srv/logs"
      environment { TOKEN = secret("env:TOKEN") }
    }`;
    const asRoot = `userdel --force zookeeper 2>/dev/null || true; rm -rf /var/log/zookeeper
      mkdir -p /srv/zk/data/version-2 /srv/logs /srv/other; write /srv/zk/data; touch /srv/other/file
      cd /srv/zk/data; owners() { stat -c %U "$@" | xargs; }`;
    const onFormerHost = (commands: string): Promise<readonly string[]> => lines(tarball, `${asRoot}\n${commands}`);

    test("gets its user, who takes over only the data, the logs and the files with secrets", async () => {
      const commands = `touch kafka /srv/logs/zookeeper.log /srv/logs/mesos-master.INFO; ln -s /srv/other version-2/link
        start; owners version-2 version-2/* /srv/logs/zookeeper.log /etc/zookeeper/conf/zookeeper-env.sh
        owners kafka /srv/other /srv/other/file /srv/logs/mesos-master.INFO /etc/zookeeper/conf/zoo.cfg`;
      expect(await onFormerHost(commands)).toEqual([
        "started",
        Array(7).fill("zookeeper").join(" "),
        Array(5).fill("root").join(" "),
      ]);
    });

    test("takes over the files that are left at a later start, but no hard link", async () => {
      const commands = `start; chown root version-2/log.1; ln /srv/other/file version-2/log.2; start; owners version-2/log.*`;
      expect(await onFormerHost(commands)).toEqual(["started", "started", "zookeeper root"]);
    });

    test.each([
      ["root", "root", "zookeeper", "started"],
      ["nobody", "root", "root", "zookeeper: the user zookeeper can't write to /srv/zk/data/version-2."],
      ["root", "zookeeper", "root", "zookeeper: the user zookeeper can't write to /srv/zk/data/version-2."],
    ])("behind a link of %s in a directory of %s, the data belongs to %s", async (maker, parent, owner, outcome) => {
      const commands = `start; cp version-2/* /srv/other; rm -r version-2; ln -s /srv/other version-2
        chown -h ${maker} version-2; chown ${parent} .; start
        owners /srv/other/file`;
      expect(await onFormerHost(commands)).toEqual(["started", outcome, owner]);
    });

    test("doesn't take over another directory that has been given the name of the data", async () => {
      const commands = `start; mv version-2 old; mv /srv/other version-2; start; owners version-2 version-2/file`;
      expect(await onFormerHost(commands)).toEqual(["started", "started", "root root"]);
    });

    test("doesn't take over a directory that only zoo.cfg names", async () => {
      const commands = `mkdir /srv/other/version-2; write /srv/other; configure dataDir /srv/other; start
        owners /srv/other/version-2/log.1`;
      expect(await onFormerHost(commands)).toEqual(["started", "root"]);
    });

    test("names a directory above the data that is closed to the user", async () => {
      expect(await onFormerHost("chmod 700 . /srv/zk; start; chmod 711 /srv/zk; start")).toEqual([
        "zookeeper: the user zookeeper can't enter /srv/zk.",
        "started",
      ]);
    });

    test("with the argument `user`, only creates the user", async () => {
      const commands = "$shell /etc/mesosc/zookeeper-guard.sh user; id -nu zookeeper; owners version-2";
      expect(await onFormerHost(commands)).toEqual(["zookeeper", "root"]);
    });
  });

  test("a service that is out of service doesn't start", async () => {
    expect(await lines(together, "start; touch /var/lib/mesosc/zookeeper.stopped; start")).toEqual([
      "started",
      "zookeeper: `mesosc stop` has taken it out of service.",
    ]);
  });

  test("a service that a restore has stopped doesn't start", async () => {
    expect(await lines(together, "start; echo restore >/var/lib/mesosc/zookeeper.paused; start")).toEqual([
      "started",
      "zookeeper: a restore has stopped it, and hasn't finished.",
    ]);
  });

  test("existing data is adopted, and its stamp is kept", async () => {
    const commands = `mkdir /srv/data/version-2; write /srv/data; echo abc >/srv/data/version-2/mesosc.id
      start; cat ${marker} /srv/data/version-2/mesosc.id`;
    expect(await lines(together, commands)).toEqual(["started", "/srv/data/version-2", "abc"]);
  });

  test.each([
    ["rm -r /srv/data", "/srv/data/version-2 is missing"],
    ["rm /srv/log/version-2/*", "/srv/log/version-2 is empty"],
    ["disk /srv/log/version-2; mkdir /srv/log/version-2/lost+found", "/srv/log/version-2 is empty"],
  ])("refuses after `%s`, every time", async (loss, problem) => {
    const refusal = `zookeeper: its data directory ${problem}.`;
    const commands = `start; write /srv/data /srv/log; ${loss}; start; start`;
    expect(await lines(apart, commands)).toEqual(["started", refusal, refusal]);
  });

  test.each(["debian", "container"])("the printed resync command works with packaging = %s", async (packaging) => {
    const roles = `ensemble main on z1 { packaging = ${packaging}  dataDir = "/srv/it's $a*"  dataLogDir = "/srv/log" }`;
    const commands = `id zookeeper >/dev/null 2>&1 || useradd zookeeper
      start; write /srv/it* /srv/log; rm -r /srv/it*; start
      systemctl() { echo "$@"; start; }; eval "$(tail -n 1 /run/message)"
      cat /srv/it*/myid; ls /srv/log/version-2; ls /srv/log/version-2.*`;
    expect(await lines(roles, commands)).toEqual([
      "started",
      "zookeeper: its data directory /srv/it's $a*/version-2 is missing.",
      "restart zookeeper",
      "started",
      "1",
      "mesosc.id",
      "log.1",
      "mesosc.id",
    ]);
  });

  test("a missing mount stops even a first start, which creates nothing", async () => {
    const commands = `echo 'a /srv/log xfs nofail' >/etc/fstab; start; ls /srv /srv/data; disk /srv/log; start`;
    expect(await lines(apart, commands)).toEqual([
      "zookeeper: /srv/log is not mounted, and /srv/log/version-2 depends on it.",
      ...["/srv:", "data", "", "/srv/data:", "myid"],
      "started",
    ]);
  });

  test.each([
    ["mkdir /etc/fstab", /can't check that the file system of \S+ is mounted/],
    ["echo 'a /var/lib xfs nofail' >/etc/fstab", /\/var\/lib is not mounted/],
    [`mkdir -p ${marker}`, /can't read the list of its data directories/],
    [`mkdir /var/lib/mesosc; : >${marker}`, /has no data/],
    ["mount -o remount,ro /var", /can't prepare its directory \/var\/log\/zookeeper/],
    ["mount --bind -o ro /var/lib /var/lib", /can't write \S+zookeeper.data/],
    ["mount -o remount,ro /srv", /can't create its data directory/],
    ["configure dataDir data", /can't check the directory data in/],
  ])("refuses a start that it can't check or record: %s", async (fault, problem) => {
    expect((await lines(together, `${fault}; start`))[0]).toMatch(problem);
  });

  test("a correct marker needs no writable file system", async () => {
    const commands = "start; mount -o remount,ro /var; mount -o remount,ro /srv; start";
    expect(await lines(apart, commands)).toEqual(["started", "started"]);
  });

  const notCopied = /is now \S+, which has no current copy of/;
  const moveLogs = "mkdir -p /srv/new/version-2; mv /srv/data/version-2/log.* /srv/new/version-2";
  const later = "echo 2 >>/srv/data/version-2/log.1; touch -d tomorrow /srv/data/version-2/log.1";

  test.each([
    ["copied", "configure dataDir /srv/new/; cp -r /srv/data /srv/new", /^started$/],
    ["moved", "configure dataDir /srv/new; mv /srv/data /srv/new", /^started$/],
    ["linked", "configure dataDir /srv/new; ln -s data /srv/new", /^started$/],
    ["not copied", "configure dataDir /srv/new", notCopied],
    ["copied too early", `configure dataDir /srv/new; cp -a /srv/data /srv/new; ${later}`, notCopied],
    ["lost", "configure dataDir /srv/new; rm -r /srv/data", /has no data/],
    ["split", `configure dataLogDir /srv/new; ${moveLogs}`, /^started$/],
    ["not split", "configure dataLogDir /srv/new", notCopied],
  ])("after a manual change of zoo.cfg, with the data %s", async (_, change, result) => {
    const [, first, second] = await lines(together, `start; write /srv/data; ${change}; start; start`);
    expect(first).toMatch(result);
    expect(second).toBe(first);
  });

  test.each([
    ["moved", "mv /srv/log/version-2/log.* /srv/data/version-2", /^started$/],
    ["left behind", ":", notCopied],
    ["lost", "rm -r /srv/log", /has no data \(log\.\*\)/],
  ])("after dataLogDir is removed from the cluster file, with the logs %s", async (_, change, result) => {
    const commands = `start; write /srv/data /srv/log; ${change}; deploy ${await compiled(together)}; start`;
    expect((await lines(apart, commands))[1]).toMatch(result);
  });

  test("the marker follows moved data, so the old copy can be deleted and the new one is protected", async () => {
    const commands = `start; write /srv/data; configure dataDir /srv/new; cp -a /srv/data /srv/new; start
      rm -r /srv/data; start; rm -r /srv/new; start`;
    expect((await lines(together, commands)).slice(1)).toEqual([
      "started",
      "started",
      "zookeeper: its data directory /srv/new/version-2 is missing.",
    ]);
  });

  test("a master needs its replicated log, and an agent only its mount", async () => {
    const roles = `${together}\nmasters on z1 { work_dir = "/srv/master" }\nagents on z1 { work_dir = "/srv/agent" }`;
    const commands = `service=mesos-master; start; rm -r /srv/master; start
      service=mesos-slave; start; start; ls /var/lib/mesosc; echo 'a /srv/agent xfs nofail' >/etc/fstab; start`;
    expect(await lines(roles, commands)).toEqual([
      "started",
      "mesos-master: its data directory /srv/master/replicated_log is missing.",
      "started",
      "started",
      "mesos-master.data",
      "mesos-slave: /srv/agent is not mounted, and /srv/agent depends on it.",
    ]);
  });
});

const refusal = "zookeeper: its data directory /srv/data/version-2 is missing.";

describe.skipIf(!isPossible || lacks("start-stop-daemon"))("SysV", () => {
  test.each([
    ["debian", "/usr/share/zookeeper/bin/zkServer.sh"],
    ["container", "/usr/bin/docker"],
  ])("with packaging = %s, neither the supervisor nor `start` runs it without data", async (packaging, program) => {
    const roles = `ensemble main on z1 { packaging = ${packaging}  dataDir = "/srv/data"  service { restart_delay = 1s } }`;
    const commands = `id zookeeper >/dev/null 2>&1 || useradd zookeeper
      mkdir -p "$(dirname ${program})"; rm -f ${program} /var/log/zookeeper.log; : >/run/starts; chmod 666 /run/starts
      printf '#!/bin/sh\\necho start >>/run/starts\\nexec sleep 600\\n' >${program}; chmod 755 ${program}
      wait_for() { timeout 300 sh -c 'until grep -qs "$0" "$1"; do sleep 0.1; done' "$@"; }
      /etc/init.d/zookeeper start >/dev/null; wait_for start /run/starts
      rm -r /srv/data; kill -9 "$(cut -d ' ' -f 1 /run/zookeeper.program)"; wait_for missing /var/log/zookeeper.log
      /etc/init.d/zookeeper stop >/dev/null; : >/var/log/zookeeper.log
      /etc/init.d/zookeeper start >/dev/null 2>/run/message || echo "exit status $?"
      grep missing /run/message; grep -c missing /var/log/zookeeper.log; ls /srv; cat /run/starts
      eval "$(tail -n 1 /run/message)" >/dev/null; /etc/init.d/zookeeper status | cut -d ' ' -f 1-3`;
    expect(onHost(await compiled(roles, "os = debian12  init = sysv"), commands)).toEqual([
      "exit status 1",
      refusal,
      "1",
      "start",
      "zookeeper is running",
    ]);
  });
});

test.skipIf(!isPossible).each([
  ["0.6.5", "centos6", "bash", "/var/log/zookeeper.log"],
  ["1.12", "ubuntu14.04", "dash", "/run/console"],
] as const)("upstart %s: pre-start fails without data, and logs why", async (version, os, shell, log) => {
  const tree = await compiled(together, `os = ${os}`);
  const script = readJob(version, readFileSync(`${tree}/etc/init/zookeeper.conf`, "utf8")).script("pre-start");
  const commands = `cat >/run/pre-start <<'END'\n${script ?? ""}\nEND
    job() { ${shell} -e /run/pre-start >/run/console 2>&1 && echo 0 || echo $?; }
    rm -f /var/log/zookeeper.log; job; rm -r /srv/data; job; head -n 1 ${log}`;
  expect(onHost(tree, commands)).toEqual(["0", "1", refusal]);
});

test.skipIf(lacks("shellcheck"))("shellcheck has no warnings", async () => {
  const tree = await compiled(`${apart}\nmasters on z1\nagents on z1 { work_dir = "/srv/$a" }`);
  const scripts = ["zookeeper", "mesos-master", "mesos-slave"].map((name) => `${tree}/etc/mesosc/${name}-guard.sh`);
  expect(
    run("shellcheck", [
      ...scripts,
      ...["start-guard", "zookeeper-java-agent"].map((name) => `${tree}/etc/mesosc/lib/${name}.sh`),
    ]),
  ).toMatchObject({ status: 0, stdout: "" });
});
