// The built-in functions `secret(…)`, `file(…)` and `json(…)`. They read their contents through the `CompilerHost`.
import { maxFileSize } from "../../../support/limits.ts";
import { hasPrivateKey } from "../../../support/pem-text.ts";
import { Secret } from "../../../support/secret.ts";
import { outOfRange } from "../../catalog/codes.ts";
import { type Datum, plainText } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic, type Words, replaceText } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { spanKey } from "../../model/spans.ts";
import type { WordSyntax } from "../../syntax/syntax.ts";
import { isText } from "../../text/decode.ts";
import { type Source, type Span, partOf, spanText } from "../../text/source.ts";
import { fileMissing, secretMissing, unknownName } from "../codes.ts";
import type { CompilerHost } from "./compiler-host.ts";
import type { JsonFiles } from "./json-file.ts";
import { withName } from "./passwords.ts";
import { checkBlanks, checkContents } from "./pasted-text.ts";
import { valueSizeRange } from "./size-limit.ts";
import { datumOf, type JsonValue } from "./json-values.ts";
import { didYouMean } from "../../diagnostics/wording.ts";

/** A missing secret is treated as an unknown value. It is an error only for commands that need the value. */
export interface MissingSecret {
  /** `env:NAME` or `file:PATH`. */
  readonly name: string;
  readonly diagnostic: Diagnostic;
  /** Why the file can't be read, if it exists. */
  readonly reason?: string | undefined;
}

/** A call of `secret(…)`, or a call of `file(…)` that reads a private key. */
export interface SecretUse {
  /** `env:NAME` or `file:PATH`. */
  readonly name: string;
  readonly span: Span;
}

export interface CallContext {
  readonly host: CompilerHost;
  readonly report: Report;
  /** Filled by `secret(…)`: one entry for each call and name. */
  readonly missingSecrets: Map<string, MissingSecret>;
  /** One entry for each call and name. */
  readonly secretUses: Map<string, SecretUse>;
  readonly jsonFiles: JsonFiles;
}

/** `span` covers the whole call, which is evaluated for `node`. Returns undefined if an error was reported. */
type LanguageFunction = (argument: Datum, span: Span, context: CallContext, node?: string) => Datum | undefined;

const functions = new Map<string, LanguageFunction>([
  ["secret", readSecret],
  ["file", readFile],
  ["json", readJson],
]);

export const functionNames: readonly string[] = [...functions.keys()];

const environmentAdvice =
  'write `secret("env:NAME")` for a password; for other values, use `let` and `-D NAME="$NAME"`';
const jsonAdvice = 'write `json("PATH")` or `json("PATH#/KEY")`';

/** Advice for the functions of Terraform and Ansible. */
const otherFunctions: ReadonlyMap<string, string> = new Map([
  ["env", environmentAdvice],
  ["getenv", environmentAdvice],
  ["lookup", environmentAdvice],
  ["jsondecode", jsonAdvice],
  ["yamldecode", `convert the file to JSON, and ${jsonAdvice}`],
  ["jsonencode", "write the map or list itself: mesosc converts it to JSON"],
]);

/** Reports an unknown name. */
export function functionNamed({ text, span }: WordSyntax, report: Report): LanguageFunction | undefined {
  const found = functions.get(text);
  if (found !== undefined) return found;
  const advice = otherFunctions.get(text) ?? "available functions: `secret(…)`, `file(…)` and `json(…)`";
  const data = { what: "function", names: [text], nearest: nearest(text, functions.keys()), advice };
  return report(diagnose(unknownName, span, data));
}

/** For a binary file, or a file in a different encoding. */
const notText = {
  why: ": it is not UTF-8",
  help: "save the file as UTF-8; if it is binary, copy it to the nodes yourself and use its path on the node",
};

/** `reason` is undefined if the file doesn't exist. */
function unreadable(reason: string | undefined): { readonly why: string; readonly help: string } {
  if (reason === undefined) return { why: "", help: "paths are relative to the file that contains them" };
  return { why: `: ${reason}`, help: "you can also copy the file to the nodes yourself, and use its path on the node" };
}

/** `help` replaces the advice for a file that exists. */
function readText(
  path: string,
  from: Source,
  span: Span,
  { host, report }: CallContext,
  help?: string,
): string | undefined {
  const text = host.file(path, from);
  if (text !== undefined && isText(text)) return text;
  const { why, help: usual } = text === undefined ? unreadable(host.whyUnreadable?.(path, from)) : notText;
  const message = `cannot read file \`${path}\`${why}`;
  const near = why === "" ? findSimilarPath(path, from, host) : undefined;
  const words = { message, label: didYouMean(near, "cannot be read"), help: why === "" ? usual : (help ?? usual) };
  const start = spanText(span).indexOf(`"${path}"`) + 1;
  const fix =
    near === undefined || start === 0 ? undefined : replaceText(partOf(span, start, start + path.length), near);
  return report(diagnose(fileMissing, span, words, { fix }));
}

/** The most similar file in the same directory. */
function findSimilarPath(path: string, from: Source, host: CompilerHost): string | undefined {
  const directory = path.slice(0, path.lastIndexOf("/") + 1);
  const near = nearest(path.slice(directory.length), host.filesBelow?.(directory || ".", from, 0) ?? []);
  return near && directory + near;
}

function readJson(argument: Datum, span: Span, context: CallContext, node?: string): Datum | undefined {
  const value = locateJsonValue(argument, span, context, node);
  const datum = value && datumOf(value, context.report);
  return datum && withName(datum, /#(?:.*\/)?(.*)$/s.exec(plainText(argument) ?? "")?.[1] ?? "");
}

/** The value of a call of `json(…)`, before it is converted. Undefined if an error was reported. */
export function locateJsonValue(
  argument: Datum,
  span: Span,
  context: CallContext,
  node?: string,
): JsonValue | undefined {
  const [, path, pointer = ""] = /^([^#]+)(?:#(.*))?$/s.exec(argument.kind === "string" ? argument.text : "") ?? [];
  if (path === undefined) return rejectValue(argument, { name: "json" }, '"PATH" or "PATH#/KEY"', context.report);
  const from = argument.span.source;
  const read = (): string | undefined => readText(path, from, span, context, "use a JSON file in UTF-8 or UTF-16");
  return context.jsonFiles.locate({ path, pointer, argument, call: span, node, read });
}

function readFile(argument: Datum, span: Span, context: CallContext): Datum | undefined {
  const { report, secretUses } = context;
  if (argument.kind !== "string" || argument.text === "") {
    return rejectValue(argument, { name: "file" }, "a file path in quotes", report);
  }
  const path = argument.text;
  const text = readText(path, argument.span.source, span, context);
  if (text === undefined) return undefined;
  checkContents(text, path, span, report);
  // A private key is a secret, even if it is read with `file(…)`.
  const isSecret = hasPrivateKey(text);
  if (isSecret) secretUses.set(`${spanKey(span)} ${path}`, { name: `file:${path}`, span });
  return isSecret
    ? { kind: "secret", text: new Secret(text), span, file: path }
    : withName({ kind: "file", text, span, file: path }, path.replace(/^.*\/|\.txt$/g, ""));
}

function readSecret(
  argument: Datum,
  span: Span,
  { host, report, missingSecrets, secretUses }: CallContext,
): Datum | undefined {
  const written = argument.kind === "string" ? argument.text : "";
  const [, prefix, name] = /^(env|file):(.+)$/s.exec(written) ?? [];
  if (name === undefined) return rejectValue(argument, { name: "secret" }, '"env:NAME" or "file:PATH"', report);
  const kind = prefix === "env" ? "env" : "file";
  secretUses.set(`${spanKey(span)} ${written}`, { name: written, span });
  // Editors end a file with a newline, which daemons would read as part of the secret.
  const text = host.secret(kind, name, argument.span.source)?.replace(/\r?\n$/, "");
  if (text === undefined || text === "") {
    const reason = kind === "file" ? host.whyUnreadable?.(name, argument.span.source) : undefined;
    // Unlike a missing secret, it is wrong for every user.
    if (
      reason !== undefined &&
      host.withholdsSecrets !== true &&
      host.isOversized?.(name, argument.span.source) === true
    )
      return report(
        diagnose(outOfRange, span, {
          key: written,
          found: `larger than ${maxFileSize / 1e6} MB`,
          range: valueSizeRange(),
        }),
      );
    const diagnostic = diagnose(secretMissing, span, missingSecret(kind, name, text, reason));
    missingSecrets.set(`${spanKey(span)} ${written}`, { name: written, diagnostic, reason });
    return { kind: "secret", text: Secret.missing(written), span };
  }
  if (!isText(text)) return report(diagnose(secretMissing, span, missingSecret(kind, name, text)));
  checkContents(text, name, span, report);
  checkBlanks(text, name, span, report);
  return { kind: "secret", text: new Secret(text), span, file: kind === "file" ? name : undefined };
}

const recovery = "create or restore the file; `mesosc certs --recover` fetches a deployed secret from the hosts";

function missingSecret(kind: "env" | "file", name: string, text: string | undefined, reason?: string): Words {
  if (kind === "env") {
    const message = `environment variable \`${name}\` is not set or is empty`;
    return { message, label: "not set or empty", help: `export \`${name}\` before you run mesosc` };
  }
  const message = `cannot read a secret from file \`${name}\``;
  if (reason !== undefined) return { message: `${message}: ${reason}`, label: "cannot be read" };
  return text === undefined || isText(text)
    ? { message, label: text === undefined ? "missing" : "empty", help: text === undefined ? recovery : undefined }
    : { message: message + notText.why, label: "cannot be read", help: notText.help };
}
