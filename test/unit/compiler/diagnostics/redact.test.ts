// Secrets in the source lines of diagnostics.
import { expect, test } from "vitest";
import { printText } from "../../../../src/compiler/diagnostics/formats/text.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";

test("secrets are masked in all lines", () => {
  const text = `cluster c
node m[1..2] at 10.0.0.[1..2]
ensemble main on m1
masters on m[1..2] { credentials = [{ principal: "p", secret: "hunter2" }] }
`;
  const printed = printText(diagnosticsOf(text));
  expect(printed).toContain("masters-even");
  expect(printed).toContain('secret: "*******" }] }');
  expect(printed).not.toContain("hunter2");
});
