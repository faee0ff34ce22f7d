// Lists the secrets that a service's settings refer to, so that a change can be judged without their values.
import { missingIn, SecretDigest } from "../../support/secret.ts";
import type { RecordText, RecordValue, ServiceRecord } from "./record.ts";
import { isList, isRecordText, isServerList } from "./value.ts";

/** Other placeholders stand for an unnamed value, such as a certificate in a snapshot. */
const reference = /^(?:env|file):/;

/** Follows the name of a secret whose mask in a snapshot may hide other text too. */
export const inSnapshot = " in the snapshot";

/** `service` has a placeholder for each secret. Undefined if no setting refers to one. */
export function referencesIn({ options, environment }: ServiceRecord): ServiceRecord["references"] {
  const entries = Object.entries({ ...options, ...environment }).flatMap(([setting, value]) => {
    if (typeof value === "string") return [];
    const names = [...new Set(listMissingSecrets(value).map((name) => name.replace(inSnapshot, "")))];
    return names.length > 0 && names.every((name) => reference.test(name)) ? [[setting, names.join(" ")] as const] : [];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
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
