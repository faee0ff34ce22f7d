// Runs a shell script in a private mount namespace, where `$root` is a copy-on-write view of the root directory.
import { runAsync, type RunResult } from "./installed.ts";

/** Users that the packages create. */
const accounts = ["marathon", "zookeeper"];

const prelude = `
umask 022
mount -t tmpfs none /mnt
mkdir /mnt/upper /mnt/work /mnt/root
root=/mnt/root
mount -t overlay none -o lowerdir=/,upperdir=/mnt/upper,workdir=/mnt/work "$root"
mount -t proc none "$root/proc"
mount --bind /dev "$root/dev"
mkdir -p "$root/run/lock"
# An absolute link leads out of the overlay, so a write through it must fail.
for directory in /etc /opt /usr; do [ ! -d "$directory" ] || mount --rbind -o ro "$directory" "$directory"; done
[ ! -L "$root/var/lock" ] || ln -sfn ../run/lock "$root/var/lock"
id=7001
for account in ${accounts.join(" ")}; do
  while grep -q ":$id:" "$root/etc/passwd" "$root/etc/group"; do id=$((id + 1)); done
  grep -q "^$account:" "$root/etc/passwd" || echo "$account:x:$id:$id::/:/bin/false" >>"$root/etc/passwd"
  grep -q "^$account:" "$root/etc/group" || echo "$account:x:$id:" >>"$root/etc/group"
done
`;

/** `words` become `$1` and so on. Changes under `$root` are lost afterwards, and remaining processes are killed. */
export function runOverRoot(text: string, ...words: readonly string[]): Promise<RunResult> {
  return runAsync("unshare", [
    "--mount",
    "--pid",
    "--fork",
    "--kill-child",
    "sh",
    "-e",
    "-c",
    prelude + text,
    "sh",
    ...words,
  ]);
}
