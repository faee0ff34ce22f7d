// Generates the files of a node for display, without secrets.
import type { Range } from "vscode-languageserver";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { Draft } from "../../compiler/generate/daemon-files.ts";
import { generateNode } from "../../compiler/generate/generate.ts";
import { collectDrafts, servicesOn } from "../../compiler/generate/node-drafts.ts";
import type { TreeFile } from "../../compiler/generate/tree.ts";
import { roleTitle } from "../../compiler/model/role-title.ts";
import type { CheckedCluster, Cluster, Member, Node } from "../../compiler/model/cluster.ts";
import { Secret } from "../../support/secret.ts";
import { spanText } from "../../compiler/text/source.ts";
import type { NodeFile } from "./commands.ts";
import type { Session } from "./session.ts";
import { nodeFileUri, parseVirtualUri } from "./virtual-documents.ts";
import { maskPasswordsInFile } from "../../support/plain-passwords.ts";
import { nodesFromData } from "./name-at.ts";

/** Shown instead of a file with a secret. */
export const hidden = "This file contains a secret and is not shown.";

export interface GeneratedFile extends Pick<TreeFile, "path" | "kind" | "owner"> {
  /** Octal, as in `ls`. */
  readonly mode: string;
  readonly content: string;
}

/** The nodes that a list covers, with their members if it is the list of a role. An empty `node` selects all nodes. */
export function listedNodes(
  { node, role }: Pick<NodeFile, "node" | "role">,
  cluster: Cluster,
): readonly { readonly node: Node; readonly member?: Member }[] {
  const { nodes, roles } = cluster;
  const members = roles.find((each) => roleTitle(each) === role)?.members ?? [];
  const all =
    role === "" ? nodes.map((each) => ({ node: each })) : members.map((member) => ({ node: member.node, member }));
  const found = all.filter(({ node: { name, span } }) => node === "" || name === node || spanText(span) === node);
  // The pattern of `amend node a[1..3]` isn't that of the declaration.
  return found.length > 0 || role !== "" ? found : nodesFromData(cluster, node).map((each) => ({ node: each }));
}

/** While the cluster has errors, the nodes are those of its last valid version. `count` doesn't generate the files' contents. */
export function filesOfNodes(list: Omit<NodeFile, "path">, session: Session) {
  for (const { analysis, clusterFile } of session.analyzedFiles(list.program)) {
    const cluster = clusterFile.lastValid?.valid;
    if (cluster === undefined) continue;
    const found = listedNodes(list, cluster);
    const isOutdated = analysis.valid === undefined;
    if (found.length > 0)
      return found.map(({ node, member }) => ({
        node: node.name,
        isOutdated,
        count: () => pathsOn(cluster, node, member).length,
        files: () => filesOn(cluster, node, member),
      }));
  }
  return [];
}

function filesOn(cluster: CheckedCluster, node: Node, member: Member | undefined): readonly GeneratedFile[] {
  const paths = new Set(pathsOn(cluster, node, member));
  return generateNode(cluster, node)
    .files.filter(({ path }) => paths.has(path))
    .map(shown);
}

/** Cached, because each keystroke that leaves an error asks for the paths of the same valid version again. */
function pathsOn(cluster: CheckedCluster, node: Node, member: Member | undefined): readonly string[] {
  const cache = draftsByNode(cluster);
  const drafts = cache.get(node) ?? collectDrafts(servicesOn(cluster, node));
  cache.set(node, drafts);
  return drafts.filter((draft) => member === undefined || draft.member === member).map(({ path }) => path);
}

const draftsByNode = memoize((_: CheckedCluster) => new Map<Node, readonly Draft[]>());

function shown({ path, kind, mode, owner, content }: TreeFile): GeneratedFile {
  return {
    path,
    kind,
    mode: `0${mode.toString(8)}`,
    owner,
    content: content instanceof Secret ? `${hidden}\n` : maskPasswordsInFile(content, path),
  };
}

/** The content of a file, or a list of files if the path is empty. */
export function documentOf(file: NodeFile, session: Session): string {
  const nodes = filesOfNodes(file, session);
  const [first] = nodes;
  const title = file.role === "" ? `Node ${file.node}` : `Role ${file.role}`;
  if (first === undefined)
    return `${title} does not exist, or the cluster has errors. Run \`mesosc check\` for details.\n`;
  // The note comes last, so that the other lines keep their numbers.
  const note = first.isOutdated
    ? "\n(The cluster file has errors. This is the output of its last valid version.)\n"
    : "";
  if (file.path === "")
    return (
      linesOf(nodes)
        .map(({ text }) => `${text}\n`)
        .join("") + note
    );
  const found = first.files().find(({ path }) => path === file.path);
  return (found?.content ?? `${file.node} has no file ${file.path}.\n`) + note;
}

interface ListLine {
  readonly text: string;
  /** The file that the line names, and a node that has it. */
  readonly file?: Pick<NodeFile, "node" | "path">;
}

/** Nodes with the same files share a list. */
function linesOf(nodes: ReturnType<typeof filesOfNodes>): readonly ListLine[] {
  const groups = [...groupBy(nodes, ({ files }) => files().map(lineOf).join("\n")).values()];
  return groups.flatMap((group, index): readonly ListLine[] => {
    const names = group.map(({ node }) => node);
    const lines = group
      .slice(0, 1)
      .flatMap(({ node, files }) => files().map((file) => ({ text: lineOf(file), file: { node, path: file.path } })));
    if (nodes.length === 1) return lines;
    return [...(index === 0 ? [] : [{ text: "" }]), { text: `${names.join(", ")}:` }, ...lines];
  });
}

function lineOf({ path, kind, mode, owner, content }: GeneratedFile): string {
  return kind === "link" ? `link ${path} -> ${content}` : `${mode} ${owner} ${path}`;
}

/** The files in a list of files, with the ranges that name them. Empty for other documents. */
export function listedFiles(uri: string, session: Session): readonly { readonly range: Range; readonly uri: string }[] {
  const list = parseVirtualUri(uri);
  if (list?.kind !== "node" || list.path !== "") return [];
  return linesOf(filesOfNodes(list, session)).flatMap(({ text, file }, line) => {
    if (file === undefined) return [];
    const start = text.indexOf(file.path);
    const range = { start: { line, character: start }, end: { line, character: start + file.path.length } };
    return [{ range, uri: nodeFileUri({ program: list.program, role: "", ...file }) }];
  });
}
