// Collects the files of an example in the manual, so that the playground can open all of them.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { State } from "./client/state.ts";

type Files = State["files"];

/** An example can read this file without showing it. */
const defaultFiles: Files = {
  "hosts.json": readFileSync(join(import.meta.dirname, "../docs/examples/hosts.json"), "utf8"),
};

/** The file in a transcript whose only command is `cat PATH`. */
export function printedFile(code: string): { readonly path: string; readonly text: string } | undefined {
  const [, path, text = ""] = /^\$ cat (\S+)\n([^]*)$/.exec(code) ?? [];
  return path === undefined || /^\$ /m.test(text) ? undefined : { path, text };
}

/** The files that a code block names: with `cat PATH`, or with a comment `# file: PATH` at the start of each. */
export function filesInBlock(code: string): Files {
  const printed = printedFile(code);
  if (printed !== undefined) return { [printed.path]: `${printed.text}\n` };
  const files = code.split(/^(?=# file: )/m).flatMap((text) => {
    const [, path] = /^# file: (\S+)/.exec(text) ?? [];
    return path === undefined ? [] : [[path, `${text.trimEnd()}\n`] as const];
  });
  return Object.fromEntries(files);
}

/**
 * The cluster file in a code block, followed by the files that it includes or reads, which `pageFiles` has.
 * Undefined for a fragment, and for a cluster with only one file.
 */
export function exampleWithFiles(code: string, pageFiles: Files): State | undefined {
  if (!/^(?:amend )?cluster /m.test(code)) return undefined;
  const [main = ["cluster.mesos", `${code}\n`] as const] = Object.entries(filesInBlock(code));
  const files = new Map([main]);
  // The loop also visits the files that it adds.
  for (const [path, text] of files) {
    for (const [, relative = ""] of text.matchAll(/(?:^include |\bjson\()"([^"#]+)/gm)) {
      const used = posix.join(posix.dirname(path), relative);
      const content = pageFiles[used] ?? defaultFiles[used];
      if (content === undefined) throw new Error(`the example ${path} uses ${used}, which its page doesn't show`);
      files.set(used, content);
    }
  }
  return files.size > 1 ? { files: Object.fromEntries(files) } : undefined;
}
