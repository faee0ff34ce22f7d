// The value type of an agent's resources: named numbers, ranges and sets, optionally reserved for roles.
import { diagnose, replaceText } from "../../diagnostics/code.ts";
import { mistyped } from "../../diagnostics/nearest.ts";
import { spanText, type Span } from "../../text/source.ts";
import { resourcesMalformed, resourceUnusual } from "../codes.ts";
import type { DatumEntry } from "../datum.ts";
import { allOf, type Report, type ValueType } from "../value-type.ts";
import { pairsType, type Pair } from "./pairs.ts";
import type { Fault } from "./ranges.ts";
import { isJsonResources, readJsonResources } from "./resource-json.ts";
import { predefinedResources, readResourceValue } from "./resource-values.ts";

const pairs = pairsType({
  what: "resources",
  code: resourcesMalformed,
  // The agent reads such a file on its own host.
  isPassedThrough: (text) => text.startsWith("file:///"),
  readPair: (entry, fault, _option, report) => readResource(entry, fault, report),
  add: mergeRanges,
});

/** Accepts pairs, either as a map or as a string such as `"cpus:8;mem:1024"`, and Mesos' JSON format. */
export const resources: ValueType = {
  ...pairs,
  read(datum, option, report) {
    return isJsonResources(datum) ? readJsonResources(datum, option, report) : pairs.read(datum, option, report);
  },
};

const nameWithOptionalRole = /^([^()]+)(?:\(([^()]*)\))?$/;

/** Returns one pair for `cpus = 8` or `cpus(web) = 8`, and one for each role in `cpus = { web: 6, db: 2 }`. */
function readResource(entry: DatumEntry, fault: Fault, report: Report): readonly Pair[] | undefined {
  const { key, keySpan, value } = entry;
  const [, name, role] = nameWithOptionalRole.exec(key) ?? [];
  if (name === undefined) return fault({ span: keySpan }, "unbalanced parentheses", "use name or name(role)");
  checkSpelling(name, entry, report);
  if (role !== undefined && readRole(role, keySpan, fault) === undefined) return undefined;
  if (value.kind === "map") {
    if (value.entries.length === 0) return fault(value, "the map is empty", "empty");
    // The map's roles replace the one in the name, so `cpus(web) = { db: 2 }` would reserve nothing for `web`.
    if (role !== undefined && !value.entries.some((each) => each.key === role)) {
      const label = `write \`${name}\`, and list every role in the map`;
      return fault({ span: keySpan }, `the name has the role \`${role}\`, but the map has only other roles`, label);
    }
    return allOf(value.entries.map((reservation) => readReservation(name, reservation, fault, report)));
  }
  const text = readResourceValue(name, value, fault, report);
  return text === undefined ? undefined : [{ name: key, text }];
}

function readReservation(name: string, entry: DatumEntry, fault: Fault, report: Report): Pair | undefined {
  const text = readResourceValue(name, entry.value, fault, report);
  const role = readRole(entry.key, entry.keySpan, fault);
  return text === undefined || role === undefined ? undefined : { name: `${name}(${role})`, text };
}

const likelyMistakes: ReadonlyMap<string, string> = new Map([
  ["cpu", "cpus"],
  ["memory", "mem"],
  ["port", "ports"],
  ["gpu", "gpus"],
]);

/** Mesos accepts any name as a custom resource, so a misspelled name would go unnoticed. */
function checkSpelling(name: string, { key, keySpan }: DatumEntry, report: Report): void {
  // Mesos' documentation has `disks` as a custom resource, and a name such as `disk2` is no typo either.
  if (name === "disks" || /\d/.test(name)) return;
  const meant = likelyMistakes.get(name.toLowerCase()) ?? mistyped(name, [...predefinedResources.keys()]);
  if (meant === undefined) return;
  // Inside a string, the span covers more than the key.
  const fix = spanText(keySpan) === key ? replaceText(keySpan, key.replace(name, meant)) : undefined;
  report(diagnose(resourceUnusual, keySpan, { name, meant }, { fix }));
}

const reservedCharacter = /[\s\\();:{}[\]\0]/;

/** Returns the role if it is valid. See common/roles.cpp in Mesos. */
function readRole(role: string, span: Span, fault: Fault): string | undefined {
  const reject = (message: string, label: string): undefined => fault({ span }, message, label);
  if (role === "") return reject("the role is missing", 'use a role, or `"*"` for all roles');
  if (role.includes("/")) {
    return reject(`role \`${role}\` contains a \`/\`, but the role becomes part of a file name`, "remove the `/`");
  }
  if (reservedCharacter.test(role)) return reject(`role \`${role}\` is not a plain word`, "must be a plain word");
  if (role === "." || role === ".." || role.startsWith("-")) {
    return reject(`Mesos rejects the role \`${role}\``, "must not be `.` or `..` or start with `-`");
  }
  return role;
}

const bracketed = /^\[(.*)\]$/;

/** Mesos merges `ports:[8888-8888];ports:[9092-9092]`. It also adds numbers, but repeating one is rarely intended. */
function mergeRanges(first: string, second: string): string | undefined {
  const ranges = allOf([first, second].map((text) => bracketed.exec(text)?.[1]));
  return ranges === undefined ? undefined : `[${ranges.join(", ")}]`;
}
