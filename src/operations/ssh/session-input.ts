// Encodes the input of a session's commands as shell code that prints it, so that a connection carries shared code only once.
import { isUtf8 } from "node:buffer";
import { gzipSync } from "node:zlib";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import { memoize } from "../../support/memoize.ts";

/** A script that many commands contain. The session's shell keeps it in a variable. */
export interface SharedCode {
  readonly code: string;
}

export type InputPart = Buffer | SharedCode;

/** Follows the input. Without it, the input was cut off. */
export const endOfInput = "# end of input";

let variableCount = 0;

/** gzip accepts concatenated files, so the code is compressed once for all hosts. The shorter blocks of `memLevel` save 1 %. */
const definitionOf = memoize(({ code }: SharedCode) => {
  const variable = `code_${++variableCount}`;
  const plain = Buffer.from(`${variable}=${quoteShell(code)}\n`);
  return { variable, plain, compressed: gzipSync(plain, { level: 9, memLevel: 6 }) };
});

/** The encoder of one connection. */
export class InputEncoder {
  readonly #hasGzip: boolean;
  readonly #defined = new Set<SharedCode>();

  constructor(hasGzip: boolean) {
    this.#hasGzip = hasGzip;
  }

  /** Shell code that defines the function `print_input`. The shell must receive every result, in order. */
  encode(parts: readonly InputPart[]): Buffer {
    const definitions: Buffer[] = [];
    for (const part of parts) {
      if (Buffer.isBuffer(part) || this.#defined.has(part)) continue;
      this.#defined.add(part);
      const { compressed, plain } = definitionOf(part);
      definitions.push(this.#hasGzip ? compressed : plain);
    }
    const inputFunction = Buffer.from(`print_input() {\n:\n${parts.map(printCommand).join("\n")}\n}\n${endOfInput}`);
    return Buffer.concat([...definitions, this.#hasGzip ? gzipSync(inputFunction) : inputFunction]);
  }
}

/** A shell can't hold a null byte, and bash uses some other control characters internally. */
function printCommand(part: InputPart): string {
  if (!Buffer.isBuffer(part)) return `printf %s "$${definitionOf(part).variable}"`;
  if (isUtf8(part) && !/[^\P{Cc}\t\n]/u.test(part.toString())) return `printf %s ${quoteShell(part.toString())}`;
  return `printf %s ${part.toString("base64")} | base64 -d`;
}
