// Reads a client's ZooKeeper session: its ensemble, its path and its settings.
import { wrongType } from "../../catalog/codes.ts";
import { plainText, showDatum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Value } from "../../catalog/value.ts";
import { referenceIn } from "../../catalog/zk-reference.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { strayPasswordIn } from "../../diagnostics/stray-password.ts";
import type { Client, ClientSession, Written } from "../../model/clients/client.ts";
import { ensembleMissing } from "../codes.ts";
import type { ClientContext } from "../context.ts";
import type { Block, Entry } from "../values/blocks.ts";
import { clientOptions } from "../values/language-settings.ts";
import { readSetting } from "../values/read-setting.ts";
import { readReference } from "../values/zk.ts";

/** The settings that require a session. */
export const sessionKeys: readonly string[] = ["user", "tls", "session_timeout", "max_buffer"];

type Header = Pick<Client, "name" | "span" | "product">;
type Location = Pick<ClientSession, "ensemble" | "path" | "span">;

/** Undefined if an error was reported about the ensemble or the path. */
export function readSession(client: Header, block: Block, context: ClientContext): ClientSession | undefined {
  const entry = block.settings.get("zk");
  const location = entry === undefined ? impliedLocation(client, context) : readLocation(entry, client, context);
  const user = readText("user", block, context);
  const tls = read("tls", block, context, (value) => (value.kind === "boolean" ? value.value : undefined));
  const timeout = read("session_timeout", block, context, (value) =>
    value.kind === "duration" ? value.milliseconds : undefined,
  );
  const maxBuffer = read("max_buffer", block, context, (value) => (value.kind === "size" ? value.bytes : undefined));
  return location && { ...location, user, tls, timeout, maxBuffer };
}

/** Rejects secrets, because plans and messages show a client's settings. */
export function readText(key: string, block: Block, context: ClientContext): Written<string> | undefined {
  const written = read(key, block, context, (value) => (value.kind === "text" ? value.text : undefined));
  if (written === undefined) return undefined;
  const { value, span } = written;
  if (typeof value === "string") return { value, span };
  return context.report(diagnose(wrongType, span, { key, expected: "a plain string", found: "a secret" }));
}

function read<T>(
  key: string,
  block: Block,
  context: ClientContext,
  unwrap: (value: Value) => T | undefined,
): Written<T> | undefined {
  const [entry, option] = [block.settings.get(key), clientOptions.get(key)];
  if (entry === undefined || option === undefined) return undefined;
  const setting = readSetting(entry, option, undefined, context);
  const value = setting && unwrap(setting.value);
  return value === undefined ? undefined : { value, span: entry.value.span };
}

function readLocation(entry: Entry, { name, product }: Header, context: ClientContext): Location | undefined {
  const { resolver, ensembles, report } = context;
  const datum = resolver.datum(entry.value, undefined);
  if (datum === undefined) return undefined;
  const reference = referenceIn(datum);
  if (reference?.hasCredentials === true) {
    const expected = "an ensemble's path without credentials";
    // An unknown name may be the end of a password with `@`.
    const location = ensembles.has(reference.location.split("/", 1)[0] ?? "") ? reference.location : "ENSEMBLE/PATH";
    const hint = `a client authenticates with SASL: add its password to the ensemble's \`users\`, and write \`zk = ${location}  user = NAME\``;
    const redact = datum.kind === "secret" ? [] : [datum.span];
    return report(diagnose(wrongType, datum.span, { key: "zk", expected, found: "credentials", hint }, { redact }));
  }
  if (reference === undefined) {
    const [example = "main"] = ensembles.keys();
    const expected = `an ensemble's path such as ${example}${product?.path ?? `/${name}`}`;
    const text = plainText(datum) ?? "";
    const mayHavePassword = text.includes("@") || strayPasswordIn(text) !== undefined;
    if (!text.includes(":") && !mayHavePassword) return rejectValue(datum, { name: "zk" }, expected, report);
    const [found, redact] = mayHavePassword ? ["a connection string", [datum.span]] : [showDatum(datum), []];
    const hint = 'for servers that are managed elsewhere, declare `ensemble NAME { servers = ["host:2181", …] }`';
    return report(diagnose(wrongType, datum.span, { key: "zk", expected, found, hint }, { redact }));
  }
  const zk = readReference(datum, reference, product?.path ?? "", context);
  if (zk?.ensemble === undefined || zk.value.kind !== "zk") return undefined;
  const path = zk.value.path.replace(/\/$/, "");
  if (/\/\.\.?(?:\/|$)|^\/zookeeper(?:\/|$)|\p{Cc}/u.test(path)) {
    return rejectValue(
      datum,
      { name: "zk" },
      "a path outside /zookeeper, without `.`, `..` or control characters",
      report,
    );
  }
  return { ensemble: zk.ensemble.name, path, span: entry.value.span };
}

function impliedLocation({ name, span, product }: Header, { roles, report }: ClientContext): Location | undefined {
  const names = roles.filter((role) => role.kind === "ensemble" && role.aliasOf === undefined).map((role) => role.name);
  const [first] = names;
  const path = product?.path ?? "";
  if (first !== undefined && names.length === 1) return { ensemble: first, path, span };
  const words =
    first === undefined
      ? {
          message: `client ${name} needs ZooKeeper, but no ensemble is declared`,
          label: "no ensemble",
          help: "declare one with `ensemble main on NODES`",
        }
      : {
          message: `client ${name} does not specify which of the ${names.length} ensembles to use: ${names.join(", ")}`,
          label: "ambiguous ensemble",
          help: `select one, for example \`zk = ${first}${path}\``,
        };
  return report(diagnose(ensembleMissing, span, words));
}
