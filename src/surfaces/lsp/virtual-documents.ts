// Documents that aren't on disk: the page of a diagnostic code, the plan, and the files that `mesosc compile` would write for a node.
import type { Connection } from "vscode-languageserver";
import type { TemporaryFiles } from "./temporary-files.ts";
import { tryTo } from "../../support/try-to.ts";
import type { Client } from "./client.ts";
import type { NodeFile } from "./commands.ts";
import { uriOf } from "./documents.ts";

export const scheme = "mesosc";

/** The page that `mesosc explain CODE` prints. */
export function codePageUri(code: string): string {
  return `${scheme}:/explain/${code}.md`;
}

/** A file of a node, a list of files if the path is empty, or the list of a role's files. */
export function nodeFileUri({ program, node, path, role }: NodeFile): string {
  const [kind, name] = role === "" ? ["node", node] : ["role", role];
  const segments = path.split("/").map(encodeURIComponent).join("/");
  return `${scheme}:/${kind}/${encodeURIComponent(name)}${segments}?${encodeURIComponent(program)}`;
}

/** The plan for the changes since the last compile. */
export function planUri(mainUri: string): string {
  return `${scheme}:/plan?${encodeURIComponent(mainUri)}`;
}

export type VirtualDocument =
  | { readonly kind: "code"; readonly code: string }
  | { readonly kind: "plan"; readonly program: string }
  | ({ readonly kind: "node" } & NodeFile);

/** Returns undefined for a URI that isn't one of ours. */
export function parseVirtualUri(uri: string): VirtualDocument | undefined {
  const [, location = "", query = ""] = /^mesosc:\/*([^?#]*)(?:\?([^#]*))?/.exec(uri) ?? [];
  const [kind, name = "", ...path] = location.split("/").map(decode);
  if (kind === "explain") return { kind: "code", code: name.replace(/\.md$/, "") };
  if (kind === "plan") return { kind, program: decode(query) };
  if ((kind !== "node" && kind !== "role") || name === "") return undefined;
  const [node, role] = kind === "node" ? [name, ""] : ["", name];
  return { kind: "node", program: decode(query), node, path: path.map((segment) => `/${segment}`).join(""), role };
}

function decode(text: string): string {
  return tryTo(() => decodeURIComponent(text)) ?? text;
}

/** Opens a virtual document in the editor. Editors that don't support them get a temporary file. */
export function createOpener(
  connection: Connection,
  { opens }: Client,
  files: TemporaryFiles,
): (uri: string, text: string) => Promise<void> {
  return async (uri, text) => {
    if (opens === "nothing" || opens === "command results") return;
    const shown = opens === "virtual documents" ? uri : uriOf(files.write(fileName(uri), text));
    await connection.window.showDocument({ uri: shown, takeFocus: true });
  };
}

/** Keeps the extension, by which editors recognize the file type. */
function fileName(uri: string): readonly string[] {
  const document = parseVirtualUri(uri);
  if (document?.kind === "plan") return [document.program, "plan"];
  if (document?.kind !== "node") return ["explain", `${document?.code ?? "none"}.md`];
  const { program, node, path, role } = document;
  if (role !== "") return [program, `files of ${role}`];
  return [program, node, ...(path === "" ? ["all files"] : path.split("/").slice(1))];
}
