// The host's side of `install = true`. test/scenarios/packages.scenario.ts has the real package managers.
import { describe, expect, test } from "vitest";
import { lacks } from "../../../helpers/needs.ts";
import { printedBy } from "./host-scripts.ts";

/** Hides the package manager. As a daemon's command, `$interrupt` ends the script without its cleanup. */
const prepare = `rm -f /etc/debian_version; export holder=one; bash /node.sh gather >/dev/null
interrupt='kill -9 $(cat /pid)'
run() { env "$@" bash -c 'echo $$ >/pid; exec bash /node.sh install_software' >/reply; echo $?; } 2>/dev/null`;

describe.skipIf(lacks("namespaces", "iproute2", "util-linux"))("an installation", () => {
  test("is the only change that a host without flock accepts, and only from one run", async () => {
    const steps = `rm /usr/bin/flock; ${prepare}
holder=two bash /node.sh gather | grep ^locked | cut -d ' ' -f 3
run holder=two; run; roll a port; cat /reply; bash /node.sh release; ls /var/lib/mesosc | grep -c rollout`;
    expect(await printedBy(steps)).toMatch(/^one\n2\n0\nflock is missing.*\n0$/);
  });

  test("of a daemon stays unfinished until a command for a daemon succeeds", async () => {
    const steps = `${prepare}
run daemon_services=a "daemon_command=$interrupt"; run; run daemon_services=a daemon_command=false; run; run daemon_services=a; run`;
    expect((await printedBy(steps)).split("\n")).toEqual(["137", "2", "4", "2", "0", "0"]);
  });

  test("doesn't pass its command, which can contain a secret, to the programs that it starts", async () => {
    const steps = `${prepare}
run daemon_services=a 'daemon_command=: hunter2; env >/environment'; grep -c hunter2 /environment`;
    expect(await printedBy(`${steps} || true`)).toBe("0\n0");
  });

  test("doesn't print the output of a failed command that has a secret", async () => {
    const steps = `${prepare}
run daemon_services=a 'daemon_command=mesosc_secret_1=hunter2; echo "$mesosc_secret_1"; false'; cat /reply`;
    const printed = await printedBy(steps);
    expect(printed).toContain("only in /var/lib/mesosc/install.log");
    expect(printed).not.toContain("hunter2");
  });

  test("fails if yum has skipped a package", async () => {
    const steps = `${prepare}; rm -f /usr/bin/dnf
printf '%s\\n' '#!/bin/sh' 'touch /installed' >/usr/local/bin/yum
printf '%s\\n' '#!/bin/sh' '[ -e /installed ] && [ "$3" = found ]' >/usr/local/bin/rpm
chmod +x /usr/local/bin/{yum,rpm}; run 'system_packages=found misspelled'; cat /reply`;
    expect(await printedBy(steps)).toBe("4\nThe repositories have no package misspelled.");
  });

  test("waits for the lock of dpkg, whose message names the holder", async () => {
    const steps = `${prepare}; touch /etc/debian_version
printf '%s\\n' '#!/bin/sh' '[ "$1" = -qy ] && mkdir /tried 2>/dev/null || exit 0' \\
  'echo "dpkg: error: dpkg frontend lock was locked by /usr/bin/apt process with pid 7"; exit 2' >/usr/local/bin/apt-get
chmod +x /usr/local/bin/apt-get; run system_packages=absent; ls -d /tried`;
    expect(await printedBy(steps)).toBe("0\n/tried");
  });

  test.skipIf(lacks("insserv"))("keeps a package from enabling its SysV script", async () => {
    const steps = `${prepare}; rm -f /etc/init.d/* /etc/rc?.d/*
printf '%s\\n' '### BEGIN INIT INFO' '# '{'Provides: a',Required-St{art,op}:,'Default-Start: 2','Default-Stop: 0'} '### END INIT INFO' >/a
run daemon_services=a "daemon_command=insserv; install /a /etc/init.d; update-rc.d a defaults; $interrupt"; ls /etc/rc2.d
run daemon_services=a; update-rc.d a defaults; ls /etc/rc2.d`;
    expect(await printedBy(steps)).toBe("137\nK01a\n0\nS01a");
  });
});
