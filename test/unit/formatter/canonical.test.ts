// The cluster files in this repository are formatted.
import { describe, expect, test } from "vitest";
import { format } from "../../../src/formatter/format.ts";
import {
  clusterFiles,
  goodExamples,
  languageSources,
  starterFiles,
  goldenCaseSources,
} from "../../helpers/cluster-files.ts";

describe.each([
  ["files of clusters", clusterFiles],
  ["golden cases", goldenCaseSources],
  ["the language's description", languageSources],
  ["right examples of codes", goodExamples],
  ["starter files", starterFiles],
])("%s", (_, programs) => {
  test("the list isn't empty", () => {
    expect(programs.length).toBeGreaterThan(0);
  });

  test.each(programs)("%s", (name, text) => {
    const formatted = format({ uri: name, name, text });
    expect("text" in formatted ? formatted.text : formatted.diagnostics).toBe(text);
  });
});
