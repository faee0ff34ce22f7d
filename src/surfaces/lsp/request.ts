// Declares a request handler. Each handler is one file in `requests/`.
import type { ProtocolRequestType, RequestType, ServerCapabilities } from "vscode-languageserver";
import type { Client } from "./client.ts";
import type { Session } from "./session.ts";

export interface EditorRequest {
  readonly method: string;
  capabilities(client: Client): ServerCapabilities;
  answer(params: never, session: Session): unknown;
}

/** Checks the types of parameters and result against the protocol. */
export function declareRequest<Params, Result, Partial, Failure, Options>(
  type: ProtocolRequestType<Params, Result, Partial, Failure, Options> | RequestType<Params, Result, Failure>,
  capabilities: ServerCapabilities | ((client: Client) => ServerCapabilities),
  answer: (params: Params, session: Session) => Result | Promise<Result>,
) {
  return {
    method: type.method,
    capabilities: typeof capabilities === "function" ? capabilities : () => capabilities,
    answer,
  };
}
