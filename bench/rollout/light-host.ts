// A host without systemd, cheap enough to start a hundred: namespaces, an overlay file system, and sshd as its first process.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import pLimit from "p-limit";
import type { Lab } from "../../test/e2e/boot/lab.ts";
import { fillLayer } from "../../test/e2e/boot/layer.ts";
import { makeNetwork } from "../../test/e2e/boot/node.ts";
import type { Trees } from "../../test/e2e/boot/trees.ts";

const boot = `set -eu
layers=$1 name=$2 key=$3 root=$1/root
mount -t overlay host -o "lowerdir=/,upperdir=$layers/upper,workdir=$layers/work" "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
mount -t tmpfs -o mode=755 run "$root/run"
cat /proc/sys/kernel/random/uuid >"$root/run/boot_id"
mount --bind "$root/run/boot_id" "$root/proc/sys/kernel/random/boot_id"
mkdir "$root/run/sshd" "$root/run/lock"
cp "$key.pub" "$root/etc/ssh/authorized_keys"
rm -f "$root/root/.bashrc"
ssh-keygen -q -t ed25519 -N "" -f "$root/run/host_key"
hostname "$name"
exec chroot "$root" /usr/sbin/sshd -D -e -f /dev/null -h /run/host_key -o AuthorizedKeysFile=/etc/ssh/authorized_keys \
  -o StrictModes=no -o "Subsystem=sftp internal-sftp"`;

export interface LightHost {
  readonly name: string;
  readonly address: string;
  /** The path of the SSH key that may log in as root. */
  readonly key: string;
}

/** Resolves when the hosts accept SSH connections. They run until the lab is closed. */
export async function startLightHosts(lab: Lab, trees: Trees, hosts: readonly LightHost[]): Promise<void> {
  const limit = pLimit(8);
  await Promise.all(hosts.map((host) => limit(() => startLightHost(lab, trees, host))));
}

async function startLightHost(lab: Lab, trees: Trees, { name, address, key }: LightHost): Promise<void> {
  for (const layer of ["upper", "work", "root"]) mkdirSync(join(lab.layers, name, layer), { recursive: true });
  fillLayer(join(lab.layers, name, "upper"), {
    tree: join(trees.folder, name),
    files: trees.files(name),
    node: name,
    machineId: randomUUID().replaceAll("-", ""),
    hosts: `127.0.0.1 localhost\n${address} ${name}\n`,
  });
  await makeNetwork(lab, name, address);
  const [enter = "", ...args] = lab.enter;
  const namespaces = ["nsenter", `--net=/run/netns/${name}`, "unshare", "--mount", "--pid", "--uts", "--fork"];
  const command = [...args, ...namespaces, "sh", "-c", boot, "boot", join(lab.folder, name), name, key];
  const host = spawn(enter, command, { stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  await new Promise<void>((resolve, reject) => {
    host.on("close", () => reject(new Error(`${name} didn't start: ${log}`)));
    host.stderr.on("data", (data: Buffer) => {
      log += data.toString();
      if (log.includes("Server listening")) resolve();
    });
  });
}
