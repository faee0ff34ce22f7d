// Collects the files that are written next to an imported cluster file: secrets and daemon configuration.
import { reveal, Secret, type Text } from "../../../support/secret.ts";
import type { NewValue } from "../../../compiler/syntax/literal-value.ts";
import type { NewFile } from "../../hosts/stores/create-files.ts";
import type { StringPart } from "./setting-values.ts";

export interface ExtractedFiles {
  readonly all: () => readonly NewFile[];
  /** Returns a file's contents, as the cluster file will read them. */
  readonly read: (path: string) => string | undefined;
  /** Returns the reference for the cluster file: `secret("file:secrets/main-credentials")`. */
  readonly addSecret: (name: string, text: string) => NewValue;
  /** Like `addSecret`, for a part of a string. Returns `${zk_password}`, whose variable `secretOfVariable` defines. */
  readonly addSecretVariable: (name: string, text: string) => StringPart;
  /** Returns `file("files/masters-acls")`. */
  readonly addFile: (name: string, text: string) => NewValue;
}

export function createExtractedFiles(): ExtractedFiles {
  const files = new Map<string, Text>();
  const read = (path: string): string | undefined => {
    const content = files.get(path);
    return content === undefined ? undefined : reveal(content);
  };
  /** Returns the file's path. Identical contents share a file, and different contents get a numbered name. */
  const add = (start: string, text: string, content: Text): string => {
    let path = start;
    for (let number = 2; files.has(path) && read(path) !== text; number++) path = `${start}-${number}`;
    if (!files.has(path)) files.set(path, content);
    return path;
  };
  return {
    all: () => [...files].map(([path, content]) => ({ path, content })),
    read,
    addSecret: (name, text) => callTo("secret", `file:${add(`secrets/${name}`, text, new Secret(text))}`),
    addSecretVariable: (name, text) => ({
      kind: "interpolation",
      path: add(`secrets/${name}`, text, new Secret(text)).slice("secrets/".length).replaceAll("-", "_"),
    }),
    addFile: (name, text) => callTo("file", add(`files/${name}`, text, text)),
  };
}

/** `secret("file:secrets/zk-password")` for `zk_password`. */
export function secretOfVariable(name: string): NewValue {
  return callTo("secret", `file:secrets/${name.replaceAll("_", "-")}`);
}

function callTo(name: string, text: string): NewValue {
  const argument = { kind: "string", parts: [{ kind: "text", text }] } as const;
  return { kind: "call", callee: { kind: "word", text: name }, argument };
}
