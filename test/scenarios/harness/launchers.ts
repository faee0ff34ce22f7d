// The ways in which operators start a daemon without mesosc. Each runs a command as a user, and starts it now.
import { cpSync } from "node:fs";
import { unpackedDebianPackage, type DebianPackage } from "../../helpers/debian-packages.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { shell, writeOnHost } from "./hosts.ts";

export type Launcher = (host: Node, command: string, user: string) => Promise<unknown>;

const as = (user: string): string => `setpriv --reuid=${user} --regid=${user} --init-groups`;

/** The lab's sshd doesn't create a scope for each login. */
function inSession(host: Node, script: string): Promise<string> {
  const session = "systemd-run --quiet --scope --slice=user-0.slice";
  const environment = "env -i PATH=$PATH HOME=/root NOTE='two words'";
  return shell(
    host,
    `cd /srv; ulimit -n 3000; ${environment} setsid ${session} sh -c "$1" >>/srv/out 2>&1 </dev/null &`,
    script,
  );
}

export const nohup: Launcher = (host, command, user) => inSession(host, `nohup ${as(user)} ${command} &`);

export const loop: Launcher = async (host, command, user) => {
  await writeOnHost(
    host,
    "/srv/loop",
    `while :; do ${as(user)} ${command}; [ ! -e /srv/no-loop ] || exit; sleep 3; done`,
  );
  await inSession(host, "exec sh /srv/loop");
};

export async function startUnit(host: Node, name: string, settings: string): Promise<void> {
  await writeOnHost(
    host,
    `/etc/systemd/system/${name}.service`,
    `${settings}\n[Install]\nWantedBy=multi-user.target\n`,
  );
  await shell(host, 'systemctl daemon-reload; systemctl --quiet enable --now "$1"', name);
}

export function unit(name: string): Launcher {
  return (host, command, user) =>
    startUnit(host, name, `[Service]\nUser=${user}\nExecStart=${command}\nRestart=always`);
}

/** The unit also starts a process that stands for Kafka. */
export const sharedUnit: Launcher = async (host, command, user) => {
  await writeOnHost(host, "/srv/stack", `${command} &\nexec perl -e sleep\n`);
  await startUnit(host, "stack", `[Service]\nUser=${user}\nExecStart=/bin/sh /srv/stack`);
};

export const rcLocal: Launcher = async (host, command, user) => {
  await writeOnHost(host, "/etc/rc.local", `#!/bin/sh\n${as(user)} ${command} &\n`);
  await shell(host, "chmod +x /etc/rc.local; systemctl daemon-reload; systemctl start rc-local");
};

export const initScript: Launcher = async (host, command, user) => {
  const header = [
    "Provides: quorum",
    "Required-Start:",
    "Required-Stop:",
    "Default-Start: 2 3 4 5",
    "Default-Stop: 0 1 6",
  ];
  const script = `#!/bin/sh
### BEGIN INIT INFO
${header.map((line) => `# ${line}`).join("\n")}
### END INIT INFO
case $1 in
  start) ${as(user)} ${command} >/dev/null 2>&1 & echo $! >/run/quorum.pid ;;
  stop) kill "$(cat /run/quorum.pid)" ;;
esac
`;
  await writeOnHost(host, "/etc/init.d/quorum", script);
  await shell(
    host,
    "chmod +x /etc/init.d/quorum; update-rc.d quorum defaults; systemctl daemon-reload; systemctl start quorum",
  );
};

export const runit: Launcher = async (host, command, user) => {
  install(host, {
    name: "runit",
    version: "2.1.2-54",
    sha256: "2c9a52e80d104c99d68124ea0145056fe2d8a0a2f78deca9312b50075e228e65",
  });
  await writeOnHost(host, "/etc/sv/quorum/run", `#!/bin/sh\nexec chpst -u ${user} ${command}\n`);
  await shell(host, "chmod +x /etc/sv/quorum/run; mkdir -p /etc/service; ln -s /etc/sv/quorum /etc/service/");
  await startUnit(host, "runit", "[Service]\nExecStart=/usr/bin/runsvdir -P /etc/service");
};

export const supervisord: Launcher = async (host, command, user) => {
  install(host, {
    name: "supervisor",
    version: "4.2.5-1",
    sha256: "3a9332c4197c2747b9b5c624efe30fc68941e60c700645910ea9f932503a55ab",
  });
  const own = `[unix_http_server]
file=/run/supervisor.sock
[supervisord]
logfile=/var/log/supervisord.log
[rpcinterface:supervisor]
supervisor.rpcinterface_factory=supervisor.rpcinterface:make_main_rpcinterface
[supervisorctl]
serverurl=unix:///run/supervisor.sock
[include]
files=/etc/supervisor/conf.d/*.conf
`;
  const programs = `[program:quorum]\ncommand=${command}\nuser=${user}\nautostart=true\nautorestart=true\n\n[program:other]\ncommand=perl -e sleep\n`;
  await writeOnHost(host, "/etc/supervisor/supervisord.conf", own);
  await writeOnHost(host, "/etc/supervisor/conf.d/programs.conf", programs);
  await startUnit(
    host,
    "supervisor",
    "[Service]\nExecStart=/usr/bin/supervisord -n -c /etc/supervisor/supervisord.conf",
  );
};

/** Copies the programs of a package of Debian 12 to a running host. */
export function install(host: Node, wanted: Omit<DebianPackage, "suite">): void {
  const folder = unpackedDebianPackage({ suite: "bookworm", ...wanted });
  if (folder === undefined) throw new Error(`${wanted.name} can't be downloaded`);
  cpSync(`${folder}/usr`, `${host.proc()}/root/usr`, { recursive: true, verbatimSymlinks: true });
}
