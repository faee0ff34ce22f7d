// zk-timing: timeouts of an ensemble that contradict each other or those of its clients.
import { memoize } from "../../../support/memoize.ts";
import { advise, assignments } from "../../diagnostics/advice.ts";
import { type Cluster, type Ensemble, type Member, type Role, settingOf } from "../../model/cluster.ts";
import { roleWithVerb, roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { type Finding, declareEnsembleCheck } from "../check.ts";
import { distinctMembers, eachMember, writtenSettings } from "../../model/member-settings.ts";
import { isWritten, settingSpan } from "../../model/spans.ts";
import { durationOf, formatTime, serverTiming } from "../../model/timing.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { existingFilesAt, spellName } from "../../diagnostics/spell.ts";

export default declareEnsembleCheck({
  code: "zk-timing",
  severity: "warning",
  existingFiles: {},
  title: "inconsistent ensemble timeouts",
  why: `\`tickTime\` is the basic time unit of an ensemble. A member has \`initLimit\` ticks to connect to the leader and copy its data. After that, it is dropped if it is silent for \`syncLimit\` ticks. If \`syncLimit\` is greater than \`initLimit\`, the two numbers are usually swapped. If the limit is below a second, a single slow disk write or JVM pause drops a healthy member. If it is hours, usually because ticks were mistaken for milliseconds, a failed member is detected only hours later.

A client requests a session timeout, and the server silently clamps it to the range it allows, by default 2 to 20 ticks. Mesos requests 10 seconds, which is how long it can take to detect a failed master. With a tick of 10 seconds, it takes at least 20 seconds. With a tick of 200 ms, the session lasts only 4 seconds, and a pause of 5 seconds makes the leading master lose its leadership.`,
  bad: `
ensemble main on m[1..3] { initLimit = 5  syncLimit = 10 }
                                                      ^^ greater than initLimit (5)`,
  good: ["5  syncLimit = 10", "10  syncLimit = 5"],
  *checkEnsemble(ensemble, cluster) {
    const problem = limitProblem(ensemble);
    if (problem !== undefined) yield problem;
    for (const server of distinctMembers(ensemble.members, sessionLimits))
      yield* sessionProblems(server, ensemble, cluster);
  },
});

/** A problem with `syncLimit`, `initLimit` and `tickTime`. There is only one, since these settings belong together. */
function limitProblem(ensemble: Ensemble): Finding | undefined {
  const written = ["syncLimit", "initLimit", "tickTime"].flatMap((key) => writtenSettings(ensemble.members, key));
  for (const { span, member } of eachMember(written)) {
    const timing = serverTiming(member);
    if (timing?.syncLimit === undefined) continue;
    const { tickTime, syncLimit, initLimit } = timing;
    const name = (key: string): string => spellName(span, key);
    const common = (key: string, value: string): string =>
      existingFilesAt(span)?.setting(key, value) ?? `${key} = ${value}`;
    if (initLimit !== undefined && syncLimit > initLimit) {
      return {
        span,
        // The ensemble works, and products such as BookKeeper ship these values on purpose.
        severity: existingFilesAt(span) ? "information" : undefined,
        message: `${name("syncLimit")} (${syncLimit} ticks) is greater than ${name("initLimit")} (${initLimit} ticks)`,
        label: `greater than ${name("initLimit")} (${initLimit})`,
        help: `common values are ${common("initLimit", "10")} and ${common("syncLimit", "5")}`,
      };
    }
    const tick = `${name("tickTime")} ${formatTime(tickTime)}`;
    // Longer limits are never useful: even a snapshot of several gigabytes is copied within an hour.
    const limits = [
      { key: "initLimit", limit: initLimit ?? 0, longest: 3_600_000, usual: 20_000 },
      { key: "syncLimit", limit: syncLimit, longest: 600_000, usual: 10_000 },
    ].filter(({ limit, longest }) => limit * tickTime > longest);
    if (limits[0] !== undefined) {
      const { key, limit } = limits[0];
      const total = formatTime(limit * tickTime);
      // The number was probably meant as milliseconds. `initLimit` must not become shorter than `syncLimit`.
      const shortest = limits.length === 1 && key === "initLimit" ? syncLimit * tickTime : 1000;
      const durations = limits.map((each): [string, string] => {
        const meant =
          each.limit >= shortest && each.limit <= each.longest ? each.limit : Math.max(each.usual, shortest);
        return [each.key, meant % 1000 === 0 ? `${meant / 1000}s` : `${meant}ms`];
      });
      return {
        span: settingSpan(settingOf(member, key), ensemble),
        message: `${name(key)} is ${total} (${limit} × ${tick})`,
        label: `${total} in total`,
        help: advise`${name(key)} counts ticks, not milliseconds; ${existingFilesAt(span) ? "set" : "a duration works too:"} ${assignments(ensemble, durations)}`,
      };
    }
    const total = formatTime(syncLimit * tickTime);
    if (syncLimit * tickTime >= 1000) continue;
    return {
      span,
      message: `members are dropped after only ${total} without contact (${name("syncLimit")} ${syncLimit} × ${tick})`,
      label: `${total} in total`,
      help: `common values are ${common("tickTime", "2000")} and ${common("syncLimit", "5")}, which is 10 seconds`,
    };
  }
  return undefined;
}

const sessionKey = "zk_session_timeout";
const sessionLimits = ["minSessionTimeout", "maxSessionTimeout", "tickTime"];

/** Clients that get a different session timeout than they request, if either side was set explicitly. */
function* sessionProblems(server: Member, ensemble: Ensemble, cluster: Cluster): Generator<Finding> {
  const granted = serverTiming(server);
  // Contradictory limits are reported by `zk-session-timeouts`.
  if (granted === undefined || granted.shortest > granted.longest) return;
  const { shortest, longest } = granted;
  const problemAt = (span: Span, asked: number | undefined, role: Role): readonly Finding[] => {
    if (asked === undefined || (shortest <= asked && asked <= longest)) return [];
    const [time, least, most] = [asked, shortest, longest].map(formatTime);
    const client = roleWithVerb(role, "request");
    return [
      {
        span,
        message: `${client} a session timeout of ${time}, but ${roleTitle(ensemble)} only allows ${least} to ${most}`,
        label: `${time} becomes ${asked < shortest ? least : most}`,
        help: `the default limits are 2 and 20 ticks; change them with ${spellName(ensemble, "minSessionTimeout")} and ${spellName(ensemble, "maxSessionTimeout")}`,
      },
    ];
  };
  const [cause] = sessionLimits.map((key) => settingOf(server, key)).filter((setting) => isWritten(setting));
  // The ensemble's setting is reported once, no matter how many roles it affects.
  let implied: readonly Finding[] = [];
  for (const role of cluster.roles) {
    if (role.kind === "ensemble" || !usesEnsemble(role, ensemble, cluster)) continue;
    for (const client of distinctClients(role)) {
      const [setting, asked] = [settingOf(client, sessionKey), durationOf(client, sessionKey)];
      if (isWritten(setting)) yield* problemAt(settingSpan(setting, role), asked, role);
      // Ignore a framework's default, which is up to half an hour in some versions.
      else if (cause !== undefined && role.kind !== "framework" && implied.length === 0)
        implied = problemAt(settingSpan(cause, ensemble), asked, role);
    }
  }
  yield* implied;
}

const distinctClients = memoize(({ members }: Role) => distinctMembers(members, [sessionKey]));
