// The worker for cluster files, with the compiler and the language server.
import { comparisonWith, compile } from "./compile.ts";
import { servePage } from "./language-server.ts";

servePage({ compile }, { comparisonWith });
