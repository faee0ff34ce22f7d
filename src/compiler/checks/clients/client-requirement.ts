// client-requirement: an ensemble without a setting that a client's product requires.
import { readText } from "../../catalog/types.ts";
import type { Value } from "../../catalog/value.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { settingOf, type Member } from "../../model/cluster.ts";
import { effectiveText, effectiveValue, numericValue, optionOf, wordsOf } from "../../model/member-settings.ts";
import { isSet } from "../../model/option-values.ts";
import { serverTiming } from "../../model/timing.ts";
import type { ClientSetting } from "../../targets/target.ts";
import { declareCheck, type Finding } from "../check.ts";
import { inEachSession, relatedSetting, type Session } from "./client-sessions.ts";

export default declareCheck({
  code: "client-requirement",
  severity: "warning",
  // Only a cluster file declares clients.
  existingFiles: false,
  title: "ensemble setting that a client requires",
  why: `Some products depend on settings of the servers. For example, Solr's admin UI reports the ensemble as broken unless the servers allow the commands \`conf\`, \`mntr\` and \`ruok\`. A limit that is lower than the product recommends gets only a notice. \`mesosc init --for PRODUCT\` writes these settings.

mesosc adds the commands that a declared client requires, unless the cluster file sets the list itself. It doesn't raise limits, which depend on your load.`,
  bad: `
cluster c { os = debian12 }
ensemble main on m[1..3] { 4lw.commands.whitelist = [srvr, mntr] }
client solr at 10.30.0.0/24
^^^^^^^^^^^ requires 4lw.commands.whitelist`,
  good: ["srvr, mntr", "srvr, mntr, conf, ruok"],
  run: inEachSession(unmetSettings),
});

function* unmetSettings({ client, abilities, ensemble, product }: Session): Iterable<Finding> {
  const voters = ensemble.members.filter(({ observer }) => !observer);
  for (const wanted of client.product?.settings ?? []) {
    const { option, why } = wanted;
    // `client-timeout` compares this limit with the timeout that the client requests.
    if (option === "maxSessionTimeout" && abilities.sessionTimeout !== undefined) continue;
    const [unmet] = voters.flatMap((member) => shortfall(member, wanted) ?? []);
    if (unmet === undefined) continue;
    const verb = unmet.isLimit ? "recommends" : "requires";
    yield {
      span: client.span,
      severity: unmet.isLimit ? "information" : "warning",
      message: `${product} ${verb} ${unmet.need} in ensemble ${ensemble.name}`,
      label: `${verb} ${option}`,
      help: advise`set ${assignment(ensemble, option, unmet.value)} in the ensemble. ${why}`,
      related: relatedSetting(ensemble, [option], "set here"),
    };
  }
}

/** The default of `maxSessionTimeout` depends on `tickTime`. */
function actualValue(member: Member, key: string): Value | undefined {
  const timing = key === "maxSessionTimeout" ? serverTiming(member) : undefined;
  return timing === undefined ? effectiveValue(member, key) : { kind: "duration", milliseconds: timing.longest };
}

interface Shortfall {
  readonly need: string;
  /** The value to write. For a list, it includes the existing items. */
  readonly value: string;
  readonly isLimit: boolean;
}

/** A list must contain the wanted items, and a number is a minimum. Undefined if the server's value suffices or is unknown. */
export function shortfall(member: Member, { option: key, value, items }: ClientSetting): Shortfall | undefined {
  const [option, actual] = [optionOf(member, key), actualValue(member, key)];
  if (option === undefined || actual === undefined) return undefined;
  // A Java property or a variable overrides the default.
  if (settingOf(member, key) === undefined && isSet(member, option.facts) !== false) return undefined;
  const text = String(value);
  const wanted = readText(text, option);
  if (option.type === "list") {
    const present = wordsOf(actual);
    const missing = (items ?? wordsOf(wanted)).filter((item) => !present.includes(item));
    if (missing.length === 0 || present.includes("*")) return undefined;
    return {
      need: `${key} to include ${formatList(missing)}`,
      value: `[${[...present, ...missing].join(", ")}]`,
      isLimit: false,
    };
  }
  const [least, amount] = [numericValue(wanted), numericValue(actual)];
  if (least === undefined || amount === undefined) {
    return effectiveText(member, key) === text
      ? undefined
      : { need: `${key} to be ${text}`, value: text, isLimit: false };
  }
  // 0 and -1 disable a limit, or select its default.
  return amount <= 0 || amount >= least
    ? undefined
    : { need: `${key} of at least ${text}`, value: text, isLimit: true };
}
