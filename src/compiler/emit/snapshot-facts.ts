// The facts in a snapshot that its files don't show, and that the checks of changes need.
//
//     service mesos-slave 1.11.0                client kafka
//       role: gpu                                 ensemble: main
//       daemon: mesos-agent                       path: /kafka
//       packaging: mesosphere                     servers: 10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181
//       external ensemble in master: shared       timeout: 18000ms
import type { ClientRecord, ServiceRecord } from "../record/record.ts";
import { escapeText, unescapeText } from "./snapshot-lines.ts";

export type Facts = ReadonlyMap<string, string>;

export type ServiceFacts = Pick<
  ServiceRecord,
  "program" | "role" | "instance" | "packaging" | "ensembles" | "aliasedServers"
>;

const ensembleKey = "external ensemble in ";

/** Stands for an empty name: that of an ensemble that isn't declared, or of a user that is part of a secret. */
const unnamed = "(unknown)";

export function printServiceFacts(service: ServiceRecord): string {
  const { name, role, program, instance, packaging, ensembles = {}, aliasedServers } = service;
  return printFacts([
    ["role", role],
    ["daemon", program === name ? undefined : program],
    ["instance", instance],
    ["packaging", packaging],
    ...Object.entries(ensembles).map(([option, ensemble]) => [ensembleKey + option, ensemble || unnamed] as const),
    ["alias of", aliasedServers?.join()],
  ]);
}

/** Undefined for a snapshot of mesosc 0.11 or earlier, which has no facts. */
export function readServiceFacts(name: string, content: string): ServiceFacts | undefined {
  const facts = readFacts(content);
  if (facts.size === 0) return undefined;
  const ensembles = [...facts]
    .filter(([key]) => key.startsWith(ensembleKey))
    .map(([key, ensemble]) => [key.slice(ensembleKey.length), ensemble === unnamed ? "" : ensemble] as const);
  return {
    program: facts.get("daemon") ?? name,
    role: facts.get("role"),
    instance: facts.get("instance"),
    packaging: facts.get("packaging"),
    ...(ensembles.length > 0 && { ensembles: Object.fromEntries(ensembles) }),
    ...(facts.has("alias of") && { aliasedServers: facts.get("alias of")?.split(",") }),
  };
}

export function printClientFacts(client: ClientRecord): string {
  const { product, ensemble, aliasedServers, path, servers, tls, tlsVersions, user, timeout, maxBuffer } = client;
  return printFacts([
    ["product", product],
    ["ensemble", ensemble],
    ["alias of", aliasedServers?.join()],
    ["path", path],
    ["servers", servers.join()],
    ["tls", tls ? (tlsVersions?.join() ?? "true") : undefined],
    ["user", user === "" ? unnamed : user],
    ["timeout", timeout === undefined ? undefined : `${timeout}ms`],
    ["max buffer", maxBuffer === undefined ? undefined : `${maxBuffer}B`],
  ]);
}

export function readClientFacts(name: string, content: string): ClientRecord {
  const facts = readFacts(content);
  const [tls, user] = [facts.get("tls"), facts.get("user")];
  const listOf = (key: string): readonly string[] => facts.get(key)?.match(/[^,]+/g) ?? [];
  const amountOf = (key: string): number | undefined =>
    facts.has(key) ? Number.parseInt(facts.get(key) ?? "", 10) : undefined;
  return {
    name,
    product: facts.get("product"),
    ensemble: facts.get("ensemble") ?? "",
    aliasedServers: facts.get("alias of")?.split(","),
    servers: listOf("servers"),
    path: facts.get("path") ?? "",
    tls: tls !== undefined,
    tlsVersions: tls === undefined || tls === "true" ? undefined : listOf("tls"),
    user: user === unnamed ? "" : user,
    timeout: amountOf("timeout"),
    maxBuffer: amountOf("max buffer"),
  };
}

function printFacts(facts: readonly (readonly [key: string, value: string | undefined])[]): string {
  return facts
    .map(([key, value]) => (value === undefined ? "" : `${key}:${value && " "}${escapeText(value)}\n`))
    .join("");
}

export function readFacts(content: string): Facts {
  return new Map(
    Array.from(content.matchAll(/^(.+?): ?(.*)/gm), ([, key = "", value = ""]) => [key, unescapeText(value)]),
  );
}
