// Writes an archive for each node.
import { pack, type Header } from "tar-stream";
import type { ClusterTrees, NodeTree } from "../generate/tree.ts";
import { nodeEntry } from "./manifest.ts";
import { Secret } from "../../support/secret.ts";
import { contentOf, parentOf, type ClusterOutput, type Digest } from "./output.ts";
import { settingsEncoder } from "./shared-settings.ts";

/** Archives with a secret have mode 0600. */
export function tarOutput(trees: ClusterTrees): ClusterOutput {
  const encodeBundle = settingsEncoder();
  return {
    trees,
    async format(tree, digest) {
      const content = await packNode(tree, digest);
      const secret = tree.files.some((file) => file.content instanceof Secret);
      const path = `${tree.node}.tar`;
      return {
        entry: nodeEntry(tree, digest, { archive: { content, secret }, encodeBundle }),
        outputs: [{ kind: "file", path, mode: secret ? 0o600 : 0o644, content, secret }],
        optionFolders: [],
      };
    },
  };
}

/**
 * A node's files as a tar archive to extract at `/`. Most directories have no entry, so existing ones keep their mode and owner.
 * Owners are stored by name with the ID 0, so a name that doesn't exist on the host maps to root instead of an arbitrary user.
 * An owner can also be a numeric ID, because containers have users that don't exist on the host.
 */
export async function packNode(
  { files, optionFolders }: NodeTree,
  digest: Digest,
  hasEntry = (directory: string): boolean => optionFolders.some(({ path }) => path === parentOf(directory)),
): Promise<Buffer> {
  const archive = pack();
  const directories = new Set(files.map(({ path }) => parentOf(path)));
  for (const directory of directories) {
    // Options with several parts, such as `resources`. With an entry, tar replaces an existing file of that name.
    if (!hasEntry(directory)) continue;
    const owner = { uid: 0, gid: 0, uname: "root", gname: "root" };
    archive.entry({ name: directory.slice(1), type: "directory", mode: 0o755, mtime: timeOf("0"), ...owner });
  }
  for (const file of files) {
    const { kind, path, mode, owner, group } = file;
    const { content, secret } = contentOf(file);
    const header: Partial<Header> & Pick<Header, "name"> = {
      name: path.slice(1),
      uid: idOf(owner),
      gid: idOf(group),
      uname: owner,
      gname: group,
      mtime: timeOf(digest(content, secret)),
    };
    if (kind === "link") archive.entry({ ...header, type: "symlink", mode: 0o777, linkname: content });
    else archive.entry({ ...header, type: "file", mode }, Buffer.from(content));
  }
  archive.finalize();
  const pieces: Buffer[] = [];
  for await (const piece of archive) pieces.push(piece as Buffer);
  return Buffer.concat(pieces);
}

function idOf(owner: string): number {
  return /^\d+$/.test(owner) ? Number(owner) : 0;
}

/**
 * Ansible's `unarchive` detects a changed file by its size and modification time. A time between 2001 and 2010 that is derived from
 * the content supports that, and keeps archives reproducible. Two different contents collide with a probability of 2^-28.
 */
function timeOf(digest: string): Date {
  return new Date((1e9 + Number.parseInt(digest.slice(0, 7), 16)) * 1000);
}
