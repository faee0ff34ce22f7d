// Reads the settings of a running server on which the thresholds and the remedies depend.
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

/** The option that lists the allowed commands, in backticks. */
export function nameWhitelist({ service }: ServiceStatus): string {
  return `\`${service.member.role.target.status.counters?.whitelist ?? ""}\``;
}

/** A server stops reading from a client that sends too much. This needs no four-letter command, and works with TLS. */
export function describeClientSearch({ service: { node, endpoint } }: ServiceStatus): string {
  return `On ${node.name}, \`ss -tn sport = :${endpoint?.port ?? ""}\` shows its connections with a large Recv-Q.`;
}

export function describeWatchSearch(status: ServiceStatus): string {
  const { node, endpoint } = status.service;
  return `Such a client sends many requests: on ${node.name}, \`ss -tni sport = :${endpoint?.port ?? ""}\` shows the \`bytes_received\` from each`;
}
