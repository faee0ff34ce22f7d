// Finds the size of the largest response that the clients of a running server are expected to accept.
import { parseAssignment } from "../../../compiler/model/java/java-options.ts";
import { defaultOf, printRecordValue } from "../../../compiler/record/value.ts";
import type { ServiceStatus } from "../status.ts";

/** An option can also be set as a Java property, which overrides the default. Undefined if the value is a secret. */
function readSetting({ service, record }: ServiceStatus, option: string): string | undefined {
  const { role, version } = service.member;
  const property = role.target.options.get(option)?.systemProperty ?? `${role.target.propertyPrefix ?? ""}${option}`;
  const words = [...Object.values(record.environment), ...record.jvm].flatMap((text) =>
    typeof text === "string" ? text.split(/\s+/) : [],
  );
  const assigned = words.map(parseAssignment).findLast((each) => each?.name === `-D${property}`)?.value;
  const value = record.options[option] ?? assigned ?? defaultOf(role.target, record.release ?? version, option);
  return value === undefined ? undefined : printRecordValue(value);
}

/** Undefined if the limit is unknown. */
export function findResponseLimit(
  status: ServiceStatus,
): { readonly option: string; readonly bytes: number } | undefined {
  const option = status.service.member.role.target.status.counters?.responseLimit;
  if (option === undefined) return undefined;
  const bytes = Number(readSetting(status, option));
  return bytes > 0 ? { option, bytes } : undefined;
}
