// A whole cluster on loopback addresses: real ZooKeeper servers and simulated daemons, started from compiled files.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { compile } from "../../../src/surfaces/library/api.ts";
import { bundleSimulators, type InstallOptions } from "../simulators/install.ts";
import { installNode, type InstalledNode } from "../simulators/harness/node.ts";
import type { Processes, Running } from "../simulators/harness/processes.ts";
import { stated } from "../../helpers/statements.ts";

export interface RunningCluster {
  /** Starts a service again after `stop`. */
  start(node: string, service: string): void;
  stop(node: string, service: string): Promise<void>;
}

/** `services` has the services of each node in the order in which they start. */
export async function startCluster(
  processes: Processes,
  folder: string,
  text: string,
  services: Readonly<Record<string, readonly string[]>>,
  installOptions: Pick<InstallOptions, "versions" | "packaging" | "javaVersion" | "javaHomes">,
): Promise<RunningCluster> {
  const compiled = await compile({ source: { text: stated(text) }, folder });
  const errors = compiled.diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) throw new Error(JSON.stringify(errors));
  await compiled.write("out");
  const bundles = await bundleSimulators();
  const nodes = new Map<string, InstalledNode>(
    Object.keys(services).map((name) => [
      name,
      installNode(processes, bundles, join(folder, "out", name), installOptions),
    ]),
  );
  const running = new Map<string, Running>();
  const start = (node: string, service: string): void => {
    const installed = nodes.get(node);
    if (installed === undefined) throw new Error(`no node ${node}`);
    const started = service === "zookeeper" ? installed.startZooKeeper() : installed.startService(service);
    running.set(`${node} ${service}`, started);
    // Restarts the service like systemd, because Marathon exits if it can't reach ZooKeeper.
    void started.end.then((end) => {
      // At the end of the tests, the directory is removed before the last process exits.
      const again = (): void => (existsSync(join(folder, "out")) ? start(node, service) : undefined);
      if (typeof end === "number" || end === "SIGABRT") setTimeout(again, 500);
    });
  };
  for (const [node, names] of Object.entries(services)) for (const name of names) start(node, name);
  return {
    start,
    async stop(node, service) {
      const own = running.get(`${node} ${service}`);
      own?.child.kill("SIGKILL");
      await own?.end;
    },
  };
}
