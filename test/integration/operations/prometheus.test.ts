// A real Prometheus scrapes real ZooKeeper servers and the textfile collector, and evaluates the alert rules.
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";
import { lacks } from "../../helpers/needs.ts";
import { installed, maven } from "../compiler/clients/products.ts";
import { makeProcesses, type Running } from "../simulators/harness/processes.ts";
import { classPath, zooKeeperCommand } from "../simulators/harness/zookeeper.ts";

const hasPrograms = !lacks("java", "mvn", "prometheus", "zookeeper");

const version = process.env["ZOOKEEPER_VERSION"] ?? "3.9.4";
const home = hasPrograms
  ? installed("zookeeper-metrics", `${maven} -Dzookeeper=${version}`, "zookeeper-metrics.pom.xml")
  : undefined;

/** Loopback addresses that only this process uses. */
const network = `127.${128 + ((process.pid >> 8) % 127)}.${process.pid % 256}`;
const [prometheus, exporter] = [`${network}.9:19090`, `${network}.9:19100`];

/** Both clusters describe the same ensemble. The rules of `scraped` use its endpoint, and those of `probed` use `status`. */
function clusterFiles(folder: string): Record<"scraped" | "probed", string> {
  const common = `clientPort = 12181  clientPortAddress = "\${node.address}"  maxClientCnxns = 5  dataDir = "${folder}/\${node.name}"`;
  const cluster = (name: string, settings: string): string => `cluster ${name} { os = debian12 }
node z[1..5] at ${network}.[1..5]
ensemble main on z[1..3] { observers = z4  packaging = tarball  version = ${version}  ${common}  ${settings} }
`;
  return {
    scraped: cluster("scraped", 'metrics = true  metricsProvider.httpHost = "${node.address}"'),
    probed: `${cluster("probed", "")}ensemble single on z5 { ${common} }\n`,
  };
}

/** The labels of each series in the result. */
async function query(expr: string): Promise<readonly Record<string, string>[]> {
  const response = await fetch(`http://${prometheus}/api/v1/query?query=${encodeURIComponent(expr)}`);
  const { data } = (await response.json()) as { data: { result: { metric: Record<string, string> }[] } };
  return data.result.map(({ metric }) => metric);
}

test.skipIf(home === undefined)("the rules' metrics exist, and stopped servers fire alerts", async () => {
  const folder = temporaryFolder();
  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  const print = async (command: string): Promise<string> => {
    const { exitCode, results, messages } = await mesosc(command.split(" "), { folder });
    expect(exitCode, messages).toBe(0);
    return results;
  };

  let rules = "";
  for (const [name, text] of Object.entries(clusterFiles(folder))) {
    write(`${name}.mesos`, text);
    await print(`compile ${name}.mesos -o ${name}`);
    const own = await print(`client-config ${name}.mesos --for prometheus --alerts`);
    // The delays take minutes, so only `promtool test rules` covers them.
    write(`${name}.rules`, own.replaceAll(/for: \d+m/g, "for: 0s"));
    rules += own;
  }
  const start = (id: number, output: string, jars: readonly string[]): Running => {
    mkdirSync(join(folder, `z${id}`));
    write(`z${id}/myid`, String(id));
    return processes.start(zooKeeperCommand(join(folder, output, `z${id}/etc/zookeeper/conf/zoo.cfg`), jars));
  };
  const jars = [`${home}/*`, ...classPath];
  const servers = [...[1, 2, 3, 4].map((id) => start(id, "scraped", jars)), start(5, "probed", classPath)];
  write(
    "prometheus.yml",
    `global: { scrape_interval: 4s, evaluation_interval: 1s }
rule_files: ["*.rules"]
${await print("client-config scraped.mesos --for prometheus")}
  - { job_name: node, honor_labels: true, static_configs: [{ targets: ["${exporter}"], labels: { role: admin } }] }
`,
  );
  const textfile = ["--collector.disable-defaults", "--collector.textfile", "--collector.textfile.directory=."];
  processes.start(["prometheus-node-exporter", `--web.listen-address=${exporter}`, ...textfile], { cwd: folder });
  const files = ["--config.file=prometheus.yml", "--storage.tsdb.path=data"];
  processes.start(["prometheus", `--web.listen-address=${prometheus}`, ...files], { cwd: folder });

  const polling = { interval: 1000, timeout: waitTimeout };
  const firing = async (names = "ServerDown|QuorumAtRisk|NoLeader|HealthUnknown|StatusStale"): Promise<string[]> => {
    write("status.new", await print("status probed.mesos --format prometheus --timeout 30"));
    renameSync(join(folder, "status.new"), join(folder, "status.prom"));
    const alerts = await query(`ALERTS{alertstate="firing",alertname=~".*(${names})"}`);
    return alerts
      .map(({ cluster, role, alertname, node = "" }) => `${cluster}/${role} ${alertname} ${node}`.trim())
      .sort();
  };
  const inBoth = (...alerts: readonly string[]): string[] =>
    alerts.flatMap((alert) => [`probed/main ZooKeeper${alert}`, `scraped/main ZooKeeper${alert}`]).sort();

  // ssh.test.ts covers the metric of that alert.
  expect(rules).toMatch(/^# Only a few alerts, such as ZooKeeperDataCorrupt, require .* --ssh/m);
  const withoutSsh = rules.replaceAll(/alert: ZooKeeperDataCorrupt\n.*?for:|\w+\{[^}]*source="hosts"\}/gs, "");
  // Healthy servers reach no threshold.
  const whileHealthy = withoutSsh.replaceAll(/,state=~"[^"]*"|mesosc_zookeeper_threshold_reached\{[^}]*\}/g, "");
  const selectors = new Set(whileHealthy.match(/[\w:]+\{\w[^}]*\}/g));
  expect(selectors.size).toBeGreaterThan(20);
  const findings = async (): Promise<string[]> => {
    const found = await firing();
    for (const selector of selectors) if ((await query(selector)).length === 0) found.push(`missing: ${selector}`);
    return [...found, ...servers.filter(({ ended }) => ended() !== undefined).map((server) => server.output())];
  };
  await expect.poll(findings, polling).toEqual([]);

  const exceedLimit = async (): Promise<string[]> => {
    for (let count = 0; count < 6; count++) {
      const socket = connect({ host: `${network}.4`, port: 12181, localAddress: `${network}.8` });
      socket
        .on("error", () => undefined)
        .resume()
        .unref();
    }
    return (await firing("ConnectionsRejected")).filter((alert) => alert.endsWith("z4"));
  };
  await expect.poll(exceedLimit, polling).toEqual(inBoth("ConnectionsRejected z4"));

  servers[2]?.child.kill("SIGKILL");
  await expect.poll(() => firing(), polling).toEqual(inBoth("ServerDown z3", "QuorumAtRisk"));
  servers[0]?.child.kill("SIGKILL");
  await expect
    .poll(() => firing(), polling)
    .toEqual(inBoth("NoLeader", ...[1, 2, 3, 4].map((id) => `ServerDown z${id}`)));
});
