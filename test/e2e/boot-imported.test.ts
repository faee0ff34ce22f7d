// A manually configured cluster can be imported, and keeps running with the files that mesosc generates.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hostScript } from "../../src/operations/runtime-files.ts";
import { mesosc } from "../helpers/cli.ts";
import { runAsync } from "../helpers/installed.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { leadingMaster, registeredAgent, untilRegistered } from "./boot/mesos.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { installPackages } from "./boot/packages.ts";

const addresses = { m1: "10.77.0.1", m2: "10.77.0.2", a1: "10.77.0.3" };
const zk = `zk://${addresses.m1}:2181/mesos\n`;
const password = "admin:opensesame";

/**
 * Two masters with quorum 1, an agent with a custom name, an option that Mesos has removed, and a password in a file. ZooKeeper
 * is started by a custom script, has a drop-in that only systemd finds, and its file is edited later. An agent is enabled but doesn't run.
 */
const written: Readonly<Record<keyof typeof addresses, Readonly<Record<string, string>>>> = {
  m1: {
    // Omits the lab's Java options, which import would find.
    "/etc/systemd/system.conf.d/plain.conf": "[Manager]\nDefaultEnvironment=\n",
    "/etc/systemd/system/zookeeper.service": `[Service]
User=zookeeper
ExecStartPre=+/usr/bin/install -d -o zookeeper /var/lib/zookeeper /var/log/zookeeper
ExecStart=/bin/sh /usr/local/bin/run-zk
`,
    "/usr/local/bin/run-zk": "ulimit -n 9000\nexec /usr/share/zookeeper/bin/zkServer.sh start-foreground\n",
    "/usr/local/lib/systemd/system/zookeeper.service.d/own.conf": "[Service]\nRestartSec=7\nUMask=0027\n",
    "/etc/systemd/system/multi-user.target.wants/zookeeper.service": "-> ../zookeeper.service",
    "/etc/systemd/system/multi-user.target.wants/marathon.service": "-> /lib/systemd/system/marathon.service",
    "/etc/systemd/system/mesos-slave.service": "-> /dev/null",
    "/etc/zookeeper/conf_example/myid": "1\n",
    "/etc/zookeeper/conf_example/zoo.cfg":
      "tickTime=500\ndataDir=/var/lib/zookeeper\nclientPort=2181\nadmin.enableServer=false\n4lw.commands.whitelist=srvr,conf\n",
    "/etc/mesos-master/ip": addresses.m1,
    "/etc/marathon/conf/http_credentials": password,
  },
  m2: {
    "/etc/systemd/system/mesos-slave.service.d/off.conf": "[Unit]\nConditionPathExists=/nonexistent\n",
    "/etc/mesos-master/ip": addresses.m2,
  },
  a1: {
    "/etc/systemd/system/mesos-master.service": "-> /dev/null",
    "/etc/default/mesos-slave": "MASTER=`cat /etc/mesos/zk`\nexport MESOS_CHECKPOINT=true\n",
    "/etc/mesos-slave/ip": addresses.a1,
    "/etc/mesos-slave/systemd_enable_support": "false",
    "/etc/mesos-slave/work_dir": "/data/mesos",
    "/etc/mesos-slave/hostname": "worker.example.com",
    "/etc/mesos-slave/attributes/rack": "r1",
  },
};

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper"))("a running cluster", () => {
  let lab: Lab;
  let nodes: Readonly<Record<keyof typeof addresses, Node>>;
  let id = "";

  beforeAll(async () => {
    lab = await openLab("10.77.0.254");
    const folder = join(lab.folder, "written");
    for (const [name, files] of Object.entries(written)) {
      const tree = join(folder, name);
      for (const [path, text] of Object.entries({ ...files, "/etc/mesos/zk": zk })) {
        mkdirSync(dirname(tree + path), { recursive: true });
        if (text.startsWith("-> ")) symlinkSync(text.slice(3), tree + path);
        else writeFileSync(tree + path, text, { mode: text === password ? 0o600 : 0o644 });
      }
    }
    await installPackages(folder, Object.keys(written));
    nodes = await makeNodes(lab, { folder, files: () => [] }, addresses);
    await Promise.all(Object.values(nodes).map((node) => node.boot()));
    const leader = await leadingMaster(lab, [nodes.m1, nodes.m2]);
    await untilRegistered(lab, leader, { agents: ["worker.example.com"], frameworks: ["marathon"] });
    id = await registeredAgent(lab, nodes.a1);
  });

  afterAll(closeLabs);

  it("is imported from the files collected on its hosts", async () => {
    mkdirSync(join(lab.folder, "nodes"));
    const edit = "sed -i s/=500/=700/ $0 && touch -d '+1 minute' $0";
    expect(await nodes.m1.run("sh", "-c", edit, "/etc/zookeeper/conf_example/zoo.cfg")).toMatchObject({ status: 0 });
    for (const node of Object.values(nodes)) {
      const [program = "", ...words] = [...node.enter(), "sh", "-c", "TMPDIR=/tmp sh -s | base64"];
      const { stdout, stderr } = await runAsync(program, words, hostScript("collector"));
      expect(stderr).toBe("");
      writeFileSync(join(lab.folder, "nodes", `${node.name}.tar`), Buffer.from(stdout, "base64"));
    }
    const { messages } = await mesosc(["import", "nodes", "-o", "cluster.mesos"], lab);
    expect(messages).toMatchInlineSnapshot(`
      "read 3 nodes: ZooKeeper on 1, Mesos master on 2, Mesos agent on 1, Marathon on 1
      wrote cluster.mesos (55 lines) and 1 secret in secrets/
      wrote out.deployed: the deployed state, for \`mesosc plan\`

      Unconfirmed: the settings of a1, m[1..2] come from files, not from running processes. To confirm them, import with --ssh or --collector.

      compared with the original configuration, by service:
        m1       marathon      identical
        m[1..2]  mesos-master  identical
        m1       zookeeper     identical
        a1       mesos-slave   identical
        where the original services set no value, mesosc uses open_files = 16384, restart = always, stop_timeout = 30s

      not imported:
        a1  /etc/default/mesos-slave: Mesos agent 1.4.1 has no option checkpoint
        m1  /usr/local/lib/systemd/system/zookeeper.service.d/own.conf:3: mesosc doesn't import UMask; use a drop-in
        a1, m[1..2]  /etc/chronos: no service that starts at boot reads it

      2 errors in the existing configuration: masters-even, quorum-wrong
      kept 5 unsafe values; the TODO comments in the cluster file name the safe choices

      Resolve these questions, then remove their TODO lines from the cluster file. If an assumption is correct, just remove its line:
        Should Mesos agent run on m2? The service mesos-slave is enabled, but isn't running. Assumed that it shouldn't. If it should, start it and import again. Otherwise, disable it, so that it doesn't start at the next boot.
        Which version of marathon does the cluster run? Assumed one that fits the configuration. If that is wrong, change \`versions\` in the \`cluster\` block.
        Which tickTime should ZooKeeper use on m1? /etc/zookeeper/conf/zoo.cfg has 700, but the running process has 500. Imported what runs. If the file is right, make the same change in the cluster file.
        Does /etc/zookeeper/conf/zoo.cfg still match ZooKeeper on m1? The file changed after the process started. Imported it, except for the settings that the process reported. Undo any change that shouldn't take effect in the first rollout.
      "
    `);
    expect(readFileSync(join(lab.folder, "cluster.mesos"), "utf8")).toMatchInlineSnapshot(`
      "# Unconfirmed: the settings of a1, m[1..2] come from files, not from running processes.
      # TODO: Should Mesos agent run on m2? The service mesos-slave is enabled, but isn't running. Assumed that it shouldn't. If it should, start it and import again. Otherwise, disable it, so that it doesn't start at the next boot.
      # TODO: Which version of marathon does the cluster run? Assumed one that fits the configuration. If that is wrong, change \`versions\` in the \`cluster\` block.
      # TODO: Which tickTime should ZooKeeper use on m1? /etc/zookeeper/conf/zoo.cfg has 700, but the running process has 500. Imported what runs. If the file is right, make the same change in the cluster file.
      # TODO: Does /etc/zookeeper/conf/zoo.cfg still match ZooKeeper on m1? The file changed after the process started. Imported it, except for the settings that the process reported. Undo any change that shouldn't take effect in the first rollout.
      cluster imported {
        os       = debian12
        # TODO: any host can connect, unless something else restricts the ports; set \`firewall = nftables\`
        firewall = none
        versions { mesos = 1.4.1  marathon = 1.4.13 }
      }

      node m[1..2] at 10.77.0.[1..2]
      node a1      at 10.77.0.3

      ensemble main on m1 {
        tickTime                = 500
        4lw.commands.whitelist  = [srvr, conf]
        initLimit               = unset
        syncLimit               = unset
        # TODO: old snapshots and transaction logs are never deleted, so the disk fills up unless another job purges them; remove \`autopurge.purgeInterval\`
        autopurge.purgeInterval = 0
        snapshotSizeFactor      = 0.33
        forceSnapshotSync       = false
        # TODO: JMX listens on a random port of every address; remove \`JMXDISABLE\` to turn JMX off
        environment { JMXDISABLE = unset }
        service     { restart_delay = 7s  open_files = 9000 }
      }

      # mesosc: allow masters-even imported from the existing cluster
      masters on m* {
        log_dir  = "/var/log/mesos"
        # mesosc: allow quorum-wrong imported from the existing cluster
        quorum   = 1
        hostname = unset
        service { open_files = 8192 }
      }

      agents on a1 {
        log_dir  = "/var/log/mesos"
        hostname = worker.example.com
        work_dir = "/data/mesos"
        attributes { rack = r1 }
        service    { open_files = 8192 }
      }

      framework marathon on m1 {
        http_credentials = secret("file:secrets/marathon-http_credentials")
        # TODO: tasks run as root; set \`user\` in each app, because \`mesos_user\` can't change once Marathon runs
        mesos_user       = root
        hostname         = unset
        # TODO: the framework can advertise a loopback address; remove \`LIBPROCESS_IP\` to use the node's
        environment { LIBPROCESS_IP = unset }
        service     { restart_delay = 20s }
      }
      "
    `);
  });

  it("keeps running with the compiled files, and the agent keeps its ID", async () => {
    const file = join(lab.folder, "cluster.mesos");
    writeFileSync(file, readFileSync(file, "utf8").replaceAll(/^# TODO.*\n/gm, ""));
    expect(await mesosc(["compile", "cluster.mesos", "-o", "out", "--format", "tar"], lab)).toMatchObject({
      exitCode: 0,
    });
    const services = { m1: ["zookeeper", "mesos-master", "marathon"], m2: ["mesos-master"], a1: ["mesos-slave"] };
    for (const [name, node] of Object.entries(nodes)) {
      const archive = readFileSync(join(lab.folder, "out", `${name}.tar`)).toString("base64");
      const unpack = "base64 -d | tar -x -C / --keep-directory-symlink && systemctl daemon-reload && systemctl restart";
      const restart = `${unpack} ${services[name as keyof typeof services].join(" ")}`;
      const [program = "", ...words] = [...node.enter(), "sh", "-c", restart];
      expect(await runAsync(program, words, archive)).toEqual({ status: 0, stdout: "", stderr: "" });
    }
    const leader = await leadingMaster(lab, [nodes.m1, nodes.m2]);
    const state = await untilRegistered(lab, leader, { agents: ["worker.example.com"], frameworks: ["marathon"] });
    expect(state.slaves.map((agent) => agent.id)).toEqual([id]);
  });
});
