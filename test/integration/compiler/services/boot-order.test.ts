// The real systemd computes the boot order of a node's units together with the system's own.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";

const beforeNetwork = "Wants=network-pre.target\nBefore=network-pre.target";
const early = `DefaultDependencies=no\n${beforeNetwork}`;

/** The dependencies of each unit, starting with the host's firewall. */
const hosts: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Debian's nftables": { nftables: early },
  "Fedora's nftables": { nftables: beforeNetwork },
  "nftables after the network": { nftables: "Wants=network.target\nAfter=network-online.target" },
  firewalld: { firewalld: `${beforeNetwork}\nAfter=dbus.service polkit.service` },
  ufw: { ufw: `${early}\nAfter=local-fs.target` },
  "iptables and an early network": {
    iptables: "",
    "cloud-init": "DefaultDependencies=no\nWants=network-pre.target\nAfter=network-pre.target\nBefore=sysinit.target",
  },
};

/** Returns systemd's messages, and its dump of units and jobs. */
async function simulateBoot(init: string, units: Readonly<Record<string, string>>): Promise<string> {
  const folder = temporaryFolder({
    "c.mesos": `cluster c { os = debian12  init = ${init}  firewall = nftables }
node n at 10.0.0.1
ensemble main on n { backup { to = "/backup/zk" } }
masters on n
agents on n
client app at 10.0.0.9 { uses = [main, masters, tasks]  zk = main/app }`,
  });
  const { exitCode, messages } = await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(exitCode, messages).toBe(0);
  const directory = join(folder, "out/n/etc/systemd/system");
  mkdirSync(join(directory, "multi-user.target.wants"), { recursive: true });
  for (const [name, dependencies] of Object.entries(units)) {
    writeFileSync(join(directory, `${name}.service`), `[Unit]\n${dependencies}\n[Service]\nExecStart=/bin/true\n`);
    symlinkSync(`../${name}.service`, join(directory, `multi-user.target.wants/${name}.service`));
  }
  // systemd's test mode requires an unprivileged user.
  execFileSync("chmod", ["-R", "a+rX", folder]);
  const { stdout, stderr } = spawnSync("/lib/systemd/systemd", ["--test", "--system", "--unit=multi-user.target"], {
    ...(process.getuid?.() === 0 && { uid: 65534, gid: 65534 }),
    env: { SYSTEMD_UNIT_PATH: `${directory}:/lib/systemd/system`, SYSTEMD_LOG_TARGET: "console" },
    encoding: "utf8",
    maxBuffer: 1e8,
  });
  return stderr + stdout;
}

describe.skipIf(lacks("systemd")).each(["systemd", "sysv"])("init = %s", (init) => {
  test.each(Object.entries(hosts))("the table loads after %s, and before the services", async (_, units) => {
    const output = await simulateBoot(init, units);
    expect(output.match(/.*ordering cycle.*/g)).toBeNull();
    const [firewall] = Object.keys(units);
    const services = ["zookeeper", "mesos-master", "mesos-slave"];
    const started = output.match(/(?<=Action: )\S+(?=\.service -> start)/g);
    expect(started).toEqual(expect.arrayContaining([firewall, "c-firewall", ...services]));
    const own = output.split("-> Unit ").find((each) => each.startsWith("c-firewall.service:"));
    expect(own).toContain(`After: ${firewall}.service`);
    expect(own).toContain("After: systemd-sysctl.service");
    for (const service of services) expect(own).toContain(`Before: ${service}.service`);
  });
});
