// A master counts toward the quorum of `status --ssh` only if it and its peers can connect to each other.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import type { Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import {
  findCutOff,
  testConnections,
  withConnections,
} from "../../../../../src/operations/status/members/reachability.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import { statusJson } from "../../../../../src/operations/status/output/status-json.ts";
import type { ClusterStatus, ServiceStatus } from "../../../../../src/operations/status/status.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

interface Case {
  readonly name: string;
  readonly failures: readonly string[];
  readonly cutOff: readonly string[];
}

const cases = JSON.parse(
  readFileSync(new URL("../../../../helpers/reachability.json", import.meta.url), "utf8"),
) as Case[];

test.each(cases)("the masters that are left out for $name", ({ failures, cutOff }) => {
  const pairs = failures.map((each) => ({ source: each.slice(0, 2), target: each.slice(3) }));
  expect(findCutOff(pairs)).toEqual(cutOff);
});

interface Setup {
  readonly settings?: string;
  readonly down?: string;
  readonly withoutSsh?: string;
}

/** m1 leads. `outcome` is the result of a test from a node to an address. */
async function statusWith(
  outcome: (source: string, address: string) => string,
  { settings = "", down, withoutSsh }: Setup = {},
): Promise<ClusterStatus> {
  const source = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m* { ${settings} }`;
  const cluster = analysisOf(source).checked ?? expect.unreachable();
  const services = servicesOf(cluster).map((service): ServiceStatus => {
    const isDown = service.node.name === down && service.member.role.kind === "masters";
    const probe = {
      ...emptyProbeResult,
      state: isDown ? "down" : "working",
      leads: service.node.name === "m1",
    } as const;
    return { service, probe, record: service.desired, notKnown: [], changes: [] };
  });
  const relayFrom =
    (node: string): Relay =>
    (code) => {
      const lines = (code.match(/[\d.]+:\d+/g) ?? []).map((each) => `connects ${each} ${outcome(node, each)}\n`);
      return Promise.resolve({ stdout: Buffer.from(lines.join("")), stderr: "" });
    };
  const reached = cluster.nodes.filter(({ name }) => name !== withoutSsh);
  const relays = new Map(reached.map((node) => [node, relayFrom(node.name)]));
  const status: ClusterStatus = { cluster, source: "both", services, problems: [], agents: undefined };
  return withConnections(status, await testConnections(status, relays));
}

const blocked =
  (...addresses: readonly string[]) =>
  (_: string, address: string): string =>
    addresses.includes(address) ? "no" : "yes";

const textOf = (status: ClusterStatus): string => printStatus(status, plain).replaceAll(/\s+/g, " ");

test.each([
  ["a standby", "10.0.0.3:5050", "m1 and m2 can't connect to m3 at 10.0.0.3:5050"],
  ["the leader", "10.0.0.1:5050", "m2 and m3 can't connect to m1 at 10.0.0.1:5050"],
])("%s has no vote if its peers can't reach it", async (_, address, cause) => {
  const status = await statusWith(blocked(address));
  expect(statusJson(status).verdict).toMatchObject({ level: "degraded", tolerates: { atLeast: 0, atMost: 0 } });
  expect(textOf(status)).toContain("degraded: cluster c is serving, but tolerates no more failures");
  expect(textOf(status)).toContain(cause);
});

test("masters that can't connect to each other may not be serving", async () => {
  expect(textOf(await statusWith(() => "no"))).toContain("may not be serving");
});

test.each(["advertise_port = 6000", "environment { LIBPROCESS_ADVERTISE_PORT = 6000 }"])(
  "tests the address from `%s`",
  async (settings) => {
    expect(textOf(await statusWith(blocked("10.0.0.3:6000"), { settings }))).toContain("m3 at 10.0.0.3:6000");
  },
);

test("a master that is down isn't tested", async () => {
  expect((await statusWith(blocked("10.0.0.3:5050"), { down: "m3" })).problems).toEqual([]);
});

test.each([
  ["a test that can't run", (): string => "unknown", {}],
  ["a host without SSH", blocked("10.0.0.3:5050"), { withoutSsh: "m3" }],
])("%s is reported, and is no evidence", async (_, outcome, setup) => {
  const status = await statusWith(outcome, setup);
  expect(statusJson(status).verdict).toMatchObject({ level: "ok", tolerates: { atLeast: 1 } });
  expect(statusJson(status).services.at(-1)?.untestedPeers).toEqual(["m1", "m2"]);
  expect(textOf(status)).toContain("Not checked: whether m[1..3] can connect to all other masters.");
});
