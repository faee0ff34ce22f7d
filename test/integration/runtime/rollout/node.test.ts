// The playbook's script leaves exactly the files on a host that its services still need.
import { describe, expect, test } from "vitest";
import { printedBy } from "./host-scripts.ts";
import { lacks } from "../../../helpers/needs.ts";

describe.skipIf(lacks("namespaces", "iproute2"))("the files of a service", () => {
  test.each([
    ["that it no longer needs are removed", "roll a quorum port; roll a quorum; now", "./quorum"],
    ["are kept if another service needs them", "roll a zk quorum; roll b zk; roll a quorum; now", "./quorum ./zk"],
    [
      "are kept if a setting still refers to their path",
      `roll a key zk; settings=',"key":"/etc/t/key"'; roll a quorum; now`,
      "./key ./quorum",
    ],
    ["that mesosc doesn't manage are kept", "echo 1 >/etc/t/own; roll a quorum; now", "./own ./quorum"],
    ["replace all options", "mkdir /etc/t/a; echo 1 >/etc/t/a/own; roll a a/ a/port; now", "./a/port"],
    [
      "move their data to a new directory",
      "data='log *'; directories=/srv/a; roll a quorum; mkdir -p /srv/a/log /srv/b; echo 1 >/srv/a/log/x; echo 2 >/srv/b/myid; directories=/srv/b; roll a port; cat /srv/b/log/x /srv/b/myid; ls /srv/a",
      "1\n2",
    ],
    ["can become a directory", "roll a cpus; roll a cpus/ cpus/all; now", "./cpus/all"],
    ["can stop being a directory", "roll a cpus/ cpus/all; roll a cpus; now", "./cpus"],
    ["are removed with the service", "roll a zk quorum; roll b zk; bash /node.sh stop 'c 1' a; now", "./zk"],
    [
      "are rolled back if the service is unhealthy",
      "echo mine >/etc/t/quorum; touch /broken; roll a quorum port; now; cat /etc/t/quorum",
      "./quorum\nmine",
    ],
    [
      "are rolled back after an interruption followed by a bad change",
      "roll a quorum; cd /var/lib/mesosc; tar -C / -cf a.former.tar etc/t/quorum; touch /etc/t/port /broken; echo etc/t/port >>a.files; roll a port; now",
      "./quorum",
    ],
    [
      "are kept if the service belongs to another cluster",
      "roll a quorum; bash /node.sh stop 'd 2' a; now",
      "./quorum",
    ],
  ])("%s", async (_, steps, files) => {
    expect(await printedBy(steps)).toBe(files);
  });

  test.each([
    ["zoo.cfg", "server.1=[::%s]:2888:3888;2181", "server.1=[::2]:2888:3888;2181"],
    ["custom.cfg", "  server.1 = s%s:2888:3888", "server.1=s2:2888:3888"],
    ["quorum", "%s", "quorum=2"],
    ["defaults", '# --quorum=9\\nexport MESOS_QUORUM="%s"', "quorum=2"],
    ["unit", "ExecStart=mesos-master --quorum=%s --port=5050", "quorum=2"],
  ])("report the voters in %s after a second interruption has replaced their record", async (file, format, line) => {
    // The first interruption follows the swap of the files, and the second one precedes it.
    const steps = `deploy() { content=$(printf '${format}' $1) release=$1.0.0; pack a ${file}
  bash -c 'echo $$ >/pid; exec bash /programs/a.sh change "c 1"' >/dev/null; }
kill='kill -KILL $(cat /pid) $PPID'
deploy 1
{ sed -i "s|start)|start) $kill;|" /usr/local/sbin/service; deploy 2; echo "$kill" >>/usr/local/sbin/sync; deploy 3; } 2>/dev/null
bash /node.sh gather a digest '' '' '' | grep -E '^(pending|placed) '`;
    expect(await printedBy(steps)).toBe(`pending {"release":"3.0.0"}\nplaced a ${line}`);
  });

  test.each([
    ["nothing changed", "true", "same a"],
    ["a line was changed", "echo 2 >/etc/t/port", "changed a"],
    ["the mode was changed", "chmod 600 /etc/t/port", "changed a"],
    ["a file was removed", "rm /etc/t/port", "changed a"],
    ["an option was added", "echo 2 >/etc/t/options/ip", "changed a"],
    ["a file overrides the new ones", "echo JVMFLAGS=-Xmx1g >/etc/t/java.env", "changed a"],
    ["such a file has only comments", "echo '# empty' >/etc/t/java.env", "same a"],
  ])("are compared with the host: %s", async (_, change, found) => {
    const winning = "winning=$'/etc/t/java.*\\t^JVMFLAGS'";
    expect(await printedBy(`${winning}; roll a port options/ options/cpus; ${change}; gather a`)).toBe(found);
  });

  test("are restored after drift, which is backed up, and the service restarts", async () => {
    const steps = `winning=/etc/t/java.env; roll a port; echo 2 >/etc/t/port; echo -Xmx1g >/etc/t/java.env; rm /calls; roll a port
now; cat /etc/t/port; grep -c "a start" /calls; sed 's/-[0-9-]*.tar/.tar/' /changed; tar -xOf /var/lib/mesosc/replaced/*`;
    expect(await printedBy(steps)).toBe(`./port
a
1
Replaced files that mesosc didn't write. To restore them: tar -xf /var/lib/mesosc/replaced/a.tar -C /
replaced /etc/t/java.env
replaced /etc/t/port
-Xmx1g
2`);
  });

  test("aren't reported as replaced if an installation has just written them", async () => {
    const install = `mkdir -p /var/lib/mesosc; cd /var/lib/mesosc; bash /node.sh begin_installation ''
echo default >/etc/t/port; touch -d 2020-01-01 /etc/t/port; bash /node.sh end_installation; cd /`;
    const steps = `mkdir -p /etc/t; echo -Xmx1g >/etc/t/java.env; /bin/sleep 1.1; ${install}
winning=/etc/t/java.env; roll a port; grep ^replaced /changed; tar -xOf /var/lib/mesosc/replaced/a-defaults.tar`;
    expect(await printedBy(steps)).toBe("replaced /etc/t/java.env\ndefault");
  });

  test("are rolled back if an upgrade doesn't provide the new executable", async () => {
    const server = `port=8099; mkdir /web; echo '{"version":"1.0.0"}' >/web/version
cat >/usr/local/sbin/service <<'END'
#!/bin/bash
case $2 in
  start)
    python3 -m http.server 8099 --bind 127.0.0.1 --directory /web >/dev/null 2>&1 & echo $! >/pid
    until exec 3<>/dev/tcp/127.0.0.1/8099; do /bin/sleep 0.1; done 2>/dev/null ;;
  stop) kill -KILL "$(</pid)"; while [ -e "/proc/$(</pid)/fd/0" ]; do :; done; rm /pid ;;
  status) [ -e /pid ] ;;
esac
END`;
    const steps = `roll a quorum; release=1.1.0; roll a quorum port; now; cat /changed
echo '{"version":"1.1.0"}' >/web/version; roll a quorum port; now; cat /changed; service a stop`;
    expect(await printedBy(`${server}\n${steps}`)).toMatchInlineSnapshot(`
      "./quorum
      a is not healthy with its new files. It still runs the previous version, because 1.1.0 isn't installed on this host.
      Rolled back; the service is healthy.
      Install it, or give a command for that with [[variable install]]. Then [[again]].
      ./port ./quorum"
    `);
  });

  test("work with upstart jobs, which `service` doesn't support on Enterprise Linux 6", async () => {
    const initctl = `echo 'echo "$*" >>/calls; case $1 in start) echo start/running >/job ;; stop) echo stop/waiting >/job ;; status) cat /job ;; esac' >/usr/local/sbin/initctl
echo stop/waiting >/job; chmod +x /usr/local/sbin/initctl; mkdir -p /etc/init; touch /etc/init/a.conf; roll a port; grep -vE "status|version" /calls`;
    expect(await printedBy(initctl)).toBe("stop a\nreload-configuration\nstart a");
  });
});
