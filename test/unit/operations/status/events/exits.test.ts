// Which exits `status --ssh` counts as crashes.
import { expect, test } from "vitest";
import { diagnoseService } from "../../../../../src/operations/status/causes/diagnosis.ts";
import { parseReport } from "../../../../../src/operations/status/events/host-report.ts";
import { emptyProbeResult, type ProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { disruptionsIn, historyIn } from "../../../../../src/operations/status/events/runs.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import type { Diagnosis } from "../../../../../src/operations/status/status.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

const now = 1_800_000_000;
const source = `cluster c { os = ubuntu1404  versions { mesos = 1.11.0  marathon = 1.9.109  chronos = 3.0.2 } }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1
framework marathon on m1
framework chronos on m1`;
const services = servicesOf(analysisOf(source).cluster ?? expect.unreachable());

type End = readonly [secondsAgo: number, how: string, ...lastLines: readonly string[]];

function diagnose(
  name: string,
  ends: readonly End[],
  runs: readonly string[] = [],
  state: ProbeResult["state"] = "working",
): Diagnosis {
  const service = services.find(({ desired }) => desired.name === name) ?? expect.unreachable();
  const facts = ends.flatMap(([secondsAgo, how, ...lines], index) => [
    `ended ${now - secondsAgo} ${how}`,
    ...lines.flatMap((line) => ["last-line", "crash-error"].map((kind) => `${kind} ${ends.length - index} ${line}`)),
  ]);
  const report = parseReport([...facts.map((fact) => `report ${name} ${fact}`), ...runs, `now ${now}`].join("\n"));
  if (typeof report === "string") return expect.unreachable();
  const probe = { ...emptyProbeResult, state };
  const status = { service, probe, record: service.desired, notKnown: [], changes: [], next: [] };
  const disruptions = disruptionsIn(new Map(), historyIn(new Map([["m1", report]]), "c"));
  return diagnoseService(status, { peers: [], isUnregistered: false, observed: {} }, report, {
    disruptions,
    foundations: ["zookeeper", "mesos-master"],
  });
}

function run(from: number, until: number, affected: string, command = ""): string {
  const fields = { time: now - from, ended: now - until, services: affected, command };
  return `history 1 c-0123abcd ${from} finished ${JSON.stringify(fields)}`;
}

const elected = ["WARN  Disconnected (mesosphere.marathon.MarathonScheduler)", "ERROR Lost leadership; crashing"];
const suicide =
  "E20270102 10:00:00.5 7 master.cpp:2148] EXIT with status 1: Lost candidacy as a leader... committing suicide!";
const noQuorum = "F20270102 10:00:00.5 7 master.cpp:1655] Recovery failed: Failed to perform fetch within 1mins";
const series = (how: string, ...lines: readonly string[]): End[] =>
  [900, 800, 700, 600, 500].map((ago) => [ago, how, ...lines]);

test.each<[string, ...End]>([
  ["marathon", 60, "status 103", ...elected],
  ["marathon", 60, "status 101"],
  ["mesos-master", 60, "status 1", suicide],
  ["mesos-master", 60, "status 0"],
])("a normal exit of %s isn't a crash: %s s ago, %s", (name, ...end) => {
  expect(diagnose(name, [end])).toMatchObject({ crashes: 0, expectedExits: 1, ended: null, cause: null });
});

test.each(["signal TERM", "signal 2", "status 143"])("%s is a stop", (how) => {
  expect(diagnose("mesos-master", [[60, how]])).toMatchObject({ crashes: 0, ended: null });
});

test("SIGTERM after a start timeout is no stop", () => {
  const found = diagnose("mesos-master", [[60, "signal 15 overdue"]]);
  expect(found).toMatchObject({ crashes: 1, ended: { how: "killed by SIGTERM" } });
});

test("exits by design are a crash loop if they keep recurring, unless a run on the masters has caused them", () => {
  const ends = series("status 103", ...elected);
  expect(diagnose("marathon", ends)).toMatchObject({
    crashes: 5,
    cause: expect.stringContaining("leading Mesos master"),
  });
  expect(diagnose("marathon", ends, [run(1000, 550, "mesos-slave")]).crashes).toBe(5);
  expect(diagnose("marathon", ends, [run(1000, 550, "mesos-master")])).toMatchObject({ crashes: 0, expectedExits: 5 });
});

test.each([
  ["marathon", series("status 100")],
  ["marathon", series("status 104")],
  ["mesos-master", series("signal ABRT", noQuorum)],
  ["chronos", series("status 1", "SEVERE Error trying to talk to zookeeper. Exiting.")],
])("an exit of %s in an outage is only expected between `mesosc stop` and `mesosc start`", (name, ends) => {
  const stop = run(5000, 4990, "zookeeper", "stop");
  expect(diagnose(name, ends.slice(-1)).crashes).toBe(1);
  expect(diagnose(name, ends, [stop]).crashes).toBe(0);
  expect(diagnose(name, ends, [stop, run(760, 750, "zookeeper", "start")]).crashes).toBe(2);
});

test.each<[string, ...End]>([
  ["marathon", 60, "status 106", ...elected],
  ["marathon", 60, "status 103", "java.lang.OutOfMemoryError: Java heap space", ...elected],
  ["mesos-master", 60, "status 1", "Failed to load unknown flag 'x'"],
])("a fault of %s is a crash during a run too: %s s ago, %s", (name, ...end) => {
  expect(diagnose(name, [end], [run(100, 10, `mesos-master ${name}`)]).crashes).toBe(1);
});

test("the errors between `mesosc stop` and the end of `mesosc start` belong to the stop", () => {
  const runs = [run(200, 190, "zookeeper", "stop"), run(100, 50, "zookeeper", "start")];
  const report = parseReport([...runs, `now ${now}`].join("\n"));
  const [stop] = typeof report === "string" ? [] : disruptionsIn(new Map(), historyIn(new Map([["m1", report]]), "c"));
  expect(stop).toMatchObject({ from: now - 200, ended: now - 50 });
});

test("a crash keeps its own evidence after a later expected exit", () => {
  const found = diagnose("mesos-master", [
    [900, "status 1", "Failed to load unknown flag 'x'"],
    [60, "status 1", suicide],
  ]);
  expect(found).toMatchObject({ crashes: 1, error: "Failed to load unknown flag 'x'" });
});

test("a service that is still down after an expected exit has a cause", () => {
  const found = diagnose("marathon", [[5, "status 101"]], [], "down");
  expect(found).toMatchObject({ crashes: 0, ended: { isCrash: false }, cause: expect.stringContaining("ZooKeeper") });
});

test("upstart's SIGKILL is only expected while a run stops that service", () => {
  expect(diagnose("marathon", [[60, "signal 9"]], [run(100, 10, "marathon")]).crashes).toBe(0);
  expect(diagnose("marathon", [[60, "signal KILL"]], [run(100, 10, "zookeeper")]).crashes).toBe(1);
});

test("a warning of Mesos explains no exit, also with the year in its date", () => {
  const warning = "W20270102 10:00:00.5 7 master.cpp:1] Authentication timed out";
  expect(diagnose("mesos-master", [[5, "status 1", warning]], [], "down").cause).toBe("unknown");
});
