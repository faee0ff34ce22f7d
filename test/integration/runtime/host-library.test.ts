// Runs the library of the host scripts against real processes and sockets, in private namespaces.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { quoteShell } from "../../../src/compiler/generate/quote/shell.ts";
import { lacks } from "../../helpers/needs.ts";
import { withPrivateMounts } from "../private-mounts.ts";

const library = join(import.meta.dirname, "../../../src/runtime/host/lib");
const treeLibrary = join(import.meta.dirname, "../../../targets/runtime/host/lib");

/** `listen PID ADDRESS:PORT…` starts a server with that PID, and with a connection to each of its ports. */
const prelude = `ip link set lo up; cd /srv; cp ${quoteShell(library)}/*.sh ${quoteShell(treeLibrary)}/*.sh .; chmod a+r *.sh
cat >listen.py <<'END'
import os, socket, sys, time
kept = []
for host, port in (each.rsplit(":", 1) for each in sys.argv[2:]):
    server = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET)
    server.bind((host, int(port)))
    server.listen()
    kept += [server, socket.create_connection((host, int(port)))]
with open("/proc/sys/kernel/ns_last_pid", "w") as file:
    file.write(str(int(sys.argv[1]) - 1))
with open("/proc/self/comm", "w") as file:
    file.write("a) S 7 (b")
if not os.fork():
    time.sleep(300)
END
listen() { python3 -IS listen.py "$@"; }`;

/** `cases` maps each command to its status and its output. */
function expectResults(shell: string, setup: string, cases: Readonly<Record<string, string>>): void {
  const calls = Object.keys(cases).map((command) => `output=$(${command}); echo $? $output`);
  const script = ["set -u; . ./processes.sh; . ./sockets.sh", ...calls].join("\n");
  const commands = `${prelude}\n${setup}\n${shell} -c ${quoteShell(script)}`;
  // If its input is a socket, bash can mistake itself for a remote shell, and read ~/.bashrc.
  const { stdout, stderr } = withPrivateMounts(
    `exec unshare --net bash -ec ${quoteShell(commands)} </dev/null`,
    "bash",
  );
  const results = stdout.split("\n");
  expect(stderr).toBe("");
  expect(Object.fromEntries(Object.keys(cases).map((command, index) => [command, results[index]]))).toEqual(cases);
}

const needs = ["namespaces", "dash", "iproute2", "python3", "util-linux"] as const;

describe.skipIf(lacks(...needs)).each(["dash", "bash"])("in %s", (shell) => {
  const owners = (words: string): string =>
    `port_owners ${words} | while read -r pid address; do echo $pid $(decode_address $address); done | sort`;

  test("the owners and the addresses of ports", () => {
    const setup = `listen 1000 127.0.0.2:2181 0.0.0.0:80 :::81 ::1:82 ::ffff:127.0.0.3:83; listen 2000 127.0.0.200:2181
      unshare --net sh -c 'ip link set lo up; python3 -IS listen.py 3000 0.0.0.0:84'`;
    expectResults(shell, setup, {
      [owners("2181")]: "0 1000 127.0.0.2 2000 127.0.0.200",
      [owners("2181 2000")]: "0 2000 127.0.0.200",
      [owners("80")]: "0 1000 0.0.0.0",
      [owners("81")]: "0 1000 0000:0000:0000:0000:0000:0000:0000:0000",
      [owners("82")]: "0 1000 0000:0000:0000:0000:0000:0000:0000:0001",
      [owners("83")]: "0 1000 127.0.0.3",
      [owners("84 3000 3000")]: "0 3000 0.0.0.0",
      "port_owners 84 3000": "1",
      "port_owners 80 2000": "1",
      "port_owners 80 999": "2",
      "port_owners 80 999 999": "2",
      "listens 80": "0",
      "listens 8": "1",
      "listens ''": "1",
      "PATH=/none; listens 8": "2",
    });
  });

  test("a process of another user is an unknown owner", () => {
    expectResults(`setpriv --reuid=65534 --regid=65534 --clear-groups ${shell}`, "listen 1000 0.0.0.0:80", {
      "listens 80": "0",
      "port_owners 80": "2",
      "port_owners 80 1000": "2",
      "port_owners 81": "1",
      "words_in /proc/1000/environ": "2",
    });
  });

  test("without /proc, everything is unknown", () => {
    const commands = ["listens 80", "port_owners 80", "unit_of 1", "parent_of 1", "descends_from 998 999"];
    expectResults(
      shell,
      "mkdir -p /run/systemd/system; mount -t tmpfs tmpfs /proc",
      Object.fromEntries(commands.map((each) => [each, "2"])),
    );
  });

  test("a handshake among the listeners of an old kernel doesn't end the search", () => {
    const setup = `mount -t tmpfs tmpfs /proc; mkdir -p /proc/self/net
      { echo header; printf '0: 00000000:%s 0:0 %s 0:0 0:0 0 0 0 %s\\n' 0016 0A 7 0016 03 0 0050 0A 8; } >/proc/self/net/tcp`;
    expectResults(shell, setup, { "listeners 22": "0 00000000 7", "listeners 80": "0 00000000 8" });
  });

  test("the ancestors of a process with parentheses in its name", () => {
    expectResults(shell, "listen 1000", {
      "describe_process 1000": "0 PID 1000 (a) S 7 (b)",
      "parent_of 1000": "0 1",
      "parent_of ''": "2",
      "test $(start_time_of 1000) = $(cut -d ' ' -f 25 /proc/1000/stat)": "0",
      "sleep 60 >/dev/null & descends_from $! $$": "0",
      "descends_from 1000 1000": "0",
      "descends_from 1000 999": "1",
      "descends_from 1000 ''": "1",
      "descends_from 999 1000": "2",
    });
  });

  test("the unit of a process", () => {
    const unit = (cgroups: string, mode = ""): string => `printf '%s\\n' ${cgroups} >cgroup; unit_of 1 ${mode}`;
    const ofUser = "0::/user.slice/user-7.slice/user@7.service/app.slice/zk.service";
    expectResults(shell, "mkdir -p /run/systemd/system; touch cgroup; mount --bind cgroup /proc/1/cgroup", {
      [unit("1:name=systemd:/system.slice/zk.service 0::/system.slice/zk.service")]: "0 zk",
      [unit("0::/system.slice/system-zk.slice/zk@a.service")]: "0 zk@a",
      [unit("0::/data.slice/zk.service")]: "0 zk",
      [unit("0::/system.slice/zk.service/payload")]: "0 zk",
      [unit("0::/system.slice/zk.service/payload", "direct")]: "1",
      [unit("2:cpu:/system.slice/ssh.service 1:name=systemd:/user.slice/session-1.scope")]: "1",
      [unit(ofUser)]: "1",
      [unit(ofUser, "direct")]: "0 zk",
      "unit_of 999": "2",
      [`rmdir /run/systemd/system; ${unit("0::/system.slice/docker.service")}`]: "1",
    });
  });
});

test.skipIf(lacks(...needs))("the address of a name", () => {
  const setup = `echo 'hosts: files' >nsswitch.conf; printf 'fd00::1 both six\\n127.0.0.9 both\\n' >hosts
    for name in hosts nsswitch.conf; do touch /etc/$name; mount --bind $name /etc/$name; done
    mkdir slow; printf '#!/bin/sh\\nexec sleep 60\\n' >slow/getent; chmod +x slow/getent`;
  expectResults("BASH_ENV=addresses.sh bash --norc", setup, {
    "address_of both": "0 127.0.0.9",
    "address_of six": "0 fd00::1",
    "address_of 127.0.0.5": "0 127.0.0.5",
    "address_of missing": "1",
    "PATH=slow:$PATH address_of both 0.1": "2",
  });
});

test.skipIf(lacks(...needs))("the rollout connects to a port if the socket table is unknown", () => {
  const setup = `cp ${quoteShell(library)}/../rollout/health.sh .; listen 1000 127.0.0.1:80; mount -t tmpfs tmpfs /proc`;
  const isTaken = (port: number): string =>
    `. ./requests.sh; . ./health.sh; address=127.0.0.1 port=${port} is_port_taken`;
  expectResults("bash", setup, { [isTaken(80)]: "0", [isTaken(81)]: "1" });
});
