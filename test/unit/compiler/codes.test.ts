// The compiler's list of codes, which is generated from the source text of the other parts' declarations.
import { expect, test } from "vitest";
import { knownCodes } from "../../../src/compiler/codes.generated.ts";
import type { KnownCode } from "../../../src/compiler/diagnostics/code.ts";
import { codes } from "../../../src/surfaces/explain/codes.generated.ts";

test("the compiler lists every code as it is declared", () => {
  const summarize = ({ code, layer, severity, allowable, isExact }: KnownCode) => [
    code,
    layer,
    severity,
    allowable,
    isExact,
  ];
  expect([...knownCodes.values()].map(summarize)).toEqual([...codes.values()].map(summarize));
});
