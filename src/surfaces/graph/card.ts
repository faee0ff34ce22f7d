// The parts that the cards of roles and clients have in common.
import type { Role } from "../../compiler/model/cluster.ts";
import { badges, badgesWidth } from "./marks.ts";
import type { Card, DrawCard } from "./picture.ts";
import { column, element, fonts, textLine, type Drawing } from "./svg.ts";
import { textWidth, wrapText } from "./text-width.ts";

export const cardPadding = 14;

/** Adds a bar in the role's color. The border is dashed for anything that runs outside the cluster's nodes. */
export function cardAround(lines: readonly Drawing[], width: number, role: Role | undefined): Drawing {
  const content = column(lines, 5);
  const height = content.height + 2 * cardPadding - 4;
  const isOutside = role === undefined || role.members.length === 0;
  const bar = (x: number, y: number): string => `M${x + 6} ${y}h-1a5 5 0 0 0 -5 5v${height - 10}a5 5 0 0 0 5 5h1z`;
  return {
    height,
    draw: (x, y) =>
      element("rect", { class: isOutside ? "card outside" : "card", x, y, width, height, rx: 6 }) +
      (role === undefined ? "" : element("path", { class: role.kind, d: bar(x, y) })) +
      content.draw(x + cardPadding, y + cardPadding - 2),
  };
}

/** A card with its label, and with the badges of its findings on the top edge. */
export function markedCard(box: Drawing, width: number, about: Card, card: DrawCard): Drawing {
  const { findings = [] } = about;
  return {
    height: box.height,
    draw: (x, y) => card(about, box.draw(x, y), badges(findings, x + width - badgesWidth(findings) - 6, y)),
  };
}

/** The version is omitted if it doesn't fit. */
export function titleLine(title: string, version: string, width: number): Drawing {
  const fits = textWidth(title, fonts.name) + textWidth(version, fonts.muted) + 8 <= width;
  return {
    height: 18,
    draw: (x, y) =>
      textLine(title, "name", x, y + 13, { width }) +
      (fits ? textLine(version, "muted", x + width, y + 13, { anchor: "end" }) : ""),
  };
}

export function paragraph(text: string, width: number): Drawing {
  const lines = wrapText(text, width, fonts.muted, 4);
  return {
    height: 16 * lines.length,
    draw: (x, y) => lines.map((line, index) => textLine(line, "muted", x, y + 12 + 16 * index)).join(""),
  };
}
