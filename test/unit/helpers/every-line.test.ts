// The chosen inputs cover every line.
import { expect, test } from "vitest";
import { withEveryLine } from "../../helpers/every-line.ts";
import { isFull } from "../../helpers/fuzz.ts";

test("items whose lines all occur in other items are omitted", () => {
  const items = ["a", "ab", "abc", "cd", "d", "e"];
  expect(withEveryLine(items, (item) => [...item])).toEqual(isFull ? items : ["abc", "cd", "e"]);
});
