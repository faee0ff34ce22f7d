// The rsync and tar commands in docs/reference/manual-deployment.md copy exactly the compiled files to a host.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { follow, shellIn, type Shell } from "../../../helpers/manual.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { lacks } from "../../../helpers/needs.ts";

const cluster = `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1 { packaging = debian }
masters on m1
agents on m1 { attributes { rack = r1 }  resources = [{ name: cpus, type: SCALAR, scalar: { value: 2 } }] }`;

// The files belong to an ordinary user here, and the host has a link in place of ZooKeeper's directory. For options
// with several parts, the host has a file where the output has a directory, and vice versa.
const setUpHost = `
mkdir -p "$root/etc/alternatives/zk" "$root/etc/zookeeper" "$root/etc/mesos"
rm -rf "$root/etc/zookeeper/conf"
ln -s ../alternatives/zk "$root/etc/zookeeper/conf"
chmod 700 "$root/etc/mesos"
mkdir -p "$root/etc/mesos-slave/resources"
echo 4 >"$root/etc/mesos-slave/resources/cpus"
echo rack:r0 >"$root/etc/mesos-slave/attributes"
cd "$1"
chown -R 4242:4242 .
root=$root bash -c 'ssh() { shift; chroot "$root" "$@"; }; eval "$1"' bash "$2"
stat -c "%U %a %n" "$root/etc/mesos" "$root/etc/mesos/zk" "$root/etc/mesos-master/quorum" "$root/etc" | sed "s|$root||"
readlink "$root/etc/zookeeper/conf"
cat "$root/etc/zookeeper/conf/myid" "$root/etc/mesos-slave/attributes/rack" "$root/etc/mesos-slave/resources"
`;

const copied = `root 700 /etc/mesos
root 644 /etc/mesos/zk
root 644 /etc/mesos-master/quorum
root 755 /etc
../alternatives/zk
1
r1
[{"name":"cpus","type":"SCALAR","scalar":{"value":2}}]
`;

function project(): { readonly local: Shell; readonly withHost: Shell } {
  const folder = temporaryFolder({ "cluster.mesos": cluster });
  const withHost: Shell = async (script) => {
    const { status, stdout, stderr } = await runOverRoot(setUpHost, folder, script);
    return { exit: status, output: stdout + stderr };
  };
  return { local: shellIn({ folder }), withHost };
}

describe.skipIf(lacks("rsync", "namespaces"))("the files of a node", () => {
  test("are copied with tar", async () => {
    const { local, withHost } = project();
    await follow(
      "docs/reference/manual-deployment.md#manual-deployment: mesosc compile cluster.mesos -o out/ --format tar",
      local,
    );
    expect(await follow("docs/reference/manual-deployment.md#manual-deployment: ssh", withHost)).toBe(copied);
  });

  test("are copied with rsync", async () => {
    const { local, withHost } = project();
    await follow("docs/reference/manual-deployment.md#manual-deployment: mesosc compile cluster.mesos -o out/", local);
    const values = { "root@m1:/": '"$root/"' };
    expect(await follow("docs/reference/manual-deployment.md#manual-deployment: (cd", withHost, { values })).toBe(
      copied,
    );
  });
});
