// Does the playbook know whether agents are registered, in all releases, with any leader?
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { mesosc } from "../cli/in-memory.ts";
import { temporaryFolder } from "../kit/folder.ts";
import { patience } from "../kit/patience.ts";
import { needs, needsProgram, runAside } from "../kit/real.ts";
import { eventually, makeProcesses } from "./doubles/rig/processes.ts";
import { hasZooKeeper } from "./doubles/rig/zookeeper.ts";
import { startCluster } from "./loopback/cluster.ts";

/** Writes what runs on the machines of masters: the facts about them, and the functions that read these. */
async function writeScripts(folder: string, nodes: readonly string[]): Promise<readonly string[]> {
  const words = ["compile", "c.mesos", "-o", "ansible", "--format", "ansible", "--force"];
  const { exitCode, messages } = await mesosc(words, { folder });
  if (exitCode !== 0) throw new Error(messages);
  return nodes.map((node) => join(folder, `ansible/${node}/.services/mesos-master.sh`));
}

async function registered(script: string, tries: number, ...words: readonly string[]) {
  const { status, stdout, stderr } = await runAside("env", [
    `tries=${String(tries)}`,
    "bash",
    script,
    "registered",
    ...words,
  ]);
  return { status, text: (stdout + stderr).trim() };
}

const clusterText = (folder: string, release: string): string => `cluster c {
  os = debian12  packaging = tarball  cgroups = v1
  versions { zookeeper = 3.8.0  mesos = ${release} }
}
node m[1..3] at 127.0.88.[1..3]
node a[1..2] at 127.0.88.[11..12]
# mesosc: allow ensemble-single it is a test
ensemble main on m1 {
  packaging = debian  tickTime = 500  clientPortAddress = "\${node.address}"  dataDir = "${folder}/out/m1/zookeeper-data"
}
masters on m* {
  zk_session_timeout = 4s  credentials = [{ principal: "a", secret: "s3cret-42" }]  authenticate_${release.startsWith("0") ? "slaves" : "agents"} = true
}
agents on a* { credential = { principal: "a", secret: "s3cret-42" } }
`;

const isReady = [needsProgram("java"), needs("libzookeeper-java", hasZooKeeper())].every(Boolean);

test.skipIf(!isReady).each(["0.19.1", "0.23.1", "1.11.0"])("the leading master of Mesos %s knows", async (release) => {
  const processes = makeProcesses();
  const folder = temporaryFolder({});
  onTestFinished(() => processes.stopAll());
  const text = clusterText(folder, release);
  writeFileSync(join(folder, "c.mesos"), text);
  const service = release.startsWith("0") ? "mesos-slave" : "mesos-agent";
  const cluster = await startCluster(
    processes,
    folder,
    text,
    { m1: ["zookeeper", "mesos-master"], m2: ["mesos-master"], m3: ["mesos-master"], a1: [service], a2: [service] },
    {
      releases: { mesos: release, marathon: "1.11.24", chronos: "3.0.2" },
      packaging: { mesos: "tarball", marathon: "tarball", chronos: "tarball" },
    },
  );
  const scripts = await writeScripts(folder, ["m1", "m2", "m3"]);
  const ids = await Promise.all(
    ["a1", "a2"].map((node) =>
      eventually("an agent with an id", async () => {
        const { stdout } = await runAside("bash", [
          join(folder, `ansible/${node}/.services/${service}.sh`),
          "identity",
        ]);
        return /"([^"]*\d)"/.exec(stdout)?.[1];
      }),
    ),
  );
  for (const script of scripts)
    expect(await registered(script, patience / 1000, "0", ...ids)).toEqual({ status: 0, text: "" });
  expect(await registered(scripts[0] ?? "", 1, "0", "nobody-S7", ...ids)).toEqual({ status: 1, text: "nobody-S7" });

  // It finds a master after its restart, which refuses it.
  const unit = join(folder, `out/a2/etc/systemd/system/${service}.service`);
  const { stdout: time } = await runAside("bash", [scripts[1] ?? "", "clock"]);
  await cluster.stop("a2", service);
  writeFileSync(unit, readFileSync(unit, "utf8").replace(/ "?--credential=\S+/, ""));
  cluster.start("a2", service);
  expect(await registered(scripts[1] ?? "", 3, time.replace("clock", "").trim(), ids[1] ?? "")).toEqual({
    status: 1,
    text: ids[1],
  });
});

describe("a master that doesn't tell", () => {
  const ask = async (listener: RequestListener) => {
    const server = createServer(listener);
    await new Promise<void>((resolve) => server.listen(5050, "127.0.88.21", resolve));
    onTestFinished(() => void server.close());
    const text = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
node m at 127.0.88.21
ensemble main { servers = ["127.0.0.1:2181"] }
# mesosc: allow masters-single it is a test
masters on m`;
    const [script = ""] = await writeScripts(temporaryFolder({ "c.mesos": text }), ["m"]);
    return registered(script, 2, "0", "x-S1");
  };

  test("says why", async () => {
    expect(await ask((_, response) => response.writeHead(401).end())).toEqual({
      status: 2,
      text: "The master at 127.0.88.21:5050 refuses the login of the cluster file.",
    });
  });

  test("names the setting", async () => {
    const leads = '{"master/elected":1}';
    const answer: RequestListener = ({ url = "" }, response) =>
      url === "/slaves" ? response.writeHead(403).end("Endpoint '/slaves' is disabled") : response.end(leads);
    expect(await ask(answer)).toEqual({
      status: 2,
      text: "The master at 127.0.88.21:5050 doesn't answer: `firewall_rules` disables `/slaves`.",
    });
  });

  test("has no leader", async () => {
    expect(await ask((_, response) => response.writeHead(503).end())).toEqual({
      status: 2,
      text: "The master at 127.0.88.21:5050 knows no leader.",
    });
  });
});
