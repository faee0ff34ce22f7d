// Reports hidden values: secrets, and other values that records store only as digests, such as the contents of files.
import { isPasswordKey } from "../../../compiler/diagnostics/source-passwords.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { Member, Setting } from "../../../compiler/model/cluster.ts";
import { optionOf } from "../../../compiler/model/member-settings.ts";
import type { Change, NotCompared } from "../../../readers/records/compare-settings.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { isList, isRecordText } from "../../../compiler/record/value.ts";
import { Secret, SecretDigest } from "../../../support/secret.ts";
import { maskPasswords, mentionsPassword } from "../../../support/plain-passwords.ts";

/**
 * Prepares a change for printing. Passwords in its values are masked. A record also stores the contents of files, and all values
 * in a file that only its owner can read, as if they were secrets. For a setting that is no secret, such a value becomes the text
 * "a hidden value", so that the plan doesn't call it one.
 */
export function withHiddenValues(change: Change, member: Member): Change {
  const masked = {
    ...change,
    before: withoutPasswords(change.before, change.name),
    after: withoutPasswords(change.after, change.name),
  };
  if (!isOrdinarySetting(change, member)) return masked;
  const [before, after] = [masked.before, masked.after].map((value) =>
    value instanceof Secret || value instanceof SecretDigest ? "a hidden value" : value,
  );
  return { ...change, before, after };
}

/** Masks hard-coded passwords, because plans are posted on pull requests. */
export function withoutPasswords(value: RecordValue | undefined, name: string): RecordValue | undefined {
  if (typeof value === "string") return maskPasswords(value, isPasswordKey(name) ? "password" : name);
  // This is a secret or its digest, which is never printed.
  if (value === undefined || isRecordText(value)) return value;
  if (isList(value)) return value.map((item) => (typeof item === "string" ? maskPasswords(item) : item));
  // `parts` are an agent's resources or attributes, by name.
  if (!("parts" in value)) return value;
  const parts = Object.entries(value.parts).map(([key, text]) => [key, maskPasswords(text, key)] as const);
  return { parts: Object.fromEntries(parts) };
}

/** Whether the setting is certainly no secret, according to its option and its value in the cluster file. */
function isOrdinarySetting({ kind, name }: Change, member: Member): boolean {
  if (kind === "variable") {
    const variable = member.environment.find((each) => each.name === name);
    return !((variable?.content ?? variable?.text) instanceof Secret) && !mentionsPassword(name);
  }
  const option = kind === "option" ? optionOf(member, name) : undefined;
  if (option === undefined || option.facts.sensitive === true || option.type === "credentials") return false;
  const value = member.settings.get(name)?.value;
  // A JAAS file that mesosc generates from sections of the cluster file, which can have passwords.
  if (value?.kind === "content" && value.sections !== undefined) return false;
  return (sourceSetting(member, name) ?? member.settings.get(name))?.secret === undefined;
}

/**
 * The setting that mesosc generates an option from. For `java.security.auth.login.config`, that is `users`, whose JAAS file is
 * passed in the system property of that name. Undefined if `name` isn't an option itself.
 */
export function sourceSetting({ role, settings }: Member, name: string): Setting | undefined {
  if (!role.target.options.has(name)) return undefined;
  return settings.values().find(({ option }) => option.facts.systemProperty === name);
}

/** One sentence for each reason why values weren't compared. */
export function describeNotCompared(all: readonly Omit<NotCompared, "node">[]): readonly string[] {
  const sentence = (reason: string, settings: typeof all): readonly string[] => {
    const names = [...new Set(settings.map(({ service, name }) => `${name} of ${service}`))];
    return names.length === 0 ? [] : [escapeControls(`Not compared, because ${reason}: ${names.join(", ")}.`)];
  };
  const secrets = [...new Set(all.flatMap(({ missing }) => missing))];
  const withoutSecret = all.filter(({ missing }) => missing.length > 0);
  const withoutKey = all.filter(({ missing }) => missing.length === 0);
  const state = secrets.some((name) => name.startsWith("file:")) ? "missing or unreadable" : "missing";
  return [
    ...sentence(`${formatList(secrets)} ${secrets.length === 1 ? "is" : "are"} ${state}`, withoutSecret),
    ...sentence("the digest key is missing or different", withoutKey),
  ];
}
