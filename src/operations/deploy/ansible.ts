// Writes an Ansible project: the playbook, and a directory for each node with a script for each of its services and bundles.
//
// A bundle has node-level files, such as a firewall. The shell libraries in /etc/mesosc/lib are packed separately. In an option
// folder, the daemon reads every file as an option.
import { isSourced } from "../../compiler/generate/library.ts";
import type { ClusterTrees, NodeTree, TreeFile } from "../../compiler/generate/tree.ts";
import { bundleId, type FileDigests } from "../../compiler/record/record.ts";
import { Secret, type Text } from "../../support/secret.ts";
import { deltaEncoder } from "./delta.ts";
import { withoutKeyedDigests, secretDigests, sha256 } from "../../compiler/emit/digest.ts";
import { nodeEntry } from "../../compiler/emit/manifest.ts";
import { contentOf, parentOf, type ClusterOutput, type Output } from "../../compiler/emit/output.ts";
import {
  bundleFiles,
  contentDigest,
  fileDigests,
  serviceFiles,
  disabledServices,
} from "../../compiler/emit/service-files.ts";
import { settingsEncoder } from "../../compiler/emit/shared-settings.ts";
import { packNode } from "../../compiler/emit/tar.ts";
import { folderOf } from "../../compiler/emit/tree.ts";

/** The temporary files with which some services of a node restart in one phase, before they get their final files. */
export interface PhaseFiles extends Pick<AnsibleParts, "scripts"> {
  readonly tree: NodeTree;
  readonly services: readonly string[];
}

/** The script that the playbook runs on a host for a service or a bundle. */
export interface ServiceScript {
  /** The archive of the service's files is appended to this text. */
  readonly text: Text;
  /** Arguments of the `gather` probe, after the service name and the digest of its archive. */
  readonly words: string;
  /** The configuration of the service, as a line of JSON. */
  readonly record: string;
}

export interface AnsibleParts {
  /** The files that belong to no node. */
  readonly playbook: readonly Output[];
  /** The scripts by service name or `bundleId`. `digestOf` computes digests of secrets, and `files` are stored in the records. */
  readonly scripts: (
    node: string,
    digestOf: (text: string) => string,
    files?: FileDigests,
  ) => ReadonlyMap<string, ServiceScript>;
  readonly phases: (node: string) => readonly PhaseFiles[];
  /** The node's requirements of its host. */
  readonly preflight: (node: string) => Text;
  /** The previous configuration of each service of a node, as one line of JSON each. */
  readonly previous: (node: string, digestOf: (text: string) => string) => readonly string[];
}

/**
 * Adds the directory `.services` to each node's files. For a ZooKeeper server, it has:
 *
 *     zookeeper.sh   the script, followed by the archive of the service's files
 *     records        the new configuration of each service and bundle
 *     former         the deployed configurations that differ from those, if there are any
 *     preflight      the node's requirements of its host
 *     gather         the arguments of the host's `gather` command, which compares the host with the archives
 *     round1/, …     the scripts and the records of each phase, if the change takes several restarts
 */
export function ansibleOutput(
  trees: ClusterTrees,
  { playbook, scripts, phases, preflight, previous }: AnsibleParts,
): ClusterOutput {
  const encode = deltaEncoder();
  const encodeBundle = settingsEncoder();
  return {
    trees,
    common: playbook,
    async format(tree, digest) {
      const folder = `${tree.node}/.services`;
      const digestOf = secretDigests(digest);
      const nodeScripts = scripts(tree.node, digestOf, fileDigests(tree));
      const inPhases = await Promise.all(
        phases(tree.node).map((phase, index) => phaseOutputs(`${folder}/round${index + 1}`, phase, digestOf)),
      );
      const records = [...nodeScripts.values()].map(({ record }) => record);
      const changed = previous(tree.node, digestOf).filter((line) => !records.includes(line));
      const units = unitsOf(tree);
      const packed = await Promise.all(units.map((unit) => scriptFor(unit, tree, folder, nodeScripts)));
      // `gather` takes five arguments for each unit: its name, its digests, and three `words`. `off` replaces the digests for a
      // service of the same package that must not run on this host.
      const compared = units.flatMap(({ name, disabled }, index) => [
        `${name} ${packed[index]?.digests ?? ""} ${nodeScripts.get(name)?.words ?? ""} `,
        ...disabled.map((other) => `${other} off '' '' '' `),
      ]);
      const requirements = contentOf({ content: preflight(tree.node) });
      const roles = tree.services.map(({ role }) => role).join(" ");
      // Beyond the first ten nodes with the same roles, a file is stored as its differences from the first node's file.
      const shortened = (file: Output): Output => encode(`${roles} ${file.path.slice(folder.length)}`, file);
      const more = [
        ...packed.map(({ output }) => shortened(output)),
        ...inPhases.flat().map((file) => (file.path.endsWith(".sh") ? shortened(file) : file)),
        shortened(linesFile(`${folder}/records`, records)),
        ...(changed.length === 0 ? [] : [linesFile(`${folder}/former`, changed)]),
        shortened({
          kind: "file",
          path: `${folder}/preflight`,
          mode: requirements.secret ? 0o600 : 0o644,
          ...requirements,
        }),
        // Private, because anyone who knows the rest of an archive could guess a short secret from its digest.
        { kind: "file", path: `${folder}/gather`, mode: 0o600, content: compared.join(""), secret: false } as const,
      ];
      const { outputs, optionFolders } = folderOf(tree, linkKeyOf);
      return { entry: nodeEntry(tree, digest, { more, encodeBundle }), outputs: [...outputs, ...more], optionFolders };
    },
  };
}

/** In characters. A smaller file takes one block. */
const shortestLinked = 4096;

/** Large tables and libraries are stored once. Unlike a symbolic link, a hard link still works if a node's directory is copied. */
function linkKeyOf(file: TreeFile): string | undefined {
  const { content, mode, bundle, isLibrary } = file;
  const isLarge = typeof content === "string" && content.length >= shortestLinked;
  return isLarge && (bundle !== undefined || isLibrary === true) ? `${mode} ${contentDigest(file)}` : undefined;
}

/** The files that the playbook replaces together: those of a service or a bundle. */
interface Unit {
  readonly name: string;
  readonly files: readonly TreeFile[];
  readonly disabled: readonly string[];
}

function unitsOf(tree: NodeTree): readonly Unit[] {
  return [
    ...tree.services.map((each) => ({
      name: each.name,
      files: serviceFiles(tree, each),
      disabled: disabledServices(tree, each),
    })),
    ...tree.bundles.map((each) => ({ name: bundleId(each.name), files: bundleFiles(tree, each), disabled: [] })),
  ];
}

async function phaseOutputs(
  folder: string,
  { tree, services, scripts }: PhaseFiles,
  digestOf: (text: string) => string,
): Promise<readonly Output[]> {
  const restarting = unitsOf(tree).filter(({ name }) => services.includes(name));
  if (restarting.length === 0) return [];
  const nodeScripts = scripts(tree.node, digestOf, fileDigests(tree));
  const packed = await Promise.all(restarting.map((unit) => scriptFor(unit, tree, folder, nodeScripts)));
  const records = restarting.flatMap(({ name }) => nodeScripts.get(name)?.record ?? []);
  return [...packed.map(({ output }) => output), linesFile(`${folder}/records`, records)];
}

function linesFile(path: string, lines: readonly string[]): Output {
  const content = lines.map((line) => `${line}\n`).join("");
  return { kind: "file", path, mode: 0o644, content, secret: false, isKeyed: withoutKeyedDigests(content) !== content };
}

interface PackedUnit {
  /** The script. */
  readonly output: Output;
  /**
   * `DIGEST` or `DIGEST,SIZE:DIGEST`. The first digest is that of the whole archive, and the second that of its last SIZE bytes:
   * the service's own files, which follow the libraries. If only the second matches the deployed archive, the change needs no
   * restart (src/runtime/host/rollout/scripts.sh). A bundle never restarts, so it has only the first.
   */
  readonly digests: string;
}

/** Two empty blocks. */
const endOfArchive = 1024;

async function scriptFor(
  unit: Unit,
  tree: NodeTree,
  folder: string,
  scripts: ReadonlyMap<string, ServiceScript>,
): Promise<PackedUnit> {
  const { name, files } = unit;
  const unitArchive = await packUnit(tree, { ...unit, files: files.filter((file) => !isSourced(file)) });
  const libraries = await packNode({ ...tree, files: files.filter(isSourced) }, fixedTime);
  // Libraries come first, so that they are in place before the scripts that source them.
  const archive = Buffer.concat([libraries.subarray(0, -endOfArchive), unitArchive]);
  const script = contentOf({ content: scripts.get(name)?.text ?? "" });
  const secret = script.secret || files.some(({ content }) => content instanceof Secret);
  const content = Buffer.concat([Buffer.from(`${script.content}exit\n# The archive\n`), archive]);
  const path = `${folder}/${name}.sh`;
  const hasEnding = files.some(isSourced) && tree.services.some((service) => service.name === name);
  const ending = hasEnding ? `,${unitArchive.length}:${sha256(unitArchive)}` : "";
  const digests = sha256(archive) + ending;
  return { output: { kind: "file", path, mode: secret ? 0o600 : 0o644, content, secret }, digests };
}

/**
 * `packNode` derives each file's modification time from a digest of its content, and the digest of a secret depends on the
 * output directory's key. With this constant digest, all files get the same time, so the archive is the same in every checkout.
 */
const fixedTime = (): string => "0";

/** Two archives are identical if and only if their files are, so the playbook compares archives. */
function packUnit(tree: NodeTree, unit: Unit): Promise<Buffer> {
  // The playbook removes all other files from directories that have an entry, because they would be read as options.
  return packNode({ ...tree, files: [...unit.files, shownLines(tree, unit)] }, fixedTime, (directory) =>
    tree.optionFolders.some((options) => [directory, parentOf(directory)].includes(options.path)),
  );
}

/**
 * The version of a service, and every line of its files that have no secrets. The host stores this, so that
 * `ansible-playbook --diff` can show changes. Because it includes the version, an upgrade that changes no file still restarts the service.
 */
function shownLines({ releases }: NodeTree, { name, files }: Unit) {
  const version = releases[name];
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
  const content = [...(version === undefined ? [] : [`release: ${version}`]), ...lines]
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
