// Reads a network in CIDR notation, such as 10.30.0.0/24.
import { isIPv4, networkAddress } from "../../catalog/ip-address.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText } from "../../diagnostics/code.ts";
import type { Address } from "../../model/cluster.ts";
import { spanText } from "../../text/source.ts";
import { networkMalformed } from "../codes.ts";
import { classifyAddress, type AddressText } from "./node-addresses.ts";

export function readNetwork({ text, span }: AddressText, report: Report): Address | undefined {
  const slash = text.indexOf("/");
  const [address, suffix] = [text.slice(0, slash), text.slice(slash + 1)];
  const reject = (label: string): undefined => {
    const help = "write a network as 10.30.0.0/24 or 2001:db8::/64";
    return report(diagnose(networkMalformed, span, { message: `invalid network \`${text}\``, label, help }));
  };
  const reading = classifyAddress(address);
  if (!("kind" in reading) || reading.kind === "name") return reject("expected an IP address before `/`");
  const width = reading.kind === "ipv4" ? 32 : 128;
  if (isIPv4(suffix)) return reject("expected a prefix length instead of a netmask");
  if (!/^(?:0|[1-9]\d*)$/.test(suffix) || Number(suffix) > width)
    return reject(`expected a prefix length from 0 to ${width}`);

  const first = networkAddress(address, Number(suffix));
  if (first === networkAddress(address, width)) return { text, kind: reading.kind, span };
  const network = `${first}/${suffix}`;
  const words = {
    message: `the network \`${text}\` has host bits set`,
    label: "not the network's first address",
    help: `write \`${network}\` for the whole network, or \`${address}\` for one host`,
  };
  // Nobody means a network that large, so the prefix length has a typo.
  const isPlausible = Number(suffix) >= 8;
  const fixes =
    spanText(span) === text && isPlausible
      ? { fix: replaceText(span, network), otherFix: replaceText(span, address) }
      : {};
  return report(diagnose(networkMalformed, span, words, fixes));
}
