// No command can be added without deciding what it may do in somebody else's checkout.
import { expect, test } from "vitest";
import { commands } from "../../../../src/surfaces/cli/commands.generated.ts";
import { commandLines, permissions } from "./permissions.ts";

test("every command has a row in docs/reference/trust.md", () => {
  // The completion scripts call the hidden command `complete-words`, so their row covers it.
  const listed = new Set([...permissions.map(({ command }) => command), "complete-words"]);
  expect([...commands.keys()].filter((name) => !listed.has(name))).toEqual([]);
});

test("every row that contacts no host is run against untrusted checkouts", () => {
  const local = permissions.filter(({ connects }) => connects === "nothing").map(({ command }) => command);
  expect(Object.keys(commandLines).sort()).toEqual(local.sort());
});
