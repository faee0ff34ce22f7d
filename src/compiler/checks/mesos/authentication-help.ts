// The settings that a framework still needs to authenticate with the masters. Several checks share this help text.
//
// `contracts.registration` in the target data names the options. A daemon either has one option with both parts (`credential`,
// as in an agent), or one for the `principal` and alternatives for its secret (`secrets`, as in Marathon).
import { listOf } from "../../catalog/condition.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { publicPrincipalsIn } from "../../catalog/types/credentials.ts";
import { advise, assignment, assignments, type Advice } from "../../diagnostics/advice.ts";
import { missingAbility } from "../../model/abilities.ts";
import { type Cluster, type Member, type Setting, settingOf } from "../../model/cluster.ts";
import { isNameSet } from "../../model/option-values.ts";
import { spanText } from "../../text/source.ts";

/** Undefined if nothing is missing, or if the member doesn't authenticate with principal and secret options. */
export function authenticationHelp(member: Member, cluster: Cluster): Advice | undefined {
  const settings = authenticationSettings(member);
  if (settings === undefined) return undefined;
  const credentials = missingCredentials(member, cluster);
  if (credentials === undefined) return advise`add ${settings}, to match the masters' \`credentials\``;
  return advise`add ${settings}, and ${credentials}`;
}

/** Undefined if the masters have `credentials`. */
export function missingCredentials(member: Member, { masters }: Cluster): Advice | undefined {
  const master = masters?.members.find((each) => isNameSet(each, "credentials") === false);
  return master && addCredentials(member, master);
}

/** Gives the masters the member's principal and secret. A placeholder stands for a value that is unknown or secret. */
export function addCredentials(member: Member, master: Member): Advice {
  const { credential, principal, secrets = [] } = member.role.target.contracts.registration ?? {};
  const name = publicPrincipal(settingOf(member, credential ?? principal ?? ""));
  const holders = credential === undefined ? secrets : [credential];
  const secret = holders.map((key) => secretReference(settingOf(member, key))).find((each) => each !== undefined);
  const value = `[{ principal: ${name ?? "…"}, secret: ${secret ?? exampleSecret} }]`;
  return advise`add ${assignment(master.role, "credentials", value)} to the masters`;
}

/** In the syntax of cluster files. */
function publicPrincipal(setting: Setting | undefined): string | undefined {
  if (setting === undefined) return undefined;
  const { value, option, secret, text } = setting;
  const plain = option.type !== "credentials" && secret === undefined ? text : undefined;
  const name = value.kind === "content" ? publicPrincipalsIn(value.text)[0] : plain;
  if (name === undefined) return undefined;
  return /^[A-Za-z][\w-]*$/.test(name) ? name : JSON.stringify(name);
}

/** A call that is the whole value, or the `secret` of a credential. */
const environmentSecret = /(?:^|\bsecret\s*:\s*)(secret\("env:\w+"\))/;

function secretReference(setting: Setting | undefined): string | undefined {
  return setting?.valueSpan && environmentSecret.exec(spanText(setting.valueSpan))?.[1];
}

const exampleSecret = 'secret("env:MESOS_SECRET")';

/** An example of the masters' `credentials`. Unlike a word, `…` doesn't compile until the user has replaced it. */
export const exampleCredentials = `[{ principal: …, secret: ${exampleSecret} }]`;

/**
 * The settings that a framework lacks. For Marathon with only `mesos_authentication = true`, they are:
 *
 *     mesos_authentication_principal = …  mesos_authentication_secret_file = secret("env:MESOS_SECRET")
 */
export function authenticationSettings(member: Member): Advice | undefined {
  const { principal, secrets = [], checkedIf } = member.role.target.contracts.registration ?? {};
  const lack = missingAbility(member, "authentication");
  // `lack.ability` is the target's entry for this version. If there is one, the member only lacks settings (`unmet`).
  const isSupported = lack === undefined || lack.ability !== undefined;
  // With `checkedIf`, as for M3s, the masters only check the credentials if another of their options asks for that.
  if (principal === undefined || checkedIf !== undefined || !isSupported) return undefined;

  // The required settings besides the principal and the secret, such as `mesos_authentication = true`. `is` has the value.
  const flags = (lack?.unmet ?? []).filter(({ option }) => option !== principal && !secrets.includes(option));
  const settings = flags.map(({ option, is }): [string, string] => [option, listOf(is)[0] ?? "…"]);
  if (!isNameSet(member, principal)) settings.push([principal, "…"]);
  const secret = missingSecretOption(member);
  if (secret !== undefined) settings.push([secret, exampleSecret]);
  return settings.length === 0 ? undefined : assignments(member.role, settings);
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
