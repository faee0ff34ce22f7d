// Splits a client's settings by the file that they belong in.
import { posix } from "node:path";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import type { ClientFacts } from "../../../../compiler/targets/target.ts";
import { unknownName, UsageError } from "../../shell.ts";

interface Part {
  /** The base name of the file. */
  readonly file: string;
  /** Such as `server.properties on every broker`. */
  readonly heading: string;
  readonly body: string;
  /** The offset of the heading in the settings. */
  readonly start: number;
}

/** A comment that names a file, on the first line or after an empty one. */
const headingLine = /(?<=^|\n\n)(?:#|\/\/|<!--) ((\S+) on every .*?)(?: -->)?\n/g;

function partsOf(settings: string): readonly Part[] {
  const matches = [...settings.matchAll(headingLine)];
  return matches.map(({ index: start, 0: line, 1: heading = "", 2: path = "" }, position) => {
    const body = settings.slice(start + line.length, matches[position + 1]?.index).trimEnd();
    return { file: posix.basename(path), heading, body, start };
  });
}

/** Omits the headings, because not every file can contain comments. */
export function selectPart(settings: string, file: string): string {
  const parts = partsOf(settings);
  if (parts.length === 0) throw new UsageError("--part: this client's settings have no parts", "remove --part");
  const selected = parts.filter((part) => part.file === posix.basename(file));
  if (selected.length > 0) return selected.map(({ body }) => `${body}\n`).join("");
  const files = [...new Set(parts.map((part) => part.file))];
  throw unknownName(`--part: no settings for ${visible(file)}`, file, files, `available parts: ${files.join(", ")}`);
}

/** Turns all parts but the first into comments, so that the output can be appended to the product's main file. */
export function commentOutOtherParts(settings: string, { multipleFiles, reader }: ClientFacts): string {
  const others = multipleFiles === true ? partsOf(settings).slice(1) : [];
  const comments = others.map(({ heading, body }) => {
    const text = `${heading}\n${body.replaceAll(/^/gm, "  ")}`;
    // An XML comment can't contain two hyphens in a row.
    return reader === "xml" ? `<!-- ${text.replaceAll("--", "-&#45;")}\n-->\n` : `${text.replaceAll(/^/gm, "# ")}\n`;
  });
  return settings.slice(0, others[0]?.start) + comments.join("\n");
}
