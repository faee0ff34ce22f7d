// Reads agent resources in Mesos' JSON format, such as `[{ name: cpus, type: SCALAR, scalar: { value: 8 } }]`.
import { diagnose } from "../../diagnostics/code.ts";
import type { Span } from "../../text/source.ts";
import { resourcesMalformed } from "../codes.ts";
import { plainText, type Datum } from "../datum.ts";
import type { Option } from "../option.ts";
import type { Value } from "../value.ts";
import type { Report } from "../value-type.ts";
import { parseJson, readJson } from "./json.ts";

interface ResourceError {
  readonly span: Span;
  readonly fault: string;
  readonly label: string;
}

/** Accepts a list, or a string that contains JSON. Reports only the first resource that an agent would reject. */
export function readJsonResources(datum: Datum, option: Option, report: Report): Value | undefined {
  const reject = (name: string, { span, fault, label }: ResourceError): undefined => {
    report(diagnose(resourcesMalformed, span, { name, fault, label }));
  };
  if (option.format !== "json") {
    const fault = `Mesos ${option.version} does not accept JSON here`;
    return reject(option.name, { span: datum.span, fault, label: "use a section `resources { … }`" });
  }
  const list = datum.kind === "string" ? parseJson(datum, option, report) : datum;
  const json = list === undefined ? undefined : readJson(list, option, report);
  if (list?.kind !== "list" || json === undefined) return undefined;

  const typesByName = new Map<string, string>();
  for (const resource of list.items) {
    const name = getFieldText(resource, "name");
    const error =
      checkRuntimeFields(resource) ?? checkDiskSource(resource) ?? checkType(resource, typesByName.get(name));
    if (error !== undefined) return reject(name, error);
    typesByName.set(name, getFieldText(resource, "type"));
  }
  return { kind: "json", json };
}

const startOfObjectArray = /^\s*\[\s*\{/;

export function isJsonResources(datum: Datum): boolean {
  return datum.kind === "list" || (datum.kind === "string" && startOfObjectArray.test(datum.text));
}

/** Fields that agents reject, because reservations and volumes are created at run time. */
const runtimeFields: ReadonlyMap<string, string> = new Map([
  ["revocable", "only the agent itself creates revocable resources"],
  ["reservation", "dynamic reservations are only possible at run time"],
  ["shared", "only volumes that frameworks create can be shared"],
]);

function checkRuntimeFields(resource: Datum): ResourceError | undefined {
  if (resource.kind !== "map") return undefined;
  for (const { key, value } of resource.entries) {
    const fault = runtimeFields.get(key);
    if (fault !== undefined) return { span: value.span, fault, label: `remove ${key}` };
  }
  return undefined;
}

/** A disk source needs the field that is named after its type, as in `{ type: PATH, path: { root: … } }`. */
function checkDiskSource(resource: Datum): ResourceError | undefined {
  const source = getField(getField(resource, "disk"), "source");
  const type = getField(source, "type");
  if (source === undefined || type === undefined) return undefined;
  const required = plainText(type)?.toLowerCase();
  if (required === undefined || getField(source, required) !== undefined) return undefined;
  return { span: source.span, fault: `the disk source has no \`${required}\``, label: `missing \`${required}\`` };
}

/** Resources with the same name must have the same type. */
function checkType(resource: Datum, earlierType: string | undefined): ResourceError | undefined {
  const type = getFieldText(resource, "type");
  if (earlierType === undefined || earlierType === type) return undefined;
  const fault = `its type is ${type} here, but ${earlierType} in an earlier entry`;
  return { span: resource.span, fault, label: "types differ" };
}

function getField(datum: Datum | undefined, name: string): Datum | undefined {
  return datum?.kind === "map" ? datum.entries.find(({ key }) => key === name)?.value : undefined;
}

/** If the resource is a word or a string instead of a map, returns that text. */
function getFieldText(resource: Datum, name: string): string {
  return plainText(getField(resource, name) ?? resource) ?? "";
}
