// The TLS variables of libprocess, the library that masters, agents and frameworks use to communicate.
import { isKnown, matches, type Text } from "../../../support/secret.ts";
import { optionIn } from "../../catalog/option.ts";
import { inVersionRange, type Version } from "../../catalog/version.ts";
import type { CipherVariables } from "../../targets/facts/contracts.ts";
import type { DaemonTarget, TlsFacts } from "../../targets/target.ts";
import type { EnvironmentVariable, Member } from "../cluster.ts";

/** The TLS variables that this version of the master or agent reads, newest names first. */
export function tlsVariablesOf({ role, version }: Member): readonly TlsFacts[] {
  return tlsVariablesIn(role.target, version);
}

export function tlsVariablesIn({ rollout }: DaemonTarget, version: Version): readonly TlsFacts[] {
  return (rollout.health?.tls ?? []).filter((facts) => inVersionRange(facts, version));
}

const enabling = /^(?:true|1)$/;

/** Whether a value enables a flag. Generated files and ports can't be left undecided, so a missing secret counts as enabled. */
export function isEnabling(text: Text): boolean {
  return !isKnown(text) || matches(text, enabling);
}

/** The variable that enables TLS, that also allows unencrypted connections (`unless`), or that enables verification. */
export function findEnabled(
  environment: readonly EnvironmentVariable[],
  known: readonly TlsFacts[],
  by: "if" | "unless" | "verifies" = "if",
): EnvironmentVariable | undefined {
  return environment.find(
    ({ name, text }) => known.some((facts) => [facts[by]].flat().includes(name)) && isEnabling(text),
  );
}

/** `findEnabled` for checks. It throws `TextUnknown` for a missing secret, which skips the check. */
export const findKnownEnabled: typeof findEnabled = (environment, known, by) => {
  const variable = findEnabled(environment, known, by);
  return variable !== undefined && matches(variable.text, enabling) ? variable : undefined;
};

/** The cipher list of a member that uses libprocess for TLS. */
export interface CipherList {
  readonly name: string;
  readonly text: string;
  /** Undefined if the list is the default. */
  readonly written: EnvironmentVariable | undefined;
  /** The variable that enables TLS. */
  readonly enabled: EnvironmentVariable;
}

/** Undefined without TLS, or if the list is a secret. `mesos` provides the member's libmesos. */
export function cipherListOf(member: Member, mesos: Member, { list }: CipherVariables): CipherList | undefined {
  const enabled = findKnownEnabled(member.environment, tlsVariablesOf(mesos));
  if (enabled === undefined) return undefined;
  const known = mesos.role.target.variables.flatMap((library) => list.flatMap((name) => library.known.get(name) ?? []));
  const options = known.flatMap((facts) => optionIn(facts, mesos.version) ?? []);
  const [written] = options.flatMap((option) => member.environment.filter(({ name }) => name === option.name));
  const name = written?.name ?? options[0]?.name;
  const text = written?.text ?? options[0]?.default;
  return name === undefined || typeof text !== "string" ? undefined : { name, text, written, enabled };
}
