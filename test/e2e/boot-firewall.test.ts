// A flushed firewall comes back, and a daemon doesn't start without it, on a host with the real systemd or sysvinit, and the real nft.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { prepareE2eSuite } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { serveSsh } from "./boot/ssh.ts";
import { sysvinitPackages, withSysvinit } from "./boot/sysvinit.ts";
import { blankTrees } from "./boot/trees.ts";
import { writeCluster } from "../helpers/folder.ts";

const packages = lacks(...bootedHosts, "java", "zookeeper", "openssh", "python3", "insserv", "nft")
  ? undefined
  : sysvinitPackages();

const refusal = "mesosc: not starting zookeeper: its firewall rules can't be loaded:";
const startAnyway = "start --yes --set ignore_preflight=software-missing";
const [hideNft, restoreNft] = ["mv /usr/sbin/nft /root/", "mv /root/nft /usr/sbin/"];

/** Opens a session from a declared and an undeclared address, and prints which of them still gets answers once one doesn't. */
const sessions = `import select, socket, struct, time
def ask(connection, request):
    connection.sendall(struct.pack(">i", len(request)) + request)
    return bool(select.select([connection], [], [], 8)[0] and connection.recv(99))
held = [socket.create_connection(("10.75.0.1", 2181), 5, (source, 0)) for source in ("10.75.0.254", "10.75.0.253")]
assert all(ask(each, struct.pack(">iqiqi16s", 0, 0, 40000, 0, 16, b"")) for each in held)
deadline = time.time() + 60
while all(answers := [ask(each, struct.pack(">ii", -2, 11)) for each in held]) and time.time() < deadline: time.sleep(0.1)
print(*("kept" if each else "cut" for each in answers))
`;

describe.skipIf(packages === undefined).each(["systemd", "sysv"])("a firewall with init = %s", (init) => {
  const folder = prepareE2eSuite();
  const isSystemd = init === "systemd";
  let lab: Lab;
  let node: Node;

  function write(settings: string, options = ""): void {
    const source = `cluster prod { os = debian12  init = ${init}  ${settings} }
node zk1 at 10.75.0.1
ensemble main on zk1 {
  ${options}
  jvm { heap = 128MB  options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"] }
  service { restart_delay = 1s  ${isSystemd ? "hardening = true" : ""} }
}
client operators at 10.75.0.254 { uses = [main] }
`;
    writeCluster(join(folder, "prod.mesos"), source);
  }

  async function mesosc(command: string, succeeds = true): Promise<string> {
    const line = `mesosc ${command} --ssh-config ssh_config; echo "exit code $?"`;
    const output = await runInBash(line, { folder, enter: lab.enter });
    expect(output.endsWith("exit code 0\n"), output).toBe(succeeds);
    return unwrapped(output);
  }

  const shell = (script: string): Promise<string> => outputOf(node, "sh", "-c", script);
  const daemon = (): Promise<string> => shell("pgrep java");
  const log = (): Promise<string> => (isSystemd ? node.journal("zookeeper") : shell("cat /var/log/zookeeper.log"));

  beforeAll(async () => {
    lab = await openLab("10.75.0.254");
    const blank = blankTrees(lab, ["zk1"]);
    const trees = isSystemd ? blank : withSysvinit(blank, ["zk1"], packages ?? []);
    node = (await makeNodes(lab, trees, { zk1: "10.75.0.1" })).zk1;
    await node.boot();
    await serveSsh(folder, [node]);
    write("firewall = none");
    await mesosc("apply --yes");
  });

  it("is refused without nft, and is enabled without a restart", async () => {
    const before = await daemon();
    await shell(hideNft);
    // The host has the package, so installing it doesn't bring the command back.
    for (const install of ["", "install = true"]) {
      write(`firewall = nftables  ${install}`);
      expect(await mesosc("apply --yes", false)).toContain("the firewall needs nft, which is not installed");
      expect(await shell("find /etc -name '*prod-firewall*'")).toBe("");
    }
    await shell(restoreNft);
    write("firewall = nftables");
    await mesosc("apply --yes");
    if (isSystemd) await shell("systemctl restart prod-firewall nftables; systemctl stop prod-firewall nftables");
    expect(await daemon()).toBe(before);
  });

  it("comes back after a flush, also after a reboot, unless the operator has opened the ports", async () => {
    const tables = (): Promise<string> => shell("nft list tables");
    const comesBack = async (): Promise<void> => {
      await expect
        .poll(() => shell("bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; echo srvr >&3; cat <&3' 2>&1"))
        .toContain("Mode");
      // The first flush is undone right before the watcher's pause, so the second leaves time to connect.
      await shell("nft -f /etc/nftables.conf");
      await expect.poll(tables, { timeout: 60_000, interval: 1000 }).toContain("mesosc-prod");
      await shell("nft -f /etc/nftables.conf");
      expect(await runInBash("python3 sessions.py", { folder, enter: lab.enter })).toBe("kept cut\n");
    };
    writeFileSync(join(folder, "sessions.py"), sessions);
    const device = "$(ip -o address show to 10.75.0.254 | cut -d ' ' -f 2)";
    await runInBash(`ip address add 10.75.0.253/24 dev ${device}`, { folder, enter: lab.enter });
    await mesosc("apply --yes");
    await comesBack();
    await shell("sync");
    await node.cut();
    await node.boot();
    await serveSsh(folder, [node]);
    expect(await tables()).toContain("mesosc-prod");
    await comesBack();

    await shell("rm /etc/mesosc/*.firewall-guard.sh; nft delete table inet mesosc-prod; sleep 25");
    if (isSystemd) await shell("systemctl restart nftables prod-firewall");
    expect(await tables()).not.toContain("mesosc-prod");
    await mesosc("apply --yes");
    expect(await tables()).toContain("mesosc-prod");
  });

  it.each([
    ["nft is missing", hideNft, restoreNft],
    ["syntax error", "echo invalid >>/etc/mesosc/prod-firewall.nft", "sed -i '$d' /etc/mesosc/prod-firewall.nft"],
  ])("is at risk before its next start: %s", async (cause, damage, repair) => {
    await shell(damage);
    const output = await mesosc("status --ssh", false);
    await shell(repair);
    expect(output).toMatch(new RegExp(`zk1 is at risk[^]*its firewall rules can't be loaded: .*${cause}`));
  });

  it("keeps a rollout from stopping a daemon that couldn't start again", async () => {
    const before = await daemon();
    await shell(
      `${hideNft}; printf '#!/bin/sh\\necho Protocol not supported >&2; exit 1' >/usr/sbin/nft; chmod +x /usr/sbin/nft`,
    );
    write("firewall = nftables", "maxClientCnxns = 99");
    expect(await mesosc("apply --yes --allow downtime", false)).toContain("Protocol not supported");
    expect(await daemon()).toBe(before);
    await shell(restoreNft);
    write("firewall = nftables");
    await mesosc("apply --yes");
  });

  it("keeps `mesosc restart` from stopping a daemon that couldn't start again", async () => {
    const before = await daemon();
    await shell("echo invalid >>/etc/mesosc/prod-firewall.nft");
    expect(await mesosc("restart zookeeper --yes --allow downtime", false)).toContain(
      `${refusal} /etc/mesosc/prod-firewall.nft`,
    );
    expect(await daemon()).toBe(before);
  });

  it("blocks an automatic restart until the rules load", async () => {
    await shell("nft flush ruleset; kill -KILL $(pgrep java)");
    await expect.poll(log).toMatch(new RegExp(`${refusal} .*syntax error`));
    expect(await daemon()).toBe("");
    await shell("sed -i '$d' /etc/mesosc/prod-firewall.nft");
    await expect.poll(daemon).not.toBe("");
    expect(await shell("nft list tables")).toBe("table inet mesosc-prod");
  });

  it("blocks a start at boot or by an operator, and reports the cause", async () => {
    await shell(`${hideNft}; sync`);
    await node.cut();
    await node.boot();
    await serveSsh(folder, [node]);
    expect(await log()).toContain(`${refusal} nft is missing`);
    expect(await node.run("service", "zookeeper", "restart")).toMatchObject({ status: 1 });
    expect(await mesosc("status --ssh", false)).toMatch(
      /nft is missing[^]*cause +the firewall's rules can't be loaded/,
    );
    expect(await mesosc("start --yes", false)).toContain("the firewall needs nft, which is not installed");
    expect(await mesosc(startAnyway, false)).toContain(`${refusal} nft is missing`);
    expect(await daemon()).toBe("");
  });

  it("allows the emergency start that the log recommends, until a rollout restores the guard", async () => {
    await shell(/(?<=without the firewall, run as root: ).*/.exec(await log())?.[0] ?? "");
    await mesosc(startAnyway);
    expect(await mesosc("status --ssh", false)).toContain("/etc/mesosc/zookeeper.firewall-guard.sh is missing");
    await shell(restoreNft);
    await mesosc("apply --yes");
    expect(await shell("ls /etc/mesosc; nft list tables")).toMatch(/firewall-guard[^]*mesosc-prod/);
  });

  it("is removed without a restart, even if nft fails, and then blocks no start", async () => {
    const before = await daemon();
    await shell(`nft flush ruleset; ${hideNft}; ln -s /bin/false /usr/sbin/nft`);
    write("firewall = none");
    await mesosc("apply --yes");
    expect(await daemon()).toBe(before);
    expect(await shell("find /etc /run -name '*prod-firewall*' -o -name '*firewall-guard*'")).toBe("");
    expect(await node.run("service", "zookeeper", "restart")).toMatchObject({ status: 0 });
    await expect.poll(daemon).not.toBe("");
  });
});
