// The search for passwords reuses its results for unchanged files.
import { expect, test } from "vitest";
import { findSourcePasswords } from "../../../../src/compiler/diagnostics/source-passwords.ts";
import { spanText, type Source } from "../../../../src/compiler/text/source.ts";

const sourceOf = (name: string, text: string): Source => ({ uri: name, name, text });

test("a variable in an unchanged file is a password while another file uses it as one", () => {
  const variables = sourceOf("variables.mesos", 'let a = "hunter2"');
  const foundWith = (text: string): readonly string[] =>
    findSourcePasswords([variables, sourceOf("cluster.mesos", text)]).map(spanText);
  expect(foundWith("masters on m* { cluster = $a }")).toEqual([]);
  expect(foundWith("ensemble main on m* { users { kafka = $a } }")).toEqual(["hunter2"]);
  expect(foundWith("masters on m* { cluster = $a }")).toEqual([]);
});
