// An ensemble from an unknown layout, started without mesosc, is imported over SSH and taken over while a client writes.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { quickJava } from "../helpers/java.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite, startE2eCluster } from "./boot/e2e-cluster.ts";
import { openLab } from "./boot/lab.ts";
import { outputOf } from "./boot/services.ts";
import { blankTrees } from "./boot/trees.ts";
import { keepWriting } from "./boot/writer.ts";
import { untilModes } from "./boot/zookeeper.ts";

const addresses = { z1: "10.79.0.1", z2: "10.79.0.2", z3: "10.79.0.3" };

/** `$1` is the server ID. */
const install = `mkdir -p /opt/acme/lib /opt/acme/etc /srv/acme && cd /opt/acme
cp /usr/share/java/zookeeper.jar lib/zookeeper-3.8.0.jar
printf '%s\\n' tickTime=500 initLimit=40 syncLimit=20 dataDir=/srv/acme clientPort=2181 admin.enableServer=false \\
  ${Object.values(addresses)
    .map((address, index) => `server.${index + 1}=${address}:2888:3888`)
    .join(" ")} >etc/quorum.conf
echo "$1" >/srv/acme/myid
chown -R zookeeper: /srv/acme`;

const java = `/usr/bin/java -Xmx96m ${quickJava} -cp /opt/acme/lib/* org.apache.zookeeper.server.quorum.QuorumPeerMain /opt/acme/etc/quorum.conf`;

// The lab's sshd doesn't create a scope for each login.
const withNohup = `set -f; env -i PATH=$PATH setsid -f systemd-run --quiet --scope setpriv --reuid=zookeeper --regid=zookeeper --init-groups \\
  sh -fc 'nohup ${java} &' >/var/log/acme.log 2>&1 </dev/null`;

const withUnit = `printf '%s\\n' [Service] User=zookeeper 'ExecStart=${java}' Restart=always UnsetEnvironment=JAVA_TOOL_OPTIONS \\
  [Install] WantedBy=multi-user.target >/etc/systemd/system/acme.service
systemctl --quiet enable --now acme`;

/** It has the name of the generated service, which doesn't know its PID file. */
const withInitScript = `cat >/etc/init.d/zookeeper <<'END'
#!/bin/sh
### BEGIN INIT INFO
# Provides: zookeeper
# Required-Start:
# Required-Stop:
# Default-Start: 2 3 4 5
# Default-Stop: 0 1 6
### END INIT INFO
set -f
unset JAVA_TOOL_OPTIONS
case $1 in
  start) start-stop-daemon --start --background --make-pidfile --pidfile /run/acme.pid --chuid zookeeper --exec ${java.replace(" ", " -- ")} ;;
  stop) kill "$(cat /run/acme.pid)" ;;
esac
END
chmod +x /etc/init.d/zookeeper && update-rc.d zookeeper defaults && systemctl daemon-reload && systemctl start zookeeper`;

describe.skipIf(lacks(...rollouts))("an ensemble that was started manually", () => {
  const folder = prepareE2eSuite();

  it("is handed over to the generated service, and loses no write", async () => {
    const lab = await openLab("10.79.0.254");
    const e2e = await startE2eCluster(folder, lab, blankTrees(lab, Object.keys(addresses)), addresses);
    const servers = Object.values(e2e.nodes);
    for (const [index, start] of [withNohup, withInitScript, withUnit].entries()) {
      const started = await servers[index]?.run("bash", "-ec", `${install}\n${start}`, "bash", String(index + 1));
      expect(started).toMatchObject({ status: 0, stderr: "" });
    }
    await untilModes(lab, servers, ["leader", "follower", "follower"]);
    const stopWriting = keepWriting(lab, servers);

    const options = [
      "IdentityFile=$ANSIBLE_PRIVATE_KEY_FILE",
      "StrictHostKeyChecking=no",
      "UserKnownHostsFile=/dev/null",
    ];
    const ssh = `--ssh-user root --deadline ${Math.ceil(scaledSeconds(60))} --ssh-option ${options.join(" --ssh-option ")}`;
    const imported = await runInBash(
      `mesosc import --ssh ${Object.values(addresses).join(" ")} ${ssh} -o prod.mesos; cat prod.mesos; mesosc plan prod.mesos`,
      e2e.session,
    );
    expect(imported).toContain(
      "rolling restart of z[1..3], leader last; handover: stop the unmanaged process on z1, and stop and disable the service `acme` on z3\n",
    );
    const output = await e2e.succeed(readFileSync(join(folder, "prod.mesos"), "utf8"));

    const { count, lost, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(count).toBeGreaterThan(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(10));
    for (const node of servers)
      expect(await outputOf(node, "ps", "-C", "java", "-o", "unit="), output).toBe("zookeeper.service");
    expect(await outputOf(e2e.nodes.z3, "systemctl", "is-enabled", "acme", "zookeeper")).toBe("disabled\nenabled");
    expect(readFileSync(join(folder, "out.deployed"), "utf8")).not.toContain("predecessor");
    expect(await runInBash("mesosc plan prod.mesos", e2e.session)).toContain("no changes");
  });
});
