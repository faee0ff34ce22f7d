// Draws the nodes with their services, in racks or zones if there are any.
import { formatList, pluralize } from "../../compiler/diagnostics/wording.ts";
import type { DrawCard } from "./picture.ts";
import type { Hosts, Rack, DrawnService, Stack } from "./hosts.ts";
import { unknownUntilFixed, type Verdict } from "./fault-tolerance.ts";
import { badges, badgesWidth, verdictLine } from "./marks.ts";
import { nodeNames, serviceName, shortList } from "./short-names.ts";
import { column, element, fonts, textLine, type Drawing } from "./svg.ts";
import { fitText, textWidth, wrapText } from "./text-width.ts";

const gap = 12;
const padding = 12;
const minCardWidth = 250;

export function drawHosts({ domain, racks }: Hosts, width: number, card: DrawCard): Drawing {
  const nodes = (stacks: readonly Stack[], own: number): Drawing =>
    grid(stacks, own, countColumns(own, minCardWidth), (stack, each) => nodeCard(stack, each, card));
  if (domain === undefined) {
    const stacks = racks.flatMap((rack) => rack.stacks);
    return nodes(stacks, width);
  }
  // Balances the rows.
  const rows = Math.ceil(racks.length / countColumns(width, minCardWidth + 2 * padding));
  const perRow = Math.ceil(racks.length / rows);
  return grid(racks, width, perRow, (rack, own) => rackBox(rack, domain, own, nodes(rack.stacks, own - 2 * padding)));
}

function countColumns(width: number, minWidth: number): number {
  return Math.max(1, Math.floor((width + gap) / (minWidth + gap)));
}

/** A drawing that can stretch to the height of its row. */
interface Box {
  readonly height: number;
  draw(x: number, y: number, height: number): string;
}

/** Rows of boxes with the same width, and the same height in each row. */
function grid<Item>(
  items: readonly Item[],
  width: number,
  perRow: number,
  boxOf: (item: Item, width: number) => Box,
): Drawing {
  const own = Math.floor((width - gap * (perRow - 1)) / perRow);
  const rows: Drawing[] = [];
  for (let start = 0; start < items.length; start += perRow) {
    const boxes = items.slice(start, start + perRow).map((item) => boxOf(item, own));
    const height = Math.max(...boxes.map((box) => box.height));
    rows.push({
      height,
      draw: (x, y) => boxes.map((box, index) => box.draw(x + index * (own + gap), y, height)).join(""),
    });
  }
  return column(rows, gap);
}

function rackVerdict({ names, stops, unplaced, hasErrors }: Rack, domain: string): Verdict {
  if (stops.length > 0) return { isTolerated: false, text: `single point of failure for ${formatList(stops)}` };
  if (hasErrors) return unknownUntilFixed;
  if (unplaced.length > 0)
    return { isTolerated: undefined, text: `fault tolerance unknown: no ${domain} for ${nodeNames(unplaced)}` };
  return {
    isTolerated: true,
    text: `the cluster tolerates losing ${names.length === 1 ? `this ${domain}` : "any one"}`,
  };
}

function rackBox(rack: Rack, domain: string, width: number, nodes: Drawing): Box {
  const { names } = rack;
  const inner = width - 2 * padding;
  const known = names.flatMap((name) => name ?? []);
  const title = known.length === 0 ? `no ${domain}` : `${domain} ${shortList(known)}`;
  const verdict = rackVerdict(rack, domain);
  const head = column(
    [
      headLine(title, names.length === 1 ? "" : pluralize(names.length, domain), inner),
      ...(known.length === 0 ? [] : [verdictLine(verdict, inner)]),
    ],
    2,
  );
  const content = column([head, nodes], 10);
  return {
    height: content.height + 2 * padding,
    draw: (x, y, height) =>
      element(
        "g",
        { role: "group", "aria-label": known.length === 0 ? title : `${title}: ${verdict.text}` },
        element("rect", { class: "rack", x, y, width, height, rx: 8 }),
        content.draw(x + padding, y + padding),
      ),
  };
}

/** A name, with a count or an address aligned right. The latter can take at least half of the width. */
function headLine(name: string, aside: string, width: number): Drawing {
  const style = /^\d+ /.test(aside) ? "name" : "code";
  const asideSpace = Math.max(width / 2, width - textWidth(name, fonts.name)) - 8;
  const shown = fitText(aside, asideSpace, fonts[style]);
  return {
    height: 18,
    draw: (x, y) =>
      textLine(name, "name", x, y + 13, { width: width - textWidth(shown, fonts[style]) - 8 }) +
      textLine(shown, style, x + width, y + 13, { anchor: "end" }),
  };
}

/** The offset of the cards behind the front card of a stack. */
const depth = 6;

function nodeCard(stack: Stack, width: number, card: DrawCard): Box {
  const { nodes, services, findings } = stack;
  const behind = nodes.length === 1 ? 0 : depth;
  const front = width - behind;
  const inner = front - 2 * padding;
  const aside = nodes.length === 1 ? (nodes[0]?.address?.text ?? "") : pluralize(nodes.length, "node");
  const rows = services.map((service) => serviceRow(service, inner));
  const content = column([headLine(nodeNames(nodes), aside, inner), ...rows], 3);
  return {
    height: content.height + 2 * padding - 2 + behind,
    draw(x, y, height) {
      const sheets = (behind === 0 ? [0] : [depth, depth / 2, 0]).map((offset) =>
        element("rect", { class: "card", x: x + offset, y: y + offset, width: front, height: height - behind, rx: 6 }),
      );
      return card(
        {
          label: describeStack(stack),
          nodes,
          findings: [...findings, ...services.flatMap((service) => service.findings)],
          span: nodes[0]?.span,
        },
        ...sheets,
        content.draw(x + padding, y + padding - 1),
        badges(findings, x + front - badgesWidth(findings) - 6, y),
      );
    },
  };
}

/** The role's color, the service, its findings and its ports. Ports that don't fit next to the name go below it. */
function serviceRow({ member, ports, findings }: DrawnService, width: number): Drawing {
  const indent = 16;
  const space = width - indent - badgesWidth(findings) - 10;
  const names = wrapText(serviceName(member.role) + (member.observer ? " (observer)" : ""), space, fonts.text);
  const nameWidth = textWidth(names[0] ?? "", fonts.text);
  const numbers = ports.map(({ port }) => port).join(" ");
  const firstPortLine = nameWidth + textWidth(numbers, fonts.code) <= space ? 0 : names.length;
  const portLines = wrapText(numbers, width - indent, fonts.code);
  const lineHeight = 16;
  return {
    height: 2 + lineHeight * Math.max(names.length, firstPortLine + portLines.length),
    draw(x, y) {
      const baseline = (line: number): number => y + 13 + line * lineHeight;
      return [
        element("rect", { class: member.role.kind, x, y: y + 4, width: 9, height: 9, rx: 2 }),
        ...names.map((text, line) => textLine(text, "text", x + indent, baseline(line))),
        badges(findings, x + indent + nameWidth + 4, y + 9),
        ...portLines.map((text, line) =>
          textLine(text, "code", x + width, baseline(firstPortLine + line), { anchor: "end" }),
        ),
      ].join("");
    },
  };
}

function describeStack({ nodes, services }: Stack): string {
  const lines = services.map(({ member, ports }) => {
    const listed = ports.map(({ port, purpose }) => `${port} (${purpose})`).join(", ");
    return serviceName(member.role) + (listed === "" ? "" : `: ${listed}`);
  });
  return [nodeNames(nodes), ...lines].join("\n");
}
