// Tests how the website renders the documentation.
import { expect, test } from "vitest";
import { renderMarkdown } from "../../../site/markdown.ts";

test("repeated headings get distinct anchors, in the page and in the search index", () => {
  const { html, entries } = renderMarkdown("# Log\n## 2\n### Rollouts\n## 1\n### Rollouts\n", "log.md", new Map());
  expect(entries.map(({ id }) => id)).toEqual(["", "2", "rollouts", "1", "rollouts-1"]);
  expect(html).toContain('<h3 id="rollouts-1">');
});

test("a heading in a quote doesn't shift the anchors of the search index", () => {
  const { entries } = renderMarkdown("# Log\n> ## Note\n\n## Rollouts\n", "log.md", new Map());
  expect(entries.map(({ id }) => id)).toEqual(["", "rollouts"]);
});
