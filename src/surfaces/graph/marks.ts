// Draws the numbered badges of findings and the fault tolerance symbols.
import type { DiagramFinding } from "./findings.ts";
import { element, fonts, textLine, type Drawing } from "./svg.ts";
import { wrapText } from "./text-width.ts";
import type { Verdict } from "./fault-tolerance.ts";

const badgeSize = 18;
const badgeSpace = badgeSize + 3;
const maxBadges = 4;

export function badgesWidth({ length }: readonly DiagramFinding[]): number {
  return Math.min(length, maxBadges) * badgeSpace;
}

/** Draws the badges from `x` to the right. If there are too many, the last badge shows the remaining count. */
export function badges(findings: readonly DiagramFinding[], x: number, middle: number): string {
  const shown = findings.slice(0, findings.length > maxBadges ? maxBadges - 1 : maxBadges);
  const more = findings.length - shown.length;
  const texts = shown.map(({ number, severity }) => ({ text: String(number), severity }));
  const [worst] = findings.slice(shown.length);
  return [...texts, ...(worst === undefined ? [] : [{ text: `+${more}`, severity: worst.severity }])]
    .map(({ text, severity }, index) => {
      const center = x + index * badgeSpace + badgeSize / 2;
      return (
        element("circle", { class: severity, cx: center, cy: middle, r: badgeSize / 2 }) +
        textLine(text, "code", center, middle + 4, { anchor: "middle", tone: "on-color" })
      );
    })
    .join("");
}

/** A check mark, a cross or a question mark, followed by the verdict. */
export function verdictLine({ isTolerated, text }: Verdict, width: number): Drawing {
  const indent = 17;
  const lines = wrapText(text, width - indent, fonts.text);
  const lineHeight = 16;
  return {
    height: lines.length * lineHeight,
    draw: (x, y) =>
      sign(isTolerated, x, y) +
      lines.map((line, index) => textLine(line, "text", x + indent, y + 12 + index * lineHeight)).join(""),
  };
}

function sign(isTolerated: Verdict["isTolerated"], x: number, y: number): string {
  if (isTolerated === undefined) return textLine("?", "muted", x + 3, y + 12);
  if (isTolerated) return element("path", { class: "to-good", d: `M${x + 1} ${y + 8}l3.5 4l6.5 -8` });
  return element("path", { class: "to-error", d: `M${x + 2} ${y + 4}l8 8m0 -8l-8 8` });
}
