// What real ZooKeeper servers do with restored data. The host commands run directly, with all servers on one loopback.
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks } from "../helpers/needs.ts";
import { printedBy } from "../integration/runtime/rollout/host-scripts.ts";
import { restoreSteps } from "../integration/runtime/rollout/restore-steps.ts";
import { scriptCommand } from "./harness/scripts.ts";
import { otherReleases } from "./harness/zookeeper-releases.ts";

const releases = [{ version: "3.8.0", classPath: ["/usr/share/java/zookeeper.jar"] }, ...otherReleases];

/**
 * The servers are the services z1 to z5. `configure SERVERS MEMBERS [SETTING]` writes their configuration. A leader
 * only sends logs that are small compared to its snapshot. With the znode /large, they are, as in a tree of 400 MB.
 */
const servers = (classPath: string): string => `${restoreSteps}
rm /usr/local/sbin/sleep
cat >/usr/local/sbin/service <<'END'
#!/bin/bash
pid=$(cat "/$1.pid" 2>/dev/null)
runs() { [ -n "$pid" ] && grep -qs java "/proc/$pid/cmdline"; }
case $2 in
  start)
    setsid java ${quickJava} -Xmx64m -Dzookeeper.{snapCount=20,forceSync=no,preAllocSize=64,jmx.log4j.disable=true} \\
      -cp '${classPath}' \\
      org.apache.zookeeper.server.quorum.QuorumPeerMain "/srv/$1/zoo.cfg" >>"/$1.log" 2>&1 </dev/null &
    echo $! >"/$1.pid"
    ;;
  stop) ! runs || kill -9 "$pid"; while runs; do sleep 0.1; done ;;
  status) runs ;;
esac
END
configure() {
  for id in $1; do
    mkdir -p /srv/z$id/{data,logs}
    echo $id >/srv/z$id/data/myid
    printf '%s\\n' tickTime=500 initLimit=60 syncLimit=30 maxSessionTimeout=4000 admin.enableServer=false clientPort=218$id \\
      '4lw.commands.whitelist=*' dataDir=/srv/z$id/data dataLogDir=/srv/z$id/logs \${3-} \\
      $(for each in $2; do echo server.$each=127.0.0.1:288$each:388$each; done) >/srv/z$id/zoo.cfg
    directories=/srv/z$id/data$'\\n'/srv/z$id/logs pack z$id z$id
  done
}
start() { for id; do service z$id start; done; }
stop() { for id; do service z$id stop; done; }
ask() ({ exec 3<>/dev/tcp/127.0.0.1/218$1 && printf $2 >&3 && timeout 9 cat <&3; } 2>/dev/null)
serving() {
  for id; do
    for _ in {1..200}; do ask $id srvr | grep -q ^Mode && continue 2; sleep 0.4; done
    echo "z$id doesn't serve: $(tail /z$id.log)"; exit
  done
}
# Restarts these servers until the first one leads. It must have the highest ID.
elect() { for _ in 1 2 3 4 5; do stop "$@"; start "$@"; serving "$@"; ask $1 srvr | grep -q leader && return; done; echo "z$1 doesn't lead"; }
tree() { serving $1; '${process.execPath}' /given/tree.mjs 127.0.0.1:218"$@" 2>&1; }
write() { tree "$@" >/dev/null; }
back_up() { archive /srv/z$1/{data,logs}/version-2; }
put_back() { for id; do service=z$id; { step stage; step stop; step swap 'c 1'; } | grep -v '^aside '; done; }
wipe() { for id; do rm -rf /srv/z$id/{data,logs}/version-2* /var/lib/mesosc/z$id.*; done; }
save() { cp -a /srv/z$1 /srv/$2; }
load() { stop $1; rm -r /srv/z$1; cp -a /srv/$2 /srv/z$1; }
`;

function run(classPath: string, steps: string): Promise<string> {
  const folder = temporaryFolder();
  copyFileSync(scriptCommand("tree")[1], join(folder, "tree.mjs"));
  return printedBy(servers(classPath) + steps, folder);
}

describe.skipIf(lacks("namespaces", "java", "zookeeper")).each(releases)("ZooKeeper $version", (release) => {
  const classPath = release.classPath.join(":");
  const isVersion34 = release.version.startsWith("3.4.");

  test("a server that missed the restore gets the restored tree, which it wouldn't without the fence", async () => {
    const steps = `
configure '1 2 3' '1 2 3'; start 1 2 3
write 1 /large /saved{1..30}; back_up 1; write 3 /newer{1..30}; stop 3; save 3 newer
# After a full transfer, its last zxid is the beginning of an epoch, which leaders treat specially.
sleep 5; stop 1 2; wipe 3; start 1 2; serving 1 2; start 3; serving 3; stop 1 2 3; save 3 transferred
wipe 1 2 3; start 1 3; write 3 /unrelated; stop 1 3; save 3 unrelated
put_back 1 2; save 1 restored1; save 2 restored2
fences=$(cd /srv && find restored? -name 'log.*' -size 64M)
reset() { load 1 restored1; load 2 restored2; load 3 $1; }
for stale in unrelated transferred newer; do
  # Only an unrelated history needs the padding, which has no effect in a large tree.
  [ $stale = unrelated ] || (cd /srv && truncate -s 32K $fences)
  reset $stale; start 3 1; echo "$stale, in the first election: $(tree 3)"
  reset $stale; start 1 2; write 1 /written; start 3; echo "$stale, after a write: $(tree 3)"
done
stop 1; elect 3 2; echo "as the leader, after a restart: $(tree 3)"
wipe 1; start 1; echo "its follower: $(tree 1)"
(cd /srv && rm $fences); reset newer; start 3 1; echo "without the fence: $(tree 3 | grep -o newer)"`;
    expect(await run(classPath, steps)).toBe(`unrelated, in the first election: 1 large, 30 saved
unrelated, after a write: 1 large, 30 saved, 1 written
transferred, in the first election: 1 large, 30 saved
transferred, after a write: 1 large, 30 saved, 1 written
newer, in the first election: 1 large, 30 saved
newer, after a write: 1 large, 30 saved, 1 written
as the leader, after a restart: 1 large, 30 saved, 1 written
its follower: 1 large, 30 saved, 1 written
without the fence: newer`);
  });

  test("a second server that missed the restore can get the discarded writes from the logs of the first", async () => {
    const steps = `
configure '1 2 3 4 5' '1 2 3 4 5'; start 3 4 5
write 3 /large /saved{1..30}; back_up 3; write 4 /newer{1..30}; stop 3 4 5; save 4 newer
put_back 1 2 3; start 1 2 5; serving 1 2 5; write 1 /written
start 4; echo "from a restored leader: $(tree 4)"
load 4 newer; elect 5 2 1; start 4; echo "from the first: $(tree 4)"`;
    expect(await run(classPath, steps)).toBe(`from a restored leader: 1 large, 30 saved, 1 written
from the first: 1 large, ${isVersion34 ? "" : "30 newer, "}30 saved, 1 written`);
  });

  test("data moves between a standalone server and an ensemble, with its clients and without old sessions", async () => {
    const steps = `
configure 1 ''; start 1; write 1 /saved{1..30} /ephemeral; back_up 1
configure '1 2 3' '1 2 3'; put_back 1 2 3; start 2 3
echo "replicated: $(tree 2)"
for _ in {1..30}; do tree 2 | grep -q ephemeral || break; sleep 1; done
write 2 /second; back_up 2; stop 2 3
epoch=$((epoch + 100)); configure 1 ''; put_back 1; start 1
echo "standalone: $(tree 1)"
# A new session, from a client that has seen the zxid 0x0bebc2090000ffff in the discarded history.
exec 3<>/dev/tcp/127.0.0.1/2181
{ printf '\\0\\0\\0\\x2c\\0\\0\\0\\0\\x0b\\xeb\\xc2\\x09\\0\\0\\xff\\xff\\0\\0\\x0f\\xa0\\0\\0\\0\\0\\0\\0\\0\\0\\0\\0\\0\\x10'; head -c 16 /dev/zero; } >&3
echo "response: $(head -c 4 <&3 | wc -c) bytes"`;
    expect(await run(classPath, steps)).toBe(`replicated: 1 ephemeral, 30 saved
standalone: 30 saved, 1 second
response: 4 bytes`);
  });

  // Version 3.4 has no dynamic reconfiguration.
  if (isVersion34) return;

  test("with dynamic reconfiguration, a former server can impose the old membership", async () => {
    const steps = `
members() { ask $1 conf | sed -n 's/^server\\.\\(.\\).*/\\1/p' | xargs; }
configure '1 2 3' '1 2 3' reconfigEnabled=true; start 1 2 3; serving 1 2 3
write 1 /saved{1..30}; back_up 1; write 3 /newer{1..30}; stop 1 2 3; save 3 newer
restore_as() { stop 1 2 3 4; load 3 newer; epoch=$((epoch + 100)); configure "$2" "$1" reconfigEnabled=true; put_back $2; }
restore_as '1 2 3' '1 2'; start 3 1; echo "a member, in the first election: $(tree 3); $(members 1)"
restore_as '1 2 4' '1 2 4'; start 1 4; serving 1 4; start 3 2; serving 2; sleep 10; stop 1 2 4; start 1 2
echo "a former server, later: $(tree 1); $(members 1); $(tree 3)"
restore_as '1 2 4' '1 2 4'; start 3 1; serving 1; start 2 4; serving 2
echo "a former server, in the first election: $(tree 3); $(members 1)"`;
    expect(await run(classPath, steps)).toBe(`a member, in the first election: 30 saved; 1 2 3
a former server, later: 30 saved; 1 2 4; 30 saved
a former server, in the first election: 30 saved; 1 2 3`);
  });
});
