// Validates the parts of a daemon's manifest that its schema cannot express: versions, packagings and templates.
import { compareVersions, inVersionRange } from "../../catalog/version.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { listText, pathText, type JsonPath, type ParsedJson } from "../parse-json.ts";
import { targetError } from "../parse-target-file.ts";
import type { FileFacts, DaemonManifest, Template } from "../target.ts";
import { viewErrors } from "./validate-templates.ts";

export function* daemonErrors(json: ParsedJson<DaemonManifest>, templates: readonly Template[]): Generator<Diagnostic> {
  yield* versionErrors(json);
  yield* defaultPackagingErrors(json);
  for (const [name, layouts] of Object.entries(json.value.packagings)) {
    for (const [index, { files, further }] of layouts.entries()) {
      const path = ["packagings", name, index];
      for (const [at, file] of files.entries()) yield* fileErrors(json, file, [...path, "files", at], templates);
      for (const [at, file] of (further?.files ?? []).entries())
        yield* fileErrors(json, file, [...path, "further", "files", at], templates);
    }
  }
}

function* versionErrors(json: ParsedJson<DaemonManifest>): Generator<Diagnostic> {
  const { releases, packagings } = json.value;
  const layouts = Object.values(packagings).flat();
  for (const [index, version] of releases.entries()) {
    const previous = releases[index - 1];
    if (previous !== undefined && compareVersions(previous, version) >= 0) {
      const problem = `releases must be sorted, oldest first, but ${version} comes after ${previous}`;
      yield targetError(json, ["releases", index], { problem });
    }
    if (!layouts.some((layout) => inVersionRange(layout, version)))
      yield targetError(json, ["releases", index], { problem: `no packaging has a layout for ${version}` });
  }
  for (const key of ["defaultRelease", "assumedRelease"] as const) {
    const version = json.value[key];
    if (version !== undefined && !releases.includes(version))
      yield targetError(json, [key], { problem: `${key} ${version} is not in releases` });
  }
  for (const [index, version] of json.value.testedReleases?.entries() ?? []) {
    if (!releases.includes(version))
      yield targetError(json, ["testedReleases", index], { problem: `${version} is not in releases` });
  }
}

function* defaultPackagingErrors(json: ParsedJson<DaemonManifest>): Generator<Diagnostic> {
  const { defaultPackaging, packagings } = json.value;
  const names = Object.keys(packagings);
  for (const [family, name] of Object.entries(defaultPackaging)) {
    if (names.includes(name)) continue;
    const problem = `unknown packaging ${JSON.stringify(name)}; available: ${listText(names)}`;
    yield targetError(json, ["defaultPackaging", family], { problem, nearest: nearest(name, names) });
  }
  const { debian, redhat, "*": rest } = defaultPackaging;
  if (rest === undefined && (debian === undefined || redhat === undefined)) {
    const problem = `defaultPackaging needs "*", or both "debian" and "redhat"`;
    yield targetError(json, ["defaultPackaging"], { problem });
  }
}

function* fileErrors(
  json: ParsedJson,
  file: FileFacts,
  path: JsonPath,
  templates: readonly Template[],
): Generator<Diagnostic> {
  const contents = (["template", "setting", "layout", "link"] as const).filter((key) => file[key] !== undefined);
  if (contents.length !== 1) {
    const found = contents.length === 0 ? "none of them" : listText(contents);
    const problem = `${pathText(path)} needs exactly one of "template", "setting", "layout" and "link", but has ${found}`;
    yield targetError(json, path, { problem });
  }
  if (file.template === undefined) return;
  const names = templates.map(({ name }) => name);
  const template = templates[names.indexOf(file.template)];
  if (template !== undefined) yield* viewErrors(json, path, file, template);
  else {
    const problem = `template ${JSON.stringify(file.template)} of ${pathText(path)} is not next to target.json`;
    yield targetError(json, [...path, "template"], { problem, nearest: nearest(file.template, names) });
  }
}
