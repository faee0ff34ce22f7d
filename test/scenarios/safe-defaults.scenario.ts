// Upgrades of ensembles that mesosc 0.11.0 deployed with its defaults, under which a tarball runs as root with remote JMX.
import { expect, it } from "vitest";
import { programOf } from "../../bench/release.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { installations, nodeRange } from "./harness/cluster-files.ts";
import { applyWithoutDowntime, defaultTimeout } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { createLog, report } from "./harness/report.ts";
import { startWorkload } from "./harness/workload.ts";

const version = "3.9.7";
const sources = {
  package: "",
  tarball: `packaging = tarball  version = ${version}  software { mirror = "${mirror}" }`,
};

/** The secret makes one generated file private. The lab gives every service JAVA_TOOL_OPTIONS. */
const clusterFile = (source: string): string => `cluster c { os = debian12  firewall = none  install = true }
${nodeRange("1..3")}
ensemble main on z* {
  ${source}
  dataLogDir = "/txlog/zookeeper"  log_dir = "/var/log/zk"
  jvm { heap = 96MB }
  service { hardening = true }
  environment { JAVA_TOOL_OPTIONS = "${quickJava}"  TOKEN = secret("env:TOKEN") }
}
`;

const secrets = "export TOKEN=7hNq2xVb9s";
const apply = applyWithoutDowntime.rollOut(defaultTimeout);
const ssh = 'ssh -F "$SSH_CONFIG"';

type Upgrade = (environment: Environment, servers: readonly Node[]) => Promise<void>;

const withApply: Upgrade = async ({ checkout }) => assertSucceeded(await checkout.run(`${secrets}; ${apply}`));

/** The steps of docs/reference/manual-deployment.md. */
const withCopies: Upgrade = async (environment, servers) => {
  const { checkout } = environment;
  assertSucceeded(await checkout.run(`${secrets}; mesosc compile prod.mesos -o copies/ --format tar`));
  for (const host of servers) {
    const copy = `${ssh} root@${host.address} tar -xpf - --recursive-unlink -C / < copies/${host.name}.tar`;
    assertSucceeded(await checkout.run(copy));
    await shell(host, "systemctl daemon-reload; systemctl restart zookeeper");
    await untilServing(environment, servers);
  }
};

/** The user of the server, its JMX flag, and how often it has started. */
const describeServer = `pid=$(systemctl show -P MainPID zookeeper)
stat -c %U /proc/$pid
tr '\\0' '\\n' </proc/$pid/cmdline | grep -o 'local.only=.*' || echo no JMX
journalctl -u zookeeper -o cat | grep -c '^Starting zookeeper.service'`;

const cases = [
  ["package", "apply", withApply],
  ["tarball", "apply", withApply],
  ["package", "copied files", withCopies],
  ["tarball", "copied files", withCopies],
] as const;

for (const [source, method, upgrade] of cases) {
  const name = `a ${source} that 0.11.0 deployed is upgraded with ${method}`;
  it.skipIf(lacks(...rollouts, "git", "mvn"))(name, { timeout: scaledSeconds(900) * 1000 }, async (test) => {
    test.onTestFinished(closeLabs);
    const environment = await openEnvironment(3, createLog(name));
    const { lab, checkout, hosts } = environment;
    const servers = [hosts.z1, hosts.z2, hosts.z3];
    const onAll = (script: string): Promise<string[]> => Promise.all(servers.map((host) => shell(host, script)));
    if (source === "tarball") {
      await serveTarballs(environment, [version]);
      await onAll("systemctl stop zookeeper || true; userdel --force zookeeper; rm -rf /var/{lib,log}/zookeeper");
    }
    checkout.writeVerbatim();
    checkout.write("prod.mesos", clusterFile(sources[source]));
    assertSucceeded(await checkout.run(`${secrets}; ${apply.replace("mesosc", `node '${programOf("0.11.0")}'`)}`));
    const before = (await onAll(describeServer)).map((text) => text.split("\n"));
    const former = source === "tarball" ? ["root", "local.only=false"] : ["zookeeper", "local.only=true"];
    expect(before.map((lines) => lines.slice(0, 2))).toEqual([former, former, former]);

    const workload = startWorkload(lab, servers, { acls: source === "package" ? "shared" : "new" });
    await workload.writes(15);
    if (source === "package") checkout.write("prod.mesos", clusterFile(installations.debian));
    await upgrade(environment, servers);
    await workload.writes(15);
    const after = await onAll(describeServer);
    const measurements = await workload.finish(servers);
    report({ name, failure: undefined, rollouts: [], measurements });
    expect(measurements.lost).toBe(0);
    expect(workload.fewestRunning()).toBeGreaterThanOrEqual(2);
    expect(after).toEqual(before.map(([, , starts]) => `zookeeper\nno JMX\n${Number(starts) + 1}`));
    // The rollout itself writes the ID of the data.
    const foreign = "find {/var/lib,/txlog}/zookeeper/version-2 /var/log/zk ! -user zookeeper ! -name mesosc.id";
    expect(await onAll(foreign)).toEqual(["", "", ""]);
    if (method !== "apply") return;
    const status = await checkout.run(`${secrets}; mesosc status --ssh --ssh-config "$SSH_CONFIG"`);
    expect(status).toMatchObject({ exit: 0, output: expect.stringContaining("in sync") });
  });
}
