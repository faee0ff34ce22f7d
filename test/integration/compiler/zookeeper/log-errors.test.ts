// Tests that a generated service ends its server after a failed write to the transaction log, and only then.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { installZooKeeperTarball } from "../../../e2e/boot/zookeeper-tarball.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { fromConda, installed, maven } from "../clients/products.ts";

/** Starts the service in its own network namespace, with a small disk for each log. The JVM verifies the agent's changes. */
const prelude = `
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
for disk in /srv/txlog /var/log; do mkdir -p "$root$disk" && mount -t tmpfs -o size=1m,mode=755 none "$root$disk"; done
if [ $# -gt 1 ]; then mkdir "$root/srv/zk" "$root/srv/java" && mount --bind "$2" "$root/srv/zk" && mount --bind "$3" "$root/srv/java"; fi
unshare --net chroot "$root" bash <<'END'
ip link set lo up
await() { for _ in $(seq 600); do "$@" && return; sleep 0.1; done; echo "timed out: $*"; tail -n 30 /var/log/zookeeper.log; exit 1; }
ask() { timeout 5 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf "$0" >&3 && head -c "$1" <&3' "$@" 2>/dev/null; }
zxid() { ask srvr 999 | sed -n 's/^Zxid: //p' | grep .; }
serves() { zxid >/dev/null; }
# Opens a session, which is a transaction.
write() { [ "$(ask "\\0\\0\\0\\54$(printf '\\\\0%.0s' {1..27})\\20$(printf '\\\\0%.0s' {1..16})" 40 | wc -c)" = 40 ]; }
fill() { cat /dev/zero >"$1/junk" 2>/dev/null; }
has_ended() { [ "$(grep -c 'ended with status 74$' /var/log/zookeeper.log)" -ge "$1" ]; }
reasons() { sed -n 's/.* ERROR mesosc: exiting after a failed write to the transaction log: //p' /var/log/zookeeper.log | sort -u; }
/etc/init.d/zookeeper start >/dev/null
await serves
`;

/** The second failure is in a new log file, which remains empty. */
const fullDisk = `
await write
fill /srv/txlog
for _ in {1..200}; do write || break; done
await has_ended 1
await serves
write
await has_ended 2
rm /srv/txlog/junk
await write
before=$(zxid)
/etc/init.d/zookeeper restart >/dev/null
await serves
(($(zxid) >= before)) || echo "lost the writes up to $before"
reasons`;

const deniedLog = `
chmod a-w /srv/txlog/version-2
write
await has_ended 1
reasons`;

const fullTextLog = `
before=$(cat /var/run/zookeeper.program)
fill /var/log
for _ in {1..200}; do write || echo "a write failed"; ask ruok 4 >/dev/null; done
[ "$(cat /var/run/zookeeper.program)" = "$before" ] && echo "the same process serves"
[ "$(grep -c 'Processing ruok' /var/log/zookeeper/zookeeper.log)" -lt 200 ] && echo "the log is incomplete"`;

const noSpace = "java.io.IOException: No space left on device\n";

async function outputOf(settings: string, script: string, ...mounts: readonly string[]): Promise<string> {
  const text = `cluster c { os = debian12  init = sysv }
node m1 at 10.0.0.1
ensemble main on m1 {
  dataLogDir = "/srv/txlog"
  service { restart = on-failure  restart_delay = 1s }
  environment { JAVA_TOOL_OPTIONS = "-Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC" }
  ${settings}
}`;
  const folder = temporaryFolder({ "c.mesos": text });
  const compiled = await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(compiled.messages).not.toContain("error[");
  installZooKeeperTarball(join(folder, "out/m1"), "/opt/zk");
  const { stdout, stderr } = await runOverRoot(`${prelude}${script}\nEND`, join(folder, "out/m1"), ...mounts);
  return stdout + stderr;
}

describe.skipIf(lacks("namespaces", "iproute2", "java", "start-stop-daemon", "zookeeper"))("a server", () => {
  test("restarts while the disk of its transaction log is full, and then recovers", async () => {
    expect(await outputOf("", fullDisk)).toBe(noSpace);
  });

  test("exits if it can't create a transaction log", async () => {
    expect(await outputOf('packaging = tarball  prefix = "/opt/zk"', deniedLog)).toBe(
      "java.io.FileNotFoundException: /srv/txlog/version-2/log.1 (Permission denied)\n",
    );
  });

  test("keeps serving if only the disk of its text logs is full", async () => {
    expect(await outputOf('log_dir = "/var/log/zookeeper"', fullTextLog)).toBe(
      "the same process serves\nthe log is incomplete\n",
    );
  });

  test.skipIf(lacks("mvn")).for(["3.4.14", "3.9.7"])(
    "recovers from a full disk with %s on Java 8",
    async (version, { skip }) => {
      const release = installed("zookeeper-server", `${maven} -Dzookeeper=${version}`, "zookeeper-server.pom.xml");
      const java = fromConda("openjdk", "8");
      if (release === undefined || java === undefined) return skip();
      const settings = `packaging = custom  user = zookeeper  version = ${version}
  jvm { home = "/srv/java"  classpath = ["/srv/zk/*"] }`;
      expect(await outputOf(settings, fullDisk, release, java)).toBe(noSpace);
    },
  );
});

test.skipIf(lacks("java"))("the agent's jar is the result of compiling its source", () => {
  const root = join(import.meta.dirname, "../../../..");
  const generated = "targets/runtime/host/exit/jar.generated.sh";
  // The generator keeps the file that it is given if its header is current, so it gets a missing one.
  const compile = `import("${root}/scripts/java-classes.ts").then((all) => console.log(all.javaClassFiles["${generated}"]("missing")))`;
  const compiled = run("env", ["PATH=/usr/lib/jvm/default-java/bin", process.execPath, "-e", compile]).stdout;
  const digestOf = (code: string): string => run("sh", ["-c", `${code}\nprint_agent_jar | sha256sum`]).stdout;
  expect(compiled).toContain("print_agent_jar");
  expect(digestOf(readFileSync(join(root, generated), "utf8"))).toBe(digestOf(compiled));
});
