// Finds the size of the largest response that the clients of a running server are expected to accept.
import { findMaxBuffer } from "../../../compiler/model/java/jvm-limits.ts";
import { defaultOf, isSecret, printRecordValue } from "../../../compiler/record/value.ts";
import type { ServiceStatus } from "../status.ts";

/** Undefined if the limit is unknown. */
export function findResponseLimit({
  service,
  record,
}: ServiceStatus): { readonly option: string; readonly bytes: number } | undefined {
  const { role, version } = service.member;
  const option = role.target.status.counters?.responseLimit;
  if (option === undefined) return undefined;
  const value = record.options[option];
  if (value !== undefined && isSecret(value)) return undefined;
  const configured = findMaxBuffer({
    option: value === undefined ? undefined : Number(printRecordValue(value)),
    jvm: record.jvm.map(String),
    environment: Object.fromEntries(Object.entries(record.environment).map(([name, text]) => [name, String(text)])),
  });
  const bytes = configured ?? Number(printRecordValue(defaultOf(role.target, record.release ?? version, option) ?? ""));
  return bytes > 0 ? { option, bytes } : undefined;
}
