// The scripts take a daemon over from a container. The engine is a stub; imports.scenario.ts has the other predecessors.
import { describe, expect, test } from "vitest";
import { printedBy } from "./host-scripts.ts";
import { lacks } from "../../../helpers/needs.ts";

/** Two containers have the same image. Only `b` has the imported port. */
const withContainers = `cat >/usr/local/sbin/docker <<'END'
#!/bin/bash
case "$*" in
  ps*) echo a; [ ! -s /pid ] || echo b ;;
  "port a") echo "2181/tcp -> 0.0.0.0:12181" ;;
  "port b") echo "2181/tcp -> 0.0.0.0:2181" ;;
  *Config.Image*) echo zookeeper:3.8 ;;
  *Mounts*) echo /srv/data ;;
  *State.Pid*b) cat /pid ;;
  *RestartPolicy*) echo unless-stopped ;;
  *AutoRemove*) cat /removes ;;
  inspect*) ;;
  *)
    echo "$*" >>/changes
    if [ "$1" = start ]; then /bin/sleep infinity >/dev/null 2>&1 & echo $! >/pid; fi
    if [ "$1" = stop ]; then kill "$(cat /pid)" && : >/pid && /bin/sleep 0.2; fi
    ;;
esac
END
printf '#!/bin/sh\\n' >/usr/local/sbin/podman
chmod +x /usr/local/sbin/*
docker start b && rm /changes && echo false >/removes
export imported='zk kind container
zk image zookeeper:3.8
zk port 2181
zk setting dataDir=/srv/data/zk'`;

test.skipIf(lacks("namespaces", "iproute2"))("a container is stopped for good only if the service starts", async () => {
  const printed = await printedBy(`${withContainers}
echo true >/removes; roll zk one; echo "exit $?"; grep -o 'removed when it stops' /changed
echo false >/removes; : >/broken; roll zk one; echo "exit $?"; grep 'Rolled back' /changed
rm /broken; roll zk one; echo "exit $?"
cat /changes`);
  expect(printed).toBe(`exit 4
removed when it stops
exit 1
Rolled back; the service is healthy.
exit 0
update --restart=no b
stop b
update --restart=unless-stopped b
start b
update --restart=no b
stop b`);
});

describe.skipIf(lacks("namespaces", "iproute2", "util-linux"))("a handover", () => {
  test("is refused if it would delete a volume, or replace another daemon's service", async () => {
    const printed = await printedBy(`${withContainers}
obstacles() { bash /node.sh gather | grep -oE 'would delete|already runs PID' || echo none; }
obstacles
echo true >/removes; imported="$imported/${"0a".repeat(32)}/_data" obstacles; echo false >/removes
/bin/sleep infinity >/dev/null 2>&1 &
printf '#!/bin/sh\\necho "running (process %s)"\\n' $! >/usr/local/sbin/service
obstacles`);
    expect(printed).toBe("none\nwould delete\nalready runs PID");
  });

  test("follows no link in the data when it is rolled back, and warns about a stopped container", async () => {
    const printed = await printedBy(`${withContainers}
mkdir -p /srv/data/zk /other && : >/other/file && chown zookeeper /other && ln -s /other /srv/data/zk/version-2
directories=/srv/data/zk data='version-2 *'
: >/broken; roll zk one; echo "exit $?"; stat -c %U /other/file
rm /broken; docker stop b; roll zk one; grep -o "restart policy wasn't changed" /changed`);
    expect(printed).toBe("exit 1\nroot\nrestart policy wasn't changed");
  });

  test("leaves the predecessor of another service, and an alias of its own, alone", async () => {
    const printed = await printedBy(`: >/running-old; : >/running-unused
imported=$'b kind service\\nb name old' switched_off='old unused' roll a one; echo /running-*
mkdir -p /run/systemd/system
printf '#!/bin/sh\\ncase $4 in alias.*) echo Id=b.service ;; *) echo "Id=$4" ;; esac\\n' >/usr/local/sbin/systemctl
chmod +x /usr/local/sbin/systemctl
for name in alias old; do echo "$name: $(service=b imported=$'b kind service\\nb name '$name bash /node.sh launcher_type)."; done`);
    expect(printed).toBe("/running-a /running-old\nalias: .\nold: systemd.");
  });

  test("keeps the backup of a file that it can't restore", async () => {
    const printed =
      await printedBy(`mkdir -p /etc/init.d /etc/rc2.d && : >/etc/init.d/old && ln -s ../init.d/old /etc/rc2.d/S20old
export imported=$'zk kind service\\nzk name old'
: >/broken; roll zk one; echo /etc/rc2.d/*old /var/lib/mesosc/zk.*
printf '#!/bin/sh\\n[ "$1" != -aT ] && exec /bin/cp "$@"\\n' >/usr/local/sbin/cp && chmod +x /usr/local/sbin/cp
roll zk one; grep -o "couldn't be enabled again" /changed; ls /var/lib/mesosc/zk.predecessor/originals/etc/rc2.d`);
    expect(printed).toBe("/etc/rc2.d/S20old /var/lib/mesosc/zk.*\ncouldn't be enabled again\nS20old");
  });

  test("runs supervisorctl as the user of supervisord", async () => {
    const printed = await printedBy(`printf '#!/bin/sh\\necho "$(id -un) $*"\\n' >/usr/local/sbin/supervisorctl
chmod +x /usr/local/sbin/supervisorctl && mkfifo -m 666 /ready
echo 'echo >/ready; /bin/sleep infinity; :' >/supervisord
setpriv --reuid=zookeeper sh /supervisord -c /own.conf >/dev/null 2>&1 &
read -r </ready
bash /node.sh supervisor_control status`);
    expect(printed).toBe("zookeeper -c /own.conf status");
  });
});
