// Recognizes IP addresses. Node's `net` module is avoided: importing it loads the network stack and slows startup.

const ipv4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/;

/** Four numbers from 0 to 255 without leading zeros, separated by dots. */
export function isIPv4(text: string): boolean {
  return ipv4.test(text);
}

/** Uses the URL parser, which has the same rules except that it rejects a `%zone` suffix. */
export function isIPv6(text: string): boolean {
  const [address = ""] = /^[\dA-Fa-f:.]+(?=(?:%[\dA-Za-z.:-]+)?$)/.exec(text) ?? [];
  return address.includes(":") && URL.canParse(`http://[${address}]`);
}

/** The first address of the network that contains a valid address: `10.0.0.0` for `10.0.0.7` and 24 bits. */
export function networkAddress(address: string, prefixLength: number): string {
  const mask = (groups: readonly number[], width: number): readonly number[] =>
    groups.map((group, index) => {
      const hostBits = Math.min(width, Math.max(0, (index + 1) * width - prefixLength));
      return (group >> hostBits) << hostBits;
    });
  if (isIPv4(address)) return mask(address.split(".").map(Number), 8).join(".");
  const groups = mask(ipv6Groups(address), 16);
  return canonicalIPv6(groups.map((group) => group.toString(16)).join(":"));
}

/** The eight numbers of a valid address. */
export function ipv6Groups(address: string): readonly number[] {
  const [head = [], tail = []] = canonicalIPv6(address)
    .split("::")
    .map((half) => (half === "" ? [] : half.split(":").map((group) => Number.parseInt(group, 16))));
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => 0);
  return [...head, ...zeros, ...tail];
}

export function canonicalIPv6(address: string): string {
  return new URL(`http://[${address}]`).hostname.slice(1, -1);
}
