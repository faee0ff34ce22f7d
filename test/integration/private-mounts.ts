// Runs shell commands in a mount namespace, where they can change /etc and mount file systems without affecting the host.
import { run, type RunResult } from "../helpers/installed.ts";

/** /srv and /run are empty, /etc, /usr and /var are overlays, and there is no fstab. `disk PATH` mounts an empty file system. */
const setup = `set -e
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /srv
for name in etc usr var; do
  mkdir -p /run/layers/$name /run/layers/$name.work
  mount -t overlay overlay -o lowerdir=/$name,upperdir=/run/layers/$name,workdir=/run/layers/$name.work /$name
done
rm -rf /etc/fstab /var/lib/mesosc
disk() { mkdir -p "$1" && mount -t tmpfs tmpfs "$1"; }
`;

/** Processes that the commands leave behind are killed. */
export function withPrivateMounts(commands: string, shell = "dash"): RunResult {
  return run("unshare", ["--mount-proc", "--pid", "--fork", "--kill-child", shell, "-c", setup + commands]);
}
