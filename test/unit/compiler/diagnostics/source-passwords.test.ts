// The shortcuts in the search for passwords: it reuses its results for unchanged files, and compares few names for typos.
import { expect, test } from "vitest";
import { findSourcePasswords, isPasswordKey } from "../../../../src/compiler/diagnostics/source-passwords.ts";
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

test.each(["password", "passphrase", "credentials", "superdigest", "secret"])(
  "a key that ends with %s is recognized with a typo at any position",
  (word) => {
    const typos = [...word].flatMap((letter, index) => {
      const [before, after] = [word.slice(0, index), word.slice(index + 1)];
      return ["", "x", `x${letter}`]
        .map((typed) => before + typed + after)
        .concat(before + after.slice(0, 1) + letter + after.slice(1));
    });
    expect(typos.filter((typo) => !isPasswordKey(`ssl.key${typo}`))).toEqual([]);
  },
);

test.each([
  ["mesos_user = nobody", []],
  ["environment { DB_USER = app }", []],
  ['peer_user = "hunter2"', ["hunter2"]],
  ['client_user { kafka = "hunter2" }', ["hunter2"]],
])("the name of a user isn't a password, unlike a mistyped table of users: %s", (text, found) => {
  expect(findSourcePasswords([sourceOf("cluster.mesos", text)]).map(spanText)).toEqual(found);
});
