// An ensemble on hosts that boot with the real sysvinit.
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { prepareE2eSuite } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { serveSsh } from "./boot/ssh.ts";
import { reboot, sysvinitPackages, withSysvinit } from "./boot/sysvinit.ts";
import { blankTrees } from "./boot/trees.ts";
import { keepWriting } from "./boot/writer.ts";
import { untilModes } from "./boot/zookeeper.ts";
import { writeCluster } from "../helpers/folder.ts";

const addresses = { zk1: "10.76.0.1", zk2: "10.76.0.2", zk3: "10.76.0.3" };
const packages = lacks(...bootedHosts, "java", "zookeeper", "openssh", "python3", "insserv")
  ? undefined
  : sysvinitPackages();

describe.skipIf(packages === undefined)("sysvinit", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let nodes: Readonly<Record<keyof typeof addresses, Node>>;
  let all: readonly Node[];

  function write(settings: string, init = "sysv"): void {
    const source = `cluster prod { os = debian12  firewall = none  init = ${init} }
node zk[1..3] at 10.76.0.[1..3]
ensemble main on zk* { forceSnapshotSync = true  jvm { heap = 128MB  options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"] }  ${settings} }
`;
    writeCluster(join(folder, "prod.mesos"), source);
  }

  async function mesosc(command: string, succeeds = true): Promise<string> {
    const line = `mesosc ${command} --ssh-config ssh_config prod.mesos; echo "exit code $?"`;
    const output = await runInBash(line, { folder, enter: lab.enter });
    expect(output.endsWith("exit code 0\n"), output).toBe(succeeds);
    return output;
  }

  const processes = (): Promise<string[]> => Promise.all(all.map((node) => outputOf(node, "pgrep", "java")));

  beforeAll(async () => {
    lab = await openLab("10.76.0.254");
    const names = Object.keys(addresses);
    nodes = await makeNodes(lab, withSysvinit(blankTrees(lab, names), names, packages ?? []), addresses);
    all = Object.values(nodes);
    await Promise.all(all.map((node) => node.boot()));
    await serveSsh(folder, all);
    write("");
    await mesosc("apply --yes");
  });

  it("restarts the servers while a client writes", async () => {
    write("maxClientCnxns = 99");
    const stopWriting = keepWriting(lab, all);
    expect(await mesosc("apply --yes")).not.toContain("Replaced files");
    const { lost, count, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(count).toBeGreaterThan(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(10));
  });

  it("reports the servers that wouldn't start at boot, and enables them without a restart", async () => {
    const before = await processes();
    await nodes.zk1.run("sed", "-i", "s/ zookeeper//", "/etc/init.d/.depend.start");
    await nodes.zk2.run("update-rc.d", "zookeeper", "disable");
    const status = await mesosc("status --ssh --format json", false);
    expect(new Set(status.match(/zk\d(?= doesn't start at boot)/g)), status).toEqual(new Set(["zk1", "zk2"]));
    expect(await mesosc("apply --yes")).toContain("enable at boot on zk1 and zk2, without a restart");
    expect(await processes()).toEqual(before);
  });

  it("is healthy after a reboot, with an empty plan, and a stopped server stays down until its start", async () => {
    await mesosc("stop zk3 --yes");
    await Promise.all(all.map(reboot));
    await untilModes(lab, [nodes.zk1, nodes.zk2], ["leader", "follower"]);
    expect((await nodes.zk3.run("pgrep", "java")).status).toBe(1);
    await serveSsh(folder, all);
    await mesosc("start --yes");
    await untilModes(lab, all, ["leader", "follower", "follower"]);
    expect(await mesosc("apply --dry-run")).toMatch(/no changes/i);
    await mesosc("status --ssh");
  });

  it("reports a crash, also after the script has restarted the server", async () => {
    await nodes.zk1.run(
      "sh",
      "-c",
      "kill -KILL $(pgrep java); until grep -q 'status 137' /var/log/zookeeper.log; do sleep 1; done",
    );
    const status = await runInBash("mesosc status --ssh --ssh-config ssh_config; true", { folder, enter: lab.enter });
    expect(status).toMatch(
      /zookeeper on zk1.*:\n +ended +\d+s ago, killed by SIGKILL\n[^]*tail -n 200 \/var\/log\/zookeeper.log/,
    );
    await untilModes(lab, all, ["leader", "follower", "follower"]);
  });

  it("names the error of the last crash, and a remedy that works", async () => {
    const edit = "echo JVMFLAGS=-XX:+Gone >>/etc/zookeeper/conf/environment; service zookeeper restart";
    await nodes.zk1.run("sh", "-c", `${edit}; until grep -q 'status 1$' /var/log/zookeeper.log; do sleep 1; done`);
    expect(await mesosc("status --ssh", false)).toMatch(
      /Unrecognized VM option 'Gone'\n.*\n +remedy +Run `mesosc apply`/,
    );
    await mesosc("apply --yes");
    expect(await mesosc("status --ssh")).not.toContain("remedy");
  });

  it("refuses an init system that the hosts don't run", async () => {
    write("maxClientCnxns = 99", "systemd");
    expect(await mesosc("apply --dry-run", false)).toContain("the host runs sysvinit, not systemd");
  });
});
