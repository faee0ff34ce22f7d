// The text in the diagram is legible in both light and dark mode.
import { expect, test } from "vitest";
import { styleSheet } from "../../../../src/surfaces/graph/style.ts";

/** The luminance of `#rrggbb` as WCAG defines it. */
function luminance(color: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((start) => {
    const part = Number.parseInt(color.slice(start, start + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

test.each(["light", "dark"] as const)("the contrast of all text is at least 4.5 in %s mode", (theme) => {
  const [rule = ""] = styleSheet(theme).split("\n");
  const colors = new Map([...rule.matchAll(/--(\w+): (#\w{6})/g)].map(([, name = "", color = ""]) => [name, color]));
  const surfaces = ["paper", "surface", "card"];
  const texts = [...colors.keys()].filter((name) => ![...surfaces, "line"].includes(name));
  expect(texts.length).toBeGreaterThan(8);
  for (const text of texts) {
    for (const surface of surfaces) {
      const [low = 0, high = 0] = [text, surface].map((name) => luminance(colors.get(name) ?? "")).sort();
      expect((high + 0.05) / (low + 0.05), `${text} on ${surface}`).toBeGreaterThan(4.5);
    }
  }
});
