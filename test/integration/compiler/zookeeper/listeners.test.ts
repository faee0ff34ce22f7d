// Lists the sockets on which a real ZooKeeper server listens, when its generated service starts it.
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { installZooKeeperTarball } from "../../../e2e/boot/zookeeper-tarball.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { installed, maven } from "../clients/products.ts";

const version = process.env["ZOOKEEPER_VERSION"] ?? "3.9.4";
const home = lacks("namespaces", "iproute2", "java", "mvn", "start-stop-daemon", "zookeeper")
  ? undefined
  : installed("zookeeper-metrics", `${maven} -Dzookeeper=${version}`, "zookeeper-metrics.pom.xml");

/** Starts the service in a network namespace, waits until it serves at the address `$2`, and prints its sockets. */
const script = `
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
root=$root unshare --net bash -ec '
  ip link set lo up
  ip address add 10.0.0.1/24 dev lo
  chroot "$root" /etc/init.d/zookeeper start >&2
  until timeout 5 bash -c "exec 3<>/dev/tcp/$0/2181 && echo srvr >&3 && grep -q Mode <&3" 2>/dev/null; do sleep 0.5; done
  ss -Hlntu
' "$2"
`;

/** `127.0.0.2:2181`, or `*:2181` for all addresses. A port from the kernel's range is `random`. */
async function listenersOf(address: string, settings: string): Promise<readonly string[]> {
  const text = `cluster c { os = debian12  init = sysv  firewall = none }
node m1 at ${address}
ensemble main on m1 { jvm { heap = 64MB  options = ["-XX:TieredStopAtLevel=1"] }  ${settings} }`;
  const folder = temporaryFolder({ "c.mesos": text });
  const { exitCode, messages } = await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(exitCode, messages).toBe(0);
  const tree = join(folder, "out/m1");
  installZooKeeperTarball(tree, "/opt/zk");
  rmSync(join(tree, "opt/zk/lib/zookeeper.jar"));
  cpSync(home ?? "", join(tree, "opt/zk/lib"), { recursive: true });
  const { stdout } = await runOverRoot(script, tree, address);
  return Array.from(stdout.matchAll(/(\S+):(\d+) /g), ([, host = "", port]) => {
    return `${host.replace(/^\[::ffff:(.*)\]$/, "$1")}:${Number(port) >= 32768 ? "random" : port}`;
  }).toSorted();
}

// Debian's jar supplies the libraries of the admin server.
const everyPort = `packaging = tarball  prefix = "/opt/zk"  version = ${version}  standaloneEnabled = false
  metrics = true  admin.serverPort = 8081  environment { CLASSPATH = "/usr/share/java/zookeeper.jar" }`;
const ports = [2181, 2888, 3888, 7000, 8081];

test.skipIf(home === undefined).each([
  ["127.0.0.2", everyPort, ports.map((port) => `127.0.0.2:${port}`)],
  ["::1", everyPort, ports.map((port) => `[::1]:${port}`)],
  ["10.0.0.1", "", ["*:2181"]],
  // The local connector can't be bound.
  ["127.0.0.3", "environment { JMXPORT = 9010 }", ["*:random", "127.0.0.3:2181", "127.0.0.3:9010", "127.0.0.3:random"]],
])("the listeners of a server at %s", async (address, settings, expected) => {
  expect(await listenersOf(address, settings)).toEqual(expected);
});
