// Changes that conflict with stored state, and how the plan reports them.
import { expect, test } from "vitest";
import { printPlan } from "../../../../../src/operations/plan/output/print-plan.ts";
import { messages, completeCluster } from "../../../../helpers/findings.ts";
import { planBetween } from "../../../../helpers/plan.ts";

const marathon = (settings: string, version = "1.9.109"): string =>
  `cluster c { versions { marathon = ${version} } }\nframework marathon on m[1..2] { ${settings} }\n`;
const masters = (settings: string): string => `masters on m[1..3] { ${settings} }\n`;
const agents = (settings: string): string => `agents on a[1..2] { ${settings} }\n`;
const m3s = (settings: string): string =>
  `framework m3s on m1 { MESOS_MASTER = "m1:5050"  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset  ${settings} }\n`;
const found = (previous: string, next: string): string[] => messages("state-invalidated", next, { previous });

test.each([
  ["a new role", marathon(""), marathon("mesos_role = web"), "rejects every deployment"],
  ["a removed role", marathon("mesos_role = web"), marathon(""), "rejects every deployment"],
  ["a role before 1.9", marathon("mesos_role = a", "1.8.222"), marathon("mesos_role = b", "1.8.222"), "volumes"],
  ["a feature", marathon("enable_features = [secrets, vips]"), marathon(""), "removes secrets from"],
  ["the user", marathon("mesos_user = root"), marathon("mesos_user = nobody"), "exits when it is elected"],
  [
    "the user in an upgrade",
    marathon("user = joe  mesos_user = joe", "1.4.13"),
    marathon("mesos_user = root"),
    "exits when it is elected",
  ],
  ["checkpointing", marathon(""), marathon("checkpoint = false"), "exits when it is elected"],
  ["a limit", marathon("", "1.1.7"), marathon("max_apps = 5", "1.1.7"), "every deployment"],
  ["a role of the masters", masters("roles = [a, b]"), masters("roles = [a]"), "removes b from"],
  ["the registry", masters(""), masters("registry = in_memory"), "empty registry"],
  ["a containerizer", agents("containerizers = [docker, mesos]"), agents(""), "removes docker from"],
  ["the name in Redis", m3s(""), m3s("FRAMEWORK_NAME = two"), "new framework"],
])("reports %s", (_, before, after, text) => {
  expect(found(before, after)).toEqual([expect.stringContaining(text)]);
});

test.each([
  ["the default, written out", marathon(""), marathon('mesos_role = "*"')],
  ["an upgrade that brings defaults", marathon("", "1.4.13"), marathon("")],
  ["the first role before 1.9", marathon("", "1.8.222"), marathon("mesos_role = web", "1.8.222")],
  ["an added feature", marathon("enable_features = [secrets]"), marathon("enable_features = [vips, secrets]")],
  ["a feature that apps don't depend on", marathon("enable_features = [task_killing]"), marathon("")],
  ["a higher limit", marathon("max_apps = 5", "1.1.7"), marathon("max_apps = 10", "1.1.7")],
  ["new state", marathon(""), marathon("mesos_role = web  zk = main/other")],
  ["masters that accept every role", masters("roles = [a]"), masters("")],
])("accepts %s", (_, before, after) => {
  expect(found(before, after)).toEqual([]);
});

test("the plan shows the effect and the manual step, also after the change is allowed", () => {
  const plan = (comment: string) =>
    planBetween(completeCluster(marathon("")), completeCluster(marathon(`\n  mesos_role = web ${comment}\n`)));
  const [blocked, allowed] = [plan(""), plan("# mesosc: allow state-invalidated there are no apps")];
  expect(blocked.decisions.map(({ code }) => code.code)).toEqual(["state-invalidated"]);
  expect(allowed.decisions).toEqual([]);
  for (const text of [blocked, allowed].map((each) => printPlan(each, "text"))) {
    expect(text).toContain("restart, after which Marathon rejects every deployment");
    expect(text).toContain("marathon: after the rollout, set the new `role` on all apps");
  }
});
