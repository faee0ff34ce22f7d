// Separates mesosc's own code in an output directory, which is the libraries and the playbook, from the cluster's files.
// That code changes with mesosc's version, so `compile --check` tolerates the code of another version.
import { isObject, itemsOf } from "../../support/json.ts";
import { isSourced } from "../generate/library.ts";
import { entryOf } from "./manifest.ts";

/**
 * A node's line in the manifest, without the digests that include mesosc's own code, for comparing it with another such line:
 *
 *     in    "z1":{"files":[{"path":"/etc/mesosc/lib/start-guard.sh",…}],"programs":[{"name":"zookeeper","files":"7d17…"}]}
 *     out   {"isArchive":false,"hasPlaybook":false,"files":[],"records":[{"name":"zookeeper"}]}
 */
export function withoutOwnCode(node: string, entry: string): string {
  const { tar, more, files, programs, bundles, ...rest } = entryOf(node, entry) ?? {};
  return JSON.stringify({
    ...rest,
    // The archive (`tar`) and the playbook's files for the node (`more`) contain that code, so only their presence is compared.
    isArchive: tar !== undefined,
    hasPlaybook: more !== undefined,
    // `isSourced` selects the shell libraries in /etc/mesosc/lib.
    files: itemsOf(files).filter((file) => !isObject(file) || !isSourced({ path: String(file["path"]) })),
    // The configurations of the services and of the node-level files. Their digest, `files`, covers the libraries too. Other
    // versions may not record `ensembles`.
    records: [...itemsOf(programs), ...itemsOf(bundles)].map((each) =>
      isObject(each) ? { ...each, files: undefined, ensembles: undefined } : each,
    ),
  });
}
