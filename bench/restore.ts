// Times a restore of 1 GB beside tar. operations.md says what is counted.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { median, medianRatio, printRatio, printRow } from "./measure.ts";
import { sized } from "./size.ts";

const rounds = Number(process.argv[2] ?? sized(5, 1));
const mesosc = join(import.meta.dirname, "../dist/mesosc.js");
// On a disk, because a restore waits until its data is durable.
const folder = mkdtempSync(join(tmpdir(), "mesosc-bench-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));

/** Without Java, the host skips the load check, which backup.ts measures. */
const cluster = `cluster bench { os = debian12  firewall = none }
node zk at 127.0.0.1
# mesosc: allow ensemble-single one host is measured
ensemble main on zk { dataDir = "/srv/data"  dataLogDir = "/srv/logs"  jvm { home = "/nonexistent" } }
`;

/** Runs /srv/rounds in a copy-on-write view of this host. /srv is the directory $1. */
const isolated = `
mount -t tmpfs none /mnt
mkdir /mnt/upper /mnt/work /mnt/root
mount -t overlay none -o lowerdir=/,upperdir=/mnt/upper,workdir=/mnt/work /mnt/root
mount -t proc none /mnt/root/proc
mount --bind /dev /mnt/root/dev
mount --bind "$1" /mnt/root/srv
exec chroot /mnt/root bash -e /srv/rounds`;

/** Prints a line for each measurement: its name, its seconds, and the peak memory of its largest process in KB. */
const script = `
cd /srv
rm -rf /etc/fstab /var/lib/mesosc
id zookeeper >/dev/null 2>&1 || useradd zookeeper
mkdir -p files/{data,log}/version-2 stopped unverified
head -c ${sized(950, 5)}M /dev/urandom >files/data/version-2/snapshot.100000001
head -c ${sized(74, 1)}M /dev/urandom >files/log/version-2/log.100000001
printf '%s\\n' format=1 daemon=zookeeper cluster=bench ensemble=main node=zk version=3.8.0 zxid=0x100000002 \\
  time=2026-01-01T00:00:00Z reason=manual >files/backup.properties
(cd files && sha256sum backup.properties */version-2/* >SHA256SUMS && tar -cf ../backup.tar backup.properties */version-2/* SHA256SUMS)
rm -r files/{data,log}
export backup=$(sha256sum <files/SHA256SUMS | cut -c -64) PATH=/srv/stopped:$PATH
printf '#!/bin/sh\\n[ "$2" != status ]\\n' >stopped/service
# Looks the data's checksums up instead of computing them.
cat >unverified/sha256sum <<'END'
#!/bin/sh
file=$(readlink /proc/$$/fd/0)
sum=$(grep "version-2/\${file##*/}$" /srv/files/SHA256SUMS) || exec /usr/bin/sha256sum "$@"
echo "\${sum%% *}  -"
END
chmod +x stopped/service unverified/sha256sum
step() { bash /srv/out/zk/.services/zookeeper.sh "restore_$1" "$backup" 1000 "\${@:2}"; }
restore() { step stage /srv/upload.tar && rm upload.tar && step stop && step swap bench; }
export -f step restore
measure() {
  rm -rf data logs unpacked /var/lib/mesosc/zookeeper.restore
  mkdir -p {data,logs}/version-2 unpacked
  sync
  /usr/bin/time -f "$1 %e %M" -o result bash -c "$2" >output 2>&1 || { cat output >&2; exit 1; }
  cat result
}
for _ in {1..${rounds}}; do
  measure tar 'tar -xf backup.tar -C unpacked && sync'
  measure host 'ln backup.tar upload.tar && PATH=/srv/unverified:$PATH restore'
  measure uploaded 'cp --reflink=never backup.tar upload.tar && PATH=/srv/unverified:$PATH restore'
  measure verified 'cp --reflink=never backup.tar upload.tar && restore'
  measure controller "'${process.execPath}' '${mesosc}' restore backup.tar --dry-run"
done`;

writeFileSync(join(folder, "cluster.mesos"), cluster);
writeFileSync(join(folder, "rounds"), script);
execFileSync(process.execPath, [mesosc, "compile", "-o", "out", "--format", "ansible"], { cwd: folder, stdio: "pipe" });
const namespaces = ["--mount", "--net", "--pid", "--fork", "--kill-child"];
const output = execFileSync("unshare", [...namespaces, "sh", "-ec", isolated, "sh", folder], { encoding: "utf8" });
const lines = output.split("\n").map((line) => line.split(" "));

function column(name: string, index: number): readonly number[] {
  return lines.filter(([each]) => each === name).map((line) => Number(line[index]));
}

function printCase(title: string, name: string, goal?: number): void {
  const [seconds, ratio] = [`${median(column(name, 1)).toFixed(2)} s`, medianRatio(column(name, 1), column("tar", 1))];
  if (goal === undefined) printRow(title, seconds, `${ratio.toFixed(2)} ×`);
  else printRatio(title, seconds, ratio, goal);
}

printCase("tar -x && sync", "tar");
printCase("unpacking and swapping on a host", "host", 1.5);
printCase("  with the archive's copy to the host", "uploaded", 1.5);
printCase("  with verification too", "verified");
printCase("verification on the controller", "controller");
for (const [title, name] of Object.entries({ tar: "tar", "a host": "verified", mesosc: "controller" }))
  printRow(`peak memory of ${title}`, `${(Math.max(...column(name, 2)) / 1024).toFixed(1)} MB`);
