// One spelling for each DNS name and IPv6 address, so that hosts can be compared.

/** `ZK1.example.com.` becomes `zk1.example.com`, and `fd00:0::1` becomes `[fd00::1]`. */
export function normalHost(host: string): string {
  const url = `http://[${host}]`;
  return host.includes(":") && URL.canParse(url) ? new URL(url).hostname : host.toLowerCase().replace(/\.$/, "");
}
