// Shortens a host script for the transfer. A test has bash confirm that the functions stay the same.

/** mesosc's scripts end each here-document with `END`. */
const hereDocumentOrComment = /(<<'?END'?[^]*?\nEND\n)|^(?: *#.*)?\n/gm;

/** Also removes empty lines. */
export function withoutComments(script: string): string {
  return script.replaceAll(hereDocumentOrComment, "$1");
}
