// Some codes, keys and identifiers have names such as `way`, `detours`, `rounds` and `program`. Text for users has the standard
// terms instead: strategy, transition rule, phase, and daemon, service or cluster file.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { adviceTexts, type AdviceText } from "../../helpers/advice-texts.ts";

const root = join(import.meta.dirname, "../../..");
const privateTerm = /(?<![\w$./[-])(?:ways?|detours?|rounds?|programs?)(?![\w=(-])/i;

/** Idioms, the programs of supervisord, a list of file names, and quoted names. */
const ordinaryUses = [
  /\b(?:the same|another|this|that) way\b/g,
  /^round the resources|\bowner program ended\b/g,
  /\bsupervis(?:ord|ed) program|\bother programs\b/g,
  /`[^`]*`/g,
];

/** `adviceTexts` omits the summaries of options, and JSON schemas. */
function descriptions(): readonly AdviceText[] {
  const files = globSync(["targets/*/options/*.yaml", "targets/schemas/*.json", "src/**/*.schema*.json"], {
    cwd: root,
  });
  return files.flatMap((file) => {
    const lines = readFileSync(join(root, file), "utf8").matchAll(/(?:summary: |"(?:description|title)": )(.*)/g);
    return Array.from(lines, ([, text = ""]) => ({ file, text }));
  });
}

test("no message, help or description has a private term", () => {
  const found = [...adviceTexts(privateTerm), ...descriptions()]
    .filter(({ file, text }) => /^(?:src|targets)\//.test(file) && text.includes(" "))
    .flatMap(({ file, text }) => {
      const prose = ordinaryUses.reduce((rest, use) => rest.replaceAll(use, ""), text);
      const index = prose.search(privateTerm);
      return index < 0 ? [] : `${file}: ${prose.slice(Math.max(0, index - 40), index + 40)}`;
    });
  expect(found).toEqual([]);
});
