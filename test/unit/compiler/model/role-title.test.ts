// How messages refer to roles.
import { expect, test } from "vitest";
import { roleWithVerb } from "../../../../src/compiler/model/role-title.ts";

test.each([
  ["masters", "masters", "masters need"],
  ["agents", "agents", "agents need"],
  ["agents", "gpu", "agents gpu need"],
  ["framework", "chronos", "framework chronos needs"],
])("%s %s: %s", (kind, name, text) => {
  expect(roleWithVerb({ kind, name }, "need")).toBe(text);
});

test("a negated verb agrees with the role", () => {
  expect([
    roleWithVerb({ kind: "masters", name: "masters" }, "do not say"),
    roleWithVerb({ kind: "framework", name: "batch" }, "do not say"),
  ]).toEqual(["masters do not say", "framework batch does not say"]);
});
