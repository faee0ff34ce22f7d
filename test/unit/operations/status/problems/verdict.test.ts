// The first line of `mesosc status`: whether each role and the cluster serve, and how many more failures they tolerate.
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { diagnose } from "../../../../../src/compiler/diagnostics/code.ts";
import { dataDiverged } from "../../../../../src/operations/status/codes.ts";
import { ownProblems, roleProblems } from "../../../../../src/operations/status/problems/find-problems.ts";
import type { Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { statusMetrics } from "../../../../../src/operations/status/monitoring/status-metrics.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { probeHosts } from "../../../../../src/operations/status/hosts/probe-hosts.ts";
import { emptyProbeResult, type ProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import { statusJson } from "../../../../../src/operations/status/output/status-json.ts";
import type { ClusterStatus, ServiceStatus } from "../../../../../src/operations/status/status.ts";
import { wrapTable } from "../../../../../src/support/wrap.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

const probes: Readonly<Record<string, Partial<ProbeResult>>> = {
  L: { leads: true },
  f: {},
  x: { state: "down", why: "connection refused" },
  w: { state: "starting", why: "it has no quorum" },
  s: { state: "starting", isStandalone: true },
  "?": { state: "unknown", why: "no response" },
};

const ensemble = (count: number, settings = ""): string =>
  `cluster c { os = debian12 }\nnode z[1..${count}] at 127.0.94.[1..${count}]\nensemble main on z* { ${settings} }`;

const clusterOf = (source: string) => analysisOf(source).checked ?? expect.unreachable();

type Found = (status: ServiceStatus) => Partial<ServiceStatus>;

/** `states` has a key of `probes` for each service, or `-` if `--node` doesn't select it. */
function statusOf(text: string, states: string, found: Found = () => ({})): ClusterStatus {
  const cluster = clusterOf(text);
  const services = servicesOf(cluster).flatMap((service, index) => {
    const probe = probes[states.replaceAll(" ", "").charAt(index)];
    const known = { service, record: service.desired, notKnown: [], changes: [] };
    const status = { ...known, probe: { ...emptyProbeResult, ...probe } };
    return probe === undefined ? [] : { ...status, ...found(status) };
  });
  const own = services.flatMap((status) => ownProblems(status).map((diagnostic) => ({ status, diagnostic })));
  const { problems, agents } = roleProblems(cluster, services);
  const source = services.some(({ drifted }) => drifted !== undefined) ? "both" : "probes";
  return { cluster, source, services, problems: [...own, ...problems], agents };
}

const verdictOf = (source: string, states: string): string => statusJson(statusOf(source, states)).verdict.message;

test.each([
  ["L", "ok: ensemble main is serving, but tolerates no failures"],
  ["Lff", "ok: ensemble main is serving, and tolerates 1 failure"],
  ["Lfx", "degraded: ensemble main is serving, but tolerates no more failures; z3 is down"],
  ["Lfffw", "degraded: ensemble main is serving, and tolerates 1 more failure; z5 isn't ready"],
  ["wxx", "down: ensemble main has no quorum; z[2..3] are down"],
  ["ww?", "down: ensemble main has no quorum; z[1..2] aren't ready; z3 is unknown"],
  ["w??", "unknown: ensemble main is probably down; z1 isn't ready; z[2..3] are unknown"],
  ["???", "unknown: ensemble main is not known to be serving; z[1..3] are unknown"],
  ["Lfff?", "warning: ensemble main is serving, and tolerates at least 1 failure; z5 is unknown"],
  ["f--", "ok: ensemble main is serving, with unknown fault tolerance; 2 members not checked"],
  ["x--", "unknown: ensemble main is not known to be serving; z1 is down; 2 members not checked"],
  [
    "Lxx",
    "degraded: ensemble main has a leader, but too few healthy members in the cluster file for a quorum; z[2..3] are down",
  ],
  ["xxx", "down: ensemble main is not running on the hosts in the cluster file (z[1..3])"],
  ["sxx", "down: ensemble main has no quorum; z1 runs standalone; z[2..3] are down"],
  ["LfL", "down: ensemble main has several leaders (z1, z3)"],
])("the servers %s", (states, expected) => {
  expect(verdictOf(ensemble(states.length), states)).toBe(expected);
});

test("an observer has no vote", () => {
  const source = ensemble(4, "observers = z4");
  expect(verdictOf(source, "Lffx")).toContain("tolerates 1 failure; observer z4 is down");
  expect(verdictOf(source, "Lfxf")).toContain("tolerates no more failures");
});

test.each([
  ["Lff fff fff", "tolerates 3 failures"],
  ["Lff fff xxx", "tolerates 1 more failure"],
  ["Lfx ffx xxx", "tolerates no more failures"],
  ["www wxx wxx", "has no quorum"],
])("three groups with the servers %s", (states, expected) => {
  const source = ensemble(9, 'group.1 = "1:2:3"  group.2 = "4:5:6"  group.3 = "7:8:9"');
  expect(verdictOf(source, states)).toContain(expected);
});

test("the heaviest server is assumed to fail first", () => {
  const source = ensemble(5, 'group.1 = "1:2:3:4:5"  weight.1 = 3');
  expect(verdictOf(source, "Lffff")).toContain("tolerates 1 failure");
  expect(verdictOf(source, "xLfff")).toContain("tolerates no more failures");
});

const mesos = `cluster c { versions { mesos = 1.11.0 } }
node z[1..3] at 127.0.94.[1..3]
node m[1..3] at 127.0.94.[11..13]
node a1 at 127.0.94.21
ensemble main on z*
masters on m*
agents on a1`;

test("a cluster tolerates as many failures as its weakest quorum", () => {
  const status = statusOf(mesos, "Lff Lfx f");
  expect(printStatus(status, plain).split("\n\n")[0]).toBe(
    `degraded: cluster c is serving, but tolerates no more failures; 1 of 7 services down
  ensemble main is serving, and tolerates 1 failure
  the masters are serving, but tolerate no more failures; m3 is down`,
  );
  expect(statusJson(status).verdict).toMatchObject({ serving: true, tolerates: { atLeast: 0, atMost: 0 } });
});

test("causes precede their consequences", () => {
  const [verdict, , problems] = printStatus(statusOf(mesos, "wxx fff w"), plain).split("\n\n");
  expect(verdict).toMatch(/^down: cluster c is not serving, because ensemble main has no quorum\n/);
  expect(problems?.match(/^\S+/gm)).toEqual(["z[2..3]", "z1", "a1", "masters"]);
});

test("nothing is claimed about the roles that `--node` leaves out", () => {
  expect(statusJson(statusOf(mesos, "--- --- f")).verdict).toMatchObject({
    message: "ok: 1 of 1 service healthy; the rest of cluster c wasn't checked",
    serving: null,
  });
});

test("one of two ensembles is down", () => {
  const source = `${ensemble(6).replace("z*", "z[1..3]")}\nensemble other on z[4..6]`;
  expect(verdictOf(source, "Lff wxx")).toContain("is not fully serving, because ensemble other has no quorum");
});

/** The services run as `source` declares them. With `hasFiles`, the files of their hosts were collected. */
function runningAs(source: string, hasFiles = false): Found {
  const deployed = servicesOf(clusterOf(source));
  return ({ service: { node, desired } }) => {
    const own = deployed.find((each) => each.node.name === node.name && each.desired.name === desired.name);
    return { ...(own && { record: own.desired }), ...(hasFiles && { drifted: [], next: own && [] }) };
  };
}

const serversOn = (...ids: readonly number[]): string => `cluster c { os = debian12 }
${ids.map((id) => `node z${id} at 127.0.94.${id}`).join("\n")}
ensemble main on z* { ids = { ${ids.map((id) => `z${id}: ${id}`).join(", ")} } }`;

test.each([
  ["Lffxx", [1, 2, 3], "warning: ensemble main is serving, and tolerates 1 failure; z[4..5] aren't members"],
  [
    "Lfxxx",
    [1, 2, 3],
    "degraded: ensemble main is serving, but tolerates no more failures; z3 is down; z[4..5] aren't members",
  ],
  [
    "Lff",
    [1, 2, 3, 4, 5],
    "ok: ensemble main is serving, with unknown fault tolerance; the cluster file lacks 2 members",
  ],
  [
    "xxf",
    [3, 4, 5],
    "warning: ensemble main is serving, with unknown fault tolerance; z[1..2] aren't members; the cluster file lacks 2 members",
  ],
  [
    "xxw",
    [3, 4, 5],
    "unknown: ensemble main is not known to be serving; z3 isn't ready; z[1..2] aren't members; the cluster file lacks 2 members",
  ],
  ["wxx??", [1, 2, 3], "down: ensemble main has no quorum; z[2..3] are down; z[4..5] aren't members"],
])("the servers %s run as the ensemble %j", (states, ids, expected) => {
  for (const hasFiles of [false, true]) {
    const status = statusOf(ensemble(states.length), states, runningAs(serversOn(...ids), hasFiles));
    expect(statusJson(status).verdict.message).toBe(expected);
  }
});

test("a role that was removed from all of its hosts is unknown", () => {
  const servers = statusOf(ensemble(3), "xxx", runningAs(serversOn(4, 5, 6), true));
  expect(statusJson(servers).verdict.message).toBe(
    "unknown: ensemble main is not running on the hosts in the cluster file (z[1..3])",
  );
  const masters = statusOf(mastersOn("1..3"), "Lff xxx f", runningAs(mastersOn("4..6"), true));
  expect(printStatus(masters, plain)).toMatch(
    /^unknown: [^]*the masters are not running on the hosts in the cluster file/,
  );
});

test("an ensemble is down if its hosts have its files, and no server runs", () => {
  const status = statusOf(ensemble(3), "xxx", runningAs(ensemble(3), true));
  expect(statusJson(status).verdict.message).toBe("down: ensemble main has no quorum; z[1..3] are down");
});

test("servers that disagree about the members give a range", () => {
  const found: Found = (status) => runningAs(ensemble(status.probe.leads ? 5 : 3))(status);
  expect(statusJson(statusOf(ensemble(5), "Lffxx", found)).verdict.tolerates).toEqual({ atLeast: 0, atMost: 1 });
});

test("a leader that the cluster file lacks is neither a problem nor a count of zero", () => {
  const status = statusOf(ensemble(3), "xxf", runningAs(serversOn(3, 4, 5)));
  expect(status.problems.map(({ diagnostic }) => diagnostic.code.code)).not.toContain("leader-missing");
  expect(statusMetrics(status, 0)).not.toContain("mesosc_role_leaders");
});

const mastersOn = (range: string): string =>
  mesos.replace("m[1..3] at 127.0.94.[11..13]", `m[${range}] at 127.0.95.[${range}]`);

test.each([
  ["1..5", "Lffxx", "1..3", "the masters are serving, and tolerate 1 failure; m[4..5] aren't members"],
  ["1..3", "Lff", "1..5", "the masters are serving, with unknown fault tolerance"],
  ["1..3", "fff", "1..5", "the masters are not known to be serving"],
  ["1..3", "xxf", "3..5", "the masters are not known to be serving; m[1..2] aren't members"],
])("the masters %s with the states %s run as %s", (declared, states, running, expected) => {
  for (const hasFiles of [false, true]) {
    const found: Found = (status) => ({
      ...runningAs(mastersOn(running), hasFiles)(status),
      probe: { ...status.probe, facts: { leader: "//127.0.95.4:5050" } },
    });
    const text = printStatus(statusOf(mastersOn(declared), `Lff ${states} f`, found), plain);
    expect(text).toContain(`\n  ${expected}\n`);
    expect(text).not.toMatch(/^down|no leader/);
  }
});

test("a healthy server that logs errors is named in the verdict, the row of its role and the summary", () => {
  const status = statusOf(ensemble(3), "Lff");
  const logged = {
    line: "WARN fsync",
    exception: null,
    count: 9,
    minutes: 2,
    ageSeconds: 1,
    cause: "unknown",
    remedy: null,
    isPast: false,
  };
  const quiet = {
    uptimeSeconds: 60,
    crashes: 0,
    expectedExits: 0,
    ended: null,
    error: null,
    cause: null,
    remedy: null,
    isPast: false,
  };
  const diagnosis = { ...quiet, hasLostData: false, log: "journalctl", logged };
  const services = status.services.map((each, index) => (index === 0 ? { ...each, diagnosis } : each));
  const paragraphs = printStatus({ ...status, source: "both", services }, plain).split("\n\n");
  expect(paragraphs[0]).toBe("warning: ensemble main is serving, and tolerates 1 failure; z1 logs errors");
  expect(paragraphs[1]).toMatch(/in sync; errors are being logged on z1$/);
  expect(paragraphs.at(-1)).toBe("all 3 services are in sync; errors are being logged on z1\n");
});

test("a long text wraps, without widening other rows or breaking a command", () => {
  const rows = [
    ["z1", "it has failed; run `mesosc backups --take` now"],
    ["z2", "short"],
  ];
  expect(wrapTable(rows, 40)).toEqual(["z1  it has failed;", "    run `mesosc backups --take` now", "z2  short"]);
});

/** SSH can't reach z3. `peers` is what z1 and z2 find at its election port, and `modes` are the responses to `srvr`. */
async function overSsh(peers: string, modes: readonly string[]): Promise<string> {
  const inspected = statusOf(ensemble(3), "???");
  const relay = (): Relay => (code) => {
    const mode = modes[Number(/address=\S*94\.(\d)/.exec(code)?.[1]) - 1];
    if (code.includes("peer 0")) return Promise.resolve({ stdout: Buffer.from(`peer 0 ${peers}\n`), stderr: "" });
    const stderr = mode === undefined ? "connection refused\nstatus 1" : "status 0";
    return Promise.resolve({ stdout: Buffer.from(mode === undefined ? "" : `Mode: ${mode}\n`), stderr });
  };
  const services = inspected.services.map((each, index) => (index < 2 ? each : { ...each, collectionFailure: "lost" }));
  const relays = new Map(inspected.cluster.nodes.slice(0, 2).map((node) => [node, relay()]));
  const unreached = { nodes: new Set(["z3"]), hasJumpHost: true };
  return printStatus(await probeHosts({ ...inspected, services, problems: [] }, relays, 1000, unreached), plain);
}

test.each([
  ["unknown", [], /^degraded: .*z3 is down\n[^]*down or cut off: z1 and z2 can't connect to it \(SSH: lost\)/],
  ["refused", [], /^degraded: .*z3 is down\n[^]*connection refused \(SSH: lost\)/],
  [
    "accepted",
    ["follower"],
    /^warning: .*tolerates 1 failure[^]*healthy, but its files are unknown[^]*services unknown/,
  ],
  ["", [], /^warning: .*unknown fault tolerance; z3 is unknown\n/],
])("the peers of a host without SSH report %j", async (peers, third, expected) => {
  expect(await overSsh(peers, ["leader", "follower", ...third])).toMatch(expected);
});

test("a standalone member is neither healthy nor a leader", async () => {
  const text = await overSsh("accepted", ["standalone", "follower", "leader"]);
  expect(text).toMatch(/^degraded: .* no more failures; z1 runs standalone\n[^]*leader z3 /);
});

test.each([
  ["Lfx", "z2", "unconfirmed", undefined, /Don't start z3 yet/],
  ["Lfffx", "z1", "culprit", undefined, /Don't start z5 yet/],
  ["Lfffx", "z2", "culprit", undefined, /After a repair on the hosts, run `mesosc start zookeeper`/],
  ["xwx", "z1", "unconfirmed", "leader", /Don't start z1,.* run `mesosc start zookeeper z3`, and then .*resync=z1:/],
  ["xLf", "z1", "culprit", "culprit", /Don't start z1,.* Run `mesosc apply --set resync=z1:zookeeper`/],
  ["wxx", "z2", "unconfirmed", "follower", /Don't start z\[2\.\.3\] yet/],
] as const)("the advice for %s if %s has different data (%s)", (states, node, digests, divergedAs, advice) => {
  const diagnosis = { uptimeSeconds: null, crashes: 0, expectedExits: 0, ended: null, error: null, remedy: null };
  const status = statusOf(ensemble(states.length), states, ({ service, probe }) => ({
    drifted: [],
    next: [],
    ...(service.node.name === node && { divergedAs }),
    ...(probe.state === "down" && {
      diagnosis: { ...diagnosis, cause: "unknown", isPast: false, hasLostData: false, log: "" },
    }),
  }));
  const own = status.services.find(({ service }) => service.node.name === node) ?? expect.unreachable();
  const data = { service: "zookeeper", node, other: "others", why: "", digests };
  const problems = [
    ...status.problems,
    { status: own, diagnostic: diagnose(dataDiverged, own.service.node.span, data) },
  ];
  const output = printStatus({ ...status, problems }, plain).replaceAll(/\s+/g, " ");
  expect(output).toMatch(advice);
  expect(output.match(/Don't start|After a repair/g)).toHaveLength(1);
});
