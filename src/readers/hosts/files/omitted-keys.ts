// Private keys that the collector (src/runtime/host/collect.sh) left on the host. Their values are unknown.
import { isSameValue } from "../../records/compare-values.ts";
import type { RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { isSecret } from "../../../compiler/record/value.ts";
import { Secret } from "../../../support/secret.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import type { DaemonDraft } from "../daemon-draft.ts";

/** Whether the collector replaced a key in the string, or the whole file, with its marker. */
export function hasOmittedKey(text: string | undefined): boolean {
  return text?.includes("MESOSC_OMITTED_PRIVATE_KEY") === true;
}

/**
 * Reports a setting whose value contains a key. `file` is where it is set. `names` has all settings that were found, and keeps
 * this one from being reported again as unread.
 */
export function addOmittedValue({ names, importIssues }: DaemonDraft, name: string, file: string): void {
  names.add(name);
  const reason = `${name} contains a private key, which the collector left on the host; set it with \`secret("file:…")\``;
  importIssues.push({ names: [name], file, reason, cause: "omitted" });
}

/** Reports a setting that references a key file which mesosc deployed. The caller records the setting itself, with its path. */
export function addOmittedFile({ importIssues }: DaemonDraft, name: string, path: string): void {
  const reason = `the collector left this key on the host, so ${name} only has its path; set it to \`secret("file:…")\` if mesosc should deploy the key to new hosts too`;
  importIssues.push({ names: [name], file: path, reason, cause: "omitted" });
}

/**
 * Replaces the value of each setting whose key was omitted with an unknown secret, so that it isn't reported as drift. `record`
 * is the host's configuration, and `declared` is the cluster file's. A setting keeps the key's path if that can be compared.
 */
export function withUnknownKeys(
  record: ServiceRecord,
  { importIssues, target }: DaemonArguments,
  declared: ServiceRecord | undefined,
): ServiceRecord {
  const omitted = importIssues.filter(({ cause }) => cause === "omitted").flatMap(({ names }) => names);
  if (omitted.length === 0) return record;
  const options = { ...record.options };
  const environment = { ...record.environment };
  for (const name of omitted) {
    const section = target.options.has(name) ? "options" : "environment";
    const values = section === "options" ? options : environment;
    if (!isComparedByPath(values[name], declared?.[section][name])) values[name] = Secret.missing("key on the host");
  }
  return { ...record, options, environment };
}

/** `path` is the setting's value on the host. It is undefined if the value was the key itself. */
function isComparedByPath(path: RecordValue | undefined, declared: RecordValue | undefined): boolean {
  if (path === undefined) return false;
  // The key doesn't matter if the cluster file lacks the setting, or if it has a path too.
  if (declared === undefined || !isSecret(declared)) return true;
  // A secret is usually the key, which can't be compared with a path. But a secret can also hold the path itself.
  return isSameValue(path, declared) === true;
}
