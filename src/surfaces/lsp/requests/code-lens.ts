// `textDocument/codeLens`: shows how many files each declaration produces; `codeLens/resolve` counts them.
import { CodeLensRequest, CodeLensResolveRequest, type CodeLens, type Command } from "vscode-languageserver";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { titleOf } from "../../../compiler/link/amend/heads.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import { summarizeChanges } from "../../../operations/plan/output/print-plan.ts";
import { isRole, type DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { spanText } from "../../../compiler/text/source.ts";
import { keywordAt, roleOf } from "../block-context.ts";
import { commandNames, readNodeFile, type NodeFile } from "../commands.ts";
import { filesOfNodes, listedNodes } from "../node-files.ts";
import { isCompiled } from "../outputs.ts";
import { planOf } from "../plan.ts";
import { declareRequest } from "../request.ts";
import type { AnalyzedFile, Session } from "../session.ts";

export const codeLens = declareRequest(
  CodeLensRequest.type,
  // A lens is useless if the editor can't open the files.
  ({ opens }) => (opens === "nothing" ? {} : { codeLensProvider: { resolveProvider: true } }),
  ({ textDocument: { uri } }, session): CodeLens[] => {
    const found = session.analyzedFile(uri);
    if (found === undefined) return [];
    return found.file.declarations.flatMap((declaration) => {
      const keyword = keywordAt(declaration);
      const data = lensOf(declaration, found);
      return keyword === undefined || data === undefined ? [] : [{ range: session.range(keyword), data }];
    });
  },
);

export const codeLensResolve = declareRequest(
  CodeLensResolveRequest.type,
  {},
  async (lens, session): Promise<CodeLens> => {
    const data: unknown = lens.data;
    const list = readNodeFile(data);
    const command = typeof data === "string" ? await planLens(data, session) : list && lensCommand(list, session);
    return command === undefined ? lens : { ...lens, command };
  },
);

/** Counting takes a millisecond or two for each node, after every edit. */
const maxCounted = 50;

/**
 * The files that a declaration's lens lists or, for `cluster`, the URI of the main file to plan. Undefined for other
 * declarations, and for those without nodes.
 */
function lensOf(
  declaration: DeclarationSyntax,
  { analysis, clusterFile }: AnalyzedFile,
): NodeFile | string | undefined {
  if (declaration.modifier?.text === "drop") return undefined;
  const { uri } = clusterFile.main.source;
  if (declaration.kind === "cluster") return isCompiled(clusterFile.output, clusterFile.disk) ? uri : undefined;
  const list = { program: uri, node: "", path: "", role: "" };
  if (declaration.kind === "node") {
    return declaration.pattern === undefined ? undefined : { ...list, node: spanText(declaration.pattern.span) };
  }
  if (!isRole(declaration)) return undefined;
  const role = roleOf(analysis, declaration);
  if (role !== undefined && role.members.length > 0) return { ...list, role: roleTitle(role) };
  // An error can keep a role, or its nodes, out of the model.
  const title = titleOf(declaration);
  const before = clusterFile.lastValid?.cluster?.roles.find((each) => titleOf(each.syntax) === title);
  return before === undefined || before.members.length === 0 ? undefined : { ...list, role: roleTitle(before) };
}

/** `13 files on master1`, `3 nodes, 11 files each` or `3 nodes, 11 to 13 files each`. The command opens a list. */
function lensCommand(list: NodeFile, session: Session): Command {
  const nodes = filesOfNodes(list, session);
  const [first] = nodes;
  const command = { command: commandNames.showFile, arguments: [list] };
  if (first === undefined) {
    // The declaration has not been part of a valid cluster yet, so only its nodes are known.
    const cluster = session.analyzedFile(list.program)?.analysis.cluster;
    return { title: pluralize(cluster === undefined ? 0 : listedNodes(list, cluster).length, "node"), ...command };
  }
  const count = pluralize(nodes.length, "node");
  const note = first.isOutdated ? " (last valid version)" : "";
  if (nodes.length > maxCounted) return { title: count + note, ...command };
  const counts = nodes.map((each) => each.count());
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const files = `${least === most ? "" : `${least} to `}${pluralize(most, "file")}`;
  const title = nodes.length === 1 ? `${files} on ${first.node}` : `${count}, ${files} each`;
  return { title: title + note, ...command };
}

/** `2 nodes to add, 3 restarts since the last compile`; for a large or invalid cluster, only a command that shows the plan. */
async function planLens(uri: string, session: Session): Promise<Command | undefined> {
  const found = session.analyzedFile(uri)?.clusterFile;
  if (found === undefined) return undefined;
  const { valid } = found.analysis;
  const plan = valid === undefined || valid.nodes.length > maxCounted ? undefined : await planOf(found, session);
  let title = "Show plan";
  if (plan !== undefined)
    title =
      "code" in plan ? `error[${plan.code}]: ${plan.message}` : `${summarizeChanges(plan)} since the last compile`;
  return { title, command: commandNames.showPlan, arguments: [uri] };
}
