// For compiles of mesosc 0.1 to 0.3 that were killed, and have left a staging directory behind.
// Without this, the next command wouldn't roll them back, and the output directory could stay incomplete or missing.
import { basename, dirname } from "node:path";
import { isObject } from "../../../support/json.ts";
import { STAGING } from "../../emit/output.ts";

/** `.out.mesosc` for `out`. These releases stage next to the output directory, and exchange the whole directory. */
export function locateVersion03Staging(root: string): string {
  return `${dirname(root)}/.${basename(root)}${STAGING}`;
}

/** mesosc 0.1 writes `{ "exchanges": […] }` instead of the list itself. */
export function upgradeJournal(journal: unknown): unknown {
  return isObject(journal) ? journal["exchanges"] : journal;
}
