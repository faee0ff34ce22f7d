// Masters in different regions.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

test("the smaller group is reported, once", () => {
  const text = `cluster c
node m[1..5] at 10.0.0.[1..5]
ensemble main on m[1..3]
masters on m[1..5] {
  domain = { fault_domain: { region: { name: north }, zone: { name: n1 } } }
  on m[4..5] { domain = { fault_domain: { region: { name: south }, zone: { name: s1 } } } }
}
`;
  expect(messages("masters-regions", text)).toEqual([
    "m4 and m5 are in region south, but the other masters are in north",
  ]);
});
