// The last lines of `mesosc check` for the files of daemons: what was checked, what was skipped, and what to try next.
//
// For a single zoo.cfg, `summarize` returns "checked 1 ZooKeeper server".
import type { Skipped, SkipReason } from "../../compiler/diagnostics/format.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList, pluralize } from "../../compiler/diagnostics/wording.ts";
import { sharesHost } from "../../readers/import/loose-files/ensembles.ts";
import type { UserFiles } from "../../readers/import/loose-files/user-files.ts";
import type { InferredHost } from "../../readers/import/loose-files/read-host.ts";
import type { CheckedFiles } from "../../readers/lint/lint.ts";
import { firstOfEach, groupBy, type Group } from "../../support/group-by.ts";
import { maxDaemonFileSize } from "../../support/limits.ts";

/** One line, without a line ending. Empty if no file concerns a daemon. */
export function summarize(clusters: readonly CheckedFiles[], skipped: readonly Skipped[]): string {
  if (skipped.length === 0) return clusters.length === 0 ? "" : describeChecked(clusters);
  return `${describeChecked(clusters)}; skipped ${describeSkipped(skipped, listContainers(clusters))}`;
}

/** The names that the summary calls a "container": those in manifests and scripts. In a Compose file, the word is "service". */
function listContainers(clusters: readonly CheckedFiles[]): ReadonlySet<string> {
  const hosts = clusters.flatMap((cluster) => cluster.hosts).filter(({ fileKind }) => fileKind !== undefined);
  return new Set(
    hosts.flatMap(({ containerName = "", unreadServices = [] }) => [
      containerName,
      ...unreadServices.map(({ name }) => name),
    ]),
  );
}

function describeChecked(clusters: readonly CheckedFiles[]): string {
  if (clusters.length === 0) return "checked no daemon";
  // The profiles and overlays of a Compose project repeat its services, so a service counts once for its base file. Only the
  // services of a Compose project have a `definition`, and any other host is its own key.
  const hosts = firstOfEach(clusters.flatMap((cluster) => cluster.hosts).filter(isWhole), (host) =>
    host.compose?.definition === undefined
      ? host
      : `${host.composeVariant?.overlay?.base.path ?? host.path} ${host.compose.name}`,
  );
  if (hosts.length === 0) return "checked only fragments of a configuration";
  const daemons = hosts.flatMap(({ node }) => node.daemons);
  const byTitle = groupBy(daemons, ({ target: { role, title } }) => (role === "ensemble" ? `${title} server` : title));
  const count = withoutOverlays(clusters).filter((cluster) => cluster.hosts.some(isWhole)).length;
  const several = count > 1 ? `, in ${count} separate clusters` : "";
  const overlays = new Set(clusters.flatMap((cluster) => cluster.hosts[0]?.composeVariant?.overlay ?? [])).size;
  const overlaid = overlays > 0 ? `, with ${pluralize(overlays, "Compose overlay")}` : "";
  return `checked ${formatList([...byTitle].map(([title, withTitle]) => pluralize(withTitle.length, title)))}${several}${overlaid}`;
}

function isWhole({ isFragment }: InferredHost): boolean {
  return isFragment !== true;
}

function withoutOverlays(clusters: readonly CheckedFiles[]): readonly CheckedFiles[] {
  return clusters.filter(({ hosts }) => hosts[0]?.composeVariant?.overlay === undefined);
}

/** In the order of the summary, which starts with the input that is most likely to be in use, and ends with partly checked input. */
const reasons: Readonly<Record<SkipReason, { readonly part?: string; readonly why: string }>> = {
  unreadable: { why: "can't be read" },
  "too-large": { why: `over ${maxDaemonFileSize / 1e6} MB` },
  kubernetes: { why: "template for Kubernetes; run `helm template CHART | mesosc check -`" },
  "unknown-image": { why: "unknown image or command" },
  "container-script": { why: "Dockerfile or script" },
  unrecognized: { why: "format not recognized" },
  link: { why: "symbolic link" },
  unused: { why: "no daemon found that uses it" },
  sample: { why: "sample or copy" },
  "partly-checked": { part: "some checks of ", why: "unknown or invalid settings" },
  "unknown-servers": { part: "the server list of ", why: "not known from the files" },
};

/** The characters after which no further reason is named. */
const maxSkippedLength = 140;
const maxNameLength = 48;

/** Names the first input for each of the first reasons, and counts the others. The JSON report lists all of them. */
export function describeSkipped(skipped: readonly Skipped[], containers: ReadonlySet<string> = new Set()): string {
  const order = Object.keys(reasons);
  const sorted = skipped.toSorted((left, right) => order.indexOf(left.reason) - order.indexOf(right.reason));
  let text = "";
  let remaining = skipped.length;
  for (const group of groupBy(sorted, ({ reason, detail = "" }) => `${reason} ${detail}`).values()) {
    const longer = `${text === "" ? "" : `${text}, `}${describeGroup(group, containers)}`;
    if (text !== "" && longer.length > maxSkippedLength) break;
    text = longer;
    remaining -= group.length;
  }
  return escapeControls(remaining === 0 ? text : `${text}, and ${remaining} more that --format json lists`);
}

function describeGroup(
  [{ file, service, reason, detail }, ...others]: Group<Skipped>,
  containers: ReadonlySet<string>,
): string {
  const { part = "", why } = reasons[reason];
  const noun = containers.has(service ?? "") ? "container" : "service";
  const name = service === undefined ? shorten(file) : `the ${noun} ${shorten(service)} in ${shorten(file)}`;
  return `${part}${name}${others.length > 0 ? ` and ${others.length} more` : ""} (${detail ?? why})`;
}

/** Keeps the end, which distinguishes a path from its neighbors: `…/prod/zookeeper/compose.yaml`. */
function shorten(name: string): string {
  return name.length <= maxNameLength ? name : `…${name.slice(-maxNameLength).replace(/^[^/]*(?=\/)/, "")}`;
}

/** Whole lines for a person at a terminal. `operands` are those with which `import` reads the same files. */
export function suggestNextSteps(
  clusters: readonly CheckedFiles[],
  operands: readonly string[],
  { displayPath }: UserFiles,
): string {
  const separate = withoutOverlays(clusters);
  // The clusters are sorted by size. `import` reads neither manifests nor scripts, so their clusters are left out.
  const largest = separate.find(({ hosts }) => hosts.every(({ fileKind }) => fileKind === undefined));
  if (largest === undefined)
    return suggestFacts(clusters)
      .map((line) => `${escapeControls(line)}\n`)
      .join("");
  const paths = separate.length === 1 ? operands : [...new Set(largest.hosts.map(({ path }) => displayPath(path)))];
  const which = separate.length === 1 ? "these files" : "the largest cluster";
  const layout = largest.ensembles.some(sharesHost) ? ", with a host for each server" : "";
  const lines = [
    ...suggestFacts(clusters),
    `to turn ${which} into a cluster file${layout}: mesosc import ${paths.map(quote).join(" ")} -o cluster.mesos`,
  ];
  return lines.map((line) => `${escapeControls(line)}\n`).join("");
}

function suggestFacts(clusters: readonly CheckedFiles[]): readonly string[] {
  const versions = new Map(clusters.flatMap(({ versionMatrix }) => [...versionMatrix.unknownVersions]));
  const unknown = [...versions].map(([program, version]) => `${program}=${version}`);
  if (clusters.some(({ versionMatrix }) => versionMatrix.isPlatformUnknown)) unknown.push("os=debian12");
  if (unknown.length === 0) return [];
  const facts = formatList([
    ...(versions.size > 0 ? ["version"] : []),
    ...(unknown.length > versions.size ? ["operating system"] : []),
  ]);
  return [`the files don't state the ${facts}; for more checks, add yours, such as --as ${unknown.join(",")}`];
}

function quote(path: string): string {
  if (/^-./.test(path)) return quote(`./${path}`);
  return /^[\w@%+=:,./-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
}
