// Ensembles with dynamic reconfiguration.
import { expect, test } from "vitest";
import { afterFix, testMarks } from "../../../../helpers/findings.ts";

const ensemble = (settings: string) =>
  `cluster c\nnode zk[1..3] at 10.0.0.[1..3]\nensemble main on zk[1..3] { ${settings} }\n`;

testMarks("reconfig-enabled", {
  "false is accepted": ensemble("reconfigEnabled = false"),
});

test("the fix removes it", () => {
  expect(afterFix("reconfig-enabled", ensemble("reconfigEnabled = true"))).toBe(ensemble("").replace("{  }", "{ }"));
});
