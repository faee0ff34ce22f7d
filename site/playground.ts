// Prerenders the playground with its first example, so that it has content before any script runs.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { starterEnsemble } from "../src/surfaces/cli/commands/init/starter-file.ts";
import { linkedBuiltinTargets } from "../src/compiler/workspace/workspace.ts";
import { compile } from "./client/compile.ts";
import type { State } from "./client/state.ts";
import { filesView } from "./client/view.ts";
import { escape, highlight } from "./html.ts";
import { type Page, playgroundLink } from "./page.ts";

const file = (path: string, name = "cluster.mesos"): State => ({
  files: { [name]: readFileSync(join(import.meta.dirname, "..", path), "utf8") },
});
const ensembleFor = (name: string): State => {
  const client = linkedBuiltinTargets().clients.get(name);
  if (client === undefined) throw new Error(`targets/clients has no ${name}`);
  return { files: { "cluster.mesos": starterEnsemble([client]).text } };
};

export const firstCluster = file("site/first.mesos");

/** The same cluster with its nodes in another file. */
function withInclude({ files }: State): State {
  const text = Object.values(files).join("\n");
  const nodes = /^node .*\n/gm;
  return {
    files: {
      "cluster.mesos": text.replace(nodes, "").replace("\n\n", '\n\ninclude "nodes.mesos"\n'),
      "nodes.mesos": (text.match(nodes) ?? []).join(""),
    },
  };
}

export const nodesFromJson: State = {
  files: { ...file("site/hosts.mesos").files, ...file("site/hosts.json", "hosts.json").files },
};

/** The first cluster, which grows and gets a larger heap. */
function withChange({ files }: State): State {
  const before = Object.values(files).join("\n");
  const edited = before
    .replaceAll("a[1..4]", "a[1..6]")
    .replace("[21..24]", "[21..26]")
    .replace("  version   = 3.9.7\n", "$&  heap      = 2GB\n");
  return { files: { "cluster.mesos": edited }, before };
}

const examples: Readonly<Record<string, State>> = {
  "A small cluster": firstCluster,
  "A change to a running cluster": withChange(firstCluster),
  "Your own zoo.cfg or Compose file": file("site/zoo.cfg", "zoo.cfg"),
  "Nodes in a separate file": withInclude(firstCluster),
  "Nodes from JSON, selected by label": nodesFromJson,
  "Three masters, Marathon and Chronos": file("fixtures/walkthrough/cluster.mesos"),
  "ZooKeeper with backups": file("site/backups.mesos"),
  "ZooKeeper for Kafka": ensembleFor("kafka"),
  "ZooKeeper for Solr": ensembleFor("solr"),
  "A quorum that allows split brain": file("docs/examples/broken.mesos"),
  "An upgrade that breaks options": file("docs/examples/upgrade.mesos"),
  "Requirements between roles": file("docs/examples/contracts.mesos"),
};

/**
 * The edits of the first example that the home page offers: the text to replace, and its replacement. Both have enough
 * context that neither matches after the user has corrected the mistake differently.
 */
const mistakes: Readonly<Record<string, readonly [string, string]>> = {
  "Even quorum": ["masters on m[1..3]", "masters on m[1..2]"],
  "Duplicate ID": ["main on m[1..3] {\n  packaging", "main on m[1..3] {\n  ids       = { m3: 2 }\n  packaging"],
  "Wrong URL": [
    "a[1..4] {\n  resources",
    "a[1..4] {\n  master = zk://192.0.2.11:2181,192.0.2.12:2181,192.0.2.13:2181/meso\n  resources",
  ],
};

function mistakesBar(): string {
  const buttons = Object.entries(mistakes).map(
    ([name, [correct, wrong]]) =>
      `<button type="button" disabled aria-pressed="false" data-correct="${escape(correct)}" data-mistake="${escape(wrong)}">${name}</button>`,
  );
  return `<div class="bar"><b>Edit this Mesos cluster, or try a mistake:</b>${buttons.join("")}</div>`;
}

const nextSteps = `<p class="next"><a class="primary" href="guides/tutorial.html">Start the tutorial</a> <a class="open" href="#install">Install</a> <a class="open" data-link href="playground.html">Open in the playground</a></p>`;

const importedFile = `<p>Resolve the TODO comments before you deploy it. <button type="button">Open this cluster file</button></p><pre tabindex="0"><code></code></pre>`;

/** The `home` variant is embedded in the home page, and offers mistakes instead of the toolbar. */
export async function playground(kind: "home" | "page"): Promise<string> {
  const { picture = "", result } = await compile({ files: firstCluster.files });
  if (result === undefined) throw new Error("site/first.mesos has errors");
  const text = Object.values(firstCluster.files)[0] ?? "";
  const options = Object.entries(examples).map(
    ([name, state]) => `<option value="${playgroundLink(state).split("#")[1] ?? ""}">${escape(name)}</option>`,
  );
  const bar = `<div class="bar"><label>Example <select data-examples autocomplete="off">${options.join("")}</select></label>
<select data-outline aria-label="Go to a declaration"></select><button type="button" data-format>Format</button><button type="button" data-add>Add a file</button><button type="button" data-share>Copy link</button><button type="button" data-import>Import a directory</button>
<input type="file" webkitdirectory hidden aria-label="Directory to import"></div>`;
  const diagram = panel("picture", "Diagram", picture, true);
  const files = panel("files", "Generated files", filesView(result), true);
  return `<div class="play" data-playground="${kind}" data-state="${escape(JSON.stringify(firstCluster))}">
${kind === "page" ? bar : mistakesBar()}<output></output><p role="alert" data-failure></p>
<section class="source" aria-label="Cluster file"><div role="status" data-loading></div><div class="tabs" data-tabs></div>
<div data-editor><pre><code>${highlight(text)}</code></pre></div><ul class="problems" aria-label="Problems" aria-live="polite"></ul></section>
${panel("imported", "Imported cluster file", importedFile, true)}
${(kind === "page" ? [diagram, files, panel("plan", "Rollout plan", "", false)] : [files, nextSteps, diagram]).join("\n")}
</div>`;
}

function panel(name: string, title: string, html: string, isOpen: boolean): string {
  return `<details class="${name}"${isOpen ? " open" : ""}><summary>${title}</summary><div data-${name}>${html}</div></details>`;
}

export async function playgroundPage(): Promise<Page> {
  return {
    path: "playground.html",
    title: "Playground",
    summary:
      "Write a cluster file and see its diagnostics, the generated files for each node, and its rollout plan. You can also paste a zoo.cfg or a Compose file.",
    isWide: true,
    html: `<h1 class="hidden">Playground</h1>\n${await playground("page")}`,
  };
}
