// Turns the masks in a snapshot's files into unknown values, as if the cluster file had been read without its secrets.
import { peerCredentialsIn } from "../../../compiler/record/peer-credentials.ts";
import type { RecordText, RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { isList, isRecordText, isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { isKnown, revealOutline, Secret, SecretDigest } from "../../../support/secret.ts";
import { referencesIn, inSnapshot } from "../../../compiler/record/references.ts";

/** A mask has blanks and parentheses, which would change how a script is parsed. A word that starts like this replaces it. */
const masked = "masked7f3c9a1e";

/** The word continues with the names in the mask, in hexadecimal. */
const maskedWord = String.raw`${masked}([\da-f]*)x`;

const unknown = Secret.missing("value in the snapshot");

export function withPlaceholders(content: string): string {
  if (!content.includes("(secret") && !content.includes("(certificate)")) return content;
  const replaced = content.replaceAll(
    /(:\/\/)?\((?:secret ?([^)]*)|certificate)\)(@)?/g,
    (_, start = "", names = "", end = "") => {
      const word = `${masked}${new TextEncoder().encode(names as string).toHex()}x`;
      // The credentials in a URL are a user and a password.
      return start && end ? `${start}${word}:${word}${end}` : `${start}${word}${end}`;
    },
  );
  // In JSON, a mask can stand for an object or a list: `"mesosCredentials": (secret),`.
  return replaced.replaceAll(unquotedInJson, '$1"$2"');
}

const unquotedInJson = new RegExp(String.raw`^( *"[^"\n]*": )(${maskedWord})(?=,?$)`, "gm");

/** `service` was read from files with placeholders. */
export function withUnknownValues(service: ServiceRecord, target: DaemonTarget): ServiceRecord {
  const each = <Value>(values: Readonly<Record<string, Value>>, change: (value: Value) => Value) =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(value)]));
  const options = each(service.options, unmaskValue);
  const environment = each(service.environment, unmask);
  const peerCredentials = peerCredentialsIn(options, target, service.release ?? target.defaultRelease);
  return {
    ...service,
    options,
    environment,
    references: referencesIn({ ...service, options, environment, peerCredentials }),
    jvm: service.jvm.map(unmask),
    peerCredentials,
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
  if (!outline.includes(masked)) return text;
  return new Secret(outline.replaceAll(new RegExp(maskedWord, "g"), (_, names: string) => placeholdersFor(names)));
}

/** A mask such as `(secret env:A env:B)` can stand for a whole file, so its placeholders must differ from those of the secrets themselves. */
function placeholdersFor(hexadecimal: string): string {
  const names = new TextDecoder().decode(Uint8Array.fromHex(hexadecimal)).split(/ (?=env:|file:)/);
  return names.map((name) => revealOutline(name === "" ? unknown : Secret.missing(name + inSnapshot))).join("");
}
