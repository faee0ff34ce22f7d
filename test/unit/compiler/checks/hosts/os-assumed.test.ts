// The error for nodes without `os`.
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { testMessages } from "../../../../helpers/findings.ts";

const servers = (block: string): string => `node z[1..3] at 10.0.0.[1..3] ${block}\nensemble main on z*\n`;

testMessages(
  "os-assumed",
  {
    "no `os`": [`cluster c\n${servers("")}`, "`os` isn't set"],
    "`os` in the cluster block": [`cluster c { os = debian12 }\n${servers("")}`],
    "`os` in every node block": [`cluster c\n${servers("{ os = debian13 }")}`],
    "`os` in some node blocks": [
      `cluster c\nnode z[4..5] at 10.0.0.[4..5]\n${servers("{ os = debian12 }")}`,
      "`os` isn't set for z4 and z5",
    ],
    "a node without a role": [`cluster c\nnode spare at 10.0.0.9\n${servers("{ os = debian12 }")}`],
  },
  { unstated: ["os-assumed"] },
);

test("`explain os` names no default", async () => {
  const { results } = await mesosc(["explain", "os"]);
  expect(results).toContain("Required.");
});
