// The format of the search index, shared by the build and the browser.
import type { Options } from "minisearch";

export interface SearchResult {
  /** The URL, relative to the root of the site. */
  readonly id: string;
  readonly title: string;
  /** The title of the containing page or, if the result is a page, its summary. */
  readonly page: string;
}

/** Hundreds of options, messages and diagnostics mention a topic such as systemd, so the manual's page about it ranks first. */
function boostDocument(id: string): number {
  if (!id.startsWith("guides/")) return 1;
  return id.includes("#") ? 1.5 : 2.5;
}

export const searchOptions: Options = {
  fields: ["title", "text"],
  storeFields: ["title", "page"],
  searchOptions: { boost: { title: 4 }, boostDocument, prefix: true, fuzzy: 0.15, combineWith: "AND" },
};
