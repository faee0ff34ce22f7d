// data-diverged: a ZooKeeper server whose data can't be a copy of the leader's.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  readonly leader: string;
  readonly why: string;
}>({
  code: "data-diverged",
  severity: "error",
  title: "server with different data than its leader",
  why: `All servers of an ensemble apply the same transactions in the same order. This server is healthy, but its last transaction ID (zxid) or its number of znodes can't result from the leader's history. Either it follows the leader of another ensemble, or it joined with another ensemble's data: ZooKeeper compares only zxids when a server joins. Clients get different answers depending on the server, and if this server is elected, the others can lose their data.

\`mesosc status\` reports this only if ten samples in a row show it, with the same leader.

Find out which servers have the data that you need, and back it up. On each of the other servers, check the \`server.N\` lines, and replace the data with a copy of the leader's: see \`mesosc explain resync\`.`,
  bad: "ensemble main on m[1..3]",
  good: "ensemble main on m[1..3]  # mesosc: allow data-diverged m3 gets a resync on Monday",
  message: ({ service, node, leader, why }) => `${service} on ${node} has different data than ${leader}: ${why}`,
  label: ({ leader, why }) => `different data than ${leader}: ${why}`,
});
