// The settings that a framework still needs to authenticate with the masters. Several checks share this help text.
import { formatCondition } from "../../catalog/condition.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { missingAbility } from "../../model/abilities.ts";
import type { Member } from "../../model/cluster.ts";
import { isNameSet } from "../../model/option-values.ts";

/** Undefined if nothing is missing, or if the member doesn't authenticate with principal and secret options. */
export function authenticationHelp(member: Member): string | undefined {
  const { principal, secrets = [], checkedIf } = member.role.target.contracts.registration ?? {};
  const lack = missingAbility(member, "authentication");
  const isSupported = lack === undefined || lack.ability !== undefined;
  if (principal === undefined || checkedIf !== undefined || !isSupported) return undefined;

  const flags = (lack?.unmet ?? []).filter(({ option }) => option !== principal && !secrets.includes(option));
  const settings = flags.map(formatCondition);
  if (!isNameSet(member, principal)) settings.push(`${principal} = NAME`);
  const secret = missingSecretOption(member);
  if (secret !== undefined) settings.push(`${secret} = secret("env:NAME")`);
  return settings.length === 0 ? undefined : `add \`${settings.join("  ")}\`, to match the masters' \`credentials\``;
}

/** The option to set if the member has no secret. Prefers a file option, which keeps the secret off the command line. */
export function missingSecretOption(member: Member): string | undefined {
  const { options, contracts } = member.role.target;
  const { secrets = [] } = contracts.registration ?? {};
  if (secrets.some((name) => isNameSet(member, name))) return undefined;
  const available = secrets
    .flatMap((name) => options.get(name) ?? [])
    .filter((facts) => inVersionRange(facts, member.version));
  return (available.find(({ file }) => file === true) ?? available[0])?.name;
}
