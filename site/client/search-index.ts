// The format of the search index, shared by the build and the browser.
import type MiniSearch from "minisearch";
import type { Options } from "minisearch";

export interface SearchResult {
  /** The URL, relative to the root of the site. */
  readonly id: string;
  readonly title: string;
  /** The title of the containing page or, if the result is a page, its summary. */
  readonly page: string;
  /** If the result is a page, its title in the navigation, which can differ from its heading. */
  readonly label?: string;
}

/** Hundreds of options, messages and diagnostics mention a topic such as systemd, so the manual's page about it ranks first. */
function boostDocument(id: string): number {
  if (!id.startsWith("guides/")) return 1;
  return id.includes("#") ? 1.5 : 2.5;
}

export const searchOptions: Options = {
  fields: ["title", "label", "text"],
  storeFields: ["title", "page", "label"],
  searchOptions: { boost: { title: 4 }, boostDocument, prefix: true, fuzzy: 0.15, combineWith: "AND" },
};

/** A page with exactly this title comes first. A pasted diagnostic, such as `error[ensemble-even]: …`, stands for its code. */
export function resultsFor(index: MiniSearch, text: string): readonly SearchResult[] {
  const [, query = text.trim()] = /\b(?:error|warning|notice)\[([a-z\d-]+)/.exec(text) ?? [];
  const isQuery = (title: string): boolean => title.toLowerCase() === query.toLowerCase();
  const rank = ({ title, label }: SearchResult): number => Number(label !== undefined && [title, label].some(isQuery));
  const found = index.search(query) as unknown as readonly SearchResult[];
  return found.toSorted((left, right) => rank(right) - rank(left));
}
