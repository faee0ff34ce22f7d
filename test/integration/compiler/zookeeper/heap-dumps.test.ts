// Tests whether Java writes a heap dump when ZooKeeper's start script runs it with the generated files.
import { join } from "node:path";
import { expect, test } from "vitest";
import { installZooKeeperTarball } from "../../../e2e/boot/zookeeper-tarball.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";

/** The server can't start with so little metaspace. Prints the dumps in the working directory and in /srv. */
const script = `
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
ZOOCFGDIR=/etc/zookeeper/conf unshare --net timeout 60 chroot "$root" "$2/bin/zkServer.sh" start-foreground 2>&1 |
  grep -o OutOfMemoryError | sort -u
cd "$root" && find . srv -maxdepth 1 -name '*.hprof' -printf '%h\\n'
`;

const tarball = 'packaging = tarball  prefix = "/opt/zk"';

test.skipIf(lacks("namespaces", "java", "zookeeper")).each([
  ["Debian's package writes no heap dump", "", "/usr/share/zookeeper", "", ""],
  ["a tarball writes no heap dump", tarball, "/opt/zk", "", ""],
  [
    "a heap dump goes to the path in the cluster file",
    `${tarball}  user = zookeeper`,
    "/opt/zk",
    ', "-XX:HeapDumpPath=/srv"',
    "srv\n",
  ],
])("%s", async (_, settings, prefix, option, dumps) => {
  const text = `cluster c { os = debian12 }
node m1 at 127.0.0.1
ensemble main on m1 { ${settings}  jvm { heap = 64MB  options = ["-XX:MaxMetaspaceSize=3m"${option}] } }`;
  const folder = temporaryFolder({ "c.mesos": text });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  installZooKeeperTarball(join(folder, "out/m1"), "/opt/zk");
  const { stdout } = await runOverRoot(script, join(folder, "out/m1"), prefix);
  expect(stdout).toBe(`OutOfMemoryError\n${dumps}`);
});
