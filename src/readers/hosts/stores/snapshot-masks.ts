// Turns the masks in a snapshot's files into unknown values, as if the cluster file had been read without its secrets.
import { peerCredentialsIn } from "../../../compiler/record/peer-credentials.ts";
import type { RecordText, RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { isList, isRecordText, isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { isKnown, revealOutline, Secret, SecretDigest } from "../../../support/secret.ts";

/** A mask has blanks and parentheses, which would change how a script is parsed. This word replaces it. */
const masked = "masked7f3c9a1e";

const unknown = Secret.missing("value in the snapshot");

export function withPlaceholders(content: string): string {
  // The credentials in a URL are a user and a password.
  const replaced = content.replaceAll(/(:\/\/)?\((?:secret[^)]*|certificate)\)(@)?/g, (_, start = "", end = "") =>
    start && end ? `${start}${masked}:${masked}${end}` : `${start}${masked}${end}`,
  );
  // In JSON, a mask can stand for an object or a list: `"mesosCredentials": (secret),`.
  return replaced.replaceAll(unquotedInJson, `$1"${masked}"`);
}

const unquotedInJson = new RegExp(String.raw`^( *"[^"\n]*": )${masked}(?=,?$)`, "gm");

/** `service` was read from files with placeholders. */
export function withUnknownValues(service: ServiceRecord, target: DaemonTarget): ServiceRecord {
  const each = <Value>(values: Readonly<Record<string, Value>>, change: (value: Value) => Value) =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(value)]));
  const options = each(service.options, unmaskValue);
  return {
    ...service,
    options,
    environment: each(service.environment, unmask),
    jvm: service.jvm.map(unmask),
    peerCredentials: peerCredentialsIn(options, target, service.release ?? target.defaultRelease),
  };
}

function unmaskValue(value: RecordValue): RecordValue {
  if (isRecordText(value)) return unmask(value);
  if (isList(value)) return value.map(unmask);
  // A path in ZooKeeper is known even if the credentials before it aren't.
  const login = isServerList(value) ? value.login : undefined;
  if (printRecordValue(login === undefined ? value : { ...value, login: undefined }).includes(masked)) return unknown;
  return login === undefined ? value : { ...value, login: unmask(login) };
}

function unmask(text: RecordText): RecordText {
  if (text instanceof SecretDigest || !isKnown(text)) return text;
  const outline = revealOutline(text);
  return outline.includes(masked) ? new Secret(outline.replaceAll(masked, revealOutline(unknown))) : text;
}
