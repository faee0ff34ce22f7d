// Builds the website as static files that any web server can serve under any path.
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import esbuild from "esbuild";
import MiniSearch from "minisearch";
import { forBrowsers } from "../scripts/browser.ts";
import { searchOptions } from "./client/search-index.ts";
import { guides } from "./guides.ts";
import { home } from "./home.ts";
import { pictureOf } from "./markdown.ts";
import { icon, printPage, type Page } from "./page.ts";
import { playgroundPage } from "./playground.ts";
import { reference } from "./reference.ts";

const here = import.meta.dirname;

export async function buildSite(folder: string): Promise<void> {
  const [texts, facts] = [guides(), reference()];
  const pages = [await home(), await playgroundPage(), ...texts.pages, ...facts.pages];
  // The last group is for maintainers, so the reference comes before it.
  const sections = texts.sections.toSpliced(-1, 0, ...facts.sections);
  rmSync(folder, { recursive: true, force: true });
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  for (const page of pages) write(page.path, printPage(page, sections));
  write("assets/search.json", JSON.stringify(searchIndex(pages)));
  write("assets/icon.svg", icon);
  cpSync(join(here, "../docs/pictures"), join(folder, pictureOf("docs/pictures")), { recursive: true });
  cpSync(join(here, "style.css"), join(folder, "assets/style.css"));
  const bundle = (names: readonly string[], splitting: boolean): Promise<unknown> =>
    esbuild.build({
      ...forBrowsers,
      alias: { ...forBrowsers.alias, "node:url": "./site/client/url.ts" },
      entryPoints: names.map((name) => `site/client/${name}.ts`),
      splitting,
      outdir: join(folder, "assets"),
    });
  // Pages load the editor on demand. Each worker is a single bundle, because splitting would create hundreds of chunks.
  await Promise.all([bundle(["theme", "page"], true), bundle(["worker", "daemon-worker", "import"], false)]);
}

function searchIndex(pages: readonly Page[]): MiniSearch {
  const index = new MiniSearch(searchOptions);
  for (const { path, title, summary, entries = [] } of pages) {
    const all = entries.some(({ id }) => id === "") ? entries : [{ title, text: summary, id: "" }, ...entries];
    for (const entry of all)
      index.add({
        ...entry,
        ...(entry.id === "" && { label: title }),
        page: entry.id === "" ? summary : title,
        id: entry.id === "" ? path : `${path}#${entry.id}`,
      });
  }
  return index;
}
