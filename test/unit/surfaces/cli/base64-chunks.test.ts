import { expect, test } from "vitest";
import { base64Chunks } from "../../../../src/surfaces/cli/hosts/base64-chunks.ts";

test("encodes parts of any length like their concatenation", () => {
  const samples = ["", "a", "bc", "def", "ghij", "klmno", "pqrstu"].map((text) => Buffer.from(text));
  for (const parts of samples.flatMap((a) => samples.flatMap((b) => samples.map((c) => [a, b, c]))))
    expect(base64Chunks(parts).join("")).toBe(Buffer.concat(parts).toString("base64"));
});

test("shares the encoding of a part between commands", () => {
  const script = Buffer.alloc(100);
  const encodedAfter = (loader: string) =>
    base64Chunks([Buffer.from(loader), script]).find(({ length }) => length > 100);
  expect(encodedAfter("a")).toBeDefined();
  expect(encodedAfter("a")).toBe(encodedAfter("bcde"));
});
