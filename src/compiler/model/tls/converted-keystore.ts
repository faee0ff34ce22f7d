// A Java keystore that a service builds from its PEM files before each start, because mesosc delivers only text files.
import type { KeystoreFacts } from "../../targets/facts/feature-facts.ts";
import type { EnvironmentVariable, Member } from "../cluster.ts";
import { instanceSuffix } from "../layout-of.ts";

export interface ConvertedKeystore {
  readonly facts: KeystoreFacts;
  readonly path: string;
  readonly key: EnvironmentVariable;
  readonly certificate: EnvironmentVariable;
  readonly authorities: EnvironmentVariable | undefined;
}

/** Depends on the settings rather than on `tls = true`, so that it also holds during a rollout and after an import. */
export function convertedKeystoreOf({ role, settings, environment }: Member): ConvertedKeystore | undefined {
  const { keystore: facts, sets } = role.target.features["tls"] ?? {};
  if (facts === undefined) return undefined;
  const pattern = String(sets?.find(({ option }) => option === facts.option)?.value);
  const path = pattern.replaceAll("{instance}", instanceSuffix(role.instance));
  if (settings.get(facts.option)?.text !== path) return undefined;
  const [key, certificate, authorities] = [facts.key, facts.certificate, facts.authorities].map((wanted) =>
    environment.find(({ name }) => name === wanted),
  );
  return key && certificate && { facts, path, key, certificate, authorities };
}

export function keystoreScriptPath(service: string): string {
  return `/etc/mesosc/${service}-keystore.sh`;
}
