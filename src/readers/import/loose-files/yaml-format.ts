// Distinguishes Kubernetes manifests from Compose files by their parsed keys, so that block style, flow style and JSON are all alike.
import { readStream, type StreamDocument } from "../../hosts/containers/compose/yaml-stream.ts";
import { fieldsOf } from "../../hosts/containers/compose/yaml.ts";

export type YamlFormat = "manifest" | "compose";

/** One resource makes a manifest, whatever the other documents are. Undefined for a text that has neither format. */
export function findYamlFormat(text: string): YamlFormat | undefined {
  // Every document with a format has one of these keys, so other texts need no parsing.
  if (!/apiVersion|(?:services|include|networks|volumes|image|build|extends)["']?[ \t]*:/.test(text)) return undefined;
  let detectedFormat: YamlFormat | undefined;
  for (const document of readStream({ text })) {
    detectedFormat = formatOf(document) ?? detectedFormat;
    if (detectedFormat === "manifest") break;
  }
  return detectedFormat;
}

function formatOf(document: StreamDocument): YamlFormat | undefined {
  const { top, nested } = document.form === "parsed" ? listKeys(document.value) : guessKeys(document.text);
  if (top.has("apiVersion")) return top.has("kind") ? "manifest" : undefined;
  // The pipelines of GitHub and GitLab have services and images too.
  if (top.has("jobs") || top.has("stages")) return undefined;
  // Version 1 of the Compose format has its services at the top level.
  const hasService = ["image", "build", "extends"].some((key) => nested.has(key));
  return hasService || ["services", "include", "networks", "volumes"].some((key) => top.has(key))
    ? "compose"
    : undefined;
}

interface Keys {
  readonly top: ReadonlySet<string>;
  readonly nested: ReadonlySet<string>;
}

function listKeys(document: unknown): Keys {
  const fields = fieldsOf(document);
  // Aliases can repeat one large map.
  const children = [...new Set(Object.values(fields))];
  return {
    top: new Set(Object.keys(fields)),
    nested: new Set(children.flatMap((each) => Object.keys(fieldsOf(each)))),
  };
}

/** For a template or an invalid document, which has no values. The least indented keys count as the top level. */
function guessKeys(text: string): Keys {
  const matches = text.matchAll(/(?:^\uFEFF?([ \t]*)|[{,] ?)["']?(\w+)["']?:/gm);
  const keys = Array.from(matches, ([, indent, name = ""]) => ({ name, depth: indent?.length ?? Infinity }));
  const least = keys.reduce((minimum, { depth }) => Math.min(minimum, depth), Infinity);
  const [top, nested] = [new Set<string>(), new Set<string>()];
  for (const { name, depth } of keys) (depth === least ? top : nested).add(name);
  return { top, nested };
}
