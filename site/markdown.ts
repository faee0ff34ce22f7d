// Turns a page of the documentation into HTML.
import { posix } from "node:path";
import { lexer, Marked, type Token, type Tokens } from "marked";
import { codeBlock, escape, words } from "./html.ts";
import { exampleWithFiles, filesInBlock, printedFile } from "./manual-examples.ts";
import { linkFrom, playgroundLink, type Entry, type Heading } from "./page.ts";

export interface Document {
  readonly title: string;
  /** The first paragraph. */
  readonly summary: string;
  readonly html: string;
  readonly headings: readonly Heading[];
  readonly entries: readonly Entry[];
}

/**
 * `file` is the path of the text in the repository, and `pages` has the path of each page by the file that it is made of.
 * Links to other files of the repository become plain text.
 */
export function renderMarkdown(text: string, file: string, pages: ReadonlyMap<string, string>): Document {
  const headings: (Heading & { readonly depth: number })[] = [];
  const headingOf = new Map<Token, Heading>();
  const blocks = lexer(text);
  const pageFiles = Object.fromEntries(
    blocks.flatMap((block) => (block.type === "code" ? Object.entries(filesInBlock(String(block.text))) : [])),
  );
  const marked = new Marked({
    renderer: {
      heading(token) {
        const { tokens, depth } = token;
        const anchor = anchorOf(plain(tokens));
        // As on GitHub, a repeated heading gets a number.
        const repeats = headings.filter((earlier) => anchorOf(earlier.text) === anchor).length;
        const id = repeats === 0 ? anchor : `${anchor}-${repeats}`;
        const heading = { id, text: plain(tokens), depth };
        headings.push(heading);
        headingOf.set(token, heading);
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const shown = this.parser.parseInline(tokens);
        if (/^[a-z]+:|^#/.test(href)) return `<a href="${escape(href)}">${shown}</a>`;
        const [path = "", anchor] = posix.join(posix.dirname(file), href).split("#");
        const page = pages.get(path);
        const target = [page ?? "", ...(anchor === undefined ? [] : [anchor])].join("#");
        return page === undefined ? shown : `<a href="${escape(linkFrom(pages.get(file) ?? "", target))}">${shown}</a>`;
      },
      image: ({ href, text: alt }) =>
        `<img src="${escape(linkFrom(pages.get(file) ?? "", pictureOf(posix.join(posix.dirname(file), href))))}" alt="${escape(alt)}">`,
      code({ text: code, lang }) {
        // Without the command, the Copy button copies the file.
        const printed = printedFile(code);
        if (printed !== undefined) return `<p class="file">${escape(printed.path)}</p>${codeBlock(printed.text)}\n`;
        const example = lang === "mesos" ? exampleWithFiles(code, pageFiles) : undefined;
        if (example === undefined) return `${codeBlock(code, lang)}\n`;
        const link = escape(linkFrom(pages.get(file) ?? "", playgroundLink(example)));
        return `${codeBlock(code, lang)}<p><a class="open" href="${link}">Open the complete example in the playground</a></p>\n`;
      },
      codespan: ({ text: code }) => `<code>${words(code)}</code>`,
      table(table) {
        const row = (cells: readonly Tokens.TableCell[], tag: string): string =>
          `<tr>${cells.map(({ tokens }) => `<${tag}>${this.parser.parseInline(tokens)}</${tag}>`).join("")}</tr>`;
        const body = table.rows.map((cells) => row(cells, "td")).join("\n");
        return `<div class="table" tabindex="0"><table><thead>${row(table.header, "th")}</thead><tbody>${body}</tbody></table></div>\n`;
      },
    },
  });
  const html = marked.parser(blocks);
  const paragraphs = blocks.filter((token) => token.type === "paragraph");
  return {
    title: headings[0]?.text ?? file,
    summary: plain((paragraphs[0] as Tokens.Paragraph | undefined)?.tokens ?? []).replaceAll("\n", " "),
    html,
    headings: headings.filter(({ depth }) => depth === 2),
    entries: entriesOf(blocks, headingOf),
  };
}

/** The output path of an image in the documentation. */
export function pictureOf(file: string): string {
  return file.replace(/^docs\//, "guides/");
}

/** One for each heading, with the text below it. */
function entriesOf(tokens: readonly Token[], headingOf: ReadonlyMap<Token, Heading>): readonly Entry[] {
  const entries: { title: string; id: string; text: string }[] = [];
  for (const token of tokens) {
    const heading = headingOf.get(token);
    const last = entries.at(-1);
    if (heading !== undefined)
      entries.push({ title: heading.text, id: entries.length === 0 ? "" : heading.id, text: "" });
    else if (last !== undefined) last.text += ` ${token.raw}`;
  }
  return entries;
}

function plain(tokens: readonly { readonly type: string; readonly raw: string }[]): string {
  return tokens
    .map((token) => {
      if ("tokens" in token && Array.isArray(token.tokens)) return plain(token.tokens as Tokens.Generic[]);
      return "text" in token ? String(token.text) : token.raw;
    })
    .join("");
}

/** As on GitHub, so that links work in both places. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}
