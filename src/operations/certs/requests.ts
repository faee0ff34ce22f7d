// Writes signing requests for a company's CA.
import { outputProblem } from "../../compiler/emit/problem.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { keyMissing } from "./codes.ts";
import { assessEntry, chainPem, forEachEntry, readKey, type Entry, type Inventory } from "./inventory.ts";
import type { IssueOptions } from "./issue.ts";
import { companionsOf } from "./layout.ts";
import { createKey, createRequest, keyPem, subjectOf, type Subject } from "./x509.ts";

/** A request keeps its key until a certificate for it is accepted. The current certificates aren't touched. */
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
    const request = directory.read(companionsOf(entry.required.file).request);
    if (request !== undefined) return subjectOf("request", request.toString());
    return entry.chain.length === 0 || isFromOwnCa(entry) ? undefined : subjectOf("certificate", chainPem(entry.chain));
  };
  const model = entries.find(previousSubject);
  const defaultSubject = (model && previousSubject(model)) ?? [];

  const lost: string[] = [];
  const due = entries.filter((entry) => {
    const { request, requestKey } = companionsOf(entry.required.file);
    if (options.newCa || options.renew.has(entry.required) || directory.has(requestKey)) return true;
    if (directory.has(request)) lost.push(requestKey);
    else if (entry.key === undefined && entry.chain.length > 0) lost.push(entry.required.file);
    else return isFromOwnCa(entry) || assessEntry(entry, inventory).state !== "valid";
    return false;
  });
  if (lost.length > 0) problems.push(outputProblem(keyMissing, { paths: lost.map((file) => directory.shown(file)) }));

  await forEachEntry(due, options.progress, async (entry) => {
    const { request, requestKey } = companionsOf(entry.required.file);
    const key = readKey(directory, requestKey) ?? (await createKey());
    const text = await createRequest(entry.required, key, subject ?? previousSubject(entry) ?? defaultSubject);
    if (directory.read(request)?.toString() !== text) entry.action ??= "requested";
    directory.write(requestKey, keyPem(key));
    directory.write(request, text);
  });
}
