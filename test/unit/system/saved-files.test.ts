// Values and files as users save them, including oversized ones.
import { expect, test } from "vitest";
import { describe } from "../../../src/compiler/diagnostics/describe.ts";
import { maxValueSize } from "../../../src/support/limits.ts";
import { mesosc } from "../../helpers/cli.ts";
import { specificDiagnosticsOf } from "../../helpers/analyze.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

function found(setting: string, content = ""): readonly string[] {
  const text = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m* { ${setting} }`;
  return specificDiagnosticsOf(text, { otherFiles: { given: content } }).map((diagnostic) => {
    const { message, help = "" } = describe(diagnostic);
    return `${message}: ${help}`;
  });
}

test.each(['acls = "/* open */ {}"', 'acls = "// open\\n{}"', 'acls = file("given")', 'acls = "{ // open\\n}"'])(
  "JSON with a comment is not treated as a path: %s",
  (setting) => {
    expect(found(setting, "// open\n{}\n")).toEqual([expect.stringContaining("JSON does not allow comments")]);
  },
);

test("a path can start with two slashes", () => {
  expect(found('acls = "//etc/acls.json"')).toEqual([]);
});

test.each(['secret("file:given")', 'file("given")'])("%s is rejected if it exceeds the maximum value size", (call) => {
  expect(found(`credentials = ${call}`, "ann x\n".repeat(maxValueSize / 5))).toEqual([
    expect.stringContaining("at most 4,000,000 characters"),
  ]);
});

test.each([
  [`${"*a".repeat(20)}b`, "more than 8 stars and groups"],
  ["{1..99999999}.mesos", "more than 1,000 alternatives"],
])("an include of %s is rejected immediately", async (glob, reason) => {
  const folder = temporaryFolder({ [`${"a".repeat(60)}.mesos`]: "", "c.mesos": `cluster c\ninclude "${glob}"\n` });
  expect((await mesosc(["check", "c.mesos"], { folder })).results).toContain(reason);
});
