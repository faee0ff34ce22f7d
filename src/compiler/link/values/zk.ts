// Reads ZooKeeper URLs: ensembles by name, `zk://` URLs, and the parts that some daemons take separately.
import { zkMalformed } from "../../catalog/codes.ts";
import { partSpan, plainText, type Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { readValue } from "../../catalog/types.ts";
import { isUnknown, type HostPort, type Value } from "../../catalog/value.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Text } from "../../../support/secret.ts";
import type { Span } from "../../text/source.ts";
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

/** Whether a datum is an ensemble's path (`main`, `main/mesos`) rather than a URL or an address. */
export function isEnsemblePath(datum: Datum): boolean {
  const text = plainText(datum);
  return text !== undefined && text !== "" && !text.includes(":") && !/[\s,@]/.test(text) && !text.startsWith("/");
}

/**
 * Reads `main/mesos`, `main` (with `fallbackPath`) or `zk://…`; undefined after a reported error. `option` determines the syntax
 * of a URL.
 */
export function readZk(
  datum: Datum,
  fallbackPath: string,
  context: ZkContext,
  option: Option = languageOption("zk"),
): ZkString | undefined {
  if (isEnsemblePath(datum)) return readEnsemblePath(datum, fallbackPath, context);
  const value = readValue(datum, option, context.report);
  return value?.kind === "zk" || isUnknown(value) ? { value, ensemble: undefined } : undefined;
}

/** Like `readZk`, for a datum that satisfies `isEnsemblePath`. If the fallback is a missing secret, the URL is unknown. */
export function readEnsemblePath(datum: Datum, fallbackPath: Text, context: ZkContext): ZkString | undefined {
  const text = plainText(datum) ?? "";
  const slash = text.indexOf("/");
  const name = slash < 0 ? text : text.slice(0, slash);
  const ensemble = context.ensembles.get(name);
  if (ensemble === undefined) {
    const near = nearest(name, context.ensembles.keys());
    const advice =
      near === undefined ? "use the name of a declared ensemble, or a URL that starts with `zk://`" : undefined;
    const span = partSpan(datum, 0, name.length);
    return context.report(diagnose(unknownName, span, { what: "ensemble", names: [name], nearest: near, advice }));
  }
  context.note({ kind: "ensemble", span: partSpan(datum, 0, name.length), target: ensemble.nameSpan });
  const path = slash < 0 ? fallbackPath : text.slice(slash);
  if (typeof path !== "string") return { value: { kind: "text", text: path }, ensemble };
  const double = path.indexOf("//");
  if (double >= 0) {
    const start = slash + double;
    return context.report(
      diagnose(zkMalformed, partSpan(datum, start, start + 2), { fault: "double-slash", text: "//" }),
    );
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
