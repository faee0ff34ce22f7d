// Reads ZooKeeper URLs: ensembles by name, `zk://` URLs, and the parts that some daemons take separately.
import { withheld, zkMalformed } from "../../catalog/codes.ts";
import { partSpan, type Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { readValue } from "../../catalog/types.ts";
import { readCredentials } from "../../catalog/types/zk.ts";
import { isUnknown, type HostPort, type Value } from "../../catalog/value.ts";
import {
  publicEnd,
  publicStart,
  referenceIn,
  showCredentials,
  spanAfterCredentials,
  type ZkReference,
} from "../../catalog/zk-reference.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Text } from "../../../support/secret.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { unknownName } from "../codes.ts";
import { languageOption } from "./language-settings.ts";
import type { Findings } from "../names/findings.ts";

/** The kind is `text` if the URL is in a missing secret. */
export type ZkValue = Extract<Value, { kind: "zk" | "text" }>;
export type ZkPart = "own-zk" | "own-zk-hosts" | "own-zk-path";

/** The client-facing view of an ensemble. */
export interface KnownEnsemble {
  readonly name: string;
  /** The keyword and name of its declaration. */
  readonly span: Span;
  readonly nameSpan: Span;
  /** The voting servers, ordered by ID; undefined if the ensemble has an error. */
  readonly servers: readonly HostPort[] | undefined;
}

interface ZkContext extends Pick<Findings, "report" | "note"> {
  readonly ensembles: ReadonlyMap<string, KnownEnsemble>;
}

/** A ZooKeeper URL, and the ensemble that it was derived from, if any. */
export interface ZkString {
  readonly value: ZkValue;
  readonly ensemble: KnownEnsemble | undefined;
}

/**
 * The ZooKeeper URL for an ensemble's clients. Observers are omitted, so that adding or removing one doesn't change the
 * clients' configuration.
 */
export function zkOf(ensemble: KnownEnsemble, path: string): ZkString | undefined {
  return ensemble.servers === undefined
    ? undefined
    : { value: { kind: "zk", servers: ensemble.servers, path }, ensemble };
}

/**
 * Reads `main/mesos`, `main` (with `fallbackPath`), `"user:password@main/mesos"` or `zk://…`; undefined after a reported error.
 * `option` determines the syntax of a URL.
 */
export function readZk(
  datum: Datum,
  fallbackPath: string,
  context: ZkContext,
  option: Option = languageOption("zk"),
): ZkString | undefined {
  const reference = referenceIn(datum);
  if (reference !== undefined) return readReference(datum, reference, fallbackPath, context, option);
  const value = readUrl(datum, option, context);
  return value?.kind === "zk" || isUnknown(value) ? { value, ensemble: undefined } : undefined;
}

/** Reads a value that isn't a reference. In `zk://main/mesos`, the mistake is the scheme, not a missing port. */
export function readUrl(datum: Datum, option: Option, { ensembles, report }: ZkContext): Value | undefined {
  const [, name = ""] = /(?:^zk:\/\/|@)([^/@]+)(?:\/[^@]*)?$/.exec(publicEnd(datum)) ?? [];
  // If the option has a default port, the name can be that of a host.
  if (!ensembles.has(name) || option.defaultPort !== undefined || !publicStart(datum).startsWith("zk://"))
    return readValue(datum, option, report);
  const source = spanText(datum.span);
  const data = { fault: "ensemble-in-url", text: name, key: option.name } as const;
  if (!/^"?zk:\/\//.test(source)) return report(diagnose(zkMalformed, datum.span, data));
  const span = partOf(datum.span, source.indexOf("zk://"), source.indexOf("zk://") + "zk://".length);
  // Unlike a URL, a reference with credentials needs quotes.
  const quotes = source.startsWith("zk://") && source.includes("@");
  const closing = quotes ? [{ span: { ...span, start: datum.span.end, end: datum.span.end }, text: '"' }] : [];
  const fix = { title: "Remove `zk://`", edits: [{ span, text: quotes ? '"' : "" }, ...closing] };
  return report(diagnose(zkMalformed, span, data, { fix }));
}

/** Like `readZk`, for a datum that is a reference. If the fallback is a missing secret, the URL is unknown. */
export function readReference(
  datum: Datum,
  reference: ZkReference,
  fallbackPath: Text,
  context: ZkContext,
  option: Option = languageOption("zk"),
): ZkString | undefined {
  const zk = resolveEnsemble(datum, reference, fallbackPath, option, context);
  if (zk === undefined || !reference.hasCredentials) return zk;
  const credentials = readCredentials(datum, reference.location, option, context.report);
  if (credentials === undefined) return undefined;
  return zk.value.kind === "zk" ? { ...zk, value: { ...zk.value, credentials } } : zk;
}

function resolveEnsemble(
  datum: Datum,
  { location, hasCredentials }: ZkReference,
  fallbackPath: Text,
  option: Option,
  { ensembles, report, note }: ZkContext,
): ZkString | undefined {
  const [name = ""] = location.split("/", 1);
  // The name isn't in the source if a variable supplies it. An edit of the whole value would then remove the credentials.
  const nameSpan = hasCredentials ? spanAfterCredentials(datum.span, name) : partSpan(datum, 0, name.length);
  const ensemble = ensembles.get(name);
  if (ensemble === undefined) {
    const near = nearest(name, ensembles.keys());
    const advice =
      near === undefined ? "use the name of a declared ensemble, or a URL that starts with `zk://`" : undefined;
    const data = { what: "ensemble", names: [name], nearest: near, advice };
    if (near === undefined && hasCredentials && datum.kind !== "secret") {
      const hint =
        "write a declared ensemble after the last `@`; the name is hidden, because it could be part of the password";
      const hidden = { ...data, names: [withheld], advice: hint };
      return report(diagnose(unknownName, datum.span, hidden, { redact: [datum.span] }));
    }
    return report(diagnose(unknownName, nameSpan ?? datum.span, data, nameSpan ? {} : { fix: undefined }));
  }
  if (nameSpan !== undefined) note({ kind: "ensemble", span: nameSpan, target: ensemble.nameSpan });
  const path = name === location ? fallbackPath : location.slice(name.length);
  if (typeof path !== "string") return { value: { kind: "text", text: path }, ensemble };
  if (path.includes("//")) {
    const start = name.length + path.indexOf("//");
    const credentials = hasCredentials ? showCredentials(datum.span) : undefined;
    const span = hasCredentials ? datum.span : partSpan(datum, start, start + 2);
    return report(diagnose(zkMalformed, span, { fault: "double-slash", text: "//", key: option.name, credentials }));
  }
  // Mesos ignores a trailing slash, but Marathon rejects it.
  return zkOf(ensemble, path.length > 1 ? path.replace(/\/$/, "") : path);
}

/** The part of a ZooKeeper URL that an option takes. */
export function zkPart(zk: ZkValue, part: ZkPart): Value {
  if (zk.kind === "text") return zk;
  switch (part) {
    case "own-zk":
      return zk;
    case "own-zk-hosts":
      return { ...zk, path: "" };
    case "own-zk-path":
      return { kind: "text", text: zk.path };
  }
}
