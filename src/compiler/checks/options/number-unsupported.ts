// number-unsupported: a number, duration or size that the daemon may accept at startup but doesn't support.
import { ownCondition } from "../../catalog/condition.ts";
import { describeRange, isMeaningful, isNumeric, specialValues } from "../../catalog/number-range.ts";
import { readText } from "../../catalog/types.ts";
import type { Member, Role, Setting } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { eachMember, numericValue, type MemberSetting } from "../../model/member-settings.ts";
import { settingsWith } from "../../model/option-relations.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { spellWritten } from "../../model/spans.ts";
import { serverTiming } from "../../model/timing.ts";
import { variablesWith } from "./cautions.ts";
import { declareRoleCheck, type Problem } from "../check.ts";

export default declareRoleCheck({
  code: "number-unsupported",
  severity: "warning",
  existingFiles: {},
  title: "number outside the supported range",
  why: `Few daemons validate their numbers. 0 and -1 mean "no limit" for some options, but for most they have no special meaning: a timeout of 0 expires immediately, and a queue of size 0 holds nothing. The daemon may start and appear healthy, and fail only when it uses the value. A number that is too large wraps around, or is replaced with the default.

mesosc warns about 0 and negative values unless the option defines a meaning for them. \`mesosc explain OPTION\` shows the range and these special values. Values that are known to make the daemon fail are errors (\`out-of-range\`).`,
  bad: `
framework marathon on m[1..2] { task_launch_timeout = 0 }
                                                      ^ should be at least 1ms`,
  good: ["= 0", "= 5min"],
  *checkRole(role) {
    for (const { setting, member, span } of numbersOf(role)) {
      const problem = rangeProblem(setting, member) ?? tickProblem(setting, member);
      if (problem !== undefined && !hasOwnDiagnostic(setting, member)) yield { span, ...problem };
    }
  },
});

/** The explicit settings and variables that have a range. */
function* numbersOf(role: Role): Generator<MemberSetting> {
  yield* eachMember(settingsWith(role, "storedAs"));
  if (role.members.every(({ environment }) => environment.length === 0)) return;
  // Invalid values of variables are already errors.
  yield* variablesWith(role, "storedAs").filter(({ setting }) => readText(setting.text, setting.option) !== undefined);
}

function rangeProblem(setting: Setting, member: Member): Problem | undefined {
  const { option, value, text } = setting;
  const amount = option.unit === "mesos" ? numericValue(value) : Number(text);
  if (!isNumeric(option) || amount === undefined || Number.isNaN(amount) || isMeaningful(amount, option))
    return undefined;
  const range = describeRange(option, amount) ?? "";
  const found =
    option.unit === undefined || option.unit === "mesos" || amount <= 0 ? "" : option.unit.replace("ticks", " ticks");
  const reason =
    amount > 0 ? "doesn't support larger values" : `gives ${amount === 0 ? "0" : text} no special meaning here`;
  return {
    message: `${spellWritten(setting)} is ${amount === 0 ? "0" : text}${found}, but should be ${range}`,
    label: `should be ${range}`,
    help: [`${daemonTitle(member)} ${reason}`, ...specialValues(option)].join("; "),
  };
}

const maxMilliseconds = 2 ** 31 - 1;

/** ZooKeeper multiplies ticks by `tickTime` in 32 bits. */
function tickProblem(setting: Setting, member: Member): Problem | undefined {
  const tickTime = setting.option.unit === "ticks" ? serverTiming(member)?.tickTime : undefined;
  if (tickTime === undefined || Number(setting.text) * tickTime <= maxMilliseconds) return undefined;
  const range = `at most ${Math.floor(maxMilliseconds / tickTime)} ticks`;
  return {
    message: `${spellWritten(setting)} is ${setting.text} ticks of ${tickTime}ms, but should be ${range}`,
    label: `should be ${range}`,
    help: `${daemonTitle(member)} converts ticks to milliseconds, which overflow above ${maxMilliseconds}`,
  };
}

/** Whether `setting-fatal` or `setting-risky` already reports this value. */
function hasOwnDiagnostic(setting: Setting, member: Member): boolean {
  const { fatal = [], risky = [] } = setting.option.facts;
  const aboutValue = risky.filter((caution) => ownCondition(caution)?.is !== undefined);
  return [...fatal, ...aboutValue].some((caution) => applies(caution, member, setting));
}
