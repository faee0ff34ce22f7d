// Wraps paragraphs and the rows of reports to the width of a terminal.

/** For output that isn't a terminal. */
export const defaultWidth = 100;

/** A command in backticks stays on one line, so that it can be copied. Each word keeps the spaces before it. */
const word = / *(?:(?:\b[Rr]un )?`[^`]*`|\S)+/g;

/** The lines of `prefix + text`. Further lines are indented, by default to the start of the text. */
export function wrapRow(prefix: string, text: string, width: number, indent = prefix.length): readonly string[] {
  const lines: string[] = [];
  const [first = "", ...others] = text.match(word) ?? [];
  let line = prefix + first;
  for (const next of others) {
    if (line.length + next.length <= width) line += next;
    else {
      lines.push(line);
      line = " ".repeat(indent) + next.trimStart();
    }
  }
  return [...lines, line.trimEnd()];
}

/** Aligns all columns but the last, which wraps. If the others take most of the width, its further lines start to their left. */
export function wrapTable(rows: readonly (readonly string[])[], width: number): readonly string[] {
  const widthOf = (column: number): number => rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), 0);
  const widths = (rows[0] ?? []).slice(0, -1).map((_, column) => Math.min(widthOf(column), Math.floor(width / 4)));
  const indent = Math.min(
    widths.reduce((sum, each) => sum + (each && each + 2), 0),
    Math.floor(width / 2),
  );
  return rows.flatMap((row) => {
    const prefix = widths.map((each, column) => (each === 0 ? "" : `${(row[column] ?? "").padEnd(each)}  `)).join("");
    const text = row.at(-1) ?? "";
    if (prefix.length <= width * 0.6) return wrapRow(prefix, text, width, indent);
    return [...wrapRow("", prefix, width, 2), ...wrapRow(" ".repeat(indent), text, width)];
  });
}

/** Wraps text at word boundaries into the longest lines that fit. A single word may exceed the limit. */
export function wrapWords(text: string, fits: (line: string) => boolean): readonly string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(/\s+/)) {
    const longer = line === "" ? word : `${line} ${word}`;
    if (line === "" || fits(longer)) line = longer;
    else {
      lines.push(line);
      line = word;
    }
  }
  return [...lines, line];
}

/** Breaks a paragraph into lines for the terminal. */
export function wrapText(paragraph: string, width = 80): string {
  return wrapWords(paragraph, (line) => line.length <= width).join("\n");
}

/** Separates the groups of lines with blank lines, and omits the empty groups. */
export function paragraphs(all: readonly (readonly string[])[]): string {
  const texts = all.filter((lines) => lines.length > 0).map((lines) => `${lines.join("\n")}\n`);
  return texts.join("\n");
}
