// Turns the `sources` in target data into links to the version that was read.
import { isObject } from "../../support/json.ts";
import { inVersionRange, type VersionRange, type Version } from "../../compiler/catalog/version.ts";
import repositories from "../../compiler/targets/repositories.generated.json" with { type: "json" };

export interface Citation {
  readonly url: string;
  /** The name of the file or page. */
  readonly label: string;
  /** A tag or commit. Undefined for web pages, and if the version that was read is unknown. */
  readonly version: string | undefined;
}

/** From targets/repositories.yaml. */
const defaultVersions: ReadonlyMap<string, string> = new Map(Object.entries(repositories));

/**
 * A source starts with a URL, or with a file on GitHub: `owner/name: path` or `owner/name@version: path`. A remark can
 * follow. Returns undefined for any other source, such as a command.
 */
export function parseCitation(source: string): Citation | undefined {
  const file = /^(?:https:\/\/github\.com\/)?([\w.-]+\/[\w.-]+)(?:@([^\s:]+))?: ([^\s,]+)/.exec(source);
  if (file !== null) {
    const [, repository = "", version = defaultVersions.get(repository) ?? "HEAD", path = ""] = file;
    const url = `https://github.com/${repository}/blob/${version}/${path}`;
    return { url, label: labelOf(path), version: version === "HEAD" ? undefined : version };
  }
  const url = /^https?:\/\/[^\s,]+/.exec(source)?.[0];
  return url === undefined ? undefined : { url, label: labelOf(url.replace(/[?#].*/, "")), version: undefined };
}

function labelOf(path: string): string {
  const steps = path.split("/").filter((step) => step !== "" && step !== "index.html");
  return steps.at(-1) ?? path;
}

/** The citations anywhere in `facts`, one for each URL. With a version, only those of the facts that apply to it. */
export function citationsIn(facts: unknown, version?: Version): readonly Citation[] {
  const citations = sourcesIn(facts, version).flatMap((source) => parseCitation(source) ?? []);
  return [...new Map(citations.map((citation) => [citation.url, citation])).values()];
}

function sourcesIn(facts: unknown, version: Version | undefined): readonly string[] {
  if (Array.isArray(facts)) return facts.flatMap((item) => sourcesIn(item, version));
  if (!isObject(facts)) return [];
  const { sources, ...rest } = facts as VersionRange & { readonly sources?: unknown };
  const own = Array.isArray(sources) ? sources.filter((source) => typeof source === "string") : [];
  // `until` is not a version in a phase of a transition rule, but phases have no sources.
  if (own.length > 0 && version !== undefined && !inVersionRange(rest, version)) return [];
  return [...own, ...Object.values(rest).flatMap((value) => sourcesIn(value, version))];
}
