// Finds a password that no `@` ends, in a ZooKeeper URL or a reference to an ensemble.

const scheme = /\b\w+:\/\//g;
const ipv6 = /(?<![^\s",/@[])[\da-f]{0,4}(?::[\da-f.]{0,15}){2,8}(?![^\s",/%\]])/gi;
/** A colon that is followed by something other than a port or a variable. */
const strayColon = /:(?!\$\{|\d{1,5}(?:[\s",/]|$)|"?$)/;

/**
 * The offset from which the text could be a password: that of `hunter2` in `mesos:hunter2/mesos`. Nothing shows where such a password
 * ends. Undefined if each colon after the last `@` belongs to a scheme, an IPv6 address or a port.
 */
export function strayPasswordIn(text: string): number | undefined {
  const blank = ({ length }: string): string => " ".repeat(length);
  const start = text.lastIndexOf("@") + 1;
  const colon = text.replaceAll(scheme, blank).replaceAll(ipv6, blank).slice(start).search(strayColon);
  return colon < 0 ? undefined : start + colon + 1;
}
