// The host commands of a restore, on real files. test/scenarios/restore*.scenario.ts run them with real servers.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { releasedBackup } from "../../../helpers/archive-forms.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { isFull } from "../../../helpers/fuzz.ts";
import { quickJava } from "../../../helpers/java.ts";
import { lacks } from "../../../helpers/needs.ts";
import { scriptCommand } from "../../../scenarios/harness/scripts.ts";
import { printedBy } from "./host-scripts.ts";
import { restoreSteps } from "./restore-steps.ts";

/** A running server with a separate log directory, a backup of its earlier data, and new files. */
const server = `${restoreSteps}
export expects=runs data_id=same
directories=$'/srv/data\\n/srv/logs'
rm -rf /srv
content=old roll zk zoo.cfg
mkdir -p /srv/{data,logs}/version-2
echo saved >/srv/data/version-2/snapshot.100000005
echo 'saved transactions' >/srv/logs/version-2/log.100000001
printf 1 >/srv/data/version-2/currentEpoch
archive /srv/data/version-2 /srv/logs/version-2
echo later >/srv/data/version-2/snapshot.200000009
echo later >/srv/logs/version-2/log.200000001
content=new user=zookeeper pack zk zoo.cfg
see() { (cd /srv && find . -type f -printf '%P %u\\n' | sed -E 's/before-restore-[-0-9]+/aside/' | LC_ALL=C sort); }
phase() { bash /node.sh gather | sed -n 's/^restore zk .* //p'; }
running() { if [ -e /running-zk ]; then echo running; else echo stopped; fi; }
`;

/** With /inject in the PATH, the command number `$at` kills the process group in /group. */
const killers = `for name in tar mv rm mkdir chown truncate service; do
  cat >/inject/$name <<'PROGRAM'
#!/bin/sh
echo >>/count
count=0
while read -r _; do count=$((count + 1)); done </count
[ $count != "$at" ] || { echo "\${0##*/} $*" >/hit; read -r group </group; kill -9 -"$group"; }
PATH=\${PATH#*:} exec "\${0##*/}" "$@"
PROGRAM
  chmod +x /inject/$name
done`;

/** From `swap` and from `finish`, even if they are repeated. */
const aside = "aside /srv/data/version-2.before-restore-DATE\naside /srv/logs/version-2.before-restore-DATE";
const unchanged = "The data of zk was not changed here.\nexit 2";

describe.skipIf(lacks("namespaces"))("a restore on one host", () => {
  test("replaces the files and the data, keeps the previous data, and never rewinds twice", async () => {
    const steps = `
step stage; echo "$(phase) $(running)"
step stop; echo "$(phase) $(running) $(</var/lib/mesosc/zk.paused)"
bash /programs/zk.sh change 'c 1' | sed -n 1p
step swap 'c 1'; step start; step finish; echo "$(phase) $(running) $(</etc/t/zoo.cfg) $(gather zk)"
see
bash /programs/zk.sh probe zk | grep -E ' (epoch|data-id) '
echo write >/srv/logs/version-2/log.bebc20100000001
before=$(see); : >/calls
restore; [ "$(see)" = "$before" ] && ! grep -E 'start|stop' /calls && echo unchanged
rm -r /var/lib/mesosc/zk.restore; step stage`;
    expect(await printedBy(server + steps)).toBe(`staged running
stopped stopped restore
A restore of zk was interrupted on this host. Run it again to finish it.
${aside}
${aside}
finished running new same zk
data/version-2.aside/currentEpoch root
data/version-2.aside/snapshot.100000005 root
data/version-2.aside/snapshot.200000009 root
data/version-2/acceptedEpoch zookeeper
data/version-2/currentEpoch zookeeper
data/version-2/mesosc.id zookeeper
data/version-2/mesosc.restored zookeeper
data/version-2/snapshot.100000005 zookeeper
logs/version-2.aside/log.100000001 root
logs/version-2.aside/log.200000001 root
logs/version-2/log.100000001 zookeeper
logs/version-2/log.100000006 zookeeper
logs/version-2/mesosc.restored zookeeper
report zk data-id same
report zk epoch 200000000
${aside}
${aside}
unchanged
zk is already in epoch 200000001, so a restore into epoch 200000000 would discard later writes.
${unchanged}`);
  });

  test("refuses a backup that ZooKeeper can't load, and lists the other archives", async () => {
    const steps = `
mkdir -p /etc/mesosc
echo 'echo to=/backup' >/etc/mesosc/zk-backup.sh
printf '%s\\n' '#!/bin/sh' 'echo verdict no - 0 CRC check failed' >/java && chmod +x /java
export load_java=/java load_user=root
printf '%s\\n' node=z1 time=noon >>/packed/backup.properties && repack
before=$(see); step stage; [ "$(see)" = "$before" ] && echo "$(phase)$(running)"`;
    expect(await printedBy(server + steps)).toBe(`unloadable CRC check failed
rejected z1 noon
catalog to=/backup
ZooKeeper can't load the backup: CRC check failed.
${unchanged}
running`);
  });

  test.each(["disagrees", "unknown"])(
    "stages a backup that 0.11 rejected for a digest, if its check is now %s",
    async (verdict) => {
      const steps = `
printf '%s\\n' '#!/bin/sh' 'echo verdict ${verdict} - 0 it is a test' >/java && chmod +x /java
export load_java=/java load_user=root
printf '%s\\n' loadable=no 'load_problem=a digest shows that transactions are missing after 0x4' >>/packed/backup.properties && repack
step stage >/dev/null; phase`;
      expect(await printedBy(server + steps)).toBe("staged");
    },
  );

  test("refuses a bad archive, a missing disk and a full disk, and leaves nothing behind", async () => {
    const steps = `
before=$(see)
refused() { step stage | sed -n '2s/has [0-9]* MB/has N MB/; 2s/^ *//p'; [ "$(see)" = "$before" ] || see; }
backup=$(printf %064d 0) refused
truncate -s 2048 /backup.tar; refused
echo unlisted >/packed/log/version-2/log.7; repack; refused; rm /packed/log/version-2/log.7
echo changed >/packed/data/version-2/snapshot.100000005; repack; refused
ln -sf /srv/data/version-2/snapshot.100000005 /packed/data/version-2; repack; refused
archive /srv/data/version-2 /srv/logs/version-2
log_bytes=$((1 << 50)) refused
echo '/dev/none /srv/logs ext4 defaults' >/etc/fstab; refused; rm /etc/fstab
step stop; step stage; step swap 'c 1'; step discard; [ "$(see)" = "$before" ] && running`;
    expect(await printedBy(server + steps)).toBe(`The archive is not the one that was confirmed.
The archive is incomplete.
The archive is damaged: its checksums don't list the data that it contains.
The archive is damaged: data/version-2/snapshot.100000005 doesn't match its checksum.
The archive is damaged: data/version-2/snapshot.100000005 doesn't match its checksum.
/srv/data has N MB free, but the restore needs 1073741889 MB, because it keeps the current data.
/srv/logs is not mounted.
The restore is not staged on this host, but it must be staged.
${unchanged}
The restore is staged on this host, but it must be stopped.
${unchanged}
running`);
  });

  test("doesn't start a server whose disk was replaced after the swap, and unpacks the backup again", async () => {
    const steps = `
{ step stage; step stop; step swap 'c 1'; } >/dev/null
rm -r /srv/logs/*
step start; restore >/dev/null; echo "$(phase) $(running) $(</srv/logs/version-2/log.100000001)"`;
    expect(await printedBy(server + steps)).toBe(`zk can't be started:
  The unpacked backup is missing from /srv/logs/version-2.
${unchanged}
finished running saved transactions`);
  });

  test("replaces data with an unreadable epoch only if the server is known to be down", async () => {
    const steps = `
echo damaged >/srv/data/version-2/currentEpoch
# The server runs, but doesn't answer its health check.
printf '%s\\n' port=2181 request=srvr works=Mode >>/var/lib/mesosc/zk.facts
step stage; rm /running-zk; step stage; phase`;
    expect(await printedBy(server + steps))
      .toBe(`The epoch of zk can't be read, and the server may be serving. Stop it first.
${unchanged}
staged`);
  });

  // CI kills it at a sample of the commands that change something, and FUZZ at each of them.
  test("finishes after it was killed at any point, and never lets a server start with mixed data", async () => {
    const steps = `
mkdir /start /inject
cp -a /etc/t /srv /var/lib/mesosc /start
active() { see | grep '/version-2/'; }
old=$(active); restore >/dev/null; new=$(active); all=$(see)
${killers}
export at backup epoch
for ((at = ${isFull ? 1 : 21}; ; at += ${isFull ? 1 : 23})); do
  rm -rf /etc/t /srv /var/lib/mesosc /hit /count
  cp -a /start/t /etc; cp -a /start/srv /; cp -a /start/mesosc /var/lib; : >/running-zk
  { PATH=/inject:$PATH setsid -w bash -c 'echo $$ >/group
    for step in stage stop swap; do bash /programs/zk.sh restore_$step $backup $epoch $([ $step = swap ] && echo c); done' \\
    </backup.tar >/dev/null; } 2>/dev/null
  [ -e /hit ] || break
  [ -e /var/lib/mesosc/zk.paused ] || [ "$(active)" = "$old" ] || echo "$(</hit): a boot would start it with $(active)"
  [ "$(active)" = "$old" ] || ! active | grep -q root || ! active | grep -q zookeeper || echo "$(</hit): mixed data"
  restore >/out
  [ "$(see) $(phase) $(running) $(gather zk)" = "$all finished running same zk" ] || echo "$(</hit): $(</out) $(see)"
done
[ $at -gt 40 ] && echo finished`;
    expect(await printedBy(server + steps)).toBe("finished");
  });

  /** The restored server has failed to start. `everything` prints the data, the files and the records. */
  const failed = `${server}
everything() { see; now; cat /etc/t/zoo.cfg; (cd /var/lib/mesosc && sha256sum zk.{tar,files,facts,owner,data}); }
echo /srv/data/version-2 >/var/lib/mesosc/zk.data
content=new user=zookeeper pack zk zoo.cfg added.cfg
before=$(everything)
: >/broken; { step stage; step stop; step swap 'c 1'; step start; } >/dev/null; rm /broken
undo() { bash /programs/zk.sh probe zk | sed -n 's/^report zk undo //p'; }
`;

  test("is undone only if the server has logged nothing, and the previous state was kept", async () => {
    const steps = `
refused() { undo; step withdraw | tail -n 1; }
: >/srv/logs/version-2/log.bebc200000001f7; refused; rm /srv/logs/version-2/log.bebc200000001f7
mv /srv/logs /srv/away; refused; mv /srv/away /srv/logs
# As after the swap of mesosc 0.5.0.
mv /var/lib/mesosc/zk.restore/previous /previous; refused; mv /previous /var/lib/mesosc/zk.restore
undo; step withdraw; step revert zk >/dev/null; echo "$(phase) $(running) $(</var/lib/mesosc/zk.paused)"
step start | tail -n 1; step restart zk; echo "$(phase) $(running)"; diff <(everything) - <<<"$before"`;
    expect(await printedBy(failed + steps)).toBe(
      "used\nexit 2\nunknown\nexit 2\nunkept\nexit 2\npossible\nreverted stopped restore\nexit 2\nundone running",
    );
  });

  test("isn't undone into the middle of an earlier restore", async () => {
    const steps = `
step withdraw; epoch=200000100; : >/broken; { step stage; step stop; step swap 'c 1'; step start; } >/dev/null; undo`;
    expect(await printedBy(failed + steps)).toBe("unkept");
  });

  test("is undone after the undo was killed at any point", async () => {
    const steps = `
mkdir /start /inject
cp -a /etc/t /srv /var/lib/mesosc /start
${killers}
export at backup epoch
for ((at = ${isFull ? 1 : 9}; ; at += ${isFull ? 1 : 13})); do
  rm -rf /etc/t /srv /var/lib/mesosc /hit /count /running-zk
  cp -a /start/t /etc; cp -a /start/srv /; cp -a /start/mesosc /var/lib
  { PATH=/inject:$PATH setsid -w bash -c 'echo $$ >/group
    for step in withdraw revert restart; do bash /programs/zk.sh restore_$step $backup $epoch zk; done' >/dev/null; } 2>/dev/null
  [ -e /hit ] || break
  [ -e /var/lib/mesosc/zk.paused ] || [ "$(phase)" = started ] || [ "$(everything)" = "$before" ] || echo "$(</hit): not held"
  { step withdraw; step revert zk; step restart zk; } >/out
  [ "$(everything) $(phase) $(running)" = "$before undone running" ] || echo "$(</hit): $(</out) $(everything)"
done
[ $at -gt 20 ] && echo finished`;
    expect(await printedBy(failed + steps)).toBe("finished");
  });

  test.skipIf(lacks("java", "zookeeper"))(
    "restores a backup of mesosc 0.5.0, without its servers' addresses",
    async () => {
      const [node, script] = scriptCommand("read");
      const members = {
        "server.1": { host: "127.0.0.1", ports: "2888:3888", client: "2181" },
        "server.7": { host: "::1", ports: "2889:3889:observer" },
      };
      const steps = `${restoreSteps}
export expects=runs; directories=$'/srv/data\\n/srv/data'
rm -rf /srv; cp /given/backup.tar /; backup=$(tar -xOf /backup.tar SHA256SUMS | sha256sum | cut -d ' ' -f 1)
settings=',"options":${JSON.stringify(members)}' pack zk zoo.cfg; restore | grep '^exit'
java ${quickJava} -Dzookeeper.admin.enableServer=false -cp /usr/share/java/zookeeper.jar \\
  org.apache.zookeeper.server.ZooKeeperServerMain 2181 /srv/data >/dev/null 2>&1 &
for _ in {1..100}; do ${node} /given/read.mjs 127.0.0.1:2181 /kept /zookeeper/config 2>/dev/null && break; /bin/sleep 1; done
kill $!`;
      const given = temporaryFolder({ "backup.tar": releasedBackup(), "read.mjs": readFileSync(script) });
      expect(await printedBy(steps, given)).toBe(`0.5.0
server.1=127.0.0.1:2888:3888:participant;0.0.0.0:2181
server.7=[::1]:2889:3889:observer
version=0`);
    },
  );
});
