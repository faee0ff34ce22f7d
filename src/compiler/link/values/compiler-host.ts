// The linker's interface to its environment. The caller implements it, so that linking does no I/O.
import type { Version } from "../../catalog/version.ts";
import type { PemReader } from "../../../support/pem.ts";
import type { ValueSyntax } from "../../syntax/syntax.ts";
import type { Source } from "../../text/source.ts";

export interface FileRead {
  readonly isSecret: boolean;
  /** Whether it was read as plain data, which a plan can quote. A file can be read both as data and as a secret. */
  readonly isData?: boolean;
  /** Compares with the text that was read, without exposing it. */
  readonly hasText: (text: string) => boolean;
}

export interface CompilerHost {
  /** The value of `secret("env:NAME")` or `secret("file:PATH")`; undefined if missing. Paths are relative to `from`. */
  readonly secret: (kind: "env" | "file", name: string, from: Source) => string | undefined;
  /** The contents of `file("PATH")` and `json("PATH")`. */
  readonly file: (path: string, from: Source) => string | undefined;
  /** How diagnostics name such a file. Defaults to the path. */
  readonly nameFile?: (path: string, from: Source) => Pick<Source, "uri" | "name">;
  /** The absolute path of the cluster file. */
  readonly mainPath?: string;
  /** The results of `secret` and `file` so far, by absolute path. */
  readonly filesRead?: ReadonlyMap<string, FileRead>;
  /** Makes a path absolute. */
  readonly resolvePath?: (path: string, from: Source) => string;
  /** The files in a directory and `depth` levels of subdirectories, relative to that directory. */
  readonly filesBelow?: (directory: string, from: Source, depth?: number) => readonly string[];
  /** Why a file that exists can't be read: `it is larger than 64 MB`. */
  readonly whyUnreadable?: (path: string, from: Source) => string | undefined;
  readonly isOversized?: (path: string, from: Source) => boolean;
  /** `-D name=value`, parsed: these override `let`s. */
  readonly definitions: ReadonlyMap<string, ValueSyntax>;
  /** `--as mesos=1.11.0`: versions that override the cluster file, by product name. */
  readonly versions?: ReadonlyMap<string, Version> | undefined;
  /** Set if the result must not depend on secrets or on the certificate directory. All secrets are then missing, which is no error. */
  readonly withholdsSecrets?: boolean | undefined;
  /** If omitted, certificates aren't checked. */
  readonly pem?: PemReader | undefined;
}
