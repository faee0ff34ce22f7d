// The shell commands in the manual, and the function through which a test runs them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { load } from "js-yaml";
import { marked } from "marked";
import { parse } from "unbash";
import { expect } from "vitest";
import { runInBash, type Session } from "./console.ts";
import { manualPages } from "./doc-pages.ts";

const root = join(import.meta.dirname, "../..");

export interface Command {
  /** The page and the anchor of its heading, such as `docs/backup.md#list-the-backups`. */
  readonly section: string;
  readonly text: string;
  /** Whether it is in a `console` block that docs.test.ts runs. */
  readonly isExample: boolean;
}

/** The statements of shell blocks, the lines after a `$` prompt, and the steps of pipelines. */
export function commandsIn(page: string, markdown = readFileSync(join(root, page), "utf8")): Command[] {
  const commands: Command[] = [];
  let section = page;
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === "heading") section = `${page}#${anchorOf(token.text)}`;
    if (token.type !== "code") return;
    // An indented block isn't an example.
    const isExample = markdown.includes(`\n\`\`\`console\n${token.text}\n`);
    for (const text of commandsInBlock(token.lang ?? "", token.text)) commands.push({ section, text, isExample });
  });
  return commands;
}

/** The anchor that GitHub gives a heading. */
export function anchorOf(heading: string): string {
  return heading
    .replace(/[^\w\- ]/g, "")
    .replaceAll(" ", "-")
    .toLowerCase();
}

function commandsInBlock(language: string, code: string): string[] {
  if (/^(sh|bash|zsh|shell)\b/.test(language)) return parse(code).commands.map(({ pos, end }) => code.slice(pos, end));
  if (/^ya?ml\b/.test(language)) return stepsIn(load(code));
  return code.match(/(?<=^\$ ).*/gm) ?? [];
}

function stepsIn(yaml: unknown): string[] {
  if (typeof yaml !== "object" || yaml === null) return [];
  return Object.entries(yaml).flatMap(([key, value]: [string, unknown]) =>
    /^(run|(before_|after_)?script)$/.test(key) ? [value].flat().map((step) => String(step).trim()) : stepsIn(value),
  );
}

/**
 * A selector is `PAGE#ANCHOR` for all commands of a section, or `PAGE#ANCHOR: TEXT` for those with that text. If none
 * has exactly that text, it selects those that start with it.
 */
export function select(selector: string, commands: readonly Command[]): Command[] {
  const [, section, start = ""] = /^(\S+?)(?:: (.*))?$/.exec(selector) ?? [];
  const matches = commands.filter((command) => command.section === section && command.text.startsWith(start));
  const exact = matches.filter(({ text }) => text === start);
  return exact.length > 0 ? exact : matches;
}

/** Runs a Bash script. */
export type Shell = (script: string) => Promise<{ readonly exit: unknown; readonly output: string }>;

export function shellIn(session: Session): Shell {
  return async (script) => {
    const [, output = "", exit] = /^([^]*?)(\d+)\n$/.exec(await runInBash(`(${script}\n); echo " $?"`, session)) ?? [];
    return { exit: Number(exit), output: output.slice(0, -1) };
  };
}

export interface FollowOptions {
  /** What a reader would replace: placeholders, addresses and the names of archives. */
  readonly values?: Readonly<Record<string, string>>;
  /** The expected exit code, 0 by default. */
  readonly exit?: number;
}

/**
 * Runs the selected commands in one shell until one fails, checks the exit code, and returns the output.
 * manual-commands.test.ts finds the calls in the tests' sources, so the selector must be a literal.
 */
export async function follow(selector: string, shell: Shell, options: FollowOptions = {}): Promise<string> {
  const { values = {}, exit = 0 } = options;
  const pages = manualPages.filter((page) => selector.startsWith(`${page}#`));
  const candidates = pages.flatMap((page) => commandsIn(page));
  // Unlike `set -e`, the second line also stops after a failed `a && b`.
  const steps = select(selector, candidates).map(({ text }) => `${text}\n(exit $?) || exit`);
  if (steps.length === 0) throw new Error(`the manual has no command for "${selector}"`);
  let script = ["set -eo pipefail", ...steps].join("\n");
  for (const [placeholder, value] of Object.entries(values)) {
    if (!script.includes(placeholder)) throw new Error(`"${selector}" doesn't contain ${placeholder}`);
    script = script.replaceAll(placeholder, () => value);
  }
  const result = await shell(script);
  expect(result.exit, `${selector}\n${result.output}`).toBe(exit);
  return result.output;
}
