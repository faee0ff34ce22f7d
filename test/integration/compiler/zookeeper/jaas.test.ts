// mesosc accepts exactly the JAAS files that Java's own parser accepts.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { jaasError } from "../../../../src/compiler/model/java/jaas-syntax.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { quickJava } from "../../../helpers/java.ts";
import { lacks } from "../../../helpers/needs.ts";

const name = fc.constantFrom("Server", "Client", "QuorumServer", '"Server"', "'Client'", '"Cl\\151ent"', "1.5", "a-b");
const flag = fc.constantFrom("required", "REQUISITE", "Sufficient", '"optional"');
const value = fc.constantFrom("true", '"pw"', '""', '"a\\"b\\\\"', '"a;{}//b"', "a1.b-c", "*", "é€", "_x");
const option = value.map((each) => ["user_k", "=", each]);
const module = fc.tuple(flag, fc.array(option, { maxLength: 2 })).map(([control, options]) => {
  return ["a.B", control, ...options.flat(), ";"];
});
const section = fc.tuple(name, fc.array(module, { maxLength: 2 })).map(([title, modules]) => {
  return [title, "{", ...modules.flat(), "}", ";"];
});
const gap = fc.constantFrom(" ", " ", "\n", "\r\n", "\t", " /* c\n*/ ", " // c\n");

/** `${` is left out, because the result would depend on the JVM's system properties. */
const mistake = fc.constantFrom(
  ...`"'\\/*{};=,#@:!-.0a \n\r\f\0\x7f\x85\xa0\u2028\uFEFF😀`,
  ...["", "'pw'", "123456", "-1", "1a", "/etc/k", "a/b@C", "/*", "*/", "//", "/*/", '"a\nb"', "\\\n", "required"],
);
/** Inserts a mistake, or replaces a token or a character with it. */
const edit = fc.record({ at: fc.nat(), removes: fc.nat(1), inToken: fc.boolean(), text: mistake });

const file = fc
  .tuple(fc.array(section, { minLength: 1, maxLength: 3 }), gap, fc.array(edit, { maxLength: 2 }))
  .map(([sections, space, edits]) => {
    let parts = sections.flat().flatMap((token) => [token, space]);
    for (const { at, removes, inToken, text } of edits) {
      if (inToken) parts = Array.from(parts.join(""));
      parts.splice(at % (parts.length + 1), removes, text);
    }
    return parts.join("");
  });

test.skipIf(lacks("java"))("generated files get the same verdict as from Java", async () => {
  const files = await fc.sample(file, runs(40_000));
  const folder = temporaryFolder({ inputs: files.map((each) => `${Buffer.from(each).toString("base64")}\n`).join("") });
  const reader = fileURLToPath(new URL("ReadJaas.java", import.meta.url));
  const output = execFileSync("java", [...quickJava.split(" "), reader, `${folder}/inputs`], { encoding: "utf8" });
  const verdicts = output.trimEnd().split("\n");

  expect(verdicts).toHaveLength(files.length);
  for (const verdict of ["accepted", "rejected"])
    expect(verdicts.filter((each) => each === verdict).length).toBeGreaterThan(files.length / 4);
  const different = files.filter((each, index) => (jaasError(each) === undefined) !== (verdicts[index] === "accepted"));
  expect(different.slice(0, 5).map((each) => JSON.stringify(each))).toEqual([]);
});
