// Ensembles whose server IDs begin at 0.
import { expect, test } from "vitest";
import { specificAnalysisOf } from "../../../../helpers/analyze.ts";

test("server ID 0 is only a warning", () => {
  const { diagnostics, checked } = specificAnalysisOf(`cluster c { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk[1..3] { ids = { zk1: 0, zk2: 1, zk3: 2 } }
masters on zk[1..3]
`);
  expect(diagnostics.map(({ code }) => [code.code, code.severity])).toEqual([["myid-zero", "warning"]]);
  expect(checked).toBeDefined();
});
