// The write of `mesosc status`, with a real ZooKeeper server.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openConnection, type Endpoint } from "../../../src/operations/status/probe/connection.ts";
import { openHostConnection } from "../../../src/operations/status/probe/host-connection.ts";
import { probeCluster } from "../../../src/operations/status/probe-cluster.ts";
import { probeWrites } from "../../../src/operations/status/members/probe-writes.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { eventually, makeProcesses } from "../simulators/harness/processes.ts";
import { startZooKeeper } from "../simulators/harness/zookeeper.ts";
import { localRelay } from "./local-relay.ts";

const endpoint: Endpoint = { host: "127.0.85.7", port: 2181, credentials: "", tls: undefined };
const milliseconds = 60_000;

async function ask(command: string): Promise<string> {
  const response = await openConnection(endpoint).ask(command, { milliseconds, bytes: 1e6 });
  return "why" in response ? response.why : response.body.toString();
}

test.skipIf(lacks("java", "zookeeper"))("the write commits, and leaves neither a znode nor a session", async () => {
  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const folder = temporaryFolder({});
  const settings = `clientPort=2181\nclientPortAddress=${endpoint.host}\ndataDir=${folder}\n4lw.commands.whitelist=*\n`;
  writeFileSync(join(folder, "zoo.cfg"), `${settings}admin.enableServer=false\n`);
  startZooKeeper(processes, join(folder, "zoo.cfg"));
  let srvr = "";
  const readIfServing = async () => (srvr = await ask("srvr")).includes("Mode: standalone") || undefined;
  await eventually("a healthy server", readIfServing, () => srvr);
  const [znodes = ""] = /Node count: \d+\n/.exec(srvr) ?? [];

  const text = `cluster c { os = debian12 }\nnode z1 at ${endpoint.host}\nensemble main on z1`;
  const direct = await probeCluster(analysisOf(text).checked ?? expect.unreachable(), undefined, milliseconds);
  const connectOnHost = (at: Endpoint) => openHostConnection("zookeeper", at, localRelay());
  const services = direct.services.map((each) => ({ ...each, service: { ...each.service, connectOnHost } }));
  for (const status of [direct, { ...direct, services }])
    expect(await probeWrites(status, milliseconds)).toEqual([{ isCommitted: true }]);

  // Each write has opened and closed a session.
  expect(await ask("srvr")).toContain(`Zxid: 0x4\nMode: standalone\n${znodes}`);
  expect(await ask("dump")).toMatch(/Session Sets \(\d+\)\/\(0\)/);
});
