// The executor's decisions about backups and restores don't treat a server of unknown health as one that is down.
import { describe, expect, test } from "vitest";
import { executorResult } from "./executor.ts";
import { lacks } from "../helpers/needs.ts";

/** The result of `decide` for each status of the server z1. */
const outcomes = (decide: string): Promise<unknown> =>
  executorResult(`
from mesosc_rollout.steps.backups import BackupSurvey
from mesosc_rollout.errors import RolloutError
from mesosc_rollout.hosts.facts import parse_facts
from mesosc_rollout.hosts.report import Report
from mesosc_rollout.restore.restore_survey import RestoreSurvey
def decide(report):${decide}
def outcome(status):
    try:
        return decide(Report(status, data="present"))
    except RolloutError as error:
        return str(error)
result = {status: outcome(status) for status in ("working", "stopped", "unknown", "refused")}`);

const restoreSurvey = `
    survey = object.__new__(RestoreSurvey)
    survey.plan, survey.run = Fake(ensemble="main", services={"z1": "zookeeper"}), Fake(plan=Fake(imported=()))
    survey.reports, survey.facts = {"z1": report}, {"z1": Fake(owners={})}
    restore = Fake(before=lambda phase: ["z1"], servers={}, former=(), again="AGAIN")`;

describe.skipIf(lacks("python3"))("unknown health", () => {
  test("a restore replaces data that mesosc didn't deploy only if its server is known not to serve", async () => {
    const refused = expect.stringContaining("mesosc didn't deploy it");
    expect(await outcomes(`${restoreSurvey}\n    survey.require_usable_hosts(restore)`)).toEqual({
      working: refused,
      stopped: null,
      unknown: refused,
      refused,
    });
  });

  test("a finished restore offers to discard the later writes only if every server is known not to serve", async () => {
    const unknown = expect.stringMatching(/^(?!.*AGAIN).*the health of main is unknown: z1 /);
    expect(await outcomes(`${restoreSurvey}\n    survey.require_healthy(restore)`)).toEqual({
      working: null,
      stopped: expect.stringContaining("add AGAIN"),
      unknown,
      refused: unknown,
    });
  });

  test("a refusal doesn't suggest a restore for servers that only reject the credentials", async () => {
    const decide = `
    from mesosc_rollout import gate
    group = Fake(voters=["z1"], is_registrar=False, service="zookeeper")
    turn = Fake(group=group, step=Fake(needs_of=()), joining=(), damaged=(), present=None, report=lambda _: report)
    return "[[restore]]" in gate.refusal_by([lambda _: "No."], turn)`;
    expect(await outcomes(decide)).toEqual({ working: false, stopped: true, unknown: true, refused: false });
  });

  test("a rerun keeps the backup of an earlier run only if the ensemble is known not to serve", async () => {
    const decide = `
    backup = Fake(service="zookeeper", host="z1", change="c", time=0, origin="")
    facts = {"z1": Fake(files={"zookeeper": "changed"}, reports={"zookeeper": report}, backups=[backup])}
    survey = BackupSurvey(Fake(plan=Fake(change="c"), record=lambda *_: None), facts, (), None, (), 0)
    vars(survey)["_begun"] = None
    return survey._is_kept(Fake(service="zookeeper", members=["z1"]))`;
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
  ])("with %s files and is_known=%s, the reason for a backup is `%s`", async (files, isKnown, reason) => {
    const decide = `
    facts = {"z1": parse_facts("z1", ["${files} zk", "end"], 0)}
    project = Fake(plan=Fake(is_known=${isKnown}), record=lambda *_: Fake())
    survey = BackupSurvey(project, facts, [Fake(group="main", hosts=["z1"])], None, (), 0)
    return survey._risk_of(Fake(name="main", service="zk", risk="data-move"))`;
    expect(await outcomes(decide)).toMatchObject({ working: reason });
  });
});
