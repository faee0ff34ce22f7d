// Renders the playground's file panel as HTML, at build time and in the browser.
import type { Result, ShownFile } from "./compile.ts";
import { escape } from "./escape.ts";

/** `path` is the file to show. It defaults to the node's most informative file. */
export function filesView({ nodes, node, files }: Result, path?: string): string {
  const named = (name: string): ShownFile | undefined => files.find((file) => file.path.endsWith(`/${name}`));
  const open = files.find((file) => file.path === path) ?? named("zoo.cfg") ?? named("zk") ?? files[0];
  const names = nodes.map((name) => `<option${name === node ? " selected" : ""}>${escape(name)}</option>`);
  const list = [...new Set(files.map(directoryOf))].map((directory) => {
    const items = files.filter((file) => directoryOf(file) === directory).map((file) => fileItem(file, file === open));
    return `<li class="directory">${escape(directory).replaceAll("/", "/<wbr>")}</li>${items.join("")}`;
  });
  return `<p><label>Node <select data-node>${names.join("")}</select></label> <span class="count">${files.length} files</span></p>
<ul class="tree">${list.join("")}</ul>
<pre tabindex="0" aria-label="${escape(open?.path ?? "")}"><b>${escape(open?.path ?? "")}</b><code>${escape(open?.text ?? "")}</code></pre>`;
}

function directoryOf({ path }: ShownFile): string {
  return path.slice(0, path.lastIndexOf("/") + 1);
}

function fileItem(file: ShownFile, isOpen: boolean): string {
  const name = file.path.slice(directoryOf(file).length);
  return `<li><button type="button" data-path="${escape(file.path)}"${isOpen ? ' aria-current="true"' : ""}>${escape(name)}</button></li>`;
}
