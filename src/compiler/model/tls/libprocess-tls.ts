// The TLS variables of libprocess, the library that masters, agents and frameworks use to communicate.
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

/** The variable that enables TLS, that also allows unencrypted connections (`unless`), or that enables verification. */
export function findEnabled(
  environment: readonly EnvironmentVariable[],
  known: readonly TlsFacts[],
  by: "if" | "unless" | "verifies" = "if",
): EnvironmentVariable | undefined {
  return environment.find(
    ({ name, text }) =>
      known.some((facts) => [facts[by]].flat().includes(name)) && ["true", "1"].includes(String(text)),
  );
}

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
  const enabled = findEnabled(member.environment, tlsVariablesOf(mesos));
  if (enabled === undefined) return undefined;
  const known = mesos.role.target.variables.flatMap((library) => list.flatMap((name) => library.known.get(name) ?? []));
  const options = known.flatMap((facts) => optionIn(facts, mesos.version) ?? []);
  const [written] = options.flatMap((option) => member.environment.filter(({ name }) => name === option.name));
  const name = written?.name ?? options[0]?.name;
  const text = written?.text ?? options[0]?.default;
  return name === undefined || typeof text !== "string" ? undefined : { name, text, written, enabled };
}
