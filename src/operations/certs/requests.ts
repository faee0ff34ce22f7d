// Writes signing requests for a company's CA.
//
// For nodes/zk1.pem, this writes the request requests/nodes/zk1.csr, and its key nodes/zk1.pending.key.
import { outputProblem } from "../../compiler/emit/problem.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { keyMissing } from "./codes.ts";
import { assessEntry, chainPem, forEachEntry, readKey, type Entry, type Inventory } from "./inventory.ts";
import type { IssueOptions } from "./issue.ts";
import { relatedFilesOf } from "./layout.ts";
import { createKey, createRequest, keyPem, subjectOf, type Subject } from "./x509.ts";

/** A request keeps its key until `mesosc certs --accept` installs a certificate for it. Current certificates aren't touched. */
export async function writeRequests(
  inventory: Inventory,
  options: IssueOptions,
  subject: Subject | undefined,
): Promise<void> {
  const { directory, entries, problems } = inventory;
  const caKey = readKey(directory, certificateFiles.caKey);
  const ownCa = caKey && inventory.trusted.find((each) => each.checkPrivateKey(caKey));
  const isFromOwnCa = ({ chain }: Entry): boolean => ownCa !== undefined && chain[0]?.checkIssued(ownCa) === true;
  const previousSubject = (entry: Entry): Subject | undefined => {
    const request = directory.read(relatedFilesOf(entry.required.file).request);
    if (request !== undefined) return subjectOf("request", request.toString());
    return entry.chain.length === 0 || isFromOwnCa(entry) ? undefined : subjectOf("certificate", chainPem(entry.chain));
  };
  // Without `--subject`, a request repeats the subject of its earlier request or certificate. A new entry copies another entry's.
  const model = entries.find(previousSubject);
  const defaultSubject = (model && previousSubject(model)) ?? [];

  const lost: string[] = [];
  const due: Entry[] = [];
  for (const entry of entries) {
    const { request, requestKey } = relatedFilesOf(entry.required.file);
    if (options.newCa || options.renew.has(entry.required) || directory.has(requestKey)) {
      // A change of the CA needs new certificates for all. A pending request is written again, in case its names have changed.
      due.push(entry);
    } else if (directory.has(request)) {
      lost.push(requestKey);
    } else if (entry.key === undefined && entry.chain.length > 0) {
      // Only the public .crt file is here. The .pem file would have the key.
      lost.push(entry.required.file);
    } else if (isFromOwnCa(entry) || assessEntry(entry, inventory).state !== "valid") {
      // After a switch to the company's CA, even a valid certificate from mesosc's own CA has to be replaced.
      due.push(entry);
    }
  }
  if (lost.length > 0)
    problems.push(outputProblem(keyMissing, { paths: lost.map((file) => directory.displayPath(file)) }));

  await forEachEntry(due, options.progress, async (entry) => {
    const { request, requestKey } = relatedFilesOf(entry.required.file);
    const key = readKey(directory, requestKey) ?? (await createKey());
    const text = await createRequest(entry.required, key, subject ?? previousSubject(entry) ?? defaultSubject);
    if (directory.read(request)?.toString() !== text) entry.action ??= "requested";
    directory.write(requestKey, keyPem(key));
    directory.write(request, text);
  });
}
