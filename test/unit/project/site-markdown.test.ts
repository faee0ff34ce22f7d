// Tests how the website renders the documentation.
import { expect, test } from "vitest";
import { compile } from "../../../site/client/compile.ts";
import { decodeState } from "../../../site/client/state.ts";
import { guides } from "../../../site/guides.ts";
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

test("each example of the manual with several files has a link to the playground, where it compiles", async () => {
  const examples: string[] = [];
  for (const { path, html } of guides().pages) {
    for (const [, link = ""] of html.matchAll(/playground\.html#([\w-]+)/g)) {
      const { files = {} } = (await decodeState(link)) ?? {};
      const example = `${path}: ${Object.keys(files).join(" ")}`;
      expect((await compile({ files })).result, example).toBeDefined();
      examples.push(example);
    }
  }
  expect(examples).toEqual(
    expect.arrayContaining([
      "guides/addresses.html: prod/cluster.mesos prod/hosts.json",
      "guides/environments.html: staging/cluster.mesos prod/cluster.mesos",
      "guides/language.html: cluster.mesos production.mesos",
      "guides/language.html: cluster.mesos hosts.json",
    ]),
  );
});

test("an example that uses a file that its page doesn't show is an error", () => {
  const page = '```mesos\ncluster a\ninclude "nodes.mesos"\n```\n';
  expect(() => renderMarkdown(page, "page.md", new Map())).toThrow("uses nodes.mesos");
});
