// zk-session-timeouts: session timeout limits with which ZooKeeper refuses to start.
import { describedAs, assignment } from "../../diagnostics/advice.ts";
import { type Ensemble, settingOf } from "../../model/cluster.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { hasTrait } from "../../model/abilities.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { eachMember, writtenSettings } from "../../model/member-settings.ts";
import { writtenKey } from "../../model/spans.ts";
import { formatTime, serverTiming } from "../../model/timing.ts";
import { spellName } from "../../diagnostics/spell.ts";

export default declareEnsembleCheck({
  code: "zk-session-timeouts",
  severity: "error",
  allowable: false,
  existingFiles: {},
  title: "invalid session timeout limits",
  why: `\`minSessionTimeout\` and \`maxSessionTimeout\` limit the session timeouts that clients can request. They are 2 and 20 ticks by default. If the minimum is greater than the maximum, the server exits: "minSessionTimeout must not be larger than maxSessionTimeout". ZooKeeper 3.4 does not take the defaults into account, so \`minSessionTimeout\` alone always fails there.`,
  bad: `
ensemble main on m[1..3] { minSessionTimeout = 60s }
                                               ^^^ greater than maxSessionTimeout (40 s)`,
  good: ["= 60s", "= 8s  maxSessionTimeout = 60s"],
  checkEnsemble: (ensemble) => [...checkMinimum(ensemble), ...checkMaximum(ensemble)],
});

function* checkMinimum(ensemble: Ensemble): Generator<Finding> {
  for (const { setting, member, span } of eachMember(writtenSettings(ensemble.members, "minSessionTimeout"))) {
    const timing = serverTiming(member);
    if (timing === undefined) continue;
    const longest = formatTime(timing.longest);
    const [minimum, maximum] = [writtenKey(setting), spellName(ensemble, "maxSessionTimeout")];
    if (hasTrait(member, "needs-both-session-limits") && settingOf(member, "maxSessionTimeout") === undefined) {
      yield {
        span,
        message: `${daemonTitle(member)} does not start if ${minimum} is set without ${maximum}`,
        label: `requires ${maximum}`,
        help: describedAs(`set both; ${maximum} is usually 20 ticks`, [
          assignment(ensemble, "maxSessionTimeout", `${timing.longest}ms`),
        ]),
      };
    } else if (timing.shortest > timing.longest) {
      yield {
        span,
        message: `${minimum} (${formatTime(timing.shortest)}) must not be greater than ${maximum} (${longest})`,
        label: `greater than ${maximum} (${longest})`,
        help: `lower ${minimum}, or raise ${maximum}, which is 20 ticks by default`,
      };
    }
  }
}

/** Compares the maximum with the default minimum. */
function* checkMaximum(ensemble: Ensemble): Generator<Finding> {
  for (const { setting, member, span } of eachMember(writtenSettings(ensemble.members, "maxSessionTimeout"))) {
    if (settingOf(member, "minSessionTimeout") !== undefined) continue;
    const timing = serverTiming(member);
    if (timing === undefined || timing.shortest <= timing.longest) continue;
    const shortest = formatTime(timing.shortest);
    const [minimum, maximum] = [spellName(ensemble, "minSessionTimeout"), writtenKey(setting)];
    yield {
      span,
      // These versions start, and limit every session to the maximum.
      severity: hasTrait(member, "needs-both-session-limits") ? "warning" : "error",
      message: `${maximum} (${formatTime(timing.longest)}) must not be less than ${minimum} (${shortest})`,
      label: `less than ${minimum} (${shortest})`,
      help: `raise ${maximum}, or lower ${minimum}, which is 2 ticks by default`,
    };
  }
}
