// The list of all checks.
//
// Each check is one file in a subdirectory, named after its code. For `ensemble main on z[1..2]`, with an unused node z3:
//
//     drop-roles-with-errors.ts    keeps the roles that linked without errors
//     zookeeper/ensemble-even.ts   reads that cluster, and yields a finding: a message, a place and its help
//     resize.ts                    supplies the help and the fix: "add z3 to tolerate 1 failure: write `on z[1..3]`"
//     check.ts                     turns the finding into a diagnostic, with the check's code and severity
//     apply-allows.ts              suppresses it if the line has `# mesosc: allow ensemble-even REASON`
//
// The checks in changes/ compare the cluster with its earlier state. A check can run on existing files too, such as a zoo.cfg,
// which are imported as a cluster file in memory. `existingFilesAt` tells the two cases apart.
import type { Check } from "./check.ts";
import * as byName from "./list.generated.ts";

export const checks: readonly Check[] = Object.values(byName);

/** `judgeChange` runs these, and `analyze` runs the others. */
export const checksOfChanges = checks.filter(({ comparesCompiles }) => comparesCompiles === true);

export const checksOfOneState = checks.filter(({ comparesCompiles }) => comparesCompiles !== true);
