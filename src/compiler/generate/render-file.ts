// Renders a draft into a file, and reuses the file of an earlier node where it can.
import { isSameList } from "../../support/group-by.ts";
import { Secret } from "../../support/secret.ts";
import type { Draft } from "./daemon-files.ts";
import { summarizeOrigin } from "./describe-origin.ts";
import { isSourced } from "./library.ts";
import { Quoter } from "./quoter.ts";
import type { TreeFile } from "./tree.ts";

/** The file that was last rendered for each path. */
export type LatestFiles = Map<string, { readonly draft: Draft; readonly file: TreeFile }>;

export function renderOrReuse(draft: Draft, latestFiles: LatestFiles): TreeFile {
  const latest = latestFiles.get(draft.path);
  if (latest !== undefined && hasSameInputs(latest.draft, draft)) return latest.file;
  const rendered = renderFile(draft);
  // Reusing the object lets all nodes share what is cached for the file, such as its digest.
  const file = latest !== undefined && isSameFile(latest.file, rendered) ? latest.file : rendered;
  latestFiles.set(draft.path, { draft, file });
  return file;
}

function renderFile(draft: Draft): TreeFile {
  const { path, kind, mode, owner, group, services, bundle, reader } = draft;
  const quoter = new Quoter(reader, "unmarked");
  // The quoter collects origins and detects secrets while the content is written, so read it only afterward.
  const content = draft.write(quoter);
  const origins = [...new Set(quoter.origins.map(summarizeOrigin))];
  const file = { kind, path, mode, owner, group, content, services, origins, ...(bundle !== undefined && { bundle }) };
  if (isSourced(draft)) return { ...file, isLibrary: true };
  if (quoter.hasSecret) return protectSecret(file, content, draft);
  return draft.isLibrary === true ? { ...file, isLibrary: true } : file;
}

/** Makes the file private, and adds the versions without secrets that digests and snapshots use. */
function protectSecret(file: TreeFile, content: string, draft: Draft): TreeFile {
  const { secretOwner, reader } = draft;
  const ownership = secretOwner === undefined ? {} : { owner: secretOwner, group: secretOwner };
  const redacted = draft.write(new Quoter(reader, "redacted"));
  const writeMasked = (): string => draft.write(new Quoter(reader, "masked"));
  // 0644 becomes 0600, and 0755 becomes 0700.
  return { ...file, ...ownership, mode: file.mode & 0o700, content: new Secret(content, writeMasked), redacted };
}

/** Whether two drafts of one path are certain to result in the same file, without rendering them. */
function hasSameInputs(left: Draft, right: Draft): boolean {
  if (left === right) return true;
  return (
    left.setting !== undefined &&
    left.setting === right.setting &&
    left.owner === right.owner &&
    left.secretOwner === right.secretOwner &&
    isSameList(left.services, right.services)
  );
}

/** False for files with secrets, because each has its own `Secret` object. */
function isSameFile(left: TreeFile, right: TreeFile): boolean {
  return (
    left.content === right.content &&
    left.kind === right.kind &&
    left.mode === right.mode &&
    left.owner === right.owner &&
    left.group === right.group &&
    left.bundle === right.bundle &&
    isSameList(left.services, right.services) &&
    isSameList(left.origins, right.origins)
  );
}
