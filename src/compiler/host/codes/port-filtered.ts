// port-filtered: unreachable port of a peer.
import { declare, fromWords, type Words } from "../../diagnostics/code.ts";

export default declare<Words>({
  code: "port-filtered",
  severity: "warning",
  title: "unreachable port of a peer",
  why: `A connection from this host to another service timed out, or was rejected as unreachable. A firewall is blocking the port, or the other host is down.

A refused connection is no finding, because a service that isn't running yet refuses connections too. Preflight therefore can't detect a firewall that rejects connections in that way.

With \`firewall = nftables\`, preflight skips the ports that the rollout may have to open first. It also reports a host whose route to a peer has a source address that the cluster file lacks.`,
  bad: `
ensemble main on m[1..3]`,
  good: [
    "ensemble main on m[1..3]",
    "ensemble main on m[1..3]  # mesosc: allow port-filtered the firewall opens on Monday",
  ],
  ...fromWords,
});
