// The executor's decisions about backups and restores don't treat a server of unknown health as one that is down.
import { describe, expect, test } from "vitest";
import { executorResult } from "./executor.ts";
import { lacks } from "../helpers/needs.ts";

/** The result of `decide` for each status of the server z1. */
const outcomes = (decide: string): Promise<unknown> =>
  executorResult(`
from mesosc_rollout.decisions.backups import BackupPlanner
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.cluster.cluster import Cluster
from mesosc_rollout.facts.facts import Facts, parse_facts
from mesosc_rollout.inputs.records import Record
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.restore.restore_steps import RestorePlanner
def cluster_of(facts, **plan):
    cluster = Cluster(Fake(plan=Fake(nodes=["z1"], **plan), record=lambda *_: Record({}, {})), None)
    cluster.note_facts("z1", facts)
    cluster.complete(Fake())
    return cluster
def decide(probe):${decide}
def outcome(status):
    try:
        return decide(ProbeResult(status, data="present"))
    except RolloutError as error:
        return str(error)
result = {status: outcome(status) for status in ("working", "stopped", "unknown", "refused")}`);

const restorePlanner = `
    planner = object.__new__(RestorePlanner)
    planner.plan, planner.cluster = Fake(ensemble="main", services={"z1": "zookeeper"}), Fake(plan=Fake(imported=()))
    planner.probe_results, planner.facts = {"z1": probe}, {"z1": Fake(owners={})}
    restore = Fake(servers_before=lambda phase: ["z1"], servers={}, to_retire=(), again_flag="AGAIN")`;

describe.skipIf(lacks("python3"))("unknown health", () => {
  test("a restore replaces data that mesosc didn't deploy only if its server is known not to serve", async () => {
    const refused = expect.stringContaining("mesosc didn't deploy it");
    expect(await outcomes(`${restorePlanner}\n    planner.require_usable_hosts(restore)`)).toEqual({
      working: refused,
      stopped: null,
      unknown: refused,
      refused,
    });
  });

  test("a finished restore offers to discard the later writes only if every server is known not to serve", async () => {
    const unknown = expect.stringMatching(/^(?!.*AGAIN).*the health of main is unknown: z1 /);
    expect(await outcomes(`${restorePlanner}\n    planner.require_healthy(restore)`)).toEqual({
      working: null,
      stopped: expect.stringContaining("add AGAIN"),
      unknown,
      refused: unknown,
    });
  });

  test("a refusal only suggests a restore for servers that have lost their data", async () => {
    const decide = (data: string): string => `
    probe = ProbeResult(probe.status, data="${data}")
    from mesosc_rollout import gate
    from mesosc_rollout.inputs.plan import Group
    group = Group("main", voters=("z1",), service="zookeeper")
    turn = Fake(group=group, step=Fake(needs_of=()), joining=(), damaged=(), former_hosts=(), membership=None, probe_result=lambda _: probe)
    turn.all_copies = Fake(caught_up=())
    return "[[restore]]" in gate.refusal_by([lambda _: "No."], turn)`;
    const never = { working: false, stopped: false, unknown: false, refused: false };
    expect(await outcomes(decide("present"))).toEqual(never);
    expect(await outcomes(decide("lost"))).toMatchObject({ stopped: true });
  });

  test("a rerun keeps the backup of an earlier run only if the ensemble is known not to serve", async () => {
    const decide = `
    backup = Fake(service="zookeeper", host="z1", change="c", time=0, state_digests="")
    facts = Facts(files={"zookeeper": "changed"}, probe_results={"zookeeper": probe}, backups=[backup])
    planner = BackupPlanner(cluster_of(facts, change="c"), (), (), 0)
    vars(planner)["_begun"] = None
    return planner._is_kept(Fake(service="zookeeper", members=["z1"]))`;
    expect(await outcomes(decide)).toEqual({ working: false, stopped: true, unknown: false, refused: false });
  });
});

describe.skipIf(lacks("python3"))("an unreadable record", () => {
  test.each(["", "abc", "abc 7", "abc x finished", "abc 7 fini"])(
    "the progress `%s` doesn't count as no restore",
    async (text) => {
      expect(await outcomes(` return parse_facts("z1", ["restore zk ${text}", "end"], 0).problem`)).toMatchObject({
        working: expect.stringContaining("zk.restore/progress doesn't show"),
      });
    },
  );

  test.each([
    ["changed", "True", "data-move"],
    ["changed", "False", "upgrade"],
    ["same", "True", ""],
  ])("with %s files and has_state_file=%s, the reason for a backup is `%s`", async (files, isKnown, reason) => {
    const decide = `
    cluster = cluster_of(parse_facts("z1", ["${files} zk", "end"], 0), has_state_file=${isKnown})
    planner = BackupPlanner(cluster, [Fake(group="main", hosts=["z1"])], (), 0)
    return planner._risk_of(Fake(name="main", service="zk", risk="data-move"))`;
    expect(await outcomes(decide)).toMatchObject({ working: reason });
  });
});
