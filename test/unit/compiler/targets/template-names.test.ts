// Finds the names that a template uses.
import { expect, it } from "vitest";
import { templateNames } from "../../../../src/compiler/targets/compile-template.ts";

it.each([
  ["{{a}} {{b.c}}", ["a", "b.c"]],
  ["{{#if a}}{{b}}{{else}}{{c}}{{/if}}", ["a", "b", "c"]],
  ["{{#if a}}{{else if b}}{{c}}{{/if}}", ["a", "b", "c"]],
  ["{{#each a}}{{this}}{{/each}}", ["a", "a[]"]],
  [
    "{{#each a}}{{b}}{{#each c}}{{d}}{{../e}}{{../../f}}{{/each}}{{/each}}",
    ["a", "a[].b", "a[].c", "a[].c[].d", "a[].e", "f"],
  ],
  ["{{! a }}b", []],
])("%s", (text, names) => {
  expect(templateNames({ name: "a.hbs", text })).toEqual(names);
});
