// What `mesosc import` makes of partial trees, loose files, templates and servers that share a host.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, composeFile, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

interface Result {
  readonly messages: string;
  readonly text: string;
  readonly hasState: boolean;
}

/** With `asArchives`, each top-level directory is packed first. */
async function importing(files: Files, asArchives = false): Promise<Result> {
  const folder = temporaryFolder(files);
  const hosts = [...new Set(Object.keys(files).map((path) => path.replace(/\/.*/, "")))];
  if (asArchives)
    for (const host of hosts) execFileSync("tar", ["-cf", `${host}.tar`, "-C", host, "."], { cwd: folder });
  const operands = asArchives ? hosts.map((host) => `${host}.tar`) : ["."];
  const { messages } = await mesosc(["import", ...operands, "-o", "cluster.mesos"], { folder });
  const text = readFileSync(join(folder, "cluster.mesos"), "utf8");
  return { messages, text, hasState: existsSync(join(folder, "out.deployed")) };
}

test.each([false, true])("says that servers with one address share a host (archives: %s)", async (asArchives) => {
  const list = [1, 2, 3].map((id) => `server.${id}=10.0.0.1:${2887 + id}:${3887 + id};${2180 + id}`).join(" ");
  const files = [1, 2, 3].map((id) => {
    const zk = { ZOO_MY_ID: String(id), ZOO_SERVERS: list };
    return [`n${id}/compose.yaml`, composeFile("zookeeper:3.9", { zk })] as const;
  });
  const { messages, hasState } = await importing(Object.fromEntries(files), asArchives);
  expect(messages).toContain("They share the host 10.0.0.1");
  expect(messages).not.toContain("in common");
  expect(hasState).toBe(false);
});

test("reports duplicate IDs", async () => {
  const service = { ZOO_MY_ID: "1", ZOO_SERVERS: "server.1=a:2888:3888 server.2=b:2888:3888 server.3=c:2888:3888" };
  const { messages } = await importing({
    "c.yml": composeFile("zookeeper:3.4", { a: service, b: service, c: service }),
  });
  expect(messages).toContain("Each has the ID 1");
});

test.each([false, true])("an unrelated job doesn't make a tree complete (archives: %s)", async (asArchives) => {
  const files = { "z1/etc/init/app.conf": "exec /bin/app\n", "z1/etc/zookeeper/conf/zoo.cfg": zooCfg() };
  expect((await importing(files, asArchives)).messages).toMatch(/^read 1 node: ZooKeeper on 1/);
});

test("reports a fork under Type=simple at its line", async () => {
  const { messages } = await importing({
    "z1/etc/systemd/system/zookeeper.service":
      "[Service]\nType=simple\nExecStart=/opt/zk/bin/zkServer.sh start /opt/zk/conf/zoo.cfg >/dev/null &\n",
    "z1/opt/zk/conf/zoo.cfg": zooCfg(),
  });
  expect(messages).toContain("zookeeper.service:3: the command forks");
  expect(messages).not.toContain("no setting for");
});

test("takes the client port from the server lines, and asks about the packaging of a loose file", async () => {
  const hosts = ["a", "b", "c"].map((host) => `${host}:2888:3888;2181`);
  const { messages, text } = await importing({ "zoo.cfg": zooCfg(hosts, basicSettings.replace(/clientPort.*\n/, "")) });
  expect(text).not.toMatch(/clientPort +=|allow /);
  expect(messages).toContain("How is ZooKeeper installed");
});

test("turns placeholders into questions", async () => {
  const hosts = [1, 2, 3].map((id) => `{{ host${id} }}`);
  const { messages, text, hasState } = await importing({
    "zoo.cfg.j2": zooCfg(hosts, basicSettings.replace("2181", "{{ port }}")),
    "zookeeper.service.j2": "[Service]\nUser={{ user }}\nExecStart={{ home }}/bin/zkServer.sh start-foreground\n",
  });
  expect(text).not.toMatch(/unknown-host|\uFDD0|clientPort +=/);
  expect(messages).toMatch(/What are the addresses of zk\[1\.\.3\][^]*Which clientPort/);
  expect(hasState).toBe(false);
});

const agentVariables = "MESOS_MASTER=zk://10.0.0.11:2181/mesos\nMESOS_WORK_DIR=/var/lib/mesos\n";

test.each([
  ["a file of variables", { "agent.env": `${agentVariables}MESOS_RECONFIGURATION_POLICY=additive\n` }],
  [
    "a service with the former name",
    {
      "a1/etc/default/mesos-slave": `${agentVariables}MESOS_RECONFIGURATION_POLICY=additive\n`,
      "a1/etc/systemd/system/mesos-slave.service":
        "[Service]\nEnvironmentFile=/etc/default/mesos-slave\nExecStart=/opt/mesos/sbin/mesos-slave\n",
    },
  ],
])("%s keeps the options of Mesos 1.x", async (_, files) => {
  const { text } = await importing(files);
  expect(text).toMatch(/mesos = 1\./);
  expect(text).toMatch(/reconfiguration_policy += additive/);
});

test("an agent's variables imply an old version only if they need one", async () => {
  expect((await importing({ "agent.env": agentVariables })).text).toMatch(/mesos = 1\./);
  expect((await importing({ "agent.env": `${agentVariables}MESOS_CHECKPOINT=true\n` })).text).toMatch(/mesos = 0\./);
});
