// The playbook reads the leading master's view through any master, in all versions.
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { eventually, makeProcesses } from "../../simulators/harness/processes.ts";
import { startCluster } from "../../operations/loopback-cluster.ts";

/** Writes the scripts that run on the masters' hosts: the facts about the masters, and the functions that read them. */
async function writeScripts(folder: string, nodes: readonly string[]): Promise<readonly string[]> {
  const words = ["compile", "c.mesos", "-o", "ansible", "--format", "ansible", "--force"];
  const { exitCode, messages } = await mesosc(words, { folder });
  if (exitCode !== 0) throw new Error(messages);
  return nodes.map((node) => join(folder, `ansible/${node}/.services/mesos-master.sh`));
}

interface MasterState {
  readonly cause?: string;
  readonly message?: string;
  readonly clock: number;
  readonly agents: Readonly<Record<string, { readonly is_present: boolean; readonly registered: number }>>;
}

const parser = `
import dataclasses, json, sys
from mesosc_rollout.facts.master_state import parse_master_state
print(json.dumps(dataclasses.asdict(parse_master_state(sys.stdin.read().splitlines(), 0)), default=list))`;

/** Runs the script, and parses its output with the executor's code. */
async function masterStateFrom(script: string): Promise<MasterState> {
  const plugins = join(script, "../../../action_plugins");
  const pipeline = 'bash "$0" roster agents frameworks | PYTHONPATH="$1" python3 -B -c "$2"';
  const { stdout, stderr } = await runAsync("bash", ["-c", pipeline, script, plugins, parser]);
  expect(stderr).toBe("");
  return JSON.parse(stdout) as MasterState;
}

/** The IDs of the agents that have registered since then. */
function registeredIn({ agents = {} }: MasterState, since = 0): readonly string[] {
  return Object.keys(agents).filter((id) => agents[id]?.is_present === true && agents[id].registered >= since);
}

const clusterText = (folder: string, version: string): string => `cluster c {
  os = debian12  packaging = tarball  cgroups = v1
  versions { zookeeper = 3.8.0  mesos = ${version} }
}
node m[1..3] at 127.0.88.[1..3]
node a[1..2] at 127.0.88.[11..12]
# mesosc: allow ensemble-single it is a test
ensemble main on m1 {
  packaging = debian  tickTime = 500  clientPortAddress = "\${node.address}"  dataDir = "${folder}/out/m1/zookeeper-data"
}
masters on m* {
  zk_session_timeout = 4s  credentials = [{ principal: "a", secret: "s3cret-42" }]  authenticate_${version.startsWith("0") ? "slaves" : "agents"} = true
}
agents on a* { credential = { principal: "a", secret: "s3cret-42" } }
`;

const isReady = !lacks("java", "python3", "zookeeper");

test.skipIf(!isReady).each(["0.19.1", "0.23.1", "1.11.0"])(
  "the master state of Mesos %s lists the agents",
  async (version) => {
    const processes = makeProcesses();
    const folder = temporaryFolder({});
    onTestFinished(() => processes.stopAll());
    const text = clusterText(folder, version);
    writeCluster(join(folder, "c.mesos"), text);
    const service = version.startsWith("0") ? "mesos-slave" : "mesos-agent";
    const cluster = await startCluster(
      processes,
      folder,
      text,
      { m1: ["zookeeper", "mesos-master"], m2: ["mesos-master"], m3: ["mesos-master"], a1: [service], a2: [service] },
      {
        versions: { mesos: version, marathon: "1.11.24", chronos: "3.0.2" },
        packaging: { mesos: "tarball", marathon: "tarball", chronos: "tarball" },
      },
    );
    const scripts = await writeScripts(folder, ["m1", "m2", "m3"]);
    const ids = await Promise.all(
      ["a1", "a2"].map((node) =>
        eventually("an agent with an id", async () => {
          const { stdout } = await runAsync("bash", [
            join(folder, `ansible/${node}/.services/${service}.sh`),
            "identity",
          ]);
          return stdout.trim() || undefined;
        }),
      ),
    );
    for (const script of scripts) {
      await eventually("both agents", async () => {
        const listed = registeredIn(await masterStateFrom(script));
        return ids.every((id) => listed.includes(id)) || undefined;
      });
    }

    // After its restart, the agent finds a master that rejects it.
    const unit = join(folder, `out/a2/etc/systemd/system/${service}.service`);
    await setTimeout(1000);
    const { clock } = await masterStateFrom(scripts[1] ?? "");
    await cluster.stop("a2", service);
    writeFileSync(unit, readFileSync(unit, "utf8").replace(/ "?--credential=\S+/, ""));
    cluster.start("a2", service);
    await setTimeout(3000);
    const state = await masterStateFrom(scripts[1] ?? "");
    expect(registeredIn(state)).toContain(ids[0]);
    expect(registeredIn(state, clock)).not.toContain(ids[1]);
  },
);

describe.skipIf(lacks("python3"))("a master that doesn't return the lists", () => {
  const queryMasterState = async (listener: RequestListener) => {
    const server = createServer(listener);
    await new Promise<void>((resolve) => server.listen(5050, "127.0.88.21", resolve));
    onTestFinished(() => void server.close());
    const text = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
node m at 127.0.88.21
ensemble main { servers = ["127.0.0.1:2181"] }
# mesosc: allow masters-single it is a test
masters on m`;
    const [script = ""] = await writeScripts(temporaryFolder({ "c.mesos": text }), ["m"]);
    return masterStateFrom(script);
  };
  const metrics = { "master/slaves_active": 4, "master/frameworks_active": 2, "master/tasks_running": 7 };
  const leadsWith = (counts: object) =>
    JSON.stringify({ "master/elected": 1, "registrar/state_store_ms": 9, ...counts });
  const leads = leadsWith(metrics);

  test.each<[string, RequestListener, string, string]>([
    ["rejects the credentials", (_, response) => response.writeHead(401).end(), "refused", "rejects the credentials"],
    ["has no leader", (_, response) => response.writeHead(503).end(), "leaderless", "reports no leader"],
    ["has no registry", (_, response) => response.end('{"master/elected":1}'), "leaderless", "hasn't recovered"],
    ["hangs up", (request) => request.destroy(), "silent", "doesn't answer"],
    [
      "is cut off in a list",
      ({ url }, response) => response.end(url === "/slaves" ? '{"slaves":[{"id":"S1"}' : leads),
      "silent",
      "incomplete",
    ],
  ])("%s", async (_, listener, cause, message) => {
    expect(await queryMasterState(listener)).toEqual({ cause, message: expect.stringContaining(message) });
  });

  test.each(Object.keys(metrics))("omits the metric %s", async (name) => {
    const answer = leadsWith({ ...metrics, [name]: undefined });
    expect(await queryMasterState((_, response) => response.end(answer))).toEqual({
      cause: "silent",
      message: expect.stringContaining("incomplete"),
    });
  });

  test("hides the lists, but still reports the counts", async () => {
    const pages: Record<string, string> = {
      "/metrics/snapshot": leads,
      "/state-summary": '{"frameworks":[{"name":"a","active":true},{"name":"b","active":false}]}',
    };
    const answer: RequestListener = ({ url = "" }, response) =>
      url in pages ? response.end(pages[url]) : response.writeHead(403).end(`Endpoint '${url}' is disabled`);
    expect(await queryMasterState(answer)).toMatchObject({
      agents_hidden: "The master at 127.0.88.21:5050 doesn't answer: `firewall_rules` disables `/slaves`.",
      active_agents: 4,
      frameworks: [{ name: "a" }],
      hidden_frameworks: 1,
    });
  });
});
