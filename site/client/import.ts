// A worker that handles a directory dropped on the playground: it opens cluster files, or imports a running cluster's files.
import { dirname, join } from "node:path";
import { storeOf, type FileStore } from "../../src/readers/hosts/files/node-files.ts";
import { treeIn } from "../../src/readers/hosts/files/tree-in.ts";
import { printImport } from "../../src/surfaces/cli/commands/import/import-summary.ts";
import { plain } from "../../src/compiler/diagnostics/palette.ts";
import { unpack } from "../../src/readers/hosts/stores/unpack.ts";
import { importCluster } from "../../src/readers/import/import-cluster.ts";
import type { NodeSource } from "../../src/readers/import/nodes/imported-node.ts";
import { Secret } from "../../src/support/secret.ts";
import { decodeText, withoutMark } from "../../src/compiler/text/decode.ts";
import { linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import type { ReadFile } from "./dropped-files.ts";
import { isDaemonFile, nameFor } from "./file-name.ts";
import { stateOf } from "./import-texts.ts";
import type { State } from "./state.ts";

export interface ImportResult {
  /** Undefined if there was nothing to show. */
  readonly state?: State;
  readonly message: string;
}

addEventListener("message", ({ data }: MessageEvent<readonly ReadFile[]>) => {
  void importFiles(data)
    .catch((): ImportResult => ({ message: "These files couldn't be imported. Check whether an archive is damaged." }))
    .then(postMessage);
});

async function importFiles(files: readonly ReadFile[]): Promise<ImportResult> {
  const clusters = files.some(({ path }) => path.endsWith(".mesos"));
  if (clusters) return { state: openFiles(withoutParent(files)), message: "" };
  const [only, ...others] = files;
  if (only !== undefined && others.length === 0) {
    const text = withoutMark(decodeText(only.bytes));
    const name = nameFor(text, "cluster.mesos");
    if (isDaemonFile(name) && !text.includes("\0")) return { state: { files: { [name]: text } }, message: "" };
  }
  const sources = await nodesIn(withoutParent(files));
  if (sources.length === 0) {
    return {
      message:
        "Nothing to import. Drop a zoo.cfg, a Compose file, or a directory that contains cluster files or one subdirectory or tar archive per node.",
    };
  }
  const imported = await importCluster(sources, { name: "imported", targets: linkedBuiltinTargets() });
  const hasSecrets = imported.files.some(({ content }) => content instanceof Secret);
  return {
    state: stateOf(imported),
    message: `${printImport(imported, { file: "cluster.mesos", stateFile: undefined }, plain)}${hasSecrets ? "\nSecrets were omitted, because playground links contain the files.\n" : ""}`,
  };
}

/** The file that declares the cluster comes first. Links contain the files, so only the JSON files in use are opened. */
function openFiles(files: readonly ReadFile[]): State {
  const read = (isWanted: (path: string) => boolean): (readonly [string, string])[] =>
    files.filter(({ path }) => isWanted(path)).map(({ path, bytes }) => [path, withoutMark(decodeText(bytes))]);
  const sources = read((path) => /\.mesos$|(?:^|\/)mesosc\.json$/.test(path));
  const used = sources.flatMap(([path, text]) =>
    Array.from(text.matchAll(/\bjson\(\s*"([^"#]+)/g), ([, file = ""]) => join(dirname(path), file)),
  );
  const texts = [...sources, ...read((path) => used.includes(path))];
  const isMain = (text: string): number => Number(/^\s*cluster\s/m.test(text));
  return { files: Object.fromEntries(texts.sort(([, left], [, right]) => isMain(right) - isMain(left))) };
}

/** Strips the common parent directory from all paths. */
function withoutParent(files: readonly ReadFile[]): readonly ReadFile[] {
  const [first] = files;
  const parent = first?.path.slice(0, first.path.indexOf("/") + 1) ?? "";
  if (parent === "" || !files.every(({ path }) => path.startsWith(parent))) return files;
  return files.map(({ path, bytes }) => ({ path: path.slice(parent.length), bytes }));
}

/** Treats each directory or archive as a node, unless the files together form one node's tree. */
async function nodesIn(files: readonly ReadFile[]): Promise<readonly NodeSource[]> {
  const whole = treeIn(storeWith(files));
  if (whole !== undefined) return [{ name: "node1", files: whole }];
  const names = [...new Set(files.map(({ path }) => path.split("/")[0] ?? ""))].sort();
  const nodes = await Promise.all(
    names.map(async (name): Promise<readonly NodeSource[]> => {
      const archive = files.find(({ path }) => path === name);
      const inside = files.filter(({ path }) => path.startsWith(`${name}/`));
      const store = archive === undefined ? storeWith(withoutParent(inside)) : await unpacked(archive);
      const tree = store && treeIn(store);
      return tree === undefined ? [] : [{ name: name.replace(/\.(?:tar|tar\.gz|tgz)$/, ""), files: tree }];
    }),
  );
  return nodes.flat();
}

function storeWith(files: readonly ReadFile[]): FileStore {
  return storeOf(files.map(({ path, bytes }) => ({ kind: "file", path: `/${path}`, content: decodeText(bytes) })));
}

/** Returns undefined if the file isn't a valid archive. */
async function unpacked({ path, bytes }: ReadFile): Promise<FileStore | undefined> {
  if (!/\.(?:tar|tar\.gz|tgz)$/.test(path)) return undefined;
  const { archive, files } = unpack();
  const done = new Promise<boolean>((resolve) => {
    archive.on("finish", () => {
      resolve(true);
    });
    archive.on("error", () => {
      resolve(false);
    });
  });
  archive.end(path.endsWith("gz") ? await gunzip(bytes) : bytes);
  return (await done) ? files() : undefined;
}

async function gunzip(bytes: Uint8Array): Promise<Uint8Array> {
  const stream = new Blob([bytes as BlobPart]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}
