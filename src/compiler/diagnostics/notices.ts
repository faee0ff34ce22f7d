// Ranks notices (diagnostics with the severity `information`) by harm, and selects those that the commands other than `check` show.
import { groupBy } from "../../support/group-by.ts";
import { reword, type Diagnostic, type Rank, type Words } from "./code.ts";
import { sortDiagnostics } from "./sort.ts";
import { formatList } from "./wording.ts";

/** The most harmful first. A diagnostic whose severity mesosc.json raises is a `problem`, whatever its code's rank. */
const ranks = ["problem", "security", "ordinary", "version", "suggestion"] as const;

function rankOf({ code }: Diagnostic): Rank | "problem" | "ordinary" {
  return code.severity === "information" ? (code.rank ?? "ordinary") : "problem";
}

/** Sorts by rank, and then by position. */
function sortByHarm(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return sortDiagnostics(diagnostics).toSorted(
    (left, right) => ranks.indexOf(rankOf(left)) - ranks.indexOf(rankOf(right)),
  );
}

export interface Ranked {
  /** The diagnostics to show in full, the most harmful first. */
  readonly inFull: readonly Diagnostic[];
  /** One diagnostic that stands for all notices about versions, if there are any. */
  readonly versions: Diagnostic | undefined;
}

/** Omits suggestions, which only `check` and editors show. */
export function rankByHarm(diagnostics: readonly Diagnostic[]): Ranked {
  const sorted = sortByHarm(diagnostics);
  return {
    inFull: sorted.filter((each) => rankOf(each) !== "version" && rankOf(each) !== "suggestion"),
    versions: foldVersions(sorted.filter((each) => rankOf(each) === "version" && each.allowed === undefined)),
  };
}

function foldVersions(notices: readonly Diagnostic[]): Diagnostic | undefined {
  const [first] = notices;
  if (first === undefined) return undefined;
  const briefs = notices.flatMap(({ data }) => (data as Words).brief ?? []);
  const versions = Array.from(
    groupBy(briefs, ({ subject }) => subject),
    ([subject, own]) => `${subject} (${own.map(({ remark }) => remark).join(", ")})`,
  );
  return reword(first, { message: `the cluster runs ${formatList(versions)}`, help: "run `mesosc check` for details" });
}
