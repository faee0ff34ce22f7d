// Every SysV script starts, stops and reports on its service, with the LSB exit codes.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compile } from "../../../helpers/library.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { lacks } from "../../../helpers/needs.ts";
import { redHatFunctions } from "./red-hat-functions.ts";

const cluster = (os: string): string => `
cluster c { os = ${os}  init = sysv  versions { mesos = 1.4.3  marathon = 1.5.15 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { packaging = tarball  user = zookeeper }
masters on m[1..3]
agents on m1 { packaging = tarball }
framework marathon on m[1..3] { mesos_user = root }
framework chronos on m[1..3] { zk_path = /chronos  chronos.user = root }
`;

const services = ["zookeeper", "mesos-master", "mesos-agent", "marathon", "chronos"];

/** $1: the files of the node; $2: the directory of its scripts; $3: the shell for sh; others: services. */
const eachService = `
rm -rf "$root/etc/zookeeper"
cp -a --remove-destination "$1/." "$root"
ln -sf "$3" "$root/bin/sh"
scripts=$2
shift 3
while read -r program; do
  mkdir -p "$root$(dirname "$program")"
  printf '#!/bin/sh\\nexec sleep 600\\n' >"$root$program"
  chmod 755 "$root$program"
done <"$root/programs"
mkdir -p "$root/usr/share/marathon" "$root/var/lock/subsys"
# call EXPECTED NAME ACTION
call() {
  code=0
  output=$(chroot "$root" "$scripts/$2" "$3" 2>&1) || code=$?
  [ "$code" = "$1" ] || echo "$2 $3 gave $code, not $1: $output"
}
for name; do (
  call 3 "$name" status
  call 0 "$name" start
  call 0 "$name" status
  first=$(cat "$root/run/$name.program")
  call 0 "$name" start
  [ "$first" = "$(cat "$root/run/$name.program")" ] || echo "$name was started twice"
  call 0 "$name" stop
  call 3 "$name" status
  ! kill -0 "\${first%% *}" 2>/dev/null || echo "$name lives after stop"
  call 0 "$name" stop
  call 0 "$name" restart
  call 3 "$name" reload
  for pid in "$(cat "$root/run/$name.pid")" "$(cut -d ' ' -f 1 "$root/run/$name.program")"; do
    kill -9 "$pid"
    while grep -qs '^State:.[^ZX]' "$root/proc/$pid/status"; do sleep 0.1; done
  done
  call 1 "$name" status
  call 0 "$name" start
  call 0 "$name" force-reload
  call 0 "$name" status
  call 0 "$name" stop
  call 2 "$name" dance
  echo "$name is done"
) & done
wait
`;

describe.skipIf(lacks("namespaces", "start-stop-daemon", "dash"))("every script", () => {
  test.each([
    ["debian7", "dash"],
    ["debian7", "bash"],
    // sh is bash on Red Hat.
    ["centos6", "bash"],
  ])("on %s under %s", async (os, shell) => {
    const out = temporaryFolder();
    const compiled = await compile({ source: { text: cluster(os) } });
    expect(compiled.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    await compiled.write(out);
    const [node] = compiled.nodes();
    const programs = node?.services.map(({ command }) => command[0]) ?? [];
    writeFileSync(join(out, "m1/programs"), `${programs.join("\n")}\n`);
    const scripts = os === "centos6" ? "/etc/rc.d/init.d" : "/etc/init.d";
    if (os === "centos6") {
      mkdirSync(join(out, "m1", scripts), { recursive: true });
      writeFileSync(join(out, "m1", scripts, "functions"), redHatFunctions);
    }
    const { stdout, stderr, status } = await runOverRoot(eachService, join(out, "m1"), scripts, shell, ...services);
    const lines = stdout.trimEnd().split("\n").toSorted();
    expect([lines, stderr, status]).toEqual([services.map((name) => `${name} is done`).toSorted(), "", 0]);
  });
});
