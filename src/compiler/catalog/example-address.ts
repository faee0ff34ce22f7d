// Recognizes the addresses that RFC 5737 reserves for documentation. No real host has one.

const reserved = /^(?:192\.0\.2|198\.51\.100|203\.0\.113)\.\d+$/;

/** Whether there are hosts, and all have such an address, as in the file that `mesosc init` writes. */
export function areExampleAddresses(addresses: Iterable<string | undefined>): boolean {
  let count = 0;
  for (const address of addresses) {
    if (!reserved.test(address ?? "")) return false;
    count++;
  }
  return count > 0;
}
