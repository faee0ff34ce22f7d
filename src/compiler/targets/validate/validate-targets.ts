// Validates target directories before they are linked.
//
// Suppose that a user's copy of chronos/target.json has `"option": "zk_host"` instead of `zk_hosts`:
//
//     validate-json.ts         applies the schema, and lists the references   "zk_host" refers to an option
//     this file                collects the names that are defined            the options in chronos/options/*.json
//     validate-references.ts   looks each reference up                        unknown option "zk_host"; did you mean "zk_hosts"?
//
// The result has that diagnostic, and `valid.targets` lacks chronos. validate-daemon.ts and validate-templates.ts check what a
// schema can't express. Besides daemons, init systems, platforms and clients, a directory can define:
//
//     shapes      the fields that the JSON value of an option may have
//     variables   the environment variables of a library, such as libprocess, in the same format as options
//     messages    a daemon's messages.json, an index of its error messages
import type { Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Source } from "../../text/source.ts";
import { templatesOf, variableSetName } from "../link.ts";
import { clientNames, serviceNames } from "../available-values.ts";
import type { ParsedJson } from "../parse-json.ts";
import { alreadyExists, readTargetFile, targetError, type TargetFile } from "../parse-target-file.ts";
import { parseTemplate } from "../compile-template.ts";
import type { FileFacts, InitManifest, InitTarget, Platform, DaemonManifest, Targets } from "../target.ts";
import { isInitManifest, type RawTarget, type RawTargets } from "../target-files.ts";
import { daemonErrors } from "./validate-daemon.ts";
import { referenceErrors } from "./validate-references.ts";
import { rootOf, templateErrors } from "./validate-templates.ts";

/** The names that the built-in targets and earlier directories define. */
export interface ExistingTargets {
  /** Daemons that cannot be replaced. Any other daemon is replaced by a target with the same name. */
  readonly daemons: ReadonlySet<string>;
  readonly inits: ReadonlyMap<string, ExistingInit>;
  readonly variables: ReadonlySet<string>;
  readonly shapes: ReadonlySet<string>;
}

type ExistingInit = Pick<InitTarget, "flavours" | "templates">;

export function existingTargets({ daemons, inits, variables }: Targets, shapes: readonly Source[]): ExistingTargets {
  return {
    daemons: new Set(daemons.values().flatMap(({ name, role }) => (role === "framework" ? [] : [name]))),
    inits,
    variables: new Set(variables.keys()),
    shapes: new Set(shapes.flatMap(({ text }) => Object.keys(JSON.parse(text) as object))),
  };
}

/** `valid` excludes the targets with errors. A shape with a wrong reference is the exception: it is reported, but stays. */
export function validateTargets(
  raw: Omit<RawTargets, "guard" | "log" | "backup" | "firewall">,
  existing: ExistingTargets,
) {
  const diagnostics: Diagnostic[] = [];
  function isValid(errors: Iterable<Diagnostic>): boolean {
    const before = diagnostics.length;
    diagnostics.push(...errors);
    return diagnostics.length === before;
  }

  const variables = raw.variables.filter((source) => isValid(readOptions(source, new Set())));
  const known: KnownNames = {
    daemons: new Set(existing.daemons),
    inits: new Map(existing.inits),
    platforms: new Set(),
    variables: new Set([...existing.variables, ...variables.map(variableSetName)]),
    shapes: new Set(existing.shapes),
    clients: new Set(),
  };
  const shapes = raw.shapes.filter((source) => isValid(readShapes(source, known.shapes)));
  for (const source of shapes) isValid(shapeErrors(source, known));
  const targets = raw.targets.filter((target) => isValid(targetErrors(target, known)));
  const platforms = raw.platforms.filter((source) => isValid(platformErrors(source, known)));
  const clients = raw.clients.filter((source) => isValid(clientErrors(source, known)));
  return { valid: { targets, platforms, variables, shapes, clients }, diagnostics };
}

/** Grows while a directory is validated. */
interface KnownNames extends ExistingTargets {
  readonly daemons: Set<string>;
  readonly inits: Map<string, ExistingInit>;
  readonly platforms: Set<string>;
  readonly shapes: Set<string>;
  readonly clients: Set<string>;
}

/** Yields schema errors and duplicates, but doesn't check references. Adds the option names to `names`. */
function* readOptions(source: Source, names: Set<string>): Generator<Diagnostic, TargetFile | undefined> {
  const file = yield* readTargetFile(source, "options");
  if (file === undefined) return undefined;
  for (const [index, { name }] of file.json.value.entries()) {
    if (names.has(name))
      yield targetError(file.json, [index, "name"], { problem: `duplicate option ${JSON.stringify(name)}` });
    names.add(name);
  }
  return file;
}

/** Like `readOptions`, for shapes. */
function* readShapes(source: Source, names: Set<string>): Generator<Diagnostic, TargetFile | undefined> {
  const file = yield* readTargetFile(source, "shapes");
  if (file === undefined) return undefined;
  for (const name of Object.keys(file.json.value)) {
    if (names.has(name)) yield alreadyExists(file.json, [name], "shape", name, "key");
    names.add(name);
  }
  return file;
}

/** Checks references between shapes, after all shapes have been read. */
function* shapeErrors(source: Source, { variables, shapes }: KnownNames): Generator<Diagnostic> {
  const file = yield* readTargetFile(source, "shapes");
  if (file !== undefined) yield* referenceErrors(file, { options: new Set(), variables, shapes });
}

function* targetErrors(raw: RawTarget, known: KnownNames): Generator<Diagnostic> {
  const file = yield* readTargetFile(raw.manifest, (value) => (isInitManifest(value) ? "init" : "program"));
  if (file === undefined) return;
  const { json } = file;
  const manifest = json.value;
  const { name } = manifest;
  if ((isInitManifest(manifest) ? known.inits : known.daemons).has(name))
    yield alreadyExists(json, ["name"], "target", name);
  const inTemplates = [...templateErrors(raw.templates, raw.manifest.uri)];
  yield* inTemplates;
  if (isInitManifest(manifest)) {
    yield* initErrors(json, manifest, raw);
    known.inits.set(name, { ...manifest, templates: templatesOf(raw) });
    return;
  }
  known.daemons.add(name);
  const options = new Set<string>();
  const files: (TargetFile | undefined)[] = [];
  for (const source of raw.options) files.push(yield* readOptions(source, options));
  for (const source of raw.messages) yield* readTargetFile(source, "messages");
  // References can't be checked while an options file is invalid.
  if (files.includes(undefined)) return;
  for (const each of [...files, file]) if (each !== undefined) yield* referenceErrors(each, { ...known, options });
  // `daemonErrors` needs the names that each template uses, which requires templates without errors.
  if (inTemplates.length === 0) yield* daemonErrors(json as ParsedJson<DaemonManifest>, raw.templates);
}

function* initErrors(json: ParsedJson, { flavours }: InitManifest, raw: RawTarget): Generator<Diagnostic> {
  for (const [flavor, facts] of Object.entries(flavours)) {
    // The files of `switchedOff` are written for a service that must not run.
    for (const part of ["files", "switchedOff"] as const) {
      for (const [index, { template, link }] of facts[part].entries()) {
        const isLink = template === undefined && link !== undefined;
        const hasTemplate = raw.templates.some(({ name }) => name === template);
        if (isLink || hasTemplate) continue;
        const problem =
          template === undefined
            ? `a file of ${flavor} has neither a template nor a link`
            : `template ${JSON.stringify(template)} is not next to target.json`;
        yield targetError(json, ["flavours", flavor, part, index, "template"], { problem });
      }
    }
  }
}

function* platformErrors(source: Source, { platforms, inits }: KnownNames): Generator<Diagnostic> {
  const file = yield* readTargetFile(source, "platform");
  if (file === undefined) return;
  const { json } = file;
  const platform = json.value;
  if (platforms.has(platform.name)) yield alreadyExists(json, ["name"], "target", platform.name);
  platforms.add(platform.name);
  for (const name of Object.keys(platform.aliases ?? {})) {
    if (platforms.has(name)) yield alreadyExists(json, ["aliases", name], "target", name, "key");
    platforms.add(name);
  }
  for (const [name, flavor] of Object.entries(platform.inits)) {
    const init = inits.get(name);
    const facts = init?.flavours[flavor];
    if (init === undefined) {
      yield targetError(json, ["inits", name], { problem: `unknown init system ${JSON.stringify(name)}` }, "key");
    } else if (facts === undefined) {
      yield targetError(json, ["inits", name], { problem: `${name} has no flavor ${JSON.stringify(flavor)}` });
    } else {
      yield* missingFacts(json, [...facts.files, ...facts.switchedOff], init.templates);
    }
  }
  if (!(platform.defaultInit in platform.inits)) {
    const problem = `defaultInit ${JSON.stringify(platform.defaultInit)} is not in inits`;
    yield targetError(json, ["defaultInit"], { problem });
  }
}

/** Facts that the templates of an init system use, but the platform does not define. */
function* missingFacts(
  json: ParsedJson<Platform>,
  files: readonly FileFacts[],
  templates: InitTarget["templates"],
): Generator<Diagnostic> {
  for (const template of new Set(files.flatMap((file) => templates.get(file.template ?? "") ?? []))) {
    const parsed = parseTemplate(template);
    for (const name of new Set("names" in parsed ? parsed.names.map(rootOf) : [])) {
      // `serviceNames` are the template variables that mesosc supplies for every service, such as `description`.
      if (serviceNames.includes(name) || Object.hasOwn(json.value.facts, name)) continue;
      const problem = `facts is missing ${JSON.stringify(name)}, which ${template.name} uses`;
      yield targetError(json, ["facts"], { problem, label: "incomplete", nearest: nearest(name, serviceNames) });
    }
  }
}

function* clientErrors(source: Source, { clients }: KnownNames): Generator<Diagnostic> {
  const file = yield* readTargetFile(source, "client");
  if (file === undefined) return;
  const { json } = file;
  const { name, template } = json.value;
  if (clients.has(name)) yield alreadyExists(json, ["name"], "target", name);
  clients.add(name);
  const parsed = parseTemplate({ name, text: template.join("\n") });
  if ("problem" in parsed) {
    yield targetError(json, ["template", parsed.line], { problem: parsed.problem });
    return;
  }
  for (const unknown of parsed.names.filter((used) => !clientNames.includes(used))) {
    const line = template.findIndex((text) => text.includes(unknown.replace(/^.*\./, "")));
    const problem = `the template uses ${JSON.stringify(unknown)}; available: ${clientNames.join(", ")}`;
    yield targetError(json, ["template", line], { problem, nearest: nearest(unknown, clientNames) });
  }
}
