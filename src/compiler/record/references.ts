// Lists the secrets that a service's settings refer to, so that a change can be judged without their values.
import { missingIn, SecretDigest } from "../../support/secret.ts";
import type { RecordText, RecordValue, ServiceRecord } from "./record.ts";
import { isList, isRecordText, isServerList } from "./value.ts";

/** Other placeholders stand for an unnamed value, such as a certificate in a snapshot. */
const reference = /^(?:env|file):/;

/** Follows the name of a secret whose mask in a snapshot may hide other text too. */
export const inSnapshot = " in the snapshot";

/** The keys for the two parts of `peerCredentials`. No setting has such a name. */
export const peerReferences = { presents: "presented to peers", accepts: "accepted from peers" } as const;

/** `service` has a placeholder for each secret. Undefined if no setting refers to one. */
export function referencesIn({ options, environment, peerCredentials }: ServiceRecord): ServiceRecord["references"] {
  const peers = peerCredentials && {
    [peerReferences.presents]: peerCredentials.presents,
    [peerReferences.accepts]: peerCredentials.accepts,
  };
  const entries = Object.entries({ ...options, ...environment, ...peers }).flatMap(([setting, value]) => {
    if (typeof value === "string") return [];
    const names = [...new Set(listMissingSecrets(value).map((name) => name.replace(inSnapshot, "")))];
    return names.length > 0 && names.every((name) => reference.test(name)) ? [[setting, names.join(" ")] as const] : [];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** Whether every secret of `part` is among those of `whole`. Undefined if either has no references. */
export function refersToAll(whole: string | undefined, part: string | undefined): boolean | undefined {
  return whole === undefined || part === undefined ? undefined : ` ${whole} `.includes(` ${part} `);
}

export function listMissingSecrets(value: RecordValue | undefined): readonly string[] {
  return textsIn(value).flatMap((text) => (text instanceof SecretDigest ? [] : missingIn(text)));
}

/** The parts of a value that can be secret. */
function textsIn(value: RecordValue | undefined): readonly RecordText[] {
  if (value === undefined) return [];
  if (isRecordText(value)) return [value];
  if (isList(value)) return value;
  return isServerList(value) && value.login !== undefined ? [value.login] : [];
}
