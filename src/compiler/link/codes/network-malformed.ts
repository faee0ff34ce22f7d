// network-malformed: a network that isn't valid CIDR notation.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "network-malformed",
  title: "invalid network",
  why: `A network consists of its first address and a prefix length, such as 10.30.0.0/24. An address like 10.30.0.5/24, as \`ip address\` prints it, could mean one host or 256. mesosc doesn't guess, because the network determines which hosts the firewall admits.`,
  bad: `
client kafka at 10.30.0.5/24
                ^^^^^^^^^^^^ not the network's first address`,
  good: ["10.30.0.5/24", "10.30.0.0/24"],
  ...fromWords,
});
