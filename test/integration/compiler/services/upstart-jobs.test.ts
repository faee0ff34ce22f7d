// Each version of Upstart accepts its jobs, and the shell runs their scripts.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { definitionsUnder, differentScripts, type Definition } from "../../../helpers/every-service.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { aService, definition as definitionOf, logLibrary } from "../../../helpers/init.ts";
import { runOverRoot } from "../../../helpers/overlay.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { readJob, readOverride, type Job } from "../../../helpers/upstart/job.ts";
import type { UpstartVersion } from "../../../helpers/upstart/stanzas.ts";

const jobs = await definitionsUnder("upstart", 4);

function versionOf({ flavour }: Definition): UpstartVersion {
  return flavour === "0.6.5" ? "0.6.5" : "1.12";
}

function read(definition: Definition): Job {
  const reader = definition.path.endsWith(".override") ? readOverride : readJob;
  return reader(versionOf(definition), definition.text);
}

test("there are jobs for both versions, and overrides that disable the packages' jobs", () => {
  expect(new Set(jobs.map(({ flavour }) => flavour))).toEqual(new Set(["0.6.5", "1"]));
  expect(jobs.filter(({ service }) => service !== undefined).length).toBeGreaterThan(40);
  expect(jobs.some(({ service }) => service === undefined)).toBe(true);
});

test("every job is valid and describes its service", () => {
  for (const definition of jobs) {
    const { from, service } = definition;
    const job = read(definition);
    if (service === undefined) {
      expect(job.words("start"), from).toBeUndefined();
      continue;
    }
    const { stopTimeoutSeconds, openFiles, restart } = service;
    expect(job.words("kill timeout"), from).toEqual([String(stopTimeoutSeconds)]);
    expect(job.words("limit nofile"), from).toEqual([String(openFiles), String(openFiles)]);
    expect(job.words("respawn") === undefined, from).toBe(restart === "no");
    expect(job.words("normal") === undefined, from).toBe(restart !== "on-failure");
    expect([job.words("start")?.[0], job.words("stop")?.[0]], from).toEqual(["on", "on"]);
    expect(job.script(), from).toContain("exec ");
  }
});

/** All distinct scripts, each with a job that contains it. */
function scripts(process?: string): ReadonlyMap<string, Definition> {
  const found = new Map<string, Definition>();
  for (const definition of jobs) {
    const script = read(definition).script(process);
    if (script !== undefined && !found.has(script)) found.set(script, definition);
  }
  return found;
}

test.skipIf(lacks("shellcheck"))("shellcheck accepts every kind of line", async () => {
  const folder = temporaryFolder();
  const names = differentScripts(
    [undefined, "pre-start", "post-stop"].flatMap((process) => [...scripts(process).keys()]),
  ).map((script, index) => {
    // Upstart runs the shell with -e.
    writeFileSync(join(folder, `${String(index)}.sh`), `#!/bin/sh -e\n${script}`);
    return join(folder, `${String(index)}.sh`);
  });
  // SC1091: the environment file is on the node. SC1003, SC2016: values may contain \ and $.
  expect((await runAsync("shellcheck", ["-e", "SC1003,SC1091,SC2016", ...names])).stdout).toBe("");
});

/** Writes its PID, user, working directory, umask and arguments to `/received`. */
const recorder = `#!/bin/sh
printf '%s\\0' "$$" "$(id -un)" "$(pwd)" "$(umask)" "$@" >/received
`;

// sh is bash on EL 6 and dash on Ubuntu. Upstart passes the script through a pipe.
const shells: Readonly<Record<string, string>> = { "0.6.5": "bash", "1": "dash" };

describe.skipIf(lacks("namespaces", "dash"))("run by the shell with -e", () => {
  test("every script passes the arguments to its daemon, in the process that Upstart watches", async () => {
    const folder = temporaryFolder();
    // Jobs that differ only in stanzas that Upstart itself reads run once.
    const services = new Map(
      [...scripts()].flatMap(([script, { service, flavour, from }]) => {
        if (service === undefined) return [];
        const { command, environment, user, workingDirectory } = service;
        const key = JSON.stringify([flavour, command, environment, user, workingDirectory]);
        return [[key, { script, service, shell: shells[flavour] ?? "", from }] as const];
      }),
    );
    expect(services.size).toBeGreaterThan(20);
    [...services.values()].forEach(({ script, service, shell }, index) => {
      const at = join(folder, String(index));
      mkdirSync(at);
      writeFileSync(join(at, "script"), script);
      const { command, user, workingDirectory = "", environmentFile = "" } = service;
      writeFileSync(join(at, "facts"), [shell, command[0], user, workingDirectory, environmentFile, ""].join("\n"));
    });
    writeFileSync(join(folder, "recorder"), recorder, { mode: 0o755 });
    writeFileSync(join(folder, "log.sh"), logLibrary);
    const { status, stderr } = await runOverRoot(eachScript, folder);
    expect([stderr, status]).toEqual(["", 0]);
    for (const [index, { service, from }] of [...services.values()].entries()) {
      const received = readFileSync(join(folder, String(index), "received"), "utf8")
        .split("\0")
        .slice(0, -1);
      const [started, running, user, directory, mask, ...words] = received;
      expect(running, from).toBe(started);
      expect([user, directory, mask], from).toEqual([service.user, service.workingDirectory ?? "/", "0022"]);
      expect(words, from).toEqual(service.command.slice(1));
    }
  });

  test.each([
    ["centos6", "bash", "/var/log/probe.log"],
    ["ubuntu14.04", "dash", "/var/log/upstart/probe.log"],
  ])("a job on %s hides its logs from other users, and limits their size", async (platform, shell, log) => {
    const wait = `for _ in $(seq 300); do [ -s ${log} ] || [ -e ${log}.1 ] || break; sleep 0.1; done`;
    const job = definitionOf("upstart", platform, aService({ command: ["/bin/sh", "/wait"] }));
    const script = readJob(shell === "bash" ? "0.6.5" : "1.12", job).script() ?? "";
    const folder = temporaryFolder({ script, wait, "log.sh": logLibrary });
    const steps = `mkdir -p "$root/etc/mesosc/lib" "$root/var/log/upstart"
cp "$1/log.sh" "$root/etc/mesosc/lib/" && cp "$1/script" "$1/wait" "$root/"
head -c 53000000 /dev/zero >"$root${log}" && : >"$root${log}.1.gz"
chmod 644 "$root${log}"*
chroot "$root" ${shell} -e /script
chroot "$root" sh -c 'stat -c "%a %n" ${log}*; stat -c %s ${log}'`;
    const { stdout, stderr } = await runOverRoot(steps, folder);
    expect([stderr, stdout]).toEqual(["", `640 ${log}\n640 ${log}.1.gz\n640 ${log}.2.gz\n0\n`]);
  });
});

/** Runs the scripts in the directory $1 one after another, as Upstart runs its children. */
const eachScript = `
mkdir -p "$root/etc/mesosc/lib" "$root/var/log/upstart"
cp "$1/log.sh" "$root/etc/mesosc/lib/"
for at in "$1"/*/; do
  { IFS= read -r shell; IFS= read -r program; IFS= read -r user; IFS= read -r folder; IFS= read -r environment; } \\
    <"$at/facts"
  if ! grep -q "^$user:" "$root/etc/passwd"; then
    echo "$user:x:999:999::/:/bin/sh" >>"$root/etc/passwd"
    echo "$user:x:999:" >>"$root/etc/group"
  fi
  mkdir -p "$root\${program%/*}" "$root$folder" "$root\${environment%/*}"
  cp "$1/recorder" "$root$program"
  [ -z "$environment" ] || : >"$root$environment"
  : >"$root/received"
  chmod 666 "$root/received"
  env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/bin:/usr/sbin:/sbin:/bin TERM=linux UPSTART_JOB=job \\
    chroot "$root" /bin/sh -c 'printf "%s\\0" "$$" >/pid; exec "$0" -e /dev/fd/9' "$shell" 9<"$at/script"
  cat "$root/pid" "$root/received" >"$at/received"
done
`;
