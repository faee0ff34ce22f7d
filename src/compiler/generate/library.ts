// The libraries: mesosc's own shell code, which a node has once, and which the scripts of its services source.
import type { Member } from "../model/cluster.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";

/** The scripts in targets/runtime/host also recognize libraries by this directory. */
export const libraryDirectory = "/etc/mesosc/lib/";

/** Whether other scripts source the file. A library that is run directly, such as the firewall's script, is deployed like any file. */
export function isSourced({ path }: { readonly path: string }): boolean {
  return path.startsWith(libraryDirectory);
}

export function libraryDraft(name: string, code: string, member: Member, service: string): Draft {
  const facts = { path: libraryDirectory + name, shared: true };
  const metadata = draftMetadata(facts, member, service, (text) => text);
  return createDraft(metadata, () => code);
}

/** Makes a script self-contained. mesosc_rollout/inputs/scripts.py and collect.sh cut scripts at the same comment. */
export function withLibrary(script: string, code: string): string {
  return `${script.slice(0, script.lastIndexOf("\n# The library "))}\n${code}`;
}
