// The typed value of a setting.
import { isObject } from "../../support/json.ts";
import { isKnown, type Secret, type Text } from "../../support/secret.ts";

/** A server in a ZooKeeper connection string. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

export type Json = null | boolean | number | Text | readonly Json[] | { readonly [key: string]: Json };

/** Looks up a field. Undefined if the field is missing or `json` is not an object. */
export function fieldOf(json: unknown, key: string): Json | undefined {
  return isObject(json) ? (json as Readonly<Record<string, Json>>)[key] : undefined;
}

export type Value =
  | { readonly kind: "text"; readonly text: Text }
  | { readonly kind: "boolean"; readonly value: boolean }
  /** `text` is the number's source text, which preserves its digits. */
  | { readonly kind: "number"; readonly value: number; readonly text: string }
  | { readonly kind: "duration"; readonly milliseconds: number }
  | { readonly kind: "size"; readonly bytes: number }
  | { readonly kind: "list"; readonly items: readonly Text[] }
  | { readonly kind: "zk"; readonly servers: readonly HostPort[]; readonly path: string; readonly credentials?: Secret }
  | { readonly kind: "json"; readonly json: Json }
  /** For `attributes` and `resources`: names and values in Mesos' own syntax. */
  | { readonly kind: "pairs"; readonly pairs: readonly { readonly name: string; readonly text: string }[] }
  /** The content of a file that is written to the node. The option is set to its path, which the target determines. */
  | {
      readonly kind: "content";
      readonly text: Text;
      /** The path of the source file, for messages. */
      readonly file?: string | undefined;
      /** The user names in a generated JAAS file, which are not secret. */
      readonly users?: readonly string[];
      /** The sections of the cluster file that a JAAS file is generated from. */
      readonly sections?: readonly string[];
    };

/** Whether a missing secret hides the structure of the value, such as the servers of a ZooKeeper URL. */
export function isUnknown(value: Value | undefined): value is Extract<Value, { kind: "text" }> & { text: Secret } {
  return value?.kind === "text" && !isKnown(value.text);
}
