// The layout of every page: header, navigation and search.
import { posix } from "node:path";
import { escape } from "./html.ts";
import { deflateRawSync } from "node:zlib";
import type { State } from "./client/state.ts";

export interface Page {
  /** Relative to the root of the site: `guides/adopt.html`. */
  readonly path: string;
  readonly title: string;
  readonly summary: string;
  readonly html: string;
  /** Headings for the table of contents. */
  readonly headings?: readonly Heading[];
  /** Fills the window instead of a column beside the navigation. */
  readonly isWide?: boolean;
  /** Additional search entries for this page. */
  readonly entries?: readonly Entry[];
}

export interface Heading {
  readonly id: string;
  readonly text: string;
}

/** A search result. */
export interface Entry {
  readonly title: string;
  readonly text: string;
  /** The anchor within the page, or empty for the page itself. */
  readonly id: string;
}

export interface Section {
  /** A section with the title "Operations: Mesos" is the part "Mesos" of the group "Operations". */
  readonly title: string;
  readonly pages: readonly Pick<Page, "path" | "title">[];
}

/** Links are relative, so that the site works under any path. */
export function linkFrom(page: string, target: string): string {
  const [path = "", ...rest] = target.split("#");
  return [path === "" ? "" : posix.relative(posix.dirname(page), path), ...rest].join("#");
}

const mainLinks = [
  ["Guides", "guides/start.html"],
  ["Reference", "reference/index.html"],
  ["Playground", "playground.html"],
] as const;

const logo = `<svg viewBox="0 0 32 32" aria-hidden="true"><path d="M16 7 7 23h18z"/><circle cx="16" cy="7" r="5"/><circle cx="7" cy="23" r="5"/><circle cx="25" cy="23" r="5"/></svg>`;

export function printPage(page: Page, sections: readonly Section[]): string {
  const to = (path: string): string => escape(linkFrom(page.path, path));
  const here = (path: string): string => (path === page.path ? ' aria-current="page"' : "");
  const contents = (page.headings ?? []).map(({ id, text }) => `<li><a href="#${id}">${escape(text)}</a></li>`);
  const sides =
    page.isWide === true
      ? ""
      : `<nav class="side" aria-label="Pages"><details><summary>All pages</summary>${sidebar(page, sections)}</details></nav>`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="script-src 'self'; object-src 'none'; base-uri 'none'">
<title>${escape(page.path === "index.html" ? page.title : `${page.title} · mesosc`)}</title>
<meta name="description" content="${escape(page.summary)}">
<link rel="icon" href="${to("assets/icon.svg")}">
<link rel="stylesheet" href="${to("assets/style.css")}">
<script src="${to("assets/theme.js")}"></script>
<script type="module" src="${to("assets/page.js")}"></script>
</head>
<body${page.isWide === true ? ' class="wide"' : ""} data-root="${to("index.html").replace("index.html", "")}">
<a class="skip" href="#main">Skip to content</a>
<header>
<a class="home" href="${to("index.html")}">${logo}mesosc</a>
<nav aria-label="Main">${mainLinks.map(([name, path]) => `<a href="${to(path)}"${here(path)}>${name}</a>`).join("")}</nav>
<search><input type="search" placeholder="Search" aria-label="Search" aria-keyshortcuts="/" autocomplete="off"><ol hidden></ol></search>
<button id="theme" type="button" aria-label="Switch between light and dark"><svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="9"/><path d="M12 3a9 9 0 0 1 0 18z"/></svg></button>
</header>
${sides}
<main id="main" tabindex="-1">
${page.html}
</main>
${contents.length > 1 ? `<nav class="contents" aria-label="On this page"><h2>On this page</h2><ul>${contents.join("")}</ul></nav>` : ""}
</body>
</html>
`;
}

/** The first group and the group of the current page are expanded. */
function sidebar(page: Page, sections: readonly Section[]): string {
  const groupOf = ({ title }: Section): string => title.replace(/: .*/, "");
  const item = ({ path, title }: Section["pages"][number]): string =>
    `<li><a href="${escape(linkFrom(page.path, path))}"${path === page.path ? ' aria-current="page"' : ""}>${escape(title)}</a></li>`;
  const list = ({ title, pages }: Section): string => {
    const [, part] = title.split(": ");
    return `${part === undefined ? "" : `<h2>${escape(part)}</h2>`}<ul>${pages.map(item).join("")}</ul>`;
  };
  const groups = [...new Set(sections.map(groupOf))].map((name, index) => {
    const parts = sections.filter((section) => groupOf(section) === name);
    const isOpen = index === 0 || parts.some(({ pages }) => pages.some(({ path }) => path === page.path));
    return `<details class="group"${isOpen ? " open" : ""}><summary>${escape(name)}</summary>${parts.map(list).join("")}</details>`;
  });
  return groups.join("");
}

export const icon = logo
  .replace("<svg", '<svg xmlns="http://www.w3.org/2000/svg" fill="#0f766e" stroke="#0f766e" stroke-width="2"')
  .replace(' aria-hidden="true"', "");

/** A link to the playground. `decodeState` reads it. */
export function playgroundLink(state: State): string {
  return `playground.html#${deflateRawSync(JSON.stringify(state)).toString("base64url")}`;
}
