// The playbook's scripts load compiled tables with the real nft, in private network namespaces.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { printedBy } from "./host-scripts.ts";

const clusters = {
  "a.mesos": `cluster a { os = debian12  firewall = nftables }
node n at 10.0.0.1
ensemble main on n
masters on n
agents on n
client app at 10.0.0.8/29, 10.0.0.9, "fd00::9" { uses = [main, masters, tasks]  zk = main/app }`,
  "b.mesos": `cluster b { os = debian12  firewall = nftables  versions { marathon = 1.11.24 } }
node n at 10.0.0.1
framework marathon on n { master = "zk://10.0.0.5:2181/mesos"  zk = "zk://10.0.0.5:2181/marathon"  http_port = 2182  init = sysv  mesos_user = root }
client app at 10.0.0.20 { uses = [marathon] }`,
  "c.mesos": `cluster c { os = debian12  firewall = nftables }
node n at 10.0.0.1
ensemble main on n { clientPort = 40181  environment { JMXPORT = 9010 } }
client app at 10.0.0.9 { zk = main/app }
client prometheus at 10.0.0.20, "fd00::20"`,
  "d.mesos": `cluster d { os = debian12  firewall = nftables }
node n at 10.0.0.1
node m at 10.0.0.2
ensemble main on n
masters on m
agents on n
client app at 10.0.0.9 { uses = [masters, tasks] }`,
  "e.mesos": `cluster e { os = debian12  firewall = nftables }
node n at 10.0.0.1
node m at 10.0.0.2
ensemble main on m
masters on m
agents on n { resources { ports = [25..1000] } }
client app at 10.0.0.9 { uses = [masters, tasks] }`,
};

/**
 * `try SOURCE PORT` connects from another namespace. Nothing listens, so a packet that passes is refused. A dropped one is
 * recognized by the table's counters, and not by a timeout.
 */
const connect = `import re, select, socket, subprocess, sys
def dropped():
    rules = subprocess.check_output(["nsenter", "--net=/proc/" + sys.argv[1] + "/ns/net", "nft", "list", "ruleset"], text=True)
    return sum(map(int, re.findall("packets ([0-9]+)", rules)))
source, own, target, port = sys.argv[2:]
before, client = dropped(), socket.socket(socket.AF_INET6 if ":" in source else socket.AF_INET)
client.bind((source, int(own)))
client.setblocking(False)
client.connect_ex((target, int(port)))
while not select.select([], [client], [], 0.05)[1] and dropped() == before:
    pass
print("passed" if dropped() == before else "dropped")
`;

/** Connects from two ports to the peer, loads the table, and prints what the peer sends afterward. */
const earlier = `import os, socket, subprocess, sys
peer = subprocess.Popen(["nsenter", "--net=/proc/" + sys.argv[1] + "/ns/net", "python3", "-c", """import socket
server = socket.create_server(("", 80)); print(flush=True)
held = [server.accept()[0] for _ in range(2)]; input()
for each in held: each.send(b"received")
"""], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
peer.stdout.readline()
held = [socket.create_connection(("10.0.0.20", 80), 20, ("10.0.0.1", port)) for port in (45000, 31005)]
os.system("/etc/mesosc/a-firewall.sh load")
peer.communicate(b"\\n")
print(*(each.recv(99).decode() for each in held))
`;

/**
 * `cut.py PEER SOURCE PORT…` connects from the peer to each port, and loads the table. The server sends first, so connection tracking
 * takes it for the client. The script prints whether the server still receives the peer's answer.
 */
const cut = `import os, select, socket, subprocess, sys
pid, source, *ports = sys.argv[1:]
servers = [socket.create_server(("::", int(port)), family=socket.AF_INET6, dualstack_ipv6=True) for port in ports]
peer = subprocess.Popen(["nsenter", "--net=/proc/" + pid + "/ns/net", "python3", "-c", """import socket, sys
source, *ports = sys.argv[1:]
held = [socket.create_connection(("fd00::1" if ":" in source else "10.0.0.1", int(port)), 20, (source, 0)) for port in ports]
for each in held: each.recv(9); each.send(b"answer")
print(flush=True); input()
""", source, *ports], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
held = [each.accept()[0] for each in servers]
os.system("/etc/mesosc/a-firewall.sh load")
for each in held: each.send(b"question")
peer.stdout.readline()
print(*("kept" if select.select([each], [], [], 0.5)[0] else "cut" for each in held))
peer.communicate(b"\\n")
`;

/** `udp.py PEER SOURCE PORT ADDRESS…` sends from the peer's port 67 to each address, and prints how many packets arrive. */
const udp = `import select, socket, subprocess, sys
pid, source, port, *addresses = sys.argv[1:]
task = socket.socket(socket.AF_INET6 if ":" in source else socket.AF_INET, socket.SOCK_DGRAM)
task.bind(("", int(port)))
subprocess.run(["nsenter", "--net=/proc/" + pid + "/ns/net", "python3", "-c", """import socket, sys
source, port, *addresses = sys.argv[1:]
own = socket.socket(socket.AF_INET6 if ":" in source else socket.AF_INET, socket.SOCK_DGRAM)
own.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
own.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b"there")
own.bind((source, 67))
for each in addresses: own.sendto(b"x", (each, int(port)))
""", source, port, *addresses], check=True)
count = 0
while select.select([task], [], [], 0.5)[0]: count += len(task.recv(9))
print(count)
`;

/** The temporary rules of a rollout that takes the port 40000 and the dynamic ports of 10.0.0.9 away. */
const temporary = `import sys
sys.path.insert(0, "${join(import.meta.dirname, "../../../../src/runtime/executor")}")
from mesosc_rollout.inputs.firewall_rules import parse_rules, temporary_file
rules = {"old port": "40000/tcp from 10.0.0.20", "old JMX": "dynamic/tcp from 10.0.0.9, fd00::9"}
print(temporary_file("b-firewall", parse_rules(rules)))
`;

const prelude = String.raw`
export holder=me
mkdir -p /var/lib/mesosc; echo me >/var/lib/mesosc/rollout
coproc unshare --net sh -c 'echo ready; exec cat'
read -r <&"$COPROC"
peer() { nsenter --net=/proc/$COPROC_PID/ns/net "$@"; }
ip link add here type veth peer name there netns $COPROC_PID
ip address add 10.0.0.1/24 dev here; ip address add fd00::1/64 dev here nodad; ip link set here up
for host in 9 20; do peer ip address add 10.0.0.$host/24 dev there; peer ip address add fd00::$host/64 dev there nodad; done
peer ip link set there up
try() { peer python3 /given/connect.py $$ $1 0 $([[ $1 = *:* ]] && echo fd00::1 || echo 10.0.0.1) $2; }
run() { name=$1; shift; bash /given/$name/n/.services/bundle@$name-firewall.sh "$@"; }
state() { eval "bash /node.sh gather $(grep -o 'bundle@.*' /given/a/n/.services/gather)" | grep '^bundle ' | cut -d' ' -f3; }
open() { echo "table inet mesosc-a { chain allowed { $1; }; }" | run a open_ports bundle@a-firewall 'a 1'; }
tune() { echo "$2" >/proc/sys/net/ipv4/ip_local_$1; }
bridge() { ip link add $1 type bridge; ip link set $1 up; ip address flush dev here; ip link set here master $1; }
# The watcher would restore a table that a test has flushed.
printf '#!/bin/sh\n[ $1 != 20 ] || exec /bin/sleep 3600\n' >/usr/local/sbin/sleep
run a deliver 'a 1'
`;

describe.skipIf(lacks("namespaces", "iproute2", "nft", "python3"))("a firewall", () => {
  const folder = temporaryFolder(
    { ...clusters, "connect.py": connect, "earlier.py": earlier, "cut.py": cut, "udp.py": udp },
    afterAll,
  );

  beforeAll(async () => {
    writeFileSync(join(folder, "temporary.nft"), execFileSync("python3", ["-Bc", temporary]));
    for (const name of ["a", "b", "c", "d", "e"]) {
      const outcome = await mesosc(["compile", `${name}.mesos`, "--format", "ansible", "--output", name], { folder });
      if (outcome.exitCode !== 0) throw new Error(JSON.stringify(outcome));
    }
  });

  test.each([
    ["admits its clients", "try 10.0.0.9 2181; try fd00::9 2181; try 10.0.0.9 31000", "passed passed passed"],
    ["drops others", "try 10.0.0.20 2181; try fd00::20 2181; try 10.0.0.9 5051", "dropped dropped dropped"],
    [
      "leaves other ports, the host itself and replies alone",
      `try 10.0.0.20 22; try 10.0.0.20 80
python3 /given/connect.py $$ 127.0.0.1 0 127.0.0.1 2181; python3 /given/connect.py $$ 10.0.0.1 31005 10.0.0.20 80`,
      "passed passed passed passed",
    ],
    [
      "closes the dynamic ports of an agent to all other hosts",
      `for port in 32767 32768 60999 61000; do try 10.0.0.9 $port; done; try fd00::9 40000
python3 /given/connect.py $$ 10.0.0.1 0 10.0.0.1 40000; python3 /given/connect.py $$ 10.0.0.1 40000 10.0.0.20 80`,
      "passed dropped dropped passed dropped passed passed",
    ],
    [
      "follows the host's range of dynamic ports, in which a fixed port keeps its sources",
      `tune port_range '1024 65535'; state; /etc/mesosc/a-firewall.sh load; state
for port in 1024 65535 5051 2181 31000; do try 10.0.0.9 $port; done; try 10.0.0.20 31000`,
      "drifted same dropped dropped dropped passed passed dropped",
    ],
    [
      "leaves reserved ports and randomly published ports to other programs",
      `tune reserved_ports 80,32768,40000-40010,40012,60999-62000; state; /etc/mesosc/a-firewall.sh load
for port in 32768 32769 40010 40011 40012 60998 60999; do try 10.0.0.20 $port; done
nft 'table ip nat { chain pre { type nat hook prerouting priority -100; tcp dport 50000 redirect to 80; }; }'; try 10.0.0.20 50000`,
      "drifted passed dropped passed dropped passed dropped passed passed",
    ],
    [
      "leaves the ports of sshd open, also if a wider range includes them later",
      String.raw`mkdir -p /etc/ssh/sshd_config.d; printf 'Port 2222\n#Port 2223\nListenAddress fd00:2224::1\n' >/etc/ssh/sshd_config
printf ' port=40005 # new\nListenAddress [::]:2225\nListenAddress 10.0.0.1:2226\n' >/etc/ssh/sshd_config.d/own.conf
tune port_range '1024 65535'; tune reserved_ports 40000-40010
eval "bash /node.sh gather $(grep -o 'bundle@.*' /given/a/n/.services/gather)" | grep '^dynamic-ports ' | xargs
/etc/mesosc/a-firewall.sh load; for port in 2222 2223 2224 2225 2226 40006 40011; do try 10.0.0.20 $port; done`,
      "dynamic-ports 1024 65535 40000-40010,2222,40005,2225,2226 passed dropped dropped passed passed passed dropped",
    ],
    [
      "loads if all dynamic ports are reserved",
      "tune reserved_ports 1024-65535; /etc/mesosc/a-firewall.sh load; state; try 10.0.0.20 40000",
      "same passed",
    ],
    [
      "keeps the connections that the host opened before the first table",
      "tune port_range '1024 65535'; nft flush ruleset; python3 /given/earlier.py $COPROC_PID",
      "received received",
    ],
    [
      "cuts the earlier connections of undeclared hosts to a daemon, a task and an executor",
      `for source in 10.0.0.20 fd00::20 10.0.0.9; do nft flush ruleset; python3 /given/cut.py $COPROC_PID $source 2181 31005 45000 80; done
state`,
      "cut cut cut kept cut cut cut kept kept kept cut kept same",
    ],
    [
      "cuts them within a wide range of dynamic ports",
      "tune port_range '1024 65535'; nft flush ruleset; python3 /given/cut.py $COPROC_PID 10.0.0.20 2181 31005",
      "cut cut",
    ],
    [
      "admits only the broadcasts and multicasts of declared hosts",
      `for host in 20 9; do python3 /given/udp.py $COPROC_PID 10.0.0.$host 31005 10.0.0.255 255.255.255.255 224.0.0.1
python3 /given/udp.py $COPROC_PID fd00::$host 31005 ff02::1; done`,
      "0 0 3 1",
    ],
    [
      "admits DHCP among the ports of tasks",
      `run a remove_bundle bundle@a-firewall; run e deliver 'e 1'
for port in 68 69; do python3 /given/udp.py $COPROC_PID 10.0.0.20 $port 10.0.0.1 255.255.255.255; done`,
      "2 0",
    ],
    [
      "admits only monitoring to the random port of JMX",
      `run a remove_bundle bundle@a-firewall; run c deliver 'c 1'
try 10.0.0.20 45000; try fd00::20 45000; try 10.0.0.9 45000; try 10.0.0.9 40181; try 10.0.0.20 40181`,
      "passed passed dropped passed dropped",
    ],
    [
      "has temporary rules for dynamic ports, also if its own table has none",
      `run a remove_bundle bundle@a-firewall; run b open_ports bundle@b-firewall 'b 1' </given/temporary.nft
try 10.0.0.9 45000; try fd00::9 45000; try 10.0.0.20 45000; try 10.0.0.20 40000; try 10.0.0.9 40000
run b close_ports bundle@b-firewall; try 10.0.0.20 45000`,
      "passed passed dropped passed dropped passed",
    ],
    ...[
      ["docker0", "passed passed dropped dropped"],
      ["mesos-cni0", "passed passed passed dropped"],
      ["br0", "dropped dropped dropped dropped"],
    ].map(([name = "", output = ""]) => [
      `decides what a container in ${name} reaches on its agent`,
      `run a remove_bundle bundle@a-firewall; run d deliver 'd 1'
bridge ${name}; ip address add 172.17.0.1/16 dev ${name}; ip link add uplink type bridge; ip link set uplink up
ip address add 10.0.0.1/32 dev uplink; peer ip address flush dev there; peer ip address add 172.17.0.2/16 dev there
peer ip route add default via 172.17.0.1; for port in 31000 2181 5051 40000; do try 172.17.0.2 $port; done`,
      output,
    ]),
    [
      "doesn't mistake the hosts behind a bridged uplink for containers",
      "bridge docker0; ip address add 10.0.0.1/24 dev docker0; try 10.0.0.20 31000; try 10.0.0.9 31000",
      "dropped passed",
    ],
    [
      "reports the dynamic ports and the containers' networks before it changes",
      `bridge docker0; ip address add 172.17.0.1/16 dev docker0; tune reserved_ports 9100,40000-40010
eval "bash /node.sh gather $(grep -o 'bundle@.*' /given/a/n/.services/gather)" | grep -E '^(bridge|dynamic-ports) ' | xargs`,
      "bridge docker0 AC110000 FFFF0000 dynamic-ports 32768 60999 9100,40000-40010",
    ],
    [
      "precedes destination NAT",
      `nft 'table ip nat { chain pre { type nat hook prerouting priority -100; tcp dport 31000 redirect to 80; }; }'
try 10.0.0.20 31000`,
      "dropped",
    ],
    [
      "keeps temporary rules until its ports close",
      `open 'ip saddr 10.0.0.20 accept'; nft flush ruleset; state; /etc/mesosc/a-firewall.sh load; state; try 10.0.0.20 2181
run a close_ports bundle@a-firewall; try 10.0.0.20 2181`,
      "drifted same passed dropped",
    ],
    [
      "lists the connections of other hosts before it changes",
      `connected() { eval "bash /node.sh gather $(grep -o 'bundle@.*' /given/a/n/.services/gather)" | sed -n 's/^connected //p' | sort; }
hold='import socket, sys, time; held = eval(sys.argv[1]); print(flush=True); time.sleep(600)'
read -r < <(exec python3 -c "$hold" 'socket.create_server(("::", 2181), family=socket.AF_INET6, dualstack_ipv6=True)'); server=$!
clients='[socket.create_connection((to, 2181), None, (to[:-1] + "9", 0)) for to in ("10.0.0.1", "fd00::1")]'
read -r < <(exec nsenter --net=/proc/$COPROC_PID/ns/net python3 -c "$hold" "$clients"); client=$!
exec 8<>/dev/tcp/10.0.0.1/2181
connected; echo flushed; nft flush ruleset; connected; ln -s /bin/false /usr/local/sbin/od; connected; kill $server $client`,
      "flushed 0885 0A000009 0885 FD000000000000000000000000000009 unknown",
    ],
    [
      "doesn't list an outgoing connection, even if a local listener has the same port",
      `hold='import socket, sys, time; held = eval(sys.argv[1]); print(flush=True); time.sleep(600)'
read -r < <(exec nsenter --net=/proc/$COPROC_PID/ns/net python3 -c "$hold" 'socket.create_server(("", 80))'); server=$!
own='socket.create_server(("127.0.0.1", 45000)), socket.create_connection(("10.0.0.9", 80), None, ("10.0.0.1", 45000))'
read -r < <(exec python3 -c "$hold" "$own"); client=$!; nft flush ruleset
eval "bash /node.sh gather $(grep -o 'bundle@.*' /given/a/n/.services/gather)" | grep '^connect'; kill $server $client`,
      "connects-from 0A000001",
    ],
    [
      "keeps its table if rules are invalid",
      `open invalid >/dev/null; echo $?; state
echo invalid >>/etc/mesosc/a-firewall.nft; /etc/mesosc/a-firewall.sh load 2>/dev/null; echo $?; try 10.0.0.20 2181`,
      "4 same 1 dropped",
    ],
    [
      "shares a host with another cluster's, which has a SysV script",
      `run b deliver 'b 1'; try 10.0.0.20 2182; nft delete table inet mesosc-b; /etc/rc2.d/S??b-firewall start >/dev/null; try 10.0.0.9 2182
run b remove_bundle bundle@b-firewall; find /etc -name '*b-firewall*'; state; nft list tables`,
      "passed dropped same table inet mesosc-a",
    ],
  ])("%s", async (_, steps, output) => {
    expect((await printedBy(prelude + steps, folder)).replaceAll("\n", " ")).toBe(output);
  });
});
