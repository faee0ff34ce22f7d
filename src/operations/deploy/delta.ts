// Stores the playbook's files for many similar nodes as their differences from one node. mesosc_rollout/inputs/scripts.py reads them.
import { sha256 } from "../../compiler/emit/digest.ts";
import type { Output } from "../../compiler/emit/output.ts";

/** The files of this many nodes of each kind stay readable, which covers ensembles and masters. */
const completeCopies = 10;

/** A shorter match takes more space as a reference. */
const shortestMatch = 16;

interface Base {
  readonly path: string;
  /** One character for each byte. */
  readonly text: string;
  count: number;
  /** The first offset of each substring with the length `shortestMatch`. */
  offsets?: ReadonlyMap<string, number>;
}

/** Literal bytes, or the offset and the length of a part of the base. */
type Piece = string | readonly [offset: number, length: number];

/** Returns a function that takes the files in a fixed order. Files with the same `kind` should be similar. */
export function deltaEncoder(): (kind: string, file: Output) => Output {
  const bases = new Map<string, Base>();
  return (kind, file) => {
    const bytes = Buffer.from(file.content);
    const text = bytes.toString("latin1");
    // A file and its base have the same mode, so a user who can read the file can also read the base.
    const key = `${kind} ${file.mode}`;
    const base = bases.get(key) ?? { path: file.path, text, count: 0 };
    bases.set(key, base);
    if (++base.count <= completeCopies) return file;
    const delta = { base: base.path, sha256: sha256(bytes), pieces: piecesOf(text, base) };
    return { ...file, content: `${JSON.stringify(delta)}\n` };
  };
}

function piecesOf(text: string, base: Base): readonly Piece[] {
  const offsets = (base.offsets ??= offsetsIn(base.text));
  const pieces: Piece[] = [];
  let [start, position, shift] = [0, 0, 0];
  while (position + shortestMatch <= text.length) {
    const window = text.slice(position, position + shortestMatch);
    // A changed value often has the same length.
    const offset = base.text.startsWith(window, position + shift) ? position + shift : offsets.get(window);
    if (offset === undefined) {
      position += 1;
      continue;
    }
    let length = shortestMatch;
    const limit = Math.min(text.length - position, base.text.length - offset);
    while (length < limit && text.charCodeAt(position + length) === base.text.charCodeAt(offset + length)) length += 1;
    if (start < position) pieces.push(text.slice(start, position));
    pieces.push([offset, length]);
    shift = offset - position;
    start = position += length;
  }
  return start < text.length ? [...pieces, text.slice(start)] : pieces;
}

function offsetsIn(text: string): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  for (let offset = text.length - shortestMatch; offset >= 0; offset--)
    offsets.set(text.slice(offset, offset + shortestMatch), offset);
  return offsets;
}
