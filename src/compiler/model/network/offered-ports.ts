// Parses the ports and other resources that an agent offers to tasks.
import { itemsOf } from "../../../support/json.ts";
import { fieldOf, type Json } from "../../catalog/value.ts";
import type { NumberRange } from "../../catalog/types/ranges.ts";
import { settingOf, type Member, type Setting } from "../cluster.ts";

/** The ports that an agent offers if its resources contain none. */
export const defaultOffer: readonly NumberRange[] = [{ first: 31000, last: 32000 }];

/** The port ranges of a `resources` setting: the default if it has no ports, and none if they are unknown (`file://`). */
export function offeredPorts({ value }: Setting): readonly NumberRange[] {
  if (value.kind === "pairs") {
    const ports = value.pairs.filter(({ name }) => isNamed("ports", name));
    return ports.length === 0 ? defaultOffer : ports.flatMap((pair) => rangesIn(pair.text));
  }
  return value.kind === "json" ? jsonOffer(value.json) : [];
}

/** The ports that a member offers to tasks. Undefined if they are unknown. */
export function taskPortsOf(member: Member): readonly NumberRange[] | undefined {
  if (member.role.kind !== "agents") return [];
  const setting = settingOf(member, "resources");
  if (setting === undefined) return defaultOffer;
  if (setting.value.kind !== "pairs" && setting.value.kind !== "json") return undefined;
  return offeredPorts(setting)
    .map(({ first, last }) => ({ first: Math.max(first, 1), last: Math.min(last, 65535) }))
    .filter(({ first, last }) => first <= last);
}

/** Whether the agent detects the amount of a resource on its host, because `resources` doesn't specify it. */
export function isDetected(name: string, setting: Setting | undefined): boolean {
  if (setting === undefined) return true;
  const { value } = setting;
  if (value.kind === "pairs") return !value.pairs.some((pair) => isNamed(name, pair.name));
  return value.kind === "json" && !itemsOf(value.json).some((resource) => fieldOf(resource, "name") === name);
}

/** `ports`, or `ports(role)`. */
function isNamed(name: string, found: string): boolean {
  return found === name || found.startsWith(`${name}(`);
}

/** The ranges in `[31000-32000, 40000-40100]`. */
export function rangesIn(text: string): NumberRange[] {
  return Array.from(text.matchAll(/(?<!\d)(\d+)\s*-\s*(\d+)/g), ([, first, last]) => ({
    first: Number(first),
    last: Number(last),
  }));
}

/** `[{ "name": "ports", "ranges": { "range": [{ "begin": 1, "end": 2 }] } }]`. */
function jsonOffer(json: Json): readonly NumberRange[] {
  const ports = itemsOf(json).filter((resource) => fieldOf(resource, "name") === "ports");
  if (ports.length === 0) return defaultOffer;
  return ports
    .flatMap((resource) => itemsOf(fieldOf(fieldOf(resource, "ranges"), "range")))
    .map((range) => ({ first: Number(fieldOf(range, "begin")), last: Number(fieldOf(range, "end")) }));
}

/** `5000..5050, 5052..6000`: a range without some of its ports, in the syntax of `ports = […]`. */
export function without({ first, last }: NumberRange, ports: readonly number[]): string {
  const rest: string[] = [];
  let next = first;
  for (const port of [...ports.filter((port) => first <= port && port <= last).sort((a, b) => a - b), last + 1]) {
    if (port > next) rest.push(`${next}..${port - 1}`);
    next = port + 1;
  }
  return rest.join(", ");
}
