// The rsync and tar commands in docs/rollout.md copy exactly the compiled files to a host.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { lacks } from "../../../helpers/needs.ts";

const page = readFileSync(join(import.meta.dirname, "../../../../docs/rollout.md"), "utf8");

/** The documented command that copies files to `m1`. */
function documented(program: string): string {
  const lines = page.replaceAll("|\n", "|").split("\n");
  const line = lines.find((text) => text.includes("root@m1") && text.includes(program));
  if (line === undefined) throw new Error(`no line with ${program}`);
  return line;
}

const cluster = `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1 { packaging = debian }
masters on m1
agents on m1 { attributes { rack = r1 }  resources = [{ name: cpus, type: SCALAR, scalar: { value: 2 } }] }`;

// The files belong to an ordinary user here, and the host has a link in place of ZooKeeper's directory. For options
// with several parts, the host has a file where the output has a directory, and vice versa.
const setUpHost = `
ssh() { shift; chroot "$root" "$@"; }
mkdir -p "$root/etc/alternatives/zk" "$root/etc/zookeeper" "$root/etc/mesos"
rm -rf "$root/etc/zookeeper/conf"
ln -s ../alternatives/zk "$root/etc/zookeeper/conf"
chmod 700 "$root/etc/mesos"
mkdir -p "$root/etc/mesos-slave/resources"
echo 4 >"$root/etc/mesos-slave/resources/cpus"
echo rack:r0 >"$root/etc/mesos-slave/attributes"
cd "$1"
chown -R 4242:4242 .
eval "$(printf %s "$2" | sed "s|root@m1:/|$root/|")"
stat -c "%U %a %n" "$root/etc/mesos" "$root/etc/mesos/zk" "$root/etc/mesos-master/quorum" "$root/etc" | sed "s|$root||"
readlink "$root/etc/zookeeper/conf"
cat "$root/etc/zookeeper/conf/myid" "$root/etc/mesos-slave/attributes/rack" "$root/etc/mesos-slave/resources"
`;

describe.skipIf(lacks("rsync", "namespaces"))("the files of a node", () => {
  test.each([
    ["rsync", "tree"],
    ["tar", "tar"],
  ])("are copied with %s", async (program, format) => {
    const folder = temporaryFolder({ "c.mesos": cluster });
    await mesosc(["compile", "c.mesos", "-o", "out", "--format", format], { folder });
    const { stdout, stderr } = await runOverRoot(setUpHost, folder, documented(`${program} `));
    expect(stderr).toBe("");
    expect(stdout).toBe(`root 700 /etc/mesos
root 644 /etc/mesos/zk
root 644 /etc/mesos-master/quorum
root 755 /etc
../alternatives/zk
1
r1
[{"name":"cpus","type":"SCALAR","scalar":{"value":2}}]
`);
  });
});
