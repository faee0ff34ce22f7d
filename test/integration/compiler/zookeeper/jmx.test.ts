// Tests whether remote hosts can connect to the JMX port of ZooKeeper, which requires no password.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { installZooKeeperTarball } from "../../../e2e/boot/zookeeper-tarball.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { quickJava } from "../../../helpers/java.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { lacks } from "../../../helpers/needs.ts";

/**
 * Starts the service, and prints which of its ports respond to RMI from the same host and from a different one. The
 * hosts are two connected network namespaces.
 */
const probeScript = `
exec 2>&1
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
export JAVA_TOOL_OPTIONS="${quickJava}"
unshare --net sleep 600 &
server=$!
unshare --net sleep 600 &
other=$!
on() { place=$1; shift; nsenter --net="$root/proc/$place/ns/net" "$@"; }
for place in $server $other; do
  while [ "$(readlink "$root/proc/$place/ns/net")" = "$(readlink "$root/proc/$$/ns/net")" ]; do sleep 0.1; done
  on $place ip link set lo up
done
on $server ip link add cable type veth peer name cable netns $other
on $server ip address add 10.0.0.1/24 dev cable
on $other ip address add 10.0.0.2/24 dev cable
on $server ip link set cable up
on $other ip link set cable up
on $server chroot "$root" /etc/init.d/zookeeper start >/dev/null
# A server that is still starting can accept a connection and never respond.
until on $server timeout 5 bash -c 'exec 3<>/dev/tcp/10.0.0.1/2181 && echo srvr >&3 && grep -q Mode <&3' 2>/dev/null; do sleep 0.2; done
ports=$(on $server ss -Hltn | sed -n 's/.*:\\([0-9]*\\) .*/\\1/p' | grep -vx 2181 || true)
for place in $server $other; do
  for port in $ports; do
    on $place timeout 5 bash -c 'exec 3<>"/dev/tcp/10.0.0.1/$0" && printf "JRMI\\\\0\\\\2K" >&3 && head -c 1 <&3' "$port" | grep -c N || true
  done
done
`;

const isReady = !lacks("namespaces", "iproute2", "java", "start-stop-daemon", "zookeeper");

describe.skipIf(!isReady)("JMX", () => {
  test.each([
    ["has no port with a tarball", 'packaging = tarball  prefix = "/opt/zk"', ""],
    [
      "accepts only local connections if it is just enabled",
      'packaging = tarball  prefix = "/opt/zk"  environment { JMXDISABLE = false }',
      "1\n0\n",
    ],
    ["accepts remote connections if the cluster file enables them", "environment { JMXLOCALONLY = false }", "1\n1\n"],
  ])("%s", async (_, settings, answers) => {
    const text = `cluster c { os = debian12  init = sysv }
node m1 at 10.0.0.1
ensemble main on m1 { jvm { heap = 64MB }  ${settings} }`;
    const folder = temporaryFolder({ "c.mesos": text });
    await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
    installZooKeeperTarball(join(folder, "out/m1"), "/opt/zk");
    const { stdout } = await runOverRoot(probeScript, join(folder, "out/m1"));
    expect(stdout).toBe(answers);
  });
});
