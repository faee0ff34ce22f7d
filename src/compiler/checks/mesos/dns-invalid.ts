// dns-invalid: lists and zones that Mesos-DNS rejects at startup (records/validation.go).
import { isObject } from "../../../support/json.ts";
import type { Json } from "../../catalog/value.ts";
import { hasTrait } from "../../model/abilities.ts";
import type { Member } from "../../model/cluster.ts";
import { effectiveText, writtenSettings } from "../../model/member-settings.ts";
import { hasValue } from "../../model/option-values.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { spellWritten, wordSpan } from "../../model/spans.ts";
import { declareRoleCheck } from "../check.ts";

interface Problem {
  /** The item or zone to underline. */
  readonly item: string;
  /** Continues a sentence that starts with the name of the option. */
  readonly fault: string;
  readonly label: string;
}

type Validate = (json: Json, member: Member) => Iterable<Problem>;

const validators: Readonly<Record<string, Validate>> = {
  masters: (json) => [...textsOf(json).flatMap(masterProblem), ...duplicates(textsOf(json))],
  resolvers: (json, member) => (forwards(member) ? resolverProblems(textsOf(json)) : []),
  IPSources: (json) =>
    Array.isArray(json) && json.length === 0
      ? [{ item: "", fault: "is empty", label: "list at least one source" }]
      : duplicates(textsOf(json)),
  zoneResolvers: (json, member) =>
    forwards(member) && hasTrait(member, "validates-dns-zones") ? zoneProblems(json, member) : [],
};

export default declareRoleCheck({
  code: "dns-invalid",
  severity: "error",
  existingFiles: {},
  title: "invalid Mesos-DNS list or zone",
  why: `Mesos-DNS validates its configuration at startup, and exits if a master has no port, or if \`masters\`, \`resolvers\` or \`IPSources\` contains a duplicate. Each zone in \`zoneResolvers\` needs a valid name and at least one resolver, and must not overlap with another zone or with \`domain\`.`,
  bad: `
framework mesos-dns on m[1..2] { masters = ["10.0.0.1"]  resolvers = [10.0.0.53] }
                                             ^^^^^^^^ add the port, such as \`:5050\``,
  good: ['"10.0.0.1"]', '"10.0.0.1:5050"]'],
  *checkRole(role) {
    if (role.target.traits["validates-dns-lists"] === undefined) return;
    const members = role.members.filter((member) => hasTrait(member, "validates-dns-lists"));
    for (const [key, validate] of Object.entries(validators)) {
      for (const { setting, members: affected } of writtenSettings(members, key)) {
        if (setting.value.kind !== "json") continue;
        for (const member of affected) {
          for (const { item, fault, label } of validate(setting.value.json, member)) {
            const message = `${spellWritten(setting)} ${fault}, so ${daemonTitle(member)} does not start`;
            yield { span: wordSpan(setting, role, item), message, label };
          }
        }
      }
    }
  },
});

/** Resolvers are only validated if Mesos-DNS uses them. */
function forwards(member: Member): boolean {
  return hasValue(member, "externalOn", "true") === true;
}

/** Omits secrets, because messages quote the items. */
function textsOf(json: Json | undefined): readonly string[] {
  return Array.isArray(json) ? json.filter((item) => typeof item === "string") : [];
}

function splitPort(address: string): { readonly host: string; readonly port: string | undefined } {
  const [, host = address, port] = /^([^:]*|\[.*\]):([^:]*)$/.exec(address) ?? [];
  return { host: host.replace(/^\[(.*)\]$/, "$1"), port };
}

function masterProblem(item: string): readonly Problem[] {
  if (splitPort(item).port !== undefined) return portProblem(item);
  const label = item.includes(":") ? "expected host:port" : "add the port, such as `:5050`";
  return [{ item, fault: `contains \`${item}\`, which is not host:port`, label }];
}

function portProblem(item: string): readonly Problem[] {
  const { port = "53" } = splitPort(item);
  if (/^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= 65535) return [];
  return [{ item, fault: `contains \`${item}\`, whose port is not between 1 and 65535`, label: "invalid port" }];
}

function resolverProblems(items: readonly string[]): readonly Problem[] {
  const withPort = (item: string): string => {
    const { host, port = "53" } = splitPort(item);
    return `${host.toLowerCase()} ${port}`;
  };
  return [...items.flatMap(portProblem), ...duplicates(items, withPort)];
}

function duplicates(items: readonly string[], normalize = (item: string): string => item): readonly Problem[] {
  const keys = items.map(normalize);
  return items
    .filter((item, index) => keys.indexOf(normalize(item)) < index)
    .map((item) => ({ item, fault: `contains \`${item}\` more than once`, label: "duplicate" }));
}

function* zoneProblems(json: Json, member: Member): Generator<Problem> {
  const zones = isObject(json) ? Object.entries(json as Readonly<Record<string, Json>>) : [];
  const domain = effectiveText(member, "domain")?.toLowerCase();
  for (const [item, resolvers] of zones) {
    if (!/^[a-zA-Z0-9-]+(?:\.[a-zA-Z0-9-]+)*$/.test(item)) {
      const label = "use letters, digits and `-`, with single dots between labels";
      yield { item, fault: `contains \`${item}\`, which is not a valid domain name`, label };
    }
    if (Array.isArray(resolvers) && resolvers.length === 0)
      yield { item, fault: `has no resolver for \`${item}\``, label: "list at least one resolver" };
    yield* resolverProblems(textsOf(resolvers));

    const parent = zones.find(([other]) => item.endsWith(`.${other}`))?.[0];
    if (parent !== undefined)
      yield { item, fault: `contains both \`${item}\` and its parent \`${parent}\``, label: "overlapping zones" };
    if (domain !== undefined && (`.${item}`.endsWith(`.${domain}`) || domain.endsWith(`.${item}`)))
      yield {
        item,
        fault: `contains \`${item}\`, which overlaps with the domain \`${domain}\``,
        label: "overlaps with `domain`",
      };
  }
}
