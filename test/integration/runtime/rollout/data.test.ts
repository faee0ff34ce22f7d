// The data of a real ZooKeeper server moves when its settings change.
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { quickJava } from "../../../helpers/java.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { lacks } from "../../../helpers/needs.ts";

const address = "127.8.3.1";

/** Starts the server like its unit does. */
const service = `#!/bin/bash
pid=$(cat /zk.pid 2>/dev/null)
runs() { [ -n "$pid" ] && kill -0 "$pid" 2>/dev/null; }
case $2 in
  start)
    setsid java ${quickJava} -Xmx128m -cp /etc/zookeeper/conf:/usr/share/java/zookeeper.jar \\
      org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zookeeper/conf/zoo.cfg >/var/log/zookeeper.log 2>&1 </dev/null &
    echo $! >/zk.pid
    ;;
  stop) ! runs || kill "$pid"; while runs; do sleep 0.1; done ;;
  status) runs ;;
esac
`;

const prelude = `
mkdir -p "$root/usr/local/sbin"
printf %s "$2" >"$root/usr/local/sbin/service"
chmod +x "$root/usr/local/sbin/service"
cp -r "$1" "$root/clusters"
printf %s "$3" >"$root/steps"
chroot "$root" bash /steps
`;

const steps = `
export PATH=/usr/local/sbin:$PATH
rm -rf /var/lib/mesosc /srv
# Another thread of the client prints the connection event, before or after the result.
answer() { grep -v '^WATCHER::\\|^WatchedEvent\\|^$' | tail -n 1; }
client() { java ${quickJava} -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.ZooKeeperMain -server ${address}:2181 "$@" 2>/dev/null | answer; }
roll() { bash "/clusters/$1/n/.services/zookeeper.sh" change 'c 1' | grep -v '^Replaced\\|^report \\|^replaced '; }
where() { (cd /srv && find . -type f -name '*.*' ! -name '.*' -printf '%h %f\\n' | sed 's/\\.[^.]*$//' | sort -u); }
`;

/** Compiles a cluster with each of these settings, and resolves with the output of the steps. */
async function printedBy(settings: Readonly<Record<string, string>>, text: string): Promise<string> {
  const clusters = Object.entries(settings).map(([name, own]) => [
    `${name}.mesos`,
    `cluster c { os = debian12 }
node n at ${address}
# mesosc: allow ensemble-single it is a test
ensemble main on n { packaging = debian  clientPortAddress = ${address}  ${own} }
`,
  ]);
  const folder = temporaryFolder(Object.fromEntries(clusters));
  for (const name of Object.keys(settings)) {
    const words = ["compile", `${name}.mesos`, "-o", name, "--format", "ansible"];
    const { exitCode, messages } = await mesosc(words, { folder });
    if (exitCode !== 0) throw new Error(messages);
  }
  const { stdout, stderr } = await runOverRoot(prelude, folder, service, steps + text);
  expect(stderr).toBe("");
  return stdout.trim();
}

describe.skipIf(lacks("namespaces", "java", "zookeeper"))("the data of a server", () => {
  test("moves with dataDir, and the transaction logs alone with dataLogDir", async () => {
    const settings = {
      plain: 'dataDir = "/srv/zk"',
      logs: 'dataDir = "/srv/zk"  dataLogDir = "/srv/logs"',
      moved: 'dataDir = "/srv/other"',
    };
    const text = `roll plain; client create /a kept >/dev/null
for each in logs moved plain; do roll $each; client get /a; where; done; service zookeeper stop`;
    expect(await printedBy(settings, text)).toBe(`kept
./logs/version-2 log
./zk/version-2 snapshot
kept
./other/version-2 log
./other/version-2 snapshot
kept
./zk/version-2 log
./zk/version-2 snapshot`);
  });

  test("is closed to other users in a new directory, and where it is moved aside", async () => {
    const settings = { plain: 'dataDir = "/srv/zk"', logs: 'dataDir = "/srv/zk"  dataLogDir = "/srv/logs"' };
    // As in Debian's package, only the parent protects the data. /srv/zk/version-2 then gets a log that is in the way of a move.
    const text = `roll plain; client create /a kept >/dev/null; chmod 755 /srv/zk/version-2; chmod 750 /srv/zk
roll logs; stat -c %a /srv/logs/version-2
touch /srv/zk/version-2/log.ffff; roll plain >/dev/null; stat -c %a /srv/zk/version-2.*; service zookeeper stop`;
    expect(await printedBy(settings, text)).toBe("750\n750");
  });

  test("is kept when the server joins as a new member, or else the server isn't changed", async () => {
    const text = `export fresh=True
roll plain; client create /a kept >/dev/null; client create /b kept >/dev/null
roll plain | head -n 1; client get /a
service zookeeper stop; roll plain | sed 's/-2[.][-0-9]*/-2.DATE/'; client ls /; service zookeeper stop`;
    expect(await printedBy({ plain: 'dataDir = "/srv/zk"' }, text)).toBe(
      `zookeeper already runs here, and would lose its data as a new member of this cluster. It was not changed here.
kept
The earlier data was moved to /srv/zk/version-2.DATE. Remove it if you don't need it.
[zookeeper]`,
    );
  });
});
