// Writes an Ansible project: a directory for each node, with a program for each of its services, and the playbook.
import type { ClusterTrees, NodeTree, Service, TreeFile } from "../generate/tree.ts";
import type { FileDigests } from "../record/record.ts";
import { Secret, type Text } from "../../support/secret.ts";
import { secretDigests, sha256 } from "./digest.ts";
import { nodeEntry } from "./manifest.ts";
import { contentOf, parentOf, type ClusterOutput, type Output } from "./output.ts";
import { fileDigests, serviceFiles, switchedOff } from "./service-files.ts";
import { packNode } from "./tar.ts";
import { folderOf } from "./tree.ts";

/** The files with which some services of a node restart before they get their last ones. */
export interface RoundFiles extends Pick<AnsibleParts, "scripts"> {
  readonly tree: NodeTree;
  readonly services: readonly string[];
}

/** What the playbook runs on a node for a service. */
export interface ServiceScript {
  /** The archive with the service's files follows it. */
  readonly text: Text;
  /** Words for `look`, after the service and the digest of its archive. Accounts that it needs for tasks can follow. */
  readonly words: string;
  /** The configuration of the service, as a line of JSON. */
  readonly record: string;
}

export interface AnsibleParts {
  /** The files that belong to no node. */
  readonly playbook: readonly Output[];
  /** By service. `digestOf` makes digests of secrets, and `files` go into the records. */
  readonly scripts: (
    node: string,
    digestOf: (text: string) => string,
    files?: FileDigests,
  ) => ReadonlyMap<string, ServiceScript>;
  readonly rounds: (node: string) => readonly RoundFiles[];
  /** The configurations that the services of a node had before, a line of JSON for each. */
  readonly former: (node: string, digestOf: (text: string) => string) => readonly string[];
}

export function ansibleOutput(trees: ClusterTrees, { playbook, scripts, rounds, former }: AnsibleParts): ClusterOutput {
  return {
    trees,
    common: playbook,
    async format(tree, digest) {
      const folder = `${tree.node}/.services`;
      const digestOf = secretDigests(digest);
      const own = scripts(tree.node, digestOf, fileDigests(tree));
      const first = await Promise.all(
        rounds(tree.node).map((round, index) => roundOutputs(`${folder}/round${index + 1}`, round, digestOf)),
      );
      const records = [...own.values()].map(({ record }) => record);
      const changed = former(tree.node, digestOf).filter((line) => !records.includes(line));
      const programs = await Promise.all(tree.services.map((service) => programFor(service, tree, folder, own)));
      const compared = tree.services.flatMap((service, index) => [
        `${service.name} ${programs[index]?.digest ?? ""} ${own.get(service.name)?.words ?? ""} `,
        ...switchedOff(tree, service).map((name) => `${name} off '' '' '' `),
      ]);
      const more = [
        ...programs.map(({ output }) => output),
        ...first.flat(),
        linesFile(`${folder}/records`, records),
        ...(changed.length === 0 ? [] : [linesFile(`${folder}/former`, changed)]),
        // Somebody who knows the rest of an archive could guess a short secret from its digest.
        { kind: "file", path: `${folder}/look`, mode: 0o600, content: compared.join(""), secret: false } as const,
      ];
      const { outputs, optionFolders } = folderOf(tree);
      return { entry: nodeEntry(tree, digest, { more }), outputs: [...outputs, ...more], optionFolders };
    },
  };
}

async function roundOutputs(
  folder: string,
  { tree, services, scripts }: RoundFiles,
  digestOf: (text: string) => string,
): Promise<readonly Output[]> {
  const restarting = tree.services.filter(({ name }) => services.includes(name));
  if (restarting.length === 0) return [];
  const own = scripts(tree.node, digestOf, fileDigests(tree));
  const programs = await Promise.all(restarting.map((service) => programFor(service, tree, folder, own)));
  const records = restarting.flatMap(({ name }) => own.get(name)?.record ?? []);
  return [...programs.map(({ output }) => output), linesFile(`${folder}/records`, records)];
}

function linesFile(path: string, lines: readonly string[]): Output {
  return { kind: "file", path, mode: 0o644, content: lines.map((line) => `${line}\n`).join(""), secret: false };
}

/** The program of a service, and the digest of the archive in it. */
async function programFor(
  service: Service,
  tree: NodeTree,
  folder: string,
  scripts: ReadonlyMap<string, ServiceScript>,
): Promise<{ readonly output: Output; readonly digest: string }> {
  const { name } = service;
  const files = serviceFiles(tree, service);
  const archive = await packService(tree, service, files);
  const script = contentOf({ content: scripts.get(name)?.text ?? "" });
  const secret = script.secret || files.some(({ content }) => content instanceof Secret);
  const content = Buffer.concat([Buffer.from(`${script.content}exit\n# The archive\n`), archive]);
  const path = `${folder}/${name}.sh`;
  return { output: { kind: "file", path, mode: secret ? 0o600 : 0o644, content, secret }, digest: sha256(archive) };
}

/** Two archives are equal exactly if their files are, so the playbook compares them. */
function packService(tree: NodeTree, service: Service, files: readonly TreeFile[]): Promise<Buffer> {
  // The usual digest of a secret depends on the output directory. Here, all files can have the same time.
  const timeOf = (): string => "0";
  // In directories that have an entry, the playbook removes all other files: they are options too.
  return packNode({ ...tree, files: [...files, shownLines(tree, service, files)] }, timeOf, (directory) =>
    tree.optionFolders.some((options) => [directory, parentOf(directory)].includes(options.path)),
  );
}

/**
 * The release of a service, and all lines of its files without secrets. The node keeps them, so that `ansible-playbook --diff`
 * can show what changes. With the release, an upgrade that changes no file restarts the service too.
 */
function shownLines({ releases }: NodeTree, { name }: Service, files: readonly TreeFile[]) {
  const release = releases[name];
  const lines = files.flatMap(({ kind, path, content, mode }) => {
    const isPrivate = kind === "file" && (mode & 0o077) === 0;
    if (content instanceof Secret || isPrivate) return `${path}: (not shown)`;
    if (kind === "link") return `${path} → ${content}`;
    return content
      .replace(/\n$/, "")
      .split("\n")
      .map((line) => `${path}: ${line}`);
  });
  const path = `/var/lib/mesosc/${name}.lines`;
  const content = [...(release === undefined ? [] : [`release: ${release}`]), ...lines]
    .map((line) => `${line}\n`)
    .join("");
  return {
    kind: "file",
    path,
    mode: 0o644,
    owner: "root",
    group: "root",
    content,
    services: [name],
    origins: [],
  } as const;
}
