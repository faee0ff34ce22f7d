// The pages of the documentation, and the current output of their examples.
import { mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import fastGlob from "fast-glob";
import { runExamples, runInBash, type Session } from "./console.ts";
import { strictFolder } from "./folder.ts";

const root = join(import.meta.dirname, "../..");

export const pages = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" }).flatMap((name) =>
  name.endsWith(".md") ? [`docs/${name}`] : [],
);

const editorPages = fastGlob.sync("editors/*/*.md", { cwd: root });

/** Every page that can show a command. */
export const manualPages = ["README.md", "ARCHITECTURE.md", "grammar/language.md", ...editorPages, ...pages];

export const guides = pages.filter((page) => !/^docs\/(reference\/|internals\/|README)/.test(page));

/** The JSON file that the examples in the documentation read. */
export const exampleData = { "hosts.json": readFileSync(join(root, "docs/examples/hosts.json"), "utf8") };

/** The complete cluster files that the pages show. */
export function shownClusters(): readonly { readonly name: string; readonly text: string }[] {
  return ["README.md", ...pages].flatMap((page) => {
    const blocks = readFileSync(join(root, page), "utf8").matchAll(/^```mesos\n# file: (\S+)\n(cluster [^]*?)^```$/gm);
    return [...blocks].map(([, file, text = ""]) => ({ name: `${file} in ${page}`, text }));
  });
}

/** Runs a page in a directory like the reader's own: it has the package, but no file of this repository. */
export function withCurrentOutput(page: string): Promise<string> {
  const folder = strictFolder();
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(root, join(folder, "node_modules/mesosc"));
  return followPage(readFileSync(join(root, page), "utf8"), { folder });
}

/**
 * Saves each code block that starts with the comment `file: PATH`, and runs the `console` blocks, in the order of the page.
 * The hidden command in `<!-- setup: COMMAND -->` creates what the reader already has, and can copy from `$EXAMPLES`.
 */
export async function followPage(text: string, session: Session): Promise<string> {
  let updated = "";
  for (const part of text.split(/(^```\w+\n[^]*?^```$|^<!-- setup: .* -->$)/m)) {
    const [, content = "", path] = /^```\w+\n((?:#|\/\/) file: (\S+)\n[^]*)```$/.exec(part) ?? [];
    if (path !== undefined) {
      const file = join(session.folder, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, content);
    }
    const [, command] = /^<!-- setup: (.*) -->$/.exec(part) ?? [];
    if (command !== undefined) await setUp(command, session);
    updated += await runExamples(part, "console", session);
  }
  return updated;
}

async function setUp(command: string, session: Session): Promise<void> {
  const environment = { ...session.environment, EXAMPLES: join(root, "docs/examples") };
  const output = await runInBash(`${command}; echo "exit $?"`, { ...session, environment });
  if (!output.endsWith("exit 0\n")) throw new Error(`${command} failed:\n${output}`);
}
