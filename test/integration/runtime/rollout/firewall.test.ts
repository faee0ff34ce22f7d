// The playbook's scripts load compiled tables with the real nft, in private network namespaces.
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
  "b.mesos": `cluster b { os = debian12  firewall = nftables }
node n at 10.0.0.1
ensemble main on n { clientPort = 2182  init = sysv }
client app at 10.0.0.20 { zk = main/app }`,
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
run a deliver 'a 1'
`;

describe.skipIf(lacks("namespaces", "iproute2", "nft", "python3"))("a firewall", () => {
  const folder = temporaryFolder({ ...clusters, "connect.py": connect }, afterAll);

  beforeAll(async () => {
    for (const name of ["a", "b"]) {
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
      "keeps its table if rules are invalid",
      `open invalid >/dev/null; echo $?; state
echo invalid >>/etc/mesosc/a-firewall.nft; /etc/mesosc/a-firewall.sh load 2>/dev/null; echo $?; try 10.0.0.20 2181`,
      "4 same 1 dropped",
    ],
    [
      "shares a host with another cluster's, which has a SysV script",
      `run b deliver 'b 1'; try 10.0.0.20 2182; nft delete table inet mesosc-b; /etc/rc2.d/S??b-firewall start; try 10.0.0.9 2182
run b remove_bundle bundle@b-firewall; find /etc -name '*b-firewall*'; state; nft list tables`,
      "passed dropped same table inet mesosc-a",
    ],
  ])("%s", async (_, steps, output) => {
    expect((await printedBy(prelude + steps, folder)).replaceAll("\n", " ")).toBe(output);
  });
});
