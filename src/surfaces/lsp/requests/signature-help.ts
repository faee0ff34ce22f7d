// `textDocument/signatureHelp`: shows the forms of `secret(…)`, `file(…)` and `json(…)` inside their parentheses.
import { SignatureHelpRequest, type SignatureHelp } from "vscode-languageserver";
import { analyzeCursor } from "../cursor.ts";
import { declareRequest } from "../request.ts";
import { wordDoc } from "../../explain/language-docs.ts";

export const signatureHelp = declareRequest(
  SignatureHelpRequest.type,
  { signatureHelpProvider: { triggerCharacters: ["("] } },
  ({ textDocument, position }, session): SignatureHelp | null => {
    const [found] = session.filePositions(textDocument.uri, position);
    if (found === undefined) return null;
    const { callee = "", string } = analyzeCursor(found);
    const doc = wordDoc(callee);
    if (doc?.kind !== "function") return null;
    const forms = callee === "secret" ? [doc.form, 'secret("file:PATH")'] : [doc.form];
    const isFile = callee === "secret" && string !== undefined && (string.text + string.rest).startsWith("file:");
    const signatures = forms.map((label) => ({
      label,
      documentation: session.markup(doc.summary, "signature"),
      parameters: [{ label: label.slice(label.indexOf("(") + 1, -1) }],
    }));
    return { signatures, activeSignature: isFile ? 1 : 0, activeParameter: 0 };
  },
);
