// Lists the files that a playbook was compiled from. The executor's checkout.py refuses a stale compile, and finds the Git commit.
// The list isn't in the manifest, so neither a comment nor the location of the output changes the generated files.
//
// The list is in .mesosc.sources:
//
//     { "files": [{ "path": "../cluster.mesos", "isSecret": false, "digest": "36d2…", "tokens": "60ba…", "lengths": "7 1 1 …" }],
//       "overrides": [], "key": "e3b0…", "aliases": {} }
//
// `overrides` has the names in -D and --as. `key` is a digest of the random key with which secrets are hashed. `aliases` maps
// the digests that a lost key has left on the hosts to those with the current key.
import { readFileSync, realpathSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { endOf, tokenize } from "../../../grammar/tokens.ts";
import type { Analysis } from "../../compiler/analysis.ts";
import { digestWith, readKeyFile, sha256, type DigestAliases } from "../../compiler/emit/digest.ts";
import { KEY, SOURCES } from "../../compiler/emit/output.ts";
import { isLink, writeOwn } from "../../compiler/emit/own-files.ts";
import type { FileRead } from "../../compiler/link/values/compiler-host.ts";
import { forgetSources } from "../../compiler/output/output-directory.ts";
import { allowPattern } from "../../compiler/syntax/allows.ts";
import { withoutMark, withUnixLines } from "../../compiler/text/decode.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { tryTo } from "../../support/try-to.ts";

/** Call it after writing a playbook to `root`. */
export function recordSources(root: string, analysis: Analysis, aliases: DigestAliases): void {
  const { definitions, versions } = analysis.host;
  const key = readKeyFile(join(root, KEY));
  const place = realpathSync(root);
  const files = [...inputsOf(analysis)].flatMap(([path, { isSecret, hasText, code }]) => {
    const content = contentOf(path);
    // All digests are HMACs (the `true` below), and a public file's key is empty. A secret file is omitted if there is no key.
    const ownKey = isSecret ? key : "";
    if (content === undefined || ownKey === undefined) return [];
    // The file can be edited after the analysis, such as during `mesosc apply`. An empty digest then matches no content.
    const isCompiled = hasText(withUnixLines(realDisk.text(path)));
    const digest = isCompiled ? digestWith(ownKey)(content, true) : "";
    return { path: relative(place, path), isSecret, digest, ...(code !== undefined && tokensOf(code)) };
  });
  const overrides = [...definitions.keys(), ...(versions?.keys() ?? [])].sort();
  const text = `${JSON.stringify({ files, overrides, key: sha256(key ?? ""), aliases }, undefined, 1)}\n`;
  if (!isLink(join(root, SOURCES)) && contentOf(join(root, SOURCES))?.toString() === text) return;
  // The old file is removed, because the mode only applies to a new file.
  forgetSources(root);
  // Private, because a cluster file can contain a short password.
  writeOwn(root, SOURCES, text, 0o600);
}

/**
 * Lets the executor, which has no lexer, skip comments and spacing: the digest of the tokens with their line breaks, and the
 * length of each token in bytes. A length is negative if the token needs no space before it. `a = 1` has the lengths "1 1 1". The
 * executor skips the gap before each token, so `a = 1 # note` matches too.
 */
function tokensOf(code: string): { readonly tokens: string; readonly lengths: string } {
  const text = `\n${withUnixLines(withoutMark(code))}`;
  const { tokens, comments } = tokenize(text);
  const ends = new Set(tokens.map(endOf));
  // An allow comment affects the plan. A comment that touches a token is merged into it, because the executor can't tell such a
  // comment from the rest of a path or a URL.
  const kept = comments.filter(({ image, startOffset }) => allowPattern.test(image) || ends.has(startOffset));
  const parts: { readonly gap: string; image: string }[] = [];
  let end = 0;
  for (const token of [...tokens, ...kept].sort((left, right) => left.startOffset - right.startOffset)) {
    const [gap, last] = [text.slice(end, token.startOffset), parts.at(-1)];
    if (gap === "" && last !== undefined && /^(#|\/[/*])/.test(token.image)) last.image += token.image;
    else parts.push({ gap, image: token.image });
    end = endOf(token);
  }
  return {
    tokens: sha256(`${parts.map(({ gap, image }) => (gap.includes("\n") ? "\n" : " ") + image).join("")}\n`),
    lengths: parts.map(({ gap, image }) => (gap === "" ? -1 : 1) * Buffer.byteLength(image)).join(" "),
  };
}

/** `code` is the text of a cluster file or an included file, unless the cluster also reads that file as data. */
type Input = FileRead & { readonly code?: string };

/** By path, beginning with the cluster file. Empty if that came from a pipe. */
function inputsOf({ sources, host }: Analysis): ReadonlyMap<string, Input> {
  const { mainPath, filesRead = [] } = host;
  if (mainPath === undefined || contentOf(mainPath) === undefined) return new Map();
  const parsed = sources.map(({ name, text }, index): [string, Input] => [
    index === 0 ? mainPath : resolve(mainPath, "..", name),
    { isSecret: false, code: text, hasText: (other) => withoutMark(other) === withUnixLines(withoutMark(text)) },
  ]);
  return new Map<string, Input>([...parsed, ...filesRead]);
}

function contentOf(path: string): Buffer | undefined {
  return tryTo(() => (statSync(path).isFile() ? readFileSync(path) : undefined));
}
