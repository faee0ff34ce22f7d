// Separates mesosc's own code in an output directory, which is the libraries and the playbook, from the cluster's files.
// That code changes with mesosc's version, so `compile --check` tolerates the code of another version.
import { isObject, itemsOf } from "../../support/json.ts";
import { isSourced } from "../generate/library.ts";
import { entryOf } from "./manifest.ts";

/** A node's manifest entry without the digests that include mesosc's own code. It keeps the format of the output. */
export function withoutOwnCode(node: string, entry: string): string {
  const { tar, more, files, programs, bundles, ...rest } = entryOf(node, entry) ?? {};
  return JSON.stringify({
    ...rest,
    isArchive: tar !== undefined,
    hasPlaybook: more !== undefined,
    files: itemsOf(files).filter((file) => !isObject(file) || !isSourced({ path: String(file["path"]) })),
    records: [...itemsOf(programs), ...itemsOf(bundles)].map((each) =>
      isObject(each) ? { ...each, files: undefined } : each,
    ),
  });
}
