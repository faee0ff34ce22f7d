// Formats a string as `npm run format` would.
import { readFileSync } from "node:fs";
import { format, type FormatConfig } from "oxfmt";

const options = JSON.parse(readFileSync(new URL("../.oxfmtrc.json", import.meta.url), "utf8")) as FormatConfig;

/** The file name determines the language. */
export async function formatted(path: string, text: string): Promise<string> {
  const { code, errors } = await format(path, text, options);
  if (errors.length > 0) throw new Error(`${path}: ${errors.map(({ message }) => message).join("\n")}`);
  return code;
}
