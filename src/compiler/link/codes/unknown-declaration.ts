// unknown-declaration: a declaration with an unknown keyword.
import { declareError } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";

export default declareError<{
  readonly keyword: string;
  readonly nearest: string | undefined;
  readonly known: readonly string[];
  /** Where the keyword belongs, if it is that of a section. */
  readonly advice?: string | undefined;
}>({
  code: "unknown-declaration",
  title: "unknown declaration",
  why: `Each declaration starts with a keyword. Silently ignoring an unknown one could drop hosts from the cluster: a misspelled \`agents\` block would produce a cluster with masters and no agents.`,
  bad: `
master on m[1..3]
^^^^^^ did you mean \`masters\`?`,
  good: ["master", "masters"],
  message: ({ keyword }) => `unknown declaration \`${keyword}\``,
  label: ({ nearest }) => didYouMean(nearest, "unknown declaration"),
  help: ({ known, advice }) => advice ?? `available declarations: ${known.join(", ")}`,
});
