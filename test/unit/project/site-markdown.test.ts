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

test("a URL in a cluster file isn't highlighted as a comment", () => {
  const { html } = renderMarkdown("```mesos\nmaster = zk://m1:2181/mesos // why\n```\n", "page.md", new Map());
  expect(html).toContain('<span class="tok-string">zk://m1:2181/mesos</span> <span class="tok-comment">// why</span>');
});
