// Builds SVG elements and stacks drawings vertically.
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { fitText, type Font } from "./text-width.ts";

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Children must be markup; pass plain text through `escapeText`. */
export function element(name: string, attributes: Attributes, ...children: readonly string[]): string {
  const written = Object.entries(attributes)
    .map(([key, value]) => (value === undefined ? "" : ` ${key}="${escapeText(String(value))}"`))
    .join("");
  return children.length === 0 ? `<${name}${written}/>` : `<${name}${written}>${children.join("")}</${name}>`;
}

/** Also replaces characters that are invalid in XML. */
export function escapeText(text: string): string {
  return escapeControls(text)
    .replace(/[\ufffe\uffff]/g, "\ufffd")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;")
    .replaceAll("'", "&#39;");
}

export function escapeLines(text: string): string {
  return text.split("\n").map(escapeText).join("\n");
}

/** Groups elements under one label, which screen readers announce and viewers show as a tooltip. */
export function labeled(label: string, ...children: readonly string[]): string {
  return element("g", { role: "img" }, element("title", {}, escapeLines(label)), ...children);
}

/** Content with a fixed height that can be drawn at any position. */
export interface Drawing {
  readonly height: number;
  draw(x: number, y: number): string;
}

/** Stacks drawings vertically. */
export function column(drawings: readonly Drawing[], gap: number): Drawing {
  return {
    height: drawings.reduce((sum, { height }) => sum + height, Math.max(0, drawings.length - 1) * gap),
    draw(x, top) {
      let y = top;
      return drawings
        .map((drawing) => {
          const drawn = drawing.draw(x, y);
          y += drawing.height + gap;
          return drawn;
        })
        .join("");
    },
  };
}

/** Text styles, keyed by CSS class. */
export const fonts = {
  title: { size: 22, weight: "bold" },
  section: { size: 15, weight: "bold" },
  name: { size: 13, weight: "bold" },
  text: { size: 12 },
  muted: { size: 12 },
  code: { size: 11, family: "mono" },
} as const satisfies Readonly<Record<string, Font>>;

export type TextClass = keyof typeof fonts;

export interface TextOptions {
  /** Longer text is truncated. */
  readonly width?: number;
  readonly anchor?: "end" | "middle";
  readonly tone?: string;
}

/** A line of text; `y` is its baseline. */
export function textLine(
  text: string,
  style: TextClass,
  x: number,
  y: number,
  { width = Infinity, anchor, tone }: TextOptions = {},
): string {
  const className = tone === undefined ? style : `${style} ${tone}`;
  const shown = fitText(escapeControls(text), width, fonts[style]);
  return element("text", { class: className, x, y, "text-anchor": anchor }, escapeText(shown));
}

/** Converts the lines of a wrapped sentence to markup, with the text between backticks as code. Code can span lines. */
export function formatCode(lines: readonly string[]): readonly string[] {
  let isCode = false;
  return lines.map((line) => {
    const pieces = line.split("`").map((piece, index) => {
      if (index > 0) isCode = !isCode;
      return isCode ? element("tspan", { class: "code" }, escapeText(piece)) : escapeText(piece);
    });
    return pieces.join("");
  });
}
