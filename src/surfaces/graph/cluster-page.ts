// Renders a cluster as an HTML page: the picture with details for each card, web interfaces, and client settings.
import type { Analysis } from "../../compiler/analysis.ts";
import { commandText } from "../../compiler/workspace/builtin-targets.ts";
import { pluralize, severityNames } from "../../compiler/diagnostics/wording.ts";
import { formatPosition } from "../../compiler/generate/describe-origin.ts";
import { collapseRanges } from "../../compiler/link/names/collapse-ranges.ts";
import type { Node } from "../../compiler/model/cluster.ts";
import { render } from "../../compiler/targets/render.ts";
import type { Span } from "../../compiler/text/source.ts";
import { type Card, pictureOf } from "./picture.ts";
import { drawPicture, type DrawOptions } from "./draw-cluster.ts";
import type { DiagramFinding } from "./findings.ts";
import { clientSettings, webInterfaces } from "./page-addresses.ts";
import { element, escapeLines, escapeText } from "./svg.ts";

export interface PageOptions extends DrawOptions {
  /** Returns the URL of a position in the cluster file. Used when an editor shows the page. */
  readonly sourceLink?: (span: Span) => string;
}

/** Returns a self-contained HTML document, or undefined if the cluster file declares no cluster. */
export function clusterPage(analysis: Analysis, { sourceLink, ...options }: PageOptions = {}): string | undefined {
  const picture = pictureOf(analysis);
  if (picture === undefined) return undefined;
  const { cluster } = picture;
  const details: string[] = [];
  const svg = drawPicture(picture, options, (card, ...children) => {
    const id = `details-${details.length + 1}`;
    details.push(element("article", { id, popover: "auto", tabindex: -1 }, detailsOf(card, sourceLink)));
    const image = element("g", { role: "img", "aria-label": card.label.replaceAll("\n", ", ") }, ...children);
    return element("a", { href: `#${id}` }, image);
  });
  const title = `Cluster ${escapeText(cluster.name)}`;
  const clients = cluster.ensembles.map((ensemble) => clientSettings(ensemble, cluster, analysis.targets));
  const content = svg + webInterfaces(cluster) + clients.join("");
  return render({ name: "page.hbs", text: commandText("page.hbs") }, { title, content, details: details.join("\n") });
}

function detailsOf(
  { label, notes = [], nodes = [], findings = [], span }: Card,
  sourceLink: ((span: Span) => string) | undefined,
): string {
  const [name = "", ...lines] = label.split("\n");
  return [
    element("h3", {}, withCode(name)),
    ...[...lines, ...notes].map((text) => element("p", {}, withCode(text))),
    nodeTable(nodes),
    ...findings.map(findingText),
    span === undefined ? "" : element("p", {}, sourcePlace(span, sourceLink)),
  ].join("");
}

function sourcePlace(span: Span, sourceLink: ((span: Span) => string) | undefined): string {
  const place = element("code", {}, escapeText(formatPosition(span)));
  return sourceLink === undefined ? place : element("a", { class: "source", href: sourceLink(span) }, place);
}

const maxRows = 20;

/** Names and addresses, in as few rows as possible. */
function nodeTable(nodes: readonly Node[]): string {
  const addresses = nodes.flatMap(({ address }) => address?.text ?? []);
  const rows = collapseRanges(
    nodes.map(({ name }, index) => (addresses.length < nodes.length ? [name] : [name, addresses[index] ?? ""])),
  );
  const more = rows.length - maxRows;
  const shown = [...rows.slice(0, maxRows), ...(more > 0 ? [[`and ${pluralize(more, "more row")}`]] : [])];
  const cellsOf = (row: readonly string[]) => row.map((cell) => element("td", {}, escapeText(cell)));
  return element("table", {}, ...shown.map((row) => element("tr", {}, ...cellsOf(row))));
}

function findingText({ number, severity, message, help }: DiagramFinding): string {
  const advice = help === undefined ? "" : `<br>${withCode(help)}`;
  return element(
    "p",
    { class: severity },
    `<strong>${number} ${severityNames[severity]}:</strong> ${withCode(message)}${advice}`,
  );
}

/** Escapes the text and converts backticks to `<code>`. */
function withCode(text: string): string {
  return escapeLines(text).replace(/`([^`]+)`/g, "<code>$1</code>");
}
