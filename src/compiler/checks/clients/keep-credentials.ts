// Help and fixes that give a ZooKeeper URL other servers or another path, and keep its credentials.
import { credentialsSpan, quotableCredentials, showCredentials } from "../../catalog/zk-reference.ts";
import { assignment, type Help } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import type { Role, Setting } from "../../model/cluster.ts";
import { isWritten } from "../../model/spans.ts";
import { spanText, type Span } from "../../text/source.ts";

/** Whether the user wrote a URL or a reference with credentials. An option that takes only its path counts too. */
export function hasWrittenCredentials(setting: Setting | undefined): boolean {
  if (!isWritten(setting)) return false;
  const { value, option } = setting;
  if (value.kind === "zk") return value.credentials !== undefined;
  const source = definitionOf(setting);
  return option.type === "zk-path" && source !== undefined && credentialsSpan(source) !== undefined;
}

/** The value, or its definition in a `let`. */
export function definitionOf(setting: Setting | undefined): Span | undefined {
  return setting?.origin.kind === "written" ? setting.origin.span : undefined;
}

/** For a message: `main/mesos`, or `"mesos:${password}@main/mesos"` if the setting has credentials. */
export function showReference(setting: Setting | undefined, location: string): string {
  return hasWrittenCredentials(setting) ? `"${showCredentials(definitionOf(setting))}@${location}"` : location;
}

/** Reads as `zk = main/mesos`, with the credentials of the setting. If the text omits a password, editors can't apply it. */
export function zkAssignment(role: Role, setting: Setting | undefined, location: string): Help {
  const value = showReference(setting, location);
  const isComplete = !hasWrittenCredentials(setting) || quotableCredentials(definitionOf(setting)) !== undefined;
  return isComplete ? assignment(role, "zk", value) : `\`zk = ${value}\``;
}

/** Replaces the text around the credentials, so that no edit repeats a password. Undefined if they are in a `let` or a secret. */
export function replaceLocation(setting: Setting, location: string): Fix | undefined {
  const { valueSpan } = setting;
  const credentials = valueSpan && credentialsSpan(valueSpan);
  if (valueSpan === undefined || credentials === undefined) return undefined;
  const quote = /^"+/.exec(spanText(valueSpan))?.[0] ?? '"';
  const edits = [
    { span: { ...valueSpan, end: credentials.start }, text: quote },
    { span: { ...valueSpan, start: credentials.end }, text: `@${location}${quote}` },
  ];
  const title = `Write \`${showReference(setting, location)}\``;
  return { title, edits: edits.filter(({ span, text }) => spanText(span) !== text) };
}
