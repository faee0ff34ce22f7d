// Compiles a cluster file, even one with errors, into the files that its hosts would have.
import type { Analysis } from "../../src/compiler/analysis.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import { reveal } from "../../src/support/secret.ts";
import type { Files } from "./daemon-files.ts";

export interface CompiledFiles {
  /** One directory for each host. */
  readonly files: Files;
  /** The value of `--as` that states the cluster's versions and operating system. */
  readonly stated: string;
}

/** Undefined if the errors leave nothing to generate. */
export function compiledFiles({ cluster }: Analysis): CompiledFiles | undefined {
  const members = cluster?.roles.flatMap((role) => role.members) ?? [];
  if (members[0] === undefined) return undefined;
  const files: Record<string, string> = {};
  try {
    for (const tree of generate(cluster as NonNullable<Analysis["checked"]>).nodes()) {
      for (const { kind, path, content } of tree.files) if (kind === "file") files[tree.node + path] = reveal(content);
    }
  } catch {
    return undefined;
  }
  const versions = new Set(members.map(({ role, version }) => `${role.target.program}=${version}`));
  return { files, stated: [`os=${members[0].node.platform.name}`, ...versions].join(",") };
}
