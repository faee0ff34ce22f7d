// Renders a cluster as SVG. Uses no Node.js APIs, so it also runs in a browser.
//
// picture.ts first collects what to show, without any layout. For an ensemble on zk1, zk2 and zk3 with a Kafka client, the
// sections are:
//
//     Services   draw-roles.ts   a card for each: "Kafka", and "ZooKeeper main" with "quorum 2 of 3". An arrow connects them.
//     Nodes      draw-hosts.ts   "zk1", "192.0.2.1", and its services with their ports
//     Findings   this file       the numbered diagnostics, if there are any
//
// A `Drawing` (svg.ts) has a height, and a function that returns its SVG at a position, so `column` can stack drawings before
// they are drawn. A card is one box of the picture. `DrawCard` wraps each, which lets cluster-page.ts add details to the same
// picture.
import type { Analysis } from "../../compiler/analysis.ts";
import { pluralize, severityNames } from "../../compiler/diagnostics/wording.ts";
import { type DrawCard, pictureOf, type Picture } from "./picture.ts";
import { formatPosition } from "../../compiler/generate/describe-origin.ts";
import { drawHosts } from "./draw-hosts.ts";
import { drawRoles } from "./draw-roles.ts";
import type { DiagramFinding } from "./findings.ts";
import { badges } from "./marks.ts";
import { styleSheet, type Theme } from "./style.ts";
import { column, element, escapeText, fonts, formatCode, labeled, textLine, type Drawing } from "./svg.ts";
import { wrapText } from "./text-width.ts";

export interface DrawOptions {
  /** Defaults to the viewer's preferred color scheme. */
  readonly theme?: Theme | undefined;
  /** In pixels. Defaults to 980. Below 720, labels are truncated. */
  readonly width?: number | undefined;
}

/**
 * Returns an SVG document; the output is deterministic. A cluster with errors is drawn as far as possible, with the
 * errors marked. Returns undefined if the cluster file declares no cluster.
 */
export function drawCluster(analysis: Analysis, options: DrawOptions = {}): string | undefined {
  const picture = pictureOf(analysis);
  return picture && drawPicture(picture, options, ({ label }, ...children) => labeled(label, ...children));
}

const margin = 28;

export function drawPicture(picture: Picture, { theme, width = 980 }: DrawOptions, card: DrawCard): string {
  const { cluster, hosts, findings, more } = picture;
  const inner = width - 2 * margin;
  const found = findings.length === 0 ? "no findings" : pluralize(findings.length + more, "finding");
  const summary = `${pluralize(cluster.nodes.length, "node")} · ${found}`;
  const head: Drawing = {
    height: 24,
    draw: (x, y) =>
      textLine(cluster.name, "title", x, y + 20, { width: inner - 260 }) +
      textLine(summary, "muted", x + inner, y + 20, { anchor: "end" }),
  };
  const content = column(
    [
      head,
      ...section("Services", drawRoles(picture, inner, card)),
      ...section("Nodes", drawHosts(hosts, inner, card)),
      ...section("Findings", drawFindings(findings, more, inner, card)),
    ],
    28,
  );
  const height = Math.ceil(content.height + 2 * margin);
  const title = `Cluster ${cluster.name}: ${summary}`;
  const attributes = { class: "mesosc-graph", viewBox: `0 0 ${width} ${height}`, width, height, role: "group" };
  const svg = element(
    "svg",
    { xmlns: "http://www.w3.org/2000/svg", ...attributes, "aria-label": title },
    element("title", {}, escapeText(title)),
    element("style", {}, styleSheet(theme)),
    element("rect", { class: "paper", width, height }),
    content.draw(margin, margin),
  );
  // One element per line keeps diffs readable.
  return `${svg.replaceAll("><", ">\n<")}\n`;
}

/** An empty section is omitted. */
function section(title: string, drawing: Drawing): readonly Drawing[] {
  const head = { height: 18, draw: (x: number, y: number) => textLine(title, "section", x, y + 13) };
  return drawing.height === 0 ? [] : [column([head, drawing], 10)];
}

const lineHeight = 17;
const indent = 28;

function drawFindings(findings: readonly DiagramFinding[], more: number, width: number, card: DrawCard): Drawing {
  const rest = {
    height: lineHeight,
    draw: (x: number, y: number) => textLine(`and ${more} more`, "muted", x + indent, y + 13),
  };
  return column([...findings.map((finding) => drawFinding(finding, width, card)), ...(more > 0 ? [rest] : [])], 8);
}

function drawFinding(finding: DiagramFinding, width: number, card: DrawCard): Drawing {
  const { number, severity, code, message, help = "", why, span } = finding;
  const text = `${severityNames[severity]}: ${message}`;
  const lines = wrapText(text, width - indent, fonts.text, 4);
  const height = (lines.length + 1) * lineHeight;
  const place = `${formatPosition(span)} · ${code}`;
  return {
    height,
    draw: (x, y) =>
      card(
        { label: `${number}, ${text}`, notes: [help, ...why.split("\n\n")], span },
        // Makes the space between the lines respond to the pointer too.
        element("rect", { class: "area", x, y, width, height }),
        badges([finding], x, y + 9),
        ...formatCode(lines).map((line, index) =>
          element("text", { class: "text", x: x + indent, y: y + 13 + index * lineHeight }, line),
        ),
        textLine(place, "code", x + indent, y + 12 + lines.length * lineHeight, { width: width - indent }),
      ),
  };
}
