// Finds the reason why no daemon was read from a file, or from a document of a manifest.
//
//   kubernetes         a Helm chart or another template of a manifest
//   container-script   a Dockerfile, or a script whose containers are unknown
//   unknown-image      a container that seems to run a daemon, but whose image mesosc has no data on
//   unrecognized       a format that mesosc can't read
//   unused             a known format, from which no daemon was read
//
// `classifyUnused` returns "container-script" or "unrecognized" if a text seems to configure a daemon, and otherwise undefined.
import type { Source } from "../../compiler/text/source.ts";
import { isYamlTemplate, listDocuments } from "../hosts/containers/compose/yaml-stream.ts";
import { fieldsOf, parseYaml, textsOf, type YamlError } from "../hosts/containers/compose/yaml.ts";
import { listAt, listItems, textAt, valueAt } from "../hosts/containers/kubernetes/resources.ts";
import { withoutTemplateSuffix, withoutTemplateTags } from "../hosts/syntax/placeholders.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import { findUnrelatedFormat, type RecognizedInput } from "../import/loose-files/recognize.ts";
import {
  classifyUnused,
  configuresDaemon,
  mentionsDaemon,
  type SkippedInput,
} from "../import/loose-files/skipped-input.ts";

const noServer = { reason: "unused", detail: "no server that mesosc recognizes" } as const;

/** For a file that the user named, but that wasn't recognized. */
export function skipNamed(path: string, { text }: Source): SkippedInput {
  // A file above the size limit isn't read, and has this marker as its text.
  if (text === unknownMarker) return { path, reason: "too-large" };
  if (findUnrelatedFormat(text) !== undefined) return { path, ...noServer };
  return { path, reason: classifyUnused(path, text) ?? "unrecognized" };
}

/** For a recognized file. Empty if the file isn't relevant, like a Compose file that only has clients of a daemon. */
export function skipUnused(
  { kind, path }: RecognizedInput,
  isNamed: boolean,
  sourceOf: (path: string) => Source,
): readonly SkippedInput[] {
  switch (kind) {
    case "manifest": {
      const { text } = sourceOf(path);
      if (!isNamed && !mentionsDaemon(text)) return [];
      return [skipResources(path, text) ?? skipDocuments(path, text)[0] ?? { path, ...noServer }];
    }
    case "compose": {
      const skipped = skipComposeFile(path, sourceOf(path).text);
      if (skipped !== undefined) return [skipped];
      return isNamed ? [{ path, ...noServer }] : [];
    }
    case "script":
      return [{ path, reason: classifyUnused(path, sourceOf(path).text) ?? "unused" }];
    default: {
      // A template of `myid`, such as myid.j2, has nothing to check.
      const isIdTemplate = kind === "myid" && path !== withoutTemplateSuffix(path);
      return isIdTemplate ? [] : [{ path, reason: "unused" }];
    }
  }
}

/** The documents of a manifest that can't be parsed. Any of them can be a Service or a ConfigMap of a server. */
export function skipDocuments(path: string, text: string): readonly SkippedInput[] {
  return listDocuments(text).flatMap((document): SkippedInput | [] => {
    if (document.form === "parsed") return [];
    return document.form === "template" ? { path, reason: "kubernetes" } : skipInvalid(path, document.error);
  });
}

function skipInvalid(path: string, { problem, line }: YamlError): SkippedInput {
  return { path, reason: "unrecognized", detail: line === undefined ? problem : `${problem} on line ${line}` };
}

/** Undefined unless a resource of the manifest seems to run a daemon. */
function skipResources(path: string, text: string): SkippedInput | undefined {
  const resources = listDocuments(text).flatMap((each) => (each.form === "parsed" ? listItems(each.value) : []));
  const images = resources.flatMap(listImages);
  // An image such as `{{ .Values.image }}` shows that the manifest is a template.
  if (images.some((image) => image.includes(unknownMarker))) return { path, reason: "kubernetes" };
  const isNameless = (each: unknown): boolean => textAt(each, "metadata.name") === "";
  if (resources.filter((each) => listImages(each).some(mentionsDaemon)).some(isNameless))
    return { path, reason: "unrecognized", detail: "workload without `metadata.name`" };
  if (images.some((image) => mentionsDaemon(image) || /zk\b/.test(image))) return { path, reason: "unknown-image" };
  const isForOperator = resources.some((each) => mentionsDaemon(textAt(each, "kind")));
  return isForOperator ? { path, reason: "unrecognized", detail: "resource of an operator" } : undefined;
}

function listImages(resource: unknown): readonly string[] {
  const pod = valueAt(resource, "spec.template") ?? resource;
  return listAt(pod, "spec.containers").map((container) => textAt(container, "image"));
}

/** Undefined unless the file seems to configure a daemon. It can also be a playbook, or the values of a chart. */
function skipComposeFile(path: string, text: string): SkippedInput | undefined {
  const parsed = parseYaml(withoutTemplateTags(text));
  const services = "fields" in parsed ? Object.entries(fieldsOf(parsed.fields["services"])) : [];
  if (services.length > 0) return services.some(seemsToBeDaemon) ? { path, reason: "unknown-image" } : undefined;

  const reason = classifyUnused(path, text);
  if (reason === undefined) return undefined;
  if (isYamlTemplate(text)) return { path, reason, detail: "template that must be rendered first" };
  return "problem" in parsed && parsed.problem === "invalid YAML" ? skipInvalid(path, parsed) : { path, reason };
}

/** The name identifies a service whose image is built, or is in a variable. */
const daemonService = /^(?:zookeeper|zk|zoo|mesos[-_]?(?:master|slave|agent)|marathon|chronos)[-_]?\d*$/i;

function seemsToBeDaemon([name, service]: readonly [string, unknown]): boolean {
  const settings = ["environment", "command"].flatMap((key) => textsOf(valueAt(service, key)));
  return daemonService.test(name) || mentionsDaemon(textAt(service, "image")) || settings.some(configuresDaemon);
}
