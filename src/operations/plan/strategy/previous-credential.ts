// Checks whether the masters' new `credentials` include the deployed credential of an agent or framework, given only its digest.
import { refersToAll } from "../../../compiler/record/references.ts";
import { credentials, credentialsIn, type SecretCredential } from "../../../compiler/catalog/types/credentials.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { contentValue } from "../../../compiler/record/value.ts";
import { isKnown, joinTexts, Secret } from "../../../support/secret.ts";
import { versionOf, type PlannedChange } from "../changes/planned-change.ts";

/** The changes of the options that a service authenticates to the masters with. */
export function credentialChanges({ changes, target }: PlannedChange): readonly Change[] {
  const { credential, principal, secrets = [] } = target.contracts.registration ?? {};
  return changes.filter(({ name }) => name === credential || name === principal || secrets.includes(name));
}

/** If a value is unknown, the secrets that the settings refer to decide. */
export function acceptsPreviousCredential(masters: PlannedChange, client: PlannedChange): boolean {
  const accepted = masters.service.options["credentials"];
  return accepted instanceof Secret && credentialsIn(accepted).some((each) => wasUsedBy(client, each, masters));
}

function wasUsedBy(client: PlannedChange, candidate: SecretCredential, masters: PlannedChange): boolean {
  const { credential, principal = "", secrets = [] } = client.target.contracts.registration ?? {};
  const had = (name: string, value: RecordValue | undefined): boolean => {
    const previous = client.previous?.options[name];
    if (previous === undefined || value === undefined) return false;
    const isSame = isSameValue(previous, value);
    if (isSame !== undefined) return isSame;
    const [reference, offered] = [client.previous?.references?.[name], masters.service.references?.["credentials"]];
    return refersToAll(offered, reference) ?? (previous instanceof Secret && !isKnown(previous));
  };
  if (credential !== undefined) return had(credential, credentialFile(client, credential, candidate));
  return had(principal, candidate.principal) && secrets.some((name) => had(name, candidate.secret));
}

/** The file that mesosc would have generated for this credential and the deployed version. */
function credentialFile(
  client: PlannedChange,
  name: string,
  { principal, secret }: SecretCredential,
): Secret | undefined {
  const option = findOption(client.target, client.previous?.release ?? versionOf(client), name);
  const text = joinTexts([principal, secret], " ");
  if (option === undefined || !(text instanceof Secret)) return undefined;
  const span = { source: { uri: "", name: "", text: "" }, start: 0, end: 0 };
  const value = credentials.read({ kind: "secret", text, span }, option, () => undefined);
  return value?.kind === "content" ? contentValue(value.text) : undefined;
}
