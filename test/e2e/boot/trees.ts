// The files that nodes boot with.
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { compile } from "../../helpers/library.ts";
import type { Lab } from "./lab.ts";

export interface Owned {
  readonly path: string;
  readonly owner: string;
  readonly group: string;
}

export interface Trees {
  /** Contains a directory for each node, by name. */
  readonly folder: string;
  /** The first process of the nodes, in place of systemd. It has to create /run/booted. */
  readonly init?: string;
  /** The directory that the nodes' disks start as, in place of the test host's root. */
  readonly root?: string | undefined;
  /** Whether the nodes may run containers of their own. */
  readonly hasDocker?: boolean | undefined;
  /** The files and links of a node, from the manifest. */
  files(node: string): readonly Owned[];
}

/** Hosts that have only the test host's packages. */
export function blankTrees(lab: Lab, names: readonly string[]): Trees {
  const folder = join(lab.folder, "trees");
  for (const name of names) mkdirSync(join(folder, name), { recursive: true });
  return { folder, files: () => [] };
}

/** Compiles a cluster file to the directory of a lab. Throws if it has errors. */
export async function compiledTrees(lab: Lab, text: string): Promise<Trees> {
  const folder = join(lab.folder, "trees");
  const compiled = await compile({ source: { text } });
  if (!compiled.ok) throw new Error(compiled.diagnostics.map(({ code, message }) => `${code}: ${message}`).join("\n"));
  await compiled.write(folder);
  const { nodes } = JSON.parse(readFileSync(join(folder, "mesosc.json"), "utf8")) as {
    readonly nodes: Readonly<Record<string, { readonly files: readonly Owned[] }>>;
  };
  return { folder, files: (node) => nodes[node]?.files ?? [] };
}
