// `workspace/textDocumentContent`: the text of a virtual document; `workspace/executeCommand` opens one.
import {
  ExecuteCommandRequest,
  TextDocumentContentRequest,
  type TextDocumentContentResult,
} from "vscode-languageserver";
import { codePage } from "../hover/code-card.ts";
import { commandNames, readNodeFile } from "../commands.ts";
import { documentOf } from "../node-files.ts";
import { planText } from "../plan.ts";
import { declareRequest } from "../request.ts";
import type { Session } from "../session.ts";
import { codePageUri, nodeFileUri, parseVirtualUri, planUri } from "../virtual-documents.ts";

export const textDocumentContent = declareRequest(
  TextDocumentContentRequest.type,
  {},
  async ({ uri }, session): Promise<TextDocumentContentResult> => {
    if (["plan", "node"].includes(parseVirtualUri(uri)?.kind ?? "")) session.virtualDocuments.add(uri);
    return { text: await virtualText(uri, session) };
  },
);

/** Empty for a URI that isn't one of ours. */
async function virtualText(uri: string, session: Session): Promise<string> {
  const document = parseVirtualUri(uri);
  if (document === undefined) return "";
  if (document.kind === "plan") return planText(document.program, session);
  return document.kind === "code" ? codePage(document.code) : documentOf(document, session);
}

/** Also returns the text, for editors that can't open virtual documents. */
export const executeCommand = declareRequest(
  ExecuteCommandRequest.type,
  { executeCommandProvider: { commands: Object.values(commandNames) } },
  async ({ command, arguments: given }, session): Promise<string | null> => {
    const uri = documentFor(command, given?.[0]);
    if (uri === undefined) return null;
    const text = await virtualText(uri, session);
    await session.open(uri, text);
    return text;
  },
);

function documentFor(command: string, operand: unknown): string | undefined {
  if (command === commandNames.showFile) {
    const file = readNodeFile(operand);
    return file && nodeFileUri(file);
  }
  if (typeof operand !== "string") return undefined;
  if (command === commandNames.showPlan) return planUri(operand);
  return command === commandNames.explain ? codePageUri(operand) : undefined;
}
