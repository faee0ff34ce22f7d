// The steps in docs/mesos/grow.md grow three running masters to five, and `mesosc apply` recovers from failures.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import type { Session } from "../helpers/console.ts";
import { followPage } from "../helpers/doc-pages.ts";
import { findProgram } from "../helpers/installed.ts";
import { follow, shellIn } from "../helpers/manual.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { startE2eCluster, prepareE2eSuite, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { leadingMaster, registeredAgent, untilRegistered } from "./boot/mesos.ts";
import { packagedTrees } from "./boot/packages.ts";
import { mainProcess, outputOf } from "./boot/services.ts";
import { keepWriting } from "./boot/writer.ts";
import { untilModes } from "./boot/zookeeper.ts";

const root = join(import.meta.dirname, "../..");

const addresses = {
  m1: "10.0.0.1",
  m2: "10.0.0.2",
  m3: "10.0.0.3",
  m4: "10.0.0.4",
  m5: "10.0.0.5",
  a1: "10.0.0.11",
  a2: "10.0.0.12",
};

const agents = [addresses.a1, addresses.a2];

/** The guide's commands rely on ~/.ssh/config, and `ssh` ignores HOME when it locates that file. */
function withSshConfig(session: Session): Session {
  const bin = join(session.folder, "bin");
  mkdirSync(bin);
  writeFileSync(join(bin, "ssh"), `#!/bin/sh\nexec ${findProgram("ssh")} -F "$SSH_CONFIG" "$@"\n`, { mode: 0o755 });
  return { ...session, environment: { ...session.environment, PATH: `${bin}:${process.env["PATH"]}` } };
}

describe.skipIf(lacks(...rollouts, "curl"))("a cluster that grows", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;

  /** The current source of the cluster file. */
  const written = (): string => readFileSync(join(folder, "prod.mesos"), "utf8");

  /** The main processes of all services. */
  async function processes(): Promise<Readonly<Record<string, string>>> {
    const { a1, a2, ...masters } = e2e.nodes;
    const services = [
      ...Object.values(masters).flatMap((node) => [[node, "zookeeper"] as const, [node, "mesos-master"] as const]),
      ...[a1, a2].map((node) => [node, "mesos-slave"] as const),
    ];
    const found = services.map(async ([node, service]) => [
      `${node.name} ${service}`,
      await mainProcess(node, service),
    ]);
    return Object.fromEntries(await Promise.all(found)) as Record<string, string>;
  }

  beforeAll(async () => {
    lab = await openLab("10.0.0.254");
    const trees = await packagedTrees(lab, Object.keys(addresses), join(root, "docs/examples/three-masters"));
    e2e = await startE2eCluster(folder, lab, trees, addresses);
  });

  it("has five masters after the steps of docs/mesos/grow.md, and the same data and agents", async () => {
    const { m1, m2, m3, m4, m5 } = e2e.nodes;
    await untilModes(lab, [m1, m2, m3], ["leader", "follower", "follower"]);
    await untilRegistered(lab, await leadingMaster(lab, [m1, m2, m3]), { agents, frameworks: [] });
    const stopWriting = keepWriting(lab, [m1, m2, m3]);
    const agentIds = () => Promise.all([e2e.nodes.a1, e2e.nodes.a2].map((node) => registeredAgent(lab, node)));
    const idsBefore = await agentIds();
    const guide = readFileSync(join(root, "docs/mesos/grow.md"), "utf8");
    await followPage(guide, e2e.session);
    const [steps = "no steps"] = /^Steps\n[^]*?\n\n/m.exec(guide) ?? [];
    const shell = shellIn(withSshConfig(e2e.session));
    expect(await follow("docs/mesos/grow.md#from-three-masters-to-five: mesosc apply", shell)).toContain(steps);
    for (const master of [m1, m2, m3, m4, m5]) {
      expect((await master.run("cat", "/etc/mesos-master/quorum")).stdout.trim()).toBe("3");
    }
    expect(await agentIds()).toEqual(idsBefore);
    const { lost, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(30));
    await untilRegistered(lab, await leadingMaster(lab, [m1, m2, m3, m4, m5]), { agents, frameworks: [] });
  });

  it("is not touched if nothing has changed", async () => {
    const before = await processes();
    expect(await e2e.succeed(written())).toContain("No changes.");
    expect(await processes()).toEqual(before);
  });

  it("is rolled back if an agent doesn't start with the new files, and continues after a fix", async () => {
    const before = await processes();
    const { a1 } = e2e.nodes;
    const id = await registeredAgent(lab, a1);
    const refusal = "2i grep -qs 9days /etc/mesos-slave/gc_delay && { echo No room for 9 days; exit 1; }";
    await a1.run("sed", "-i", refusal, "/usr/bin/mesos-init-wrapper");
    const withDelay = written().replace("\n  attributes", "\n  on a1 { gc_delay = 9d }$&");
    const output = await e2e.fail(withDelay);
    expect(output).toContain("No room for 9 days");
    expect(output).toContain("Rolled back; the service is healthy.");
    expect(await registeredAgent(lab, a1)).toBe(id);
    await e2e.succeed(withDelay.replace("9d", "2d"));
    expect(await outputOf(a1, "cat", "/etc/mesos-slave/gc_delay")).toBe("2days");
    expect(await registeredAgent(lab, a1)).toBe(id);
    const after = await processes();
    expect(Object.keys(after).filter((service) => after[service] !== before[service])).toEqual(["a1 mesos-slave"]);
  });

  it("shrinks to three servers and masters with their data, and stops the services on the removed hosts", async () => {
    const { m1, m2, m3, m4, m5, a1 } = e2e.nodes;
    const id = await registeredAgent(lab, a1);
    const stopWriting = keepWriting(lab, [m1, m2, m3]);
    await e2e.succeed(
      written().replace("node m[1..5] at 10.0.0.[1..5]", "node m[1..3] at 10.0.0.[1..3]"),
      "--allow downtime",
    );
    const { lost, count, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(count).toBeGreaterThan(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(60));
    await untilModes(lab, [m1, m2, m3], ["leader", "follower", "follower"]);
    await untilRegistered(lab, await leadingMaster(lab, [m1, m2, m3]), { agents, frameworks: [] });
    expect(await registeredAgent(lab, a1)).toBe(id);
    for (const node of [m4, m5]) {
      expect(await outputOf(node, "systemctl", "is-active", "zookeeper", "mesos-master")).toBe("inactive\ninactive");
      expect(await outputOf(node, "ls", "/etc/mesos-master")).not.toContain("quorum");
    }
  });

  it("is recognized by status, plan and import", () => {
    const { m1, m2, m3, a1, a2 } = e2e.nodes;
    return e2e.expectRecognized({ m1, m2, m3, a1, a2 });
  });
});
