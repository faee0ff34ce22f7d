// The guides: one page for each text of the documentation, in the groups of its index.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { renderMarkdown } from "./markdown.ts";
import type { Page, Section } from "./page.ts";

const root = join(import.meta.dirname, "..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");
const indexFile = "docs/README.md";

interface Group {
  readonly title: string;
  readonly texts: readonly { readonly title: string; readonly file: string }[];
}

/** The tables in the index. The first one starts with the README, and ends with the index itself. */
export function groups(): readonly Group[] {
  const [, ...parts] = read(indexFile).split(/^## /m);
  return parts.map((part, index) => {
    const links = [...part.matchAll(/(?<=^\|.*)\[(.+?)\]\((.+?)\)/gm)];
    const texts = links.map(([, title = "", file = ""]) => ({ title, file: posix.join("docs", file) }));
    if (index === 0) {
      texts.unshift({ title: "Overview", file: "README.md" });
      texts.push({ title: "Index", file: indexFile });
    }
    return { title: part.slice(0, part.indexOf("\n")), texts };
  });
}

export function guides(): { readonly pages: readonly Page[]; readonly sections: readonly Section[] } {
  const all = groups();
  const paths = new Map(all.flatMap(({ texts }) => texts).map(({ file }) => [file, pathOf(file)]));
  const sections = all.map((group) => ({
    title: group.title,
    pages: group.texts.map(({ title, file }) => ({
      ...renderMarkdown(read(file), file, paths),
      path: pathOf(file),
      title,
    })),
  }));
  return { pages: sections.flatMap(({ pages }) => pages), sections };
}

function pathOf(file: string): string {
  if (file === "README.md") return "guides/start.html";
  if (file === indexFile) return "guides/index.html";
  if (file.startsWith("editors/")) return "guides/vscode.html";
  // A guide and a reference page can have the same file name.
  const name = file.replace(/^(docs|grammar)\//, "").replaceAll("/", "-");
  return `guides/${name.toLowerCase().replace(/\.md$/, "")}.html`;
}
