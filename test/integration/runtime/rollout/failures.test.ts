// A service keeps its files and its data, whatever fails while the playbook changes it.
import { describe, expect, test } from "vitest";
import { isFull } from "../../../helpers/fuzz.ts";
import { lacks } from "../../../helpers/needs.ts";
import { printedBy } from "./host-scripts.ts";

/** Replaces the stub with a service that answers every request with 401. */
const rejectingService = `cat >/server.py <<'END'
import http.server, os
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self): self.send_error(401)
server = http.server.HTTPServer(("127.0.0.1", 5050), Handler)
if pid := os.fork(): open("/pid", "w").write(str(pid))
else: server.serve_forever()
END
cat >/usr/local/sbin/service <<'END'
#!/bin/sh
case $2 in
  start) /usr/bin/python3 /server.py >/dev/null 2>&1 ;;
  stop) [ ! -e /pid ] || { kill "$(cat /pid)"; rm /pid; /bin/sleep 0.5; } ;;
  status) [ -e /pid ] || exit 3 ;;
esac
END`;

/**
 * A service gets new files, and its data moves to another directory. The host has drifted: a file was edited, and an
 * option added. `reset` restores the state before the change, and `see` prints the relevant state.
 */
const change = `
see() {
  (cd /etc/t && find . -type f ! -path '*/.mesosc-*' -exec grep -H . {} + | sort)
  (cd /srv && find . -type f ! -path '*/.mesosc-*' | sort)
}
reset() {
  rm -rf /etc/t /srv /var/lib/mesosc
  cp -a /start/t /etc/t
  cp -a /start/srv /srv
  cp -a /start/mesosc /var/lib/mesosc
  : >/running-a
}
run() { bash /programs/a.sh change 'c 1' >/out 2>&1; }
boot() {
  if [ "$(</etc/t/quorum)" = 1 ]; then echo write >/srv/a/version-2/log.2; else echo write >/srv/b/version-2/log.2; fi
  : >/running-a
}
data='version-2 log.*'
directories=/srv/a content=1 pack a quorum port options/ options/cpus
run
mkdir -p /srv/a/version-2
echo data >/srv/a/version-2/log.1
echo mine >/etc/t/port
echo own >/etc/t/options/own
mkdir /start
cp -a /etc/t /srv /var/lib/mesosc /start
old=$(see)
directories=/srv/b content=2 pack a quorum options/ options/ip
run
new=$(see)
`;

/**
 * Every eleventh command that the script runs fails once, or every command with `FUZZ=1`. With `how=kill`, the script
 * is killed wherever it changes something, and the host reboots: the service then accepts a write in the directory that
 * its files name.
 */
const everyStep = `
mkdir /inject
for name in tar mv rm cp mkdir rmdir ln chmod chown $([ $how = kill ] || echo sed sort cat readlink cmp diff date); do
  cat >/inject/$name <<'PROGRAM'
#!/bin/sh
# The commands of a pipeline start at the same time.
echo >>/count
count=0
while read -r _; do count=$((count + 1)); done </count
if [ $count = "$at" ]; then
  echo "\${0##*/} $*" >/hit
  [ "$how" = fail ] || kill -9 -"$(/usr/bin/cat /group)"
  exit 1
fi
exec "/usr/bin/\${0##*/}" "$@"
PROGRAM
  chmod +x /inject/$name
done
wrong() { echo "$how $at, $(</hit): $*"; }
export at how
for ((at = 1; ; at += ${isFull ? 1 : 11})); do
  reset
  rm -f /hit /count
  { PATH=/inject:$PATH setsid -w bash -c 'echo $$ >/group; exec bash /programs/a.sh change "c 1"' >/out; } 2>/dev/null
  code=$?
  if [ ! -e /hit ]; then
    [ "$(wc -l </count)" -ge $at ] && continue
    break
  fi
  case $code-$(see) in
    # The data may be in both places, because a copy could not be removed.
    0-"$new" | 0-"\${new%./b/*}./a/version-2/log.1"$'\\n'"./b/version-2/log.1" | 4-"$old" | 137-*) ;;
    *) wrong "exit $code with $(see) $(</out)" ;;
  esac
  [ $code != 137 ] || boot
  run || wrong "the next run ends with $? $(</out)"
  [ $code != 137 ] || rm /srv/b/version-2/log.2 || wrong "a write after the boot is lost"
  [ "$(see)" = "$new" ] || wrong "the next run leaves $(see)"
  [ "$(tar -xOf /var/lib/mesosc/replaced/*.tar etc/t/port)" = mine ] || wrong "the edited file is lost"
  [ -z "$(find /etc/t /srv /var/lib/mesosc -name '.mesosc-*' -o -name '*.change')" ] || wrong "something is left"
done
[ $at -gt 30 ] && echo fine
`;

describe.skipIf(lacks("namespaces", "iproute2"))("a change", () => {
  test.concurrent.for(["fail", "kill"])("has no step that loses files or data (%s)", async (how, { expect }) => {
    expect(await printedBy(`${change}how=${how}${everyStep}`)).toBe("fine");
  });

  test.each([
    ["before", "/etc/t/quorum"],
    ["after", "a.change/directories"],
  ])("keeps the writes of a host that boots %s the files name the new data directory", async (_, path) => {
    const steps = `${change}reset; mkdir /inject
printf '%s\\n' '#!/bin/sh' 'case "$*" in *" ${path}") kill -9 0 ;; esac' 'exec /usr/bin/mv "$@"' >/inject/mv; chmod +x /inject/mv
{ PATH=/inject:$PATH setsid -w bash /programs/a.sh change "c 1"; } >/dev/null 2>&1; cat /etc/t/quorum
boot; run; cd /srv; find . -name 'log.*' -path '*/version-2/*' | sort`;
    const files = path.startsWith("/etc") ? "1" : "2";
    expect(await printedBy(steps)).toBe(`${files}\n./b/version-2/log.1\n./b/version-2/log.2`);
  });

  test.each([
    ["a full disk for the files", "/etc/t", "No space left on device"],
    ["a full disk for the records", "/var/lib/mesosc", "No space left on device"],
  ])("that encounters %s leaves the service unchanged", async (_, place, reason) => {
    const steps = `mkdir -p ${place}; mount -t tmpfs -o size=400k none ${place}; roll a quorum
head -c 500k /dev/zero >${place}/fill 2>/dev/null; content=$(head -c 9000 /dev/zero | tr '\\0' x) roll a quorum port
echo $?; grep -c "${reason}" /changed; tail -n 1 /changed; rm ${place}/fill; now; ls /running-a; roll a quorum port; echo $?; now`;
    expect(await printedBy(steps)).toMatch(
      /^4\n1\nNothing was changed\..*\n\.\/quorum\n\/running-a\n0\n\.\/port \.\/quorum$/,
    );
  });

  test("on a read-only file system leaves the service unchanged, and so does stopping the service", async () => {
    const steps = `roll a quorum; mount --bind /etc/t /etc/t; mount -o remount,ro,bind /etc/t; roll a quorum port; echo $?
bash /node.sh stop 'c 1' a | sed -n 1,1p; now; ls /running-a; umount /etc/t; roll a quorum port; echo $?; now`;
    expect(await printedBy(steps)).toBe(`4
a is still on this host, because its files could not be removed:
./quorum
/running-a
0
./port ./quorum`);
  });

  test("doesn't miss the data of a service that gets its first data directory", async () => {
    const steps = `roll a port; data='. *' directories=/srv/a
state() { bash /programs/a.sh probe a | grep ' data '; }
pack a quorum; state; roll a quorum; echo $?; state`;
    expect(await printedBy(steps)).toBe("report a data unused\n0\nreport a data none /srv/a");
  });

  test("reports unknown data if the record of its first data directory is empty", async () => {
    const steps = `data='. *' directories=/srv/a; roll a port
mkdir /var/lib/mesosc/a.change; : >/var/lib/mesosc/a.change/directories; bash /programs/a.sh probe a | grep ' data '`;
    expect(await printedBy(steps)).toBe("report a data unknown can't read /var/lib/mesosc/a.change/directories");
  });

  test("reports whether the service is healthy after a rollback", async () => {
    const steps = `touch /broken; roll a port; echo $?; cat /changed; rm /broken; roll a port; touch /broken; roll a quorum; echo $?; cat /changed`;
    expect((await printedBy(steps)).replace(/after \d+ s/g, "after 0 s")).toBe(`1
a is not healthy with its new files. It exited after 0 s.
Rolled back; the service is stopped, as before.
3
a is not healthy with its new files. It exited after 0 s.
Rolled back, but the service is not healthy with its previous files either. It exited after 0 s.`);
  });

  test.skipIf(lacks("python3"))("doesn't call a service broken that only rejects the health check", async () => {
    const steps = `${rejectingService}
export port=5050 request=/ works=ok
unchecked=a roll a port; probed=working roll a quorum; echo $?; tail -n 2 /changed | cut -d. -f1; now; service a stop`;
    expect(await printedBy(steps)).toBe(`5
Rolled back, but the service can't be checked with its previous files
The check fails with both sets of files, so the change may not be at fault
./port`);
  });

  test.skipIf(lacks("python3")).each(["True", "kept", "False"])(
    "keeps a new member of unknown health running (%s)",
    async (fresh) => {
      const steps = `${rejectingService}
export port=5050 request=/ works=ok data='. *' directories=/srv/a
mkdir -p /srv/a; fresh=${fresh} roll a port; echo $?; head -n 1 /changed | cut -d . -f 1; ls /pid; service a stop`;
      expect(await printedBy(steps)).toBe("5\na can't be checked with its new files\n/pid");
    },
  );

  test.each([
    ["", "/srv/b"],
    ["/srv/a", ""],
    ["/srv/a\nunset", "/srv/a\n/srv/b"],
    ["/srv/a/", "/srv/a"],
  ])("moves nothing from the directories %j to %j", async (from, to) => {
    const steps = `rm -rf /srv; mkdir -p /srv/a; touch /kept /srv/a/kept; data=$'. kept\\n. kept'
directories='${from}' roll a port; directories='${to}' roll a quorum; echo $?; find /kept /srv -type f`;
    expect(await printedBy(steps)).toBe("0\n/kept\n/srv/a/kept");
  });

  test("doesn't start a new service whose rollback has failed", async () => {
    const steps = `printf '%s\\n' '#!/bin/sh' '[ "$1 \${2##*/}" != "-tvf former.tar" ] && exec /usr/bin/tar "$@"' >/usr/local/sbin/tar
chmod +x /usr/local/sbin/tar; : >/broken
roll a port; echo $?; grep -o 'The rollback has failed' /changed; grep -c 'a start$' /calls`;
    expect(await printedBy(steps)).toBe("3\nThe rollback has failed\n1");
  });

  test("requires root", async () => {
    const steps = `pack a port; su nobody -s /bin/bash -c 'bash /programs/a.sh change c'; echo $?`;
    expect(await printedBy(steps)).toBe(
      "problem nobody can't manage services. Connect as root, or add --become (--sudo for mesosc restore).\n2",
    );
  });
});
