// Formats a certificate's subject as Java does, because ZooKeeper compares that string with ACLs and its superuser.

/** Java prints other attributes as hexadecimal DER, sorts those that are joined by `+`, and also escapes `=` and `#`. */
const ordinaryAttribute = /^(?:CN|C|L|ST|O|OU|DC|UID)=(?:[^\\=#+]|\\[,+"\\<>;])+$/;

/** Converts Node's format, with one attribute per line, to RFC 2253. Node reports an empty subject as undefined. */
export function formatSubject(subject: string | undefined = ""): string {
  return subject.split("\n").toReversed().join(",");
}

/** Undefined if Java's format could differ from that of `formatSubject`. */
export function javaSubject(subject: string | undefined = ""): string | undefined {
  return subject.split("\n").every((each) => ordinaryAttribute.test(each)) ? formatSubject(subject) : undefined;
}
