// Cluster files formatted by `mesosc fmt`, to compare with the indentation of editors.
import { withEveryLine } from "../../helpers/every-line.ts";
import {
  clusterFiles,
  goodExamples,
  languageSources,
  starterFiles,
  type LabeledSources,
} from "../../helpers/cluster-files.ts";

/** Multi-line declarations, which the repository's own cluster files don't have. */
const longHeaders = `group all = n1, n2,
    n3,
    n4 except n5
agents on n1,  # why
    # and
    n2 except n3 {
  a = 1
  on n1,
      n2 {
    b = [
      {
        c: "[{(",
      },
    ]
  }
}
masters
    on n1

masters on
    n1 {
  # [
  a = 1
}
`;

/** Excludes files with multi-line strings or comments, which keep their columns. */
const sources: LabeledSources = [
  ...[...clusterFiles, ...languageSources, ...goodExamples, ...starterFiles].filter(
    ([, text]) => !text.includes('"""') && !/\/\*[^*]*\n/.test(text),
  ),
  ["long headers", longHeaders],
];

/**
 * The context that determines each line's indentation: the line and its predecessor, without names, values and
 * alignment.
 */
function shapesOf(text: string): readonly string[] {
  const keywords = /^(?:include|let|cluster|group|node|ensemble|masters|agents|framework|client|on|at|as|except)$/;
  const lines = text.split("\n").map((line) =>
    line
      .replaceAll(/[\w.-]+/g, (word) => (keywords.test(word) ? word : "x"))
      .replaceAll(/(?<=\S) +/g, " ")
      .replaceAll(/x(?: x)+/g, "x"),
  );
  return lines.map((line, index) => `${lines[index - 1] ?? ""}\n${line}`);
}

export const formattedClusterFiles: LabeledSources = withEveryLine(sources, ([, text]) => shapesOf(text));

/** Removes all indentation. */
export function unindent(text: string): string {
  return text.replace(/^[ \t]+/gm, "");
}
